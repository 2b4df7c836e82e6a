/* The row of the On call list and the advanced incidents in the table of modes. */
#include "lab/modes/on_call/mode.h"

#include <inttypes.h>

#include "lab/app/open/address_messages.h"
#include "lab/modes/on_call/advanced/on_call.h"
#include "lab/modes/on_call/advanced/screen.h"
#include "lab/modes/on_call/rules/authoring.h"
#include "lab/modes/on_call/rules/play/shared_results.h"

static void on_call_mode_append_item_title(struct text *to, const char *path,
                                           enum language language, struct text *error_text)
{
    struct incident *incident = incident_open(path, language, error_text);
    if (incident)
        text_add(to, incident->text[language].title);
    incident_close(incident);
}

static uint32_t on_call_mode_check(const char *folder, const struct mode_check *check)
{
    return incident_check(folder, check->seeds, check->language, check->report, NULL);
}

static bool on_call_mode_open(struct model *model, const struct mode_target *target)
{
    if (!target->address)
        return on_call_open(model, target->path);
    if (!on_call_open_with_seed(model, target->path, target->address->seed))
        return false;
    address_mark_used(model, ADDRESS_SEED);
    address_warn_version_mismatch(model, target->address);
    return true;
}

static int on_call_mode_run_plain(const struct mode_target *target, const struct launcher *launcher)
{
    const enum language language = launcher->options.language;
    if (!target->address)
        return on_call_play_plain(target->path, 0, language);

    address_print_unused(target->address, ADDRESS_NAME | ADDRESS_SEED, language);
    return on_call_play_plain(target->path, target->address->seed, language);
}

static bool on_call_mode_is_shown(const struct model *model)
{
    const bool is_own_screen = model->screen == &phone_screen || model->screen == &call_screen ||
                               model->screen == &retro_screen;
    return is_own_screen && on_call_of(model)->oncall;
}

static bool on_call_mode_append_address(struct text *to, const struct model *model)
{
    const struct oncall *oncall = on_call_of(model)->oncall;
    text_printf(to, "#%s&seed=%" PRIu64, oncall_incident(oncall)->id, oncall_seed(oncall));
    return true;
}

static void on_call_mode_append_title(struct text *to, const struct model *model)
{
    text_printf(to, "%s %.2s", tr(model->language, "On call", "온콜"),
                oncall_incident(on_call_of(model)->oncall)->id);
}

static const struct mode_list on_call_mode_lists[] = {
    {"on-call", &incident_list_screen, .title = {{"On call", "온콜"}}}, {0}};

const struct mode on_call_mode = {
    .name = "incident",
    .kind = {{"incident", "장애"}},
    .shelf = SHELF_ON_CALL,
    .recognizes = incident_is_folder,
    .append_item_title = on_call_mode_append_item_title,
    .check = MODE_CHECK(on_call_mode_check),
    .open = on_call_mode_open,
    .run_plain = on_call_mode_run_plain,
    .lists = on_call_mode_lists,
    .is_shown = on_call_mode_is_shown,
    .append_address = on_call_mode_append_address,
    .append_title = on_call_mode_append_title,
};
