- table: coupon-locks/main
  cues: >-
    oversell|oversold|over-issue|초과 발급|초과 판매|낙관|비관|select for update|optimistic|pessimistic, optimistic|
    pessimistic|낙관|비관+$lock, $stock+$at_once|$lock|race|negative|more than|too many|first come|limited|선착순|초과|
    마이너스|음수|차감|더 나가|많이|넘게, $stock+sold|last|마지막|gave out|issue|exactly|below zero|발급|정확히|팔리,
    $stock+won|winner|claim|minus|exceed|overbook|당첨|명+but|had|only|ended|인데|명인데|개인데|장인데, same|같은+seat|
    room|좌석|자리+book|reserve|예약|예매+two|both|두|둘, sold more|sell more|더 팔리, $stock+$thread+subtract|
    decrement|decrease|빼|감소, 선착순|정원+명|장+당첨|들어가|받, one|last|하나|마지막+left|item|남+both|two people|
    둘 다+buy|bought|order|구매|주문

- cues: >-
    lost update|갱신 손실|갱신 분실|갱신 유실|동시성 제어|동시성 문제|동시성 이슈, synchronized+Transactional|
    transaction|$server|$stock|트랜잭션, $at_once+$update|increment|증가+row|counter|count|행|조회수|좋아요, count|
    counter|조회수|좋아요+low|less|wrong|$lose|적게|덜|안 맞+$at_once|together|many|몰리
  en: >-
    concurrency, race condition, first come first served, coupon, oversold, overselling, stock goes negative,
    inventory, last item, two users at the same time, double booking, seat, lost update, counter is wrong,
    optimistic lock, pessimistic lock, SELECT FOR UPDATE, @Version, synchronized, @Transactional, atomic update,
    isolation level, deadlock, overwrite each other, like count, view count went up by one, clicked at the same moment,
    selling more tickets than we have, sold too many, flash sale, limited quantity, two buyers,
    issued more than the limit, balance, which lock, first 100 people, keep the count exact, everyone at once,
    only one left, only one may succeed, gap lock, next-key lock
  ko: >-
    동시성, 동시성 제어, 레이스 컨디션, 경쟁 상태, 선착순, 쿠폰, 초과 발급, 더 나갔어, 재고 차감, 마이너스, 음수,
    동시에 주문, 동시에 수정, 좌석 예약, 갱신 분실, 덮어써, 좋아요 수, 낙관적 락, 비관적 락, 낙관락, 비관락, 격리 수준,
    데드락, 조회수, 한정 수량, 초과 판매, 재고가 안 맞아, 티켓, 예매, 잔액, 어떤 락, 하나 남은 상품, 마지막 재고,
    두 사람이 같은 순간에, 한 명만 성공, 갭 락, 넥스트 키 락
  terms: isolation level, gap lock, lost update, VACUUM
  related: waiting room

- symptoms: |
    Deadlock found when trying to get lock
    ERROR: deadlock detected

- faq: version-conflicts
  symptoms: |
    ObjectOptimisticLockingFailureException
    OptimisticLockException
    StaleObjectStateException
    updated or deleted by another transaction
