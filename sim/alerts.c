/* Implements the `alert` and `silence` commands. */
#include <string.h>

#include "sim/engine/need.h"
#include "sim/monitor/monitor.h"
#include "sim/parts.h"

#define EXPR       "expr="
#define EXPR_BYTES (sizeof EXPR - 1)

/* Copies the command and turns its expression into a key=value pair: alert NAME expr=EXPR
 * for=... Returns false if the result does not fit. */
static bool copy_with_expr_pair(const struct command *command, struct command *pairs)
{
    memset(pairs, 0, sizeof *pairs);
    pairs->line = command->line;
    pairs->count = command->count;
    for (unsigned i = 0; i < command->count; i++) {
        const char *word = command_word(command, i);
        size_t bytes = strlen(word) + 1, prefix_bytes = i == 2 ? EXPR_BYTES : 0;
        if (pairs->used + prefix_bytes + bytes > sizeof pairs->bytes)
            return false;
        pairs->words[i] = command->words[i];
        pairs->words[i].start = pairs->used;
        memcpy(pairs->bytes + pairs->used, EXPR, prefix_bytes);
        memcpy(pairs->bytes + pairs->used + prefix_bytes, word, bytes);
        pairs->used = (uint16_t)(pairs->used + prefix_bytes + bytes);
    }
    return true;
}

bool act_alert(struct world *world, const struct command *command, struct text *,
               struct error *error)
{
    static const char usage[] = "alert NAME \"EXPR\" for=30s";
    struct command pairs;
    if (!need_count(command, 3, COMMAND_WORDS, usage, error))
        return false;
    for (uint16_t i = 3; i < command->count; i++) { /* Rejects an unquoted expression. */
        const char *word = command_word(command, i);
        if (strchr(word, '=') == NULL || word[0] == '=')
            return error_set(error, ERROR_EXTRA_WORD, i, word, usage);
    }
    if (!copy_with_expr_pair(command, &pairs))
        return need_room(world, error);
    if (build(world, KIND_ALERT, 0, &pairs, 1, 2, error) != 0)
        return true;
    if (error->word == 2 && error->byte >= EXPR_BYTES)
        error->byte = (uint16_t)(error->byte - EXPR_BYTES);
    return false;
}

bool act_silence(struct world *world, const struct command *command, struct text *,
                 struct error *error)
{
    static const char usage[] = "silence ALERT for 1h";
    uint64_t duration_ns;
    if (!need_count(command, 4, 4, usage, error))
        return false;
    uint32_t alert = need_component(world, command, 1, error);
    if (alert == 0)
        return false;
    if (component_at(world, alert)->kind != KIND_ALERT)
        return error_set(error, ERROR_NO_ALERT, 1, command_word(command, 1),
                         component_kind(world, alert)->name);
    if (strcmp(command_word(command, 2), "for") != 0)
        return error_set(error, ERROR_MISSING_WORD, 2, command_word(command, 1), usage);
    if (!need_value(command, 3, UNIT_DURATION, NULL, &duration_ns, error))
        return false;
    alert_silence(world, alert, duration_ns);
    return true;
}
