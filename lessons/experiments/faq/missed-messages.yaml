- id: offline
  tour: missed-messages
  table: missed-messages/main
  en:
    question: "How does a client get the messages sent while it was offline?"
    conclusion: "Pub/Sub reaches only current subscribers and keeps nothing, so a client that was offline must fetch the missed messages from a database."
    fix: "Store each message before publishing it, and on reconnecting fetch everything after the client's latest message ID."
    words: "offline messages, catch up, missed while disconnected, sync on reconnect, phone loses signal, WebSocket dropped, recover messages, back online, messages missed while disconnected, catch up after reconnecting"
  ko:
    question: "접속이 끊긴 동안 온 메시지는 어떻게 받나요?"
    conclusion: "Pub/Sub은 현재 구독자에게만 전달하고 아무것도 보관하지 않으므로, 끊겼던 클라이언트는 놓친 메시지를 DB에서 조회해야 합니다."
    fix: "메시지를 저장한 뒤에 발행하고, 재접속하면 클라이언트의 마지막 메시지 ID 이후를 모두 조회하세요."
    words: "오프라인 메시지, 놓친 메시지, 끊긴 사이, 재접속 동기화, 못 받은 채팅, 웹소켓 재연결, 메시지 복구, 밀린 메시지, 끊긴 동안 온 메시지"
