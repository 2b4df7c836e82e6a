/*
 * Implements the retrospective's three questions, its timeline, and the replay of the same
 * incident.
 */
#include "lab/course/incident/play/on_call_state.h"
#include "lab/base/files/alloc.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MOMENTS_MAX 256
#define POINTS_MAX  4096

void call_end(struct oncall *oncall)
{
    oncall->stage = ONCALL_OVER;
    oncall->hand.busy = false;
    oncall->asks = ONCALL_ASKS_COMMAND;
    oncall->heard_count = 0;
    if (oncall->ended_ns == TIME_NEVER)
        oncall->ended_ns = oncall_now(oncall);
}

/* --- The questions ---------------------------------------------------------------------------- */

static const struct words questions[ONCALL_QUESTIONS] = {
    {{"What evidence did you base your decision on?", "어떤 근거로 대응을 결정했나요?"}},
    {{"What helped?", "무엇이 도움이 됐나요?"}},
    {{"What would have revealed the problem sooner?",
      "문제를 더 빨리 발견하려면 무엇이 필요했을까요?"}}};

const char *oncall_retro_question(const struct oncall *oncall, uint32_t i)
{
    return i < ONCALL_QUESTIONS ? questions[i].in[oncall->options.language] : "";
}

const char *oncall_retro_answer(const struct oncall *oncall, uint32_t i)
{
    return i < ONCALL_QUESTIONS ? oncall->answers[i] : "";
}

uint32_t oncall_retro_asked(const struct oncall *oncall)
{
    return oncall->answered;
}

void oncall_retro_write_as(struct oncall *oncall, uint32_t question, const char *who,
                           const char *words)
{
    if (oncall->stage != ONCALL_OVER || question < oncall->answered || question >= ONCALL_QUESTIONS)
        return;
    snprintf(oncall->answers[question], sizeof oncall->answers[0], "%s", words);
    snprintf(oncall->writers[question], sizeof oncall->writers[0], "%s", *words ? who : "");
    oncall->answered += question == oncall->answered;
    while (oncall->answered < ONCALL_QUESTIONS && oncall->answers[oncall->answered][0])
        oncall->answered++;
}

void oncall_retro_write(struct oncall *oncall, const char *words)
{
    oncall_retro_write_as(oncall, oncall->answered, oncall_retro_writer(oncall, oncall->answered),
                          words);
}

bool retro_is_open(const struct oncall *oncall)
{
    return oncall->answered == ONCALL_QUESTIONS;
}

/* --- The timeline ----------------------------------------------------------------------------- */

/* Appends a graph's value at the last scrape before an instant. */
static void figure_at(struct oncall *oncall, struct text *text, uint32_t graph, uint64_t at_ns)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    struct scraped points[8];
    uint64_t from_ns = at_ns > 30 * SECOND_NS ? at_ns - 30 * SECOND_NS : 0;
    uint32_t count = oncall_points(oncall, graph, from_ns, at_ns, points, 8);
    if (graph >= oncall_graphs(oncall, graphs) || count == 0 || !points[count - 1].known)
        text_add(text, "-");
    else
        oncall_figure_add(text, &graphs[graph], points[count - 1].number);
}

/* Returns when to measure a change's effect: one minute later, or at the next change, because
 * later values belong to that one. */
static uint64_t change_effect_end_ns(const struct oncall *oncall, const struct said *said)
{
    uint64_t end_ns = said->at_ns + BET_NS;
    if (end_ns > oncall_now(oncall))
        end_ns = oncall_now(oncall);
    for (const struct said *next = said + 1; next < oncall->said + oncall->said_count; next++)
        if (next->acts && next->at_ns < end_ns)
            end_ns = next->at_ns;
    return end_ns;
}

/* Describes a graph before and after a change. For a diagnostic command, it gives only the value
 * at that time. */
static void describe_graph_change(struct oncall *oncall, const struct said *said,
                                  struct moment *moment)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    struct text text = TEXT_CLEARED(moment->found);
    uint32_t graph = said->bet ? said->bet - 1 : 0;
    if (graph >= oncall_graphs(oncall, graphs))
        return;
    text_printf(&text, "%s ", graphs[graph].words);
    figure_at(oncall, &text, graph, said->at_ns);
    if (!said->acts)
        return;
    struct scraped point;
    uint64_t end_ns = change_effect_end_ns(oncall, said);
    if (!oncall_points(oncall, graph, said->at_ns + 1, end_ns, &point, 1)) {
        /* Showing the same scrape twice would suggest that the change had no effect. */
        text_clear(&text);
        return;
    }
    text_add(&text, " -> ");
    figure_at(oncall, &text, graph, end_ns);
    text_printf(&text, CALL_TR(oncall, " (measured %u s later)", " (%u초 뒤 측정)"),
                (unsigned)((end_ns - said->at_ns + SECOND_NS - 1) / SECOND_NS));
}

static bool is_moment(const struct said *said)
{
    return said->kind == ONCALL_PAGED || said->kind == ONCALL_ANSWERED ||
           (said->kind == ONCALL_TYPED && !typing_is_word(said->words)) ||
           said->kind == ONCALL_NOTE || said->kind == ONCALL_ALERT ||
           said->kind == ONCALL_ARRIVED || said->kind == ONCALL_HINT;
}

static int by_time(const void *a, const void *b)
{
    const struct moment *one = a, *two = b;
    if (one->at_ns != two->at_ns)
        return one->at_ns < two->at_ns ? -1 : 1;
    return one->order < two->order ? -1 : one->order > two->order;
}

/* Records a change in the number of lost writes. A decrease is subtracted from the newest
 * losses, which reappeared when their data store recovered. */
static void lost_add(struct oncall *oncall, uint64_t at_ns, int64_t delta)
{
    struct lost_then *lost = oncall->lost;
    while (delta < 0 && oncall->lost_count) {
        struct lost_then *last = &lost[oncall->lost_count - 1];
        int64_t back = -delta < last->count ? -delta : last->count;
        last->count -= back;
        delta += back;
        oncall->lost_count -= last->count == 0;
    }
    if (delta <= 0)
        return;
    uint32_t count = oncall->lost_count;
    if (!count || (at_ns > lost[count - 1].at_ns + BET_NS && count < LOSSES_SEEN))
        lost[oncall->lost_count++] = (struct lost_then){.at_ns = at_ns};
    lost[oncall->lost_count - 1].count += delta;
}

/* Builds the timeline rows for lost writes, for which no alert fires. They use the same samples
 * and end time as the player's row in the table, so they add up to its number. */
static void losses_find(struct oncall *oncall)
{
    int64_t before = oncall->page_losses.of[INCIDENT_LOST], now;
    bool ended = oncall->trial || oncall->counted;
    oncall->lost_count = 0;
    for (uint32_t i = 0; i < oncall->tally_count; i++) {
        const struct tally *tally = &oncall->tallies[i];
        if (ended && tally->at_ns >= oncall->count_ns)
            break;
        now = tally->losses.of[INCIDENT_LOST];
        lost_add(oncall, tally->at_ns, now - before);
        before = now;
    }
    now = oncall->own.of[INCIDENT_LOST] + oncall->from_losses.of[INCIDENT_LOST];
    if (ended)
        lost_add(oncall, oncall->count_ns, now - before);
    for (uint32_t i = 0; i < oncall->lost_count; i++) {
        char number[40];
        text_add_grouped(&TEXT(number), (uint64_t)oncall->lost[i].count);
        snprintf(oncall->lost[i].words, sizeof oncall->lost[i].words,
                 CALL_TR(oncall, "Acknowledged writes lost: %s", "성공 응답을 받은 쓰기 %s건 유실"),
                 number);
    }
}

static uint32_t moments_make(struct oncall *oncall)
{
    struct moment *moments = oncall->moments;
    uint32_t count = 0;
    memset(moments, 0, MOMENTS_MAX * sizeof *moments);
    losses_find(oncall);
    uint32_t faults = retro_is_open(oncall) ? oncall->happened_count : oncall->happened_count > 0;
    for (uint32_t i = 0; i < faults; i++)
        moments[count++] = (struct moment){
            .at_ns = oncall->happened[i].at_ns, .words = oncall->happened[i].line, .secret = true};
    for (uint32_t i = 0; i < oncall->pause_count && i < PAUSES_MAX; i++)
        moments[count++] = (struct moment){.at_ns = oncall->pauses[i].at_ns,
                                           .words = CALL_TR(oncall, "Paused", "일시 정지")};
    for (uint32_t i = 0; i < oncall->lost_count; i++)
        moments[count++] =
            (struct moment){.at_ns = oncall->lost[i].at_ns, .words = oncall->lost[i].words};
    for (uint32_t i = 0; i < oncall->said_count && count < MOMENTS_MAX; i++) {
        const struct said *said = &oncall->said[i];
        if (!is_moment(said))
            continue;
        moments[count] =
            (struct moment){.at_ns = said->at_ns, .words = said->words, .who = said->who};
        if (said->left_out)
            snprintf(moments[count].found, sizeof moments[count].found, "%s",
                     CALL_TR(oncall, "(canceled)", "(취소함)"));
        else if (said->kind == ONCALL_TYPED || said->kind == ONCALL_PAGED ||
                 said->kind == ONCALL_ARRIVED)
            describe_graph_change(oncall, said, &moments[count]);
        count++;
    }
    if (count < MOMENTS_MAX)
        moments[count++] = (struct moment){
            .at_ns = oncall->ended_ns,
            .words = oncall->escalated ? CALL_TR(oncall, "Escalated", "에스컬레이션")
                                       : CALL_TR(oncall, "Marked as resolved", "해결로 처리")};
    for (uint32_t i = 0; i < count; i++)
        moments[i].order = i; /* qsort is not guaranteed to be stable. */
    qsort(moments, count, sizeof *moments, by_time);
    return count;
}

uint32_t oncall_moments(struct oncall *oncall, struct oncall_moment *moments, uint32_t max_count)
{
    if (oncall->stage != ONCALL_OVER)
        return 0;
    if (!oncall->moments)
        oncall->moments = xcalloc(MOMENTS_MAX, sizeof *oncall->moments);
    uint32_t count = moments_make(oncall);
    if (count > max_count)
        count = max_count;
    for (uint32_t i = 0; i < count; i++) {
        const struct moment *moment = &oncall->moments[i];
        moments[i] = (struct oncall_moment){
            .from_page_ns = (int64_t)moment->at_ns - (int64_t)oncall->paged_ns,
            .fault = moment->secret,
            .words = moment->secret && !retro_is_open(oncall) ? "" : moment->words,
            .found = moment->found,
            .who = moment->who ? moment->who : ""};
    }
    return count;
}

/* --- Replaying the incident ------------------------------------------------------------------- */

bool oncall_again(struct oncall *oncall, int64_t failed, struct error *error)
{
    if (oncall->stage != ONCALL_OVER)
        return false;
    for (uint32_t i = 0; !oncall->before.known && i < ONCALL_GRAPHS; i++) {
        struct scraped *points = xmalloc(POINTS_MAX * sizeof *points);
        oncall->before.points[i] = points;
        oncall->before.counts[i] =
            oncall_points(oncall, i, 0, oncall_now(oncall), points, POINTS_MAX);
    }
    oncall->before.known = true;
    oncall->before.bet = failed;
    oncall->group.turn++;
    call_clear(oncall);
    return call_reset(oncall, error);
}

bool oncall_is_replay(const struct oncall *oncall)
{
    return oncall->before.known;
}

int64_t oncall_again_bet(const struct oncall *oncall)
{
    return oncall->before.bet;
}

uint32_t oncall_points_before(struct oncall *oncall, uint32_t graph, uint64_t from_ns,
                              uint64_t to_ns, struct scraped *points, uint32_t max_count)
{
    uint32_t count = 0;
    for (uint32_t i = 0; graph < ONCALL_GRAPHS && i < oncall->before.counts[graph]; i++) {
        const struct scraped *point = &oncall->before.points[graph][i];
        if (point->at_ns >= from_ns && point->at_ns <= to_ns && count < max_count)
            points[count++] = *point;
    }
    return count;
}
