/*
 * The parameters of a store: the names, units and defaults of redis.conf 7.0 (TRUTH
 * redis.defaults.1).
 */
#include "sim/redis/store_state.h"

#define REDIS_MOST (1ull << 50)

const struct parameter store_parameters[] = {
    [STORE_SAVE] =
        {"save", UNIT_TEXT, 0, 0, "3600 1 300 100 60 10000", NULL, true,
         "snapshot rules: after more than SECONDS since the last one and CHANGES writes; "
         "\"\" is off",
         "스냅샷 규칙: 마지막 저장 뒤의 초와 변경 수; 둘 다 차면 저장, \"\"면 끔"},
    [STORE_APPENDONLY] = {"appendonly", UNIT_BOOLEAN, 0, 1, "no", NULL, true,
                          "writes each change to the append only log",
                          "변경을 모두 AOF 로그에 씁니다"},
    [STORE_APPENDFSYNC] =
        {"appendfsync", UNIT_CHOICE, 0, 0, "everysec", "everysec|always|no", true,
         "when the log is forced to the disk: each second, before each answer, or "
         "when the kernel likes",
         "로그를 디스크에 확정하는 때: 1초마다, 답하기 전마다, 커널에 맡김"},
    [STORE_NO_APPENDFSYNC_ON_REWRITE] = {"no-appendfsync-on-rewrite", UNIT_BOOLEAN, 0, 1, "no",
                                         NULL, true, "no fsync of the log while a child saves",
                                         "자식이 저장하는 동안에는 로그를 fsync하지 않습니다"},
    [STORE_AUTO_AOF_REWRITE_PERCENTAGE] =
        {"auto-aof-rewrite-percentage", UNIT_COUNT, 0, 1000000, "100", NULL, true,
         "the log is rewritten when it grew by so many percent; 0 is never",
         "로그가 이만큼(%) 자라면 다시 씁니다; 0이면 안 합니다"},
    [STORE_AUTO_AOF_REWRITE_MIN_SIZE] = {"auto-aof-rewrite-min-size", UNIT_REDIS, 0, REDIS_MOST,
                                         "64mb", NULL, true, "and is larger than this",
                                         "그리고 로그가 이보다 클 때만 다시 씁니다"},
    [STORE_AOF_USE_RDB_PREAMBLE] = {"aof-use-rdb-preamble", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                                    "a rewritten log begins with a snapshot",
                                    "다시 쓴 로그가 스냅샷으로 시작합니다"},
    [STORE_AOF_LOAD_TRUNCATED] = {"aof-load-truncated", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                                  "a log whose tail is torn is cut and loaded",
                                  "끝이 잘린 로그는 거기까지만 읽고 시작합니다"},
    [STORE_STOP_WRITES] = {"stop-writes-on-bgsave-error", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                           "refuses writes (MISCONF) while snapshots fail",
                           "스냅샷이 실패하는 동안 쓰기를 MISCONF로 거절합니다"},
    [STORE_RDBCHECKSUM] = {"rdbchecksum", UNIT_BOOLEAN, 0, 1, "yes", NULL, false,
                           "checks a snapshot's checksum at the start",
                           "시작할 때 스냅샷의 체크섬을 확인합니다"},
    [STORE_RDB_KEY_SAVE_DELAY] =
        {"rdb-key-save-delay", UNIT_COUNT, 0, 1000000000, "0", NULL, true,
         "microseconds that the child rests after each key (a debug option)",
         "자식이 키 하나를 쓰고 쉬는 시간(마이크로초, 디버그용)"},
    [STORE_MAXMEMORY] = {"maxmemory", UNIT_REDIS, 0, REDIS_MOST, "0", NULL, true,
                         "memory that keys may use; 0 is no limit",
                         "쓸 수 있는 메모리; 0이면 제한 없음"},
    [STORE_MAXMEMORY_POLICY] = {"maxmemory-policy", UNIT_CHOICE, 0, 0, "noeviction",
                                "noeviction|allkeys-lru|volatile-lru|allkeys-lfu|volatile-lfu|"
                                "allkeys-random|volatile-random|volatile-ttl",
                                true,
                                "at maxmemory: refuse writes, or drop keys: unused for long (lru), "
                                "rarely used (lfu), soon over (ttl); volatile: only with a TTL",
                                "maxmemory에 닿으면: 쓰기 거절, 또는 키 삭제. lru는 오래 안 쓴 키, "
                                "lfu는 드물게 쓴 키, ttl은 곧 만료될 키; volatile은 TTL 있는 키만"},
    [STORE_MAXMEMORY_SAMPLES] = {"maxmemory-samples", UNIT_COUNT, 1, 64, "5", NULL, true,
                                 "keys that are compared before one is dropped",
                                 "버릴 키를 고를 때 비교하는 키 수"},
    [STORE_REPLICAOF] = {"replicaof", UNIT_TEXT, 0, 0, "", NULL, true,
                         "the store that it is a copy of; \"\" is a master",
                         "이 스토어가 복제할 마스터; \"\"면 스스로 마스터"},
    [STORE_REPL_BACKLOG_SIZE] = {"repl-backlog-size", UNIT_REDIS, 16384, REDIS_MOST, "1mb", NULL,
                                 true, "how much of the stream is kept for replicas that come back",
                                 "돌아올 레플리카를 위해 남겨 두는 복제 스트림의 크기"},
    [STORE_REPL_DISKLESS_SYNC] = {"repl-diskless-sync", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
                                  "a snapshot for replicas goes straight into their sockets",
                                  "레플리카용 스냅샷을 디스크 없이 소켓으로 바로 보냅니다"},
    [STORE_REPL_DISKLESS_SYNC_DELAY] = {"repl-diskless-sync-delay", UNIT_COUNT, 0, 86400, "5", NULL,
                                        true, "seconds that it waits for more replicas before",
                                        "그 전에 다른 레플리카를 기다리는 시간(초)"},
    [STORE_REPL_TIMEOUT] = {"repl-timeout", UNIT_COUNT, 1, 1000000, "60", NULL, true,
                            "seconds of silence after which master or replica is given up",
                            "마스터나 레플리카가 이만큼(초) 조용하면 연결을 포기합니다"},
    [STORE_REPL_PING_REPLICA_PERIOD] = {"repl-ping-replica-period", UNIT_COUNT, 1, 1000000, "10",
                                        NULL, true, "seconds between a master's PINGs to replicas",
                                        "마스터가 레플리카에 PING을 보내는 간격(초)"},
    [STORE_MIN_REPLICAS_TO_WRITE] =
        {"min-replicas-to-write", UNIT_COUNT, 0, 1000, "0", NULL, true,
         "refuses writes (NOREPLICAS) with fewer good replicas than this; 0 is off",
         "상태가 좋은 레플리카가 이보다 적으면 쓰기를 NOREPLICAS로 거절합니다; 0은 끔"},
    [STORE_MIN_REPLICAS_MAX_LAG] = {"min-replicas-max-lag", UNIT_COUNT, 0, 1000000, "10", NULL,
                                    true, "a good replica reported within so many seconds",
                                    "이만큼(초) 안에 보고한 레플리카가 상태가 좋은 레플리카"},
    [STORE_REPLICA_SERVE_STALE_DATA] = {"replica-serve-stale-data", UNIT_BOOLEAN, 0, 1, "yes", NULL,
                                        true,
                                        "a replica without its master answers reads all the same",
                                        "마스터와 끊긴 레플리카도 읽기에 답합니다"},
    [STORE_REPLICA_PRIORITY] = {"replica-priority", UNIT_COUNT, 0, 1000000, "100", NULL, true,
                                "Sentinel promotes the lowest first; 0 is never promoted",
                                "Sentinel은 낮은 것부터 승격합니다; 0이면 승격하지 않습니다"},
    [STORE_OUTPUT_BUFFER_LIMIT] =
        {"client-output-buffer-limit", UNIT_TEXT, 0, 0, "replica 256mb 64mb 60", NULL, true,
         "CLASS HARD SOFT SECONDS, of replica or normal: a client for which more waits is dropped",
         "replica나 normal, HARD SOFT 초: 못 보낸 데이터가 이보다 쌓인 연결을 끊습니다"},
    [STORE_SHUTDOWN_TIMEOUT] = {"shutdown-timeout", UNIT_COUNT, 0, 1000000, "10", NULL, true,
                                "seconds that SIGTERM waits for replicas to catch up",
                                "SIGTERM을 받고 레플리카가 따라오기를 기다리는 시간(초)"},
    [STORE_IGNORE_DISK_ERRORS] =
        {"replica-ignore-disk-write-errors", UNIT_BOOLEAN, 0, 0, "no", NULL, true,
         "no: a replica that cannot write to its disk ends with the next write of its master",
         "no면 디스크에 쓸 수 없는 레플리카는 마스터의 다음 쓰기를 받을 때 죽습니다"},
    [STORE_MAXCLIENTS] = {"maxclients", UNIT_COUNT, 1, 1000000, "10000", NULL, true,
                          "connections at a time; one more gets an error and is closed",
                          "동시에 받는 연결 수; 더 오면 오류를 보내고 끊습니다"},
    [STORE_CONFIG_FILE] =
        {"config-file", UNIT_TEXT, 0, 0, "", NULL, false,
         "the redis.conf it is started with, e.g. /etc/redis/redis.conf: CONFIG REWRITE keeps "
         "there what CONFIG SET changed; \"\": it has none",
         "시작할 때 읽는 redis.conf(예: /etc/redis/redis.conf). CONFIG SET으로 바꾼 값은 CONFIG "
         "REWRITE를 해야 남습니다; \"\"면 파일 없음"},
    [STORE_ENABLE_DEBUG] = {"enable-debug-command", UNIT_CHOICE, 0, 0, "yes", "yes|local|no", false,
                            "no: DEBUG is refused, as in a Redis that nobody set up for tests",
                            "no면 DEBUG를 거절합니다; 실제 Redis의 기본값은 no"},
    [STORE_CLUSTER_ENABLED] = {"cluster-enabled", UNIT_BOOLEAN, 0, 1, "no", NULL, false,
                               "a node of Redis Cluster; `cluster create` joins several",
                               "Redis Cluster 노드로 켭니다; `cluster create`로 묶습니다"},
    [STORE_CLUSTER_NODE_TIMEOUT] = {"cluster-node-timeout", UNIT_MS, 1, 1000000000, "15000", NULL,
                                    true, "silence after which a node takes another one for down",
                                    "이만큼 응답이 없는 노드는 다운으로 봅니다"},
    [STORE_CLUSTER_REQUIRE_FULL_COVERAGE] =
        {"cluster-require-full-coverage", UNIT_BOOLEAN, 0, 1, "yes", NULL, true,
         "yes: when a slot has no node, all nodes refuse requests; no: only that slot is gone",
         "yes면 맡은 노드가 없는 슬롯이 하나라도 있을 때 모두 거절; no면 그 슬롯만 안 됩니다"},
    [STORE_CLUSTER_REPLICA_NO_FAILOVER] = {"cluster-replica-no-failover", UNIT_BOOLEAN, 0, 1, "no",
                                           NULL, true,
                                           "yes: this replica never takes over by itself",
                                           "yes면 이 레플리카는 스스로 승격하지 않습니다"},
    [STORE_CLUSTER_ALLOW_READS_WHEN_DOWN] = {"cluster-allow-reads-when-down", UNIT_BOOLEAN, 0, 1,
                                             "no", NULL, true,
                                             "yes: reads are answered while the cluster is down",
                                             "yes면 클러스터가 멈춘 동안에도 읽기에 답합니다"},
    [STORE_SLOWLOG_SLOWER_THAN] = {"slowlog-log-slower-than", UNIT_COUNT, 0, 1000000000000, "10000",
                                   "-1=max", true,
                                   "microseconds after which SLOWLOG keeps a command; -1 is off",
                                   "이만큼(마이크로초) 걸린 명령을 SLOWLOG에 남깁니다; -1은 끔"},
    [STORE_SLOWLOG_MAX_LEN] = {"slowlog-max-len", UNIT_COUNT, 0, 100000, "128", NULL, true,
                               "how many commands SLOWLOG keeps", "SLOWLOG에 남기는 명령 수"},
    [STORE_LATENCY_THRESHOLD] = {"latency-monitor-threshold", UNIT_COUNT, 0, 1000000000, "0", NULL,
                                 true,
                                 "milliseconds after which LATENCY keeps what held it up; 0 is off",
                                 "이만큼(밀리초) 멈추게 한 일을 LATENCY에 남깁니다; 0은 끔"},
    [STORE_NOTIFY] = {"notify-keyspace-events", UNIT_TEXT, 0, 0, "", NULL, true,
                      "what happens to keys is published: KEA all, Ex what expired; \"\": nothing",
                      "키에 생긴 일을 발행합니다. KEA는 모두, Ex는 만료만, \"\"면 끔"},
    [STORE_HASH_MAX_LISTPACK_ENTRIES] =
        {"hash-max-listpack-entries", UNIT_COUNT, 0, UINT32_MAX, "512", NULL, true,
         "hashes with more fields take more memory, and are found faster",
         "필드가 이보다 많은 해시는 메모리를 더 쓰고 빨리 찾습니다"},
    [STORE_HASH_MAX_LISTPACK_VALUE] = {"hash-max-listpack-value", UNIT_COUNT, 0, UINT32_MAX, "64",
                                       NULL, true, "the same for a longer field or value, in bytes",
                                       "필드나 값이 이보다 길어도 같습니다(바이트)"},
    [STORE_SET_MAX_INTSET_ENTRIES] = {"set-max-intset-entries", UNIT_COUNT, 0, UINT32_MAX, "512",
                                      NULL, true,
                                      "sets of more integers than this take more memory",
                                      "정수가 이보다 많은 세트는 메모리를 더 씁니다"},
    [STORE_ZSET_MAX_LISTPACK_ENTRIES] = {"zset-max-listpack-entries", UNIT_COUNT, 0, UINT32_MAX,
                                         "128", NULL, true,
                                         "sorted sets with more members take more memory",
                                         "멤버가 이보다 많은 정렬된 세트는 메모리를 더 씁니다"},
    [STORE_ZSET_MAX_LISTPACK_VALUE] = {"zset-max-listpack-value", UNIT_COUNT, 0, UINT32_MAX, "64",
                                       NULL, true, "the same for a longer member, in bytes",
                                       "멤버가 이보다 길어도 같습니다(바이트)"},
    [STORE_STREAM_NODE_MAX_BYTES] = {"stream-node-max-bytes", UNIT_COUNT, 0, UINT32_MAX, "4096",
                                     NULL, true, "bytes in a node of a stream; 0: no limit",
                                     "스트림 노드 하나의 바이트 수. 0이면 제한 없음"},
    [STORE_STREAM_NODE_MAX_ENTRIES] = {"stream-node-max-entries", UNIT_COUNT, 0, UINT32_MAX, "100",
                                       NULL, true, "entries in a node: ~ trims whole nodes",
                                       "노드 하나의 항목 수. ~는 노드 단위로 자릅니다"},
    [STORE_LFU_LOG_FACTOR] = {"lfu-log-factor", UNIT_COUNT, 0, INT32_MAX, "10", NULL, true,
                              "lfu: the higher, the more uses it takes to raise a key's counter",
                              "lfu: 클수록 키의 사용 횟수 카운터가 천천히 오릅니다"},
    [STORE_LFU_DECAY_TIME] = {"lfu-decay-time", UNIT_COUNT, 0, INT32_MAX, "1", NULL, true,
                              "lfu: minutes without use that lower the counter by 1; 0 is never",
                              "lfu: 이만큼(분) 안 쓰면 카운터가 1 내려갑니다; 0이면 안 내려갑니다"},
    [STORE_PORT] = {"port", UNIT_COUNT, 0, UINT16_MAX, "6379", NULL, true,
                    "where it listens; 0 is nowhere", "요청을 받는 포트. 0이면 받지 않습니다"},
    RESTART_PARAMETER_ROWS(STORE_PARAMETERS),
};
_Static_assert(sizeof store_parameters / sizeof store_parameters[0] ==
                   STORE_PARAMETERS + RESTART_PARAMETERS,
               "a row for each parameter");

/* The aliases of config.c of 7.0.15. */
const struct old_name store_old_names[] = {
    {"cluster-slave-no-failover", STORE_CLUSTER_REPLICA_NO_FAILOVER},
    {"hash-max-ziplist-entries", STORE_HASH_MAX_LISTPACK_ENTRIES},
    {"hash-max-ziplist-value", STORE_HASH_MAX_LISTPACK_VALUE},
    {"min-slaves-max-lag", STORE_MIN_REPLICAS_MAX_LAG},
    {"min-slaves-to-write", STORE_MIN_REPLICAS_TO_WRITE},
    {"repl-ping-slave-period", STORE_REPL_PING_REPLICA_PERIOD},
    {"slave-priority", STORE_REPLICA_PRIORITY},
    {"slave-serve-stale-data", STORE_REPLICA_SERVE_STALE_DATA},
    {"slaveof", STORE_REPLICAOF},
    {"zset-max-ziplist-entries", STORE_ZSET_MAX_LISTPACK_ENTRIES},
    {"zset-max-ziplist-value", STORE_ZSET_MAX_LISTPACK_VALUE},
    {NULL, 0}};

void store_changed(struct world *world, uint32_t id, unsigned parameter)
{
    if (parameter == STORE_REPLICAOF) {
        repl_follow(world, id);
        return;
    }
    if (parameter == STORE_MAXMEMORY)
        evict_lowered(world, id);
    if (parameter != STORE_APPENDONLY)
        return;
    if (parameter_get(world, id, STORE_APPENDONLY) != 0)
        aof_start(world, id);
    else
        aof_stop(world, id);
}
