- product: $redis
  cues: $sentinel, automatic|자동+failover|페일오버, $redis+high availability|고가용성
