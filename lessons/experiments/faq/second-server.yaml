- id: one-or-two
  tour: second-server
  table: second-server/main
  en:
    question: "Is a second chat server worth its cost?"
    conclusion: "A second server keeps the chat up during a restart, but it also needs a broker, which adds a host and becomes a single point of failure."
    fix: "Keep `enableSimpleBroker` on one server if the chat may stop during a deploy, and otherwise run two with Redis Pub/Sub."
    words: "one chat server or two, single instance enough, cost of scaling out chat, small chat, when to add a server, extra infrastructure, stay on one, worth it, scale up or scale out, one big server vs two small, run a chat on two servers"
  ko:
    question: "채팅 서버를 한 대 더 두는 것은 비용만큼 가치가 있나요?"
    conclusion: "서버가 2대면 재시작 중에도 채팅이 유지되지만, 브로커가 필요해져 호스트가 늘고 그 브로커가 단일 장애 지점이 됩니다."
    fix: "배포 중에 멈춰도 된다면 한 대에서 `enableSimpleBroker`를 쓰고, 아니라면 2대를 Redis Pub/Sub으로 연결하세요."
    words: "한 대냐 두 대냐, 단일 서버로 충분, 채팅 증설 비용, 소규모 채팅, 증설 시점, 추가 인프라, 한 대로 운영, 굳이 두 대, 큰 서버 한 대와 작은 서버 두 대, 채팅 서버 두 대 운영"
