- product: $redis
  cues: $cluster
