/*
 * The transcript of an on-call session, in chronological order. The console displays it, and the
 * timeline is built from it.
 */
#include "lab/course/incident/play/on_call_state.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void call_log(struct oncall *oncall, enum oncall_kind kind, const char *words)
{
    oncall->said =
        array_grow(oncall->said, oncall->said_count, &oncall->said_limit, sizeof *oncall->said);
    struct said *said = &oncall->said[oncall->said_count++];
    *said = (struct said){.kind = kind, .at_ns = oncall_now(oncall), .words = xstrdup(words)};
    if (kind == ONCALL_TYPED || kind == ONCALL_NOTE)
        memcpy(said->who, oncall->speaker, sizeof said->who);
    size_t bytes = strlen(said->words);
    while (bytes > 0 && said->words[bytes - 1] == '\n')
        said->words[--bytes] = 0;
}

void call_printf(struct oncall *oncall, enum oncall_kind kind, const char *format, ...)
{
    char words[2 * LINE_MAX_BYTES] = "";
    va_list arguments;
    va_start(arguments, format);
    text_vprintf(&TEXT(words), format, arguments);
    va_end(arguments);
    call_log(oncall, kind, words);
}

void call_log_unavailable(struct oncall *oncall, const char *what)
{
    call_printf(
        oncall, ONCALL_REFUSED,
        CALL_TR(oncall,
                "`%s` is not available until the retrospective. Type `help` to list the commands.",
                "`%s`: 회고 전에는 쓸 수 없습니다. 쓸 수 있는 명령은 `help`로 확인하세요."),
        what);
}

void call_log_not_allowed(struct oncall *oncall, const char *verb)
{
    if (strcmp(verb, "share") == 0)
        call_log_unavailable(oncall, verb);
    else
        call_printf(
            oncall, ONCALL_REFUSED,
            CALL_TR(
                oncall,
                "`%s` is not available during an incident. Type `help` to list the commands.",
                "온콜에서는 `%s` 명령을 쓸 수 없습니다. 쓸 수 있는 명령은 `help`로 확인하세요."),
            verb);
}

void call_log_error(struct oncall *oncall, enum oncall_kind kind, const struct error *error)
{
    char words[LINE_MAX_BYTES];
    error_add(&TEXT_CLEARED(words), error, oncall->options.language);
    call_log(oncall, kind, words);
}

uint32_t oncall_said_count(const struct oncall *oncall)
{
    return oncall->said_count;
}

struct oncall_said oncall_said(const struct oncall *oncall, uint32_t i)
{
    if (i >= oncall->said_count)
        return (struct oncall_said){.words = "", .who = "", .subject = ""};
    const struct said *said = &oncall->said[i];
    bool held = oncall->asks == ONCALL_ASKS_BET && i == oncall->held_said;
    return (struct oncall_said){
        .kind = said->kind,
        .at_ns = said->at_ns,
        .changes = said->changes && !held,
        .words = said->words,
        .who = said->who,
        .subject = said->subject ? component_at(call_world(oncall), said->subject)->name : "",
        .unanswered = said->unanswered};
}

struct said *said_typed(struct oncall *oncall)
{
    for (uint32_t i = oncall->said_count; i > 0; i--)
        if (oncall->said[i - 1].kind == ONCALL_TYPED)
            return &oncall->said[i - 1];
    return NULL;
}

bool oncall_has_component(const struct oncall *oncall, const char *name)
{
    const struct world *world = call_world(oncall);
    uint32_t id = component_find(world, name);
    return id && component_at(world, id)->kind != KIND_ALERT;
}
