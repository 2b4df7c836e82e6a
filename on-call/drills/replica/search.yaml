- product: $redis
  cues: $replica|REPLICAOF|SLAVEOF|promote|승격, $redis+이중화

- symptoms: |
    Redis is running in protected mode
    Error condition on socket for SYNC
    MASTERDOWN
    master_link_status:down
