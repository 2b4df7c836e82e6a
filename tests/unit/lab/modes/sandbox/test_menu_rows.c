/* Chooses random rows of the menus in the ready-made systems, also while a component is down. */
/* Tier: ci, building, slow. */
#include "tests/unit/fixtures/menu_fixture.h"
#include "tests/unit/fixtures/page_fixture.h"

#include "lab/app/commands/command.h"
#include "lab/world_edit/world_writer.h"

static uint32_t draw_below(uint64_t *random, uint32_t bound)
{
    *random = *random * 6364136223846793005U + 1442695040888963407U;
    return (uint32_t)(*random >> 33) % bound;
}

static bool is_menu_open(const struct lab *lab)
{
    return strcmp(lab->model.screen->name, "menu") == 0;
}

static void select_random_process(struct lab *lab, uint64_t *random)
{
    const struct look *look = &lab->model.look;
    uint32_t count = 0;
    for (const struct part *part = look->parts; part < look->parts + look->part_count; part++)
        if (catalog[part->kind]->process && draw_below(random, ++count) == 0)
            memcpy(lab->model.selected, part->name, NAME_BYTES);
}

/* Returns false if an offered row was refused. */
static bool choose_random_row(struct lab *lab, uint64_t *random)
{
    const struct menu *menu = menu_of(&lab->model);
    const uint32_t index = draw_below(random, menu->count);
    screen_step(&lab->model, (int)index - (int)menu->cursor);
    if (menu->rows[index].disabled) {
        type(lab, "q");
        return true;
    }

    const bool runs_commands = menu->plan.refusal || (menu->plan.used && !menu->plan.rebuilds);
    if (runs_commands && menu->plan.restarts)
        building_restart_for_edit(&lab->model);
    const uint32_t before = typed_count(lab->model.session);
    press(lab, KEY_CODE_ENTER);
    if (lab->model.asking)
        press(lab, KEY_CODE_ESCAPE);
    return !runs_commands || typed_count(lab->model.session) > before;
}

static bool can_reopen(struct lab *lab)
{
    char *script = world_writer_write(lab->model.session, 0, true);
    const bool is_built = model_open_script(&lab->model, "", script, strlen(script)) &&
                          session_build(lab->model.session) != SESSION_FAILED;
    free(script);
    return is_built;
}

static bool play_seed(uint64_t seed)
{
    static const char *const systems[] = {"0", "a", "1", "2", "3", "4", "5", "6", "7", "8", "b"};
    static const char *const keys[] = {"a", "a", "a]", "a[", "e", "e", "f", "c", "p", "x"};
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    const struct menu *menu = menu_of(&lab->model);
    uint64_t random = seed;
    bool is_sound = true;
    type(lab, "s");
    type(lab, systems[seed % (sizeof systems / sizeof *systems)]);

    for (int step = 0; step < 12 && is_sound; step++) {
        select_random_process(lab, &random);
        type(lab, keys[draw_below(&random, sizeof keys / sizeof *keys)]);
        while (is_sound && is_menu_open(lab))
            is_sound = choose_random_row(lab, &random);
        lab->model.overlay = OVERLAY_NONE;
        if (is_sound) {
            model_command(&lab->model, "run 100ms");
            pass_all(lab);
        }
    }

    is_sound = is_sound && can_reopen(lab);
    if (!is_sound)
        print_message("seed %d, %s: %s\n", (int)seed, menu->rows[menu->cursor].label,
                      lab->model.message);
    close_lab(lab);
    return is_sound;
}

static void every_offered_row_applies_and_can_be_saved(void **)
{
    const char *seeds = getenv("OUTAGE_SEEDS");
    unsigned failures = 0;
    for (uint64_t seed = 1; seed <= strtoull(seeds ? seeds : "44", NULL, 10); seed++)
        failures += !play_seed(seed);
    assert_int_equal(failures, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_offered_row_applies_and_can_be_saved)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
