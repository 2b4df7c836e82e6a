/*
 * The metrics of a store: INFO's fields under their own names, and what a fault would cost now.
 */
#include <stddef.h>

#include "sim/redis/persistence/at_risk.h"
#include "sim/redis/store_state.h"
#include "sim/redis/versions.h"
#include "sim/ledger/ledger.h"

static bool read_used_memory(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_is_up(world, id) ? used_memory(world, id) : 0);
}

static bool read_used_memory_rss(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, memory_of(world, id));
}

static bool read_bgsave(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, child_saves(world, id));
}

static bool read_bgsave_good(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at(world, id)->bgsave_failed == 0);
}

static bool read_rewrite(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, rewrite_runs(world, id));
}

static bool read_write_good(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at(world, id)->aof.write_error == 0);
}

static bool read_role(struct world *world, uint32_t id, struct value *value)
{
    text_add(&TEXT(value->words), store_at(world, id)->repl.master == 0 ? "master" : "replica");
    return true;
}

/* By what it does now, also after a failover; "" is a master. */
static bool read_master(struct world *world, uint32_t id, struct value *value)
{
    uint32_t master = store_at(world, id)->repl.master;
    text_add(&TEXT(value->words), master == 0 ? "" : component_at(world, master)->name);
    return true;
}

static bool read_replicas(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at(world, id)->repl.replicas.count);
}

static bool read_link(struct world *world, uint32_t id, struct value *value)
{
    const struct repl *repl = &store_at(world, id)->repl;
    text_add(&TEXT(value->words), repl->state == LINK_CONNECTED ? "up" : "down");
    return repl->master != 0;
}

/* Of its stream: what it has, or of a cut link what it had. */
static bool read_replica_offset(struct world *world, uint32_t id, struct value *value)
{
    const struct repl *repl = &store_at(world, id)->repl;
    return repl->master != 0 && metric_result(value, repl->offset);
}

static bool read_syncing(struct world *world, uint32_t id, struct value *value)
{
    uint32_t state = store_at(world, id)->repl.state;
    return metric_result(value, state == LINK_TRANSFER || state == LINK_SYNCING);
}

static bool read_lag(struct world *world, uint32_t id, struct value *value)
{
    const struct repl *repl = &store_at(world, id)->repl;
    if (repl->master == 0)
        return false;
    uint64_t there = store_at(world, repl->master)->repl.offset;
    return metric_result(value, there > repl->offset ? there - repl->offset : 0);
}

/* What its master took, answered with an OK, and did not bring here yet. */
static bool read_behind(struct world *world, uint32_t id, struct value *value)
{
    uint32_t master = store_at(world, id)->repl.master;
    return master != 0 &&
           metric_result(value, journal_above(world, master, journal_common(world, master, id)));
}

static bool read_risk_kill(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at_risk(world, id, STAGE_KILL));
}

static bool read_risk_power(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at_risk(world, id, STAGE_POWER));
}

/* While the store is down, its loss no longer grows, so an age would mislead. */
static bool read_risk_age(struct world *world, uint32_t id, struct value *value)
{
    return store_is_up(world, id) && store_at(world, id)->loading == LOADING_NO &&
           metric_result(value, store_at_risk_age_ns(world, id));
}

static bool read_risk(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at_risk_next(world, id));
}

static bool read_risk_cut(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at_risk_cut(world, id));
}

static bool read_risk_disk(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at_risk(world, id, STAGE_DISK));
}

static bool read_only_copied(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_only_copied(world, id));
}

static bool read_up(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value,
                         store_is_up(world, id) && store_at(world, id)->loading == LOADING_NO);
}

static bool read_loading(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, store_at(world, id)->loading != LOADING_NO);
}

static bool read_cow(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, cow_bytes(world, id));
}

static bool read_stream(struct world *world, uint32_t id, struct value *value)
{
    return metric_result(value, repl_buffer_bytes(world, id));
}

/* Of a node of a cluster; others have none. */
static bool read_cluster_state(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && metric_result(value, cluster->ok != 0 && store_is_up(world, id));
}

static bool read_slots_ok(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && metric_result(value, slots_count(world, cluster).ok);
}

/* Of the nodes that owe it an answer the one that has been silent longest. */
static bool read_silence(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && metric_result(value, cluster_silence(world, cluster));
}

static bool read_fsync_time(struct world *world, uint32_t id, struct value *value)
{
    const struct aof *aof = &store_at(world, id)->aof;
    return metric_result(value, aof->fsync_runs ? world->now_ns - aof->fsync_began_ns : 0);
}

static bool read_slots_pfail(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && metric_result(value, slots_count(world, cluster).pfail);
}

static bool read_slots_fail(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && metric_result(value, slots_count(world, cluster).fail);
}

static bool read_cluster_epoch(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && metric_result(value, cluster->epoch);
}

#define FIELD(name, unit, type, field, ...)                                                        \
    {                                                                                              \
        name, unit, type, (uint32_t)offsetof(struct store, field), NULL, __VA_ARGS__               \
    }
#define READ(name, unit, type, function, ...)                                                      \
    {                                                                                              \
        name, unit, type, 0, function, __VA_ARGS__                                                 \
    }
#define COUNTER METRIC_COUNTER
#define GAUGE   METRIC_GAUGE

const struct metric store_metrics[] = {
    FIELD("keys", UNIT_COUNT, GAUGE, keys.keys, "Keys in memory", "메모리에 있는 키 수",
          .sense = SENSE_BENEFIT),
    FIELD("expires", UNIT_COUNT, GAUGE, keys.expires, "Keys with a TTL", "TTL이 설정된 키 수",
          .sense = SENSE_NEUTRAL),
    READ("used_memory", UNIT_SIZE, GAUGE, read_used_memory,
         "Memory used by data, client output buffers and replication buffers",
         "데이터, 클라이언트 출력 버퍼, 복제 버퍼의 메모리 사용량", .sense = SENSE_NEUTRAL),
    READ("used_memory_rss", UNIT_SIZE, GAUGE, read_used_memory_rss,
         "Resident memory of the server and its child process",
         "프로세스와 자식 프로세스의 상주 메모리(RSS)", .sense = SENSE_NEUTRAL),
    FIELD("used_memory_peak", UNIT_SIZE, GAUGE, peak_memory, "Peak memory usage since startup",
          "시작 이후 최대 메모리 사용량", .sense = SENSE_NEUTRAL),
    READ("at_risk", UNIT_COUNT, GAUGE, read_risk,
         "Acknowledged writes that would be lost if the next scheduled fault (by default a power "
         "cut) happened now",
         "성공 응답을 받은 쓰기 중 예약된 다음 장애(기본값은 정전)가 지금 발생하면 유실될 쓰기 수",
         .sense = SENSE_BACKLOG, .flags = METRIC_AT_RISK),
    READ("at_risk_kill", UNIT_COUNT, GAUGE, read_risk_kill,
         "Acknowledged writes that would be lost if the process were killed now",
         "성공 응답을 받았지만 지금 프로세스가 강제 종료되면 유실될 쓰기 수",
         .sense = SENSE_BACKLOG, .flags = METRIC_AT_RISK),
    READ("at_risk_power", UNIT_COUNT, GAUGE, read_risk_power,
         "Acknowledged writes that would be lost if the power failed now",
         "성공 응답을 받았지만 지금 정전이 나면 유실될 쓰기 수", .sense = SENSE_BACKLOG,
         .flags = METRIC_AT_RISK),
    READ("at_risk_cut", UNIT_COUNT, GAUGE, read_risk_cut,
         "Acknowledged writes that would be lost if power and network both failed now",
         "성공 응답을 받았지만 지금 전원과 네트워크가 함께 끊기면 유실될 쓰기 수",
         .sense = SENSE_BACKLOG, .flags = METRIC_AT_RISK),
    READ("at_risk_disk", UNIT_COUNT, GAUGE, read_risk_disk,
         "Acknowledged writes that would be lost if the host died now",
         "성공 응답을 받았지만 지금 호스트에 장애가 나면 유실될 쓰기 수", .sense = SENSE_BACKLOG,
         .flags = METRIC_AT_RISK),
    READ("only_copied", UNIT_COUNT, GAUGE, read_only_copied,
         "Acknowledged writes that exist only on a replica, because this store is down and never "
         "persisted them",
         "성공 응답을 받았지만 이 스토어가 영속화하지 못한 채 다운되어 레플리카에만 남은 쓰기 수",
         .sense = SENSE_BACKLOG),
    FIELD("rdb_changes_since_last_save", UNIT_COUNT, GAUGE, dirty,
          "Changes since the last completed snapshot", "마지막 스냅샷 이후의 변경 수",
          .sense = SENSE_BACKLOG),
    READ("rdb_bgsave_in_progress", UNIT_COUNT, GAUGE, read_bgsave,
         "1 while a background save is running", "백그라운드 저장 중이면 1",
         .sense = SENSE_NEUTRAL),
    FIELD("rdb_last_save_time", UNIT_UNIXTIME, GAUGE, lastsave_s,
          "Time of the last completed snapshot, in seconds", "마지막 스냅샷 완료 시각(초)",
          .sense = SENSE_NEUTRAL),
    READ("rdb_last_bgsave_status", UNIT_COUNT, GAUGE, read_bgsave_good,
         "1 if the last background save succeeded", "마지막 스냅샷이 성공했으면 1",
         .sense = SENSE_BENEFIT),
    FIELD("rdb_last_bgsave_time_sec", UNIT_COUNT, GAUGE, bgsave_seconds,
          "Duration of the last background save, in seconds", "마지막 스냅샷에 걸린 시간(초)",
          .sense = SENSE_NEUTRAL),
    FIELD("rdb_last_cow_size", UNIT_SIZE, GAUGE, rdb_cow,
          "Copy-on-write memory during the last snapshot",
          "마지막 스냅샷 중 copy-on-write로 복사된 메모리", .sense = SENSE_NEUTRAL),
    READ("current_cow_size", UNIT_SIZE, GAUGE, read_cow,
         "Current copy-on-write memory of the running child process",
         "실행 중인 자식 프로세스의 현재 copy-on-write 메모리", .sense = SENSE_NEUTRAL),
    FIELD("rdb_saves", UNIT_COUNT, COUNTER, rdb_saves, "Snapshots completed since startup",
          "시작 이후 완료한 스냅샷 수", .sense = SENSE_NEUTRAL),
    FIELD("latest_fork_usec", UNIT_COUNT, GAUGE, fork_usec,
          "How long the last fork blocked the server, in microseconds",
          "마지막 fork로 서버가 블로킹된 시간(마이크로초)", .sense = SENSE_NEUTRAL),
    FIELD("total_forks", UNIT_COUNT, COUNTER, forks, "Forks since startup", "시작 이후 fork 횟수",
          .sense = SENSE_NEUTRAL),
    FIELD("aof_current_size", UNIT_SIZE, GAUGE, aof.current_size, "Current AOF size",
          "현재 AOF 크기", .sense = SENSE_NEUTRAL),
    FIELD("aof_base_size", UNIT_SIZE, GAUGE, aof.base_size, "AOF size after the last rewrite",
          "마지막 재작성 직후의 AOF 크기", .sense = SENSE_NEUTRAL),
    FIELD("aof_buffer_length", UNIT_SIZE, GAUGE, aof.buffer_bytes,
          "Bytes in the AOF buffer, not yet written to the file",
          "아직 파일에 쓰지 않은 AOF 버퍼 크기", .sense = SENSE_BACKLOG),
    READ("aof_rewrite_in_progress", UNIT_COUNT, GAUGE, read_rewrite,
         "1 while an AOF rewrite is running", "AOF 재작성 중이면 1", .sense = SENSE_NEUTRAL),
    READ("aof_last_write_status", UNIT_COUNT, GAUGE, read_write_good,
         "1 if the last AOF write succeeded", "마지막 AOF 쓰기가 성공했으면 1",
         .sense = SENSE_BENEFIT),
    FIELD("aof_last_cow_size", UNIT_SIZE, GAUGE, aof_cow,
          "Copy-on-write memory during the last AOF rewrite",
          "마지막 AOF 재작성 중 copy-on-write로 복사된 메모리", .sense = SENSE_NEUTRAL),
    FIELD("aof_rewrites", UNIT_COUNT, COUNTER, rewrites, "AOF rewrites started since startup",
          "시작 이후 AOF 재작성 횟수", .sense = SENSE_NEUTRAL),
    FIELD("aof_delayed_fsync", UNIT_COUNT, COUNTER, aof.delayed,
          "AOF writes that went ahead after the wait for a slow fsync timed out",
          "느린 fsync를 더 기다리지 않고 AOF에 쓴 횟수", .sense = SENSE_BACKLOG),
    FIELD("aof_write_waits", UNIT_COUNT, COUNTER, aof.waits,
          "Times the server blocked in write(2) to the AOF. Real Redis has no such metric",
          "AOF의 write(2)에서 서버가 블로킹된 횟수. 실제 Redis에는 없는 지표입니다",
          .sense = SENSE_BACKLOG),
    FIELD("aof_fsyncs", UNIT_COUNT, COUNTER, fsyncs, "AOF fsyncs since startup",
          "시작 이후 AOF fsync 횟수", .sense = SENSE_NEUTRAL),
    FIELD("bytes_written", UNIT_SIZE, COUNTER, bytes_written,
          "Bytes written to files since startup", "시작 이후 파일에 쓴 바이트 수",
          .sense = SENSE_NEUTRAL),
    READ("role", UNIT_CHOICE, GAUGE, read_role, "Replication role: master or replica",
         "복제 역할: master 또는 replica", .sense = SENSE_NEUTRAL),
    READ("replicaof", UNIT_TEXT, GAUGE, read_master,
         "Current master of this store, or \"\" if the store itself is a master",
         "이 스토어의 현재 마스터. 이 스토어가 마스터이면 \"\"입니다", .sense = SENSE_NEUTRAL),
    READ("connected_replicas", UNIT_COUNT, GAUGE, read_replicas, "Connected replicas",
         "연결된 레플리카 수", .sense = SENSE_BENEFIT),
    READ("connected_slaves", UNIT_COUNT, GAUGE, read_replicas,
         "Same as connected_replicas, under the name that INFO uses",
         "connected_replicas와 같은 값(INFO의 필드 이름)", .sense = SENSE_BENEFIT),
    READ("master_link_status", UNIT_CHOICE, GAUGE, read_link,
         "Status of a replica's link to its master", "레플리카와 마스터의 연결 상태",
         .sense = SENSE_NEUTRAL),
    FIELD("master_repl_offset", UNIT_COUNT, GAUGE, repl.offset, "Replication offset, in bytes",
          "복제 오프셋(바이트)", .sense = SENSE_NEUTRAL),
    READ("slave_repl_offset", UNIT_COUNT, GAUGE, read_replica_offset,
         "Replication offset that this replica has received", "레플리카가 수신한 복제 오프셋",
         .sense = SENSE_NEUTRAL),
    READ("replica_lag", UNIT_SIZE, GAUGE, read_lag, "Replication lag of this replica, in bytes",
         "레플리카의 복제 지연(바이트)", .sense = SENSE_BACKLOG),
    READ("writes_behind", UNIT_COUNT, GAUGE, read_behind,
         "Writes acknowledged by the master that this replica has not received",
         "마스터가 성공 응답을 보냈지만 이 레플리카에 아직 없는 쓰기 수", .sense = SENSE_BACKLOG),
    READ("master_sync_in_progress", UNIT_COUNT, GAUGE, read_syncing,
         "1 while this replica is receiving a snapshot from its master",
         "마스터에서 스냅샷을 받는 중이면 1", .sense = SENSE_NEUTRAL),
    FIELD("min_slaves_good_slaves", UNIT_COUNT, GAUGE, repl.good,
          "Replicas whose lag is within min-replicas-max-lag",
          "복제 지연이 min-replicas-max-lag 이내인 레플리카 수", .sense = SENSE_BENEFIT),
    FIELD("repl_backlog_histlen", UNIT_SIZE, GAUGE, repl.backlog.bytes,
          "Bytes in the replication backlog", "복제 백로그에 있는 데이터 크기",
          .sense = SENSE_NEUTRAL),
    FIELD("sync_full", UNIT_COUNT, COUNTER, repl.sync_full, "Full resynchronizations since startup",
          "시작 이후 전체 동기화 횟수", .sense = SENSE_NEUTRAL),
    FIELD("sync_partial_ok", UNIT_COUNT, COUNTER, repl.partial_ok,
          "Accepted partial resynchronizations", "부분 동기화 성공 횟수", .sense = SENSE_BENEFIT),
    FIELD("sync_partial_err", UNIT_COUNT, COUNTER, repl.partial_err,
          "Denied partial resynchronizations", "부분 동기화 실패 횟수", .sense = SENSE_HARM),
    FIELD("evicted_keys", UNIT_COUNT, COUNTER, evicted, "Keys evicted because of maxmemory",
          "maxmemory 초과로 축출한 키 수", .sense = SENSE_NEUTRAL),
    FIELD("expired_keys", UNIT_COUNT, COUNTER, expired, "Expired keys", "만료된 키 수",
          .sense = SENSE_NEUTRAL),
    FIELD("total_commands_processed", UNIT_COUNT, COUNTER, commands,
          "Commands processed since startup", "시작 이후 처리한 명령 수", .sense = SENSE_NEUTRAL),
    FIELD("total_connections_received", UNIT_COUNT, COUNTER, connections_received,
          "Connections accepted since startup", "시작 이후 수락한 커넥션 수",
          .sense = SENSE_NEUTRAL),
    FIELD("connected_clients", UNIT_COUNT, GAUGE, connected, "Connected clients",
          "연결된 클라이언트 수", .sense = SENSE_NEUTRAL),
    FIELD("total_net_input_bytes", UNIT_SIZE, COUNTER, net_in, "Bytes read from clients",
          "클라이언트에서 수신한 바이트 수", .sense = SENSE_NEUTRAL),
    FIELD("total_net_output_bytes", UNIT_SIZE, COUNTER, net_out, "Bytes written to clients",
          "클라이언트로 송신한 바이트 수", .sense = SENSE_NEUTRAL),
    FIELD("keyspace_hits", UNIT_COUNT, COUNTER, hits, "Successful key lookups", "키 조회 성공 횟수",
          .sense = SENSE_BENEFIT),
    FIELD("keyspace_misses", UNIT_COUNT, COUNTER, misses, "Failed key lookups", "키 조회 실패 횟수",
          .sense = SENSE_NEUTRAL),
    FIELD("rejected_connections", UNIT_COUNT, COUNTER, rejected,
          "Connections rejected because of maxclients", "maxclients 초과로 거절한 커넥션 수",
          .sense = SENSE_HARM),
    FIELD("mem_clients_normal", UNIT_SIZE, GAUGE, output_bytes,
          "Memory used by the output buffers of normal clients",
          "일반 클라이언트의 출력 버퍼 메모리", .sense = SENSE_NEUTRAL),
    READ("mem_total_replication_buffers", UNIT_SIZE, GAUGE, read_stream,
         "Memory used by the replication backlog and replica output buffers",
         "복제 백로그와 레플리카 출력 버퍼의 메모리", .sense = SENSE_NEUTRAL),
    READ("cluster_state", UNIT_COUNT, GAUGE, read_cluster_state,
         "1 if this node's cluster state is ok, 0 if it is fail",
         "이 노드의 클러스터 상태가 ok이면 1, fail이면 0", .sense = SENSE_BENEFIT),
    READ("cluster_slots_ok", UNIT_COUNT, GAUGE, read_slots_ok, "Slots served by healthy nodes",
         "정상 노드가 담당하는 슬롯 수", .sense = SENSE_BENEFIT),
    READ("cluster_slots_pfail", UNIT_COUNT, GAUGE, read_slots_pfail,
         "Slots of nodes that this node cannot reach (PFAIL)",
         "이 노드에 응답하지 않는(PFAIL) 노드의 슬롯 수", .sense = SENSE_BACKLOG),
    READ("cluster_slots_fail", UNIT_COUNT, GAUGE, read_slots_fail,
         "Slots of nodes that a majority of masters marked as failed (FAIL)",
         "마스터 과반이 장애로 판정한(FAIL) 노드의 슬롯 수", .sense = SENSE_HARM),
    READ("cluster_epoch", UNIT_COUNT, GAUGE, read_cluster_epoch,
         "Highest epoch known to this node (cluster_current_epoch)",
         "이 노드가 인식하는 최신 에포크(cluster_current_epoch)", .sense = SENSE_NEUTRAL),
    READ("cluster_silence", UNIT_DURATION, GAUGE, read_silence,
         "How long this node has been waiting for an unresponsive node",
         "응답 없는 노드를 기다린 시간", .sense = SENSE_BACKLOG),
    READ("aof_fsync_time", UNIT_DURATION, GAUGE, read_fsync_time,
         "Elapsed time of the fsync in progress", "진행 중인 fsync의 경과 시간",
         .sense = SENSE_NEUTRAL),
    READ("loading", UNIT_COUNT, GAUGE, read_loading, "1 while data is being loaded from disk",
         "디스크에서 데이터를 로드하는 중이면 1", .sense = SENSE_NEUTRAL),
    FIELD("load_time", UNIT_DURATION, GAUGE, load_ns, "Time spent loading data at the last startup",
          "마지막 시작 때 데이터 로드에 걸린 시간", .sense = SENSE_NEUTRAL),
    READ("up", UNIT_COUNT, GAUGE, read_up,
         "1 while the process is running and has finished loading",
         "프로세스가 실행 중이고 로드를 마쳤으면 1", .sense = SENSE_BENEFIT),
    RESTART_METRIC_ROWS,
    READ("stale_keys", UNIT_COUNT, GAUGE, store_read_stale_keys,
         "Keys of the form TABLE:KEY whose value differs from the corresponding table row",
         "TABLE:KEY 형식의 키 중 값이 행과 다른 키 수", .sense = SENSE_HARM),
    FIELD(
        "lost_updates", UNIT_COUNT, COUNTER, lost_updates,
        "Lost updates, in which a route overwrote a value with a result computed from a stale read",
        "라우트가 오래된 값으로 계산한 결과로 덮어쓴 갱신 수(갱신 유실)", .sense = SENSE_HARM),
    FIELD("restored", UNIT_COUNT, GAUGE, restored,
          "Acknowledged writes that the last startup loaded from disk",
          "성공 응답을 받은 쓰기 중 마지막 시작 때 디스크에서 복구한 수", .sense = SENSE_NEUTRAL),
    FIELD("restart_lost_writes", UNIT_COUNT, GAUGE, recovery.lost_writes,
          "Acknowledged writes that the last startup did not restore, including counted "
          "overwrites. Later writes do not change it",
          "성공 응답을 받았지만 마지막 시작 때 복구하지 못한 쓰기 수(overwrites 포함). 이후의 "
          "쓰기에 영향을 받지 않습니다",
          .sense = SENSE_NEUTRAL),
    FIELD("overwrites_waiting", UNIT_COUNT, GAUGE, overwrites.waiting,
          "Writes of overwrites= that are due, but that the store has not run yet",
          "overwrites의 쓰기 중 실행할 시점이 됐지만 아직 처리하지 못한 수",
          .sense = SENSE_BACKLOG),
    FIELD("restart_lost_keys", UNIT_COUNT, GAUGE, recovery.lost_keys,
          "How many fewer keys the store had after its last startup than before it went down",
          "마지막 시작 직후의 키 수가 다운되기 전보다 줄어든 개수", .sense = SENSE_NEUTRAL),
    LEDGER_LOST_METRIC_ROW,
    READ("at_risk_power_age", UNIT_DURATION, GAUGE, read_risk_age,
         "Age of the oldest acknowledged write that would be lost if the power failed now",
         "지금 정전이 나면 유실될 쓰기 중 가장 오래된 쓰기의 경과 시간", .sense = SENSE_BACKLOG,
         .flags = METRIC_UNSCRAPED),
};
const unsigned store_metric_count = sizeof store_metrics / sizeof *store_metrics;

const char *store_metric_named(unsigned metric)
{
    if (store_metrics[metric].read == read_link)
        return "up|down";
    return store_metrics[metric].read == read_role ? "master|replica" : NULL;
}
