/* The parameters of postgres, mysql and mariadb, and the one form that all three are read into. */
#include <string.h>

#include "sim/sql/sql_inside.h"

#define YEAR_NS (365 * 86400 * SECOND_NS)
#define MS_MOST 2147483647u
#define MB      (1ull << 20)
#define ON_OFF  "on=1|off=0|ON=1|OFF=0|1=1|0=0"

enum {
    MAX_CONNECTIONS,
    REPLICAOF,
    STATEMENT_COST,
    CONNECTION_MEMORY,
    RECOVERY_SPEED,
    STARTUP,
    ARCHIVE_TO,
    COMMON
};
enum {
    PG_RESERVED = COMMON,
    PG_SYNCHRONOUS_COMMIT,
    PG_FSYNC,
    PG_WRITER_DELAY,
    PG_STANDBY_NAMES,
    PG_DEADLOCK_TIMEOUT,
    PG_LOCK_TIMEOUT,
    PG_STATEMENT_TIMEOUT,
    PG_IDLE_IN_TRANSACTION,
    PG_IDLE_SESSION,
    PG_MAX_WAL_SIZE,
    PG_CHECKPOINT_TIMEOUT,
    PG_STANDBY_DELAY,
    PG_STANDBY_FEEDBACK,
    PG_SLOT_KEEP,
    PG_ARCHIVE_MODE,
    PG_ARCHIVE_TIMEOUT,
    PG_END
};
enum {
    MY_FLUSH = COMMON,
    MY_LOG_BIN,
    MY_SYNC_BINLOG,
    MY_ROW_LOCK_TIMEOUT,
    MY_LOCK_TIMEOUT,
    MY_DEADLOCK_DETECT,
    MY_ROLLBACK_ON_TIMEOUT,
    MY_WAIT_TIMEOUT,
    MY_REDO_CAPACITY,
    MY_SEMI_SYNC,
    MY_SEMI_SYNC_TIMEOUT,
    MY_WRITER_THREADS,
    MY_END
};
_Static_assert(PG_END == POSTGRES_PARAMETERS && MY_END == MYSQL_PARAMETERS, "as the header says");

/* clang-format off */
#define COMMON_ROWS(connections, memory, speed, startup)                                           \
    [MAX_CONNECTIONS] = {"max_connections", UNIT_COUNT, 1, 100000, connections, NULL, true,        \
        "connections at most; one more is refused at once",                                        \
        "최대 연결 수. 넘는 연결은 바로 거절합니다"},                                              \
    [REPLICAOF] = {"replicaof", UNIT_TEXT, 0, 0, "", NULL, true,                                   \
        "the database that it copies; it takes no writes then",                                    \
        "복제할 DB 이름. 복제하는 동안에는 쓰기를 받지 않습니다"},                                 \
    [STATEMENT_COST] = {"statement_cost", UNIT_DURATION, 0, 3600 * SECOND_NS, "0.1ms", NULL, true, \
        "CPU time of a statement; all that run share the cores",                                   \
        "쿼리 하나의 CPU 시간. 실행 중인 쿼리가 코어를 나눠 씁니다"},                              \
    [CONNECTION_MEMORY] = {"connection_memory", UNIT_SIZE, 0, 1000000000000, memory, NULL, true,   \
        "memory of a connection", "연결 하나가 쓰는 메모리"},                                      \
    [RECOVERY_SPEED] = {"recovery_speed", UNIT_SPEED, 1000, 1000000000000, speed, NULL, true,      \
        "how fast the log is replayed after a crash", "크래시 뒤 로그를 재실행하는 속도"},         \
    [STARTUP] = {"startup", UNIT_DURATION, 0, YEAR_NS, startup, NULL, true,                        \
        "time of a start besides its recovery; what is added is up at once",                       \
        "다시 켤 때 복구 말고 걸리는 시간; 새로 더한 것은 바로 켜져 있습니다"},                    \
    [ARCHIVE_TO] = {"archive_to", UNIT_TEXT, 0, 0, "", NULL, true,                                 \
        "the machine that keeps its archived log; empty: its own",                                 \
        "로그 아카이브를 둘 머신; 비우면 자기 머신입니다"}

const struct parameter postgres_parameters[] = {
    COMMON_ROWS("100", "1.1MB", "30MB/s", "0.2s"),
    [PG_RESERVED] = {"superuser_reserved_connections", UNIT_COUNT, 0, 100000, "3", NULL, true,
        "so many of max_connections are for administrators only",
        "max_connections 가운데 관리자만 쓸 수 있는 연결 수"},
    [PG_SYNCHRONOUS_COMMIT] = {"synchronous_commit", UNIT_CHOICE, 0, 0, "on",
        "off|local|remote_write|on|remote_apply", true,
        "what a commit waits for. off: nothing; local: the own disk; the others: also a standby of "
        "synchronous_standby_names, until it has written, synced or shown it",
        "커밋이 기다리는 것. off는 기다리지 않고, local은 자기 디스크를 기다립니다. 나머지는 "
        "synchronous_standby_names의 스탠바이가 쓰거나, fsync하거나, 반영할 때까지도 기다립니다"},
    [PG_FSYNC] = {"fsync", UNIT_BOOLEAN, 0, 1, "on", ON_OFF, true,
        "off: nothing is ever synced; a power cut takes what the kernel has not written back",
        "off면 fsync를 전혀 하지 않습니다. 정전이 나면 커널이 아직 쓰지 않은 것이 사라집니다"},
    [PG_WRITER_DELAY] = {"wal_writer_delay", UNIT_MS, 1, 10000, "200ms", NULL, true,
        "how often commits that did not wait are synced",
        "기다리지 않은 커밋을 fsync하는 간격"},
    [PG_STANDBY_NAMES] = {"synchronous_standby_names", UNIT_TEXT, 0, 0, "", NULL, true,
        "standbys that a commit waits for: names, *, FIRST 1 (a, b) or ANY 1 (a, b)",
        "커밋이 기다릴 스탠바이: 이름, *, FIRST 1 (a, b), ANY 1 (a, b)"},
    [PG_DEADLOCK_TIMEOUT] = {"deadlock_timeout", UNIT_MS, 1, MS_MOST, "1s", NULL, true,
        "who has waited so long for a lock looks once for a deadlock",
        "락을 이만큼 기다린 세션이 데드락인지 한 번 확인합니다"},
    [PG_LOCK_TIMEOUT] = {"lock_timeout", UNIT_MS, 0, MS_MOST, "0", NULL, true,
        "how long a statement waits for a lock; 0: for ever",
        "쿼리가 락을 기다리는 시간; 0이면 끝없이 기다립니다"},
    [PG_STATEMENT_TIMEOUT] = {"statement_timeout", UNIT_MS, 0, MS_MOST, "0", NULL, true,
        "a statement that takes longer is cancelled; 0: never",
        "이보다 오래 걸리는 쿼리를 취소합니다; 0이면 취소하지 않습니다"},
    [PG_IDLE_IN_TRANSACTION] = {"idle_in_transaction_session_timeout", UNIT_MS, 0, MS_MOST, "0",
        NULL, true,
        "a session that does nothing for so long in an open transaction is ended; 0: never",
        "트랜잭션을 연 채 이만큼 쉬는 세션을 끊습니다; 0이면 끊지 않습니다"},
    [PG_IDLE_SESSION] = {"idle_session_timeout", UNIT_MS, 0, MS_MOST, "0", NULL, true,
        "a session that does nothing for so long outside of a transaction is ended; 0: never",
        "트랜잭션 밖에서 이만큼 쉬는 세션을 끊습니다; 0이면 끊지 않습니다"},
    [PG_MAX_WAL_SIZE] = {"max_wal_size", UNIT_MEGABYTES, 2 * MB, MB * MB, "1GB", NULL, true,
        "checkpoints keep the WAL about this small, and with it what a crash replays",
        "체크포인트가 WAL을 이 크기쯤으로 유지합니다. 크래시 뒤 재실행할 양도 이만큼까지입니다"},
    [PG_CHECKPOINT_TIMEOUT] = {"checkpoint_timeout", UNIT_SECONDS, SECOND_NS, 86400 * SECOND_NS,
        "5min", NULL, true, "time between checkpoints at most", "체크포인트 사이의 최대 간격"},
    [PG_STANDBY_DELAY] = {"max_standby_streaming_delay", UNIT_MS, 0, MS_MOST, "30s", "-1=max", true,
        "how long a standby holds its replay back for a query, before it cancels that; -1: for ever",
        "스탠바이가 쿼리 때문에 반영을 미루는 시간. 지나면 쿼리를 취소합니다; -1이면 끝없이 미룹니다"},
    [PG_STANDBY_FEEDBACK] = {"hot_standby_feedback", UNIT_BOOLEAN, 0, 1, "off", ON_OFF, true,
        "the primary keeps the old rows that queries of this standby may need",
        "이 스탠바이의 쿼리에 필요한 옛 행을 프라이머리가 지우지 않습니다"},
    [PG_SLOT_KEEP] = {"max_slot_wal_keep_size", UNIT_MEGABYTES, 0, MB * MB, "-1", "-1=max", true,
        "a slot that needs more WAL than this is lost; -1: no limit",
        "WAL을 이보다 많이 붙잡는 슬롯은 버립니다; -1이면 제한이 없습니다"},
    [PG_ARCHIVE_MODE] = {"archive_mode", UNIT_BOOLEAN, 0, 1, "off", ON_OFF, true,
        "full segments of the WAL (16 MB) are copied to archive_to",
        "다 찬 WAL 세그먼트(16 MB)를 archive_to로 복사합니다"},
    [PG_ARCHIVE_TIMEOUT] = {"archive_timeout", UNIT_SECONDS, 0, YEAR_NS, "0", NULL, true,
        "a segment is archived after so long though it is not full; 0: never",
        "다 차지 않은 세그먼트도 이 시간이 지나면 아카이브합니다; 0이면 찰 때까지 기다립니다"},
    RESTART_PARAMETER_ROWS(PG_END),
};

#define INNODB_ROWS(log_bin, sync_binlog, redo, threads)                                           \
    [MY_FLUSH] = {"innodb_flush_log_at_trx_commit", UNIT_COUNT, 0, 2, "1", NULL, true,             \
        "1: a commit waits for an fsync; 2: it is written, and synced once a second; 0: both once " \
        "a second",                                                                                \
        "1은 커밋마다 fsync를 기다립니다; 2는 쓰기만 하고 1초마다 fsync합니다; 0은 둘 다 1초마다 " \
        "합니다"},                                                                                 \
    [MY_LOG_BIN] = {"log_bin", UNIT_BOOLEAN, 0, 1, log_bin, ON_OFF, false,                         \
        "the binary log, which replicas read; with it a commit is two fsyncs",                     \
        "레플리카가 읽는 바이너리 로그. 켜면 커밋 하나에 fsync가 두 번 듭니다"},                   \
    [MY_SYNC_BINLOG] = {"sync_binlog", UNIT_COUNT, 0, UINT32_MAX, sync_binlog, NULL, true,         \
        "the binary log is synced after so many groups of commits; 0: never",                      \
        "커밋 그룹 몇 개마다 바이너리 로그를 fsync할지; 0이면 하지 않습니다"},                     \
    [MY_ROW_LOCK_TIMEOUT] = {"innodb_lock_wait_timeout", UNIT_SECONDS, MS_NS, 35 * YEAR_NS, "50",  \
        NULL, true, "how long a statement waits for a row", "쿼리가 행 락을 기다리는 시간"},       \
    [MY_LOCK_TIMEOUT] = {"lock_wait_timeout", UNIT_SECONDS, MS_NS, YEAR_NS, "31536000", NULL, true, \
        "how long a statement waits for a whole table", "쿼리가 테이블 락을 기다리는 시간"},       \
    [MY_DEADLOCK_DETECT] = {"innodb_deadlock_detect", UNIT_BOOLEAN, 0, 1, "on", ON_OFF, true,      \
        "a deadlock is found at once; off: only innodb_lock_wait_timeout ends it",                 \
        "데드락을 바로 찾습니다; off면 innodb_lock_wait_timeout이 지나야 풀립니다"},               \
    [MY_ROLLBACK_ON_TIMEOUT] = {"innodb_rollback_on_timeout", UNIT_BOOLEAN, 0, 1, "off", ON_OFF,   \
        true, "a lock wait that times out undoes the transaction; off: only the statement",        \
        "락 대기가 타임아웃되면 트랜잭션 전체를 롤백합니다; off면 그 쿼리만 되돌립니다"},          \
    [MY_WAIT_TIMEOUT] = {"wait_timeout", UNIT_SECONDS, MS_NS, YEAR_NS, "28800", NULL, true,        \
        "a connection that is idle for longer is closed, without a word",                          \
        "이보다 오래 쉬는 연결을 말없이 끊습니다"},                                                \
    [MY_REDO_CAPACITY] = {"innodb_redo_log_capacity", UNIT_BYTES, MB, MB * MB, redo, NULL, true,   \
        "size of the redo log, and so of what a crash replays at most",                            \
        "리두 로그의 크기. 크래시 뒤 재실행할 양도 이만큼까지입니다"},                             \
    [MY_SEMI_SYNC] = {"rpl_semi_sync_source_enabled", UNIT_BOOLEAN, 0, 1, "off", ON_OFF, true,     \
        "a commit waits until a replica has it", "레플리카가 받을 때까지 커밋이 기다립니다"},      \
    [MY_SEMI_SYNC_TIMEOUT] = {"rpl_semi_sync_source_timeout", UNIT_MS, 0, UINT32_MAX, "10000",     \
        NULL, true, "after waiting so long it goes on without replicas, and without an error",     \
        "이만큼 기다린 뒤에는 오류 없이 레플리카를 기다리지 않고 계속합니다"},                     \
    [MY_WRITER_THREADS] = {"innodb_log_writer_threads", UNIT_BOOLEAN, 0, 1, threads, ON_OFF, true, \
        "MySQL's thread hands the redo log to the kernel all the time, so a kill loses nothing; "  \
        "MariaDB has none",                                                                        \
        "MySQL의 전용 스레드가 리두 로그를 계속 커널에 넘겨, 프로세스가 죽어도 잃지 않습니다; "    \
        "MariaDB에는 없습니다"},                                                                   \
    RESTART_PARAMETER_ROWS(MY_END)
/* clang-format on */

const struct parameter mysql_parameters[] = {COMMON_ROWS("151", "0.1MB", "3MB/s", "1s"),
                                             INNODB_ROWS("yes", "1", "100MB", "on")};
const struct parameter mariadb_parameters[] = {COMMON_ROWS("151", "0.1MB", "16MB/s", "0.3s"),
                                               INNODB_ROWS("no", "0", "100MB", "off")};

const struct old_name postgres_old_names[] = {
    {"primary_conninfo", REPLICAOF}, {"source_host", REPLICAOF}, {NULL, 0}};
const struct old_name mysql_old_names[] = {{"source_host", REPLICAOF},
                                           {"master_host", REPLICAOF},
                                           {"primary_conninfo", REPLICAOF},
                                           {"innodb_log_file_size", MY_REDO_CAPACITY},
                                           {"rpl_semi_sync_master_enabled", MY_SEMI_SYNC},
                                           {"rpl_semi_sync_master_timeout", MY_SEMI_SYNC_TIMEOUT},
                                           {NULL, 0}};

unsigned sql_text_row(enum sql_text which)
{
    static const unsigned rows[] = {REPLICAOF, ARCHIVE_TO, PG_STANDBY_NAMES};
    return rows[which];
}

const char *sql_text(const struct world *world, uint32_t id, enum sql_text which)
{
    if (which == SQL_STANDBY_NAMES && sql_dialect_of(world, id) != SQL_POSTGRES)
        return "";
    return parameter_text(world, id, sql_text_row(which));
}

static uint64_t ms_ns(uint64_t ms)
{
    return ms == UINT64_MAX ? ms : ms * MS_NS;
}

static void postgres_read(struct sql_settings *set, const uint64_t *values)
{
    set->reserved_connections = values[PG_RESERVED];
    set->level = SQL_LEVEL_OFF + values[PG_SYNCHRONOUS_COMMIT];
    set->fsync = values[PG_FSYNC];
    set->writer_delay_ns = ms_ns(values[PG_WRITER_DELAY]);
    set->deadlock_timeout_ns = ms_ns(values[PG_DEADLOCK_TIMEOUT]);
    set->lock_timeout_ns = set->row_lock_timeout_ns = ms_ns(values[PG_LOCK_TIMEOUT]);
    set->statement_timeout_ns = ms_ns(values[PG_STATEMENT_TIMEOUT]);
    set->idle_in_transaction_ns = ms_ns(values[PG_IDLE_IN_TRANSACTION]);
    set->idle_ns = ms_ns(values[PG_IDLE_SESSION]);
    set->log_bytes = values[PG_MAX_WAL_SIZE];
    set->checkpoint_ns = values[PG_CHECKPOINT_TIMEOUT];
    set->standby_delay_ns = ms_ns(values[PG_STANDBY_DELAY]);
    set->standby_feedback = values[PG_STANDBY_FEEDBACK];
    set->slot_keep_bytes = values[PG_SLOT_KEEP];
    set->archive_mode = values[PG_ARCHIVE_MODE];
    set->archive_timeout_ns = values[PG_ARCHIVE_TIMEOUT];
}

static void innodb_read(struct sql_settings *set, const uint64_t *values, bool mariadb)
{
    set->level = SQL_LEVEL_ON;
    set->fsync = 1;
    set->flush_at_commit = values[MY_FLUSH];
    set->writer_threads = values[MY_WRITER_THREADS] != 0 && !mariadb;
    set->sync_binlog = values[MY_SYNC_BINLOG];
    set->row_lock_timeout_ns = values[MY_ROW_LOCK_TIMEOUT];
    set->lock_timeout_ns = values[MY_LOCK_TIMEOUT];
    set->deadlock_detect = values[MY_DEADLOCK_DETECT];
    set->rollback_on_timeout = values[MY_ROLLBACK_ON_TIMEOUT];
    set->idle_ns = values[MY_WAIT_TIMEOUT];
    set->log_bytes = values[MY_REDO_CAPACITY];
    set->semi_sync = values[MY_SEMI_SYNC];
    set->semi_sync_timeout_ns = ms_ns(values[MY_SEMI_SYNC_TIMEOUT]);
    set->after_commit = mariadb;
}

void sql_settings_read(struct world *world, uint32_t id)
{
    struct sql *db = sql_of(world, id);
    const uint64_t *values = arena_at(&world->region, component_at(world, id)->running);
    db->set.max_connections = values[MAX_CONNECTIONS];
    db->set.statement_ns = values[STATEMENT_COST];
    db->set.connection_bytes = values[CONNECTION_MEMORY];
    db->set.recovery_speed = values[RECOVERY_SPEED];
    db->set.startup_ns = values[STARTUP];
    if (is_postgres(db))
        postgres_read(&db->set, values);
    else
        innodb_read(&db->set, values, db->dialect == SQL_MARIADB);
    if (!is_postgres(db) && db->phase == SQL_DOWN && component_at(world, id)->up)
        db->set.log_bin = values[MY_LOG_BIN]; /* at a start: the files are of the last one */
}

/* A name is looked at when it changes: what it names may be removed later. */
static const char *if_new(const struct world *world, uint32_t id, const uint64_t *values,
                          unsigned row)
{
    const char *words = string_at(world, (ref)values[row]);
    return words[0] != 0 && strcmp(words, parameter_text(world, id, row)) != 0 ? words : NULL;
}

bool sql_check(struct world *world, uint32_t id, const uint64_t *values, struct error *error)
{
    const char *source = if_new(world, id, values, REPLICAOF);
    const char *archive = if_new(world, id, values, ARCHIVE_TO);
    const uint32_t machine = archive != NULL ? component_find(world, archive) : 0;
    if (source != NULL && !replication_check_source(world, id, source, REPLICAOF, error))
        return false;
    if (archive != NULL && (machine == 0 || component_at(world, machine)->kind != KIND_MACHINE))
        return error_set(error, ERROR_NO_MACHINE, ARCHIVE_TO, archive, NULL, NULL, NULL);
    return sql_dialect_of(world, id) != SQL_POSTGRES ||
           replication_check_names(string_at(world, (ref)values[PG_STANDBY_NAMES]),
                                   PG_STANDBY_NAMES, error);
}
