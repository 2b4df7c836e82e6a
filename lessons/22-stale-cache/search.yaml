- en: >-
    cache invalidation, stale cache, old value, outdated, still shows the old price, updated the database but,
    cache and DB out of sync, inconsistent, consistency, delete or update the cache, evict before or after the commit,
    @CacheEvict, @CachePut, write-through, cache-aside, local cache on each server, delayed double delete,
    edit does not show, old name after refresh, changed but still shows the previous value,
    keep Redis consistent with MySQL, in sync, row is modified, after an update, overwrite or evict,
    until the TTL expires
  ko: >-
    캐시 무효화, 캐시 정합성, 일관성, 불일치, 옛날 값, 예전 값, 이전 데이터, 오래된, 수정했는데 안 바뀌어, 그대로 보여,
    반영이 안 돼, 캐시 삭제, 지워야, 갱신, 어느 것을 먼저, DB랑 캐시가 달라, 동기화, 로컬 캐시, 바꿨는데 예전 값,
    새로고침해도 예전 것, 수정했는데 반영이 안, 닉네임, 프로필, 업데이트할 때 캐시, 캐시 지우기, 캐시 덮어쓰기,
    수정 후 캐시, 변경 반영
  terms: cache invalidation
  related: TTL
