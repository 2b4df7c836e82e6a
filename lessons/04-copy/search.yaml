- table: replication/backup
  en: >-
    replication instead of backups, already replicate, still need dumps, nightly, daily backup, FLUSHALL,
    deleted by mistake, undo, human error, recover deleted keys, bug overwrote data, copied the damage,
    go back to yesterday, corruption, hot copy, buggy script, offsite, S3
  ko: >-
    복제하면 백업 필요, 백업 전략, 복제본이 있으면, 실수로 삭제, 지운 키 복구, 되돌리기, 매일 밤 따로 저장,
    어제 상태로, 사본까지 비어, 미러링, 덤프 별도 보관

- en: >-
    Redis replica, replication, slave, master and replica, copy, backup, is a replica a backup, FLUSHALL, FLUSHDB,
    accidentally deleted, by mistake, restore, replication lag, replica behind, read from the replica, stale read,
    just wrote, asynchronous, WAIT, full resync, sync, empty master wipes the replica, second Redis, mirror,
    copies follow the master
  ko: >-
    레디스 레플리카, 리플리카, 복제본, 복제, 리플리케이션, 슬레이브, 마스터, 백업, 백업 대신, 따로 백업, 실수로 삭제,
    지웠는데, 플러시올, 복원, 복제 지연, 방금 쓴 값, 읽기 분산, 비동기 복제, 전체 동기화, 풀 싱크, 빈 마스터, 사본,
    복사본, 실시간 복사
  terms: backup, replication, replication lag, S3
