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
  run: none
  en:
    question: "How do we notice that the monitoring itself is down?"
    conclusion: "Alerts resolve when Prometheus dies, so only an external service that expects a constant signal, a dead man's switch, can report that failure."
    fix: "Keep a `Watchdog` alert with `expr: vector(1)` firing, and have an external service page you when it stops."
    words: "dead man's switch, Watchdog alert, Prometheus dies, monitor the monitor, Alertmanager down, heartbeat alert, monitoring outage, meta-monitoring"
  ko:
    question: "모니터링 시스템 자체가 죽은 것은 어떻게 아나요?"
    conclusion: "Prometheus가 죽으면 알림도 해소되므로, 신호가 끊기는 것을 감지하는 외부 서비스(데드맨 스위치)가 있어야 알 수 있습니다."
    fix: "`expr: vector(1)`로 항상 울리는 `Watchdog` 알림을 두고, 그 알림이 끊기면 외부 서비스가 온콜 알림을 보내게 하세요."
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
    fix: "로드 밸런서에서 측정한 에러율과 지연 시간에 온콜 알림을 걸고, 임계치는 SLO에서 역산하세요."
    words: "증상 기반 알림, 에러율 알림, 골든 시그널, 5xx 알람, API 서버 지표, 대시보드는 정상, SLO 알림, 리소스 알림, 서버 지표는 정상인데 에러"

- id: outside-probe
  run: none
  en:
    question: "Why is the server's error rate zero when users cannot reach it?"
    conclusion: "A server counts only the requests that reach it, so a network failure in front of it never triggers an alert on its own error rate."
    fix: "Probe from outside with the Blackbox exporter (`probe_success == 0`), and also alert on a sudden drop in traffic."
    words: "Blackbox exporter, probe_success, external probe, traffic drops to zero, requests never reach the server"
  ko:
    question: "사용자는 접속을 못 하는데 서버의 에러율은 왜 0인가요?"
    conclusion: "서버는 도착한 요청만 집계하므로, 앞단의 네트워크에 장애가 나면 서버가 측정한 에러율로는 알림이 울리지 않습니다."
    fix: "Blackbox exporter로 외부에서 확인하고(`probe_success == 0`), 트래픽 급감에도 알림을 거세요."
    words: "블랙박스 모니터링, probe_success, 외부 프로브, 트래픽 급감, 요청이 서버에 도달하지 못함"

- id: liveness
  run: none
  en:
    question: "Why does a liveness probe not restart a pod that keeps freezing?"
    conclusion: "Kubernetes restarts a container only after `failureThreshold` probes fail in a row, and each success resets the count, so it ignores short freezes however often they come."
    fix: "Compare `periodSeconds` times `failureThreshold` with the length of a freeze, and also alert on errors and latency."
    words: "failureThreshold, livenessProbe, periodSeconds, consecutive probe failures, frozen pod not restarted"
  ko:
    question: "파드가 자꾸 멈추는데 liveness 프로브는 왜 재시작하지 않나요?"
    conclusion: "Kubernetes는 프로브가 `failureThreshold`번 연속 실패해야 재시작하고 성공할 때마다 횟수를 초기화하므로, 짧은 멈춤은 자주 일어나도 무시됩니다."
    fix: "`periodSeconds`와 `failureThreshold`의 곱을 멈추는 시간과 비교하고, 에러율과 지연 시간에도 알림을 거세요."
    words: "failureThreshold, 라이브니스 프로브, periodSeconds, 프로브 연속 실패, 멈춘 파드가 그대로"
