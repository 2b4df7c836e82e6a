/* Reads the list of a server's calls, changes it, and writes it as settings. */
#include "lab/world_edit/calls.h"

#include <stdio.h>
#include <string.h>

#include "lab/world_edit/wiring.h"

static const char *const call_setting_keys[CALL_SETTINGS] = {
    "calls_op", "calls_keys", "calls_value", "calls_connections", "calls_timeout"};

void callees_read(struct callees *calls, const struct world *world, uint32_t server)
{
    const char *names = setting_text(world, server, "calls");
    memset(calls, 0, sizeof *calls);
    while (calls->count < MAX_CALLEES &&
           text_list_next(&names, calls->entries[calls->count].name, NAME_BYTES))
        calls->count++;
    for (unsigned k = 0; k < CALL_SETTINGS; k++) {
        char setting[LIST_BYTES] = "", value[sizeof calls->entries->values[0]] = "";
        const char *list = setting;
        setting_append(&TEXT(setting), world, server, call_setting_keys[k]);
        for (unsigned i = 0; i <= calls->count; i++) {
            if (*list) /* A single value applies to all calls. */
                text_list_next(&list, value, sizeof value);
            memcpy(calls->entries[i].values[k], value, sizeof value);
        }
    }
}

void callees_insert(struct callees *calls, unsigned position, const char *name, const char *op,
                    const char *keys)
{
    struct callee *call = &calls->entries[position];
    if (calls->count == MAX_CALLEES)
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
    memmove(&calls->entries[position], &calls->entries[position + 1],
            (calls->count-- - position) * sizeof *calls->entries);
}

void callees_append_settings(struct text *pairs, const struct callees *calls,
                             const struct world *world, uint32_t server)
{
    char buffer[LIST_BYTES] = "";
    struct text list = TEXT(buffer);
    for (unsigned i = 0; i < calls->count; i++)
        text_printf(&list, "%s%s", i ? "," : "", calls->entries[i].name);
    pair_append(pairs, "calls", buffer);
    for (unsigned k = 0; k < CALL_SETTINGS; k++) {
        bool all_equal = true;
        for (unsigned i = 1; i < calls->count; i++)
            all_equal =
                all_equal && strcmp(calls->entries[i].values[k], calls->entries[0].values[k]) == 0;
        text_clear(&list);
        for (unsigned i = 0; i < (all_equal ? 1 : calls->count); i++)
            text_printf(&list, "%s%s", i ? "," : "", calls->entries[i].values[k]);
        if (!setting_is(world, server, call_setting_keys[k], buffer))
            pair_append(pairs, call_setting_keys[k], buffer);
    }
}

uint32_t find_called_database(const struct world *world, uint32_t id)
{
    char name[NAME_BYTES];
    const char *list = setting_text(world, id, is_kind(world, id, KIND_CLIENT) ? "to" : "calls");
    while (text_list_next(&list, name, sizeof name))
        if (speaks_sql(world, component_find(world, name)))
            return component_find(world, name);
    return 0;
}
