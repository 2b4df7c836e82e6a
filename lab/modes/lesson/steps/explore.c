/*
 * Defines the screen of a lesson's Explore step. lab/modes/explore does the work, and the flow
 * opens it.
 */
#include "lab/modes/explore/explore.h"

#include "lab/modes/explore/story/story.h"
#include "lab/modes/lesson/steps/screen.h"

static void draw_explore_step(const struct model *model, struct canvas *canvas)
{
    explore_draw(model, canvas, lesson_header(model, canvas));
}

static const struct action explore_step_keys[] = {
    {.also = explore_screen_keys, .here = explore_is_shown}, {.also = lesson_keys}, {0}};

const struct screen explore_step_screen = {.name = "explore",
                                           .shows = SHOWS_EXPERIMENT | SHOWS_PHONE | SHOWS_WORK,
                                           .back = TO_HOME,
                                           .draw = draw_explore_step,
                                           .keys = explore_step_keys,
                                           .step = explore_select_adjacent_value,
                                           .choices = story_get_choices,
                                           .row_clicked = explore_click_row,
                                           .item_clicked = explore_click_item,
                                           .seek = explore_seek,
                                           .list_menu = explore_list_menu_items,
                                           .lines = step_plain,
                                           .describe = explore_describe_screen};
