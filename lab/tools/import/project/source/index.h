/* Indexes the methods of a project's Java and Kotlin sources, and the calls in their bodies. */
#ifndef LAB_TOOLS_IMPORT_PROJECT_SOURCE_INDEX_H
#define LAB_TOOLS_IMPORT_PROJECT_SOURCE_INDEX_H

#include "lab/tools/import/project/source/tokens.h"

#define SUPERTYPES_MAX 4

/* Properties derived from the annotations and modifiers of a method or its class. */
enum method_flag {
    METHOD_TRANSACTIONAL = 1 << 0,
    METHOD_READ_ONLY = 1 << 1,
    /* It starts no transaction, even if it or its class has @Transactional. */
    METHOD_NO_TRANSACTION = 1 << 2,
    METHOD_ASYNC = 1 << 3,
    METHOD_JOB = 1 << 4, /* A scheduler or a message listener runs it. */
    METHOD_ENDPOINT = 1 << 5,
    METHOD_REMOTE = 1 << 6, /* It belongs to a Feign client or an HTTP interface. */
    METHOD_UNSAFE = 1 << 7, /* Its mapping is POST, PUT, PATCH or DELETE. */
    METHOD_FUTURE = 1 << 8, /* It returns a Future or a reactive type. */
    METHOD_OUTBOX = 1 << 9,
    METHOD_FILTER = 1 << 10, /* Spring runs it before the endpoint of most requests. */
    METHOD_MAY_HAVE_TIMEOUT =
        1 << 11, /* Its file mentions a timeout, which may apply to its calls. */
    METHOD_FEIGN = 1 << 12,
    /* It is an instance method, so it cannot be called through an import. */
    METHOD_MEMBER = 1 << 13
};

/* The kind of entry point that leads to a method. If there are several, the last in this list
 * wins. */
enum entry {
    ENTRY_UNDECIDED,
    ENTRY_NONE, /* It is in a shared module or under another profile, and the app never calls it. */
    ENTRY_BACKGROUND,
    ENTRY_UNTRACED, /* The sources show no caller, so a request may run it. */
    ENTRY_REQUEST,
    ENTRY_FILTER
};

struct source_method {
    uint64_t name, type, supertypes[SUPERTYPES_MAX]; /* Hashes of simple names. */
    char *qualified_name;                            /* For example, "OrderService.place". */
    struct source_line transaction; /* The location of its @Transactional annotation. */
    char *profile;                  /* The condition of its @Profile, or "". */
    char service[48];               /* The service that its @FeignClient names, or "". */
    uint32_t module, flags;
    /* `entry` and `is_shared` apply to the most recently selected app. */
    enum entry entry;
    bool is_shared; /* Its module is a library that other apps may contain too. */
};

enum call_kind { CALL_OTHER, CALL_HTTP, CALL_KAFKA, CALL_RABBIT, CALL_REDIS, CALL_BLOCKING_READ };

enum http_client {
    HTTP_OTHER, /* An HTTP interface, or the client of the JDK or Apache. */
    HTTP_REST_TEMPLATE,
    HTTP_REST_CLIENT,
    HTTP_WEB_CLIENT,
    HTTP_OKHTTP,
    HTTP_FEIGN
};

/* When a call runs, relative to the method that contains it. */
enum call_timing {
    TIMING_INLINE,
    TIMING_IN_CATCH,
    TIMING_UNKNOWN, /* It is in a callback, or nothing waits for its result. */
    TIMING_BACKGROUND
};

struct source_call {
    uint64_t name, type; /* The type of the receiver is 0 if it is unknown. */
    struct source_line source;
    uint32_t method;  /* The method that contains it. */
    uint32_t wait_ms; /* The timeout of a blocking read, or 0 if it is unknown. */
    enum call_kind kind;
    enum http_client client;
    enum call_timing timing;
    bool is_unsafe, is_on_this;
    const char *service;  /* The service of the Feign method that it calls, or NULL. */
    char *qualified_name; /* For example, "RestTemplate.postForObject". NULL for CALL_OTHER. */
};

struct source_index {
    struct source_method *methods;
    struct source_call *calls;
    uint32_t method_count, call_count;
    struct source_call **calls_by_name;
    const void *selected_app; /* The app for which the methods' `entry` values were computed. */
    bool has_async; /* Without @EnableAsync, an @Async method runs on its caller's thread. */
};

/* A variable, whose name is visible between the tokens `from` and `to`. */
struct declaration {
    uint64_t name;
    uint32_t type, from, to; /* The type is a token, or 0 if it is unknown. */
};

/* One file that is being indexed. */
struct source_scan {
    struct source_index *index;
    const struct source_file *file;
    struct declaration *declarations;
    uint32_t declaration_count, module;
    bool has_timeout, has_outbox, is_runner;
};

/* --- index.c --- */

/* Adds a file, whose path must outlive the index. */
void source_index_add(struct source_index *index, const struct source_file *file, uint32_t module);
void source_index_free(struct source_index *index);

/* --- callers.c --- */

/* Resolves what depends on other files, once all have been added. */
void source_index_finish(struct source_index *index);
enum entry source_call_entry(struct source_index *index, const struct source_call *call);
/* Returns true if only its own class calls the method, outside a transaction. Its @Transactional
 * then has no effect. */
bool source_method_bypasses_proxy(const struct source_index *index,
                                  const struct source_method *method);

/* --- calls.c --- */

void declarations_find(struct source_scan *scan);
/* Adds the calls of the index's last method, whose body is between these two tokens. */
void calls_scan(struct source_scan *scan, uint32_t open, uint32_t close);
/* Returns "Type.name", which the caller frees. */
char *source_qualified_name(const struct source_file *file, uint32_t type, uint32_t name);

#endif
