- id: split-brain
  act: ghost
  option: min-replicas
  en:
    question: "What is a split brain, and how do we limit its damage in Redis?"
    conclusion: "A replaced master keeps accepting writes until Sentinel demotes it, so there are two masters (a split brain), and the old one's writes are then discarded."
    fix: "With two replicas, set `min-replicas-to-write 1`, so that a master without a replica rejects writes."
    words: "two masters, split brain, network partition, old master comes back, min-replicas-to-write, NOREPLICAS, demoted master, isolated master, both act as master, old master keeps accepting writes"
  ko:
    question: "스플릿 브레인은 무엇이고, Redis에서 피해를 어떻게 줄이나요?"
    conclusion: "교체된 마스터는 Sentinel이 강등할 때까지 쓰기를 받으므로 마스터가 둘이 되고(스플릿 브레인), 그동안 이전 마스터가 받은 쓰기는 버려집니다."
    fix: "레플리카를 2대 두고 `min-replicas-to-write 1`을 설정해, 레플리카가 없는 마스터는 쓰기를 거절하게 하세요."
    words: "마스터가 두 개, split brain, 네트워크 파티션, 이전 마스터가 살아나면, min-replicas-to-write, NOREPLICAS, 마스터 강등, 네트워크 단절, 예전 마스터가 계속 쓰기를 받음"

- id: sentinels-down
  act: unwatched
  en:
    question: "What happens if the Sentinels themselves go down?"
    conclusion: "No request passes through Sentinel, so connected apps keep working, but no failover can happen and an app that restarts cannot find the master."
    fix: "Monitor `SENTINEL CKQUORUM`, and spread the Sentinels over three zones."
    words: "all Sentinels die, Sentinel crash, is Sentinel a proxy, traffic through Sentinel, Sentinel outage, find the master's address, Sentinel SPOF, Sentinel unavailable, Sentinel dies, every Sentinel dead, Redis keeps working without Sentinel"
  ko:
    question: "Sentinel 자체가 죽으면 어떻게 되나요?"
    conclusion: "요청은 Sentinel을 거치지 않으므로 이미 연결된 앱은 정상 동작하지만, 페일오버가 불가능해지고 재시작한 앱은 마스터를 찾지 못합니다."
    fix: "`SENTINEL CKQUORUM`을 모니터링하고, Sentinel을 가용 영역 3곳에 나누어 두세요."
    words: "센티널 전부 다운, 센티널 장애, 센티널은 프록시인가, 센티널 경유, 센티널이 죽으면, 마스터 주소 조회, 센티널 SPOF, 센티널 중단, 센티널이 모두 죽으면"

- id: detection
  act: pauses
  en:
    question: "How does Sentinel decide that the master is down?"
    conclusion: "A Sentinel marks the master `sdown` after a whole timeout without a reply, and once a quorum agrees (`odown`), a leader elected by a majority promotes a replica."
    fix: "Keep `down-after-milliseconds` above your slowest command, because a slow master looks the same as a dead one."
    words: "sdown, odown, failure detection, subjectively down, Sentinel ping, slow or dead, brief freeze, Sentinel leader election, how Sentinel notices a failure"
  ko:
    question: "Sentinel은 마스터가 죽었다는 것을 어떻게 판단하나요?"
    conclusion: "타임아웃 내내 응답이 없으면 Sentinel이 마스터를 `sdown`으로 표시하고, 쿼럼이 동의하면(`odown`) 과반이 뽑은 리더가 레플리카를 승격합니다."
    fix: "느린 마스터와 죽은 마스터는 구별되지 않으므로 `down-after-milliseconds`를 가장 느린 명령보다 길게 두세요."
    words: "sdown, odown, 장애 감지, 주관적 다운, 객관적 다운, 센티널 핑, 잠깐 멈춤, 센티널 리더 선출, 센티널이 장애를 판단하는 방법"
