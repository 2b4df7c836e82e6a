/* Follows a thread pool's size through the variables and methods of one file. See thread_pools.h.
 */
#include "lab/tools/import/project/source/thread_pools.h"

#include <string.h>

#include "lab/tools/import/project/source/numbers.h"

#define POOL_LOOKUP_DEPTH_MAX 6U
#define SPRING_POOL_TYPES     "ThreadPoolTaskExecutor ThreadPoolTaskScheduler"
#define ASYNC_EXECUTOR_TYPES                                                                       \
    SPRING_POOL_TYPES " AsyncTaskExecutor AsyncListenableTaskExecutor SchedulingTaskExecutor "     \
                      "SimpleAsyncTaskExecutor SimpleAsyncTaskScheduler ConcurrentTaskExecutor "   \
                      "ConcurrentTaskScheduler VirtualThreadTaskExecutor TaskExecutorAdapter "     \
                      "DelegatingSecurityContextAsyncTaskExecutor"
#define POOL_SIZE_SETTERS                                                                          \
    "setCorePoolSize corePoolSize setPoolSize poolSize newFixedThreadPool "                        \
    "newScheduledThreadPool ThreadPoolExecutor"

static bool pool_is_setter(const struct source_file *file, uint32_t at, const char *names)
{
    return token_is(file, at, names) &&
           (token_is(file, at + 1, "(") ||
            (file->is_kotlin && token_is(file, at + 1, "=") && !token_is(file, at - 1, "val var")));
}

/* What the code that builds one pool has shown so far. */
struct pool_evidence {
    struct source_pool *pool;
    unsigned setter_count, call_count;
    bool is_constructed; /* It is one of Spring's pools, which have one thread by default. */
    bool escapes;        /* Code in another file receives it, and may size it. */
    bool has_no_queue;
};

static void pool_scan(const struct source_scope *scope, uint32_t from, uint32_t to,
                      struct pool_evidence *evidence)
{
    const struct source_file *file = scope->file;
    uint64_t variable = 0;
    for (uint32_t at = from; at < to; at++) {
        const struct source_scope callee = scope_find_callee(scope, at);
        if (callee.body) {
            if (evidence->call_count++ < POOL_LOOKUP_DEPTH_MAX)
                pool_scan(&callee, callee.body, callee.end, evidence);
        } else if (pool_is_setter(file, at, POOL_SIZE_SETTERS)) {
            evidence->setter_count++;
            source_number_read(scope, at + 2, &TEXT_CLEARED(evidence->pool->size));
        } else if (pool_is_setter(file, at, "setQueueCapacity queueCapacity")) {
            evidence->pool->can_grow = true;
            evidence->has_no_queue |= token_is(file, at + 2, "0");
        } else if (token_is(file, at, SPRING_POOL_TYPES) && token_is(file, at + 1, "(")) {
            evidence->is_constructed = true;
            evidence->escapes |= token_is(file, token_at(file, at)->parent - 1, "configure");
            variable = token_hash(file, at - (file->is_kotlin ? 2 : 3));
        } else if (token_hash(file, at) == variable && token_is(file, at + 1, ", )")) {
            evidence->escapes |= !token_is(file, at - 2, "executor taskExecutor");
        }
        evidence->has_no_queue |= token_is(file, at, "SynchronousQueue");
    }
}

/* Without a queue, a pool grows at once, so its core size is no limit. */
static void pool_decide_size(const struct pool_evidence *evidence)
{
    if (evidence->setter_count > 1 || evidence->has_no_queue)
        evidence->pool->size[0] = 0;
    else if (evidence->setter_count == 0 && evidence->is_constructed && !evidence->escapes)
        text_add(&TEXT_CLEARED(evidence->pool->size), "1");
}

/* Returns true if the declaration that contains the token has a @Conditional annotation before it.
 */
static bool pool_has_condition(const struct source_file *file, uint32_t token)
{
    for (uint32_t at = token; at > 1 && !token_is(file, at - 1, "{ } ;");) {
        at--;
        if (token_is(file, at, "Conditional*"))
            return true;
        if (token_is(file, at, ")"))
            at = token_at(file, at)->match;
    }
    return false;
}

bool source_pool_read_bean(const struct source_file *file, uint32_t token, struct source_pool *pool)
{
    struct source_scope method = {0};
    if (!token_is(file, token, "Bean") || !token_is(file, token - 1, "@ ."))
        return false;
    for (uint32_t at = token + 1; !method.body; at = token_next(file, at)) {
        if (at >= file->end || token_is(file, at, "{ } ;"))
            return false;
        method = scope_method_at(file, at);
    }
    uint32_t type = file->is_kotlin ? method.body - 1 : method.name - 1;
    if (token_is(file, type, ")"))
        type = method.body + 1;
    else if (token_is(file, type, "?"))
        type--;
    if (!token_is(file, type,
                  ASYNC_EXECUTOR_TYPES " Executor ExecutorService TaskExecutor TaskScheduler"))
        return false;
    const uint32_t option =
        token_find(file, token, method.name, "defaultCandidate autowireCandidate");
    *pool = (struct source_pool){
        .is_shared = true,
        .is_async_task_executor = token_is(file, type, ASYNC_EXECUTOR_TYPES) &&
                                  !(option != 0 && token_is(file, option + 2, "false")),
        .is_conditional = pool_has_condition(file, method.name) ||
                          pool_has_condition(file, token_at(file, token)->parent)};
    const struct code_token *name = token_at(file, method.name);
    text_add_bytes(&TEXT(pool->bean), name->start, name->bytes);
    if (!token_is(file, token + 2, "initMethod destroyMethod"))
        scope_copy_string(file, token + 1, &TEXT(pool->bean));
    if (token_find(file, token, method.name, "APPLICATION_TASK_EXECUTOR_BEAN_NAME"))
        text_add(&TEXT_CLEARED(pool->bean), "applicationTaskExecutor");
    struct pool_evidence evidence = {.pool = pool};
    pool_scan(&method, method.body, method.end, &evidence);
    pool_decide_size(&evidence);
    return true;
}

/* A field is built by its initializer and by the calls on it, which may be in any method. */
static void pool_scan_field(const struct source_scope *scope, uint32_t field,
                            struct pool_evidence *evidence)
{
    const struct source_file *file = scope->file;
    const uint32_t value = scope_find_assignment(scope, field);
    if (value == 0)
        return;
    pool_scan(scope, value, scope_expression_end(file, value), evidence);
    if (evidence->setter_count > 0 || !evidence->is_constructed)
        return;
    evidence->escapes = true;
    for (uint32_t i = 1; i < file->end; i++)
        if (token_is(file, i + 1, ".") && token_hash(file, i) == token_hash(file, field))
            pool_scan(scope, i, scope_expression_end(file, i), evidence);
}

static uint32_t pool_find_registration(const struct source_scope *method)
{
    const struct source_file *file = method->file;
    uint32_t found = 0;
    for (uint32_t at = method->body; at < method->end; at++)
        if (token_is(file, at, found ? "executor" : "executor taskExecutor") &&
            token_is(file, at + 1, "(") && !token_is(file, at - 1, "( =") &&
            !(token_is(file, at, "executor") && token_is(file, at + 2, ")")))
            found = at;
    return found;
}

uint32_t source_pool_read_channel(const struct source_file *file, const char *method,
                                  struct source_pool *pool)
{
    const struct source_scope outer = scope_method_at(file, token_find(file, 1, file->end, method));
    struct source_scope scope = outer;
    uint32_t call = pool_find_registration(&scope);
    /* Both channels are often configured by one helper method. */
    for (uint32_t at = outer.body; call == 0 && at < outer.end; at++) {
        scope = scope_find_callee(&outer, at);
        call = pool_find_registration(&scope);
    }
    if (call == 0)
        return 0;
    *pool = (struct source_pool){.is_explicit = token_is(file, call, "executor")};
    struct pool_evidence evidence = {.pool = pool};
    const uint32_t argument = call + (token_is(file, call + 2, "this") ? 4 : 2);
    pool_scan(&scope, scope.body, scope.end, &evidence);
    if (token_is(file, argument, ")") && evidence.setter_count == 0 && !evidence.has_no_queue)
        return 0;
    const bool is_built_here = evidence.setter_count > 0 || evidence.is_constructed;
    if (token_is_name(file, argument) && (!is_built_here || token_is(file, argument + 1, "("))) {
        const struct code_token *name = token_at(file, argument);
        text_add_bytes(&TEXT(pool->bean), name->start, name->bytes);
        scope_copy_annotation(&scope, argument, "Qualifier", &TEXT(pool->bean));
    }
    pool->is_shared = !is_built_here && token_is(file, argument + 1, ")");
    if (pool->is_shared)
        pool_scan_field(&scope, argument, &evidence);
    pool_decide_size(&evidence);
    return call;
}
