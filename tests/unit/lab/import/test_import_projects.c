/* Projects become worlds with the values that Compose, Spring Boot and Kubernetes would use. */
#include "tests/unit/fixtures/import_fixture.h"

#define APP     "services:\n  app:\n    build: .\n    ports: ['80:8080']\n"
#define MYSQL   "    depends_on: [db]\n  db: {image: 'mysql:8.0'}\n"
#define CONFIG  "src/main/resources/application"
#define THREADS "server.tomcat.threads.max"
#define IMPORT  "$O import . --with-client"
#define DEPLOYMENT                                                                                 \
    "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: api}\nspec:\n  replicas: 2\n"         \
    "  template:\n    metadata: {labels: {app: api}}\n    spec:\n      containers:\n"              \
    "      - image: shop/api\n"

struct example {
    const char *name;
    const char *files[6]; /* Each name is followed by the file's text. */
    const char *command;
    const char
        *expected; /* Parts of the output, separated by `|`.  A `!` means that it is absent. */
    int status;
};

static struct example examples[] = {
    {"gunicorn has one worker",
     {"compose.yaml", APP "    command: gunicorn shop.wsgi\n"},
     IMPORT,
     "maxThreads=1 |# Assumed: service=1ms",
     0},
    {"control characters in comments",
     {"compose\a.yaml", APP "    \"k\\x9b\\x7f\": 1\n"},
     IMPORT,
     "from compose?.yaml|k???|!\a|!\x9b|!\x7f",
     0},
    {"control characters in a file name in an error",
     {"compose\033[2J\n.yaml", "services: ["},
     IMPORT,
     "compose?[2J?.yaml:2:1:",
     2},
    {"a line break in a profile in an error",
     {"compose.yaml", APP "    profiles: [\"a\\r\\nb\"]\n"},
     IMPORT,
     "--profile a??b",
     2},
    {"a password that looks like an alias",
     {CONFIG ".yml", "spring.datasource.password: *hunter2\n"},
     IMPORT,
     "application.yml:1:29:|!hunter2",
     2},
    {"a Redis password with a blank",
     {"compose.yaml",
      "services:\n  r: {image: redis, command: redis-server --requirepass my hunter2}\n"},
     IMPORT,
     "requirepass VALUE|!hunter2",
     2},
    {"a Redis password that looks like a comment",
     {"redis.conf", "requirepass my #hunter2\n"},
     "$O import redis.conf",
     "redis.conf:1:|!hunter2",
     2},
    {"too many modules",
     {"compose.yaml", APP},
     "for i in $(seq 501); do echo m$i/src/main; done > list && xargs mkdir -p < list && "
     "for m in $(cat list); do : > $m/A.java; done && " IMPORT,
     "Only the first 500 modules",
     0},
    {"a host with a final dot",
     {"compose.yaml", APP MYSQL, CONFIG ".yml", "spring.datasource.url: jdbc:mysql://db./shop\n"},
     IMPORT,
     "calls=db |!add mysql mysql",
     0},
    {"a hand-bound DataSource",
     {CONFIG ".yml", "spring.datasource:\n  hikari.maximum-pool-size: 8\n  write: {jdbc-url: "
                     "'jdbc:mysql://db/a', connection-timeout: 700}\n"},
     IMPORT,
     "connectionTimeout=700|!maximumPoolSize=8",
     0},
    {"Redisson's timeout beside Lettuce",
     {CONFIG ".yml", "spring.data.redis.host: r\n", "src/main/A.java",
      "RedisTemplate t; new LettuceConnectionFactory(c);\nc.setTimeout(3000); "
      "Redisson.create(c);\n"},
     IMPORT,
     "calls_timeout=1min|!retryAttempts",
     0},
    {"Redisson's default retries",
     {CONFIG ".yml", "spring.data.redis.host: r\n", "src/main/A.java", "RedissonClient c;\n"},
     IMPORT,
     "retryAttempts=4 calls_timeout=3s",
     0},
    {"Redisson's retries in the code",
     {CONFIG ".yml", "spring.data.redis.host: r\n", "src/main/A.java",
      "RedissonClient c; server.setRetryAttempts(1);\n"},
     IMPORT,
     "retryAttempts=1 ",
     0},
    {"Redisson's retries in its file",
     {CONFIG ".yml", "spring.data.redis.host: r\nspring.redis.redisson.file: classpath:r.yml\n",
      "src/main/resources/r.yml", "singleServerConfig.retryAttempts: 2\n", "src/main/A.java",
      "RedissonClient c;\n"},
     IMPORT,
     "retryAttempts=2 ",
     0},
    {"a Redisson file that nothing loads",
     {CONFIG ".yml", "spring.data.redis: {host: r, redisson.config: 'classpath:r.yml'}\n",
      "src/main/resources/r.yml", "singleServerConfig.timeout: 7000\n"},
     IMPORT,
     "calls_timeout=1min",
     0},
    {"a shared module and an admin app",
     {"lib/src/main/A.java", "RedisTemplate t;\n"},
     "for m in admin shop; do mkdir -p $m/src/main; : > $m/src/main/application.yml; : > "
     "$m/src/main/App.java; echo \"spring "
     "project(':lib')\" > $m/build.gradle; done; " IMPORT,
     "admin uses redis. The only|(lib/src/main/A.java:1)|to=shop op=http rate=200/s",
     0},
    {"an assumed publisher",
     {"compose.yaml", "services:\n  k: {image: apache/kafka}\n  init: {image: apache/kafka, "
                      "command: 'kafka-topics.sh --bootstrap-server k:9092'}\n"},
     IMPORT,
     "add client publisher |The client publisher is not in the files|!add kafka init",
     0},
    {"HTTP clients of the project's own apps",
     {"pay/src/main/App.java", "RestClient c;\n@Value(\"${client.shop.url}\")\n",
      "shop/src/main/App.java", "RestClient c;\n"},
     "touch pay/src/main/application.yml shop/src/main/application.yml; " IMPORT,
     "calls=shop |shop calls HTTP services that|!pay calls HTTP",
     0},
    {"Zuul with Ribbon",
     {"gate/src/main/application.yml", "ribbon.ReadTimeout: 7000\nzuul.routes.a.serviceId: shop\n"},
     "mkdir -p shop/src/main; for m in gate shop; do : > $m/src/main/App.java; done; echo spring "
     "zuul > gate/build.gradle; echo spring > shop/build.gradle; " IMPORT,
     "calls_timeout=7s",
     0},
    {"sessions and @Cacheable in one Redis",
     {CONFIG ".yml", "spring: {data.redis.host: r, session.store-type: redis}\n", "src/main/A.java",
      "@Cacheable\n"},
     IMPORT,
     "calls=redis |sessions=redis",
     0},
    {"a database without a caller",
     {"compose.yaml", APP "  db: {image: mysql}\n"},
     "$O review --cpu 20ms --load 5/s --json",
     "No caller of db|set X calls=db",
     0},
    {"a CPU limit",
     {"compose.yaml", APP "    deploy: {resources: {limits: {cpus: '0.25'}}}\n"},
     "$O import compose.yaml",
     "cores=1 cpu-speed=25%",
     0},
    {"application.yml",
     {"compose.yaml", APP MYSQL, CONFIG ".yml",
      "spring.datasource:\n  url: jdbc:mysql://db/shop?socketTimeout=4000\n  hikari: "
      "{maximum-pool-size: 2, connection-timeout: 3000}\nserver.shutdown: graceful\n" THREADS
      ": 50\n"},
     IMPORT,
     "maximumPoolSize=2 |connectionTimeout=3000 |socketTimeout=4000ms|maxThreads=50 "
     "|shutdown=graceful",
     0},
    {"an external database",
     {"compose.yaml", APP
      "    environment:\n      SPRING_DATASOURCE_URL: jdbc:mysql://u:hunter2@db.example.com/shop\n "
      "     SPRING_DATASOURCE_HIKARI_MAXIMUM_POOL_SIZE: 30\n"},
     IMPORT,
     "add mysql |calls=mysql |maximumPoolSize=30|!hunter2",
     0},
    {"one host",
     {"compose.yaml", APP MYSQL},
     "$O import compose.yaml --one-host",
     "app on docker-host|db on docker-host",
     0},
    {"an absolute mount",
     {"front.conf", "server { location / { proxy_pass http://app; } }\n", "config",
      APP "  front:\n    image: nginx\n    volumes:\n    - {type: bind, source: HERE/front.conf, "
          "target: /etc/nginx/conf.d/a.conf}\n"},
     "sed \"s,HERE,$PWD,\" config | $O import -",
     "add balancer front on front-host to=app ",
     0},
    {"loopback",
     {"a.conf", "upstream a { server 127.0.0.1:81; server 127.0.0.1:82; }\nserver { location / { "
                "proxy_pass http://a; } }\n"},
     "$O import a.conf",
     "server a on nginx-1|server a-2 on nginx-1",
     0},
    {"sessions in Redis",
     {"compose.yaml",
      APP "    environment: [SPRING_DATA_REDIS_HOST=redis, SPRING_SESSION_STORE_TYPE=redis, "
          "SPRING_DATA_REDIS_TIMEOUT=2000ms]\n" MYSQL
          "  redis: {image: redis, command: --maxmemory-policy allkeys-lru}\n"},
     IMPORT,
     "sessions=redis|calls_timeout=2s|calls_op=update",
     0},
    {"a mail tool is not the entry point",
     {"compose.yaml", "services:\n  mail: {image: maildev/maildev, ports: ['1080:1080']}\n  api: "
                      "{build: ., ports: ['3000:3000']}\n"},
     IMPORT,
     "to=api |!to=mail",
     0},
    {"gateway routes",
     {"compose.yaml", APP "  a: {image: shop/a}\n  b: {image: shop/b}\n", CONFIG ".yml",
      "spring.cloud.gateway.routes:\n- {id: a, uri: 'http://a:80'}\n- {id: b, uri: "
      "'http://b:80'}\n"},
     IMPORT,
     "route to-a \"call a\"|route=to-a:50%,to-b:50%",
     0},
    {"include",
     {"compose.yaml", "include: [db.yaml]\nservices:\n  db: {shm_size: 1g}\n", "db.yaml",
      "services:\n  db: {image: postgres, command: postgres -c max_connections=30}\n"},
     "$O import compose.yaml",
     "add postgres db on db-host max_connections=30",
     0},
    {"an override file",
     {"compose.yaml", APP MYSQL, "compose.override.yaml",
      "services:\n  db: {command: --max-connections=19}\n"},
     IMPORT,
     "add mysql db|max_connections=19",
     0},
    {"several files",
     {"a.yml", APP MYSQL, "b.yml", "services:\n  db: {command: --max-connections=19}\n"},
     "$O import -f a.yml -f b.yml",
     "add mysql db|max_connections=19",
     0},
    {"Compose profiles, documents and .env",
     {"compose.yaml",
      "services:\n  a: {image: redis, profiles: [a], command: '--appendonly ${AOF:-no}'}\n  b: "
      "{image: redis, profiles: [b]}\n---\nservices:\n  db: {image: postgres}\n",
      ".env", "COMPOSE_PROFILES=a\nAOF: yes\n"},
     "$O import compose.yaml",
     "add store a on a-host appendonly=yes|!add store b|add postgres db",
     0},
    {"a required variable",
     {"compose.yaml", APP "    mem_limit: ${SHOP_MEM:?set it}\n"},
     "$O import compose.yaml",
     "required variable SHOP_MEM",
     2},
    {"an nginx include",
     {"a.conf",
      "server {\n include /etc/nginx/conf.d/url.inc;\n location / { proxy_pass $url; }\n}\n",
      "url.inc", "set $url http://blue:8080;\n"},
     "$O import a.conf",
     "add balancer|to=blue ",
     0},
    {"PgBouncer",
     {"p.ini", "[databases]\nshop = host=db\n[pgbouncer]\npool_mode = transaction\nmax_client_conn "
               "= 500\ndefault_pool_size = 25\n"},
     "$O import p.ini",
     "add postgres db|pool_mode=transaction default_pool_size=25 max_client_conn=500",
     0},
    {"tmpfs",
     {"compose.yaml", "services:\n  db: {image: mysql, tmpfs: [/var/lib/mysql]}\n"},
     IMPORT,
     "storage=ephemeral",
     0},
    {"a test database",
     {"compose.yaml",
      APP "    environment: [SPRING_DATASOURCE_URL=jdbc:mysql://db/shop]\n    depends_on: [db, "
          "db-test]\n  db: {image: mysql}\n  db-test: {image: mysql}\n"},
     IMPORT,
     "calls=db ",
     0},
    {"the heap in a Dockerfile",
     {"compose.yaml", APP "    mem_limit: 1g\n", "Dockerfile",
      "FROM eclipse-temurin:21\nENTRYPOINT [\"java\", \"-Xmx768m\", \"-jar\", \"a.jar\"]\n"},
     IMPORT,
     "heap=768MiB",
     0},
    {"Spring's own services key",
     {"application.yml",
      "services:\n  payments: {url: 'http://payments'}\nspring:\n  application: {name: shop}\n"},
     "$O import application.yml",
     "stack=tomcat|!add server payments",
     0},
    {"RabbitMQ gets a consumer",
     {"compose.yaml", APP "    environment: [SPRING_RABBITMQ_HOST=mq]\n  mq: {image: rabbitmq}\n"},
     IMPORT,
     "publish=mq|from=mq",
     0},
    {"a Spring profile's file",
     {"compose.yaml", APP "    environment: [SPRING_PROFILES_ACTIVE=live]\n", CONFIG ".yml",
      THREADS ": 5\n", CONFIG "-live.yml", THREADS ": 6\n"},
     IMPORT,
     "maxThreads=6 ",
     0},
    {"a Spring profile's document",
     {CONFIG ".yml", THREADS ": 5\n---\nspring.config.activate.on-profile: a\n" THREADS
                             ": 6\n---\nspring.config.activate.on-profile: b\n" THREADS ": 7\n"},
     IMPORT " --profile a",
     "maxThreads=6",
     0},
    {"the environment wins",
     {"compose.yaml", APP "    environment: [SERVER_TOMCAT_THREADS_MAX=8]\n", CONFIG ".yml",
      THREADS ": 5\n"},
     IMPORT,
     "maxThreads=8 ",
     0},
    {"placeholders and relaxed spelling",
     {"compose.yaml", APP "    environment: [POOL=7]\n" MYSQL, CONFIG ".yml",
      THREADS ": ${UNSET:${base}}\nbase: 9\nspring.datasource:\n  url: jdbc:mysql://db/shop\n  "
              "hikari:\n    maximumPoolSize: ${POOL:3}\n    connection_timeout: 900\n"},
     IMPORT,
     "maxThreads=9 |maximumPoolSize=7 |connectionTimeout=900 ",
     0},
    {"a circular placeholder",
     {CONFIG ".yml", THREADS ": ${a}\na: ${a}${a}\n"},
     IMPORT,
     "add server|!maxThreads=",
     0},
    {"properties win over YAML",
     {CONFIG ".yml", THREADS ": 5\n", CONFIG ".properties",
      "! A comment\n" THREADS " : 1\\\n  2\n"},
     IMPORT,
     "maxThreads=12",
     0},
    {"a Deployment",
     {"k.yaml", DEPLOYMENT "        resources: {limits: {cpu: 500m, memory: 1Gi}}\n        "
                           "livenessProbe: {httpGet: {path: /actuator/health}}\n"},
     "$O import k.yaml",
     "replicas=2|cpu-speed=50%|1GiB|livenessProbe=/actuator/health",
     0},
    {"ConfigMap, HPA and Service",
     {"k.yaml",
      DEPLOYMENT "        envFrom: [{configMapRef: {name: c}}]\n---\nkind: ConfigMap\nmetadata: "
                 "{name: c}\ndata: {SERVER_TOMCAT_THREADS_MAX: '11', SPRING_REDIS_HOST: "
                 "cache}\n---\nkind: Service\nmetadata: {name: web}\nspec: {selector: {app: "
                 "api}}\n---\nkind: HorizontalPodAutoscaler\nmetadata: {name: h}\nspec: "
                 "{scaleTargetRef: {name: api}, minReplicas: 3, maxReplicas: 6}\n"},
     IMPORT,
     "maxThreads=11 |add store |add balancer | replicas=3|minReplicas=3 maxReplicas=6",
     0},
    {"links out of the folder",
     {"compose.yaml", APP "    env_file: a.env\n", "../out",
      THREADS "=13\nSERVER_TOMCAT_THREADS_MAX=13\n"},
     "ln -s ../out a.env && ln -s \"$PWD/../out\" " CONFIG ".properties && " IMPORT,
     "add server app|!maxThreads=13",
     0},
    {"a large file",
     {"compose.yaml", APP},
     "head -c 1048577 /dev/zero >big.yml && " IMPORT,
     "big.yml is larger than 1 MiB",
     0},
    {"too many workloads",
     {"one", DEPLOYMENT "---\n"},
     "for i in $(seq 101); do sed s/api/a$i/ one; done >k.yaml; $O import k.yaml",
     "100|!add server",
     2},
    {"an alias as a key",
     {"compose.yaml", "x: &a b\nservices:\n  *a : c\n  d: e\n"},
     "$O import compose.yaml",
     "compose.yaml:3:3: ",
     2},
    {"an empty folder", {NULL}, "$O spof .", "!SPOF", 2},
    {"an unknown file",
     {"puma.rb", "workers 2\nthreads 5, 5\n"},
     "$O import puma.rb",
     "!usage: NAME|!add store",
     2},
    {"a producer's buffer does not hide Kafka",
     {"compose.yaml", APP "    environment: [SPRING_KAFKA_BOOTSTRAP_SERVERS=kafka:9092]\n  kafka: "
                          "{image: apache/kafka}\n"},
     "$O spof compose.yaml --settle 1s --set visitors.rate=2/s",
     "2 single points of failure|app needs it to deliver messages|  - service=1ms",
     0},
    {"spof names assumptions in JSON",
     {"compose.yaml", APP},
     "$O spof . --json --settle 1s --set visitors.rate=1/s",
     "\"assumptions\"|\"service=1ms",
     0},
    {"limit reads a project",
     {"compose.yaml", APP "    command: gunicorn shop\n", "outage.lab", "set app service=40ms\n"},
     "$O limit . --seeds 1 --walls 0 --set visitors.rate=2/s",
     "The limit is|outage import . --with-client --one-host|  - cores=2|!service=1ms",
     0},
};

static void example_check(void **state)
{
    const struct example *example = *state;
    char line[512];
    assert_int_equal(sh("rm -rf p && mkdir -p p/src/main/resources"), 0);
    for (size_t i = 0; i < 6 && example->files[i]; i += 2) {
        snprintf(line, sizeof line, "mkdir -p \"$(dirname 'p/%s')\"", example->files[i]);
        assert_int_equal(sh(line), 0);
        snprintf(line, sizeof line, "p/%s", example->files[i]);
        write_file(line, example->files[i + 1]);
    }
    snprintf(line, sizeof line, "cd p && %s", example->command);
    if (sh(line) != example->status)
        fail_msg("the status is not %d:\n%s", example->status, output);
    snprintf(line, sizeof line, "%s", example->expected);
    for (char *rest, *part = strtok_r(line, "|", &rest); part; part = strtok_r(NULL, "|", &rest))
        if (part[0] == '!' ? strstr(output, part + 1) != NULL : !strstr(output, part))
            fail_msg("expected `%s` in:\n%s", part, output);
}

static int folder_make(void **unused)
{
    (void)unused;
    return mkdtemp(folder) ? 0 : -1;
}

static int folder_remove(void **unused)
{
    (void)unused;
    return sh("rm -rf p out && rmdir \"$PWD\"");
}

int main(void)
{
    struct CMUnitTest tests[sizeof examples / sizeof *examples];
    for (size_t i = 0; i < sizeof tests / sizeof *tests; i++)
        tests[i] = (struct CMUnitTest){
            .name = examples[i].name, .test_func = example_check, .initial_state = &examples[i]};
    return cmocka_run_group_tests(tests, folder_make, folder_remove);
}
