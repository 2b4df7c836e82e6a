/* The metrics of a database. */
#include "sim/sql/sql_inside.h"

#define TENTH_NS (SECOND_NS / 10)

void throughput_count(const struct world *world, struct sql *db)
{
    const uint64_t tenth = world->now_ns / TENTH_NS;
    for (uint64_t i = 1; i <= SQL_TENTHS && db->tenth + i <= tenth; i++)
        db->answered[(db->tenth + i) % SQL_TENTHS] = 0;
    db->tenth = tenth;
    db->answered[tenth % SQL_TENTHS]++;
    db->statements++;
}

static bool number(struct value *value, uint64_t count)
{
    value->number = (int64_t)count;
    return true;
}

/* The ten tenths before this one. */
static bool read_throughput(struct world *world, uint32_t id, struct value *value)
{
    const struct sql *db = sql_of(world, id);
    const uint64_t now = world->now_ns / TENTH_NS;
    uint64_t sum = 0;
    for (uint64_t tenth = now < 10 ? 0 : now - 10; tenth < now && tenth <= db->tenth; tenth++)
        sum += db->answered[tenth % SQL_TENTHS];
    return number(value, sum);
}

/* --- what a fault would take ------------------------------------------------------------------ */

static bool is_same(const struct world *world, const struct sql *a, const struct sql *b,
                    uint32_t place)
{
    const struct sql_record *one = sql_record(world, a, place), *two = sql_record(world, b, place);
    return one->origin == two->origin && one->time_ns == two->time_ns && one->end == two->end;
}

/* Logs that have parted never meet again. */
static uint32_t common_part(const struct world *world, const struct sql *a, const struct sql *b)
{
    uint32_t low = 0, high = a->log.whole < b->log.whole ? a->log.whole : b->log.whole;
    if (high == 0 || is_same(world, a, b, high))
        return high;
    while (low < high) {
        const uint32_t middle = low + (high - low + 1) / 2;
        if (is_same(world, a, b, middle))
            low = middle;
        else
            high = middle - 1;
    }
    return low;
}

/* Acked commits behind `kept` that no copy has which runs on. */
static bool at_risk(struct world *world, uint32_t id, uint32_t kept, bool whole_machine,
                    struct value *value)
{
    const struct sql *db = sql_of(world, id);
    for (uint32_t member = ledger_next_kin(world, db->member); member != db->member;
         member = ledger_next_kin(world, member)) {
        const uint32_t other = books_component(world, member);
        if (other == 0 || !component_at(world, other)->up ||
            (whole_machine &&
             component_at(world, other)->machine == component_at(world, id)->machine))
            continue;
        const uint32_t common = common_part(world, db, sql_of(world, other));
        kept = common > kept ? common : kept;
    }
    return number(value, books_acked_behind(world, db, kept));
}

static bool read_risk_kill(struct world *world, uint32_t id, struct value *value)
{
    return at_risk(world, id, log_kept(world, sql_of(world, id), false), false, value);
}

static bool read_risk_power(struct world *world, uint32_t id, struct value *value)
{
    return at_risk(world, id, log_kept(world, sql_of(world, id), true), true, value);
}

static bool read_risk_disk(struct world *world, uint32_t id, struct value *value)
{
    return at_risk(world, id, 0, true, value);
}

/* --- the others ------------------------------------------------------------------------------- */

static bool read_role(struct world *world, uint32_t id, struct value *value)
{
    struct text text = TEXT(value->words);
    text_add(&text, sql_of(world, id)->replication.standby != 0 ? "standby" : "primary");
    return number(value, sql_of(world, id)->replication.standby);
}

const char *sql_metric_named(unsigned metric)
{
    return sql_metrics[metric].read == read_role ? "primary|standby" : NULL;
}

static bool read_replicas(struct world *world, uint32_t id, struct value *value)
{
    return number(value, replication_replicas(world, id));
}

static bool read_lag(struct world *world, uint32_t id, struct value *value)
{
    return number(value, replication_lag(world, id).time_ns);
}

static bool read_lag_bytes(struct world *world, uint32_t id, struct value *value)
{
    return number(value, replication_lag(world, id).bytes);
}

static bool read_semi_sync(struct world *world, uint32_t id, struct value *value)
{
    return number(value, replication_semi_sync(world, id));
}

static bool read_wal(struct world *world, uint32_t id, struct value *value)
{
    const struct sql *db = sql_of(world, id);
    const uint64_t spare = db->spare_file != 0 ? file_at(world, db->spare_file)->length : 0;
    return number(value,
                  files_bytes(world, &db->log.wal) + spare + files_bytes(world, &db->log.bin));
}

static bool read_slot_wal(struct world *world, uint32_t id, struct value *value)
{
    return number(value, replication_slot_bytes(world, id));
}

static bool read_since_checkpoint(struct world *world, uint32_t id, struct value *value)
{
    return number(value, sql_of(world, id)->log.end - sql_of(world, id)->log.checkpoint);
}

static bool read_recovering(struct world *world, uint32_t id, struct value *value)
{
    const struct sql *db = sql_of(world, id);
    return number(value,
                  db->phase == SQL_RECOVERS || (db->phase == SQL_BOOTS && db->log.clean == 0));
}

static bool read_up(struct world *world, uint32_t id, struct value *value)
{
    return number(value, sql_of(world, id)->phase == SQL_UP);
}

static bool read_rows(struct world *world, uint32_t id, struct value *value)
{
    uint64_t rows = 0;
    for (uint32_t table = 0; table < sql_of(world, id)->tables.tables.count; table++)
        rows += sql_table_of(world, id, table).rows;
    return number(value, rows);
}

#define COUNTED(member) UNIT_COUNT, METRIC_COUNTER, offsetof(struct sql, member), NULL
#define NOW(member)     METRIC_GAUGE, offsetof(struct sql, member), NULL
#define READ(function)  METRIC_GAUGE, 0, function

const struct metric sql_metrics[] = {
    {"connections", UNIT_COUNT, NOW(connections), "sessions", "세션 수"},
    {"active", UNIT_COUNT, NOW(active), "sessions in a statement, also those that wait for a lock",
     "쿼리를 실행 중인 세션. 락을 기다리는 세션도 셉니다"},
    {"idle_in_transaction", UNIT_COUNT, NOW(idle_in_transaction),
     "sessions that do nothing in an open transaction", "트랜잭션을 연 채 쉬는 세션"},
    {"waiting", UNIT_COUNT, NOW(locks.waiting), "sessions that wait for a lock",
     "락을 기다리는 세션"},
    {"rejected_connections", COUNTED(rejected),
     "connections that it refused: one too many, or while it starts or stops",
     "연결이 너무 많거나, 켜지거나 꺼지는 중이라 거절한 연결"},
    {"throughput", UNIT_PER_SECOND, READ(read_throughput),
     "selects, inserts and updates that got their OK in the last second",
     "최근 1초 동안 성공한 SELECT, INSERT, UPDATE"},
    {"statements", COUNTED(statements), "selects, inserts and updates that got their OK",
     "성공한 SELECT, INSERT, UPDATE"},
    {"commits", COUNTED(commits), "transactions that changed something and were committed",
     "무언가를 바꾸고 커밋한 트랜잭션"},
    {"rollbacks", COUNTED(rollbacks), "transactions that were undone", "롤백된 트랜잭션"},
    {"deadlocks", COUNTED(locks.deadlocks), "transactions that were undone to end a deadlock",
     "데드락을 풀려고 롤백한 트랜잭션"},
    {"lock_timeouts", COUNTED(locks.timeouts), "waits for a lock that timed out",
     "타임아웃으로 끝난 락 대기"},
    {"alters", COUNTED(alters), "ALTER TABLE that finished", "끝난 ALTER TABLE"},
    {"fsyncs", COUNTED(fsyncs), "fsyncs of its logs", "로그를 fsync한 횟수"},
    {"at_risk_kill", UNIT_COUNT, READ(read_risk_kill),
     "acked commits that would be lost if the process were killed now",
     "지금 프로세스를 죽이면 사라질, OK를 받은 커밋"},
    {"at_risk_power", UNIT_COUNT, READ(read_risk_power),
     "acked commits that would be lost if power went now",
     "지금 전원이 나가면 사라질, OK를 받은 커밋"},
    {"at_risk_disk", UNIT_COUNT, READ(read_risk_disk),
     "acked commits that no standby has: lost if the machine were destroyed now",
     "스탠바이에 없어서 지금 서버가 통째로 없어지면 사라질, OK를 받은 커밋"},
    {"role", UNIT_CHOICE, READ(read_role), "primary or standby", "primary 또는 standby"},
    {"replicas", UNIT_COUNT, READ(read_replicas), "standbys that get its log now",
     "지금 로그를 받고 있는 스탠바이"},
    {"replication_lag", UNIT_DURATION, READ(read_lag),
     "age of the oldest commit that a standby does not show yet",
     "스탠바이에 아직 보이지 않는 가장 오래된 커밋의 나이"},
    {"lag_bytes", UNIT_SIZE, READ(read_lag_bytes), "log that a standby does not show yet",
     "스탠바이에 아직 반영되지 않은 로그"},
    {"semi_sync", UNIT_COUNT, READ(read_semi_sync), "1 while commits wait for a replica",
     "커밋이 레플리카를 기다리는 동안 1"},
    {"wal", UNIT_SIZE, READ(read_wal), "what its logs take of the disk",
     "로그가 디스크에서 차지하는 크기"},
    {"slot_wal", UNIT_SIZE, READ(read_slot_wal), "WAL that is kept for slots",
     "슬롯 때문에 남겨 둔 WAL"},
    {"log_since_checkpoint", UNIT_SIZE, READ(read_since_checkpoint),
     "log that a crash would replay now", "지금 크래시가 나면 재실행할 로그"},
    {"recovering", UNIT_COUNT, READ(read_recovering), "1 while it recovers from a crash",
     "크래시 복구 중이면 1"},
    {"recovery_time", UNIT_DURATION, NOW(recovery_ns), "how long its last recovery took",
     "마지막 복구에 걸린 시간"},
    {"up", UNIT_COUNT, READ(read_up), "1 while it takes connections", "연결을 받는 동안 1"},
    {"rows", UNIT_COUNT, READ(read_rows), "rows that were inserted or changed, in all tables",
     "모든 테이블에서 넣거나 바꾼 행"},
    {"binlog_lacks", UNIT_COUNT, NOW(log.binlog_lacks),
     "changes that its tables have and a crash took from the binary log: no replica gets them",
     "테이블에는 있지만 크래시로 바이너리 로그에서 사라진 변경. 레플리카는 받지 못합니다"},
    {"memory", UNIT_SIZE, NOW(memory), "memory of its processes", "프로세스가 쓰는 메모리"},
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof sql_metrics / sizeof sql_metrics[0] == SQL_METRICS + RESTART_METRICS,
               "as many as the header says");
