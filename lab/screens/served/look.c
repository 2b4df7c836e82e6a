/* Reads what an app outside said, and what became of its keys, from the world. */
#include "lab/screens/served/screen.h"
#include "lab/screens/served/seen.h"

#include <string.h>

#include "lab/screens/served/serving.h"
#include "lab/screens/served/words.h"
#include "lab/serve/serve.h"
#include "sim/net/served.h"
#include "sim/redis/store.h"

#define SAID_MOST    60
#define SLOW_NS      (SECOND_NS / 2)
#define ACTION_CELLS 44 /* a longer command stands without its words */

/* --- both ends -------------------------------------------------------------------------------- */

/* Before the guess, what is at risk would answer the question.  And the ledger stops counting a
 * lost write when its key is written again; this screen does not. */
static const struct look *as_shown(const struct model *model, bool hides_risk, uint32_t lost)
{
    const struct look *look = &model->look;
    struct look *copy = inside_keep(look, sizeof *look);
    if (!copy ||
        !(copy->figures = inside_keep(look->figures, look->figure_count * sizeof *look->figures)))
        return look;
    uint64_t counted = 0;
    for (struct part *part = copy->parts; part < copy->parts + copy->part_count; part++)
        counted += part->kept.losses.lost;
    for (struct part *part = copy->parts; part < copy->parts + copy->part_count; part++) {
        if (part->id == serving_store(model)->id && counted < lost)
            part->kept.losses.lost += lost - counted;
        for (uint32_t i = 0; i < catalog[part->kind]->metric_count; i++) {
            const char *name = catalog[part->kind]->metrics[i].name;
            struct figure *figure = &copy->figures[part->first_figure + i];
            figure->hidden = figure->hidden || (hides_risk && strncmp(name, "at_risk", 7) == 0);
            if (part->kind == KIND_GUEST && strcmp(name, "acked_lost") == 0 &&
                figure->value.number < lost)
                figure->value.number = lost;
        }
    }
    return copy;
}

static void take_app(const struct model *model, struct strip *strip)
{
    const struct world *world = model_world(model);
    const struct look *look = &model->look;
    const struct part *app = look_part_id(look, serving_app(model));
    uint64_t silent_ns = (uint64_t)look_number(look, app, "no_answer");
    const char *program = guest_program(world, app->id);
    inside_add(strip, STYLE_STRONG, inside_print("%s  ", app->name));
    inside_add(strip, STYLE_PLAIN,
               inside_print(model_say(model, WORD_SERVED_CONNECTIONS), program,
                            *program ? ", " : "", (int)look_number(look, app, "connections")));
    inside_add(strip, STYLE_PLAIN, "   ");
    if (silent_ns > SLOW_NS)
        inside_add(strip, STYLE_GONE,
                   inside_print(model_say(model, WORD_SERVED_SILENT), inside_duration(silent_ns)));
    else
        inside_add(strip, STYLE_PLAIN,
                   inside_print(model_say(model, WORD_SERVED_COMMANDS),
                                (long long)look_number(look, app, "commands"),
                                (long long)look_number(look, app, "refused") +
                                    (long long)look_number(look, app, "timed_out")));
}

static void take_store(const struct model *model, const struct part *store, struct strip *strip)
{
    const struct world *world = model_world(model);
    const struct part *machine = look_part_id(&model->look, store->machine);
    unsigned port = served_port(world, store->id);
    inside_add(strip, STYLE_STRONG, inside_print("%s  ", store->name));
    inside_add(
        strip, STYLE_PLAIN,
        inside_print(port ? "%s, 127.0.0.1:%u   " : "%s   ", machine ? machine->name : "", port));
    if (model->ports_open && session_behind(model->session))
        inside_add(strip, STYLE_GONE, model_say(model, WORD_SERVED_CLOSED));
    else
        inside_add(strip, STYLE_DIM,
                   inside_print("save \"%s\"   appendonly %s",
                                parameter_text(world, store->id, STORE_SAVE),
                                parameter_get(world, store->id, STORE_APPENDONLY) ? "yes" : "no"));
}

/* --- its keys --------------------------------------------------------------------------------- */

enum key_words { KEY_NAME, KEY_WRITTEN, KEY_NOW };

static const char *key_words(const struct model *model, const struct guest_key *key,
                             enum key_words which)
{
    char words[80] = "";
    struct text text = TEXT(words);
    if (which == KEY_NAME)
        store_key_name(&text, model_world(model), key->key);
    else if (serving_of(model)->no_values)
        return "***";
    else if (which == KEY_NOW)
        store_key_value(&text, model_world(model), key->store, key->key);
    else
        store_write_value(&text, model_world(model), key->write);
    language_clean(&text, 0);
    return inside_print("%s", words);
}

static struct entry *add_key(const struct model *model, const struct guest_key *key,
                             struct table *table)
{
    bool chosen = (uint32_t)table->count == model->row && model->asking == FIELD_NONE;
    table->place = (int)model->row;
    struct entry *row = inside_choice(table);
    row[0] = inside_cursor(chosen);
    row[1] = inside_words(chosen ? STYLE_SELECTED : STYLE_PLAIN, key_words(model, key, KEY_NAME));
    return row;
}

static void take_said(const struct model *model, struct table *table)
{
    const struct world *world = model_world(model);
    uint32_t app = serving_app(model), count = 0;
    *table = (struct table){{[1] = {model_say(model, WORD_SERVED_SAID), .share = {16, 0, 1}},
                             [2] = {.share = {6, 8, 0}}},
                            .moves = TABLE_ENDS,
                            .quiet = true};
    struct guest_said said;
    while (count < SAID_MOST && guest_said(world, app, count, &said))
        count++;
    while (count-- > 0 && guest_said(world, app, count, &said)) {
        struct entry *row = inside_row(table);
        row[0] = inside_words(STYLE_DIM, inside_clock(said.asked_ns, 1));
        row[1] = inside_words(STYLE_PLAIN, inside_print("%s", said.words));
        row[2] = !said.answered_ns ? inside_words(said.blocks ? STYLE_DIM : STYLE_GONE, "...")
                 : !said.blocks && said.answered_ns - said.asked_ns > SLOW_NS
                     ? inside_words(STYLE_GONE, inside_duration(said.answered_ns - said.asked_ns))
                     : inside_words(STYLE_DIM, inside_print("%s", said.answer));
    }
}

static void take_running(const struct model *model, const struct served_keys *keys,
                         struct served_seen *seen)
{
    static const struct {
        const struct words *word;
        enum fill fill;
    } states[] = {[GUEST_KEY_SAFE] = {WORD_SERVED_ON_DISK, FILL_SAFE},
                  [GUEST_KEY_AT_RISK] = {WORD_SERVED_NOT_YET, FILL_WAITS},
                  [GUEST_KEY_OLD] = {WORD_SERVED_OLDER, FILL_WAITS},
                  [GUEST_KEY_GONE] = {WORD_SERVED_GONE, FILL_GONE},
                  [GUEST_KEY_WAS] = {WORD_SERVED_WAS, FILL_GONE},
                  [GUEST_KEY_BACK] = {WORD_SERVED_BACK, FILL_GONE}};
    bool guessed = serving_of(model)->guessed, broken = serving_stage(model) == SERVING_BROKEN;
    uint32_t returning = keys->counts.undelete + (broken ? keys->counts.back : 0);
    uint32_t risk = keys->counts.at_risk + (broken ? keys->counts.lost : 0) + returning;
    take_said(model, &seen->said);
    seen->keys.columns[1] =
        (struct column){model_say(model, WORD_SERVED_KEYS), .share = {16, 24, 0}};
    seen->keys.columns[2].title = model_say(model, WORD_SERVED_DISK);
    for (const struct guest_key *key = keys->rows; key < keys->rows + keys->count; key++) {
        enum fill fill = states[key->state].fill;
        add_key(model, key, &seen->keys)[2] =
            guessed
                ? inside_words(fill_style(fill),
                               inside_print("%s %s", fill_sign(fill),
                                            model_say(model, states[key->state].word)))
                : inside_words(STYLE_GUESS,
                               key == keys->rows ? model_say(model, WORD_SERVED_AFTER_GUESS) : "?");
    }
    seen->count = (struct answer){
        stage_count(seen->stage, risk),
        {model_say(model, returning ? WORD_SERVED_WOULD_DIFFER : WORD_SERVED_WOULD_GO),
         risk ? STYLE_RISK : STYLE_STRONG},
        {model_say(model, broken ? WORD_SERVED_WHEN_BACK : WORD_SERVED_IF_NOW), STYLE_PLAIN}};
    if (!guessed)
        seen->count = (struct answer){
            stage_count(seen->stage, serving_at_stake(model)),
            .unit = {tr(seen->stage->model->language, "keys that your app was told OK for",
                        "개의 키에 앱이 OK를 받았습니다"),
                     STYLE_STRONG}};
    if (model->asking == FIELD_PULL)
        seen->question =
            inside_print(model_say(model, WORD_SERVED_QUESTION), serving_at_stake(model));
}

/* Only the first fault was guessed. */
static struct phrase what_is_left(const struct model *model, uint32_t lost)
{
    const struct serving *serving = serving_of(model);
    uint32_t there = serving->keys > lost ? serving->keys - lost : 0;
    if (serving->faults == 1)
        return (struct phrase){
            inside_print(model_say(model, WORD_SERVED_YOU_SAID), serving->guess, there),
            STYLE_GUESS};
    return (struct phrase){inside_print(model_say(model, WORD_SERVED_LEFT), serving->keys, there),
                           STYLE_PLAIN};
}

static void take_back(const struct model *model, const struct served_keys *keys,
                      struct served_seen *seen)
{
    const struct stage *stage = seen->stage;
    uint32_t wrong = keys->counts.lost + keys->counts.back;
    seen->count = (struct answer){
        stage_count(seen->stage, wrong),
        {model_say(model, keys->counts.back ? WORD_SERVED_WRONG_UNIT : WORD_SERVED_LOST_UNIT),
         wrong ? STYLE_GONE : STYLE_SAFE},
        what_is_left(model, keys->counts.lost)};
    if (wrong == 0) {
        seen->told = (struct phrase){model_say(model, WORD_SERVED_ALL_THERE), STYLE_SAFE};
        return;
    }
    seen->keys = (struct table){
        .columns = {
            [1] = {model_say(model, WORD_SERVED_WAS_OK), .share = {16, 0, 0}},
            {tr(stage->model->language, "OK at", "OK 시각"), .right = true},
            {tr(stage->model->language, "value then", "그때 값"), .share = {14, 0, 0}},
            {tr(stage->model->language, "after the fault", "장애 뒤"), .share = {16, 0, 0}}}};
    for (const struct guest_key *key = keys->rows;
         key < keys->rows + wrong && key < keys->rows + keys->count; key++) {
        bool gone = key->state == GUEST_KEY_GONE, back = key->state == GUEST_KEY_BACK;
        struct entry *row = add_key(model, key, &seen->keys);
        row[2] = inside_words(STYLE_DIM, inside_clock(key->acked_ns, 1));
        row[3] = inside_words(STYLE_PLAIN, back ? model_say(model, WORD_SERVED_DELETED)
                                                : key_words(model, key, KEY_WRITTEN));
        const char *now = key->rewritten ? model_say(model, WORD_SERVED_REWRITTEN)
                          : gone         ? ""
                                         : key_words(model, key, KEY_NOW);
        row[4] = inside_words(STYLE_GONE, inside_print("%s %s",
                                                       model_say(model, gone   ? WORD_SERVED_X_GONE
                                                                        : back ? WORD_SERVED_X_BACK
                                                                               : WORD_SERVED_X_OLD),
                                                       now));
    }
}

/* Each with its command, so that people learn them. */
static void take_actions(const struct model *model, bool back, struct served_seen *seen)
{
    struct panel_row items[PANEL_MAX];
    unsigned count = serving_panel(model, items);
    if (back)
        *inside_row(&seen->again) =
            (struct entry){model_say(model, WORD_SERVED_AGAIN), STYLE_PLAIN, .runs_on = true};
    seen->again.columns[2].share.least = 10;
    for (unsigned i = 0; i < count; i++) {
        const char *digit = inside_print("%u", i + 1), *words = inside_print("%s", items[i].words);
        const char *line = inside_print("%s", items[i].line),
                   *both = inside_print("%s: %s", words, line);
        if (back)
            memcpy(inside_row(&seen->again),
                   (struct entry[]){inside_words(STYLE_ACTION, digit),
                                    inside_words(STYLE_PLAIN, words),
                                    inside_words(STYLE_DIM, line)},
                   3 * sizeof(struct entry));
        else
            seen->actions[seen->action_count++] = (struct pair){
                {digit, STYLE_ACTION},
                {words[0] && canvas_width(both) <= ACTION_CELLS ? both : line, STYLE_PLAIN}};
    }
}

static void take_notes(const struct model *model, struct served_seen *seen)
{
    char words[SERVE_NOTES * SERVE_NOTE_BYTES] = "";
    struct text text = TEXT(words);
    for (enum serve_note note = 0; note < SERVE_NOTES; note++) {
        size_t before = text.used;
        serve_note_add(&text, note, model_world(model), &serving_of(model)->deaf, model->language);
        text_add(&text, text.used > before ? "\n" : "");
    }
    if (text.used == 0)
        return;
    words[text.used - 1] = '\0';
    seen->notes = (struct phrase){inside_keep(words, text.used), STYLE_RISK};
}

void served_look(const struct model *model, struct served_seen *seen)
{
    const struct part *store = serving_store(model);
    enum serving_stage stage = serving_stage(model);
    bool back = stage == SERVING_BACK && model->asking != FIELD_PULL;
    struct served_keys keys;
    *seen = (struct served_seen){.stage = inside_take(model)};
    if (!store || !look_part_id(&model->look, serving_app(model))) {
        const char *missing = serve_missing(model->language);
        seen->told.words = missing ? missing : model_say(model, WORD_SERVED_NONE);
        return;
    }
    serving_keys(model, &keys);
    seen->stage->looks[0] = as_shown(model, false, keys.counts.writes_lost);
    seen->pictured = serving_of(model)->guessed ? seen->stage->looks[0]
                                                : as_shown(model, true, keys.counts.writes_lost);
    take_app(model, &seen->app);
    take_store(model, store, &seen->store);
    if (stage == SERVING_WAITS) { /* what to type in another terminal */
        unsigned port = served_port(model_world(model), store->id);
        seen->told = (struct phrase){
            inside_print("%s\n\n  redis-cli -p %u\n  SET order:1 tea\n\n%s",
                         model_say(model, WORD_SERVED_COME), port,
                         inside_print(model_say(model, WORD_SERVED_YOUR_APP), port)),
            STYLE_STRONG};
        return;
    }
    take_notes(model, seen);
    (back ? take_back : take_running)(model, &keys, seen);
    if (!seen->question) /* digits are the guess */
        take_actions(model, back && serving_offers_again(model), seen);
}
