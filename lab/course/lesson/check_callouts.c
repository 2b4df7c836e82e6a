/*
 * Checks that each callout in a lesson's Explain section points at something that the Why screen
 * can draw.
 */
#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/words/words.h"
#include "lab/course/lesson/check.h"
#include "lab/session/race_replay/race_replay.h"

#include <stdlib.h>
#include <string.h>

#define LIST_BYTES 512

static void report_invalid_name(struct check *check, uint32_t line, const struct error_code *id,
                                const char *name, const char *valid_names)
{
    struct error error;
    error_set(&error, id, 0, name);
    check_fail_listing(check, spot_text(check_text(check), line, name), &error,
                       valid_names[0] ? valid_names : "-");
}

static bool case_exists(struct check *check, struct session *run,
                        const struct lesson_callout *callout)
{
    char cases[LIST_BYTES] = "";
    struct text list = TEXT(cases);
    for (uint32_t i = 0; i < session_variants(run); i++) {
        const char *name = session_variant(run, i)->name;
        if (!callout->variant[0] || strcmp(name, callout->variant) == 0)
            return true;
        text_printf(&list, "%s%s", i ? " " : "", name);
    }
    report_invalid_name(check, callout->line, ERROR_LESSON_CALLOUT_CASE, callout->variant, cases);
    return false;
}

static void list_race_steps(struct text *list, const struct race_replay *replay)
{
    for (uint32_t row = 0; row < replay->row_count; row++) {
        char name[NAME_BYTES] = "";
        race_replay_append_row_name(&TEXT(name), replay, row);
        if (name[0])
            text_printf(list, "%s%s", list->used ? " " : "", name);
    }
}

/* Returns the first of the callouts that this race has no step for, or NULL. */
static const struct lesson_callout *missing_step(const struct race_replay *replay,
                                                 const struct lesson_callout *callouts,
                                                 uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (race_replay_find_row(replay, callouts[i].part) < 0)
            return &callouts[i];
    return NULL;
}

static bool all_apply_to(const struct lesson_callout *callouts, uint32_t count, const char *variant)
{
    for (uint32_t i = 0; i < count; i++)
        if (callouts[i].variant[0] && strcmp(callouts[i].variant, variant) != 0)
            return false;
    return true;
}

/* The Why screen draws a single race, so the first example of some anomaly kind must contain the
 * steps of all callouts. */
static void check_race_callouts(struct check *check, struct session *run,
                                const struct lesson_callout *callouts, uint32_t count)
{
    struct race_replay *replay = xmalloc(sizeof *replay);
    struct anomaly pairs[ANOMALY_PAIRS_MAX];
    const struct lesson_callout *reported = &callouts[count - 1];
    char parts[LIST_BYTES] = "";
    bool found = false;
    for (uint32_t i = 0; !found && i < session_variants(run) * ANOMALY_KIND_COUNT; i++) {
        const struct variant *variant = session_variant(run, i / ANOMALY_KIND_COUNT);
        if (!all_apply_to(callouts, count, variant->name) ||
            !race_replay_list(variant->world, 0, i % ANOMALY_KIND_COUNT, pairs) ||
            !race_replay_read(run, i / ANOMALY_KIND_COUNT, &pairs[0], NULL, replay))
            continue;
        const struct lesson_callout *missing = missing_step(replay, callouts, count);
        found = !missing;
        if (missing && !parts[0]) {
            reported = missing;
            list_race_steps(&TEXT(parts), replay);
        }
    }
    free(replay);
    if (!found)
        report_invalid_name(check, reported->line, ERROR_LESSON_CALLOUT_PART, reported->part,
                            parts);
}

/* Returns the names that the view of a part of Explain registers. */
static const char *view_targets(const struct lesson_text *text, uint32_t part)
{
    static const char *const views[][2] = {
#define VIEW(variable, name, parts) {name, parts},
#include "lab/pictures/views.def"
#undef VIEW
    };
    const uint32_t watched = lesson_part_of(text, STEP_WATCH, text->parts[STEP_EXPLAIN][part].name);
    const char *view = text->front[FRONT_VIEW].words;
    for (uint32_t i = 0; i < text->block_count[STEP_WATCH]; i++) {
        const struct block *block = &text->blocks[STEP_WATCH][i];
        const char *name = text->parts[STEP_WATCH][block->part].name;
        if (block->kind == BLOCK_VIEW && block->part == watched &&
            (!name[0] || strcmp(name, text->parts[STEP_EXPLAIN][part].name) == 0))
            view = block->words;
    }
    for (size_t i = 0; view && i < sizeof views / sizeof *views; i++)
        if (strcmp(views[i][0], view) == 0)
            return views[i][1];
    return "";
}

static void check_picture_callout(struct check *check, struct session *run, uint32_t part,
                                  const struct lesson_callout *callout)
{
    char parts[LIST_BYTES] = "";
    struct text list = TEXT(parts);
    const struct world *world = session_variant(run, 0)->world;
    for (uint32_t i = 0; i < session_variants(run); i++)
        if (component_find(session_variant(run, i)->world, callout->part))
            return;
    text_add(&list, view_targets(check_text(check), part));
    if (word_listed(callout->part, parts))
        return;
    for (unsigned kind = KIND_CLIENT; kind < KIND_COUNT; kind++)
        for (uint32_t id = 0; (id = component_next(world, id, (enum kind_id)kind));)
            if (!word_listed(component_at(world, id)->name, parts))
                text_printf(&list, "%s%s", list.used ? " " : "", component_at(world, id)->name);
    report_invalid_name(check, callout->line, ERROR_LESSON_CALLOUT_PART, callout->part, parts);
}

static void check_part_callouts(struct check *check, uint32_t part)
{
    struct session *run = scene_of(check, STEP_EXPLAIN, part)->run;
    struct lesson_callout callouts[LESSON_CALLOUTS];
    bool targets_race = false;
    uint32_t count = 0;
    for (; run && count < LESSON_CALLOUTS &&
           lesson_callout(check_text(check), part, count, &callouts[count]);
         count++) {
        if (!case_exists(check, run, &callouts[count]))
            return;
        targets_race = targets_race || race_replay_is_row_name(callouts[count].part);
    }
    if (targets_race)
        check_race_callouts(check, run, callouts, count);
    for (uint32_t i = 0; !targets_race && i < count; i++)
        check_picture_callout(check, run, part, &callouts[i]);
}

void check_callouts(struct check *check)
{
    for (uint32_t part = 0; part < check_text(check)->part_count[STEP_EXPLAIN]; part++)
        check_part_callouts(check, part);
}
