/*
 * Fuzzes the importer. Each input is imported as it is, and as edits to a valid Compose file,
 * Spring configuration or Kubernetes manifest. An import must either return a world or report an
 * error.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main generates a fixed number of inputs.
 */
#include "lab/base/files/alloc.h"
#include "lab/tools/import/convert.h"
#include "lab/tools/import/common/project.h"

#define TEXT_BYTES 4096

static const struct {
    const char *file, *text;
} samples[] = {
    {"compose.yaml",
     "services:\n  app: &app\n    image: shop/api\n    ports: ['80:8080']\n    mem_limit: 1g\n"
     "    command: gunicorn -w 2 --threads 4 shop\n    depends_on: [db]\n    environment:\n"
     "      SPRING_DATASOURCE_URL: jdbc:mysql://${FUZZ_DB:-db}:3306/shop?socketTimeout=400\n"
     "      SPRING_KAFKA_BOOTSTRAP_SERVERS: kafka:9092\n  twin: {<<: *app, profiles: [twin]}\n"
     "---\nservices:\n  db: {image: 'mysql:8.0', tmpfs: [/var/lib/mysql]}\n"},
    {"application.yml",
     "pool: 3\nspring:\n  profiles: {active: prod, group: {prod: [db]}}\n  datasource:\n"
     "    url: jdbc:postgresql://${host:db}/shop\n    hikari.maximumPoolSize: ${pool:${size}}\n"
     "  data.redis: {host: cache, timeout: 2s}\n  cloud.gateway.routes:\n"
     "    - {id: a, uri: 'http://a:80', predicates: ['Path=/a/**']}\n---\n"
     "spring.config.activate.on-profile: db & !test\nserver.tomcat.threads.max: 50\n"},
    {"application.properties",
     "spring.datasource.url=jdbc:mysql://db/shop\\\n  ?socketTimeout=${wait}\nwait : \\u00340\n"
     "spring.rabbitmq.host mq\nspring.session.store-type=redis\n#---\n"
     "spring.config.activate.on-profile=default\nserver.shutdown=graceful\n"},
    {"k8s.yaml",
     "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: api}\nspec:\n  replicas: 2\n"
     "  template:\n    metadata: {labels: {app: api}}\n    spec:\n"
     "      volumes: [{configMap: {name: c}}]\n      containers:\n      - image: shop/api\n"
     "        args: [java, -Xmx1g]\n        envFrom: [{configMapRef: {name: c}}]\n"
     "        env: [{name: SPRING_REDIS_HOST, value: cache}]\n"
     "        resources: {limits: {cpu: 500m, memory: 2Gi}}\n"
     "        livenessProbe: {httpGet: {path: /actuator/health}, periodSeconds: 5}\n---\n"
     "kind: ConfigMap\nmetadata: {name: c}\ndata: {application.yml: 'server.port: 80'}\n---\n"
     "kind: Service\nmetadata: {name: web}\nspec: {type: NodePort, selector: {app: api}}\n---\n"
     "kind: HorizontalPodAutoscaler\nmetadata: {name: h}\n"
     "spec: {scaleTargetRef: {name: api}, maxReplicas: 4}\n"}};
#define SAMPLES (sizeof samples / sizeof *samples)

static const char *const pieces[] = {"",     "0",    "-1",      "99999999999999999999",
                                     "1e99", "${",   "${pool}", "}",
                                     "[",    "]",    "{}",      "[]",
                                     ": ",   "- ",   "\n",      "\n---\n",
                                     "null", "*app", "\\",      "\\u",
                                     "'",    "!",    "(",       "&",
                                     ",",    "한"};

static unsigned long worlds[SAMPLES];

static bool import_one(const char *file, const void *data, size_t size)
{
    /* No path is below this root, so an input cannot make the import read a file. */
    struct project project = {.prefix = (char[]){""}, .root = (char[]){"/dev/null/none"}};
    char *text = xcalloc(size + 1, 1);
    memcpy(text, data, size);
    struct import import = {
        .file = file, .text = text, .bytes = size, .project = &project, .with_client = true};
    char *world =
        import_validate_text(&import, text, size) ? import_text_to_world(&import, NULL) : NULL;
    bool is_imported = world != NULL;
    if (is_imported == (import.error_count > 0))
        abort();
    facts_free(&import.facts);
    free(world);
    free(text);
    return is_imported;
}

/* An edit has four bytes: two for its position, one for what it removes, and one for its piece. */
static void edit_apply(char text[TEXT_BYTES], const uint8_t *edit)
{
    char rest[TEXT_BYTES];
    size_t at = (edit[0] * 256U + edit[1]) % (strlen(text) + 1);
    size_t removed = edit[2] % 2 ? strcspn(text + at, ",}]\n") : 0;
    snprintf(rest, sizeof rest, "%s", text + at + removed);
    text[at] = 0;
    struct text to = {text, TEXT_BYTES, at, false};
    text_add(&to, pieces[edit[3] % (sizeof pieces / sizeof *pieces)]);
    text_add(&to, rest);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char text[TEXT_BYTES];
    if (size == 0)
        return 0;
    size_t sample = data[0] % SAMPLES;
    snprintf(text, sizeof text, "%s", samples[sample].text);
    for (size_t at = 1; at + 4 <= size && at < 32; at += 4)
        edit_apply(text, data + at);
    worlds[sample] += import_one(samples[sample].file, text, strlen(text));
    if (size > 32)
        import_one(samples[sample].file, data + 1, size - 1);
    return 0;
}

#ifndef FUZZER
int main(int argc, char **argv)
{
    uint8_t bytes[13];
    uint64_t state = 7;
    long count = argc > 1 ? strtol(argv[1], NULL, 10) : 2000;
    for (long i = 0; i < count; i++) {
        for (size_t at = 0; at < sizeof bytes; at++) {
            state = state * 6364136223846793005ULL + 1442695040888963407ULL;
            bytes[at] = (uint8_t)(state >> 33);
        }
        LLVMFuzzerTestOneInput(bytes, 5 + 4 * (size_t)(i % 3));
    }
    for (size_t i = 0; i < SAMPLES; i++) {
        printf("%s: %lu worlds\n", samples[i].file, worlds[i]);
        if (worlds[i] == 0)
            return 1;
    }
    return 0;
}
#endif
