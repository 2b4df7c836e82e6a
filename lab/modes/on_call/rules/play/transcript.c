/*
 * The transcript of an on-call session, in chronological order. The console displays it, and the
 * timeline is built from it.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/grow.h"
#include "lab/modes/on_call/rules/play/program_prompt.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

void transcript_add(struct oncall *oncall, enum oncall_kind kind, const char *text)
{
    oncall->transcript = array_grow(oncall->transcript, oncall->transcript_count,
                                    &oncall->transcript_capacity, sizeof *oncall->transcript);
    struct transcript_entry *entry = &oncall->transcript[oncall->transcript_count++];
    *entry =
        (struct transcript_entry){.kind = kind, .at_ns = oncall_now(oncall), .text = xstrdup(text)};
    size_t bytes = strlen(entry->text);
    while (bytes > 0 && entry->text[bytes - 1] == '\n')
        entry->text[--bytes] = 0;
}

struct transcript_entry *transcript_add_command(struct oncall *oncall, const char *text)
{
    transcript_add(oncall, ONCALL_TYPED, text);
    struct transcript_entry *entry = transcript_last_command(oncall);
    text_add(&TEXT(entry->author), oncall->speaker);
    text_add(&TEXT(entry->host), oncall_host(oncall));
    text_add(&TEXT(entry->prompt), oncall_program_prompt(oncall));
    return entry;
}

void transcript_undo_since(struct oncall *oncall, uint32_t first)
{
    for (uint32_t i = first; i < oncall->transcript_count; i++) {
        struct transcript_entry *entry = &oncall->transcript[i];
        entry->at_ns = oncall_now(oncall);
        entry->is_change = entry->took_effect = false;
        if (entry->kind != ONCALL_NOTE && entry->kind != ONCALL_HINT)
            entry->is_undone = entry->canceled = true;
    }
}

void transcript_printf(struct oncall *oncall, enum oncall_kind kind, const char *format, ...)
{
    char message[2 * LINE_MAX_BYTES] = "";
    va_list arguments;
    va_start(arguments, format);
    text_vprintf(&TEXT(message), format, arguments);
    va_end(arguments);
    transcript_add(oncall, kind, message);
}

void transcript_add_unavailable(struct oncall *oncall, const char *name)
{
    transcript_printf(
        oncall, ONCALL_REJECTED,
        ONCALL_TR(
            oncall,
            "`%s` is not available until the retrospective. Type `help` to list the commands.",
            "`%s`: 회고 전에는 쓸 수 없습니다. 쓸 수 있는 명령은 `help`로 확인하세요."),
        name);
}

void transcript_add_not_allowed(struct oncall *oncall, const char *verb)
{
    if (strcmp(verb, "share") == 0)
        transcript_add_unavailable(oncall, verb);
    else
        transcript_printf(
            oncall, ONCALL_REJECTED,
            ONCALL_TR(
                oncall,
                "`%s` is not available during an incident. Type `help` to list the commands.",
                "온콜에서는 `%s` 명령을 쓸 수 없습니다. 쓸 수 있는 명령은 `help`로 확인하세요."),
            verb);
}

void transcript_add_error(struct oncall *oncall, enum oncall_kind kind, const struct error *error)
{
    char message[LINE_MAX_BYTES];
    error_add(&TEXT_CLEARED(message), error, oncall->options.language);
    transcript_add(oncall, kind, message);
}

void oncall_clear_screen(struct oncall *oncall)
{
    oncall->first_visible_entry = oncall->transcript_count;
}

uint32_t oncall_first_visible_entry(const struct oncall *oncall)
{
    return oncall->first_visible_entry;
}

uint32_t oncall_entry_count(const struct oncall *oncall)
{
    return oncall->transcript_count;
}

struct oncall_entry oncall_entry(const struct oncall *oncall, uint32_t i)
{
    if (i >= oncall->transcript_count)
        return (struct oncall_entry){.text = "", .author = "", .host = "", .prompt = ""};
    const struct transcript_entry *entry = &oncall->transcript[i];
    bool held = oncall->prompt_state == ONCALL_PROMPT_PREDICTION && i == oncall->held_entry;
    return (struct oncall_entry){.kind = entry->kind,
                                 .at_ns = entry->at_ns,
                                 .is_change = entry->is_change && !held,
                                 .text = entry->text,
                                 .author = entry->author,
                                 .host = entry->host,
                                 .prompt = entry->prompt};
}

struct transcript_entry *transcript_last_command(struct oncall *oncall)
{
    for (uint32_t i = oncall->transcript_count; i > 0; i--)
        if (oncall->transcript[i - 1].kind == ONCALL_TYPED)
            return &oncall->transcript[i - 1];
    return NULL;
}

bool oncall_has_component(const struct oncall *oncall, const char *name)
{
    const struct world *world = oncall_world(oncall);
    uint32_t id = component_find(world, name);
    return id && component_at(world, id)->kind != KIND_ALERT;
}
