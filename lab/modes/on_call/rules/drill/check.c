/* Implements `outage check` for a drill: its texts, its variants, and finishing with Enter alone.
 */
#include "lab/modes/on_call/rules/check.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "lab/modes/on_call/rules/drill/diagnosis.h"
#include "lab/modes/on_call/rules/drill/state.h"

#define DRILL_ENTERS_MAX    120
#define DRILL_TITLE_COLUMNS 30

static struct spot drill_spot(const struct drill *drill, const struct drill_rule *rule)
{
    return (struct spot){drill->incident->path, drill->incident->world, rule->words->line, NULL, 0};
}

/* --- Texts ------------------------------------------------------------------------------------ */

static void drill_require_item(struct check *check, const struct lesson_text *text,
                               enum drill_section section, const char *name)
{
    char item[2 * NAME_BYTES];
    text_printf(&TEXT(item), "- %s: ...", name);
    if (text->block_count[section] && !drill_find_item(text, section, name))
        check_fail(check, spot_text(text, text->step_line[section], NULL), ERROR_DRILL_MISSING,
                   item, NULL, NULL);
}

static void drill_check_block(struct check *check, const struct drill *drill,
                              enum language language, enum drill_section section,
                              const struct block *block)
{
    struct spot spot = spot_text(&drill->incident->text[language], block->line, NULL);
    const char *title = strstr(block->words, ": ");
    struct advice runbook = {0};
    struct error error;
    bool is_valid = section == DRILL_SECTION_RUNBOOK
                        ? drill_runbook_block_add(&runbook, &drill->incident->text[language], block,
                                                  language, &error)
                        : drill_validate_text(drill, block->words, &error);
    advice_release(&runbook);
    if (!is_valid)
        check_fail_error(check, spot, &error);
    if (section == DRILL_SECTION_STEPS && title &&
        text_cells(title + 2, strlen(title + 2)) > DRILL_TITLE_COLUMNS)
        check_fail(check, spot, ERROR_LESSON_LONG, title + 2, NULL, NULL);
}

static void drill_check_symptom_labels(struct check *check, const struct drill *drill,
                                       const struct lesson_text *text)
{
    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++) {
        char label[2 * NAME_BYTES];
        text_printf(&TEXT(label), DRILL_LABEL_FORMAT, rule->name);
        if (rule->kind == DRILL_SYMPTOM)
            drill_require_item(check, text, DRILL_SECTION_CAPTIONS, label);
    }
}

static void drill_check_details(struct check *check, const struct drill *drill,
                                const struct lesson_text *text)
{
    const char *parent = "";
    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++) {
        char item[DRILL_TEXT_BYTES];
        text_printf(&TEXT(item), DRILL_REASON_FORMAT, parent, rule->name);
        if (rule->kind == DRILL_REASON)
            drill_require_item(check, text, DRILL_SECTION_CAPTIONS, item);
        else if (rule->kind == DRILL_ACTION && strcmp(drill_word(rule, rule->action), "say") == 0)
            drill_require_item(check, text, DRILL_SECTION_CAPTIONS,
                               drill_word(rule, rule->action + 1));
        else if (rule->kind <= DRILL_MISTAKE)
            parent = rule->name;
    }
}

static void drill_check_question(struct check *check, const struct lesson_text *text)
{
    for (enum diagnosis_part part = 0; part < DIAGNOSIS_PARTS; part++)
        if (diagnosis_part_types[part].item)
            drill_require_item(check, text, DRILL_SECTION_ENDING, diagnosis_part_types[part].item);
    if (!*drill_find_evidence(text))
        check_fail(check, spot_text(text, text->step_line[DRILL_SECTION_ENDING], NULL),
                   ERROR_DRILL_MISSING, "```", NULL, NULL);
    if (text->block_count[DRILL_SECTION_ANSWERS] > DIAGNOSIS_ANSWERS_MAX)
        check_fail(check, spot_text(text, text->step_line[DRILL_SECTION_ANSWERS], NULL),
                   ERROR_LESSON_MOST, "answers", GROUPED(DIAGNOSIS_ANSWERS_MAX), NULL);
}

static void drill_check_text(struct check *check, const struct drill *drill, enum language language)
{
    const struct lesson_text *text = &drill->incident->text[language];
    for (enum drill_section section = 0; section < DRILL_SECTIONS; section++)
        for (uint32_t i = 0; i < text->block_count[section]; i++)
            drill_check_block(check, drill, language, section, &text->blocks[section][i]);

    if (drill->about.type->hides_cause)
        drill_check_symptom_labels(check, drill, text);
    else
        drill_require_item(check, text, DRILL_SECTION_CAPTIONS, "ready");
    if (drill_get_behavior(drill)->ending == DRILL_ENDING_QUESTION)
        drill_check_question(check, text);

    drill_require_item(check, text, DRILL_SECTION_CAPTIONS, "passed");
    drill_check_details(check, drill, text);
    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++) {
        if (rule->kind == DRILL_STEP || rule->kind == DRILL_TEST)
            drill_require_item(check, text, DRILL_SECTION_STEPS, rule->name);
        if (rule->kind < DRILL_CASE || rule->kind > DRILL_MISTAKE)
            continue;
        const bool is_hidden = drill->about.type->hides_cause && rule->kind == DRILL_CASE;
        if (!is_hidden && !*drill_get_default_caption(drill, rule->name))
            drill_require_item(check, text, DRILL_SECTION_CAPTIONS, rule->name);
        if (rule[1].kind == DRILL_SHELL && !word_listed(drill_word(&rule[1], 1), "wait undo test"))
            drill_require_item(check, text, DRILL_SECTION_HINTS, rule->name);
    }
}

/* --- Runs ------------------------------------------------------------------------------------- */

static bool drill_has_seen(const struct drill *drill, const char *mistake)
{
    for (uint32_t i = 0; i < drill->rule_count; i++)
        if (drill->seen[i] && strcmp(drill->rules[i].name, mistake) == 0)
            return true;
    return false;
}

static bool drill_has_failed_with(const struct drill *drill, const char *caption)
{
    const char *failure = drill->progress.failure;
    const struct drill_rule *reason = drill_find_reason(drill, failure);
    if (reason && strcmp(reason->name, caption) == 0)
        return true;
    return strcmp(drill->advice.name, caption) == 0 || (failure && strcmp(failure, caption) == 0);
}

static bool drill_last_output_has(const struct drill *drill, const char *sign)
{
    char expanded[LINE_MAX_BYTES];
    drill_expand(drill, &TEXT_CLEARED(expanded), sign);
    for (uint32_t i = oncall_entry_count(drill->console); i-- > 0;) {
        struct oncall_entry entry = oncall_entry(drill->console, i);
        if (entry.kind == ONCALL_TYPED)
            break;
        if (strstr(entry.text, expanded))
            return true;
    }
    return false;
}

static void drill_check_enter(struct check *check, struct drill *drill,
                              const struct drill_rule *from)
{
    char line[LINE_MAX_BYTES] = "";
    for (unsigned i = 0; i < DRILL_ENTERS_MAX && drill_verdict(drill) != DRILL_PASSED; i++) {
        drill_press_enter(drill, &TEXT(line));
        if (!line[0])
            continue;
        drill_submit_line(drill, line);
        drill_advance_until_ready(drill);
        /* The filled-in commands alone must never lead to a failed test. */
        if (drill->line.is_refused || (from == drill->rules && !drill->line.uses_shell &&
                                       drill_verdict(drill) == DRILL_FAILED))
            break;
    }
    if (drill_verdict(drill) != DRILL_PASSED)
        check_fail(check, drill_spot(drill, from), ERROR_DRILL_ENTER, drill->advice.name, line,
                   NULL);
}

static void drill_check_variant(struct check *check, struct drill *drill,
                                const struct drill_rule *variant)
{
    for (const struct drill_rule *rule = variant + 1; rule->kind > DRILL_VARIANT; rule++) {
        char line[LINE_MAX_BYTES];
        if (rule->kind == DRILL_SHELL) {
            drill_expand(drill, &TEXT_CLEARED(line), drill_word(rule, 1));
            drill_submit_line(drill, line);
            drill_advance_until_ready(drill);
            if (drill->line.is_refused && rule[1].kind != DRILL_SIGN)
                check_fail(check, drill_spot(drill, rule), ERROR_DRILL_REFUSED, variant->name, NULL,
                           NULL);
        } else if (rule->kind == DRILL_SIGN ? !drill_last_output_has(drill, rule->name)
                                            : !drill_holds(drill, rule)) {
            check_fail(check, drill_spot(drill, rule), ERROR_DRILL_UNMET, drill_word(rule, 0),
                       drill->advice.name, variant->name);
        }
    }
    drill_finish(drill);
    for (unsigned i = 2; i < variant->words->count; i++) {
        const char *claim = drill_word(variant, i);
        bool holds = i == 2 ? (drill_verdict(drill) == DRILL_PASSED) == variant->has_option
                            : drill_has_seen(drill, claim) || drill_has_failed_with(drill, claim);
        if (!holds)
            check_fail(check, drill_spot(drill, variant), ERROR_DRILL_UNMET, claim,
                       drill->advice.name, variant->name);
    }
    drill_check_enter(check, drill, variant);
}

/* Doing nothing must fail, and Enter alone must then lead through the whole drill. */
static void drill_check_start(struct check *check, struct drill *drill)
{
    drill_finish(drill);
    if (drill_verdict(drill) == DRILL_PASSED)
        check_fail(check, drill_spot(drill, drill_find_rule(drill, DRILL_GOAL, NULL)),
                   ERROR_DRILL_TRIVIAL, NULL, NULL, NULL);
    uint32_t first = drill->record_count;
    drill_check_enter(check, drill, drill->rules);
    for (uint32_t i = first; i < drill->record_count; i++)
        if (drill->records[i].failed)
            check_fail(check, drill_spot(drill, drill->records[i].rule), ERROR_DRILL_ACTION,
                       drill->records[i].command, NULL, NULL);
}

static struct drill *drill_open_for_check(struct check *check, uint64_t seed)
{
    char message[DRILL_TEXT_BYTES], path[COMMAND_BYTES];
    /* Without a slash, the folder could be taken for the name of another drill. */
    text_printf(&TEXT(path), "%s%s", strchr(check->folder, '/') ? "" : "./", check->folder);
    struct drill *drill = drill_open(
        path, &(struct oncall_options){.language = check->language, .seed = seed}, &TEXT(message));
    if (!drill) {
        check->report(check->user, message);
        check->failed++;
    }
    return drill;
}

/* Plays each variant in a new run, and collects in `drill` the mistakes that have appeared. */
static void drill_check_runs(struct check *check, struct drill *drill, uint64_t seed)
{
    for (uint32_t i = 0; i < drill->rule_count; i++) {
        if (i && drill->rules[i].kind != DRILL_VARIANT)
            continue;
        struct drill *run = drill_open_for_check(check, seed);
        if (!run)
            return;
        if (i)
            drill_check_variant(check, run, &run->rules[i]);
        else
            drill_check_start(check, run);
        for (uint32_t k = 0; k < drill->rule_count; k++)
            drill->seen[k] = drill->seen[k] || run->seen[k];
        drill_close(run);
    }
}

uint32_t drill_check(const char *folder, unsigned seeds, enum language language,
                     void (*report)(void *user, const char *line), void *user)
{
    struct incident_check content = {
        .check = {.folder = folder, .language = language, .report = report, .user = user}};
    struct check *check = &content.check;
    struct drill *drill = drill_open_for_check(check, 0);
    if (!drill)
        return check->failed;
    content.incident = drill->incident;
    const struct drill_rule *solution = drill_find_rule(drill, DRILL_VARIANT, "solution");
    for (unsigned seed = 0; seed < seeds && !check->failed; seed++)
        drill_check_runs(check, drill, seed);
    if (!solution || !solution->has_option)
        check_fail(check, drill_spot(drill, drill->rules), ERROR_DRILL_MISSING,
                   "variant solution passes", NULL, NULL);
    for (const struct drill_rule *rule = drill->rules; seeds && rule->kind; rule++)
        if (rule->kind == DRILL_MISTAKE && !rule->is_included && !drill_has_seen(drill, rule->name))
            check_fail(check, drill_spot(drill, rule), ERROR_DRILL_UNSEEN, rule->name, NULL, NULL);
    incident_check_form(&content, &drill_form, drill->about.id,
                        drill_get_behavior(drill)->optional_sections);
    for (enum language i = 0; i < LANGUAGES; i++)
        drill_check_text(check, drill, i);
    drill_close(drill);
    return check->failed;
}
