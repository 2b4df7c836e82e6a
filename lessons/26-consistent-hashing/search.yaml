- en: >-
    consistent hashing, hash ring, virtual nodes, vnodes, modulo, hash mod N, rehash, keys remapped,
    most keys move when a server is added or removed, redistribute, uneven distribution,
    adding a cache node invalidates everything, hot spot, celebrity key, same user on the same backend,
    always route to the same server, sticky routing, affinity, ip_hash, cookie, pin, ketama, circle,
    many points on the ring, add or remove a cache node, hit rate collapses
  ko: >-
    안정 해시, 일관된 해싱, 일관 해시, 컨시스턴트 해싱, 해시 링, 가상 노드, 모듈러, 모듈로, 나머지 연산, 재배치,
    리해싱, 서버 추가하면 키가 다 옮겨, 재분배, 고르게 분산, 쏠려, 노드 추가 삭제, 같은 사용자를 항상 같은 서버로,
    동일한 노드로 라우팅, 고정 라우팅, 스티키 쏠림, 쿠키, 원 위에 배치, 캐시 노드 추가, 캐시 서버 빼면, 키 이동 최소
  terms: consistent hashing, hot key
  related: sharding
