/* The rows that client, server and worker share in their tables of parameters and metrics. */
#ifndef SIM_POOL_POOL_ROWS_H
#define SIM_POOL_POOL_ROWS_H

#include "sim/pool/pool.h"

#define POOL_YEAR_MS   (365 * 86400 * 1000ull)
#define POOL_SIZE_MOST 100000
#define POOL_IDLE_ALL  UINT64_MAX /* minimumIdle is maximumPoolSize */

/* clang-format off */
/* POOL_PARAMETERS rows from the place `first` on. */
#define POOL_PARAMETER_ROWS(first) \
    [(first) + POOL_RULES] = {"pool", UNIT_CHOICE, 0, 0, "hikari", "hikari|plain|no", true, \
        "connections to a database: HikariCP; plain keeps them and does not test them; no opens " \
        "one for each request", \
        "DB 커넥션 풀: hikari는 HikariCP, plain은 검사 없이 재사용, no는 요청마다 새로 연결합니다"}, \
    [(first) + POOL_MAXIMUM_SIZE] = {"maximumPoolSize", UNIT_COUNT, 1, POOL_SIZE_MOST, "10", NULL, \
        true, "connections to each database at most", "DB 하나에 맺는 커넥션 수의 상한"}, \
    [(first) + POOL_MINIMUM_IDLE] = {"minimumIdle", UNIT_COUNT, 0, POOL_SIZE_MOST, "all", \
        "all=max", true, "idle connections that the pool keeps ready; all: maximumPoolSize", \
        "풀이 미리 준비해 두는 유휴 커넥션 수; all이면 maximumPoolSize와 같습니다"}, \
    [(first) + POOL_CONNECTION_TIMEOUT] = {"connectionTimeout", UNIT_MS, 0, POOL_YEAR_MS, "30s", \
        NULL, true, "how long a caller waits for a connection of the pool; 0: for ever", \
        "풀에서 커넥션을 기다리는 시간; 0이면 끝없이 기다립니다"}, \
    [(first) + POOL_IDLE_TIMEOUT] = {"idleTimeout", UNIT_MS, 0, POOL_YEAR_MS, "10min", NULL, true, \
        "connections beyond minimumIdle are closed after so long without use; 0: never", \
        "minimumIdle을 넘는 커넥션은 이만큼 쓰지 않으면 닫습니다; 0이면 닫지 않습니다"}, \
    [(first) + POOL_MAX_LIFETIME] = {"maxLifetime", UNIT_MS, 0, POOL_YEAR_MS, "30min", NULL, true, \
        "a connection of this age is replaced as soon as it is idle; 0: never", \
        "이만큼 오래된 커넥션은 반납되는 대로 교체합니다; 0이면 교체하지 않습니다"}, \
    [(first) + POOL_KEEPALIVE_TIME] = {"keepaliveTime", UNIT_MS, 0, POOL_YEAR_MS, "0", NULL, true, \
        "the pool tests each idle connection this often; 0: never", \
        "유휴 커넥션을 검사하는 간격; 0이면 검사하지 않습니다"}, \
    [(first) + POOL_VALIDATION_TIMEOUT] = {"validationTimeout", UNIT_MS, 250, POOL_YEAR_MS, "5s", \
        NULL, true, "how long the test of a connection may take", \
        "커넥션 검사의 응답을 기다리는 시간"}, \
    [(first) + POOL_LEAK_THRESHOLD] = {"leakDetectionThreshold", UNIT_MS, 0, POOL_YEAR_MS, "0", \
        NULL, true, "logs a warning when a connection is out for so long; 0: never", \
        "커넥션이 이만큼 반납되지 않으면 경고 로그를 남깁니다; 0이면 남기지 않습니다"}, \
    [(first) + POOL_SOCKET_TIMEOUT] = {"socketTimeout", UNIT_MS, 0, POOL_YEAR_MS, "0", NULL, true, \
        "how long the driver waits for an answer of the database; 0: for ever", \
        "드라이버가 DB의 응답을 기다리는 시간; 0이면 끝없이 기다립니다"}, \
    [(first) + POOL_LEAK] = {"connection_leak", UNIT_PERCENT, 0, 100 * PERCENT_ONE, "0%", NULL, \
        true, "share of requests that never give their connection back", \
        "커넥션을 끝내 반납하지 않는 요청의 비율"}, \
    [(first) + POOL_TABLE] = {"table", UNIT_TEXT, 0, 0, "data", NULL, true, \
        "the table that its statements read and write", "쿼리가 읽고 쓰는 테이블"}, \
    [(first) + POOL_QUERY_TIME] = {"query_time", UNIT_DURATION, 0, POOL_YEAR_MS * MS_NS, "0ms", \
        NULL, true, "time of a statement besides its CPU; it holds the connection", \
        "쿼리 하나가 CPU 외에 쓰는 시간; 그동안 커넥션을 잡고 있습니다"}, \
    [(first) + POOL_IN_TRANSACTION] = {"in_transaction", UNIT_DURATION, 0, POOL_YEAR_MS * MS_NS, \
        "0ms", NULL, true, \
        "what the program does after its first statement; it holds the connection and the row", \
        "첫 쿼리 뒤에 앱이 다른 일을 하는 시간; 그동안 커넥션과 행 락을 잡고 있습니다"}, \
    [(first) + POOL_AUTOCOMMIT] = {"autocommit", UNIT_BOOLEAN, 0, 1, "yes", NULL, true, \
        "no: a single statement needs a COMMIT, too", "no면 쿼리가 하나여도 COMMIT을 따로 보냅니다"}, \
    [(first) + POOL_SYNCHRONOUS_COMMIT] = {"synchronous_commit", UNIT_CHOICE, 0, 0, "default", \
        "default|off|local|remote_write|on|remote_apply", true, \
        "PostgreSQL: what its own commits wait for; default: as the database is set", \
        "PostgreSQL에서 이 앱의 커밋이 기다리는 범위; default면 DB의 설정을 따릅니다"}, \
    [(first) + POOL_READ_FROM] = {"read_from", UNIT_TEXT, 0, 0, "", NULL, true, \
        "standbys that get its selects in turn; a part that only writes reads each row back there", \
        "select를 번갈아 보낼 스탠바이; 쓰기만 하는 앱은 쓴 행을 여기서 바로 다시 읽습니다"}

/* The row of a server and of a worker; a client has one of its own. */
#define POOL_CONNECT_TIMEOUT_ROW \
    {"connect_timeout", UNIT_DURATION, 0, POOL_YEAR_MS * MS_NS, "10s", NULL, true, \
     "how long a connection to a database may take to be made; 0s: no limit", \
     "DB에 연결을 맺는 데 기다리는 시간; 0s면 제한이 없습니다"}

#define POOL_METRICS 9
#define POOL_METRIC_ROWS \
    {"pool_active", UNIT_COUNT, METRIC_GAUGE, offsetof(struct pools, active), NULL, \
     "connections to a database that are in use", "사용 중인 DB 커넥션"}, \
    {"pool_idle", UNIT_COUNT, METRIC_GAUGE, offsetof(struct pools, idle), NULL, \
     "connections to a database that are idle", "유휴 DB 커넥션"}, \
    {"pool_pending", UNIT_COUNT, METRIC_GAUGE, offsetof(struct pools, pending), NULL, \
     "callers that wait for a connection (hikaricp_connections_pending)", \
     "커넥션을 기다리는 요청 (hikaricp_connections_pending)"}, \
    {"pool_timeouts", UNIT_COUNT, METRIC_COUNTER, offsetof(struct pools, timeouts), NULL, \
     "callers that got \"Connection is not available\"", \
     "\"Connection is not available\" 오류를 받은 요청"}, \
    {"sql_errors", UNIT_COUNT, METRIC_COUNTER, offsetof(struct pools, sql_errors), NULL, \
     "error answers of a database; report errors lists them", \
     "DB의 오류 응답; report errors로 목록을 봅니다"}, \
    {"deadlocks", UNIT_COUNT, METRIC_COUNTER, offsetof(struct pools, deadlocks), NULL, \
     "transactions that a deadlock ended (40P01, 1213)", "데드락으로 취소된 트랜잭션 (40P01, 1213)"}, \
    {"lock_timeouts", UNIT_COUNT, METRIC_COUNTER, offsetof(struct pools, lock_timeouts), NULL, \
     "statements that waited too long for a lock (55P03, 1205)", \
     "락 대기 시간이 초과된 쿼리 (55P03, 1205)"}, \
    {"stale", UNIT_COUNT, METRIC_COUNTER, offsetof(struct pools, stale), NULL, \
     "selects that did not show a write for which it had got an OK", \
     "OK를 받은 자기 쓰기가 보이지 않은 select"}, \
    {"pool_active_mean", UNIT_FACTOR, METRIC_GAUGE, 0, pools_read_active_mean, \
     "database connections in use, averaged over the last 10 s", \
     "사용 중인 DB 커넥션 수의 최근 10초 평균"}
/* clang-format on */

#endif
