- table: replication/failover
  en: >-
    Redis master dies, primary goes down, crashes, replica takes over automatically, what Sentinel does,
    high availability
  ko: 레디스 마스터가 죽으면, 다운, 장애, 레플리카가 자동으로 승격, 센티널 역할, 고가용성

- table: replication/timeout
  en: >-
    down-after-milliseconds, failover-timeout, failover time, how long does a failover take, faster, too slow,
    too short, aggressive, sensitive, failure detection, false, needless, unnecessary, spurious failover, network blip,
    brief pause, declared dead, SDOWN, how many seconds to wait, no response, silent, slow command, wrongly marked down
  ko: >-
    센티널 페일오버 시간, 장애 감지 시간, 판단, 몇 초, 짧게, 짧은, 길게, 단축, 민감, 멀쩡한데 페일오버, 자꾸, 불필요한,
    잦은, 순단, 잠깐 멈춘, 응답이 없을 때 몇 초 기다렸다가, 전환 시간 줄여, 느린 명령, 다운으로 오판

- table: replication/app
  en: >-
    Spring Boot, Lettuce, Jedis, RedisTemplate, application.yml, spring.data.redis.sentinel.nodes, client config,
    app stays down after failover, READONLY, still connected to the old master, follow, discover the new primary,
    primary changes, restart the application, RedisCommandTimeoutException, ReadFrom, Java service finds it by itself,
    keeps talking to the old one, requests during the switch, reconnect automatically
  ko: >-
    스프링 앱, 부트, 애플리케이션, 레터스, 레투스, 레튜스, 제디스, 페일오버 후에도 접속 안 됨, 클라이언트 설정,
    마스터가 바뀌면, 예전 마스터에 계속 붙어, 새 마스터를 찾아가, 따라가, 자동으로 새 주소, 앱 재시작해야

- table: replication/sentinels
  en: >-
    how many Sentinels, number of Sentinels, one Sentinel, 2 Sentinels, 3 Sentinels, 5 Sentinels, odd number, even,
    minimum, quorum, majority, placement, same host, voters, five safer than three, two watchers, remaining one,
    NOQUORUM, never elected
  ko: >-
    센티널은 왜 3대, 세 대, 센티넬 몇 대, 몇 개, 개수, 최소, 1대, 하나만, 2대, 두 대, 5대, 홀수, 짝수, 쿼럼, 정족수,
    과반, 같은 서버에 배치, 세 개, 감시 프로그램 하나만, 다섯

- en: >-
    Sentinel, Sentinels, automatic failover, master dies, primary goes down, who promotes the replica, take over,
    switch automatically, new master, elect, election, vote, quorum, majority, three, odd number,
    down-after-milliseconds, split brain, two masters, network partition, old master comes back, READONLY error,
    Lettuce finds the new master, how long does a failover take, Redis high availability, spare Redis takes over,
    switchover, watcher, monitoring process
  ko: >-
    센티널, 센티넬, 센티날, 자동 페일오버, 장애 조치, 마스터 죽으면, 자동으로 넘어가, 자동 전환, 승격, 새 마스터,
    누가 마스터, 선출, 투표, 쿼럼, 정족수, 과반수, 3대, 세 대, 홀수, 스플릿 브레인, 마스터가 두 개, 둘, 네트워크 단절,
    예전 마스터, 레터스, 레디스 고가용성, 레디스 주 서버, 예비 서버로 넘기는, 교체, 감시 프로세스, 감시자
  terms: failover, Sentinel, quorum, network partition, MongoDB, DNS, Raft
  related: high availability

- faq: split-brain
  symptoms: |
    NOREPLICAS
    Not enough good replicas to write

- faq: detection
  symptoms: |
    -failover-abort-not-elected
    +sdown master
    +odown master
    +switch-master

- table: replication/app
  symptoms: |
    You can't write against a read only replica
    RedisReadOnlyException
    RedisCommandTimeoutException
    Redis command timed out
    Reconnecting, last destination was
    Cannot connect to a Redis Sentinel
