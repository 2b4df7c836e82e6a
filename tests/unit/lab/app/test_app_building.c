/* A world that is built by keys: added to, changed, taken back, started over, and kept. */
#include "tests/unit/fixtures/lab_fixture.h"

#include <dirent.h>
#include <signal.h>
#include <sys/resource.h>
#include <unistd.h>

#include "lab/app/building.h"
#include "lab/app/twins.h"
#include "lab/session/language/text_file.h"

static char data[] = "/tmp/outage-building-XXXXXX", worlds[80];

static const char *path_of(const char *name)
{
    static char path[400];
    snprintf(path, sizeof path, "%s/%s", worlds, name);
    return path;
}

static int files_remove(void **state)
{
    DIR *folder = opendir(worlds);
    (void)state;
    for (const struct dirent *entry; folder && (entry = readdir(folder)) != NULL;)
        if (entry->d_name[0] != '.')
            unlink(path_of(entry->d_name));
    if (folder)
        closedir(folder);
    return 0;
}

static bool file_has(const char *name, const char *words)
{
    size_t bytes;
    struct error error;
    char *text = text_file_read(path_of(name), &bytes, &error);
    bool has = text && strstr(text, words);
    free(text);
    return has;
}

static void command(struct lab *lab, const char *line)
{
    type(lab, ":");
    type(lab, line);
    press(lab, KEY_CODE_ENTER);
}

static const struct part *part(const struct lab *lab, const char *name)
{
    return look_part(&lab->model.look, name);
}

static bool is_set(const struct lab *lab, const char *name, const char *key, const char *value)
{
    const struct world *world = model_world(&lab->model);
    return setting_is(world, component_find(world, name), key, value);
}

/* Users, a web server, a cache and its replica, a second apart. */
static struct lab *open_shop(void)
{
    struct lab *lab = open_lab(LANGUAGE_EN);
    type(lab, "s");
    assert_shows(lab, "0  An empty world");
    press(lab, KEY_CODE_ENTER);
    static const char *const keys[] = {"a2", "a4", "5"};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        type(lab, keys[i]);
        pass(lab, SECOND_NS);
    }
    return lab;
}

static void a_system_is_built_broken_and_kept(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    assert_true(now_ns(lab) > 2 * SECOND_NS);
    assert_shows(lab, "add store cache-2 on redis-2 replicaof=cache");
    type(lab, "4");
    assert_false(part(lab, "redis-1")->up);
    type(lab, "q");
    assert_shows(lab, "Keep it?");
    press(lab, KEY_CODE_ESCAPE);
    assert_ptr_equal(lab->model.screen, PLACE_WORLD);
    command(lab, "quit");
    press(lab, KEY_CODE_ENTER);
    assert_ptr_equal(lab->model.screen, PLACE_HOME);
    assert_shows(lab, "Saved as my-world");
    type(lab, "s");
    assert_shows(lab, "my-world.lab");
    assert_shows(lab, "replica");
    press(lab, KEY_CODE_ENTER);
    assert_true(part(lab, "cache")->up && part(lab, "cache-2") && part(lab, "users"));
    type(lab, "q"); /* nothing has changed */
    assert_ptr_equal(lab->model.screen, PLACE_HOME);
    close_lab(lab);
}

static void zero_takes_a_whole_key_back(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    type(lab, "4");
    pass(lab, SECOND_NS);
    type(lab, "0");
    assert_true(part(lab, "redis-1")->up);
    assert_hides(lab, "lost power");
    type(lab, "x");
    assert_null(part(lab, "cache"));
    assert_true(is_set(lab, "web", "calls", "cache-2"));
    type(lab, "00");
    assert_true(part(lab, "cache") && !part(lab, "cache-2") && !part(lab, "redis-2"));
    type(lab, "00");
    assert_int_equal(lab->model.look.part_count, 0);
    type(lab, "0");
    assert_shows(lab, model_say(&lab->model, WORD_NOTHING_TO_UNDO));
    close_lab(lab);
}

static void nine_keeps_parts_and_settings_but_no_fault(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    type(lab, "e1");
    assert_shows(lab, "set cache appendonly=yes");
    press(lab, KEY_CODE_ENTER);
    type(lab, "49");
    assert_int_equal(now_ns(lab), 0);
    assert_true(part(lab, "cache")->up && part(lab, "cache-2"));
    assert_true(is_set(lab, "cache", "appendonly", "yes"));
    type(lab, " ");
    pass(lab, SECOND_NS);
    press(lab, KEY_CODE_LEFT);
    assert_non_null(part(lab, "cache-2"));
    type(lab, "0"); /* the keys are still one step each */
    assert_true(is_set(lab, "cache", "appendonly", "no") && part(lab, "cache-2"));
    /* What only a stopped part takes. */
    command(lab, "stop cache-2");
    command(lab, "run 1s");
    pass_all(lab);
    command(lab, "set cache-2 rdbchecksum=no");
    type(lab, "9");
    assert_true(part(lab, "cache-2")->up && is_set(lab, "cache-2", "rdbchecksum", "no"));
    assert_true(building_is_unsaved(&lab->model));
    close_lab(lab);
}

static void the_prompt_remembers_the_commands_of_a_key(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    type(lab, ":");
    press(lab, KEY_CODE_UP);
    press(lab, KEY_CODE_UP);
    assert_string_equal(lab->model.field.text, "machine redis-2");
    close_lab(lab);
}

static void any_value_can_be_typed(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    type(lab, "e4677mb");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "set cache maxmemory=77mb");
    close_lab(lab);
}

static void what_mends_is_offered(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    assert_hides(lab, "heal the links");
    type(lab, "b1b2");
    assert_shows(lab, "7 heal the links");
    assert_shows(lab, "8 free the disk");
    type(lab, "78");
    assert_hides(lab, "heal the links");
    assert_shows(lab, "8 add a monitor");
    close_lab(lab);
}

static void enter_makes_the_machine_that_is_missing(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    command(lab, "add server web-3 on app-3");
    assert_shows(lab, "machine app-3");
    assert_null(part(lab, "app-3"));
    press(lab, KEY_CODE_ENTER);
    assert_true(part(lab, "web-3") && !lab->model.asking);
    type(lab, "0");
    assert_null(part(lab, "app-3"));
    command(lab, "add server web-4 on app-4 colour=red");
    press(lab, KEY_CODE_ENTER);
    assert_shows(lab, "colour");
    assert_null(part(lab, "app-4"));
    close_lab(lab);
}

static void saving_never_loses_a_file_or_the_world(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    command(lab, "save shop");
    type(lab, "6s1"); /* its own file is replaced */
    assert_true(file_has("shop.lab", "add sentinel s3"));
    FILE *file = fopen(path_of("shop.lab"), "a");
    fputs("# my note\n", file);
    fclose(file);
    type(lab, "8");
    command(lab, "save shop");
    assert_shows(lab, "Choose another name");
    assert_true(file_has("shop.lab", "my note") && !file_has("shop.lab", "monitor"));
    press(lab, KEY_CODE_ESCAPE);
    command(lab, "save ../shop");
    assert_shows(lab, "Not saved");
    press(lab, KEY_CODE_ESCAPE);

    struct rlimit was, full;
    getrlimit(RLIMIT_FSIZE, &was);
    full = (struct rlimit){16, was.rlim_max};
    signal(SIGXFSZ, SIG_IGN);
    setrlimit(RLIMIT_FSIZE, &full);
    type(lab, "q1");
    setrlimit(RLIMIT_FSIZE, &was);
    assert_shows(lab, "Not saved");
    assert_non_null(part(lab, "prom"));
    assert_int_not_equal(access(path_of("shop-2.lab"), F_OK), 0);

    assert_true(building_rescue(&lab->model));
    assert_true(file_has("unsaved.lab", "add monitor prom"));
    assert_false(building_rescue(&lab->model));
    close_lab(lab);
}

static void a_shared_run_opens_with_its_parts(void **state)
{
    char line[500];
    (void)state;
    struct lab *lab = open_shop();
    command(lab, "save shop");
    snprintf(line, sizeof line, "share %s", path_of("run.lab"));
    command(lab, line);
    assert_true(model_open_file(&lab->model, path_of("run.lab")));
    assert_hides(lab, "Nothing is in this world");
    assert_non_null(part(lab, "web"));
    type(lab, " ");
    pass(lab, 3 * SECOND_NS);
    assert_false(building_is_unsaved(&lab->model));
    type(lab, "a99");
    assert_true(part(lab, "cache-2") && part(lab, "prom") && now_ns(lab) == 0);
    close_lab(lab);
}

static void twins_are_built_together_or_alone(void **state)
{
    (void)state;
    struct lab *lab = open_shop();
    type(lab, "&set cache appendonly=yes");
    press(lab, KEY_CODE_ENTER);
    type(lab, "a9Ba7");
    for (uint32_t i = 0; i < 2; i++) {
        const struct world *world = session_variant(lab->model.session, i)->world;
        assert_int_not_equal(component_find(world, "prom"), 0);
        assert_int_equal(component_find(world, "mq") != 0, i);
    }
    type(lab, "0");
    assert_true(part(lab, "prom") && !part(lab, "mq"));
    type(lab, "9"); /* goes on with the one that is looked at */
    assert_false(twins_exist(&lab->model));
    assert_true(part(lab, "prom") && is_set(lab, "cache", "appendonly", "yes"));
    close_lab(lab);
}

/* Also after faults, and with the clock anywhere. */
static void no_sequence_of_keys_loses_the_way(void **state)
{
    static const char *const keys[] = {"a1",  "a2", "a3", "a4", "a5", "a6", "a7", "a8", "a9",
                                       "ab",  "ac", "aw", "ar", "1",  "2",  "3",  "4",  "5",
                                       "6",   "7",  "8",  "9",  "0",  "0",  "x",  "x",  "e12",
                                       "e31", "b1", "b2", "b8", "j",  "j",  "j",  "k",  "<"};
    const char *more = getenv("OUTAGE_SEEDS");
    (void)state;
    for (uint32_t seed = 1; seed <= (more ? strtoul(more, NULL, 10) : 12); seed++) {
        struct lab *lab = open_lab(seed % 2 ? LANGUAGE_EN : LANGUAGE_KO);
        uint32_t dice = seed;
        type(lab, "s0");
        for (unsigned i = 0; i < 30; i++) {
            dice = dice * 1664525u + 1013904223u;
            const char *key = keys[(dice >> 8) % (sizeof keys / sizeof *keys)];
            if (*key == '<')
                press(lab, KEY_CODE_LEFT);
            else
                type(lab, key);
            while (lab->model.screen != PLACE_WORLD || lab->model.asking)
                press(lab, KEY_CODE_ESCAPE);
            drive_play(&lab->model, true);
            pass(lab, 2 * FRAME_NS);
        }
        type(lab, "9");
        uint32_t parts = lab->model.look.part_count;
        assert_true(building_save(&lab->model, "any"));
        assert_true(model_open_file(&lab->model, path_of("any.lab")));
        assert_int_equal(session_state(lab->model.session), SESSION_BUILT);
        assert_int_equal(lab->model.look.part_count, parts);
        files_remove(NULL);
        close_lab(lab);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_system_is_built_broken_and_kept, files_remove),
        cmocka_unit_test(zero_takes_a_whole_key_back),
        cmocka_unit_test(nine_keeps_parts_and_settings_but_no_fault),
        cmocka_unit_test(the_prompt_remembers_the_commands_of_a_key),
        cmocka_unit_test(any_value_can_be_typed),
        cmocka_unit_test(what_mends_is_offered),
        cmocka_unit_test(enter_makes_the_machine_that_is_missing),
        cmocka_unit_test_teardown(saving_never_loses_a_file_or_the_world, files_remove),
        cmocka_unit_test_teardown(a_shared_run_opens_with_its_parts, files_remove),
        cmocka_unit_test(twins_are_built_together_or_alone),
        cmocka_unit_test_teardown(no_sequence_of_keys_loses_the_way, files_remove),
    };
    if (!mkdtemp(data) || setenv("XDG_DATA_HOME", data, 1) != 0)
        return 1;
    snprintf(worlds, sizeof worlds, "%s/outage/worlds", data);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    rmdir(worlds);
    *strrchr(worlds, '/') = 0;
    rmdir(worlds);
    rmdir(data);
    return failed;
}
