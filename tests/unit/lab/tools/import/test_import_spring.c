/*
 * Tests that an imported Spring app gets the defaults and properties of its clients and listeners.
 */
/* Tier: first, import, smoke. */
#include "tests/unit/fixtures/example_fixture.h"

static struct example examples[] = {
    {"Lettuce is the default, and its pool is ignored",
     {CONFIG_YML, "spring.data.redis: {host: r, lettuce.pool.max-active: 8}\n", "src/main/A.java",
      "RedisTemplate t;\n"},
     IMPORT,
     "calls=r|stack=tomcat|!redis_client=pool|!calls_connections|!calls_timeout",
     0},
    {"Jedis",
     {CONFIG_YML, "spring.data.redis: {host: r, client-type: jedis}\n", "src/main/A.java",
      "RedisTemplate t;\n"},
     IMPORT,
     "redis_client=pool|!calls_timeout",
     0},
    {"Redisson's starter replaces Lettuce",
     {CONFIG_YML, "spring.data.redis.host: r\n", "build.gradle",
      "implementation 'org.redisson:redisson-spring-boot-starter'\n", "src/main/A.java",
      "RedisTemplate t;\n"},
     IMPORT,
     "redis_client=pool|calls_timeout=3s",
     0},
    {"an unknown timeout in the code is not 60 s",
     {CONFIG_YML, "spring.data.redis.host: r\n", "src/main/A.java",
      "RedisTemplate t; b.commandTimeout(limit);\n"},
     IMPORT,
     " calls_timeout=1s stack=|calls_timeout=1s is assumed",
     0},
    {"read-from",
     {"compose.yaml",
      "services:\n  app:\n    image: shop/app\n    ports: [80]\n    environment:\n      "
      "SPRING_DATA_REDIS_SENTINEL_NODES: s:26379\n      SPRING_DATA_REDIS_LETTUCE_READFROM: "
      "replica-preferred\n  r: {image: redis}\n  s: {image: bitnami/redis-sentinel, environment: "
      "{REDIS_MASTER_HOST: r}}\n"},
     IMPORT,
     "via=s|lettuce.read-from=replica-preferred",
     0},
    {"cluster refresh",
     {"compose.yaml", "services:\n  app:\n    image: shop/app\n    ports: [80]\n    environment:\n "
                      "     SPRING_DATA_REDIS_CLUSTER_NODES: n1:6379\n      "
                      "SPRING_DATA_REDIS_LETTUCE_CLUSTER_REFRESH_PERIOD: 15000\n      "
                      "SPRING_DATA_REDIS_LETTUCE_CLUSTER_REFRESH_ADAPTIVE: \"true\"\n  n1: {image: "
                      "redis, command: redis-server --cluster-enabled yes}\n  n2: {image: redis, "
                      "command: redis-server --cluster-enabled yes}\n  n3: {image: redis, command: "
                      "redis-server --cluster-enabled yes}\n"},
     IMPORT,
     "cluster.refresh.period=15s|cluster.refresh.adaptive=true",
     0},
    {"open-in-view with JPA",
     {CONFIG_YML, "spring.datasource.url: jdbc:mysql://db/a\n", "build.gradle",
      "plugins { id 'org.springframework.boot' }\nimplementation "
      "'spring-boot-starter-web'\nimplementation 'spring-boot-starter-data-jpa'\n"},
     IMPORT,
     "calls=|stack=tomcat|!open-in-view=no",
     0},
    {"open-in-view turned off",
     {CONFIG_YML, "spring.datasource.url: jdbc:mysql://db/a\nspring.jpa.open-in-view: false\n",
      "build.gradle",
      "plugins { id 'org.springframework.boot' }\nimplementation "
      "'spring-boot-starter-web'\nimplementation 'spring-boot-starter-data-jpa'\n"},
     IMPORT,
     "open-in-view=no",
     0},
    {"no open-in-view with JDBC",
     {CONFIG_YML, "spring.datasource.url: jdbc:mysql://db/a\n", "build.gradle",
      "plugins { id 'org.springframework.boot' }\nimplementation "
      "'spring-boot-starter-web'\nimplementation 'spring-boot-starter-jdbc'\n"},
     IMPORT,
     "open-in-view=no",
     0},
    {"no open-in-view with WebFlux",
     {CONFIG_YML, "spring.datasource.url: jdbc:mysql://db/a\n", "build.gradle",
      "plugins { id 'org.springframework.boot' }\nimplementation "
      "'spring-boot-starter-webflux'\nimplementation 'spring-boot-starter-data-jpa'\n"},
     IMPORT,
     "calls=|stack=webflux|!open-in-view",
     0},
    {"a Kafka listener's defaults",
     {"compose.yaml",
      "services:\n  app:\n    image: shop/app\n    depends_on: [q, db]\n    environment:\n      "
      "SPRING_KAFKA_BOOTSTRAP_SERVERS: q:9092\n  q: {image: apache/kafka}\n  db: {image: mysql}\n"},
     IMPORT,
     "add worker app|calls=db|!commit=|!concurrency=|!max-failures=",
     0},
    {"a Kafka listener's properties",
     {"compose.yaml",
      "services:\n  app:\n    image: shop/app\n    depends_on: [q, db]\n    environment:\n      "
      "SPRING_KAFKA_LISTENER_CONCURRENCY: 3\n      SPRING_KAFKA_LISTENER_ACKMODE: record\n      "
      "SPRING_KAFKA_CONSUMER_MAXPOLLRECORDS: 20\n  q: {image: apache/kafka}\n  db: {image: "
      "mysql}\n"},
     IMPORT,
     "commit=after|concurrency=3|max.poll.records=20",
     0},
    {"max.block.ms",
     {CONFIG_YML,
      "spring.kafka: {bootstrap-servers: \"k:9092\", producer.properties.max.block.ms: 900}\n",
      "src/main/A.java", "KafkaTemplate t;\n"},
     IMPORT,
     "max.block.ms=900",
     0},
    {"a RabbitMQ listener's defaults",
     {"compose.yaml",
      "services:\n  app:\n    image: shop/app\n    depends_on: [q, db]\n    environment:\n      "
      "SPRING_RABBITMQ_HOST: q\n  q: {image: rabbitmq}\n  db: {image: mysql}\n"},
     IMPORT,
     "add worker app|calls=db|!default-requeue-rejected=no|!max-failures=",
     0},
    {"a RabbitMQ listener's retries",
     {"compose.yaml", "services:\n  app:\n    image: shop/app\n    depends_on: [q, db]\n    "
                      "environment:\n      SPRING_RABBITMQ_LISTENER_SIMPLE_RETRY_ENABLED: "
                      "\"true\"\n      SPRING_RABBITMQ_LISTENER_SIMPLE_PREFETCH: 5\n"
                      "      SPRING_RABBITMQ_LISTENER_SIMPLE_CONCURRENCY: 4\n  q: {image: "
                      "rabbitmq}\n  db: {image: mysql}\n"},
     IMPORT,
     "max-failures=3|failure-backoff=1s|prefetch=5|concurrency=4|!default-requeue",
     0},
    {"a Kafka consumer without Spring",
     {"compose.yaml", "services:\n  app: {image: node, depends_on: [q, r]}\n"
                      "  q: {image: apache/kafka}\n  r: {image: redis}\n"},
     IMPORT,
     "commit=auto|max-failures=no|redis_client=pool|calls=r calls_timeout=1s",
     0},
    {"a RabbitMQ consumer without Spring",
     {"compose.yaml", "services:\n  app: {image: node, depends_on: [q]}\n  q: {image: rabbitmq}\n"},
     IMPORT,
     "add worker app|modeled as a Spring listener",
     0},
    {"the session store's timeout does not apply to queries",
     {CONFIG_YML, "spring.datasource.url: jdbc:mysql://db/a\nspring.session.store-type: redis\n"
                  "spring.data.redis: {host: r, timeout: 300ms}\n"},
     IMPORT,
     "sessions=|redis_timeout=300ms|!calls_timeout",
     0},
    {"a management port",
     {CONFIG_YML, "spring.application.name: a\nmanagement.server.port: 9090\n"},
     IMPORT,
     "actuator_port=own",
     0},
    {"a management port that is the app's own",
     {CONFIG_YML, "server.port: 9090\nmanagement.server.port: 9090\n"},
     IMPORT,
     "stack=tomcat|!actuator_port",
     0},
    {"a cache lookup precedes the query",
     {CONFIG_YML, "spring.datasource.url: jdbc:mysql://db/a\nspring.data.redis.host: r\n",
      "build.gradle",
      "plugins { id 'org.springframework.boot' }\n'spring-boot-starter-web' 'data-jpa'\n",
      "src/main/A.java", "RedisTemplate t;\n"},
     IMPORT,
     "calls_op=set,update",
     0},
};

int main(void)
{
    struct CMUnitTest tests[sizeof examples / sizeof *examples];
    for (size_t i = 0; i < sizeof tests / sizeof *tests; i++)
        tests[i] = (struct CMUnitTest){
            .name = examples[i].name, .test_func = check_example, .initial_state = &examples[i]};
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
