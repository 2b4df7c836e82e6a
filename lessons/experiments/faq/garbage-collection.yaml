- id: gc
  tour: heap
  table: websocket/gc
  en:
    question: "Does garbage collection (GC) limit the number of connections?"
    conclusion: "GC becomes expensive only when live data, such as open connections, nearly fills the heap, because each collection then frees little and the next follows soon."
    fix: "Watch the heap's use right after a GC, and raise `-Xmx` if it stays above 75%."
    words: "GC overhead, cost of GC, GC pauses of a WebSocket server, fewer connections because of GC, full GC, heap nearly full, heap size for a chat, Xmx, GC is the bottleneck, GC with many connections"
  ko:
    question: "가비지 컬렉션(GC)이 커넥션 수를 제한하나요?"
    conclusion: "GC는 열린 커넥션처럼 계속 쓰는 객체로 힙이 거의 찼을 때만 부담이 되는데, 이때는 한 번에 확보하는 공간이 적어 GC가 계속 반복되기 때문입니다."
    fix: "GC 직후의 힙 사용량을 확인하고, 75%를 계속 넘으면 `-Xmx`를 늘리세요."
    words: "GC 오버헤드, GC 부담, 웹소켓 서버의 GC 멈춤, GC 때문에 연결 수 줄이기, Full GC, 힙이 가득 참, 채팅 서버 힙 크기, GC 병목, 커넥션이 많을 때 GC"
