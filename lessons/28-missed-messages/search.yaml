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
