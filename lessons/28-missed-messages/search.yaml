- table: missed-messages/main
  cues: >-
    $message|$chat|conversation+back online|offline|reconnect|disconnect|catch up|tunnel|subway|signal|gap|오프라인|
    재접속|재연결|끊기|놓치|못 받|지하철|터널, $chat|phone|폰|$socket+$message+$lose|$twice|once|빠지|빠짐, $chat+$lose|
    $twice, miss|놓치+$message, $redis|pub/sub+subscriber|구독자+offline|disconnect|$dies|끊기+publish|$message|발행,
    $chat+$dropped|빠지|씹+phone|network|Wi-Fi|와이파이|지하철, $message|$chat|text+elevator|airplane mode|LTE|
    background|signal|엘리베이터|비행기 모드|백그라운드+$lose|hole|sent|안 보|안 오|사이

- en: >-
    missed chat messages, messages sent while offline, disconnected, reconnect, catch up, sync, subway, tunnel,
    elevator, phone loses signal, app in the background, never arrived, missing, gap, sequence number,
    last seen message ID, resend, shown twice, delivery guarantee, read receipt, several devices, history,
    switching from Wi-Fi to LTE, lost chat messages, duplicate chat messages, messenger, exactly once, unread
  ko: >-
    채팅 메시지 누락, 놓친 메시지, 못 받은, 빠져, 씹혀, 안 와, 오프라인, 끊긴 동안, 재접속, 재연결, 다시 받아, 동기화,
    지하철, 터널, 엘리베이터, 백그라운드, 시퀀스 번호, 마지막 메시지 ID, 재전송, 두 번 보여, 전달 보장, 여러 기기,
    와이파이에서 LTE로, 톡이 씹혀요, 끊긴 사이에 온 채팅, 채팅 유실 방지, 채팅 중복, 메신저, 같은 채팅이 두 번
  terms: missed message
  related: exactly once, message ordering
