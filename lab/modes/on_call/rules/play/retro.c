/*
 * Implements the retrospective's three questions, its timeline, and the replay of the same
 * incident.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/base/files/alloc.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TIMELINE_ENTRIES_MAX 256
#define POINTS_MAX           4096

void oncall_begin_retro(struct oncall *oncall)
{
    oncall->stage = ONCALL_RETROSPECTIVE;
    oncall->prompt_state = ONCALL_PROMPT_COMMAND;
    oncall->offers_prediction = false;
    oncall->chat_queue_count = 0;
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

uint32_t oncall_retro_current_question(const struct oncall *oncall)
{
    return oncall->answered_count;
}

void oncall_retro_write_as(struct oncall *oncall, uint32_t question, const char *author,
                           const char *answer)
{
    if (oncall->stage != ONCALL_RETROSPECTIVE || question < oncall->answered_count ||
        question >= ONCALL_QUESTIONS)
        return;
    snprintf(oncall->answers[question], sizeof oncall->answers[0], "%s", answer);
    snprintf(oncall->writers[question], sizeof oncall->writers[0], "%s", *answer ? author : "");
    oncall->answered_count += question == oncall->answered_count;
    while (oncall->answered_count < ONCALL_QUESTIONS && oncall->answers[oncall->answered_count][0])
        oncall->answered_count++;
}

void oncall_retro_write(struct oncall *oncall, const char *answer)
{
    oncall_retro_write_as(oncall, oncall->answered_count,
                          oncall_retro_writer(oncall, oncall->answered_count), answer);
}

bool retro_is_revealed(const struct oncall *oncall)
{
    if (oncall->options.clock_waits)
        return oncall->stage == ONCALL_RETROSPECTIVE;
    return oncall->answered_count == ONCALL_QUESTIONS;
}

/* --- The timeline ----------------------------------------------------------------------------- */

/* Appends a graph's value at the last scrape before an instant. */
static void append_graph_value_at(struct oncall *oncall, struct text *text, uint32_t graph,
                                  uint64_t at_ns)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    struct graph_point points[8];
    uint64_t from_ns = at_ns > 30 * SECOND_NS ? at_ns - 30 * SECOND_NS : 0;
    uint32_t count = oncall_points(oncall, graph, from_ns, at_ns, points, 8);
    if (graph >= oncall_graphs(oncall, graphs) || count == 0 || !points[count - 1].has_value)
        text_add(text, "-");
    else
        oncall_graph_value_add(text, &graphs[graph], points[count - 1].number);
}

/* Returns when to measure a change's effect: one minute later, or at the next change, because
 * later values belong to that one. */
static uint64_t change_effect_end_ns(const struct oncall *oncall,
                                     const struct transcript_entry *entry)
{
    uint64_t end_ns = entry->at_ns + PREDICTION_DELAY_NS;
    if (end_ns > oncall_now(oncall))
        end_ns = oncall_now(oncall);
    for (const struct transcript_entry *next = entry + 1;
         next < oncall->transcript + oncall->transcript_count; next++)
        if (next->took_effect && next->at_ns < end_ns)
            end_ns = next->at_ns;
    return end_ns;
}

/* Describes a graph before and after a change. For a diagnostic command, it gives only the value
 * at that time. */
static void describe_graph_change(struct oncall *oncall, const struct transcript_entry *entry,
                                  struct timeline_entry *row)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    struct text text = TEXT_CLEARED(row->graph_change);
    uint32_t graph = entry->predicted_graph ? entry->predicted_graph - 1 : 0;
    if (graph >= oncall_graphs(oncall, graphs))
        return;
    text_printf(&text, "%s ", graphs[graph].title);
    append_graph_value_at(oncall, &text, graph, entry->at_ns);
    if (!entry->took_effect)
        return;
    struct graph_point point;
    uint64_t end_ns = change_effect_end_ns(oncall, entry);
    if (!oncall_points(oncall, graph, entry->at_ns + 1, end_ns, &point, 1)) {
        /* Showing the same scrape twice would suggest that the change had no effect. */
        text_clear(&text);
        return;
    }
    text_add(&text, " -> ");
    append_graph_value_at(oncall, &text, graph, end_ns);
    text_printf(&text, ONCALL_TR(oncall, " (measured %u s later)", " (%u초 뒤 측정)"),
                (unsigned)((end_ns - entry->at_ns + SECOND_NS - 1) / SECOND_NS));
}

static bool belongs_in_timeline(const struct transcript_entry *entry)
{
    return entry->kind == ONCALL_PAGED || entry->kind == ONCALL_ACKNOWLEDGED ||
           (entry->kind == ONCALL_TYPED && !entry->is_builtin) || entry->kind == ONCALL_NOTE ||
           entry->kind == ONCALL_ALERT || entry->kind == ONCALL_COMPLETED ||
           entry->kind == ONCALL_HINT;
}

static int compare_by_time(const void *a, const void *b)
{
    const struct timeline_entry *left = a, *right = b;
    if (left->at_ns != right->at_ns)
        return left->at_ns < right->at_ns ? -1 : 1;
    return left->order < right->order ? -1 : left->order > right->order;
}

/* Records a change in the number of lost writes. A decrease is subtracted from the newest
 * losses, which reappeared when their data store recovered. */
static void record_loss_change(struct oncall *oncall, uint64_t at_ns, int64_t delta)
{
    struct loss_event *lost = oncall->loss_events;
    while (delta < 0 && oncall->loss_event_count) {
        struct loss_event *last = &lost[oncall->loss_event_count - 1];
        int64_t recovered = -delta < last->count ? -delta : last->count;
        last->count -= recovered;
        delta += recovered;
        oncall->loss_event_count -= last->count == 0;
    }
    if (delta <= 0)
        return;
    uint32_t count = oncall->loss_event_count;
    if (!count || (at_ns > lost[count - 1].at_ns + PREDICTION_DELAY_NS && count < LOSS_EVENTS_MAX))
        lost[oncall->loss_event_count++] = (struct loss_event){.at_ns = at_ns};
    lost[oncall->loss_event_count - 1].count += delta;
}

/* Builds the timeline rows for lost writes, for which no alert fires. They use the same samples
 * and end time as the player's row in the table, so they add up to its number. */
static void collect_loss_events(struct oncall *oncall)
{
    int64_t before = oncall->page_losses.totals[INCIDENT_LOST], now;
    bool ended = oncall->trial || oncall->comparison_done;
    oncall->loss_event_count = 0;
    for (uint32_t i = 0; i < oncall->loss_sample_count; i++) {
        const struct loss_sample *sample = &oncall->loss_samples[i];
        if (ended && sample->at_ns >= oncall->compared_until_ns)
            break;
        now = sample->losses.totals[INCIDENT_LOST];
        record_loss_change(oncall, sample->at_ns, now - before);
        before = now;
    }
    now = oncall->player_losses.totals[INCIDENT_LOST] + oncall->start_losses.totals[INCIDENT_LOST];
    if (ended)
        record_loss_change(oncall, oncall->compared_until_ns, now - before);
    for (uint32_t i = 0; i < oncall->loss_event_count; i++) {
        char number[40];
        text_add_grouped(&TEXT(number), (uint64_t)oncall->loss_events[i].count);
        snprintf(
            oncall->loss_events[i].description, sizeof oncall->loss_events[i].description,
            ONCALL_TR(oncall, "Acknowledged writes lost: %s", "성공 응답을 받은 쓰기 %s건 유실"),
            number);
    }
}

static uint32_t build_timeline(struct oncall *oncall)
{
    struct timeline_entry *rows = oncall->timeline;
    uint32_t count = 0;
    memset(rows, 0, TIMELINE_ENTRIES_MAX * sizeof *rows);
    collect_loss_events(oncall);
    uint32_t faults =
        retro_is_revealed(oncall) ? oncall->script_event_count : oncall->script_event_count > 0;
    for (uint32_t i = 0; i < faults; i++)
        rows[count++] = (struct timeline_entry){.at_ns = oncall->script_events[i].at_ns,
                                                .text = oncall->script_events[i].line,
                                                .is_fault = true};
    for (uint32_t i = 0; i < oncall->loss_event_count; i++)
        rows[count++] = (struct timeline_entry){.at_ns = oncall->loss_events[i].at_ns,
                                                .text = oncall->loss_events[i].description};
    for (uint32_t i = 0; i < oncall->transcript_count && count < TIMELINE_ENTRIES_MAX; i++) {
        const struct transcript_entry *entry = &oncall->transcript[i];
        if (entry->is_undone || !belongs_in_timeline(entry))
            continue;
        rows[count] = (struct timeline_entry){
            .at_ns = entry->at_ns, .text = entry->text, .author = entry->author};
        if (entry->canceled)
            snprintf(rows[count].graph_change, sizeof rows[count].graph_change, "%s",
                     ONCALL_TR(oncall, "(canceled)", "(취소함)"));
        else if (entry->kind == ONCALL_TYPED || entry->kind == ONCALL_PAGED ||
                 entry->kind == ONCALL_COMPLETED)
            describe_graph_change(oncall, entry, &rows[count]);
        count++;
    }
    if (count < TIMELINE_ENTRIES_MAX)
        rows[count++] = (struct timeline_entry){
            .at_ns = oncall->ended_ns,
            .text = oncall->escalated ? ONCALL_TR(oncall, "Escalated", "에스컬레이션")
                                      : ONCALL_TR(oncall, "Marked as resolved", "해결로 처리")};
    for (uint32_t i = 0; i < count; i++)
        rows[i].order = i; /* qsort is not guaranteed to be stable. */
    qsort(rows, count, sizeof *rows, compare_by_time);
    return count;
}

uint32_t oncall_list_timeline(struct oncall *oncall, struct oncall_timeline_entry *entries,
                              uint32_t max_count)
{
    if (oncall->stage != ONCALL_RETROSPECTIVE)
        return 0;
    if (!oncall->timeline)
        oncall->timeline = xcalloc(TIMELINE_ENTRIES_MAX, sizeof *oncall->timeline);
    uint32_t count = build_timeline(oncall);
    if (count > max_count)
        count = max_count;
    for (uint32_t i = 0; i < count; i++) {
        const struct timeline_entry *row = &oncall->timeline[i];
        entries[i] = (struct oncall_timeline_entry){
            .from_page_ns = (int64_t)row->at_ns - (int64_t)oncall->paged_ns,
            .is_fault = row->is_fault,
            .text = row->is_fault && !retro_is_revealed(oncall) ? "" : row->text,
            .graph_change = row->graph_change,
            .author = row->author ? row->author : ""};
    }
    return count;
}

/* --- Replaying the incident ------------------------------------------------------------------- */

bool retro_start_replay(struct oncall *oncall, int64_t predicted_failures, struct error *error)
{
    if (oncall->stage != ONCALL_RETROSPECTIVE)
        return false;
    for (uint32_t i = 0; !oncall->first_run.known && i < ONCALL_GRAPHS; i++) {
        struct graph_point *points = xmalloc(POINTS_MAX * sizeof *points);
        oncall->first_run.points[i] = points;
        oncall->first_run.counts[i] =
            oncall_points(oncall, i, 0, oncall_now(oncall), points, POINTS_MAX);
    }
    oncall->first_run.known = true;
    oncall->first_run.predicted_failures = predicted_failures;
    oncall->group.rotations++;
    oncall_free_run(oncall);
    return oncall_reset(oncall, error);
}

bool oncall_is_replay(const struct oncall *oncall)
{
    return oncall->first_run.known;
}

int64_t oncall_replay_prediction(const struct oncall *oncall)
{
    return oncall->first_run.predicted_failures;
}

uint32_t oncall_first_run_points(struct oncall *oncall, uint32_t graph, uint64_t from_ns,
                                 uint64_t to_ns, struct graph_point *points, uint32_t max_count)
{
    uint32_t count = 0;
    for (uint32_t i = 0; graph < ONCALL_GRAPHS && i < oncall->first_run.counts[graph]; i++) {
        const struct graph_point *point = &oncall->first_run.points[graph][i];
        if (point->at_ns >= from_ns && point->at_ns <= to_ns && count < max_count)
            points[count++] = *point;
    }
    return count;
}
