/*
 * Presses random keys on the levels and in an incident. After each step, it starts the program
 * again from the progress file, and requires the state that the first program still shows.
 *
 *     test_reopening_random [COUNT [FIRST_SEED]]
 */
/* Tier: first, slow. */
#include "tests/unit/fixtures/small_data_fixture.h"
#include "tests/unit/fixtures/splitmix.h"

#include "lab/session/shell.h"

#define COUNT_OF(array) (sizeof(array) / sizeof *(array))
#define STATE_BYTES     (1 << 17)
#define DECK_MAX        64

static uint64_t seed_count = 1, first_seed = 1;

/* --- Comparing the two programs --------------------------------------------------------------- */

struct played_mode {
    void (*open)(struct lab *lab);
    void (*append_state)(struct text *to, struct lab *lab);
};

struct walk {
    const struct played_mode *mode;
    struct where place;
    struct lab *lab;
    uint64_t seed, random;
    char history[16384]; /* The steps so far, for the failure message. */
};

static void walk_begin(struct walk *walk, const struct played_mode *mode, uint64_t seed)
{
    *walk = (struct walk){.mode = mode, .place = place_make(), .seed = seed, .random = seed};
    walk->lab = start_program(&walk->place);
    mode->open(walk->lab);
}

static void walk_end(struct walk *walk)
{
    kill_program(walk->lab);
    place_remove(&walk->place);
}

static void walk_record(struct walk *walk, const char *keys)
{
    struct text history = {walk->history, sizeof walk->history, strlen(walk->history), false};
    for (const char *key = keys; *key; key++)
        if (*key < ' ')
            text_printf(&history, "^%c", *key + '@');
        else
            text_add_char(&history, *key);
    text_add_char(&history, '\n');
}

static void walk_press(struct walk *walk, const char *keys)
{
    walk_record(walk, keys);
    press_keys(walk->lab, keys);
}

/* The walk sometimes continues in the new program, which must then save as well as the first. */
static void walk_compare(struct walk *walk)
{
    static char live[STATE_BYTES], restored[STATE_BYTES];
    struct lab *reopened = start_program(&walk->place);
    walk->mode->open(reopened);
    walk->mode->append_state(&TEXT_CLEARED(live), walk->lab);
    walk->mode->append_state(&TEXT_CLEARED(restored), reopened);

    if (strcmp(live, restored) != 0) {
        size_t line = 0;
        for (size_t i = 0; live[i] == restored[i]; i++)
            if (live[i] == '\n')
                line = i + 1;
        printf("The steps were:\n%s", walk->history);
        fail_msg("seed %llu\nlive:     %.200s\nreopened: %.200s", (unsigned long long)walk->seed,
                 live + line, restored + line);
    }

    if (draws_next(&walk->random, 8) == 0) {
        kill_program(walk->lab);
        walk->lab = reopened;
        walk_record(walk, "(continued after a restart)");
    } else {
        kill_program(reopened);
    }
}

/* Unlike independent draws, a shuffled deck makes even a short walk take every step. */
static void shuffle_deck(struct walk *walk, size_t deck[DECK_MAX], size_t count)
{
    assert_true(count <= DECK_MAX);
    for (size_t i = 0; i < count; i++) {
        const size_t other = draws_next(&walk->random, i + 1);
        if (other != i)
            deck[i] = deck[other];
        deck[other] = i;
    }
}

/* --- Levels ----------------------------------------------------------------------------------- */

static void open_level(struct lab *lab)
{
    open_stored_level(lab);
}

static void append_level_state(struct text *to, struct lab *lab)
{
    const struct design *design = design_of(&lab->model);
    text_printf(to, "passed %d, level %u: ", path_has_passed_brief(&lab->model),
                design->levels.level);
    levels_append_names(to, design->brief, design->levels.changes);

    for (uint32_t level = 1; level <= design->brief->levels->count; level++) {
        if (!(design->levels.visited & (1U << level)))
            continue;
        text_printf(to, "\ndesign %u: ", level);
        levels_append_names(to, design->brief, design->levels.designs[level]);
    }
    text_printf(to, "\n%s", design->text);
}

static const struct played_mode level_mode = {open_level, append_level_state};

/* The steps that run a design come last, because the real levels take long to run. */
enum { LEVEL_RUNNING_STEPS = 4 };
static const char *const level_steps[] = {
    KEYS_LEVEL_CHANGE KEYS_LEVEL_TOGGLE,
    KEYS_LEVEL_CHANGE KEYS_LEVEL_DOWN KEYS_LEVEL_TOGGLE,
    KEYS_LEVEL_CHANGE KEYS_LEVEL_DOWN KEYS_LEVEL_DOWN KEYS_LEVEL_TOGGLE,
    KEYS_LEVEL_CHANGE KEYS_LEVEL_EARLIER KEYS_LEVEL_TOGGLE,
    KEYS_LEVEL_CHANGE KEYS_LEVEL_TOGGLE KEYS_LEVEL_UNDO,
    KEYS_LEVEL_CHANGE KEYS_LEVEL_HINT KEYS_LEVEL_HINT KEYS_LEVEL_TOGGLE,
    KEYS_LEVEL_UNDO,
    KEYS_LEVEL_NEXT,
    KEYS_LEVEL_NEXT KEYS_LEVEL_NEXT,
    KEYS_LEVEL_PREVIOUS,
    KEYS_LEVEL_STORY,
    KEYS_MAIN_BUTTON,
    KEYS_MAIN_BUTTON KEYS_MAIN_BUTTON,
    KEYS_LEVEL_CHANGE KEYS_LEVEL_HINT KEYS_LEVEL_HINT KEYS_LEVEL_TOGGLE KEYS_MAIN_BUTTON,
    KEYS_LEVEL_CHANGE KEYS_LEVEL_HINT KEYS_LEVEL_HINT KEYS_LEVEL_TOGGLE KEYS_MAIN_BUTTON
        KEYS_MAIN_BUTTON KEYS_MAIN_BUTTON,
};

/* Returns whether a run has passed during the step. */
static bool take_level_step(struct walk *walk, const char *keys)
{
    bool has_passed = false;
    for (; *keys; keys++) {
        walk_press(walk, (const char[]){*keys, 0});
        if (walk->lab->model.screen != PLACE_LEVEL) /* The ending leads to another mode. */
            open_level(walk->lab);
        has_passed |= attempt_has_passed(&design_of(&walk->lab->model)->attempt);
    }

    walk_compare(walk);
    return has_passed;
}

/* Returns the number of steps in which a run has passed. */
static unsigned walk_levels(uint64_t seed, size_t step_count, int rounds)
{
    static struct walk walk;
    size_t deck[DECK_MAX];
    unsigned passes = 0;
    walk_begin(&walk, &level_mode, seed);

    for (int round = 0; round < rounds; round++) {
        shuffle_deck(&walk, deck, step_count);
        for (size_t i = 0; i < step_count; i++)
            passes += take_level_step(&walk, level_steps[deck[i]]);
    }
    walk_end(&walk);
    return passes;
}

static void the_real_levels_reopen_after_every_change(void **)
{
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++)
        walk_levels(seed, COUNT_OF(level_steps) - LEVEL_RUNNING_STEPS, 1);
}

static void small_levels_reopen_after_every_run_and_pass(void **)
{
    unsigned passes = 0;
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++)
        passes += walk_levels(seed, COUNT_OF(level_steps), 2);
    assert_true(passes > 0);
}

/* --- An incident ------------------------------------------------------------------------------ */

#define INCIDENT "site-down"
#define CONFIG   "/opt/chat/application.yml"

static void open_incident(struct lab *lab)
{
    open_stored_drill(lab, INCIDENT);
}

/* Hints are not stored, and neither is an editor's text before it is saved. */
static void append_incident_state(struct text *to, struct lab *lab)
{
    const struct drill_view *view = drill_view_of(&lab->model);
    const struct oncall *console = drill_console(view->drill);
    text_printf(to, "passed %d\n", has_passed_drill(lab, INCIDENT));
    /* An incident with nothing to undo starts afresh, and so does a passed one. */
    if (!drill_can_undo(view->drill) || drill_verdict(view->drill) == DRILL_PASSED)
        return;

    for (uint32_t i = 0; i < oncall_entry_count(console); i++)
        if (oncall_entry(console, i).kind != ONCALL_HINT)
            text_printf(to, "%s\n", oncall_entry(console, i).text);
    text_printf(to, "host %s, editor %d, verdict %d, undo %u, caption %s\n", oncall_host(console),
                file_editor_is_open(&lab->model), drill_verdict(view->drill),
                drill_undo_count(view->drill), view->caption.name);
    for (int i = 0; i < view->picture.box_count; i++)
        text_printf(to, "[%s]", view->picture.boxes[i].lines[0].text);
    for (uint32_t i = 0; i < drill_step_count(view->drill); i++)
        text_add_char(to, "-x"[drill_step(view->drill, i).is_done]);

    const struct session *session = drill_session(view->drill);
    text_printf(to, "\n%llu ns, digest %llx\n", (unsigned long long)session_now(session),
                (unsigned long long)session_digest(session));
    assert_false(to->cut);
}

static const struct played_mode incident_mode = {open_incident, append_incident_state};

#define VI          "ssh -t app-1 vi " CONFIG KEYS_ENTER
#define VI_EDITED   VI "o# vi" KEYS_ESCAPE
#define NANO        "ssh -t app-1 nano " CONFIG KEYS_ENTER
#define NANO_EDITED NANO "# nano" KEYS_ENTER

/* Each step starts at an empty prompt. If it leaves the editor open, its second part closes it. */
static const char *const incident_steps[][2] = {
    {VI ":q" KEYS_ENTER},
    {VI_EDITED ":q" KEYS_ENTER ":q!" KEYS_ENTER},
    {VI_EDITED ":wq" KEYS_ENTER},
    {VI_EDITED ":x" KEYS_ENTER},
    {VI_EDITED "ZZ"},
    {VI_EDITED ":w" KEYS_ENTER, ":q" KEYS_ENTER},
    {NANO, KEYS_CTRL_X},
    {NANO_EDITED KEYS_CTRL_X "y" KEYS_ENTER},
    {NANO_EDITED KEYS_CTRL_X "n"},
    {NANO_EDITED KEYS_ESCAPE KEYS_ENTER},
    {NANO_EDITED KEYS_CTRL_O KEYS_CTRL_C},
    {"ssh app-1" KEYS_ENTER},
    {"curl -I web-1/login" KEYS_ENTER},
    {"ssh app-1 sed -i s/localhost/db-1/ " CONFIG KEYS_ENTER},
    {"ssh app-1 systemctl restart chat" KEYS_ENTER},
    {"redis-cli -h redis-1 FLUSHALL" KEYS_ENTER},
    {"ssh app-1 tail -f /var/log/chat.log" KEYS_ENTER KEYS_CTRL_C},
    {"echo 'unfinished" KEYS_ENTER KEYS_ESCAPE},
    {"wait 2" KEYS_ENTER},
    {"test" KEYS_ENTER KEYS_CTRL_C},
    {"undo" KEYS_ENTER},
    {"undo" KEYS_ENTER},
};

static void take_incident_step(struct walk *walk, const char *keys, const char *closing_keys)
{
    /* The learner thinks for a while, in which the system may still react to the last change. */
    for (uint64_t frames = draws_next(&walk->random, 8); frames > 0; frames--)
        update_time(&walk->lab->model, FRAME_NS);

    walk_press(walk, keys);
    if (closing_keys) {
        assert_true(file_editor_is_open(&walk->lab->model));
        walk_compare(walk);
        walk_press(walk, closing_keys);
    }

    assert_false(file_editor_is_open(&walk->lab->model));
    wait_for_prompt(walk->lab);
    walk_compare(walk);
}

static void an_incident_reopens_after_every_command_and_edit(void **)
{
    static struct walk walk;
    size_t deck[DECK_MAX];

    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        size_t stored_steps = 0;
        walk_begin(&walk, &incident_mode, seed);
        shuffle_deck(&walk, deck, COUNT_OF(incident_steps));
        for (size_t i = 0; i < COUNT_OF(incident_steps); i++) {
            take_incident_step(&walk, incident_steps[deck[i]][0], incident_steps[deck[i]][1]);
            stored_steps += drill_can_undo(drill_view_of(&walk.lab->model)->drill);
        }
        assert_true(stored_steps > COUNT_OF(incident_steps) / 2);

        take_incident_step(&walk, "test" KEYS_ENTER, NULL);
        take_incident_step(&walk, "undo all" KEYS_ENTER, NULL);
        walk_end(&walk);
    }
}

int main(int argc, char **argv)
{
    if (argc > 1)
        seed_count = strtoull(argv[1], NULL, 10);
    if (argc > 2)
        first_seed = strtoull(argv[2], NULL, 10);

    const struct CMUnitTest tests[] = {
        no_lessons_test(the_real_levels_reopen_after_every_change),
        small_levels_test(small_levels_reopen_after_every_run_and_pass),
        no_lessons_test(an_incident_reopens_after_every_command_and_edit)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
