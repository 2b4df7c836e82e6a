- en: >-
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
