/* Reads the Redis beans of one source file. See redis_beans.h. */
#include "lab/tools/import/project/spring/redis_beans.h"

#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/source/scope.h"
#include "lab/tools/import/project/spring/code_settings.h"
#include "sim/engine/ascii.h"

#define FACTORY_CLASSES "LettuceConnectionFactory JedisConnectionFactory RedissonConnectionFactory"
#define FACTORY_TYPES   FACTORY_CLASSES " RedisConnectionFactory ReactiveRedisConnectionFactory"
#define ADDRESS_CLASSES                                                                            \
    "RedisStandaloneConfiguration RedisStaticMasterReplicaConfiguration " FACTORY_CLASSES
#define TEMPLATE_CLASSES                                                                           \
    "RedisTemplate StringRedisTemplate ReactiveRedisTemplate ReactiveStringRedisTemplate"

/* Variables and methods can refer to each other, so both searches have a limit. */
#define LOOKUP_DEPTH_MAX 6U
#define BEAN_CALLS_MAX   32U

static void name_copy(const struct source_file *file, uint32_t token, struct text *to)
{
    text_clear(to);
    text_add_bytes(to, token_at(file, token)->start, token_at(file, token)->bytes);
}

/* Appends the literal or the ${placeholder} that an expression stands for, if the file decides it.
 * A string has no token, so it lies just before the token `from`. */
static void value_read(const struct source_scope *scope, uint32_t from, unsigned depth,
                       struct text *value)
{
    const struct source_file *file = scope->file;
    if (from == 0 || depth > LOOKUP_DEPTH_MAX)
        return;

    const char *previous = token_at(file, from - 1)->start;
    const char *quote = memchr(file->text + (previous - file->code), '"',
                               (size_t)(token_at(file, from)->start - previous));
    if (quote) {
        if (!token_is(file, from, "+"))
            text_add_bytes(value, quote + 1, strcspn(quote + 1, "\""));
        return;
    }
    if (token_is(file, from, "this"))
        from += 2;
    if (token_is(file, from + 2, "parseInt valueOf")) {
        value_read(scope, from + 4, depth + 1, value);
    } else if (token_is(file, from + 2, "getProperty getRequiredProperty")) {
        text_add(value, "${");
        value_read(scope, from + 4, depth + 1, value);
        text_add(value, "}");
    } else if (ascii_is_digit(*token_at(file, from)->start)) {
        name_copy(file, from, value);
    } else if (scope_expression_end(file, from) == from + 1 || token_is(file, from + 2, "toInt")) {
        const uint32_t argument = scope_find_argument(scope, from);
        if (argument != 0 && scope->caller) {
            value_read(scope->caller, argument, depth + 1, value);
            return;
        }
        scope_copy_annotation(scope, from, "Value", value);
        if (value->used == 0)
            value_read(scope, scope_find_assignment(scope, from), depth + 1, value);
    }
}

/* Copies the name in an annotation such as @Bean("a"), @Bean(name = {"a"}) or @Qualifier(A). */
static void annotation_name_read(const struct source_scope *scope, uint32_t annotation,
                                 struct text *name)
{
    const struct source_file *file = scope->file;
    if (annotation == 0 || !token_is(file, annotation + 1, "("))
        return;

    uint32_t from = token_find(file, annotation, token_next(file, annotation + 1), "name value");
    from = from != 0 ? from + 2 : annotation + 2;
    if (token_is(file, from, "{ ["))
        from++;
    value_read(scope, from, 0, name);
}

/* Returns true if the declaration that starts at this token has the variable's name. */
static bool declaration_has(const struct source_file *file, uint32_t at, uint32_t variable)
{
    const uint32_t line = token_at(file, at)->line;
    for (int depth = 0; at < file->end && !token_is(file, at, "; = ) { :");
         at = token_next(file, at)) {
        depth += token_is(file, at, "<") - token_is(file, at, ">");
        if ((depth == 0 && token_is(file, at, ",")) || token_at(file, at)->line > line + 2)
            return false;
        if (token_hash(file, at) == token_hash(file, variable))
            return true;
    }
    return false;
}

/* Records the bean that Spring injects into a variable. A parameter hides a field. */
static void dependency_read(const struct source_scope *scope, uint32_t variable,
                            struct redis_bean *bean)
{
    const struct source_file *file = scope->file;
    uint32_t from = 0, to = file->end;
    for (uint32_t at = scope->name + 2; at < scope->body; at++)
        if (token_hash(file, at) == token_hash(file, variable)) {
            from = scope->name;
            to = scope->body;
        }

    name_copy(file, variable, &TEXT(bean->dependency));
    while ((from = token_find(file, from + 1, to, "Qualifier Resource Named")) != 0)
        if (token_is(file, from + 1, "(") && declaration_has(file, from + 1, variable)) {
            bean->is_qualified = true;
            annotation_name_read(scope, from, &TEXT_CLEARED(bean->dependency));
            return;
        }
}

static bool is_declared_as(const struct source_file *file, uint32_t variable, const char *types)
{
    for (uint32_t type = 0; (type = token_find(file, type + 1, file->end, types)) != 0;)
        if (token_hash(file, file->is_kotlin ? type - 2 : type + 1) == token_hash(file, variable))
            return true;
    return false;
}

static void bean_address_read(const struct source_scope *scope, uint32_t at,
                              struct redis_bean *bean)
{
    const struct source_file *file = scope->file;
    uint32_t host = code_setting_find_argument(file, at, "setHostName");
    uint32_t port = code_setting_find_argument(file, at, "setPort");
    if (token_is(file, at, ADDRESS_CLASSES) && token_is(file, at + 1, "(")) {
        host = at + 2;
        if (token_is(file, scope_expression_end(file, host), ","))
            port = scope_expression_end(file, host) + 1;
    }
    if (!bean->host[0])
        value_read(scope, host, 0, &TEXT(bean->host));
    if (!bean->port[0])
        value_read(scope, port, 0, &TEXT(bean->port));
}

static void bean_kind_read(const struct source_file *file, uint32_t at, struct redis_bean *bean)
{
    const bool is_constructor = token_is(file, at + 1, "( < {");
    bean->builds_factory |= is_constructor && token_is(file, at, FACTORY_CLASSES);
    bean->uses_sentinel |= token_is(file, at, "RedisSentinelConfiguration");
    if (token_is(file, at, "RedisCacheManager RedisCacheManagerBuilder")) {
        bean->kind = BEAN_CACHE_MANAGER;
    } else if (is_constructor && token_is(file, at, "RedisMessageListenerContainer")) {
        bean->kind = BEAN_LISTENER_CONTAINER;
    } else if (is_constructor && token_is(file, at, TEMPLATE_CLASSES)) {
        bean->kind = BEAN_TEMPLATE;
        bean->is_string_template = token_is(file, at, "StringRedisTemplate");
    }
}

static void bean_name_read(const struct source_scope *method, struct text *name)
{
    annotation_name_read(method, scope_find_annotation(method, "Bean"), name);
    if (name->used == 0)
        name_copy(method->file, method->name, name);
}

static void bean_method_read(const struct source_scope *method, struct redis_bean *bean,
                             unsigned *call_count)
{
    const struct source_file *file = method->file;
    if (bean->method_count == BEAN_METHODS_MAX)
        return;
    bean->lines[bean->method_count].first = token_at(file, method->name)->line;
    bean->lines[bean->method_count++].last = token_at(file, method->end - 1)->line;

    for (uint32_t at = method->body + 1; at < method->end; at++) {
        if (!token_is_name(file, at))
            continue;
        const struct source_scope callee = scope_find_callee(method, at);
        if (callee.body == 0) {
            bean_kind_read(file, at, bean);
            bean_address_read(method, at, bean);
            if (!bean->dependency[0] && !token_is(file, at + 1, "( =") &&
                is_declared_as(file, at, FACTORY_TYPES))
                dependency_read(method, at, bean);
            continue;
        }
        if (++*call_count > BEAN_CALLS_MAX)
            return;

        /* Calling another @Bean method returns that bean, whereas a helper builds a new object. */
        struct redis_bean other = {0};
        const bool is_bean = scope_find_annotation(&callee, "Bean") != 0;
        if (is_bean)
            bean_method_read(&callee, &other, call_count);
        if (other.builds_factory) {
            bean->is_qualified = true;
            bean_name_read(&callee, &TEXT_CLEARED(bean->dependency));
        } else {
            bean_method_read(&callee, bean, call_count);
        }
    }
}

static void bean_add(struct mentions *mentions, const struct source_file *file, uint32_t token,
                     const struct redis_bean *bean)
{
    struct mention *mention =
        mention_add(mentions, file, FEATURE_REDIS_BEAN, token_at(file, token)->start);
    mention->redis = xcalloc(1, sizeof *bean);
    *mention->redis = *bean;
    mention->redis->source = mention->source;
}

static void bean_read(struct mentions *mentions, const struct source_scope *method)
{
    const struct source_file *file = method->file;
    struct redis_bean bean = {0};
    bean_method_read(method, &bean, &(unsigned){0});
    if (bean.kind == BEAN_OTHER && bean.builds_factory)
        bean.kind = BEAN_FACTORY;
    if (bean.kind == BEAN_CACHE_MANAGER ||
        token_is(file, file->is_kotlin ? method->body - 1 : method->name - 1,
                 "RedisCacheConfiguration"))
        mention_add(mentions, file, FEATURE_CACHE_CONFIGURATION,
                    token_at(file, method->name)->start);
    if (bean.kind == BEAN_OTHER)
        return;

    bean.is_primary = scope_find_annotation(method, "Primary") != 0;
    bean.is_for_sessions =
        scope_find_annotation(method, "SpringSessionRedisConnectionFactory") != 0;
    bean_name_read(method, &TEXT(bean.name));
    annotation_name_read(method, scope_find_annotation(method, "Qualifier"), &TEXT(bean.qualifier));
    struct text code = TEXT(bean.code);
    for (uint32_t at = method->body; at < method->end; at++)
        text_add_bytes(&code, token_at(file, at)->start, token_at(file, at)->bytes);
    bean_add(mentions, file, method->name, &bean);
}

/* The argument is a constant, which may be qualified, or ReadFrom.valueOf(NAME). */
static void read_from_read(struct mentions *mentions, const struct source_file *file, uint32_t call)
{
    const struct source_scope scope = scope_around(file, call);
    const uint32_t last = token_at(file, call + 1)->match - 1;
    const uint32_t conversion = token_find(file, call, last, "valueOf");
    struct mention *mention =
        mention_add(mentions, file, FEATURE_READ_FROM, token_at(file, call)->start);
    if (conversion != 0)
        value_read(&scope, conversion + 2, 0, &TEXT(mention->value));
    else if (!token_find(file, call, last, "? if when"))
        name_copy(file, last, &TEXT(mention->value));
}

void redis_beans_read(struct mentions *mentions, const struct source_file *file)
{
    if (!import_has(file->code, "Redis|Lettuce|Jedis|ReadFrom."))
        return;

    for (uint32_t at = 1; at < file->end; at++) {
        const struct source_scope method = scope_method_at(file, at);
        if (method.body != 0 && scope_find_annotation(&method, "Bean"))
            bean_read(mentions, &method);
        if (token_is(file, at, "readFrom setReadFrom") && token_is(file, at - 1, ".") &&
            token_is(file, at + 1, "(") && token_find(file, 1, file->end, "Lettuce* ReadFrom"))
            read_from_read(mentions, file, at);
    }
}

void redis_beans_read_call(struct mentions *mentions, const struct source_file *file,
                           const struct source_call *call)
{
    uint32_t at = 3;
    while (at < file->end &&
           (token_at(file, at)->line < call->source.line || token_hash(file, at) != call->name))
        at++;
    uint32_t receiver = at - 2;
    while (token_is(file, receiver, "? !"))
        receiver--;

    const struct source_scope scope = scope_around(file, at);
    struct redis_bean bean = {.kind = BEAN_TEMPLATE_CALL,
                              .is_string_template =
                                  is_declared_as(file, receiver, "StringRedisTemplate")};
    dependency_read(&scope, receiver, &bean);
    bean_add(mentions, file, receiver, &bean);
}
