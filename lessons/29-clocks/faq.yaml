- id: clock-back
  act: step
  option: last-timestamp
  en:
    question: "Are Snowflake IDs still unique if the clock moves back?"
    conclusion: "When NTP sets the clock back, a Snowflake generator without a check reuses milliseconds and their sequence numbers, so it can repeat its own IDs whatever its worker number is."
    fix: "Use `Math.max(now, last)` as the timestamp, restore `last` and `sequence` at startup, and keep the unique index."
    words: "clock moved backwards, clock rollback, NTP step, duplicate Snowflake ID, time goes back, last timestamp, time sync duplicates, timestamp ID collision"
  ko:
    question: "시계가 뒤로 가도 Snowflake ID는 유일한가요?"
    conclusion: "NTP가 시계를 되돌리면 이를 검사하지 않는 Snowflake 생성기는 같은 밀리초와 시퀀스를 다시 쓰므로, 워커 번호와 상관없이 자신이 발급한 ID와 중복될 수 있습니다."
    fix: "타임스탬프로 `Math.max(now, last)`를 쓰고, 시작할 때 `last`와 `sequence`를 복원하며, 유니크 인덱스를 유지하세요."
    words: "시계 역행, 시간이 뒤로, NTP 보정, 스노우플레이크 중복, 시간 되돌림, 마지막 타임스탬프, 시간 동기화 후 중복, 시간 기반 ID 충돌"

- id: last-write-wins
  act: two-edits
  en:
    question: "Can timestamps from different servers decide which write is newer?"
    conclusion: "A fast clock leaves a future timestamp in the row, so with last write wins, later edits from other servers look older and are silently ignored."
    fix: "Send the version that the client read, and update with `SET version = version + 1 ... WHERE version = ?` instead of comparing times."
    words: "last write wins, LWW, clock skew, clock drift, order by timestamp, updated_at comparison, newer edit ignored, server clocks differ, two devices edit, servers disagree on the time, trust updated_at"
  ko:
    question: "서버들의 타임스탬프로 어느 쓰기가 최신인지 정해도 되나요?"
    conclusion: "시계가 빠른 서버가 미래의 타임스탬프를 남기면, 최종 쓰기 우선(LWW) 방식에서는 다른 서버의 나중 수정이 더 오래된 것으로 보여 에러 없이 무시됩니다."
    fix: "시각을 비교하는 대신 클라이언트가 읽은 버전을 보내고, `SET version = version + 1 ... WHERE version = ?`로 갱신하세요."
    words: "최종 쓰기 우선, 마지막 쓰기 우선, LWW, 클럭 스큐, 시계 오차, 타임스탬프 순서, updated_at 비교, 최신 수정 무시, 서버 간 시간 차이, 두 기기에서 수정, 서버마다 시간이 다르면, 서버끼리 시간 차이"

- id: clock-forward
  act: forward
  en:
    question: "What breaks when the clock jumps forward?"
    conclusion: "A clock that jumps forward leaves only a harmless gap in time-based IDs, but it ends timeouts early if they are measured with the wall clock."
    fix: "Measure durations with the monotonic `System.nanoTime()` instead of `System.currentTimeMillis()`."
    words: "clock jumps forward, wall clock, monotonic clock, nanoTime, currentTimeMillis, measure elapsed time, timeout fires early, clock set ahead, NTP moves the time ahead, JWT not yet valid, token or code expires early on one server"
  ko:
    question: "시계가 앞으로 건너뛰면 무엇이 잘못되나요?"
    conclusion: "시계가 앞으로 건너뛰면 시간 기반 ID는 번호가 빌 뿐이지만, 벽시계 시간으로 재는 타임아웃은 건너뛴 만큼 일찍 끝납니다."
    fix: "경과 시간은 `System.currentTimeMillis()` 대신 단조 시계인 `System.nanoTime()`으로 재세요."
    words: "시간이 앞으로, 벽시계, 단조 시계, nanoTime, currentTimeMillis, 경과 시간 측정, 타임아웃이 일찍, 미래로 점프, 시계가 미래로, JWT 조기 만료"

- id: form-version
  run: none
  en:
    question: "Why does a stale form overwrite an edit despite @Version?"
    conclusion: "JPA checks only the `@Version` that the request has just loaded, so copying an old form into that entity overwrites newer edits without a conflict."
    fix: "Send the form's version with the request, and compare it with the stored version."
    words: "stale form, two users edit one form, @Version detects no conflict, send the version, edit screen left open"
  ko:
    question: "@Version이 있는데 왜 오래된 폼이 다른 수정을 덮어쓰나요?"
    conclusion: "JPA는 그 요청에서 방금 읽은 `@Version`만 검사하므로, 오래된 폼의 값을 엔티티에 복사하면 충돌 없이 최신 수정을 덮어씁니다."
    fix: "폼이 읽은 버전을 요청에 함께 보내 저장된 버전과 비교하세요."
    words: "오래된 폼, 두 명이 같은 폼 수정, @Version 충돌 안 남, 버전 함께 전송, 열어 둔 수정 화면"
