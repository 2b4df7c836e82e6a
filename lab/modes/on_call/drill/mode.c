/* The row of the drills and the six incidents in the table of modes. */
#include "lab/modes/on_call/drill/mode.h"

#include "lab/app/open/address_messages.h"
#include "lab/app/plain/listing.h"
#include "lab/course/path/home_drills.h"
#include "lab/course/path/path_position.h"
#include "lab/modes/on_call/drill/screen.h"

static void drill_mode_list_items(enum language language)
{
    static struct drill_listing drills[DRILLS_MAX];
    const uint32_t count = drill_list(drills, DRILLS_MAX);
    for (uint32_t i = 0; i < count; i++) {
        char name[CONTENT_PATH_BYTES] = "";
        text_printf(&TEXT(name), "%s.drill", drills[i].id);
        listing_print_row(drills[i].type->name.in[language], name, drills[i].title[language]);
    }
}

static uint32_t drill_mode_check(const char *folder, const struct mode_check *check)
{
    return drill_check(folder, check->seeds, check->language, check->report, NULL);
}

static bool drill_mode_open(struct model *model, const struct mode_target *target)
{
    return drill_screen_open(model, target->path);
}

static int drill_mode_run_plain(const struct mode_target *target, const struct launcher *launcher)
{
    /* A drill stores a pass only if it is opened by its name. */
    const char *name = target->address ? target->address->name : target->name;
    char *arguments[] = {"drill", (char *)name, NULL};
    address_print_unused(target->address, ADDRESS_NAME, launcher->options.language);
    return drill_command(2, arguments, launcher);
}

static bool drill_mode_claims_address(const struct address *address)
{
    return address->drill[0];
}

/* An address never refers to a path, so only a listed drill opens. */
static bool drill_mode_open_address(struct model *model, const struct address *address)
{
    address_mark_used(model, ADDRESS_DRILL);
    if (home_find_drill(model, address->drill) >= 0)
        return drill_screen_open(model, address->drill);

    char name[ADDRESS_NAME_BYTES] = "";
    text_printf(&TEXT(name), "drill=%s", address->drill);
    address_report_unknown(model, name);
    return false;
}

static bool drill_mode_is_shown(const struct model *model)
{
    return model->screen == &drill_screen || model->screen == &drill_result_screen ||
           model->screen == &drill_question_screen || model->screen == &drill_ending_screen;
}

static bool drill_mode_append_address(struct text *to, const struct model *model)
{
    const struct drill_view *view = drill_view_of(model);
    text_printf(to, "#drill=%s", drill_about(view->drill)->id);
    return view->index >= 0;
}

static void drill_mode_append_title(struct text *to, const struct model *model)
{
    text_add(to, drill_about(drill_view_of(model)->drill)->title[model->language]);
}

/* A drill restores its own work, because the On call list opens it too. */
static bool drill_mode_get_position(struct path_position *position, const struct model *model)
{
    const struct drill_view *view = drill_view_of(model);
    if (view->index < 0)
        return false;

    position->step = path_make_step(PATH_DRILL, (uint32_t)view->index);
    position->number = view->is_saved;
    return true;
}

const struct mode drill_mode = {
    .name = "drill",
    .shelf = SHELF_ON_CALL,
    .recognizes = drill_is_folder,
    .list_items = drill_mode_list_items,
    .check = MODE_CHECK(drill_mode_check),
    .default_seeds = 1, /* A drill is always played with its own seed. */
    .open = drill_mode_open,
    .run_plain = drill_mode_run_plain,
    .claims_address = drill_mode_claims_address,
    .open_address = drill_mode_open_address,
    .is_shown = drill_mode_is_shown,
    .append_address = drill_mode_append_address,
    .append_title = drill_mode_append_title,
    .get_position = drill_mode_get_position,
};
