- cues: >-
    N 1|N plus one|fetch join|EntityGraph|batch_fetch_size|엔플러스|페치 조인|패치 조인|full table scan|full scan|
    풀 스캔|풀 테이블 스캔, $query+$surges|every|만큼|hundred|dozen|so many|too many|each|per|extra|수백|수십|여러 번|
    많이|마다|때마다|하나씩|반복|100+JPA|Hibernate|ORM|findAll|list|entity|row|lazy|loop|하이버네이트|반복문|목록|조회|
    엔티티, lazy|지연 로딩+eager|즉시|query|쿼리, missing index|without index|no index|인덱스 없, JPA|Hibernate+slow|
    느리+list|query|목록|조회, batch size|배치 사이즈+JPA|Hibernate|fetch|lazy|페치, $query+fire|번 나가|개 나가|
    번 날아|번씩+post|list|page|item|게시글|목록|조회, list|$query|목록|조회+$slow|$stalls+million rows|data grows|
    만 건|데이터 쌓, $query+identical|similar|똑같|비슷+one|single|한 번+$request|page|화면, EXPLAIN+type ALL, loop|
    반복문+$db|$query+each|every|매번|마다
  en: >-
    N+1, JPA, Hibernate, ORM, hundreds of queries, too many selects, one query per row, list page is slow, slow query,
    lazy loading, eager, fetch join, EntityGraph, batch size, default_batch_fetch_size, pagination, OFFSET,
    later pages are slow, index, full scan, SQL log, findAll, separate statement for each entity, association,
    @OneToMany, @ManyToOne, @BatchSize, QueryDSL, child rows in a loop, same SQL repeated with different IDs
  ko: >-
    N+1, 엔플러스원, JPA, 하이버네이트, 쿼리가 수백 개, 여러 번 나가, 쿼리 폭발, 목록 조회가 느려, 지연 로딩,
    즉시 로딩, 페치 조인, 패치 조인, 배치 사이즈, 연관 관계, 엔티티, 페이징, 뒤 페이지, 인덱스, 풀 스캔, 슬로우 쿼리,
    반복문에서 쿼리, 쿼리가 많이, 같은 SQL이 수백 줄, 비슷한 쿼리 반복
  terms: slow query, N+1, index, pagination, query plan

- symptoms: |
    firstResult/maxResults specified with collection fetch
    MultipleBagFetchException
    cannot simultaneously fetch multiple bags
