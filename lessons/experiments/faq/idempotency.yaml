- id: what-is-idempotency
  tour: idempotency
  en:
    question: "What is idempotency, and how do I make an API idempotent?"
    conclusion: "An operation is idempotent if repeating it has no further effect, which requires that no retry can run between the duplicate check and the effect."
    fix: "Send the same request ID with every attempt, and make the check and the effect atomic, because `existsByRequestId` alone lets overlapping attempts pass."
    words: "idempotent, idempotence, idempotent POST, idempotent API design, same result when repeated, check then insert, exists check, request ID"
  ko:
    question: "멱등성이란 무엇이고, API를 어떻게 멱등하게 만드나요?"
    conclusion: "멱등성은 여러 번 실행해도 한 번 실행한 것과 결과가 같은 성질이며, 중복 확인과 처리 사이에 재시도가 끼어들 수 없어야 보장됩니다."
    fix: "`existsByRequestId`만으로는 겹친 시도를 막지 못하므로, 매번 같은 요청 ID를 보내고 확인과 처리를 원자적으로 묶으세요."
    words: "멱등성, 멱등, POST 멱등, 멱등한 API 설계, 여러 번 호출해도 같은 결과, 조회 후 저장, 존재 여부 확인, 요청 ID"
