- product: $redis
  cues: $replica|REPLICAOF|SLAVEOF|promote|승격, $redis+이중화
