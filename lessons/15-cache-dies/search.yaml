- en: >-
    cache stampede, thundering herd, avalanche, cold cache, cache restart, cache goes down, flushed,
    database overloaded, hammered, DB CPU spikes, hot key expires, popular key, all keys expire at the same time,
    TTL jitter, warm up, preload, hit rate drops, cache miss storm, single flight, every hour, penetration,
    Redis cache down, fall back to the database, can the database survive without the cache, cold start, hit ratio,
    empty cache, dogpile, @Cacheable sync, database flooded, refill, fill again from scratch, behind the cache,
    rebuild an expired value at once, cache in front of the database disappears
  ko: >-
    캐시 스탬피드, 쇄도, 썬더링 허드, 콜드 캐시, 캐시 재시작, 캐시 서버 죽으면, 비워, DB가 터져, 디비 부하, 몰려, 뻗어,
    CPU 튀어, 인기 키, 핫키 만료, 동시에 만료, 한꺼번에 만료, 정각마다, 웜업, 워밍, 예열, 미리 채워, 히트율, 적중률,
    캐시 워밍업, 미리 채우기, DB까지 같이 뻗어, DB도 같이 죽어, 레디스 죽으면 디비에서 읽게, DB로 폴백, DB가 버틸,
    빈 캐시, 캐시 미스 폭주, 텅 빈 캐시, 뒤에 있는 데이터베이스가 버틸까, 다시 채우는 동안
  terms: cache, hit rate, cold cache, cache stampede, TTL, Memcached, CDN, autocomplete
