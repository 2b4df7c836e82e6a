/* HotSpot's rules for its options, one option at a time. The importer uses them too. */
#ifndef SIM_SERVER_APP_JVM_OPTIONS_H
#define SIM_SERVER_APP_JVM_OPTIONS_H

#include "sim/server/app/config.h"

struct jvm_options {
    struct app_config *config;
    uint64_t max_bytes, initial_bytes; /* 0 if the JVM chooses. */
    uint64_t ram_bytes, max_percent, min_percent, initial_percent;
    unsigned collectors; /* A bit for each selected row of jvm_collectors. */
    unsigned unlocked;   /* A bit for each unlocked row of jvm_locks. */
    unsigned ignored_count;
    bool sets_max_heap, sets_initial_heap; /* An option decides this size, directly or not. */
    const char *heap_problem;              /* The JVM's message if the sizes are impossible. */
};

/* The config's ram_bytes and cores must be set. */
struct jvm_options app_jvm_options_init(struct app_config *config);
/* Returns false, with a problem in the config, if OpenJDK 17 or the lab refuses the option. A valid
 * option that the lab does not simulate increments `ignored_count`. */
bool app_jvm_option_read(struct jvm_options *options, const char *word);
/* These store their choice in the config's settings, or return false with a problem. */
bool app_jvm_choose_collector(const struct jvm_options *options);
bool app_jvm_choose_heap(struct jvm_options *options);

#endif
