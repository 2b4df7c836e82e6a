- table: spof/main
  cues: >-
    weak spot|weakest link|SPOF|single point of failure|single point|단일 장애|단일 실패|keepalived|redundancy|
    redundant|이중화|two of everything, SPOF|single point of failure|단일 장애+$redis|$db|$balancer|$server|$chat,
    $balancer+die|dies|goes down|crash|itself|죽|다운|자체, $whole+$dies|stop|멈추+one|single|component|하나|한 대|
    한 군데, high availability|highly available|고가용성, $dies|risk|vulnerable|safe|안전+just one|only one|two of|대씩|
    개씩|하나뿐|한 대뿐, 어디|어느|which component|which part+$dies+service|site|서비스, $whole+offline|$dies|$stalls|
    안 열+one|single|하나+site|service|$balancer|piece|사이트|서비스, single|only one|한 대|하나뿐+gateway|$balancer|
    게이트웨이+$dies|break, stranded|고립+user|users|사용자|$chat, chat host|채팅 호스트+dead|$dies,
    heartbeat|heartbeats|하트비트+STOMP|stompjs, shutdown-sessions

- en: >-
    single point of failure, SPOF, one component takes everything down, whole service went down, entire site,
    weakest link, redundancy, redundant, spare, standby, active-active, active-passive, load balancer itself dies,
    only one of each, find in our architecture, high availability, multi-AZ, health check, keepalived,
    what if this box dies, highly available, only one database, one nginx, one machine died, uptime, 99.9%, nines,
    availability zone, what to duplicate first, survive a failure, protected against an outage, front proxy,
    the only box, audit the architecture, what breaks everything
  ko: >-
    단일 장애 지점, 단일 장애점, 단일 실패, 하나 죽으면 전체가, 서비스 전체 멈춤, 다 죽어, 전부 다운, 이중화, 다중화,
    예비, 스탠바이, 액티브, 로드밸런서가 죽으면, 하나뿐, 한 대뿐, 아키텍처에서 찾는, 취약한 곳, 고가용성, 헬스 체크,
    DB는 한 대, nginx가 한 대, WAS는 2대, 하나만 죽어도, 이중화 어디부터, 가용 영역, 무중단, 앞단 장비가 한 대뿐,
    요청을 나눠 주는, 한 군데 고장 나면 전부 멈추는 구조, 점검
  terms: single point of failure, high availability, availability, virtual IP, health check, chaos engineering
  related: load balancer, timeout
