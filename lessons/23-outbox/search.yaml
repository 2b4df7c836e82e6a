- cues: >-
    outbox|dual write|TransactionalEventListener|아웃박스|이중 쓰기, event|$broker|이벤트|$message+publish|send|sent|
    reach|go out|went out|never|발행|전송|보내|나가+$db|saved|저장|commit|transaction|rollback|roll back|커밋|트랜잭션|
    롤백, event|$broker|이벤트+$db|save|저장+atomic|atomically|both|원자|묶|정합성|commit|커밋, event|이벤트+$lose+$db|
    order|commit|주문|커밋, rollback|roll back|롤백+notification|email|$message|event|알림|메일+already|still|anyway|
    이미|나가, $broker+send|convertAndSend|publish|발행+Transactional|commit, save|commit|저장|커밋+$broker|produce|
    publish+$dies+order|$db|주문
  en: >-
    transactional outbox, dual write, save to the database and publish an event atomically,
    saved but the Kafka event was never sent, event published but rolled back, @TransactionalEventListener,
    AFTER_COMMIT, CDC, Debezium, relay, polling publisher, both or neither, crash between commit and publish,
    AFTER_COMMIT listener, dies before sending to Kafka, event lost, KafkaTemplate inside @Transactional,
    notify another service after saving, both succeed or both fail, saga, compensating transaction
  ko: >-
    아웃박스, 트랜잭셔널 아웃박스, 이중 쓰기, 이벤트 발행, DB 저장과 메시지 발행, 저장은 됐는데 이벤트가 안 나가,
    롤백됐는데 발행, 커밋 후 발행, 원자적으로, 한 트랜잭션으로 묶어, 이벤트 유실, 디비지움, 커밋 후 카프카 보내기 직전,
    리스너, 발행 실패, 원자성, 둘 다 되거나 둘 다 안 되게, 다른 서비스로 알리기, 사가, 보상 트랜잭션
  terms: outbox, saga, two-phase commit
  related: exactly once
