/* Builds plans, generates unused names and reads component settings by key. */
#include "lab/world_edit/plan.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/session/language/script.h"

#define NAME_STEM_MAX 24 /* A name has at most 31 characters, including its number. */

const char *const naming_keys[] = {
    "via",         "to",        "calls",     "from",           "watch", "bus",
    "replicaof",   "subscribe", "publish",   "sessions",       "join",  "standby",
    "dead-letter", "cache",     "read_from", "calls_at_start", NULL};

void plan_begin(struct plan *plan, const struct world *world)
{
    memset(plan, 0, sizeof *plan);
    plan->world = world;
}

bool plan_next(const struct plan *plan, size_t *at, char line[COMMAND_BYTES])
{
    if (plan->refusal || *at >= plan->used)
        return false;
    size_t bytes = strcspn(plan->lines + *at, "\n");
    snprintf(line, COMMAND_BYTES, "%.*s", (int)bytes, plan->lines + *at);
    *at += bytes + 1;
    return true;
}

const struct plan_change *plan_find(const struct plan *plan, enum plan_action action,
                                    const char *name)
{
    for (uint32_t i = 0; i < plan->change_count && !plan->refusal; i++)
        if (plan->changes[i].action == action &&
            (!name || strcmp(plan->changes[i].name, name) == 0))
            return &plan->changes[i];
    return NULL;
}

const struct plan_change *plan_main_addition(const struct plan *plan)
{
    const struct plan_change *chosen = plan_find(plan, PLAN_ADD_COMPONENT, plan->chosen);
    return chosen ? chosen : plan_find(plan, PLAN_ADD_COMPONENT, NULL);
}

void plan_clear_lines(struct plan *plan)
{
    plan->lines[0] = 0;
    plan->used = 0;
    plan->change_count = 0;
    plan->changes_hosts = false;
}

/* Records what the line at the end of the plan does. Returns false if there is no room. */
static bool record_line(struct plan *plan)
{
    struct script_line line;
    script_parse_line(&line, plan->lines + plan->used);
    bool adds = script_line_is(&line, "add"), removes = script_line_is(&line, "remove");
    bool adds_host = script_line_is(&line, "machine");
    if (adds_host || removes || command_value_of(&line.command, "cores") ||
        command_value_of(&line.command, "ram"))
        plan->changes_hosts = true;
    if (!adds && !removes && !adds_host)
        return true;
    if (plan->change_count == PLAN_CHANGES)
        return false;
    struct plan_change *change = &plan->changes[plan->change_count++];
    *change = (struct plan_change){.action = adds      ? PLAN_ADD_COMPONENT
                                             : removes ? PLAN_REMOVE
                                                       : PLAN_ADD_HOST,
                                   .at = plan->used};
    text_add(&TEXT(change->name), command_word(&line.command, adds ? 2 : 1));
    for (unsigned kind = 1; adds && kind < KIND_COUNT; kind++)
        if (kind_is_called(catalog[kind], command_word(&line.command, 1)))
            change->kind = (enum kind_id)kind;
    return true;
}

void plan_line(struct plan *plan, const char *format, ...)
{
    static const char *const too_much[LANGUAGES] = {
        "This change is too large for the menu. Press : and type the commands.",
        "메뉴로 처리하기에는 변경이 너무 큽니다. : 키를 누르고 명령을 직접 입력하세요."};
    size_t room = sizeof plan->lines - plan->used;
    va_list arguments;
    va_start(arguments, format);
    size_t bytes = (size_t)vsnprintf(plan->lines + plan->used, room, format, arguments);
    va_end(arguments);
    if (bytes + 2 > room || bytes >= COMMAND_BYTES || !record_line(plan)) {
        plan->lines[plan->used] = 0;
        plan->refusal = too_much;
        return;
    }
    plan->used += bytes;
    plan->lines[plan->used++] = '\n';
    plan->lines[plan->used] = 0;
}

void plan_set(struct plan *plan, const char *name, const char *key, const char *value)
{
    char pair[COMMAND_BYTES];
    pair_add(&TEXT(pair), key, value);
    plan_line(plan, "set %s%s", name, pair);
}

void plan_choose(struct plan *plan, const char *name)
{
    snprintf(plan->chosen, sizeof plan->chosen, "%s", name);
}

static bool is_taken(const struct plan *plan, const char *name)
{
    for (uint32_t i = 0; i < plan->name_count; i++)
        if (strcmp(plan->names[i], name) == 0)
            return true;
    return component_find(plan->world, name) != 0;
}

const char *plan_new_name(struct plan *plan, const char *like)
{
    if (plan->name_count == PLAN_NAMES)
        abort(); /* No addition has this many components. */
    char *name = plan->names[plan->name_count];
    size_t stem = strlen(like);
    while (stem > 1 && like[stem - 1] >= '0' && like[stem - 1] <= '9')
        stem--;
    const char *dash = like[stem] ? "" : "-";
    snprintf(name, NAME_BYTES, "%s", like);
    for (unsigned number = 2; is_taken(plan, name); number++)
        snprintf(name, NAME_BYTES, "%.*s%s%u", (int)(stem < NAME_STEM_MAX ? stem : NAME_STEM_MAX),
                 like, dash, number);
    plan->name_count++;
    return name;
}

/* --- Settings --------------------------------------------------------------------------------- */

/* Reads the configuration file's value for a process that is down, because changes take effect
 * only at its next start. */
static uint64_t setting_value(const struct world *world, uint32_t id, unsigned row)
{
    const struct component *part = component_at(world, id);
    const uint64_t *file = arena_at(&world->region, part->file);
    return catalog[part->kind]->process && !part->up ? file[row] : parameter_get(world, id, row);
}

const char *setting_text(const struct world *world, uint32_t id, const char *key)
{
    const struct kind *kind = component_kind(world, id);
    int row = parameter_find(kind, key);
    if (row < 0 || kind->parameters[row].unit != UNIT_TEXT)
        return "";
    return string_at(world, (ref)setting_value(world, id, (unsigned)row));
}

void setting_add(struct text *text, const struct world *world, uint32_t id, const char *key)
{
    const struct kind *kind = component_kind(world, id);
    int row = parameter_find(kind, key);
    if (row >= 0)
        parameter_add(text, world, &kind->parameters[row], setting_value(world, id, (unsigned)row));
}

bool setting_is(const struct world *world, uint32_t id, const char *key, const char *value)
{
    char now[200] = "";
    setting_add(&TEXT(now), world, id, key);
    return strcmp(now, value) == 0;
}

void pair_add(struct text *text, const char *key, const char *value)
{
    char word[COMMAND_BYTES - 1];
    struct command command;
    snprintf(word, sizeof word, "%s=%s", key, value);
    command_of(&command, word, (const char *)NULL);
    command.words[0].quoted = !*value;
    text_add_char(text, ' ');
    language_join(text, &command);
}

uint32_t master_of(const struct world *world, uint32_t store)
{
    enum { MAX_REPLICA_HOPS = 16 }; /* Replicas may form a cycle. */
    for (unsigned i = 0; i < MAX_REPLICA_HOPS; i++) {
        uint32_t master = component_find(world, setting_text(world, store, "replicaof"));
        if (!is_kind(world, master, KIND_STORE) && !is_database(world, master))
            break;
        store = master;
    }
    return store;
}
