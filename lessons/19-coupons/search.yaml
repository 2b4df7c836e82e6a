- en: >-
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
