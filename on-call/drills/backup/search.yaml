- product: $redis
  cues: backup|back up|restore|BGSAVE|dump.rdb|백업|복원, $redis|RDB+복구
