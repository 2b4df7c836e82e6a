- en: >-
    database connection pool, DB pool size, how big, HikariCP, Hikari, maximumPoolSize, Connection is not available,
    request timed out after 30000ms, pool exhausted, waiting for a connection, too many connections, max_connections,
    leak, external API call inside a transaction, holds the connection, OSIV, open-in-view,
    threads hang while the database is idle, ALTER TABLE, getConnection waits, Too many connections,
    how big should the pool be, maximum-pool-size, minimumIdle, connectionTimeout, JDBC,
    only 10 DB connections for 200 threads, bigger pool, increase the pool, pending, SQLTransientConnectionException,
    how many database connections to keep open, database sessions, wait for a turn, one slow query blocks every page,
    more connections got slower, REQUIRES_NEW, transaction propagation
  ko: >-
    커넥션 풀, 커넥션풀, 풀 사이즈, 풀 크기, 몇 개가 적당, 히카리, 고갈, 부족, 커넥션을 못 얻어, 커넥션 대기, 누수,
    트랜잭션 안에서 외부 API 호출, 물고 있어, 점유, DB는 한가한데, 디비 커넥션, getConnection 대기, DB CPU는 여유,
    풀을 늘렸는데, 풀 늘리면, 풀이 꽉 차, 기본값 10개, 커넥션 개수, 데이터베이스 연결 수, DB 연결을 미리 열어,
    DB 연결 늘려야, 트랜잭션 전파
  terms: Little's law, connection pool, connection leak, OSIV, lock, REQUIRES_NEW, schema change
  related: bottleneck, transaction, slow query, database

- faq: pool-exhausted
  symptoms: |
    Connection is not available, request timed out
    Unable to acquire JDBC Connection
    Failed to obtain JDBC Connection
    Apparent connection leak detected
    Connection leak detection triggered

- symptoms: |
    Lock wait timeout exceeded
    1040 * Too many connections
    SQLNonTransientConnectionException * Too many connections
    sorry, too many clients already
