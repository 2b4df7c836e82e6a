- id: versions
  tour: versions
  table: multiplexing/protocol
  en:
    question: "How do HTTP/1.1, HTTP/2 and HTTP/3 differ?"
    conclusion: "An HTTP/1.1 connection carries one request at a time, HTTP/2 multiplexes many over one TCP connection, and HTTP/3 uses QUIC so that a lost packet delays only its own response."
    fix: "Use HTTP/2 for browsers and apps, and add HTTP/3 for lossy networks; inside a data center, HTTP/1.1 is fast enough."
    words: "HTTP version, multiplexing, upgrade to HTTP/2, why HTTP/2 is faster, six connections, parallel requests, h2, which protocol, benefit of HTTP/2"
  ko:
    question: "HTTP/1.1, HTTP/2, HTTP/3은 무엇이 다른가요?"
    conclusion: "HTTP/1.1은 커넥션 하나로 요청을 하나씩 보내고, HTTP/2는 여러 요청을 동시에 보내며(멀티플렉싱), HTTP/3은 QUIC을 써서 패킷이 손실된 응답만 늦어집니다."
    fix: "브라우저와 앱에는 HTTP/2를 쓰고 손실이 잦은 망에는 HTTP/3을 더하되, 데이터 센터 안에서는 HTTP/1.1로 충분합니다."
    words: "HTTP 버전, 멀티플렉싱, HTTP/2 도입, HTTP/2가 빠른 이유, 연결 6개, 동시 요청, 다중화, 프로토콜 선택, HTTP/2로 바꾸면 빨라지나"

- id: head-of-line
  tour: versions
  table: multiplexing/protocol
  en:
    question: "What is head-of-line blocking, and how does HTTP/3 avoid it?"
    conclusion: "TCP delivers in order, so one lost packet delays every HTTP/2 response behind it, whereas HTTP/3 runs on QUIC over UDP, which delivers each response independently."
    fix: "Offer HTTP/3 for mobile networks, but keep HTTP/2 because some networks block UDP."
    words: "HOL blocking, QUIC, packet loss, lossy mobile network, why UDP, streams stall, when HTTP/3 is faster, in-order delivery"
  ko:
    question: "HOL 블로킹은 무엇이고, HTTP/3은 어떻게 피하나요?"
    conclusion: "TCP는 순서대로 전달하므로 패킷 하나가 손실되면 뒤의 HTTP/2 응답이 모두 기다리지만, HTTP/3은 UDP 기반의 QUIC으로 응답을 각각 전달합니다."
    fix: "모바일 망에는 HTTP/3을 제공하되, UDP를 막는 망도 있으므로 HTTP/2를 함께 유지하세요."
    words: "head-of-line blocking, QUIC, 패킷 손실, 불안정한 모바일 망, UDP를 쓰는 이유, 스트림 지연, HTTP/3 장점, 헤드 오브 라인"
