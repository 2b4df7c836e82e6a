- id: retry-policy
  tour: retries
  table: retry-storm/retries
  en:
    question: "Should a failed call be retried, and with which policy?"
    conclusion: "A few retries hide occasional errors, but they multiply the load when every attempt fails, so the server must carry or reject all those attempts."
    fix: "Retry idempotent calls with `maxAttempts: 3`, backoff and jitter, and add load shedding or a circuit breaker."
    words: "retry policy, how many retries, retry strategy, maxAttempts, occasional errors, flaky API, cost of retries, retry best practice, design retry logic, retry immediately, failed request, naive retry loop, retry a failed notification"
  ko:
    question: "실패한 호출은 어떤 정책으로 재시도해야 하나요?"
    conclusion: "몇 번의 재시도는 간헐적인 에러를 가려 주지만 모든 시도가 실패할 때는 부하를 몇 배로 늘리므로, 서버가 그만큼을 감당하거나 거절할 수 있어야 합니다."
    fix: "멱등한 호출만 `maxAttempts: 3`에 백오프와 지터를 적용해 재시도하고, 부하 차단이나 서킷 브레이커를 함께 두세요."
    words: "재시도 정책, 재시도 횟수, 재시도 몇 번, 리트라이 전략, 간헐적 실패, 불안정한 API, 재시도 장단점, maxAttempts, 재시도 로직 설계, 요청 실패 시 재시도, 단순 반복 재시도, 푸시 알림 전송 실패 재시도"
