/* Records each table that Explore completes during a meeting. */
#include <assert.h>
#include <string.h>

#include "lab/modes/explore/stepper/stepper.h"
#include "lab/modes/explore/tradeoffs/view.h"
#include "lab/modes/meeting/meeting.h"
#include "lab/modes/meeting/storage.h"

#define MIN_COMPARED_ROWS 2

/* Returns 0 while a row is still being computed, or while the tour withholds one. */
static int count_complete_rows(const struct explore *explore)
{
    int values[EXPERIMENT_VALUES], value_count = explore_list_values(explore, values), count = 0;
    if (explore_is_computing(explore) || explore_awaits_result(explore) ||
        (explore->stepper && !stepper_shows_table(explore)))
        return 0;
    for (int i = 0; i < value_count; i++) {
        if (explore_hides_result(explore, values[i]))
            return 0;
        count +=
            explore->stepper || explore_row_has_figures(explore_find_value_row(explore, values[i]));
    }
    return count;
}

static void describe_comparison(struct comparison *comparison, const struct explore *explore)
{
    for (enum language language = 0; language < LANGUAGES; language++) {
        explore_append_heading(&TEXT_CLEARED(comparison->heading[language]), explore, language);
        explore_append_table(&TEXT_CLEARED(comparison->table[language]), explore, language);
    }
    comparison->is_url = explore_append_link(&TEXT_CLEARED(comparison->link), explore);
}

/* A table with the same heading is the same comparison, to which a tour may have added rows. */
static uint32_t find_comparison(const struct lesson_record *record, const char *heading)
{
    uint32_t index = 0;
    while (index < record->comparison_count &&
           strcmp(record->comparisons[index].heading[LANGUAGE_EN], heading) != 0)
        index++;
    return index;
}

void meeting_record_comparison(struct model *model)
{
    if (!meeting_is_on(model) || !explore_is_shown(model) ||
        explore_get_state(model)->host->is_after_questions)
        return;
    /* The trade-off table already summarizes the tour, so only the group's own comparisons are
     * added to it. */
    if (meeting_get_open_outline(model)->has_table && model->screen != &what_if_screen)
        return;
    struct lesson_record *record = &meeting_of(model)->records[meeting_of(model)->at];
    if (tradeoffs_is_shown(model))
        return;
    struct comparison comparison = {.row_count = count_complete_rows(explore_get_state(model))};
    if (comparison.row_count < MIN_COMPARED_ROWS)
        return;
    describe_comparison(&comparison, explore_get_state(model));
    uint32_t index = find_comparison(record, comparison.heading[LANGUAGE_EN]);
    assert(index <= COMPARISONS_MAX);
    if (index == COMPARISONS_MAX) {
        if (!record->has_dropped_comparison)
            model_tell(model,
                       tr(model->language, "The notes keep only the first %d comparisons.",
                          "비교는 처음 %d개까지만 기록됩니다."),
                       COMPARISONS_MAX);
        record->has_dropped_comparison = true;
        return;
    }
    if (index < record->comparison_count &&
        comparison.row_count <= record->comparisons[index].row_count)
        return;
    record->comparisons[index] = comparison;
    record->comparison_count += index == record->comparison_count;
    meeting_save_comparison(model, index);
}
