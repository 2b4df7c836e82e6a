- table: second-server/main
  en: >-
    scale out Spring STOMP, users on different servers, instances, sticky sessions, SimpleBroker,
    share WebSocket sessions, added a second node, cannot see each other
  ko: 스케일 아웃, 서버 늘리면, 여러 대, 다중 인스턴스, 다른 서버의 사용자, 일부한테만, 세션 공유

- table: second-server/broker
  en: >-
    which message broker for chat, pubsub, Redis Pub/Sub or Kafka, RabbitMQ relay, Redis Streams, is Kafka overkill,
    do we need Kafka, pass messages across socket nodes, backplane, message bus
  ko: >-
    메시지 브로커 선택, 채팅에 카프카, Kafka 써야, 래빗엠큐, 레디스 펍섭, 채팅 서버끼리 중계, 외부 브로커,
    서버 사이에 메시지를 옮기는, 카프카까지 과한

- table: second-server/split
  en: >-
    gateway, socket server, separate tier, dedicated layer, split, business logic, stateful, stateless,
    every deploy disconnects users, kicks, drops all sockets, release, rolling restart,
    socket handling in its own service
  ko: >-
    게이트웨이, 소켓 서버 분리, 나누는 이유, 따로, 계층, 비즈니스 로직, 배포하면 연결이 끊겨요, 배포할 때마다, 재배포,
    접속 담당, 처리 담당, 세션 들고 있는 부분만 별도 프로세스로, 떼어내

- en: >-
    scale out a chat, second chat server, two chat servers, multiple instances,
    users on different servers cannot see each other's messages, only half receive, same room, broker between servers,
    Redis Pub/Sub, STOMP broker relay, simple broker, sticky sessions, WebSocket behind a load balancer,
    connection server, gateway, message server, which server is the user on, route a message, deploy disconnects users,
    reconnect storm, uneven, which node a user is connected to, which machine holds the recipient,
    find the server of a user
  ko: >-
    채팅 서버 두 대, 2대, 여러 대, 늘렸더니, 증설, 스케일 아웃, 확장, 다른 서버에 붙은 사용자, 유저,
    서로 메시지가 안 가, 안 보여, 서버 간 전달, 서버끼리, 브로커, 펍섭, 펍/섭, 스티키 세션, 커넥션 서버, 연결 서버,
    게이트웨이, 메시지 서버 분리, 배포하면 끊겨, 재접속 몰림, 상대방이 어느 서버에 접속
  terms: load balancer, round robin, sticky session, scale out, pub/sub
  related: consistent hashing
