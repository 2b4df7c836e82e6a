- id: separate
  tour: story
  table: connection-servers/split
  en:
    question: "Why separate connection servers from message servers?"
    conclusion: "A restart closes every WebSocket on a server, so running the chat logic on separate message servers lets you deploy it without disconnecting anybody."
    fix: "Separate them if you have many users and deploy often, and still make clients reconnect and fetch missed messages."
    words: "deploy disconnects users, WebSocket gateway, split chat server, stateful and stateless, keep sockets during release, connection tier, separate logic, deploy without disconnecting, deploy without dropping sockets, socket handling in its own service"
  ko:
    question: "커넥션 서버와 메시지 서버는 왜 분리하나요?"
    conclusion: "서버를 재시작하면 웹소켓이 모두 끊기므로, 채팅 로직을 별도의 메시지 서버에 두면 연결을 끊지 않고 배포할 수 있습니다."
    fix: "사용자가 많고 배포가 잦다면 분리하되, 클라이언트의 재접속과 누락 메시지 조회는 그대로 구현하세요."
    words: "배포할 때 연결 끊김, 웹소켓 게이트웨이, 채팅 서버 분리, 상태 유지 서버, 웹소켓 무중단 배포, 연결 서버, 로직 분리, 소켓 서버 따로, 배포해도 연결 유지, 접속 담당과 처리 담당"
