- product: $redis
  cues: $sentinel, automatic|자동+failover|페일오버, $redis+high availability|고가용성

- symptoms: |
    NOQUORUM
    NOGOODSLAVE
    No such master with that name
    Sentinel config file * is not writable
