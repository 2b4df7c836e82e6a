- id: wait
  tour: alarm
  table: alarm/main
  en:
    question: "How long should an alert wait before it pages?"
    conclusion: "An alert should stay pending a little longer than a normal restart takes, although a real crash then pages you after {short:delay} instead of {now:delay}."
    fix: "Give the `up == 0` rule `for: 30s` if your server restarts well within that time."
    words: "for clause, pending vs firing, paged on every deploy, restart triggers alert, alert duration, Prometheus for, server-down alert, grace period, for in an alert rule"
  ko:
    question: "온콜 알림은 보내기 전에 얼마나 기다려야 하나요?"
    conclusion: "알림은 정상적인 재시작보다 조금 더 오래 pending 상태로 기다려야 하며, 대신 실제 장애의 온콜 알림이 {now:delay}에서 {short:delay}까지 늦어집니다."
    fix: "서버가 30초 안에 충분히 재시작된다면 `up == 0` 규칙에 `for: 30s`를 설정하세요."
    words: "for 절, pending과 firing, 배포할 때마다 알람, 재시작 알림, 알림 지속 시간, 프로메테우스 for, 서버 다운 알림, 유예 시간, 알림 규칙의 for, 담당자 호출"

- id: late-page
  tour: alarm
  table: alarm/main
  en:
    question: "Why does a Prometheus alert arrive so long after the outage?"
    conclusion: "A page waits for the next scrape, the next rule evaluation, the rule's `for` and Alertmanager's `group_wait`, and these delays add up."
    fix: "Shorten `scrape_interval`, `evaluation_interval` and `group_wait`, and keep `for` just above a normal restart."
    words: "late alert, detection time, scrape_interval, group_wait, evaluation_interval, Alertmanager delay, how Prometheus alerting works, notified minutes later, alert comes minutes late"
  ko:
    question: "Prometheus 알림은 왜 장애가 나고 한참 뒤에 오나요?"
    conclusion: "온콜 알림까지는 다음 수집, 다음 규칙 평가, 규칙의 `for`, Alertmanager의 `group_wait`를 차례로 기다리므로 지연이 모두 더해집니다."
    fix: "`scrape_interval`, `evaluation_interval`, `group_wait`를 줄이고, `for`는 정상적인 재시작보다 조금만 길게 두세요."
    words: "알림이 늦음, 감지 시간, 수집 주기, group_wait, 평가 주기, Alertmanager 지연, 프로메테우스 알림 과정, 몇 분 뒤 알람, 알림이 늦게 옴"
