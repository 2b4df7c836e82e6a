- en: >-
    MySQL commit durable, committed transaction lost, committed rows missing after failover,
    innodb_flush_log_at_trx_commit, sync_binlog, redo log, binlog, WAL, InnoDB crash recovery, semi-sync,
    semi-synchronous, asynchronous MySQL replica, primary database dies, power loss, RDS, D in ACID, commit latency,
    really on disk, MySQL replica lag, read-only database, row just inserted is not on the read replica, MySQL standby,
    promote, MySQL crash, durability, group commit, Aurora, database says saved, second database has it,
    wait for the standby before responding, synchronous, fsync on commit
  ko: >-
    MySQL 커밋, 마이에스큐엘, 커밋한 데이터 유실, 커밋됐는데 사라져, 커밋 성공, 리두 로그, 빈로그, 바이너리 로그,
    반동기, 세미싱크, 세미 싱크, 준동기, 비동기 복제, DB 페일오버, 디비 서버 정전, 내구성, 지속성, 예비 서버 승격,
    완료된 주문이 없어졌, 커밋했는데 DB 서버 꺼지면 날아가, 커밋 후 정전, MySQL 복제 지연, 읽기 전용 DB,
    방금 INSERT한 행, DB 레플리카, DB가 저장했다고 응답한 직후 정전, 다른 DB 서버까지 확인하고 응답, 동기 복제,
    DB 디스크 기록
  terms: WAL, semi-sync, availability zone, transaction, database, Oracle
  related: durability, power cut, fsync, page cache, replication

- faq: semi-sync
  symptoms: |
    Timeout waiting for reply of binlog
    Semi-sync replication switched OFF
