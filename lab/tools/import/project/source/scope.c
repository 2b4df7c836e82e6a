/* Finds the methods of one source file, and where its variables get their values. See scope.h. */
#include "lab/tools/import/project/source/scope.h"

#include <string.h>

uint32_t scope_expression_end(const struct source_file *file, uint32_t from)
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

struct source_scope scope_method_at(const struct source_file *file, uint32_t name)
{
    struct source_scope scope = {.file = file, .name = name};
    if (!token_is(file, name + 1, "(") ||
        !(token_is_name(file, name - 1) || token_is(file, name - 1, ">")) ||
        token_is(file, name - 1, "new return else") ||
        (file->is_kotlin && !token_is(file, name - 1, "fun")))
        return scope;
    uint32_t at = token_next(file, name + 1);
    while (token_is_name(file, at) ||
           token_is(file, at, file->is_kotlin ? ": . , ? < >" : ": . , ?"))
        at++;
    if (token_is(file, at, "{ =")) {
        scope.body = at;
        scope.end = token_is(file, at, "{") ? token_at(file, at)->match
                                            : scope_expression_end(file, at + 1);
    }
    return scope;
}

struct source_scope scope_find_callee(const struct source_scope *caller, uint32_t call)
{
    const struct source_file *file = caller->file;
    struct source_scope callee = {0};
    if (!token_is(file, call + 1, "(") ||
        (token_is(file, call - 1, ".") && !token_is(file, call - 2, "this")))
        return callee;
    const uint64_t name = token_hash(file, call);
    for (uint32_t i = 1; i < file->end && !callee.body; i++)
        if (token_hash(file, i) == name)
            callee = scope_method_at(file, i);
    callee.call = call;
    callee.caller = caller;
    return callee;
}

uint32_t scope_find_annotation(const struct source_scope *method, const char *annotations)
{
    const struct source_file *file = method->file;
    for (uint32_t at = method->name; at > 1 && !token_is(file, at - 1, "{ } ; =");) {
        at--;
        if (token_is(file, at, annotations) && token_is(file, at - 1, "@ ."))
            return at;
        if (token_is(file, at, ")") && token_at(file, at)->match < at)
            at = token_at(file, at)->match;
    }
    return 0;
}

void scope_copy_string(const struct source_file *file, uint32_t open, struct text *to)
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

struct source_scope scope_around(const struct source_file *file, uint32_t token)
{
    for (uint32_t at = token; at > 0; at--) {
        const struct source_scope method = scope_method_at(file, at);
        if (method.body != 0 && method.body < token && token < method.end)
            return method;
    }
    return (struct source_scope){.file = file};
}

/* Returns true if the token is in the method, or outside the body of every method. */
static bool scope_sees(const struct source_scope *scope, uint32_t token)
{
    const struct source_file *file = scope->file;
    const uint32_t parent = token_at(file, token)->parent;
    return (token > scope->name && token < scope->end) || token_is(file, parent, "(") ||
           token_at(file, parent)->parent == 0 || token_is(file, parent - 1, "object") ||
           parent == token_at(file, scope->name)->parent || token_is(file, token - 2, "this");
}

void scope_copy_annotation(const struct source_scope *scope, uint32_t variable,
                           const char *annotation, struct text *to)
{
    const struct source_file *file = scope->file;
    for (uint32_t i = 0; (i = token_find(file, i + 1, file->end, annotation)) != 0;) {
        uint32_t at = token_next(file, i + 1);
        while (token_is_name(file, at + 1) || token_is(file, at + 1, "@"))
            at++;
        if (token_hash(file, at) != token_hash(file, variable))
            continue;
        scope_copy_string(file, i + 1, to);
        if (token_at(file, i)->parent == scope->name + 1)
            return;
    }
}

uint32_t scope_find_assignment(const struct source_scope *scope, uint32_t variable)
{
    const struct source_file *file = scope->file;
    const uint64_t name = token_hash(file, variable);
    uint32_t value = 0, count = 0;
    for (uint32_t i = 1; i < file->end; i++) {
        const uint32_t sign = token_is(file, i + 1, ":") ? i + 3 : i + 1;
        if (token_is(file, sign, "=") && token_hash(file, i) == name && sign + 1 != variable &&
            scope_sees(scope, i)) {
            value = sign + 1;
            count++;
        }
    }
    return count == 1 ? value : 0;
}

uint32_t scope_find_argument(const struct source_scope *scope, uint32_t variable)
{
    const struct source_file *file = scope->file;
    uint32_t argument = scope->call + 2;
    for (uint32_t i = scope->name + 2; scope->caller && i < token_at(file, scope->name + 1)->match;
         i = token_next(file, i)) {
        if (token_hash(file, i) == token_hash(file, variable))
            return argument;
        if (token_is(file, i, ","))
            argument = scope_expression_end(file, argument) + 1;
    }
    return 0;
}
