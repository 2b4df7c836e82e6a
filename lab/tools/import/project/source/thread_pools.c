/* Follows a thread pool's size through the variables and methods of one file. See thread_pools.h.
 */
#include "lab/tools/import/project/source/thread_pools.h"

#include <string.h>

#include "sim/engine/ascii.h"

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

/* A method that is being read, and the call that supplies its arguments. All numbers are tokens. */
struct pool_scope {
    const struct source_file *file;
    uint32_t name, body, end; /* `body` is 0 if `name` declares no method. */
    uint32_t call;
    const struct pool_scope *caller;
};

/* Returns the token after an expression. In Kotlin, a new line can end it too. */
static uint32_t pool_expression_end(const struct source_file *file, uint32_t from)
{
    uint32_t at = from;
    while (at < file->end && !token_is(file, at, ", ; ) }")) {
        at = token_next(file, at);
        if (file->is_kotlin && token_at(file, at)->line > token_at(file, at - 1)->line &&
            !token_is(file, at, "."))
            break;
    }
    return at;
}

static struct pool_scope pool_method_at(const struct source_file *file, uint32_t name)
{
    struct pool_scope scope = {.file = file, .name = name};
    if (!token_is(file, name + 1, "(") || !token_is_name(file, name - 1) ||
        token_is(file, name - 1, "new return") ||
        (file->is_kotlin && !token_is(file, name - 1, "fun")))
        return scope;
    uint32_t at = token_next(file, name + 1);
    while (token_is_name(file, at) || token_is(file, at, ": . , ?"))
        at++;
    if (token_is(file, at, "{ =")) {
        scope.body = at;
        scope.end =
            token_is(file, at, "{") ? token_at(file, at)->match : pool_expression_end(file, at + 1);
    }
    return scope;
}

/* Returns the method of this file that the token calls. Its `body` is 0 if there is none. */
static struct pool_scope pool_find_callee(const struct pool_scope *caller, uint32_t call)
{
    const struct source_file *file = caller->file;
    struct pool_scope callee = {0};
    if (!token_is(file, call + 1, "(") ||
        (token_is(file, call - 1, ".") && !token_is(file, call - 2, "this")))
        return callee;
    const uint64_t name = token_hash(file, call);
    for (uint32_t i = 1; i < file->end && !callee.body; i++)
        if (token_hash(file, i) == name)
            callee = pool_method_at(file, i);
    callee.call = call;
    callee.caller = caller;
    return callee;
}

/* Copies the first string between the bracket and its match, if there is one. */
static void pool_copy_string(const struct source_file *file, uint32_t open, struct text *to)
{
    const char *from = file->text + (token_at(file, open)->start - file->code);
    const char *end =
        file->text + (token_at(file, token_at(file, open)->match)->start - file->code);
    const char *quote = token_is(file, open, "(") ? memchr(from, '"', (size_t)(end - from)) : NULL;
    if (!quote)
        return;
    quote += 1 + (quote[1] == '\\');
    text_clear(to);
    text_add_bytes(to, quote, strcspn(quote, "\""));
}

/* Returns true if the token is in the method, or outside the body of every method. */
static bool pool_scope_sees(const struct pool_scope *scope, uint32_t token)
{
    const struct source_file *file = scope->file;
    const uint32_t parent = token_at(file, token)->parent;
    return (token > scope->name && token < scope->end) || token_is(file, parent, "(") ||
           token_at(file, parent)->parent == 0 || token_is(file, parent - 1, "object") ||
           parent == token_at(file, scope->name)->parent || token_is(file, token - 2, "this");
}

/* Copies the string of this annotation from the declaration of a variable. */
static void pool_copy_annotation(const struct pool_scope *scope, uint32_t variable,
                                 const char *annotation, struct text *to)
{
    const struct source_file *file = scope->file;
    for (uint32_t i = 0; (i = token_find(file, i + 1, file->end, annotation)) != 0;) {
        uint32_t at = token_next(file, i + 1);
        while (token_is_name(file, at + 1) || token_is(file, at + 1, "@"))
            at++;
        if (token_hash(file, at) != token_hash(file, variable))
            continue;
        pool_copy_string(file, i + 1, to);
        if (token_at(file, i)->parent == scope->name + 1)
            return;
    }
}

/* Returns the first token of the only value that is assigned to the variable, or 0. */
static uint32_t pool_find_assignment(const struct pool_scope *scope, uint32_t variable)
{
    const struct source_file *file = scope->file;
    const uint64_t name = token_hash(file, variable);
    uint32_t value = 0, count = 0;
    for (uint32_t i = 1; i < file->end; i++) {
        const uint32_t sign = token_is(file, i + 1, ":") ? i + 3 : i + 1;
        if (token_is(file, sign, "=") && token_hash(file, i) == name && sign + 1 != variable &&
            pool_scope_sees(scope, i)) {
            value = sign + 1;
            count++;
        }
    }
    return count == 1 ? value : 0;
}

/* If the variable is a parameter, returns the first token of the caller's argument, or else 0. */
static uint32_t pool_find_argument(const struct pool_scope *scope, uint32_t variable)
{
    const struct source_file *file = scope->file;
    uint32_t argument = scope->call + 2;
    for (uint32_t i = scope->name + 2; scope->caller && i < token_at(file, scope->name + 1)->match;
         i = token_next(file, i)) {
        if (token_hash(file, i) == token_hash(file, variable))
            return argument;
        if (token_is(file, i, ","))
            argument = pool_expression_end(file, argument) + 1;
    }
    return 0;
}

static void pool_read_number(const struct pool_scope *scope, uint32_t at, struct text *size)
{
    const struct source_file *file = scope->file;
    for (unsigned depth = 0; at != 0 && size->used == 0 && depth < POOL_LOOKUP_DEPTH_MAX; depth++) {
        at += token_is(file, at, "this") ? 2 : 0;
        const struct code_token *token = token_at(file, at);
        const uint32_t argument = pool_find_argument(scope, at);
        if (pool_expression_end(file, at) != at + 1)
            return;
        if (ascii_is_digit(*token->start)) {
            text_add_bytes(size, token->start, token->bytes);
        } else if (argument != 0 && scope->caller) {
            at = argument;
            scope = scope->caller;
        } else {
            pool_copy_annotation(scope, at, "Value", size);
            at = pool_find_assignment(scope, at);
        }
    }
}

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

static void pool_scan(const struct pool_scope *scope, uint32_t from, uint32_t to,
                      struct pool_evidence *evidence)
{
    const struct source_file *file = scope->file;
    uint64_t variable = 0;
    for (uint32_t at = from; at < to; at++) {
        const struct pool_scope callee = pool_find_callee(scope, at);
        if (callee.body) {
            if (evidence->call_count++ < POOL_LOOKUP_DEPTH_MAX)
                pool_scan(&callee, callee.body, callee.end, evidence);
        } else if (pool_is_setter(file, at, POOL_SIZE_SETTERS)) {
            evidence->setter_count++;
            pool_read_number(scope, at + 2, &TEXT_CLEARED(evidence->pool->size));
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
    struct pool_scope method = {0};
    if (!token_is(file, token, "Bean") || !token_is(file, token - 1, "@ ."))
        return false;
    for (uint32_t at = token + 1; !method.body; at = token_next(file, at)) {
        if (at >= file->end || token_is(file, at, "{ } ;"))
            return false;
        method = pool_method_at(file, at);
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
        pool_copy_string(file, token + 1, &TEXT(pool->bean));
    if (token_find(file, token, method.name, "APPLICATION_TASK_EXECUTOR_BEAN_NAME"))
        text_add(&TEXT_CLEARED(pool->bean), "applicationTaskExecutor");
    struct pool_evidence evidence = {.pool = pool};
    pool_scan(&method, method.body, method.end, &evidence);
    pool_decide_size(&evidence);
    return true;
}

/* A field is built by its initializer and by the calls on it, which may be in any method. */
static void pool_scan_field(const struct pool_scope *scope, uint32_t field,
                            struct pool_evidence *evidence)
{
    const struct source_file *file = scope->file;
    const uint32_t value = pool_find_assignment(scope, field);
    if (value == 0)
        return;
    pool_scan(scope, value, pool_expression_end(file, value), evidence);
    if (evidence->setter_count > 0 || !evidence->is_constructed)
        return;
    evidence->escapes = true;
    for (uint32_t i = 1; i < file->end; i++)
        if (token_is(file, i + 1, ".") && token_hash(file, i) == token_hash(file, field))
            pool_scan(scope, i, pool_expression_end(file, i), evidence);
}

static uint32_t pool_find_registration(const struct pool_scope *method)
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
    const struct pool_scope outer = pool_method_at(file, token_find(file, 1, file->end, method));
    struct pool_scope scope = outer;
    uint32_t call = pool_find_registration(&scope);
    /* Both channels are often configured by one helper method. */
    for (uint32_t at = outer.body; call == 0 && at < outer.end; at++) {
        scope = pool_find_callee(&outer, at);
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
        pool_copy_annotation(&scope, argument, "Qualifier", &TEXT(pool->bean));
    }
    pool->is_shared = !is_built_here && token_is(file, argument + 1, ")");
    if (pool->is_shared)
        pool_scan_field(&scope, argument, &evidence);
    pool_decide_size(&evidence);
    return call;
}
