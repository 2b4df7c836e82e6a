/* Chooses the question of a review, and stores its outcome. */
#include "lab/modes/lesson/flow/review.h"

#include <stdlib.h>
#include <string.h>

#include "lab/course/path/home.h"
#include "lab/modes/lesson/flow/flow.h"
#include "lab/session/language/script.h"
#include "lab/session/language/script_system.h"

#define SEED_COUNT 100000u
#define FIRST_SEED 1001u /* Lessons use the seeds below this value. */
#define DAY_MS     UINT64_C(86400000)

static uint64_t wall_ms(const struct model *model)
{
    return model->wall_ms ? model->wall_ms() : 0;
}

bool lesson_review_open(struct model *model, uint32_t lesson_index)
{
    const struct lesson *lesson = home_open(model, lesson_index);
    struct flow *flow = flow_of(model);
    struct standing standing;
    uint32_t count = lesson ? lesson->text[LANGUAGE_EN].review_count : 0;
    if (lesson && count == 0)
        model_tell(model, "%s",
                   tr(model->language, "This lesson has no review questions.",
                      "이 강의에는 복습 질문이 없습니다."));
    if (count == 0 || !flow_begin(model, lesson_index, FLOW_REVIEW))
        return false;
    if (progress_standing(model->progress, lesson->id, &standing))
        flow->review.index = standing.reviews % count;
    flow->review.seed = FIRST_SEED + wall_ms(model) / 1000 % SEED_COUNT;
    flow_step(model, STEP_PREDICT);
    if (!flow->scene_open)
        flow_leave(model);
    return flow_active(model);
}

/* Returns a copy of the script with its `seed` line replaced, or with one prepended if it has
 * none. */
static char *copy_with_seed(const char *script, uint64_t seed)
{
    size_t bytes = strlen(script) + 32;
    struct text result = {malloc(bytes), bytes, 0, false};
    struct script_line line;
    bool found = false;
    if (!result.at)
        return NULL;
    for (struct script_cursor cursor = {.rest = script}; !found && script_next(&cursor, &line);)
        found = script_line_is_plain(&line, "seed");
    if (found)
        text_printf(&result, "%.*sseed %" PRIu64 "%s", (int)(line.text - script), script, seed,
                    line.text + line.bytes);
    else
        text_printf(&result, "seed %" PRIu64 "\n%s", seed, script);
    return result.at;
}

char *review_script(const struct model *model)
{
    const struct flow *flow = flow_of(model);
    uint32_t part = flow_part(model, STEP_REVIEW);
    uint32_t choice_count = lesson_script_picks(flow->lesson, STEP_REVIEW, part);
    char *chosen_script = lesson_script(flow->lesson, STEP_REVIEW, part,
                                        (uint32_t)(flow->review.seed % choice_count));
    char *expanded = chosen_script ? script_system_expand(chosen_script) : NULL;
    char *script = expanded ? copy_with_seed(expanded, flow->review.seed) : NULL;
    free(expanded);
    free(chosen_script);
    return script;
}

void review_record(struct model *model)
{
    struct flow *flow = flow_of(model);
    struct standing standing;
    uint64_t now_ms = wall_ms(model);
    uint32_t guess_count;
    if (flow->review.saved)
        return;
    flow->review.saved = true;
    progress_review(model->progress, flow->lesson->id, flow_score(model, &guess_count) > 0, now_ms);
    if (progress_standing(model->progress, flow->lesson->id, &standing) &&
        standing.review_due_ms > now_ms)
        flow->review.days = (uint32_t)((standing.review_due_ms - now_ms + DAY_MS - 1) / DAY_MS);
}
