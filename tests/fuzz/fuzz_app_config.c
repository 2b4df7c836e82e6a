/*
 * Fuzzes the readers of application.yml, application.properties and the environment file, by using
 * the input as each.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main damages both files for a fixed number of
 * iterations.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/server/app/config.h"
#include "tests/unit/fixtures/splitmix.h"

static const char sample_yaml[] =
    "---\nserver: # a comment\n  port: 0x1F90\nspring:\n"
    "  datasource:\n    url: \"jdbc:mysql://${DB:db-1}:3306/chat?a=b\"\n"
    "    hikari.maximumPoolSize: 1_0\r\n  profiles:\n  - 'it''s'\n"
    "  - a: \"b\\t\"\n    c: d\n      e\n"
    "chat:\n  inbound-threads: ${x:${server.port}}\n"
    "  archive:\n    enabled: off\n";
static const char sample_environment[] =
    "# a comment\nDB='db-2'\nexport A=b\\\nc\nJAVA_OPTS=\"-Xms64m -Xmx1g -XX:+UseSerialGC \\\n"
    "-XX:MaxRAMPercentage=75.5 -Dserver.port=81 '-Da=b c' -Xss1m -XX:HeapDumpPath=/tmp\"\n";

static bool is_accepted(const char *environment, const char *yaml, const char *properties)
{
    static struct app_config config;
    config = (struct app_config){.ram_bytes = 1u << 30, .cores = 2, .drivers = 1u << SQL_MYSQL};
    const bool is_valid = app_config_read(&config, environment, yaml, properties);
    const struct app_settings *settings = &config.settings;
    if (is_valid != (config.problem == APP_PROBLEM_NONE))
        abort();

    if (is_valid && (settings->initial_heap_bytes > settings->heap_bytes || settings->port == 0 ||
                     settings->port > UINT16_MAX || settings->pool_size == 0 ||
                     settings->inbound_threads == 0 || settings->url[0] == '\0'))
        abort();
    if (!is_valid && config.message[0] == '\0' && config.unsupported.id == ERROR_NONE)
        abort();
    return is_valid;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    /* The copy has no spare bytes, so the sanitizer sees a read past its end. */
    char *text = calloc(size + 1, 1);
    if (text == NULL)
        abort();
    memcpy(text, data, size);
    is_accepted(sample_environment, text, NULL);
    is_accepted(sample_environment, sample_yaml, text);
    is_accepted(text, sample_yaml, NULL);
    free(text);
    return 0;
}

#ifndef FUZZER
static void try_damaged(const char *sample, uint64_t *state)
{
    static const char syntax[] = " \t\n\r:-#'\"\\${}=0";
    const size_t bytes = strlen(sample);
    uint8_t text[sizeof sample_yaml + sizeof sample_environment];
    memcpy(text, sample, bytes + 1);

    for (uint64_t edits = 1 + draws_next(state, 3); edits > 0; edits--) {
        const size_t length = 1 + draws_next(state, 12);
        uint8_t *at = text + draws_next(state, bytes - length + 1);
        if (edits == 3)
            *at = (uint8_t)draws_next(state, 256);
        else if (edits == 2)
            memcpy(at, sample + draws_next(state, bytes - length), length);
        else
            *at = (uint8_t)syntax[draws_next(state, sizeof syntax)];
    }
    LLVMFuzzerTestOneInput(text, strlen((const char *)text));
}

int main(int count, char **words)
{
    uint64_t state = 1;
    if (!is_accepted(sample_environment, sample_yaml, NULL))
        return 1;

    for (long rounds = count > 1 ? strtol(words[1], NULL, 10) : 2000; rounds > 0; rounds--) {
        try_damaged(sample_yaml, &state);
        try_damaged(sample_environment, &state);
    }
    return 0;
}
#endif
