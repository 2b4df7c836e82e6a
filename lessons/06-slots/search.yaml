- table: slots/cluster
  en: >-
    Sentinel vs Cluster, which to choose, do we need sharding, should we shard Redis, when to start sharding, topology,
    cluster mode, overkill, migrate, scale Redis writes, one primary cannot keep up, outgrow a single Redis,
    shard Redis, is Cluster necessary, small dataset, only want Redis high availability
  ko: >-
    센티널과 클러스터 차이, 센티넬, 뭐가 나아요, 선택, 샤딩이 필요, 클러스터로 전환, 넘어가야, 오버,
    Redis 한 대로 부족, 레디스 쓰기 확장, 감당, 클러스터 모드 꼭 필요, 분산 구성으로 옮겨, Redis 고가용성만, 샤딩 도입

- table: slots/replicas
  en: >-
    replicas for each, each master, 3 masters without slaves, no replicas, six nodes, 6 nodes, cluster-replicas,
    one node died, whole cluster down, CLUSTERDOWN, full coverage, one piece dies, the rest keeps serving, partitioned,
    copy for each partition, slot range, owner fails, shard went down, keys unreachable
  ko: >-
    샤드마다 레플리카, 샤드당, 마스터마다 슬레이브, 마스터 3 슬레이브 3, 6대, 복제본 없이,
    노드 하나 죽으면 클러스터 전체, 조각마다 복사본

- en: >-
    Redis Cluster, shard, sharding, hash slot, 16384 slots, CROSSSLOT, MOVED, ASK, CLUSTERDOWN, hash tag, MGET, MSET,
    multi-key, keys on different nodes, resharding, add a node, data does not fit one Redis, outgrown memory,
    too big for one machine, split across several Redis servers, which node holds a key, Sentinel or Cluster,
    MOVED error, ASK redirect, hot key, hot shard
  ko: >-
    레디스 클러스터, 샤드, 샤딩, 해시 슬롯, 슬롯, 해시 태그, 멀티 키, 여러 키, 다른 노드, 리샤딩, 노드 추가,
    한 대에 안 들어가, 메모리 부족, 용량 초과, 여러 대에 나눠, 쪼개, 분산 저장, 어느 노드, 센티널과 클러스터 차이,
    MOVED 에러, 핫키, 한 노드에 몰림
  terms: sharding, Elasticsearch
  related: consistent hashing, MongoDB

- faq: lost-shard
  symptoms: |
    CLUSTERDOWN The cluster is down

- faq: crossslot
  symptoms: |
    CROSSSLOT
    Keys in request don't hash to the same slot

- symptoms: |
    (error) MOVED
    RedisCommandExecutionException: MOVED

- table: slots/cluster
  symptoms: |
    OOM command not allowed when used memory
