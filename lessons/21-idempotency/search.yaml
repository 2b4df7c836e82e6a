- en: >-
    idempotency key, idempotent, charged twice, double charge, duplicate payment, duplicate order, double click,
    submit twice, pressed the button twice, same request again, safe to retry a POST, timed out but succeeded,
    did the payment go through, deduplicate, webhook delivered twice, request ID, paid twice, billed twice,
    payment gateway, callback, refund, exactly once, repeat of a transfer, return the first result, taps buy again,
    pay again, money taken twice
  ko: >-
    멱등성, 멱등 키, 멱등키, 중복 결제, 이중 결제, 결제가 두 번, 두번, 주문이 두 개, 중복 요청, 중복 주문, 따닥,
    더블 클릭, 버튼 연타, 같은 요청, 한 번만 처리, 타임아웃인데 결제는 성공, 웹훅, 응답이 안 와서 다시 보냈,
    송금이 두 번, 이체 중복, PG사, 결제 재시도, 두 번 청구, 두 번 눌러, 다시 눌러, 처음 결과를 돌려, 돈이 두 번
  terms: idempotency
  related: exactly once
