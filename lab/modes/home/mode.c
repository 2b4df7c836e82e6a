/* The row of home in the table of modes. */
#include "lab/modes/home/mode.h"

#include <string.h>

#include "lab/app/open/address_messages.h"
#include "lab/course/path/home.h"
#include "lab/course/path/path.h"

#define TOPIC_LIST "topic" /* Its `part=` counts the topics of home. */

/* Every address that names nothing else leads home. */
static bool home_mode_claims_address(const struct address *address)
{
    return !address->name[0];
}

static bool home_mode_open_address(struct model *model, const struct address *address)
{
    const struct path *path = path_list_topics(model);
    struct home *home = home_of(model);
    if (!model->slices || model->screen != model->screens[0])
        return true;

    home->is_in_topic = strcmp(address->list, TOPIC_LIST) == 0 && address->part &&
                        address->part <= (uint32_t)path->topic_count;
    if (home->is_in_topic) {
        address_mark_used(model, ADDRESS_LIST | ADDRESS_PART);
        home->by_chapter = false;
        home->cursor = path_choose_step(model, &path->topics[address->part - 1]);
    }
    return true;
}

static bool home_mode_is_shown(const struct model *model)
{
    return model->screen == model->screens[0];
}

static bool home_mode_append_address(struct text *to, const struct model *model)
{
    const struct path_topic *topic = path_find_topic(model, home_of(model)->cursor, NULL);
    if (!topic || !home_shows_only_steps(model))
        return true;

    text_printf(to, "#list=" TOPIC_LIST "&part=%d",
                (int)(topic - path_list_topics(model)->topics) + 1);
    return true;
}

const struct mode home_mode = {
    .claims_address = home_mode_claims_address,
    .open_address = home_mode_open_address,
    .is_shown = home_mode_is_shown,
    .append_address = home_mode_append_address,
};
