- table: commit/commit
  cues: >-
    innodb_flush_log_at_trx_commit|sync_binlog|semi-sync|semi-synchronous|반동기|준동기|세미싱크, commit|커밋+$lose|
    durable|disk|power|fsync|디스크|정전|전원+$db|data|row|transaction|order|데이터|트랜잭션, $db+commit|커밋+wait|
    $dies|$replica|$master|$failover|기다, $db+durability|내구성, $db+$failover|$master|$replica+$lose, MySQL+$failover|
    $dies|$master|$replica+$lose, commit|커밋+wait for|durable|disk|디스크|정전, MySQL+$master|$replica+$dies|async|
    asynchronous|비동기, $db+transaction|트랜잭션+on disk|디스크, $db+$lose+power|crash|정전|전원, $db+커밋+없어

- cues: redo log|write-ahead log|리두 로그
  en: >-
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
