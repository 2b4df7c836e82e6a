- id: snowflake
  tour: clocks
  en:
    question: "How does a Snowflake ID work, and why does it need a worker number?"
    conclusion: "A Snowflake ID joins the millisecond, a worker number and a sequence, so it sorts by time without a shared counter, but servers with the same number can collide."
    fix: "Give each process its own worker number, even during a deployment, and trust the order only as far as the clocks agree."
    words: "Snowflake ID, Snowflake structure, worker ID, machine ID, same worker number, Twitter Snowflake, time-sortable ID, two pods same ID, Snowflake, 64 bits, same worker number on two servers, what is a Snowflake ID"
  ko:
    question: "Snowflake ID는 어떻게 만들고 워커 번호는 왜 필요한가요?"
    conclusion: "Snowflake ID는 밀리초, 워커 번호, 시퀀스를 이어 붙여 공용 카운터 없이 시간순으로 정렬되지만, 워커 번호가 같은 서버끼리는 중복됩니다."
    fix: "배포 중에도 프로세스마다 다른 워커 번호를 주고, ID의 순서는 서버들의 시계가 맞는 만큼만 신뢰하세요."
    words: "스노우플레이크, 스노플레이크 구조, 워커 ID, 머신 ID, 같은 워커 번호, 트위터 ID, 시간순 정렬 ID, 파드끼리 ID 중복, 스노우플레이크 구조, 서버 번호가 겹치면, 스노우플레이크란"
