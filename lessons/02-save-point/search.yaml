- table: persistence/size
  en: >-
    8 GB of data, large dataset, millions of keys, how much RAM, fork, memory needed, headroom, maxmemory,
    Redis sizing, instance size, provision, disk space, file size, how long does a Redis restart take, restart time,
    startup time, slow to start, boot, LOADING, how long to load, how big a machine, keep in RAM,
    load again after a reboot, data grows, estimate, cost of appendfsync always, fsync overhead,
    what fsync always costs
  ko: >-
    8GB 데이터, 기가, 대용량, 천만 키, 로딩 시간, 기동 시간, 레디스 재시작 얼마나 걸려요, 걸리나요, 오래 걸림, 뜨는 데,
    메모리 얼마나 필요, 여유, 포크, Redis 용량 산정, 사이징, 인스턴스 크기, 디스크 용량, 파일 크기, 다시 읽는 시간,
    데이터가 커지면, 키 1억 개, 램 견적

- en: >-
    RDB snapshot, dump.rdb, dump file, BGSAVE, SAVE, save rule, save 900 1, save 60 10000, snapshot interval,
    between snapshots, since the last snapshot, periodic save, every few minutes, point in time, background save, fork,
    copy-on-write, memory doubles, memory spike while saving, latency spike, pause, freeze while saving, MISCONF,
    stop-writes-on-bgsave-error, how often to save to disk, load time, rolled back a few minutes,
    old state after recovery
  ko: >-
    RDB 스냅샷, 스냅숏, 덤프 파일, 스냅샷 주기, 저장 주기, 몇 분마다 저장, 주기적으로 저장, 마지막 스냅샷 이후,
    스냅샷 사이, 찍을 때, 뜰 때, 백그라운드 저장, 세이브, 포크, 메모리 두 배, 메모리 2배, 저장할 때 느려져요, 멈칫,
    튀어요, 통째로 저장, 몇 분 전 상태로 돌아가, 과거 데이터로 복구
  terms: snapshot, RPO

- symptoms: |
    MISCONF Redis is configured to save RDB snapshots
    Background saving error
    Write error saving DB on disk

- table: persistence/size
  symptoms: |
    Can't save in background: fork
    Memory overcommit must be enabled
    Redis is loading the dataset in memory
    RedisLoadingException
