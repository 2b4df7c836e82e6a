/* Finds the calls in a method's body, and recognizes clients by the declared type of a variable. */

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/plan.h"
#include "lab/tools/import/project/source/index.h"
#include "sim/engine/ascii.h"

#define MAX_SEARCH_TOKENS                                                                          \
    2000U                    /* Limits each search, in tokens, so that no file is slow to scan. */
#define STREAM_POLL_MS 2000U /* The default pollTimeout of a StreamMessageListenerContainer. */
#define HTTP_VERBS     "get post put patch delete head method"
/* These run their block or lambda immediately. Any other function may run it later. */
#define INLINE_BLOCKS                                                                              \
    "if else for while do switch when try catch finally synchronized forEach* ifPresent* "         \
    "orElseGet"
#define KOTLIN_INLINE_BLOCKS "let also apply run runCatching use with repeat"

static const struct {
    const char *types, *methods;
    /* If set, the response is awaited only if one of these methods follows in the chain. */
    const char *blocking_methods;
    enum call_kind kind;
    enum http_client client;
} clients[] = {{"RestTemplate RestOperations",
                "getFor* postFor* patchFor* headFor* put delete exchange execute", NULL, CALL_HTTP,
                HTTP_REST_TEMPLATE},
               {"RestClient", HTTP_VERBS, "retrieve exchange", CALL_HTTP, HTTP_REST_CLIENT},
               {"WebClient", HTTP_VERBS, "block*", CALL_HTTP, HTTP_WEB_CLIENT},
               {"OkHttpClient", "newCall", "execute", CALL_HTTP, HTTP_OKHTTP},
               {"HttpClient CloseableHttpClient", "send execute", NULL, CALL_HTTP, HTTP_OTHER},
               {"KafkaTemplate KafkaOperations", "send sendDefault", NULL, CALL_KAFKA, HTTP_OTHER},
               {"RabbitTemplate AmqpTemplate RabbitOperations", "send convertAndSend", NULL,
                CALL_RABBIT, HTTP_OTHER},
               {"RedisTemplate StringRedisTemplate RedisOperations",
                "opsFor* bound* execute* delete unlink keys scan hasKey expire* getExpire rename "
                "convertAndSend",
                NULL, CALL_REDIS, HTTP_OTHER}};

char *source_qualified_name(const struct source_file *file, uint32_t type, uint32_t name)
{
    char title[160];
    snprintf(title, sizeof title, "%.*s%s%.*s", (int)token_at(file, type)->bytes,
             token_at(file, type)->start, type ? "." : "", (int)token_at(file, name)->bytes,
             token_at(file, name)->start);
    return xstrdup(title);
}

static bool is_type(const struct source_file *file, uint32_t at)
{
    return token_is_name(file, at) && ascii_is_upper(*token_at(file, at)->start);
}

/* Returns the name after `at` in a chain such as a.b(c)?.d<E>(), or 0. */
static uint32_t chain_next(const struct source_file *file, uint32_t at)
{
    uint32_t next = at + 1;
    if (token_is(file, next, "<") && is_type(file, next + 1))
        while (next < at + 32 && (token_is(file, next, "< > , ?") || is_type(file, next)))
            next++;
    while (token_is(file, next, file->is_kotlin ? "( { ? !" : "("))
        next = token_next(file, next);
    return token_is(file, next, ". ::") && token_is_name(file, next + 1) ? next + 1 : 0;
}

static uint32_t chain_find(const struct source_file *file, uint32_t at, const char *names)
{
    do
        at = chain_next(file, at);
    while (at && !token_is(file, at, names));
    return at;
}

/* Returns the type that an initializer constructs, or 0. */
static uint32_t inferred_type(const struct source_file *file, uint32_t at)
{
    at += token_is(file, at, "new");
    uint32_t last = at;
    while (chain_next(file, last))
        last = chain_next(file, last);
    return is_type(file, at) && (last == at || token_is(file, last, "build create")) ? at : 0;
}

/* Returns the type if the token is the name in a declaration, and otherwise 0. */
static uint32_t declared_type(const struct source_file *file, uint32_t name)
{
    uint32_t type = name - 1;
    if (file->is_kotlin) {
        /* The name of a function stands for its result, as in client().get(). */
        uint32_t colon = token_is(file, name - 1, "fun") ? token_next(file, name + 1) : name + 1;
        if (!token_is(file, colon, ":"))
            return 0;
        for (type = colon + 1; !is_type(file, type) && token_is(file, type + 1, ".");)
            type += 2;
    } else if (token_is(file, name + 1, "; = , ) : (")) {
        for (int depth = 0; type > 0 && name - type < 64 && (depth || token_is(file, type, ">"));
             type--)
            depth += token_is(file, type, ">") - token_is(file, type, "<");
        type -= token_is(file, type, "Builder") && token_is(file, type - 1, ".") ? 2 : 0;
    } else {
        return 0;
    }
    return is_type(file, type) ? type : 0;
}

void declarations_find(struct source_scan *scan)
{
    const struct source_file *file = scan->file;
    for (uint32_t at = 1; at < file->end; at++) {
        if (!token_is_name(file, at))
            continue;
        uint32_t type = declared_type(file, at), from = token_at(file, at)->parent,
                 to = from ? token_at(file, from)->match : file->end;
        if (!type && !token_is(file, at - 1, "val var"))
            continue;
        if (!type && token_is(file, at + 1, "="))
            type = inferred_type(file, at + 2);
        if (token_is(file, from, "(")) { /* A parameter is visible in the body that follows. */
            for (to++;
                 to < file->end && to < at + MAX_SEARCH_TOKENS && !token_is(file, to, "{ } ; fun");)
                to = token_next(file, to);
            to = token_is(file, to, "{") ? token_at(file, to)->match : to;
        }
        *ARRAY_PUSH(scan->declarations, scan->declaration_count) =
            (struct declaration){token_hash(file, at), type, from, to};
    }
}

/* The innermost declaration wins, and `this.` skips those inside the method. */
static uint32_t type_of(const struct source_scan *scan, uint32_t at, uint32_t body)
{
    const uint64_t name = token_hash(scan->file, at);
    const uint32_t limit = token_is(scan->file, at - 1, ".") ? body : at;
    const struct declaration *best = NULL;
    if (is_type(scan->file, at) && token_is(scan->file, at + 1, "("))
        return at;
    for (uint32_t i = 0; i < scan->declaration_count; i++) {
        const struct declaration *declaration = &scan->declarations[i];
        if (declaration->name == name && declaration->from < limit && at < declaration->to &&
            (!best || declaration->from > best->from))
            best = declaration;
    }
    return best ? best->type : is_type(scan->file, at) ? at : 0;
}

/* Returns true if a Java lambda's arrow precedes the token in its statement or argument. */
static bool follows_arrow(const struct source_file *file, uint32_t at)
{
    const uint32_t parent = token_at(file, at)->parent;
    for (uint32_t i = at - 1;
         i > parent && at - i < MAX_SEARCH_TOKENS && !token_is(file, i, "; , }"); i--) {
        if (token_is(file, i, "->"))
            return true;
        i = token_at(file, i)->match;
    }
    return false;
}

/* A stage of a Java stream runs only if the chain ends in a terminal operation. */
static bool runs_immediately(const struct source_file *file, uint32_t function)
{
    if (!token_is(file, function, "map mapNotNull flatMap filter peek"))
        return token_is(file, function, INLINE_BLOCKS) ||
               (file->is_kotlin && token_is(file, function, KOTLIN_INLINE_BLOCKS));
    return file->is_kotlin ? !chain_find(file, function, "subscribe*")
                           : chain_find(file, function, "toList collect forEach orElse*") != 0;
}

static enum call_timing timing_of(const struct source_file *file, uint32_t at, uint32_t open,
                                  uint32_t close)
{
    enum call_timing timing = TIMING_INLINE;
    for (unsigned depth = 0; at > open; at = token_at(file, at)->parent, depth++) {
        const uint32_t parent = token_at(file, at)->parent;
        uint32_t owner = parent - 1;
        owner = token_is(file, owner, ")") ? token_at(file, owner)->match - 1 : owner;
        bool is_lambda = !file->is_kotlin && follows_arrow(file, at),
             is_block =
                 parent > open && token_is(file, parent, "{") && !token_is(file, owner, "->");
        if (depth > 64 || (is_lambda && token_is(file, parent, "{") &&
                           (parent <= open || !token_is(file, owner, "switch"))))
            return TIMING_UNKNOWN;
        if (!is_lambda && !is_block)
            continue;
        if ((token_is(file, owner, "runAsync Thread thread") ||
             (token_is(file, owner, "execute") &&
              token_is(file, owner - 2, "executor* taskExecutor"))) &&
            !token_find(file, open, close, "join get await"))
            return TIMING_BACKGROUND;
        if (!runs_immediately(file, owner))
            timing = TIMING_UNKNOWN;
        else if (token_is(file, owner, "catch") && timing == TIMING_INLINE)
            timing = TIMING_IN_CATCH;
    }
    return timing;
}

/* Reads a literal duration among the arguments of the call, or returns 0. */
static uint32_t parse_duration_ms(const struct source_file *file, uint32_t name)
{
    const uint32_t end = token_next(file, name + 1);
    uint32_t unit = token_find(file, name, end, "ofMillis ofSeconds ofMinutes"), number = unit + 2;
    if (!unit) {
        unit = token_find(file, name, end, "MILLISECONDS SECONDS MINUTES");
        number = unit - (token_is(file, unit - 1, ".") ? 4 : 2);
    }
    if (!unit || !token_is(file, number - 1, "( ,") || !token_is(file, number + 1, ") ,"))
        return 0;
    char *rest;
    unsigned long count = strtoul(token_at(file, number)->start, &rest, 10);
    return *rest == '_' || count > 60000                   ? 0
           : token_is(file, unit, "ofMillis MILLISECONDS") ? (uint32_t)count
           : token_is(file, unit, "ofSeconds SECONDS")     ? (uint32_t)count * 1000
                                                           : (uint32_t)count * 60000;
}

static void blocking_read_classify(const struct source_file *file, uint32_t type, uint32_t name,
                                   struct source_call *call)
{
    if (token_is(file, type, "StreamMessageListenerContainer StreamReceiver") &&
        token_is(file, name, "create")) {
        uint32_t poll = token_find(file, 1, file->end, "pollTimeout");
        bool has_options = token_find(file, name, token_next(file, name + 1), ",") &&
                           !token_find(file, 1, file->end, "builder");
        call->wait_ms = poll ? parse_duration_ms(file, poll) : has_options ? 0 : STREAM_POLL_MS;
    } else if ((token_is(file, name, "leftPop rightPop* popMin popMax") &&
                token_find(file, name, token_next(file, name + 1), "Duration TimeUnit SECONDS")) ||
               token_is(file, name, "bLPop bRPop* blpop brpop*") ||
               (token_is(file, name, "block") && token_is(file, name + 1, "(") &&
                token_find(file, name > 16 ? name - 16 : 1, name, "StreamReadOptions"))) {
        call->wait_ms = parse_duration_ms(file, name);
    } else {
        return;
    }
    call->kind = CALL_BLOCKING_READ;
    call->qualified_name = token_is(file, name, "block") ? xstrdup("StreamReadOptions.block")
                                                         : source_qualified_name(file, type, name);
}

/* `head` is the variable or type at the start of the chain. */
static void client_classify(const struct source_file *file, uint32_t type, uint32_t head,
                            struct source_call *call)
{
    for (size_t i = 0; i < sizeof clients / sizeof *clients; i++) {
        if (!token_is(file, type, clients[i].types))
            continue;
        uint32_t name = clients[i].blocking_methods ? chain_find(file, head, clients[i].methods)
                                                    : chain_next(file, head);
        if (!token_is(file, name, clients[i].methods))
            return;
        call->kind = clients[i].kind;
        call->client = clients[i].client;
        call->qualified_name = source_qualified_name(file, type, name);
        call->is_unsafe =
            token_is(file, name, "post* put patch* delete") ||
            token_find(file, name, token_next(file, name + 1), "POST PUT PATCH DELETE");
        if (clients[i].blocking_methods && !chain_find(file, name, clients[i].blocking_methods) &&
            call->timing != TIMING_BACKGROUND)
            call->timing = TIMING_UNKNOWN;
    }
}

void calls_scan(struct source_scan *scan, uint32_t open, uint32_t close)
{
    const struct source_file *file = scan->file;
    struct source_index *index = scan->index;
    bool has_written = false;
    for (uint32_t at = open + 1; at < close; at++) {
        bool is_reference = token_is(file, at - 1, "::");
        if (!token_is_name(file, at) ||
            !(is_reference || token_is(file, at + 1, file->is_kotlin ? "( { <" : "(")))
            continue;
        bool is_member = is_reference || token_is(file, at - 1, ".");
        uint32_t head = at - 2;
        while (token_is(file, head, "? !"))
            head--;
        if (token_is(file, head, ")")) /* As in new RestTemplate().put() or client().get(). */
            head = token_at(file, head)->match - 1;
        bool is_head = is_member && token_is_name(file, head) &&
                       (!token_is(file, head - 1, ".") || token_is(file, head - 2, "this"));
        uint32_t type = is_head ? type_of(scan, head, open) : 0;
        struct source_call call = {
            .name = token_hash(file, at),
            .type = type ? token_hash(file, type) : 0,
            .source = {file->path, token_at(file, is_head ? head : at)->line},
            .method = index->method_count - 1,
            .is_on_this = !is_member || token_is(file, head, "this"),
            .timing = timing_of(file, at, open, close)};
        if (is_reference && call.timing != TIMING_BACKGROUND &&
            !runs_immediately(file, token_at(file, at)->parent - 1))
            call.timing = TIMING_UNKNOWN;
        client_classify(file, type, head, &call);
        /* Sending a message is most dangerous after a database write that a rollback can undo. */
        has_written |= token_is(file, at, "save* insert* update* delete* persist");
        call.is_unsafe |= has_written && (call.kind == CALL_KAFKA || call.kind == CALL_RABBIT);
        if (!call.qualified_name)
            blocking_read_classify(file, type, at, &call);
        *ARRAY_PUSH(index->calls, index->call_count) = call;
    }
}
