- id: clean-restart
  act: restart
  en:
    question: "Does Redis keep its data across a normal restart?"
    conclusion: "Redis takes a final snapshot when it shuts down cleanly, so a normal restart loses nothing, but a power cut, `kill -9` and the OOM killer skip that snapshot."
    fix: "Keep a `save` rule, stop Redis with SIGTERM, and mount the same `/data` volume in a new container."
    words: "systemctl restart redis, docker restart, clean shutdown, SIGTERM, data still there, final snapshot, planned restart, dump.rdb on exit, stop and start Redis, graceful Redis shutdown, restart Redis for maintenance"
  ko:
    question: "Redis를 정상적으로 재시작하면 데이터가 남아 있나요?"
    conclusion: "Redis는 정상 종료할 때 마지막 스냅샷을 저장하므로 재시작해도 유실이 없지만, 정전이나 `kill -9`, OOM 킬러로 종료되면 저장하지 못합니다."
    fix: "`save` 규칙을 유지하고 SIGTERM으로 종료하며, 새 컨테이너에는 같은 `/data` 볼륨을 마운트하세요."
    words: "systemctl restart, 도커 재시작, 정상 종료, SIGTERM, 껐다 켜도 남아 있음, 종료 시 스냅샷, 점검 재시작, dump.rdb, 레디스 껐다 켜면"

- id: ok-is-not-durable
  act: plug
  option: aof-always
  en:
    question: "Is a write on disk once Redis has replied OK?"
    conclusion: "Redis replies OK as soon as a write is in memory, so by default a power cut silently loses acknowledged writes, which MySQL would have kept."
    fix: "If no write may be lost, run `CONFIG SET appendonly yes` and `CONFIG SET appendfsync always`, and save both in redis.conf."
    words: "SET returned OK, what is durability, acknowledged write, durable like MySQL, saved immediately, success reply, written to disk, guarantee, successful SET persisted"
  ko:
    question: "Redis가 OK를 응답하면 디스크에 저장된 건가요?"
    conclusion: "Redis는 메모리에 쓰자마자 OK를 응답하므로, MySQL과 달리 기본 설정에서는 성공 응답을 받은 쓰기도 정전 시 에러 없이 유실됩니다."
    fix: "한 건도 잃을 수 없다면 `CONFIG SET`으로 `appendonly yes`와 `appendfsync always`를 적용하고 redis.conf에도 저장하세요."
    words: "SET 성공, 내구성이란, 성공 응답, MySQL처럼 안전, 즉시 저장, OK 의미, 디스크 기록 시점, 저장 보장, SET 성공하면 저장"
