/*
 * Resolves calls to methods in other files, and finds the kind of entry point, such as a request or
 * a job, that leads to a call.
 */
#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/source/index.h"

#define CALLER_DEPTH_MAX 12U
#define CALLERS_PER_TYPE 48U /* Thousands of classes can have a method called get. */
#define CALLERS_MAX      ((SUPERTYPES_MAX + 2) * CALLERS_PER_TYPE)

static int key_compare(const struct source_call *call, uint64_t name, uint64_t type)
{
    return call->name != name ? (call->name < name ? -1 : 1)
                              : (call->type > type) - (call->type < type);
}

static int compare_by_name_and_type(const void *a, const void *b)
{
    const struct source_call *x = *(struct source_call *const *)a,
                             *y = *(struct source_call *const *)b;
    int order = key_compare(x, y->name, y->type);
    return order != 0 ? order : (x > y) - (x < y);
}

/* Adds the calls that have this name and receiver, up to CALLERS_PER_TYPE of them. */
static uint32_t calls_find(const struct source_index *index, uint64_t name, uint64_t type,
                           struct source_call **found)
{
    uint32_t low = 0, count = 0;
    for (uint32_t high = index->call_count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (key_compare(index->calls_by_name[middle], name, type) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    while (count < CALLERS_PER_TYPE && low < index->call_count &&
           key_compare(index->calls_by_name[low], name, type) == 0)
        found[count++] = index->calls_by_name[low++];
    return count;
}

/* Finds the calls on the method's class, on its supertypes and on receivers of unknown type. */
static uint32_t callers_find(const struct source_index *index, const struct source_method *method,
                             struct source_call *found[CALLERS_MAX])
{
    uint32_t count = calls_find(index, method->name, 0, found);
    count += calls_find(index, method->name, method->type, found + count);
    for (unsigned i = 0; i < SUPERTYPES_MAX && method->supertypes[i]; i++)
        count += calls_find(index, method->name, method->supertypes[i], found + count);
    return count;
}

/* Classifies the calls to a method according to the method's declaration. */
static void calls_resolve(struct source_index *index, const struct source_method *method,
                          bool is_own_module)
{
    bool is_remote = method->flags & METHOD_REMOTE;
    struct source_call *found[CALLERS_PER_TYPE];
    for (uint32_t i = calls_find(index, method->name, method->type, found); i-- > 0;) {
        struct source_call *call = found[i];
        if ((index->methods[call->method].module == method->module) != is_own_module)
            continue;
        /* The project's own class can have the name of a library's client. */
        call->kind = is_remote ? CALL_HTTP : CALL_OTHER;
        if (!is_remote)
            continue;
        free(call->qualified_name);
        call->qualified_name = xstrdup(method->qualified_name);
        call->client = method->flags & METHOD_FEIGN ? HTTP_FEIGN : HTTP_OTHER;
        call->service = method->service;
        call->is_unsafe = method->flags & METHOD_UNSAFE;
        call->timing = method->flags & METHOD_FUTURE ? TIMING_UNKNOWN : call->timing;
    }
}

void source_index_finish(struct source_index *index)
{
    index->calls_by_name = (struct source_call **)xcalloc(index->call_count, sizeof(void *));
    for (uint32_t i = 0; i < index->call_count; i++)
        index->calls_by_name[i] = &index->calls[i];
    qsort((void *)index->calls_by_name, index->call_count, sizeof(void *),
          compare_by_name_and_type);
    /* Modules often have classes of the same name, so the caller's own module is applied last
     * and wins. */
    for (unsigned pass = 0; pass < 2; pass++)
        for (uint32_t i = 0; i < index->method_count; i++)
            calls_resolve(index, &index->methods[i], pass == 1);
}

static bool is_subtype(const struct source_method *method, uint64_t type)
{
    for (unsigned i = 0; i < SUPERTYPES_MAX; i++)
        if (method->supertypes[i] == type)
            return type != 0;
    return method->type == type;
}

static bool may_call(const struct source_index *index, const struct source_call *call,
                     const struct source_method *method)
{
    const struct source_method *caller = &index->methods[call->method];
    if (call->is_on_this && method->flags & METHOD_MEMBER)
        return is_subtype(caller, method->type) || is_subtype(method, caller->type);
    return call->type == 0 || is_subtype(method, call->type);
}

static enum entry entry_of(struct source_index *index, const struct source_call *call,
                           unsigned depth)
{
    struct source_method *method = &index->methods[call->method];
    enum entry entry = method->entry;
    if (entry == ENTRY_UNDECIDED && depth > CALLER_DEPTH_MAX)
        entry = ENTRY_UNTRACED;
    if (entry == ENTRY_UNDECIDED) {
        bool is_async =
            index->has_async && (method->flags & (METHOD_ASYNC | METHOD_FUTURE)) == METHOD_ASYNC;
        entry = method->flags & METHOD_FILTER              ? ENTRY_FILTER
                : method->flags & METHOD_ENDPOINT          ? ENTRY_REQUEST
                : is_async || (method->flags & METHOD_JOB) ? ENTRY_BACKGROUND
                                                           : ENTRY_UNDECIDED;
        method->entry = ENTRY_UNTRACED; /* This provisional value stops infinite recursion. */
        struct source_call *found[CALLERS_MAX];
        const uint32_t count = callers_find(index, method, found);
        for (struct source_call **at = found; at < found + count; at++) {
            /* Only a call from the same class bypasses the proxy that implements @Async. */
            if (!may_call(index, *at, method) || (is_async && !(*at)->is_on_this) ||
                (*at)->method == call->method)
                continue;
            enum entry caller_entry = entry_of(index, *at, depth + 1);
            /* A receiver of unknown type may be anything, so it does not prove that a request
             * makes the call. */
            caller_entry = caller_entry > ENTRY_UNTRACED && !(*at)->type && !(*at)->is_on_this
                               ? ENTRY_UNTRACED
                               : caller_entry;
            entry = caller_entry > entry ? caller_entry : entry;
        }
        /* If the caller list was truncated, a caller that was not followed may belong to a
         * request. */
        if (entry == ENTRY_BACKGROUND && !is_async && count >= CALLERS_PER_TYPE)
            entry = ENTRY_UNTRACED;
        if (entry <= ENTRY_NONE)
            entry = method->is_shared ? ENTRY_NONE : ENTRY_UNTRACED;
        method->entry = entry;
    }
    return call->timing == TIMING_BACKGROUND && entry != ENTRY_NONE ? ENTRY_BACKGROUND : entry;
}

enum entry source_call_entry(struct source_index *index, const struct source_call *call)
{
    return entry_of(index, call, 0);
}

bool source_method_bypasses_proxy(const struct source_index *index,
                                  const struct source_method *method)
{
    bool has_caller = false;
    struct source_call *found[CALLERS_MAX];
    const uint32_t count = callers_find(index, method, found);
    for (struct source_call **at = found; at < found + count; at++) {
        const struct source_method *caller = &index->methods[(*at)->method];
        if (!may_call(index, *at, method))
            continue;
        if (!(*at)->is_on_this || caller->type != method->type ||
            (caller->flags & METHOD_TRANSACTIONAL))
            return false;
        has_caller = true;
    }
    return has_caller && !(method->flags & (METHOD_JOB | METHOD_ENDPOINT));
}
