/* Gives the components and variants of every lesson names that sound like metrics, and expects the
 * same styles and verdicts, because no screen may take a meaning from a name that a user chose. */
#include <ctype.h>

#include "lab/app/pictures/picture.h"
#include "lab/base/words/words.h"
#include "tests/unit/fixtures/fix_fixture.h"
#include "tests/unit/fixtures/lesson_folder.h"
#include "tests/unit/fixtures/live_fixture.h"

#define MAX_NAMES  96
#define FILE_BYTES 65536

static const char *const misleading[] = {"failover", "lost-db", "latency",   "pages",
                                         "done",     "dark",    "throughput"};
#define MISLEADING (sizeof misleading / sizeof *misleading)

struct renaming {
    char from[MAX_NAMES][NAME_BYTES];
    unsigned count, offset;
};

/* A name that is also a word of the language cannot be replaced without parsing each command. */
static bool is_keyword(const char *name)
{
    for (unsigned kind = KIND_WORLD; kind < KIND_COUNT; kind++)
        if (strcmp(catalog[kind]->name, name) == 0)
            return true;
    return word_listed(name, "a b c d all wait ws poll long h1 h2 h3 tomcat netty serializable "
                             "deploy master replica first second row file");
}

static int find_name(const struct renaming *renaming, const char *word)
{
    for (unsigned i = 0; i < renaming->count; i++)
        if (strcmp(renaming->from[i], word) == 0)
            return (int)i;
    return -1;
}

static void collect_names(struct renaming *renaming, const char *source)
{
    for (const char *line = source; line; line = strchr(line + 1, '\n')) {
        char name[NAME_BYTES];
        bool declares = sscanf(line, " add %*s %32[a-z0-9-]", name) == 1 ||
                        sscanf(line, " machine %32[a-z0-9-]", name) == 1 ||
                        sscanf(line, " variant %32[a-z0-9-]", name) == 1 ||
                        sscanf(line, " route %32[a-z0-9-]", name) == 1;
        if (!declares || is_keyword(name) || find_name(renaming, name) >= 0)
            continue;
        assert_true(renaming->count < MAX_NAMES);
        text_add(&TEXT(renaming->from[renaming->count]), name);
        renaming->count++;
    }
}

static size_t word_length(const char *text)
{
    size_t length = 0;
    while (isalnum((unsigned char)text[length]) || text[length] == '-' || text[length] == '_')
        length++;
    return length;
}

/* Parameters (`cache=`), metrics (`.idle`), units and the front matter keep their words. */
static void append_renamed(struct text *to, const struct renaming *renaming, const char *source)
{
    const char *body = source[0] == '-' ? strstr(source, "\n---\n") : source;
    for (const char *at = source; *at;) {
        char word[NAME_BYTES];
        size_t length = word_length(at);
        text_add_bytes(&TEXT(word), at, length);
        bool is_fixed = at < body + 5 || at[length] == '=' || at[-1] == '.' ||
                        strncmp(at - 5, "unit=", 5) == 0 || strncmp(at - 5, "view ", 5) == 0;
        int index = is_fixed ? -1 : find_name(renaming, word);
        length = length ? length : 1;
        if (index < 0)
            text_add_bytes(to, at, length);
        else
            text_add(to, misleading[((unsigned)index + renaming->offset) % MISLEADING]);
        if (index >= (int)MISLEADING)
            text_printf(to, "-%d", index);
        at += length;
    }
    assert_false(to->cut);
}

static struct folder copy_renamed(const struct lesson *lesson)
{
    static char renamed[FILE_BYTES];
    const char *sources[] = {lesson->text[LANGUAGE_EN].source, lesson->text[LANGUAGE_KO].source,
                             lesson->world};
    struct renaming renaming = {.offset = lesson->number};
    struct folder folder = folder_copy("lessons/skeleton");
    collect_names(&renaming, lesson->world);
    collect_names(&renaming, sources[0]);
    assert_true(renaming.count >= 3);
    for (unsigned i = 0; i < 3; i++) {
        append_renamed(&TEXT(renamed), &renaming, sources[i]);
        folder_write(&folder, folder_files[i], renamed);
    }
    char from[64];
    text_printf(&TEXT(from), "id: %s\n", lesson->text[LANGUAGE_EN].front[FRONT_ID].words);
    folder_change_both(&folder, from, "id: skeleton\n");
    return folder;
}

static void describe_result(struct text *to, struct lab *lab)
{
    static struct stage stage;
    const struct model *model = &lab->model;
    flow_stage(&stage, model);
    for (uint32_t i = 0; i < flow_question_count(model); i++) {
        if (!flow_asks(model, i))
            continue;
        struct tally tally = flow_tally(&stage, i);
        text_printf(to, "question %u: verdict %d, known %d, style %d, total %d\n", i,
                    (int)flow_judge(model, i, flow_of(model)->guesses[i][0].number), tally.known,
                    (int)tally.style, flow_counts_total(flow_question_at(model, i)));
    }
}

static void describe_trial(struct text *to, struct lab *lab)
{
    const struct fix_table *table = table_of(lab);
    const struct trial *trial = fix_selected(&lab->model);
    assert_true(trial_has_result(trial));
    text_printf(to, "fix: state %d, variant %u, frozen at %" PRIu64 "\n", (int)trial->state,
                trial->shown, trial->recordings[trial->shown].snapshot->look.now_ns);
    for (uint32_t i = 0; i < table->column_count; i++)
        text_printf(to, "column %u: state %d, met %d, failing %d\n", i,
                    (int)trial->measurements[i].state, trial->measurements[i].met,
                    trial->measurements[i].failing);
}

/* Plays every question with a wrong guess, and then the unchanged row of Fix. */
static void describe_lesson(struct text *to, struct lab *lab, uint32_t index)
{
    const struct flow *flow = flow_of(&lab->model);
    open_lesson_at_guess(lab, index);
    assert_non_null(flow->lesson);
    for (int i = 0; i < 100 && flow->step < STEP_VARY; i++) {
        if (flow_open_question(&lab->model)) {
            guess_wrong(lab);
            continue;
        }
        if (flow->step == STEP_WATCH) {
            flow_finish(&lab->model);
            pass_all(lab);
            assert_true(flow->ended && !flow->script.broken);
            describe_result(to, lab);
        }
        flow_next(&lab->model);
    }
    assert_int_equal(flow->step, STEP_VARY);
    describe_trial(to, lab);
}

static bool is_same_when_renamed(struct lab *lab, uint32_t index)
{
    char original[4096] = "", renamed[4096] = "";
    describe_lesson(&TEXT(original), lab, index);
    const struct lesson *lesson = flow_of(&lab->model)->lesson;
    struct folder folder = copy_renamed(lesson);
    assert_int_equal(setenv("OUTAGE_DATA", folder.root, 1), 0);
    struct lab *copy = page_open(LANGUAGE_EN, 80, 24);
    assert_int_equal(home_of(&copy->model)->lesson_count, 1);
    describe_lesson(&TEXT(renamed), copy, 0);
    close_lab(copy);
    folder_close(&folder);
    bool same = strcmp(original, renamed) == 0;
    if (!same)
        print_message("%s:\n%srenamed:\n%s", lesson->id, original, renamed);
    model_home(&lab->model);
    return same;
}

static void names_change_no_style_and_no_verdict(void **state)
{
    struct lab *lab = page_open(LANGUAGE_EN, 80, 24);
    unsigned different = 0;
    (void)state;
    assert_true(home_of(&lab->model)->lesson_count >= 18);
    for (uint32_t i = 0; i < home_of(&lab->model)->lesson_count; i++)
        different += !is_same_when_renamed(lab, i);
    close_lab(lab);
    assert_int_equal(different, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {shipped_lessons_test(names_change_no_style_and_no_verdict)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
