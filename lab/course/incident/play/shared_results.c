/*
 * Formats an incident's result as one line, and compares the results that were pasted. See
 * shared_results.h.
 */
#include "lab/course/incident/play/on_call_state.h"

#include <stdio.h>
#include <string.h>

#define MAX_LOSS_DIGITS 15

struct nights *oncall_nights(struct oncall *oncall)
{
    return &oncall->nights;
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
    uint32_t all = 0, more = 0;
    text_add(to, oncall_is_replay(oncall) ? CALL_TR(oncall, "(retry) ", "(재도전) ") : "");
    for (uint32_t i = 0; i < oncall->said_count; i++) {
        const struct said *said = &oncall->said[i];
        if (said->kind != ONCALL_TYPED || !said->changes)
            continue;
        if (more || to->used + strlen(said->words) + 20 > NIGHT_DID_BYTES) {
            more++;
            continue;
        }
        text_add(to, all++ ? "; " : "");
        oncall_since_add(to, (int64_t)said->at_ns - (int64_t)oncall->paged_ns);
        text_printf(to, " %s", said->words);
    }
    if (more)
        text_printf(to, CALL_TR(oncall, " and %u more", " 외 %u개"), more);
    else if (!all)
        text_add(to, CALL_TR(oncall, "changed nothing", "변경 없음"));
}

static void set_result_losses(struct night *night, const struct incident_losses *losses)
{
    memcpy(night->of, losses->of, sizeof night->of);
    night->of[INCIDENT_DOWNTIME] /= (int64_t)SECOND_NS;
}

static void make_own_result(struct oncall *oncall, struct night *night)
{
    struct oncall_result result;
    struct text did = TEXT(night->did);
    oncall_result(oncall, &result);
    snprintf(night->name, sizeof night->name, "%s",
             oncall->nights.own[0] ? oncall->nights.own : CALL_TR(oncall, "You", "나"));
    text_clear(&did);
    append_change_list(oncall, &did);
    set_result_losses(night, &result.all);
}

static const char *loss_name(const struct oncall *oncall, unsigned loss)
{
    static const char *const names[INCIDENT_LOSSES][2] = {
        {"lost", "유실"}, {"failed", "실패"}, {"down", "중단"}};
    return CALL_TR(oncall, names[loss][0], names[loss][1]);
}

static void loss_add(struct text *to, const struct night *night, unsigned loss)
{
    text_add(to, oncall_loss_digits(night->of[loss]).digits);
    text_add(to, loss == INCIDENT_DOWNTIME ? " s" : "");
}

void night_line_add(struct oncall *oncall, struct text *to)
{
    struct result_line line = {.kind = LINE_NIGHT, .seed = oncall_seed(oncall)};
    struct night own;
    make_own_result(oncall, &own);
    memcpy(line.name, own.name, sizeof line.name);
    snprintf(line.subject, sizeof line.subject, "%.47s", subject_of(oncall));
    memcpy(line.cells[0], own.did, sizeof own.did);
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
        struct text cell = TEXT(line.cells[1 + loss]);
        text_printf(&cell, "%s ", loss_name(oncall, loss));
        loss_add(&cell, &own, loss);
    }
    result_line_add(to, &line, oncall->options.language);
}

/* Parses a cell such as "failed 9,044", in either language. */
static bool loss_read(const char *cell, int64_t *number)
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

bool night_read(struct oncall *oncall, const char *words, struct night *night, struct text *why)
{
    struct result_line line;
    char subject[LINE_NAME_BYTES];
    if (!result_line_next(&words, &line)) {
        text_add(why, CALL_TR(oncall, "not an incident result", "온콜 결과가 아닙니다"));
        return false;
    }
    for (unsigned loss = 0; line.kind == LINE_NIGHT && loss < INCIDENT_LOSSES; loss++)
        line.whole = line.whole && loss_read(line.cells[1 + loss], &night->of[loss]);
    memcpy(night->name, line.name, sizeof night->name);
    memcpy(night->did, line.cells[0], sizeof night->did);
    snprintf(subject, sizeof subject, "%.47s", subject_of(oncall));
    return result_line_matches(&line, LINE_NIGHT, subject, oncall_seed(oncall),
                               oncall->options.language, why);
}

bool nights_add(struct oncall *oncall, const struct night *night)
{
    struct nights *nights = &oncall->nights;
    struct night own;
    uint32_t i = 0;
    make_own_result(oncall, &own);
    if (strcmp(night->name, nights->own) == 0 && memcmp(night->of, own.of, sizeof own.of) == 0)
        return true; /* The player's own line was pasted back with the chat. */
    while (i < nights->count && strcmp(nights->others[i].name, night->name) != 0)
        i++;
    if (i == NIGHTS_MAX)
        return false;
    nights->others[i] = *night;
    nights->count += i == nights->count;
    return true;
}

static bool is_cheaper(const struct night *a, const struct night *b)
{
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        if (a->of[loss] != b->of[loss])
            return a->of[loss] < b->of[loss];
    return false;
}

uint32_t nights_rows(struct oncall *oncall, struct night rows[NIGHT_ROWS_MAX])
{
    struct oncall_way ways[NIGHT_ROWS_MAX - NIGHTS_MAX];
    struct oncall_result result;
    uint32_t count = oncall->nights.count;
    if (!count)
        return 0;
    memcpy(rows, oncall->nights.others, count * sizeof *rows);
    oncall_result(oncall, &result);
    uint32_t way_count = oncall_ways(oncall, ways, NIGHT_ROWS_MAX - NIGHTS_MAX);
    for (uint32_t i = 0; i < way_count; i++) {
        if (ways[i].yours) {
            make_own_result(oncall, &rows[count++]);
        } else if (ways[i].known) {
            for (unsigned loss = 0; result.repaired_ns != TIME_NEVER && loss < INCIDENT_LOSSES;
                 loss++)
                ways[i].losses.of[loss] += result.looking.of[loss];
            rows[count].name[0] = 0;
            snprintf(rows[count].did, sizeof rows[count].did, "%s", ways[i].words);
            set_result_losses(&rows[count++], &ways[i].losses);
        }
    }
    for (uint32_t i = 1; i < count; i++)
        for (uint32_t k = i; k > 0 && is_cheaper(&rows[k], &rows[k - 1]); k--) {
            const struct night row = rows[k];
            rows[k] = rows[k - 1];
            rows[k - 1] = row;
        }
    return count;
}

const char *nights_heading(const struct oncall *oncall)
{
    return CALL_TR(oncall, "Your group's results since being paged",
                   "참가자별 결과 (온콜 호출 이후)");
}

const char *nights_remark(const struct oncall *oncall)
{
    return CALL_TR(oncall,
                   "Each participant's results are measured until a fixed time after their last "
                   "change. The reference responses start at the first change made on this "
                   "computer, or at the time of the page if nothing was changed.",
                   "참가자별 결과는 각자의 마지막 변경 후 동일한 시간이 지날 때까지 집계합니다. "
                   "비교용 대응 방법은 이 컴퓨터에서 처음 변경한 시점부터 적용합니다. 변경이 "
                   "없었다면 온콜 호출 시점부터 적용합니다.");
}

void nights_markdown(struct oncall *oncall, struct text *to)
{
    struct night rows[NIGHT_ROWS_MAX];
    uint32_t count = nights_rows(oncall, rows);
    if (!count)
        return;
    TEXT_TEMPLATE(to, "\n## {0}\n\n| {1} |", nights_heading(oncall),
                  CALL_TR(oncall, "Name | Changes", "이름 | 변경 내용"));
    for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++)
        oncall_cell_add(to, loss_name(oncall, loss));
    text_add(to, "\n| --- | --- | ---: | ---: | ---: |\n");
    for (uint32_t i = 0; i < count; i++) {
        text_add(to, "|");
        oncall_cell_add(to, rows[i].name);
        oncall_cell_add(to, rows[i].did);
        for (unsigned loss = 0; loss < INCIDENT_LOSSES; loss++) {
            text_add_char(to, ' ');
            loss_add(to, &rows[i], loss);
            text_add(to, " |");
        }
        text_add(to, "\n");
    }
    TEXT_TEMPLATE(to, "\n{0}\n", nights_remark(oncall));
}
