/*
 * Every Fix option and every choice in Explore that a release offered still resolves. Nothing is
 * simulated. To record a release from its `lessons` folder:
 *
 *     test_released_choices --record lessons > tests/released/choices-VERSION.tsv
 *
 * The rows have these cells, and `-` stands for an empty one:
 *
 *     fix      LESSON  HASH           NAME, which is `-` if the option was removed, and the label
 *     explore  FILE    SETTING=VALUE  COMPARED...  IMPLIED=VALUE...  SETTING...  KEY@LATEST...
 */
#include "tests/unit/fixtures/lab_fixture.h"

#include <glob.h>

#include "lab/course/lesson/reading.h"
#include "lab/modes/explore/arguments.h"
#include "lab/modes/explore/explore.h"
#include "lab/modes/lesson/fix/fix.h"

#define CURRENT_LESSONS OUTAGE_SOURCE_DIR "/lessons"
#define ROW_BYTES       1024
#define EMPTY           "-"

enum { CELL_KIND, CELL_SOURCE, CELL_HASH, CELL_NAME };
enum { CELL_VALUE = CELL_HASH, CELL_COMPARED, CELL_IMPLIED, CELL_SETTINGS, CELL_FAULTS, CELLS };

/* The lesson or the experiment that consecutive rows refer to. */
struct source {
    char name[ROW_BYTES];
    struct lesson *lesson;
    struct fix_table *table;
    struct experiment *experiment;
};

static void close_source(struct source *source)
{
    table_close(source->table);
    if (source->lesson)
        lesson_close(source->lesson);
    experiment_free(source->experiment);
    *source = (struct source){0};
}

static void open_source(struct source *source, const char *root, const char *name, bool is_lesson)
{
    char path[ROW_BYTES] = "", error_text[ROW_BYTES] = "";
    close_source(source);
    text_add(&TEXT(source->name), name);
    text_printf(&TEXT(path), "%s/%s%s", root, is_lesson ? "" : "experiments/", name);
    if (is_lesson) {
        source->lesson = lesson_open(path, LANGUAGE_EN, &TEXT(error_text));
    } else {
        char *file = reading_file(path, NULL, &(struct error){0});
        if (file)
            source->experiment =
                experiment_parse(path, file, strlen(file), LANGUAGE_EN, &TEXT(error_text));
        free(file);
    }
    if (!source->lesson && !source->experiment)
        fail_msg("%s does not open: %s", path, error_text);
    if (source->lesson) {
        source->table = table_open(source->lesson, "");
        table_solution(source->table, &source->lesson->text[LANGUAGE_EN]);
    }
}

static const char *find_option_name(const struct source *source, uint32_t hash)
{
    const struct lesson_text *text = &source->lesson->text[LANGUAGE_EN];
    struct lesson_option option;
    int index = fix_find_source_by_hash(source->table, text, hash);
    if (index < 0)
        return EMPTY;
    if (!lesson_option(text, (uint32_t)index, &option))
        return "(solution)";
    if (!option.name)
        fail_msg("%s: \"%s\" needs a `name` line", source->name, option.label);
    return option.name;
}

static glob_t list_files(const char *root, const char *pattern)
{
    char path[ROW_BYTES] = "";
    glob_t files = {0};
    text_printf(&TEXT(path), "%s/%s", root, pattern);
    glob(path, 0, NULL, &files);
    return files;
}

/* --- Recording ---------------------------------------------------------------------------------
 */

static void record_options(const struct source *released)
{
    const struct lesson_text *text = &released->lesson->text[LANGUAGE_EN];
    struct source current = {0};
    open_source(&current, CURRENT_LESSONS, released->name, true);
    for (unsigned i = 0; i <= SOURCE_SOLUTION; i++) {
        struct lesson_option option = {.label = "Solution"};
        if (!lesson_option(text, i, &option) &&
            table_solution(released->table, text).sources != SOURCE_BIT(i))
            continue;
        uint32_t hash = fix_hash_source(released->table, i);
        printf("fix\t%s\t%" PRIx32 "\t%s\t%s\n", released->name, hash,
               find_option_name(&current, hash), option.label);
    }
    close_source(&current);
}

static void append_implied_settings(struct text *out, const struct experiment *experiment,
                                    const struct experiment_plan *plan, const char *value)
{
    uint32_t implied = explore_find_implied_settings(experiment, plan, &value, 1);
    plan_append_settings(out, experiment, plan, implied);
    text_add(out, implied ? "" : EMPTY);
}

/* Appends the last three cells of a row, or nothing if the combination is rejected. */
static void append_outcome(struct text *out, const struct experiment *experiment, const char *value,
                           int tab)
{
    struct explore_position position;
    int faults = 0;
    if (!explore_parse_position(&position, experiment, &value, 1, experiment->controls[tab].name,
                                &(struct error){0}))
        return;
    append_implied_settings(out, experiment, &position.plan, value);
    for (int i = 0; i < experiment->control_count; i++)
        if (plan_has_control(experiment, &position.plan, i))
            text_printf(out, "%c%s", i ? ' ' : '\t', experiment->controls[i].name);
    for (int i = 0; i < experiment->action_count; i++) {
        if (!plan_meets_filter(experiment, &position.plan, tab, &experiment->actions[i].when))
            continue;
        text_printf(out, "%c%s", faults++ ? ' ' : '\t', experiment->actions[i].key);
        if (!experiment_is_stepper(experiment)) {
            text_add(out, "@");
            plan_append_time(out, experiment->length_ns);
        }
    }
    text_add(out, faults ? "" : "\t" EMPTY);
}

/* The compared settings that have the same outcome share a row. */
static void record_value(const struct source *source, const char *value)
{
    const struct experiment *experiment = source->experiment;
    char outcomes[EXPERIMENT_CONTROLS][ROW_BYTES] = {""};
    for (int i = 0; i < experiment->control_count; i++)
        append_outcome(&TEXT(outcomes[i]), experiment, value, i);
    for (int i = 0; i < experiment->control_count; i++) {
        if (!outcomes[i][0])
            continue;
        printf("explore\t%s\t%s\t%s", source->name, value, experiment->controls[i].name);
        for (int k = i + 1; k < experiment->control_count; k++)
            if (strcmp(outcomes[i], outcomes[k]) == 0) {
                printf(" %s", experiment->controls[k].name);
                outcomes[k][0] = 0;
            }
        printf("\t%s\n", outcomes[i]);
    }
}

static void record_control(const struct source *source, const struct experiment_control *control)
{
    char word[ROW_BYTES];
    for (int i = 0; i < control->value_count; i++) {
        const struct experiment_value *value = &control->values[i];
        if (value->is_typed) {
            snprintf(word, sizeof word, "%s=%" PRId64, control->name, value->min);
            record_value(source, word);
            snprintf(word, sizeof word, "%s=%" PRId64, control->name, value->max);
        } else {
            snprintf(word, sizeof word, "%s=%s", control->name, value->name);
        }
        record_value(source, word);
    }
}

static void record_files(const char *root, const char *pattern, bool are_lessons)
{
    struct source source = {0};
    glob_t files = list_files(root, pattern);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        open_source(&source, root, strrchr(files.gl_pathv[i], '/') + 1, are_lessons);
        if (source.lesson)
            record_options(&source);
        for (int k = 0; source.experiment && k < source.experiment->control_count; k++)
            record_control(&source, &source.experiment->controls[k]);
    }
    close_source(&source);
    globfree(&files);
}

/* --- Checking ----------------------------------------------------------------------------------
 */

static bool read_list_word(const char **list, struct text word)
{
    size_t length = strcspn(*list, " ");
    if (length == 0 || strcmp(*list, EMPTY) == 0)
        return false;
    text_clear(&word);
    text_add_bytes(&word, *list, length);
    *list += length + strspn(*list + length, " ");
    return true;
}

/* In a stepper, a fault is a move of the order and has no time. */
static bool fault_resolves(struct experiment *root, const char *value, const char *compared,
                           const char *fault)
{
    const char *const args[] = {value, fault};
    const int count = fault[1] ? 2 : 1;
    const struct experiment *experiment = explore_choose_system(root, args, count, compared);
    struct explore_position position;
    int action = experiment_find_action(experiment, (char[]){fault[0], 0});
    return action != EXPERIMENT_NONE &&
           explore_parse_position(&position, experiment, args, count, compared,
                                  &(struct error){0}) &&
           plan_meets_filter(experiment, &position.plan, position.tab,
                             &experiment->actions[action].when);
}

/* Naming a setting that the present system lacks opens the earlier one, where it must apply. */
static bool setting_resolves(const struct experiment *experiment, const char *value,
                             const char *compared, const char *setting)
{
    struct explore_position position;
    if (experiment_find_control(experiment, setting) == EXPERIMENT_NONE &&
        questions_find_earlier(experiment))
        experiment = questions_find_earlier(experiment);
    const int control = experiment_find_control(experiment, setting);
    return control != EXPERIMENT_NONE &&
           explore_parse_position(&position, experiment, &value, 1, compared, &(struct error){0}) &&
           plan_has_control(experiment, &position.plan, control);
}

static void append_differences(struct text *differences, struct experiment *root,
                               const char *const cells[CELLS], const char *compared)
{
    const struct experiment *experiment =
        explore_choose_system(root, &cells[CELL_VALUE], 1, compared);
    struct explore_position position;
    struct error error;
    char word[ROW_BYTES] = "";
    if (!explore_parse_position(&position, experiment, &cells[CELL_VALUE], 1, compared, &error)) {
        error_add(differences, &error, LANGUAGE_EN);
        return;
    }
    append_implied_settings(&TEXT(word), experiment, &position.plan, cells[CELL_VALUE]);
    if (strcmp(word, cells[CELL_IMPLIED]) != 0)
        text_printf(differences, "It implies `%s` instead of `%s`. ", word, cells[CELL_IMPLIED]);
    for (const char *list = cells[CELL_SETTINGS]; read_list_word(&list, TEXT(word));) {
        if (!setting_resolves(experiment, cells[CELL_VALUE], compared, word))
            text_printf(differences, "The setting `%s` is missing; hide it with listed= instead. ",
                        word);
    }
    for (const char *list = cells[CELL_FAULTS]; read_list_word(&list, TEXT(word));)
        if (!fault_resolves(root, cells[CELL_VALUE], compared, word))
            text_printf(differences, "The fault `%s` no longer applies. ", word);
}

/* Since 0.12.0, the recorded choices are those of the system that replaced the `earlier` one. */
static bool has_earlier_system(const char *release)
{
    static const char prefix[] = "choices-0.";
    return strncmp(release, prefix, strlen(prefix)) == 0 &&
           strtoul(release + strlen(prefix), NULL, 10) < 12;
}

/* Prints each failure of a row, and returns their number. */
static int check_row(struct source *source, const char *release, char *row)
{
    const char *cells[CELLS];
    char compared[ROW_BYTES] = "";
    int failures = 0;
    for (int i = 0; i < CELLS; i++)
        cells[i] = row ? strsep(&row, "\t\n") : "";
    if (strcmp(source->name, cells[CELL_SOURCE]) != 0)
        open_source(source, CURRENT_LESSONS, cells[CELL_SOURCE],
                    strcmp(cells[CELL_KIND], "fix") == 0);
    if (source->lesson) {
        const char *name = find_option_name(source, (uint32_t)strtoul(cells[CELL_HASH], NULL, 16));
        if (strcmp(name, cells[CELL_NAME]) == 0)
            return 0;
        print_error("%s: %s needs `name %s was=%s`, but that hash finds `%s`\n", release,
                    source->name, cells[CELL_NAME], cells[CELL_HASH], name);
        return 1;
    }
    for (const char *list = cells[CELL_COMPARED]; read_list_word(&list, TEXT(compared));) {
        char differences[ROW_BYTES] = "";
        append_differences(&TEXT(differences), source->experiment, cells, compared);
        /* Any further argument may lead to the earlier system, so it must have every choice. */
        if (has_earlier_system(release) && questions_find_earlier(source->experiment))
            append_differences(&TEXT(differences), questions_find_earlier(source->experiment),
                               cells, compared);
        if (differences[0])
            print_error("%s: %s %s --compare %s: %s\n", release, source->name, cells[CELL_VALUE],
                        compared, differences);
        failures += differences[0] != 0;
    }
    return failures;
}

static void every_released_choice_resolves(void **state)
{
    (void)state;
    glob_t files = list_files(OUTAGE_SOURCE_DIR, "tests/released/choices-*.tsv");
    struct source source = {0};
    char row[ROW_BYTES];
    int failures = 0;
    assert_true(files.gl_pathc >= 3);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        FILE *file = fopen(files.gl_pathv[i], "r");
        assert_non_null(file);
        while (fgets(row, sizeof row, file))
            if (row[0] != '#')
                failures += check_row(&source, strrchr(files.gl_pathv[i], '/') + 1, row);
        fclose(file);
    }
    close_source(&source);
    globfree(&files);
    assert_int_equal(failures, 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_released_choice_resolves)};
    if (argc != 3 || strcmp(argv[1], "--record") != 0)
        return cmocka_run_group_tests(tests, NULL, NULL);
    record_files(argv[2], "[0-9]*-*", true);
    record_files(argv[2], "experiments/*.lab", false);
    return 0;
}
