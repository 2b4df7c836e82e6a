- id: lost-event
  act: buffer
  option: outbox
  en:
    question: "Why is an event lost although its order was committed?"
    conclusion: "`send()` only buffers the event in the producer's memory, so a crash after the commit erases it, despite `acks=all` and unlimited retries."
    fix: "Save the event in an outbox table in the order's transaction, and let a relay delete it only after Kafka's ack."
    words: "event lost after commit, saved but not published, Kafka down, producer buffer, AFTER_COMMIT, TransactionalEventListener, missing event, publish fails, app crashes before send, order saved but the message never sent"
  ko:
    question: "주문은 커밋됐는데 왜 이벤트가 유실되나요?"
    conclusion: "`send()`는 이벤트를 프로듀서의 메모리에 넣을 뿐이므로, `acks=all`과 무제한 재시도를 설정해도 커밋 뒤에 앱이 죽으면 사라집니다."
    fix: "주문과 같은 트랜잭션에서 이벤트를 아웃박스 테이블에 저장하고, 릴레이가 Kafka의 ack를 받은 뒤에만 지우게 하세요."
    words: "커밋 후 이벤트 유실, 저장됐는데 발행 안 됨, 카프카 장애, 프로듀서 버퍼, AFTER_COMMIT, TransactionalEventListener, 이벤트 누락, 발행 실패, 저장은 됐는데 이벤트 누락"

- id: outbox
  act: buffer
  option: outbox
  en:
    question: "What is the transactional outbox, and what does it guarantee?"
    conclusion: "An outbox commits the event in the same transaction as the data and publishes it afterwards, so no event is lost, but events arrive later and sometimes twice."
    fix: "Call `outbox.save(event)` in the transaction, publish from one `@Scheduled` relay, and let consumers reject event IDs that they have already stored."
    words: "outbox pattern, transactional outbox, outbox table, relay, polling publisher, reliable event publishing, outbox duplicates, save and publish atomically, DB write and message in one transaction"
  ko:
    question: "트랜잭셔널 아웃박스는 무엇이고 무엇을 보장하나요?"
    conclusion: "아웃박스는 이벤트를 데이터와 같은 트랜잭션으로 커밋한 뒤에 발행하므로, 유실은 없지만 조금 늦게 도착하고 중복될 수 있습니다."
    fix: "트랜잭션 안에서 `outbox.save(event)`를 호출하고 `@Scheduled` 릴레이 하나로 발행하며, 컨슈머는 이벤트 ID로 중복을 거르세요."
    words: "아웃박스 패턴, 트랜잭셔널 아웃박스, outbox 테이블, 릴레이, 폴링 발행, 이벤트 발행 보장, 아웃박스 중복, 저장과 발행 원자성, DB 저장과 메시지 발송을 묶기"

- id: rollback
  act: declined
  option: outbox
  en:
    question: "Does a rollback cancel a message that was sent to Kafka?"
    conclusion: "Kafka is not part of the database transaction, so a rollback removes the row while its event is still delivered."
    fix: "Replace `send()` in the transaction with `outbox.save(event)`, because merely publishing after the commit can lose the event instead."
    words: "rolled back but event sent, send inside Transactional, ghost event, email for a failed order, event without a row, exception after send, cancel a message, Kafka rollback, @Transactional undoes kafkaTemplate.send"
  ko:
    question: "트랜잭션이 롤백되면 Kafka로 보낸 메시지도 취소되나요?"
    conclusion: "Kafka는 DB 트랜잭션에 포함되지 않으므로, 롤백하면 행만 사라지고 이벤트는 그대로 전달됩니다."
    fix: "커밋 후 발행만으로는 이벤트가 유실될 수 있으므로, 트랜잭션 안의 `send()`를 `outbox.save(event)`로 바꾸세요."
    words: "롤백됐는데 이벤트 발행, 트랜잭션 안에서 send, 유령 이벤트, 실패한 주문에 알림, 주문 없는 이벤트, 발행 후 예외, 메시지 취소, 카프카 롤백, 롤백됐는데 메시지는 발행"

- id: send-timeout
  act: alive
  option: outbox
  en:
    question: "Has a Kafka send failed if waiting for it timed out?"
    conclusion: "A timeout of `get()` ends only the wait, and the producer keeps retrying until `delivery.timeout.ms`, so the event may still arrive, and resending can duplicate it."
    fix: "Treat the timeout as an unknown result, publish through an outbox, and let consumers deduplicate by event ID."
    words: "send get timeout, producer TimeoutException, delivery.timeout.ms, timed out but delivered, synchronous send, resend after timeout, producer retries, KafkaTemplate future"
  ko:
    question: "Kafka 전송을 기다리다 타임아웃이 나면 실패한 것인가요?"
    conclusion: "`get()`의 타임아웃은 대기만 끝내고 프로듀서는 `delivery.timeout.ms`까지 재시도하므로, 이벤트가 나중에 도착할 수 있고 다시 보내면 중복될 수 있습니다."
    fix: "타임아웃은 결과를 모르는 상태로 보고, 아웃박스로 발행하며, 컨슈머가 이벤트 ID로 중복을 거르게 하세요."
    words: "send get 타임아웃, 프로듀서 타임아웃, delivery.timeout.ms, 타임아웃인데 전송됨, 동기 전송, 타임아웃 후 재발행, 프로듀서 재시도, KafkaTemplate"
