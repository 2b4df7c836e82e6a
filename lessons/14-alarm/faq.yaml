- id: missing-metric
  act: last
  en:
    question: "Why does an alert resolve when the server dies?"
    conclusion: "A failed scrape removes the target's metrics, so nothing exceeds the threshold, and the alert resolves although the server is down."
    fix: "Pair every threshold alert with `up == 0` or `absent()`, and for Redis, add `redis_up == 0`."
    words: "RESOLVED but down, stale series, no data, absent, metric disappears, dead server no alert, redis_up, missing metrics, metric stops reporting"
  ko:
    question: "서버가 죽었는데 왜 알림은 해소되었다고 오나요?"
    conclusion: "수집에 실패하면 그 대상의 지표가 사라져 임계치를 넘는 값도 없어지므로, 서버가 다운되었는데도 알림이 해소됩니다."
    fix: "모든 임계치 알림에 `up == 0`이나 `absent()`를 함께 두고, Redis에는 `redis_up == 0`도 추가하세요."
    words: "RESOLVED, stale 시계열, 데이터 없음, absent, 메트릭이 사라짐, 죽었는데 알람 없음, redis_up, 알람 해제, 지표가 수집되지 않을 때"

- id: watchdog
  act: last
  en:
    question: "How do we notice that the monitoring itself is down?"
    conclusion: "Alerts resolve when Prometheus dies, so only an external service that expects a constant signal, a dead man's switch, can report that failure."
    fix: "Keep a `Watchdog` alert with `expr: vector(1)` firing, and have an external service page you when it stops."
    words: "dead man's switch, Watchdog alert, Prometheus dies, monitor the monitor, Alertmanager down, heartbeat alert, monitoring outage, meta-monitoring"
  ko:
    question: "모니터링 시스템 자체가 죽은 것은 어떻게 아나요?"
    conclusion: "Prometheus가 죽으면 알림도 해소되므로, 신호가 끊기는 것을 감지하는 외부 서비스(데드맨 스위치)가 있어야 알 수 있습니다."
    fix: "`expr: vector(1)`로 항상 울리는 `Watchdog` 알림을 두고, 그 알림이 끊기면 외부 서비스가 호출하게 하세요."
    words: "데드맨 스위치, Watchdog 알림, 프로메테우스가 죽으면, 모니터링의 모니터링, Alertmanager 다운, 하트비트 알림, 모니터링 서버 장애, 누가 감시"

- id: flapping
  act: flapping
  en:
    question: "Why does a server that keeps crashing never trigger its alert?"
    conclusion: "An alert's condition must hold without interruption, so each brief recovery of a flapping server resets the `for` timer."
    fix: "Also alert on a share over time, such as `avg_over_time(up[5m]) < 0.9`."
    words: "flapping, crash loop without alert, up and down, for timer resets, stays pending, avg_over_time, repeated short outages, never fires, keeps restarting without an alert"
  ko:
    question: "서버가 죽었다 살아나기를 반복하는데 왜 알림이 없나요?"
    conclusion: "알림의 조건은 끊김 없이 유지되어야 하므로, 플래핑하는 서버가 잠깐 복구될 때마다 `for` 타이머가 초기화됩니다."
    fix: "`avg_over_time(up[5m]) < 0.9`처럼 일정 시간 동안의 비율에도 알림을 거세요."
    words: "플래핑, 재시작 반복, 죽었다 살았다, for 초기화, pending만 반복, avg_over_time, 짧은 장애 반복, flapping, 계속 죽었다 뜨는데"

- id: symptoms
  act: symptom
  en:
    question: "Should we page on CPU, or on errors and latency?"
    conclusion: "Threads that wait for a slow API use no CPU and can leave `up` at 1, so only errors and latency show an outage whatever its cause."
    fix: "Page on the error rate and latency at the load balancer, and derive the thresholds from your SLO."
    words: "symptom vs cause, error rate alert, golden signals, 5xx alert, API server metrics, dashboards green, SLO alert, resource alerts, users get errors while host graphs look fine"
  ko:
    question: "알림은 CPU에 걸어야 하나요, 에러율과 지연 시간에 걸어야 하나요?"
    conclusion: "느린 API를 기다리는 스레드는 CPU를 쓰지 않고 `up`도 1일 수 있으므로, 원인과 관계없이 장애를 드러내는 지표는 에러율과 지연 시간입니다."
    fix: "로드 밸런서에서 측정한 에러율과 지연 시간으로 호출하고, 임계치는 SLO에서 역산하세요."
    words: "증상 기반 알림, 에러율 알림, 골든 시그널, 5xx 알람, API 서버 지표, 대시보드는 정상, SLO 알림, 리소스 알림, 서버 지표는 정상인데 에러"
