- en: >-
    clock skew, drift, server clocks differ, NTP, timestamp ordering, created_at, out of order, wrong order,
    reply appears before the question, which happened first, time goes backwards, last write wins, Lamport clock,
    logical clock, vector clock, causality, currentTimeMillis, monotonic, negative duration, log order,
    response logged before the request, server time is off, seconds ahead, chrony,
    one server says expired and another does not, servers disagree about the time
  ko: >-
    시계, 서버마다 시간이 달라, 시각 차이, 시간 오차, 시간 동기화, 클럭 스큐, 타임스탬프로 정렬, 순서가 뒤바뀌어,
    뒤집혀, 꼬여, 답장이 먼저, 어느 것이 먼저, 선후 관계, 시간이 거꾸로, 되돌아, 램포트, 논리 시계, 벡터 클락, 인과,
    로그에 응답이 요청보다 먼저 찍혀, 로그 순서, 시간이 안 맞아, 어긋나
  terms: clock skew, vector clock
  related: unique ID
