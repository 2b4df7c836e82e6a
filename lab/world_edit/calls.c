/* Reads the list of a server's calls, changes it, and writes it as settings. */
#include "lab/world_edit/calls.h"

#include <stdio.h>
#include <string.h>

#include "lab/world_edit/wiring.h"

static const char *const keys_of_calls[CALL_SETTINGS] = {"calls_op", "calls_keys", "calls_value",
                                                         "calls_connections", "calls_timeout"};

void callees_read(struct callees *calls, const struct world *world, uint32_t server)
{
    const char *names = setting_text(world, server, "calls");
    memset(calls, 0, sizeof *calls);
    while (calls->count < CALLS_MOST &&
           text_list_next(&names, calls->at[calls->count].name, NAME_BYTES))
        calls->count++;
    for (unsigned k = 0; k < CALL_SETTINGS; k++) {
        char setting[LIST_BYTES] = "", value[sizeof calls->at->values[0]] = "";
        const char *list = setting;
        setting_add(&TEXT(setting), world, server, keys_of_calls[k]);
        for (unsigned i = 0; i <= calls->count; i++) {
            if (*list) /* A single value applies to all calls. */
                text_list_next(&list, value, sizeof value);
            memcpy(calls->at[i].values[k], value, sizeof value);
        }
    }
}

void callees_insert(struct callees *calls, unsigned position, const char *name, const char *op,
                    const char *keys)
{
    struct callee *call = &calls->at[position];
    if (calls->count == CALLS_MOST)
        return;
    memmove(call + 1, call, (++calls->count - position) * sizeof *call);
    snprintf(call->name, sizeof call->name, "%s", name);
    if (op)
        snprintf(call->values[CALL_OP], sizeof call->values[0], "%s", op);
    if (keys)
        snprintf(call->values[CALL_KEYS], sizeof call->values[0], "%s", keys);
}

void callees_remove(struct callees *calls, unsigned position)
{
    memmove(&calls->at[position], &calls->at[position + 1],
            (calls->count-- - position) * sizeof *calls->at);
}

void callees_add(struct text *pairs, const struct callees *calls, const struct world *world,
                 uint32_t server)
{
    char words[LIST_BYTES] = "";
    struct text list = TEXT(words);
    for (unsigned i = 0; i < calls->count; i++)
        text_printf(&list, "%s%s", i ? "," : "", calls->at[i].name);
    pair_add(pairs, "calls", words);
    for (unsigned k = 0; k < CALL_SETTINGS; k++) {
        bool alike = true;
        for (unsigned i = 1; i < calls->count; i++)
            alike = alike && strcmp(calls->at[i].values[k], calls->at[0].values[k]) == 0;
        text_clear(&list);
        for (unsigned i = 0; i < (alike ? 1 : calls->count); i++)
            text_printf(&list, "%s%s", i ? "," : "", calls->at[i].values[k]);
        if (!setting_is(world, server, keys_of_calls[k], words))
            pair_add(pairs, keys_of_calls[k], words);
    }
}

uint32_t database_called(const struct world *world, uint32_t id)
{
    char name[NAME_BYTES];
    const char *list = setting_text(world, id, is_kind(world, id, KIND_CLIENT) ? "to" : "calls");
    while (text_list_next(&list, name, sizeof name))
        if (speaks_sql(world, component_find(world, name)))
            return component_find(world, name);
    return 0;
}
