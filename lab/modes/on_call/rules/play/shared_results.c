/*
 * Formats an incident's result as one line, and compares the results that were pasted. See
 * shared_results.h.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/modes/on_call/rules/scorecard.h"

#include <stdio.h>
#include <string.h>

#define MAX_LOSS_DIGITS 15
/* In a result line, this starts the changes of a response that missed a goal. Earlier versions
 * read it as part of the changes. */
#define MISSED_MARK "× "

struct shared_results *oncall_shared_results(struct oncall *oncall)
{
    return &oncall->shared_results;
}

uint64_t oncall_seed(const struct oncall *oncall)
{
    return oncall->options.seed ? oncall->options.seed : oncall->incident->seed;
}

static const char *subject_of(const struct oncall *oncall)
{
    return oncall->incident->id[0] ? oncall->incident->id : "-";
}

/* Appends as many whole changes as fit, followed by the number of omitted ones. */
static void append_change_list(const struct oncall *oncall, struct text *to)
{
    uint32_t listed = 0, omitted = 0;
    text_add(to, oncall_is_replay(oncall) ? ONCALL_TR(oncall, "(retry) ", "(재도전) ") : "");
    if (oncall->used_undo)
        text_add(to, ONCALL_TR(oncall, "(used undo) ", "(undo 사용) "));
    for (uint32_t i = 0; i < oncall->transcript_count; i++) {
        const struct transcript_entry *entry = &oncall->transcript[i];
        if (entry->kind != ONCALL_TYPED || !entry->is_change)
            continue;
        if (omitted || to->used + strlen(entry->text) + 20 > SHARED_CHANGES_BYTES) {
            omitted++;
            continue;
        }
        text_add(to, listed++ ? "; " : "");
        oncall_relative_time_add(to, (int64_t)entry->at_ns - (int64_t)oncall->paged_ns);
        text_printf(to, " %s", entry->text);
    }
    if (omitted)
        text_printf(to, ONCALL_TR(oncall, " and %u more", " 외 %u개"), omitted);
    else if (!listed)
        text_add(to, ONCALL_TR(oncall, "changed nothing", "변경 없음"));
}

static void set_result_losses(struct shared_result *shared, const struct incident_losses *losses)
{
    memcpy(shared->losses, losses->totals, sizeof shared->losses);
    shared->losses[INCIDENT_DOWNTIME] /= (int64_t)SECOND_NS;
}

static void make_own_result(struct oncall *oncall, struct shared_result *shared)
{
    struct oncall_result result;
    struct text changes = TEXT(shared->changes);
    oncall_result(oncall, &result);
    snprintf(shared->name, sizeof shared->name, "%s",
             oncall->shared_results.player_name[0] ? oncall->shared_results.player_name
                                                   : ONCALL_TR(oncall, "You", "나"));
    text_clear(&changes);
    shared->missed_goal = !scorecard_passes(oncall->incident, &result.total);
    text_add(&changes, shared->missed_goal ? MISSED_MARK : "");
    append_change_list(oncall, &changes);
    set_result_losses(shared, &result.total);
}

static const char *loss_name(const struct oncall *oncall, unsigned loss)
{
    static const char *const names[INCIDENT_LOSSES][2] = {
        {"lost", "유실"}, {"failed", "실패"}, {"down", "중단"}};
    return ONCALL_TR(oncall, names[loss][0], names[loss][1]);
}

static void append_loss(struct text *to, const struct shared_result *shared, unsigned loss)
{
    text_add(to, oncall_loss_digits(shared->losses[loss]).digits);
    text_add(to, loss == INCIDENT_DOWNTIME ? " s" : "");
}

void shared_result_line_add(struct oncall *oncall, struct text *to)
{
    struct result_line line = {.kind = LINE_INCIDENT, .seed = oncall_seed(oncall)};
    struct shared_result own;
    make_own_result(oncall, &own);
    memcpy(line.name, own.name, sizeof line.name);
    snprintf(line.subject, sizeof line.subject, "%.47s", subject_of(oncall));
    memcpy(line.cells[0], own.changes, sizeof own.changes);
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
        struct text cell = TEXT(line.cells[1 + loss]);
        text_printf(&cell, "%s ", loss_name(oncall, loss));
        append_loss(&cell, &own, loss);
    }
    result_line_append(to, &line, oncall->options.language);
}

/* Parses a cell such as "failed 9,044", in either language. */
static bool parse_loss(const char *cell, int64_t *number)
{
    unsigned digits = 0;
    *number = 0;
    for (const char *c = cell; *c && digits <= MAX_LOSS_DIGITS; c++)
        if (*c >= '0' && *c <= '9') {
            *number = *number * 10 + (*c - '0');
            digits++;
        }
    *number = strstr(cell, " -") ? -*number : *number;
    return digits && digits <= MAX_LOSS_DIGITS;
}

bool shared_result_parse(struct oncall *oncall, const char *text, struct shared_result *result,
                         struct text *error_text)
{
    struct result_line line;
    char subject[LINE_NAME_BYTES];
    if (!result_line_next(&text, &line)) {
        text_add(error_text, ONCALL_TR(oncall, "not an incident result", "온콜 결과가 아닙니다"));
        return false;
    }
    for (unsigned loss = 0; line.kind == LINE_INCIDENT && loss < INCIDENT_LOSSES; loss++)
        line.is_intact = line.is_intact && parse_loss(line.cells[1 + loss], &result->losses[loss]);
    memcpy(result->name, line.name, sizeof result->name);
    memcpy(result->changes, line.cells[0], sizeof result->changes);
    result->missed_goal = strncmp(result->changes, MISSED_MARK, strlen(MISSED_MARK)) == 0;
    snprintf(subject, sizeof subject, "%.47s", subject_of(oncall));
    return result_line_matches(&line, LINE_INCIDENT, subject, oncall_seed(oncall),
                               oncall->options.language, error_text);
}

bool shared_results_add(struct oncall *oncall, const struct shared_result *result)
{
    struct shared_results *results = &oncall->shared_results;
    struct shared_result own;
    uint32_t i = 0;
    make_own_result(oncall, &own);
    if (strcmp(result->name, results->player_name) == 0 &&
        memcmp(result->losses, own.losses, sizeof own.losses) == 0)
        return true; /* The player's own line was pasted back with the chat. */
    while (i < results->count && strcmp(results->others[i].name, result->name) != 0)
        i++;
    if (i == SHARED_RESULTS_MAX)
        return false;
    results->others[i] = *result;
    results->count += i == results->count;
    return true;
}

static bool shared_result_is_better(const struct shared_result *a, const struct shared_result *b)
{
    if (a->missed_goal != b->missed_goal)
        return b->missed_goal;
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        if (a->losses[loss] != b->losses[loss])
            return a->losses[loss] < b->losses[loss];
    return false;
}

uint32_t shared_results_list_rows(struct oncall *oncall, struct shared_result rows[SHARED_ROWS_MAX])
{
    struct oncall_response responses[SHARED_ROWS_MAX - SHARED_RESULTS_MAX];
    uint32_t count = oncall->shared_results.count;
    if (!count)
        return 0;
    memcpy(rows, oncall->shared_results.others, count * sizeof *rows);
    uint32_t response_count =
        oncall_list_responses(oncall, responses, SHARED_ROWS_MAX - SHARED_RESULTS_MAX);
    for (uint32_t i = 0; i < response_count; i++) {
        if (responses[i].is_player) {
            make_own_result(oncall, &rows[count++]);
        } else if (responses[i].known) {
            rows[count].name[0] = 0;
            rows[count].missed_goal = !responses[i].goals_met;
            snprintf(rows[count].changes, sizeof rows[count].changes, "%s%s",
                     rows[count].missed_goal ? MISSED_MARK : "", responses[i].description);
            set_result_losses(&rows[count++], &responses[i].losses);
        }
    }
    for (uint32_t i = 1; i < count; i++)
        for (uint32_t k = i; k > 0 && shared_result_is_better(&rows[k], &rows[k - 1]); k--) {
            const struct shared_result row = rows[k];
            rows[k] = rows[k - 1];
            rows[k - 1] = row;
        }
    return count;
}
