/*
 * Reads the shell script of a Redis container without running it, to find the servers that it
 * starts and the configuration files that it writes for them.
 */
#ifndef LAB_TOOLS_IMPORT_PROJECT_COMPOSE_START_SCRIPT_H
#define LAB_TOOLS_IMPORT_PROJECT_COMPOSE_START_SCRIPT_H

#include "lab/tools/import/project/compose/file.h"

#define START_SCRIPT_PROCESSES_MAX 16U

struct redis_process {
    struct flag *words; /* The program and its arguments. */
    uint32_t word_count;
    char *config;           /* The configuration that the script wrote for it, or NULL. */
    bool is_config_unknown; /* The script changes that file in a way that cannot be followed. */
    bool is_sentinel, is_conditional;
    bool is_background; /* It is followed by `&`. */
};

struct start_script {
    struct redis_process processes[START_SCRIPT_PROCESSES_MAX];
    uint32_t process_count;
};

/* The caller frees the result with start_script_free, which accepts NULL. */
struct start_script *start_script_read(const struct compose *compose,
                                       const struct compose_service *service, const char *text);
void start_script_free(struct start_script *script);

#endif
