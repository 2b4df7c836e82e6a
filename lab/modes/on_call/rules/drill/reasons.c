/* Says in which way a goal has failed or a mistake has happened, and which change is to blame. */
#include <string.h>

#include "lab/modes/on_call/rules/drill/state.h"

static bool drill_is_detail(const struct drill_rule *rule)
{
    return rule->kind == DRILL_REASON || rule->kind == DRILL_BLAME || rule->kind == DRILL_SHELL;
}

static bool drill_is_judgment(const struct drill_rule *rule, const char *name)
{
    return name && rule->kind >= DRILL_GOAL && rule->kind <= DRILL_MISTAKE &&
           strcmp(rule->name, name) == 0;
}

void drill_choose_reason(struct drill *drill, const struct drill_rule *rule)
{
    bool is_chosen = false;
    for (rule++; drill_is_detail(rule); rule++) {
        const bool chooses = rule->kind == DRILL_REASON && !is_chosen && drill_holds(drill, rule);
        drill->progress.done[rule - drill->rules] = chooses;
        is_chosen = is_chosen || chooses;
    }
}

const struct drill_rule *drill_find_reason(const struct drill *drill, const char *name)
{
    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++) {
        if (!drill_is_judgment(rule, name))
            continue;
        for (const struct drill_rule *reason = rule + 1; drill_is_detail(reason); reason++)
            if (drill->progress.done[reason - drill->rules])
                return reason;
    }
    return NULL;
}

void drill_append_caption(const struct drill *drill, struct text *to, const char *name)
{
    char item[DRILL_TEXT_BYTES];
    const struct drill_rule *reason = drill_find_reason(drill, name);
    if (reason) {
        text_printf(&TEXT(item), DRILL_REASON_FORMAT, name, reason->name);
        name = item;
    }
    drill_item_add(drill, to, DRILL_SECTION_CAPTIONS, name);
}

const struct drill_rule *drill_find_blame(const struct drill *drill, const char *name)
{
    const struct drill_rule *reason = drill_find_reason(drill, name);
    if (reason && reason[1].kind == DRILL_BLAME)
        return &reason[1];

    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++)
        if (drill_is_judgment(rule, name) && rule[1].kind == DRILL_BLAME)
            return &rule[1];
    return NULL;
}
