/* Defines the metrics of a database. */
#include "sim/sql/sql_internal.h"
#include "sim/ledger/ledger.h"

#define TENTH_NS (SECOND_NS / 10)

void sql_count_statement(const struct world *world, struct sql *db)
{
    const uint64_t tenth = world->now_ns / TENTH_NS;
    for (uint64_t i = 1; i <= SQL_THROUGHPUT_BUCKETS && db->current_bucket + i <= tenth; i++)
        db->statement_buckets[(db->current_bucket + i) % SQL_THROUGHPUT_BUCKETS] = 0;
    db->current_bucket = tenth;
    db->statement_buckets[tenth % SQL_THROUGHPUT_BUCKETS]++;
    db->statements++;
}

/* Covers the same second as the CPU utilization, so the oldest tenth counts only in part. */
static bool read_throughput(struct world *world, uint32_t id, struct value *value)
{
    const struct sql *db = sql_of(world, id);
    const uint64_t now = world->now_ns / TENTH_NS;
    uint64_t sum = 0;
    for (uint64_t tenth = now < 10 ? 0 : now - 10; tenth <= db->current_bucket; tenth++)
        sum += db->statement_buckets[tenth % SQL_THROUGHPUT_BUCKETS] *
               (tenth + 10 == now ? TENTH_NS - world->now_ns % TENTH_NS : TENTH_NS);
    return metric_result(value, (sum + TENTH_NS / 2) / TENTH_NS);
}

/* --- Commits at risk -------------------------------------------------------------------------- */

static bool has_same_record(const struct world *world, const struct sql *a, const struct sql *b,
                            uint32_t position)
{
    const struct sql_record *record_a = sql_record(world, a, position),
                            *record_b = sql_record(world, b, position);
    return record_a->origin == record_b->origin && record_a->time_ns == record_b->time_ns &&
           record_a->end == record_b->end;
}

/* Returns the length of the common prefix of two logs. Logs that have diverged never match
 * again. */
static uint32_t log_common_prefix(const struct world *world, const struct sql *a,
                                  const struct sql *b)
{
    uint32_t low = 0, high = a->log.last_commit < b->log.last_commit ? a->log.last_commit
                                                                     : b->log.last_commit;
    if (high == 0 || has_same_record(world, a, b, high))
        return high;
    while (low < high) {
        const uint32_t middle = low + (high - low + 1) / 2;
        if (has_same_record(world, a, b, middle))
            low = middle;
        else
            high = middle - 1;
    }
    return low;
}

uint64_t sql_count_unshared_commits(const struct world *world, uint32_t id, uint32_t peer)
{
    const struct sql *db = sql_of(world, id);
    return sql_ledger_acked_after(world, db, log_common_prefix(world, db, sql_of(world, peer)));
}

/* Counts the acknowledged commits after position `surviving` that no surviving replica has. */
static bool count_at_risk(struct world *world, uint32_t id, uint32_t surviving, bool whole_machine,
                          struct value *value)
{
    const struct sql *db = sql_of(world, id);
    for (uint32_t member = ledger_next_kin(world, db->member); member != db->member;
         member = ledger_next_kin(world, member)) {
        const uint32_t other = sql_ledger_component(world, member);
        if (other == 0 || !component_at(world, other)->up ||
            (whole_machine &&
             component_at(world, other)->machine == component_at(world, id)->machine))
            continue;
        const uint32_t common = log_common_prefix(world, db, sql_of(world, other));
        const uint32_t received = replication_received_position(world, other, id);
        surviving = common > surviving ? common : surviving;
        surviving = received > surviving ? received : surviving;
    }
    return metric_result(value, sql_ledger_acked_after(world, db, surviving));
}

static bool read_risk_kill(struct world *world, uint32_t id, struct value *value)
{
    return count_at_risk(world, id, log_surviving_records(world, sql_of(world, id), false), false,
                         value);
}

static bool read_risk_power(struct world *world, uint32_t id, struct value *value)
{
    return count_at_risk(world, id, log_surviving_records(world, sql_of(world, id), true), true,
                         value);
}

static bool read_risk_disk(struct world *world, uint32_t id, struct value *value)
{
    return count_at_risk(world, id, 0, true, value);
}

/* --- Other metrics ---------------------------------------------------------------------------- */

static bool read_role(struct world *world, uint32_t id, struct value *value)
{
    text_add(&TEXT(value->words),
             sql_of(world, id)->replication.standby != 0 ? "standby" : "primary");
    return metric_result(value, sql_of(world, id)->replication.standby);
}

const char *sql_metric_named(unsigned metric)
{
    return sql_metrics[metric].read == read_role ? "primary|standby" : NULL;
}

static bool read_replicas(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, replication_replica_count(world, id));
}

static bool read_lag(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, replication_lag(world, id).time_ns);
}

static bool read_lag_bytes(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, replication_lag(world, id).bytes);
}

static bool read_semi_sync(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, replication_semi_sync_is_on(world, id));
}

static bool read_wal(struct world *world, uint32_t id, struct value *value)
{
    const struct sql *db = sql_of(world, id);
    const uint64_t spare = db->spare_file != 0 ? file_at(world, db->spare_file)->length : 0;
    return metric_result(value, files_bytes(world, &db->log.wal) + spare +
                                    files_bytes(world, &db->log.bin));
}

static bool read_slot_wal(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, replication_slot_bytes(world, id));
}

static bool read_since_checkpoint(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, sql_of(world, id)->log.end - sql_of(world, id)->log.checkpoint);
}

static bool read_recovering(struct world *world, uint32_t id, struct value *value)
{
    const struct sql *db = sql_of(world, id);
    return metric_result(value, db->phase == SQL_RECOVERS ||
                                    (db->phase == SQL_BOOTING && db->log.clean == 0));
}

static bool read_up(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, sql_of(world, id)->phase == SQL_UP);
}

static bool read_rows(struct world *world, uint32_t id, struct value *value)
{
    uint64_t rows = 0;
    for (uint32_t table = 0; table < sql_of(world, id)->tables.tables.count; table++)
        rows += sql_table_of(world, id, table).rows;
    return metric_result(value, rows);
}

#define COUNTED(member)          UNIT_COUNT, METRIC_COUNTER, offsetof(struct sql, member), NULL
#define NOW(member)              METRIC_GAUGE, offsetof(struct sql, member), NULL
#define GAUGE_FUNCTION(function) METRIC_GAUGE, 0, function

const struct metric sql_metrics[] = {
    {"connections", UNIT_COUNT, NOW(connections), "Open sessions", "열려 있는 세션 수",
     .sense = SENSE_BENEFIT},
    {"active", UNIT_COUNT, NOW(active),
     "Sessions executing a statement, including those waiting for a lock",
     "쿼리를 실행 중인 세션 수(락 대기 포함)", .sense = SENSE_NEUTRAL},
    {"idle_in_transaction", UNIT_COUNT, NOW(idle_in_transaction),
     "Sessions idle in an open transaction", "트랜잭션을 연 채 유휴 상태인 세션 수",
     .sense = SENSE_BACKLOG},
    {"waiting", UNIT_COUNT, NOW(locks.waiting), "Sessions waiting for a lock",
     "락을 기다리는 세션 수", .sense = SENSE_BACKLOG},
    {"rejected_connections", COUNTED(rejected),
     "Connections rejected at the connection limit or during startup or shutdown",
     "한도를 초과했거나 시작 또는 종료 중이어서 거절한 커넥션 수", .sense = SENSE_HARM},
    {"throughput", UNIT_PER_SECOND, GAUGE_FUNCTION(read_throughput),
     "Successful SELECT, INSERT and UPDATE statements in the last second",
     "최근 1초간 성공한 SELECT, INSERT, UPDATE 수", .sense = SENSE_BENEFIT,
     .flags = METRIC_THROUGHPUT | METRIC_OUTAGE},
    {"statements", COUNTED(statements), "Successful SELECT, INSERT and UPDATE statements",
     "성공한 SELECT, INSERT, UPDATE 수", .sense = SENSE_NEUTRAL},
    {"commits", COUNTED(commits), "Committed write transactions", "커밋된 쓰기 트랜잭션 수",
     .sense = SENSE_BENEFIT},
    {"rollbacks", COUNTED(rollbacks), "Transactions rolled back", "롤백된 트랜잭션 수",
     .sense = SENSE_NEUTRAL},
    {"deadlocks", COUNTED(locks.deadlocks), "Transactions rolled back to resolve a deadlock",
     "데드락으로 롤백된 트랜잭션 수", .sense = SENSE_HARM},
    {"lock_timeouts", COUNTED(locks.timeouts), "Lock waits that timed out",
     "락 대기 시간 초과 횟수", .sense = SENSE_HARM},
    {"alters", COUNTED(alters), "Completed ALTER TABLE statements", "완료된 ALTER TABLE 수",
     .sense = SENSE_BENEFIT},
    {"fsyncs", COUNTED(fsyncs), "Log fsyncs", "로그 fsync 횟수", .sense = SENSE_NEUTRAL},
    {"at_risk_kill", UNIT_COUNT, GAUGE_FUNCTION(read_risk_kill),
     "Acknowledged commits that would be lost if the process were killed now",
     "성공 응답을 받았지만 지금 프로세스가 강제 종료되면 유실될 커밋 수", .sense = SENSE_BACKLOG,
     .flags = METRIC_AT_RISK},
    {"at_risk_power", UNIT_COUNT, GAUGE_FUNCTION(read_risk_power),
     "Acknowledged commits that would be lost if the power failed now",
     "성공 응답을 받았지만 지금 정전이 나면 유실될 커밋 수", .sense = SENSE_BACKLOG,
     .flags = METRIC_AT_RISK},
    {"at_risk_disk", UNIT_COUNT, GAUGE_FUNCTION(read_risk_disk),
     "Acknowledged commits not on any standby, which would be lost if the host died now",
     "성공 응답을 받았지만 스탠바이에 없어 지금 호스트에 장애가 나면 유실될 커밋 수",
     .sense = SENSE_BACKLOG, .flags = METRIC_AT_RISK},
    {"role", UNIT_CHOICE, GAUGE_FUNCTION(read_role), "Replication role: primary or standby",
     "복제 역할: primary 또는 standby", .sense = SENSE_NEUTRAL},
    {"replicas", UNIT_COUNT, GAUGE_FUNCTION(read_replicas),
     "Standbys currently streaming from this server", "현재 로그를 수신 중인 스탠바이 수",
     .sense = SENSE_BENEFIT},
    {"replication_lag", UNIT_DURATION, GAUGE_FUNCTION(read_lag),
     "Age of the oldest commit not yet visible on a standby",
     "스탠바이에 아직 반영되지 않은 가장 오래된 커밋의 경과 시간", .sense = SENSE_BACKLOG},
    {"lag_bytes", UNIT_SIZE, GAUGE_FUNCTION(read_lag_bytes),
     "Bytes of log not yet replayed on a standby", "스탠바이에 아직 반영되지 않은 로그 크기",
     .sense = SENSE_BACKLOG},
    {"semi_sync", UNIT_COUNT, GAUGE_FUNCTION(read_semi_sync),
     "1 while semi-synchronous replication is active", "반동기 복제가 동작 중이면 1",
     .sense = SENSE_BENEFIT},
    {"wal", UNIT_SIZE, GAUGE_FUNCTION(read_wal), "Disk space used by the logs",
     "로그의 디스크 사용량", .sense = SENSE_NEUTRAL},
    {"slot_wal", UNIT_SIZE, GAUGE_FUNCTION(read_slot_wal), "WAL retained for replication slots",
     "복제 슬롯 때문에 보관 중인 WAL 크기", .sense = SENSE_BACKLOG},
    {"log_since_checkpoint", UNIT_SIZE, GAUGE_FUNCTION(read_since_checkpoint),
     "Size of the log that crash recovery would replay now",
     "지금 크래시가 나면 재실행해야 하는 로그 크기", .sense = SENSE_NEUTRAL},
    {"recovering", UNIT_COUNT, GAUGE_FUNCTION(read_recovering), "1 during crash recovery",
     "크래시 복구 중이면 1", .sense = SENSE_NEUTRAL},
    {"recovery_time", UNIT_DURATION, NOW(recovery_ns), "Duration of the last recovery",
     "마지막 복구에 걸린 시간", .sense = SENSE_NEUTRAL},
    {"up", UNIT_COUNT, GAUGE_FUNCTION(read_up), "1 while the server accepts connections",
     "커넥션을 받을 수 있으면 1", .sense = SENSE_BENEFIT},
    {"rows", UNIT_COUNT, GAUGE_FUNCTION(read_rows), "Rows inserted or updated in all tables",
     "모든 테이블에서 삽입하거나 수정한 행 수", .sense = SENSE_NEUTRAL, .flags = METRIC_ROWS},
    {"binlog_lacks", UNIT_COUNT, NOW(log.missing_from_binlog),
     "Changes present in the tables but lost from the binary log in a crash, so replicas never "
     "receive them",
     "테이블에는 있지만 크래시로 바이너리 로그에서 유실되어 레플리카에 복제되지 않는 변경 수",
     .sense = SENSE_HARM},
    {"memory", UNIT_SIZE, NOW(memory), "Memory used by all server processes",
     "DB 프로세스 전체의 메모리 사용량", .sense = SENSE_NEUTRAL},
    RESTART_METRIC_ROWS,
    LEDGER_LOST_METRIC_ROW,
};
const unsigned sql_metric_count = sizeof sql_metrics / sizeof *sql_metrics;
