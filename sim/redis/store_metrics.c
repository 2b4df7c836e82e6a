/*
 * The metrics of a store: INFO's fields under their own names, and what a fault would cost now.
 */
#include <stddef.h>

#include "sim/redis/store_state.h"

static bool number(struct value *value, uint64_t n)
{
    value->number = (int64_t)n;
    return true;
}

static bool read_used_memory(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_is_up(world, id) ? used_memory(world, id) : 0);
}

static bool read_used_memory_rss(struct world *world, uint32_t id, struct value *value)
{
    return number(value, memory_of(world, id));
}

static bool read_bgsave(struct world *world, uint32_t id, struct value *value)
{
    return number(value, child_saves(world, id));
}

static bool read_bgsave_good(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at(world, id)->bgsave_failed == 0);
}

static bool read_rewrite(struct world *world, uint32_t id, struct value *value)
{
    return number(value, rewrite_runs(world, id));
}

static bool read_write_good(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at(world, id)->aof.write_error == 0);
}

static bool read_role(struct world *world, uint32_t id, struct value *value)
{
    struct text text = TEXT(value->words);
    text_add(&text, store_at(world, id)->repl.master == 0 ? "master" : "replica");
    return true;
}

/* By what it does now, also after a failover; "" is a master. */
static bool read_master(struct world *world, uint32_t id, struct value *value)
{
    uint32_t master = store_at(world, id)->repl.master;
    struct text text = TEXT(value->words);
    text_add(&text, master == 0 ? "" : component_at(world, master)->name);
    return true;
}

static bool read_replicas(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at(world, id)->repl.replicas.count);
}

static bool read_link(struct world *world, uint32_t id, struct value *value)
{
    const struct repl *repl = &store_at(world, id)->repl;
    struct text text = TEXT(value->words);
    text_add(&text, repl->state == LINK_CONNECTED ? "up" : "down");
    return repl->master != 0;
}

/* Of its stream: what it has, or of a cut link what it had. */
static bool read_replica_offset(struct world *world, uint32_t id, struct value *value)
{
    const struct repl *repl = &store_at(world, id)->repl;
    return repl->master != 0 && number(value, repl->offset);
}

static bool read_syncing(struct world *world, uint32_t id, struct value *value)
{
    uint32_t state = store_at(world, id)->repl.state;
    return number(value, state == LINK_TRANSFER || state == LINK_SYNCING);
}

static bool read_lag(struct world *world, uint32_t id, struct value *value)
{
    const struct repl *repl = &store_at(world, id)->repl;
    if (repl->master == 0)
        return false;
    uint64_t there = store_at(world, repl->master)->repl.offset;
    return number(value, there > repl->offset ? there - repl->offset : 0);
}

/* What its master took, answered with an OK, and did not bring here yet. */
static bool read_behind(struct world *world, uint32_t id, struct value *value)
{
    uint32_t master = store_at(world, id)->repl.master;
    return master != 0 &&
           number(value, journal_above(world, master, journal_common(world, master, id)));
}

static bool read_risk_kill(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at_risk(world, id, STAGE_KILL));
}

static bool read_risk_power(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at_risk(world, id, STAGE_POWER));
}

static bool read_risk(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at_risk_next(world, id));
}

static bool read_risk_cut(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at_risk_cut(world, id));
}

static bool read_risk_disk(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at_risk(world, id, STAGE_DISK));
}

static bool read_only_copied(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_only_copied(world, id));
}

static bool read_up(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_is_up(world, id) && store_at(world, id)->loading == LOADING_NO);
}

static bool read_loading(struct world *world, uint32_t id, struct value *value)
{
    return number(value, store_at(world, id)->loading != LOADING_NO);
}

static bool read_cow(struct world *world, uint32_t id, struct value *value)
{
    return number(value, cow_bytes(world, id));
}

static bool read_stream(struct world *world, uint32_t id, struct value *value)
{
    return number(value, repl_buffer_bytes(world, id));
}

/* Of a node of a cluster; others have none. */
static bool read_cluster_state(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && number(value, cluster->ok != 0 && store_is_up(world, id));
}

static bool read_slots_ok(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && number(value, slots_count(world, cluster).ok);
}

/* Of the nodes that owe it an answer the one that has been silent longest. */
static bool read_silence(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && number(value, cluster_silence(world, cluster));
}

static bool read_fsync_time(struct world *world, uint32_t id, struct value *value)
{
    const struct aof *aof = &store_at(world, id)->aof;
    return number(value, aof->fsync_runs ? world->now_ns - aof->fsync_began_ns : 0);
}

static bool read_slots_pfail(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && number(value, slots_count(world, cluster).pfail);
}

static bool read_slots_fail(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && number(value, slots_count(world, cluster).fail);
}

static bool read_cluster_epoch(struct world *world, uint32_t id, struct value *value)
{
    const struct cluster *cluster = cluster_of(world, id);
    return cluster != NULL && number(value, cluster->epoch);
}

#define FIELD(name, unit, type, field, en, ko)                                                     \
    {                                                                                              \
        name, unit, type, (uint32_t)offsetof(struct store, field), NULL, en, ko                    \
    }
#define READ(name, unit, type, function, en, ko)                                                   \
    {                                                                                              \
        name, unit, type, 0, function, en, ko                                                      \
    }
#define COUNTER METRIC_COUNTER
#define GAUGE   METRIC_GAUGE

const struct metric store_metrics[] = {
    FIELD("keys", UNIT_COUNT, GAUGE, keys.keys, "keys in memory", "메모리에 있는 키"),
    FIELD("expires", UNIT_COUNT, GAUGE, keys.expires, "keys with a time to live", "TTL이 있는 키"),
    READ("used_memory", UNIT_SIZE, GAUGE, read_used_memory,
         "memory of the keys, of answers nobody reads and of the replication stream",
         "키와, 못 보낸 응답과 복제 스트림이 쓰는 메모리"),
    READ("used_memory_rss", UNIT_SIZE, GAUGE, read_used_memory_rss,
         "memory that the machine gave to the process and its child",
         "서버가 프로세스와 자식에게 준 메모리"),
    FIELD("used_memory_peak", UNIT_SIZE, GAUGE, peak_memory, "the most it used since its start",
          "시작한 뒤 가장 많이 쓴 메모리"),
    READ("at_risk", UNIT_COUNT, GAUGE, read_risk,
         "acked writes that the next fault (with none set, a power cut) would lose now",
         "OK를 받았지만 다음 장애(없으면 정전)가 지금 나면 사라질 쓰기"),
    READ("at_risk_kill", UNIT_COUNT, GAUGE, read_risk_kill,
         "acked writes that would be lost if the process were killed now",
         "지금 프로세스를 죽이면 사라질, 응답을 받은 쓰기"),
    READ("at_risk_power", UNIT_COUNT, GAUGE, read_risk_power,
         "acked writes that would be lost if power went now",
         "지금 전원이 나가면 사라질, 응답을 받은 쓰기"),
    READ("at_risk_cut", UNIT_COUNT, GAUGE, read_risk_cut,
         "acked writes that would be lost if power and network went together now",
         "지금 전원과 네트워크가 함께 끊기면 사라질, 응답을 받은 쓰기"),
    READ("at_risk_disk", UNIT_COUNT, GAUGE, read_risk_disk,
         "acked writes that would be lost if the machine were destroyed now",
         "지금 서버가 통째로 없어지면 사라질, 응답을 받은 쓰기"),
    READ("only_copied", UNIT_COUNT, GAUGE, read_only_copied,
         "acked writes that only a copy has, as the store is down and its files lack them",
         "스토어가 꺼져 있고 그 파일에 없어 사본에만 있는, 응답을 받은 쓰기"),
    FIELD("rdb_changes_since_last_save", UNIT_COUNT, GAUGE, dirty,
          "changes since the last snapshot was complete", "마지막 스냅샷이 끝난 뒤의 변경 수"),
    READ("rdb_bgsave_in_progress", UNIT_COUNT, GAUGE, read_bgsave,
         "1 while a child saves a snapshot", "자식이 스냅샷을 쓰는 동안 1"),
    FIELD("rdb_last_save_time", UNIT_UNIXTIME, GAUGE, lastsave_s,
          "second of the clock at which the last snapshot was complete",
          "마지막 스냅샷이 끝난 시각(초)"),
    READ("rdb_last_bgsave_status", UNIT_COUNT, GAUGE, read_bgsave_good,
         "1 when the last snapshot was good (ok)", "마지막 스냅샷이 성공했으면 1"),
    FIELD("rdb_last_bgsave_time_sec", UNIT_COUNT, GAUGE, bgsave_seconds,
          "how long the last snapshot took, in seconds", "마지막 스냅샷에 걸린 시간(초)"),
    FIELD("rdb_last_cow_size", UNIT_SIZE, GAUGE, rdb_cow,
          "memory that was copied during the last snapshot", "마지막 스냅샷 동안 복사된 메모리"),
    READ("current_cow_size", UNIT_SIZE, GAUGE, read_cow, "memory copied so far while a child runs",
         "자식이 도는 동안 지금까지 복사된 메모리"),
    FIELD("rdb_saves", UNIT_COUNT, COUNTER, rdb_saves, "snapshots completed since its start",
          "시작한 뒤 끝난 스냅샷"),
    FIELD("latest_fork_usec", UNIT_COUNT, GAUGE, fork_usec,
          "how long the last fork held up everything, in microseconds",
          "마지막 fork가 모두를 멈춘 시간(마이크로초)"),
    FIELD("total_forks", UNIT_COUNT, COUNTER, forks, "forks since its start",
          "시작한 뒤 fork 횟수"),
    FIELD("aof_current_size", UNIT_SIZE, GAUGE, aof.current_size, "size of the append only log",
          "AOF 로그의 크기"),
    FIELD("aof_base_size", UNIT_SIZE, GAUGE, aof.base_size, "its size after the last rewrite",
          "마지막으로 다시 쓴 뒤의 크기"),
    FIELD("aof_buffer_length", UNIT_SIZE, GAUGE, aof.buffer_bytes,
          "bytes of the log that are only in the process", "아직 프로세스 안에만 있는 로그 바이트"),
    READ("aof_rewrite_in_progress", UNIT_COUNT, GAUGE, read_rewrite,
         "1 while a child rewrites the log", "자식이 로그를 다시 쓰는 동안 1"),
    READ("aof_last_write_status", UNIT_COUNT, GAUGE, read_write_good,
         "1 when the log can be written (ok)", "로그를 쓸 수 있으면 1"),
    FIELD("aof_last_cow_size", UNIT_SIZE, GAUGE, aof_cow,
          "memory that was copied during the last rewrite",
          "마지막으로 다시 쓰는 동안 복사된 메모리"),
    FIELD("aof_rewrites", UNIT_COUNT, COUNTER, rewrites, "rewrites begun since its start",
          "시작한 뒤 다시 쓰기를 시작한 횟수"),
    FIELD("aof_delayed_fsync", UNIT_COUNT, COUNTER, aof.delayed,
          "writes that stopped waiting for a slow fsync", "느린 fsync를 더 기다리지 않은 쓰기"),
    FIELD("aof_write_waits", UNIT_COUNT, COUNTER, aof.waits,
          "how often it stood still because write(2) to the log waited for the disk; Redis itself "
          "does "
          "not count it",
          "AOF에 쓰는 write(2)가 디스크를 기다리느라 멈춘 횟수; 실제 Redis에는 없는 값입니다"),
    FIELD("aof_fsyncs", UNIT_COUNT, COUNTER, fsyncs, "fsyncs of the log since its start",
          "시작한 뒤 로그 fsync 횟수"),
    FIELD("bytes_written", UNIT_SIZE, COUNTER, bytes_written,
          "bytes written to files since its start", "시작한 뒤 파일에 쓴 바이트"),
    READ("role", UNIT_CHOICE, GAUGE, read_role, "master or replica", "마스터인지 레플리카인지"),
    READ("replicaof", UNIT_TEXT, GAUGE, read_master,
         "the store that it copies now; \"\" is a master", "지금 복제하는 스토어. \"\"는 마스터"),
    READ("connected_replicas", UNIT_COUNT, GAUGE, read_replicas, "replicas connected now",
         "지금 연결된 레플리카 수"),
    READ("connected_slaves", UNIT_COUNT, GAUGE, read_replicas, "the same, under INFO's name",
         "connected_replicas와 같은 값(INFO의 이름)"),
    READ("master_link_status", UNIT_CHOICE, GAUGE, read_link,
         "of a replica: is the link to its master up", "레플리카와 마스터의 연결이 살아 있는지"),
    FIELD("master_repl_offset", UNIT_COUNT, GAUGE, repl.offset,
          "bytes of the replication stream so far", "지금까지의 복제 스트림 바이트"),
    READ("slave_repl_offset", UNIT_COUNT, GAUGE, read_replica_offset,
         "of a replica: bytes of the stream that it has", "레플리카가 받은 복제 스트림 바이트"),
    READ("replica_lag", UNIT_SIZE, GAUGE, read_lag,
         "of a replica: bytes of the stream that its master is ahead",
         "레플리카가 마스터보다 뒤처진 바이트(복제 지연)"),
    READ("writes_behind", UNIT_COUNT, GAUGE, read_behind,
         "of a replica: acked writes of its master that it does not have yet",
         "마스터가 OK한 쓰기 중 레플리카에 아직 없는 것"),
    READ("master_sync_in_progress", UNIT_COUNT, GAUGE, read_syncing,
         "of a replica: 1 while a snapshot comes from its master",
         "마스터에게서 스냅샷을 받는 동안 1"),
    FIELD("min_slaves_good_slaves", UNIT_COUNT, GAUGE, repl.good,
          "replicas that reported within min-replicas-max-lag",
          "min-replicas-max-lag 안에 보고한 레플리카 수"),
    FIELD("repl_backlog_histlen", UNIT_SIZE, GAUGE, repl.backlog.bytes,
          "bytes of the stream that are kept for replicas that come back",
          "돌아올 레플리카를 위해 남겨 둔 복제 스트림"),
    FIELD("sync_full", UNIT_COUNT, COUNTER, repl.sync_full,
          "full synchronizations of replicas since its start", "시작한 뒤 전체 동기화 횟수"),
    FIELD("sync_partial_ok", UNIT_COUNT, COUNTER, repl.partial_ok,
          "replicas that went on from the backlog", "백로그로 이어 간 부분 동기화 횟수"),
    FIELD("sync_partial_err", UNIT_COUNT, COUNTER, repl.partial_err,
          "replicas that could not, and needed all", "부분 동기화를 못 하고 전체가 필요했던 횟수"),
    FIELD("evicted_keys", UNIT_COUNT, COUNTER, evicted, "keys dropped because of maxmemory",
          "maxmemory 때문에 버린 키"),
    FIELD("expired_keys", UNIT_COUNT, COUNTER, expired, "keys whose time was over",
          "시간이 다 된 키"),
    FIELD("total_commands_processed", UNIT_COUNT, COUNTER, commands, "commands since its start",
          "시작한 뒤 처리한 명령"),
    FIELD("total_connections_received", UNIT_COUNT, COUNTER, connections_received,
          "connections accepted since its start", "시작한 뒤 받은 연결"),
    FIELD("connected_clients", UNIT_COUNT, GAUGE, connected, "connections now", "지금 연결 수"),
    FIELD("total_net_input_bytes", UNIT_SIZE, COUNTER, net_in, "bytes read from clients",
          "클라이언트에게서 읽은 바이트"),
    FIELD("total_net_output_bytes", UNIT_SIZE, COUNTER, net_out, "bytes written to clients",
          "클라이언트에게 쓴 바이트"),
    FIELD("keyspace_hits", UNIT_COUNT, COUNTER, hits, "reads that found their key",
          "키를 찾은 읽기"),
    FIELD("keyspace_misses", UNIT_COUNT, COUNTER, misses, "reads that did not",
          "키를 못 찾은 읽기"),
    FIELD("rejected_connections", UNIT_COUNT, COUNTER, rejected,
          "connections refused because of maxclients", "maxclients 때문에 거절한 연결"),
    FIELD("mem_clients_normal", UNIT_SIZE, GAUGE, output_bytes,
          "answers that wait in memory because clients do not read them",
          "클라이언트가 읽지 않아 메모리에 쌓인 응답"),
    READ("mem_total_replication_buffers", UNIT_SIZE, GAUGE, read_stream,
         "memory of the replication stream: the backlog, and what slow replicas still need",
         "복제 스트림의 메모리: 백로그와, 느린 레플리카가 아직 못 받은 것"),
    READ("cluster_state", UNIT_COUNT, GAUGE, read_cluster_state,
         "1 when this cluster node answers (ok), 0 when it refuses (fail)",
         "이 클러스터 노드가 답하면(ok) 1, 거절하면(fail) 0"),
    READ("cluster_slots_ok", UNIT_COUNT, GAUGE, read_slots_ok, "slots of nodes that are well",
         "정상인 노드의 슬롯"),
    READ("cluster_slots_pfail", UNIT_COUNT, GAUGE, read_slots_pfail,
         "slots of nodes that do not answer this one", "이 노드에 응답하지 않는 노드의 슬롯"),
    READ("cluster_slots_fail", UNIT_COUNT, GAUGE, read_slots_fail,
         "slots of nodes that most masters find down", "과반수 마스터가 다운으로 보는 노드의 슬롯"),
    READ("cluster_epoch", UNIT_COUNT, GAUGE, read_cluster_epoch,
         "the newest epoch it heard of (cluster_current_epoch)",
         "지금까지 안 가장 새로운 에폭(cluster_current_epoch)"),
    READ("cluster_silence", UNIT_DURATION, GAUGE, read_silence,
         "how long a node has owed it an answer", "응답하지 않은 노드를 기다린 시간"),
    READ("aof_fsync_time", UNIT_DURATION, GAUGE, read_fsync_time,
         "how long the fsync that runs now has taken so far",
         "지금 도는 fsync가 지금까지 걸린 시간"),
    READ("loading", UNIT_COUNT, GAUGE, read_loading, "1 while it reads its files",
         "파일을 읽는 동안 1"),
    FIELD("load_time", UNIT_DURATION, GAUGE, load_ns, "how long its last start read files",
          "마지막 시작에서 파일을 읽은 시간"),
    READ("up", UNIT_COUNT, GAUGE, read_up, "1 while the process runs and has read its files",
         "프로세스가 돌고 파일을 다 읽었으면 1"),
    RESTART_METRIC_ROWS,
};
_Static_assert(sizeof store_metrics / sizeof store_metrics[0] == STORE_METRICS + RESTART_METRICS,
               "count of the rows");

const char *store_metric_named(unsigned metric)
{
    if (store_metrics[metric].read == read_link)
        return "up|down";
    return store_metrics[metric].read == read_role ? "master|replica" : NULL;
}
