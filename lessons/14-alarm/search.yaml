- table: alarm/main
  cues: >-
    $alert+$how_long|wait|late|delay|noisy|noise|false|flap|fatigue|too many|duration|for clause|fire|page|wake|blip|늦|
    기다|오탐|피로|울리|너무|자주|바로, get paged|got paged|be paged|page me|page us|page someone, $alert|알림+지속|
    몇 분|지나, $alert+so many|mute|ignore|spam|무시|폭탄, wake|woke|깨우+night|how long|3am|새벽+CPU|$alert, $alert|
    알림+resolved|해제+keep|again|반복, $dies|broken+minute|분+before|뒤에|지나+Prometheus|$alert

- table: monitoring/paging
  cues: $alert|monitor|Prometheus|Grafana|모니터링|알림+threshold|임계|임곗값|backlog|적체

- cues: >-
    $alert+CPU|symptom|metric|rule|error rate|Prometheus|monitor|$dies|지표|기준|에러율|증상|조건, dead man's switch,
    monitor|Prometheus|Grafana|모니터링+flap|false positive|notice, outage|$dies+customer|nobody|no one|고객|
    아무도+told|notice|knew|found out|알았|몰랐, dashboard|대시보드+green|normal|정상|멀쩡+error|$dies|에러
  en: >-
    alert, alerting rule, alarm, Prometheus, Alertmanager, Grafana, page, pager, paged late, on-call, woken at night,
    noisy, false alarm, flapping, alert fatigue, threshold, for duration, fire, pending, scrape interval, monitoring,
    metric, did not notice the outage, customers told us first, SLO, burn rate, error rate, CPU alert, Slack,
    heard from customers first, nobody got paged, nobody noticed, down for an hour, on call, notify, notified,
    notification threshold, PagerDuty, Opsgenie, Datadog, CloudWatch, wake up, 3am, CPU or latency, p99, symptom,
    too many alerts, detect, warnings, ignored, which to keep, silence, severity, incident
  ko: >-
    알림, 알람, 얼럿, 경보, 프로메테우스, 그라파나, 얼럿매니저, 온콜, 새벽에 울려, 너무 많이 와, 오탐, 늦게 와,
    안 울려, 임계치, 임계값, 기준, 모니터링, 지표, 메트릭, 수집 주기, 장애 감지, 고객이 먼저, 슬랙, 고객이 먼저 알려,
    아무도 몰랐, 당직, 깨워, 호출 기준, 에러율 몇 퍼센트, 오류율, 알림 피로, 알림 폭탄, 늦게 알았, 경고, 무시, 심각도,
    알람이 늦게 울려
  terms: alert, monitoring, threshold, on call, distributed tracing
  related: availability, thread pool
