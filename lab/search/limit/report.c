/* The result of a search, as rows for people and as JSON. */
#include "lab/search/limit/report.h"

#include <stdlib.h>
#include <string.h>

#include "lab/tui/canvas/canvas.h"
#include "lab/output/export/json.h"
#include "lab/search/limit/cures.h"
#include "lab/search/limit/wall.h"

#define LABEL_CELLS 21
#define LOAD_CELLS  60
#define PLAIN_WORD  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.,/=%:+@"

struct rows {
    struct text *text;
    const struct limit_result *result;
    enum language language;
    size_t row; /* where the present one begins */
};

static void say(struct rows *rows, const char *en, const char *ko)
{
    text_add(rows->text, rows->language == LANGUAGE_KO ? ko : en);
}

static void say_numbers(struct rows *rows, const char *en, const char *ko, uint64_t a, uint64_t b)
{
    char numbers[2][32];
    for (unsigned i = 0; i < 2; i++) {
        struct text text = TEXT(numbers[i]);
        text_clear(&text);
        text_add_grouped(&text, i ? b : a);
    }
    text_add_template(rows->text, rows->language == LANGUAGE_KO ? ko : en,
                      (const char *const[4]){numbers[0], numbers[1]});
}

static void column(struct rows *rows, int cells)
{
    text_add(rows->text, "  ");
    for (int at = canvas_width(rows->text->at + rows->row); at < cells; at++)
        text_add_char(rows->text, ' ');
}

static void row_begin(struct rows *rows, const char *en, const char *ko)
{
    text_add_char(rows->text, '\n');
    rows->row = rows->text->used;
    text_add(rows->text, "  ");
    say(rows, en, ko);
    if (en[0])
        column(rows, LABEL_CELLS);
}

static void load_add(struct rows *rows, uint64_t load)
{
    struct limit_raised raised = rows->result->raised;
    raised.unit = raised.unit == LIMIT_PEOPLE ? LIMIT_CONNECTIONS : raised.unit;
    limit_load_add(rows->text, &raised, load, rows->language);
}

static void held_row(struct rows *rows)
{
    const struct limit_result *result = rows->result;
    row_begin(rows, "it held with", "버틴 부하");
    load_add(rows, result->limit);
    if (result->seeds > 1)
        say_numbers(rows, ", {0} of {1} seeds", ", seed {1}개 중 {0}개", result->seeds_held,
                    result->seeds);
    if (result->held.p99_ns > 0) {
        column(rows, LOAD_CELLS);
        text_add(rows->text, "p99 ");
        value_add_screen(rows->text,
                         &(struct value){.unit = UNIT_DURATION, .number = result->held.p99_ns});
    }
    if (result->lowest == result->highest)
        return;
    row_begin(rows, "with other seeds", "seed를 바꾸면");
    say_numbers(rows, "{0} to {1}", "{0}~{1}", result->lowest, result->highest);
}

static void broke_row(struct rows *rows)
{
    const struct limit_result *result = rows->result;
    row_begin(rows, "it broke with", "무너진 부하");
    load_add(rows, result->breaks_at);
    for (uint32_t i = 0; i < result->broke.count && i < 3; i++) {
        if (i)
            row_begin(rows, "", "");
        column(rows, LOAD_CELLS);
        goals_broken_add(rows->text, &result->goals, &result->broke.broken[i], rows->language);
    }
}

static void wall_rows(struct rows *rows)
{
    const struct limit_result *result = rows->result;
    for (uint32_t i = 0; i < result->wall_count && result->walls[i].moved.count; i++) {
        const struct limit_wall *wall = &result->walls[i];
        const char *next = i + 1 < result->wall_count ? wall[1].words[rows->language] : "";
        row_begin(rows, i ? "and the next" : "move the wall", i ? "그 다음 병목" : "병목을 풀면");
        limit_changes_add(rows->text, &wall->moved);
        if (wall->limit == LIMIT_UNKNOWN)
            continue;
        if (wall->breaks_at)
            say_numbers(rows, ": {0}", ": {0}", limit_about(wall->limit), 0);
        else
            say_numbers(rows, ": {0} at least", ": {0} 이상", wall->limit, 0);
        if (next[0])
            say(rows, "; then ", "; 그 다음에는 ");
        text_add(rows->text, next);
    }
}

static void cure_rows(struct rows *rows)
{
    if (rows->result->cures.count == 0)
        return;
    row_begin(rows, "cures that are on", "적용된 대책");
    limit_cures_add(rows->text, &rows->result->cures);
    if (!rows->result->without.known)
        return;
    row_begin(rows, "without them", "대책이 없으면");
    limit_brief_add(rows->text, &rows->result->without, rows->language);
}

/* As a shell takes it. */
static void word_add(struct text *text, const char *word)
{
    bool plain = word[strspn(word, PLAIN_WORD)] == 0;
    text_add(text, plain ? " " : " '");
    for (const char *at = word; *at; at++)
        *at == '\'' ? text_add(text, "'\\''") : text_add_char(text, *at);
    text_add(text, plain ? "" : "'");
}

static void set_add(struct text *text, const char *part, const char *key, const char *value)
{
    char word[200];
    struct text words = TEXT(word);
    text_clear(&words);
    text_add_template(&words, "{0}.{1}={2}", (const char *const[4]){part, key, value});
    text_add(text, " --set");
    word_add(text, word);
}

/* A plain run prints no latency and no queue: --print names the metric of the goal that broke. */
static void print_add(struct rows *rows)
{
    const struct goal_broken *broken = rows->result->broke.broken;
    char word[sizeof rows->result->goals.own->condition];
    struct text words = TEXT(word);
    if (rows->result->broke.count == 0)
        return;
    text_clear(&words);
    if (broken->kind == GOAL_OWN) {
        const char *condition = rows->result->goals.own[broken->own].condition;
        text_add_bytes(&words, condition, strcspn(condition, " "));
    } else {
        text_add_template(&words, "{0}.{1}", (const char *const[4]){broken->part, broken->metric});
    }
    text_add(rows->text, " --print");
    word_add(rows->text, word);
}

/* The search left the file's scheduled lines out, so the command takes them back.  Not with --with:
 * that would take back the line that it asks to put into the file, too. */
static void plans_add(struct rows *rows, const struct limit_options *options, uint64_t until_s)
{
    if (options->withs && options->withs[0])
        return;
    if (rows->result->plans.once_ns <= until_s * SECOND_NS)
        text_add(rows->text, " --set @0s=unschedule");
    if (rows->result->plans.every_ns <= until_s * SECOND_NS)
        text_add(rows->text, " --set @0s=stop-every");
}

static void run_add(struct rows *rows, const struct limit_options *options)
{
    const struct limit_result *result = rows->result;
    const struct limit_raised *raised = &result->raised;
    char value[48];
    struct text words = TEXT(value);
    text_add(rows->text, "outage run");
    word_add(rows->text, options->file);
    for (const char *const *set = options->sets; set && *set; set++) {
        text_add(rows->text, " --set");
        word_add(rows->text, *set);
    }
    for (uint32_t i = 0; i < result->helped.count; i++)
        set_add(rows->text, result->helped.list[i].part, result->helped.list[i].key,
                result->helped.list[i].value);
    text_clear(&words);
    value_add_exact(&words, result->breaks_at * raised->one, raised->kept_as, NULL);
    set_add(rows->text, raised->part, raised->key, value);
    if (raised->with_people)
        set_add(rows->text, raised->part, "people", value);
    uint64_t until_s = (result->breaks_within_ns + SECOND_NS - 1) / SECOND_NS;
    plans_add(rows, options, until_s);
    snprintf(value, sizeof value, " --seed %u --until %llus", LIMIT_SEED_FIRST,
             (unsigned long long)until_s);
    text_add(rows->text, value);
    print_add(rows);
    for (const char *const *with = options->withs; with && *with; with++) {
        row_begin(rows, "", "");
        column(rows, LABEL_CELLS);
        say(rows, "with this line in the file: ", "파일에 넣을 줄: ");
        text_add(rows->text, *with);
    }
}

static void helped_rows(struct rows *rows)
{
    for (uint32_t i = 0; i < rows->result->helped.count; i++) {
        const struct limit_change *change = &rows->result->helped.list[i];
        row_begin(rows, "load generator", "부하 생성기");
        text_add_template(
            rows->text,
            rows->language == LANGUAGE_KO ? "이만큼 보내려고 올린 설정: {0} {1}={2} (원래 {3})"
                                          : "{0} got {1}={2} in place of {3}, to send as much",
            (const char *const[4]){change->part, change->key, change->value, change->was});
    }
}

void limit_head_add(struct text *text, const struct limit_result *result,
                    const struct limit_options *options)
{
    struct rows rows = {text, result, options->language, 0};
    limit_answer_add(text, result, options->language);
    if (result->outcome != LIMIT_NEVER_HOLDS)
        return;
    say(&rows, " Look at it with ", " 직접 보세요: ");
    run_add(&rows, options);
}

void limit_rows_add(struct text *text, const struct limit_result *result,
                    const struct limit_options *options, uint64_t took_ns)
{
    struct rows rows = {text, result, options->language, 0};
    if (result->limit)
        held_row(&rows);
    if (result->outcome == LIMIT_FOUND)
        broke_row(&rows);
    wall_rows(&rows);
    if (result->went_back && result->stage > LIMIT_GOING_BACK) {
        row_begin(&rows, "", "");
        limit_back_add(text, result, rows.language);
    }
    cure_rows(&rows);
    helped_rows(&rows);
    if (result->outcome == LIMIT_FOUND) {
        row_begin(&rows, "see it break", "무너지는 것 보기");
        run_add(&rows, options);
    }
    row_begin(&rows, "", "");
    say(&rows, "goals: ", "목표: ");
    goals_add(text, &result->goals, rows.language);
    say_numbers(&rows, result->runs == 1 ? "      1 run, {1} s\n" : "      {0} runs, {1} s\n",
                "      실행 {0}번, {1}초\n", result->runs, (took_ns + SECOND_NS - 1) / SECOND_NS);
}

/* --- JSON ------------------------------------------------------------------------------------- */

static void number_put(struct json *json, const char *name, bool known, uint64_t number)
{
    if (known)
        json_u64(json, name, number);
    else
        json_null(json, name);
}

/* A plain number is one; what has a unit is the word that `set` takes. */
static void changes_put(struct json *json, const char *name, const struct limit_changes *changes,
                        bool before)
{
    json_open(json, name, '{');
    for (uint32_t i = 0; i < changes->count; i++) {
        const struct limit_change *change = &changes->list[i];
        const char *value = before ? change->was : change->value;
        char key[sizeof change->part + sizeof change->key];
        snprintf(key, sizeof key, "%s.%s", change->part, change->key);
        if (value[0] && value[strspn(value, "0123456789")] == 0)
            json_u64(json, key, strtoull(value, NULL, 10));
        else
            json_string(json, key, value);
    }
    json_close(json, '}');
}

static void walls_put(struct json *json, const struct limit_result *result)
{
    json_open(json, "walls", '[');
    for (uint32_t i = 0; i < result->wall_count && result->walls[i].moved.count; i++) {
        const struct limit_wall *wall = &result->walls[i];
        json_open(json, NULL, '{');
        changes_put(json, "set", &wall->moved, false);
        changes_put(json, "was", &wall->moved, true);
        number_put(json, "limit", wall->limit != LIMIT_UNKNOWN, wall->limit);
        json_close(json, '}');
    }
    json_close(json, ']');
}

static void without_put(struct json *json, const struct limit_brief *without)
{
    if (!without->known) {
        json_null(json, "without_cures");
        return;
    }
    json_open(json, "without_cures", '{');
    number_put(json, "limit", without->outcome == LIMIT_FOUND, without->limit);
    number_put(json, "recovers_at", without->went_back, without->recovers_at);
    json_close(json, '}');
}

void limit_json_put(FILE *file, const struct limit_result *result, const char *name)
{
    struct json json = {.file = file};
    char words[1024];
    struct text text = TEXT(words);
    bool found = result->outcome == LIMIT_FOUND;
    json_open(&json, NULL, '{');
    json_string(&json, "schema", "outage.limit/1");
    json_string(&json, "file", name);
    snprintf(words, sizeof words, "%s.%s", result->raised.part, result->raised.key);
    json_string(&json, "raised", words);
    number_put(&json, "limit", found, result->limit);
    number_put(&json, "lowest", found, result->lowest);
    number_put(&json, "highest", found, result->highest);
    json_u64(&json, "seeds", result->seeds);
    number_put(&json, "breaks_at", result->breaks_at != 0, result->breaks_at);
    json_open(&json, "broken", '[');
    for (uint32_t i = 0; i < result->broke.count; i++) {
        text_clear(&text);
        goals_broken_add(&text, &result->goals, &result->broke.broken[i], LANGUAGE_EN);
        json_string(&json, NULL, words);
    }
    json_close(&json, ']');
    walls_put(&json, result);
    number_put(&json, "recovers_at", result->went_back, result->recovers_at);
    json_u64(&json, "runs", result->runs);
    number_put(&json, "held_up_to", result->limit != 0, result->limit);
    changes_put(&json, "generator", &result->helped, false);
    text_clear(&text);
    limit_answer_add(&text, result, LANGUAGE_EN);
    json_string(&json, "answer", words);
    if (result->cures.count) {
        changes_put(&json, "cures", &result->cures, true);
        without_put(&json, &result->without);
    }
    json_close(&json, '}');
    fputc('\n', file);
}
