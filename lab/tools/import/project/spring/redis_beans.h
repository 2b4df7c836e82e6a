/* Reads an app's Redis connection factories, and the beans and calls that use them. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SPRING_REDIS_BEANS_H
#define LAB_TOOLS_IMPORT_PROJECT_SPRING_REDIS_BEANS_H

#include "lab/tools/import/project/spring/features.h"

#define BEAN_METHODS_MAX 8U

enum redis_bean_kind {
    BEAN_OTHER,
    BEAN_FACTORY,
    BEAN_CACHE_MANAGER,
    BEAN_LISTENER_CONTAINER,
    BEAN_TEMPLATE,
    BEAN_TEMPLATE_CALL /* This is not a bean, but a call of an injected template. */
};

struct redis_bean {
    enum redis_bean_kind kind;
    struct source_line source;
    char name[64], qualifier[64];
    bool is_primary, is_for_sessions, is_string_template;
    /* The factory or template that it uses. Unless `is_qualified` is set, this is only the name of
     * a variable, over which @Primary takes precedence. */
    char dependency[64];
    bool is_qualified;

    bool builds_factory, uses_sentinel;
    char host[128], port[96]; /* A literal, a ${placeholder}, or "" if it was not read. */
    char code[256];           /* The start of its body, whose names hint at an unread address. */
    struct {
        uint32_t first, last;
    } lines[BEAN_METHODS_MAX]; /* Its method and the helpers that it calls. */
    uint32_t method_count;
};

/* Adds a FEATURE_REDIS_BEAN for each bean, and a FEATURE_READ_FROM for each ReadFrom. */
void redis_beans_read(struct mentions *mentions, const struct source_file *file);
/* Adds a FEATURE_REDIS_BEAN for a CALL_REDIS of this file. */
void redis_beans_read_call(struct mentions *mentions, const struct source_file *file,
                           const struct source_call *call);

#endif
