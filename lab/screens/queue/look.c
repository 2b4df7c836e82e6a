/* Reads a queue and its workers from the world. */
#include "lab/screens/queue/screen.h"
#include "lab/screens/queue/seen.h"

#include "lab/app/queues.h"
#include "lab/session/snapshot/tracks.h"
#include "lab/screens/queue/words.h"

#define NUMBERS_MOST 24
#define CURVE_LEAST  120 /* samples */
#define WAY_WORKERS  3   /* that run and are named on the way; the others have their rows */

struct looking {
    const struct model *model;
    const struct world *world;
    struct queue_seen *seen;
    uint32_t queue, home; /* home 0: no broker hands out */
    const struct part *broker, *workers[LOOK_PARTS];
    uint32_t count; /* of workers */
    bool hidden;
};

static const char *say(const struct looking *at, const struct words *word)
{
    return model_say(at->model, word);
}

static const char *count_of(const struct looking *at, int64_t number)
{
    return stage_count(at->seen->stage, number);
}

/* --- who puts in, who takes out --------------------------------------------------------------- */

static bool puts_in(const struct looking *at, const struct part *from)
{
    const struct look *look = &at->model->look;
    if (from->kind == KIND_WORKER || from->kind == KIND_RABBITMQ)
        return false;
    for (const struct look_call *call = look->calls; call < look->calls + look->call_count; call++)
        for (uint32_t id = 0; call->from == from->id && !call->copies &&
                              (id = queue_broker_next(at->world, at->queue, id)) != 0;)
            if (call->to == id)
                return true;
    return false;
}

static void add_part(const struct looking *at, struct strip *strip, const struct part *part,
                     enum style style, const char *words)
{
    const char *away = inside_away(at->model, part);
    inside_add(strip, away ? STYLE_GONE : style,
               away ? inside_print("x %s %s", part->name, away) : part->name);
    inside_add(strip, STYLE_DIM, away ? "   " : inside_print(" %s   ", words));
}

static void take_way(const struct looking *at, struct strip *way)
{
    const struct look *look = &at->model->look;
    const char *away = inside_away(at->model, at->broker);
    uint32_t named = 0;
    for (uint32_t i = 0; i < look->part_count && way->count < 2; i++)
        if (puts_in(at, &look->parts[i]))
            inside_add(way, STYLE_PLAIN, inside_print("%s ", look->parts[i].name));
    inside_add(way, STYLE_DIM, "───> ");
    inside_add(way, STYLE_TITLE, at->broker->name);
    inside_add(way, STYLE_GONE, away ? inside_print(" x %s", away) : "");
    inside_add(way, STYLE_DIM, " ───> ");
    for (uint32_t i = 0; i < at->count; i++) {
        int64_t rate;
        bool known = queues_pace(look, at->workers[i], "done+done_twice", &rate);
        if (at->count <= WAY_WORKERS || (inside_away(at->model, at->workers[i]) && named < 2)) {
            add_part(at, way, at->workers[i], STYLE_PLAIN,
                     known ? inside_print("%s/s", count_of(at, rate)) : "");
            named++;
        }
    }
    if (named < at->count)
        inside_add(way, STYLE_PLAIN,
                   inside_print(tr(at->seen->stage->model->language, "%u workers", "워커 %u개"),
                                at->count - named));
}

/* Several brokers: which of them hands the messages out. */
static void take_brokers(const struct looking *at, struct strip *brokers)
{
    bool quorum = queue_is_shared(at->world, at->queue);
    if (!queue_broker_next(at->world, at->queue, queue_broker_next(at->world, at->queue, 0)))
        return;
    for (uint32_t id = 0; (id = queue_broker_next(at->world, at->queue, id)) != 0;) {
        const struct part *part = look_part_id(&at->model->look, id);
        const struct words *word = id == at->home
                                       ? (quorum ? WORD_QUEUE_LEADS : WORD_QUEUE_HAS_IT)
                                       : (quorum ? WORD_QUEUE_FOLLOWS : WORD_QUEUE_PASSES);
        if (part)
            add_part(at, brokers, part, STYLE_PLAIN, say(at, word));
    }
}

/* --- how many wait ---------------------------------------------------------------------------- */

static void take_pace(const struct looking *at, int64_t waiting, struct phrase *pace)
{
    struct queue_rates rates;
    int64_t grows;
    bool known = queues_rates(at->model, at->broker, &rates);
    if (known)
        pace->words = inside_print(say(at, rates.again == 0            ? WORD_QUEUE_RATES
                                           : rates.again == rates.done ? WORD_QUEUE_RATES_ALL_AGAIN
                                                                       : WORD_QUEUE_RATES_AGAIN),
                                   count_of(at, rates.in), count_of(at, rates.done),
                                   count_of(at, rates.again));
    if (!queues_pace(&at->model->look, at->broker, "ready+exclusive_ready", &grows))
        return;
    grows = known && rates.stopped ? rates.in - rates.done : grows;
    int64_t speed = grows < 0 ? -grows : grows;
    if (grows == 0 || (grows < 0 && waiting < speed))
        return;
    pace->style = grows > 0 ? STYLE_RISK : STYLE_PLAIN;
    pace->words = inside_below(
        pace->words, inside_print(say(at, grows > 0 ? WORD_QUEUE_GROWS : WORD_QUEUE_SHRINKS),
                                  count_of(at, speed),
                                  inside_duration((uint64_t)(waiting / speed) * SECOND_NS)));
}

static void take_waiting(const struct looking *at, struct answer *answer)
{
    const struct figure *ready = look_figure_of(&at->model->look, at->broker, "ready");
    bool shared = queue_is_shared(at->world, at->queue);
    answer->unit = (struct phrase){say(at, WORD_QUEUE_WAITING), STYLE_STRONG};
    if (at->home == 0) {
        answer->unit =
            (struct phrase){say(at, shared ? WORD_QUEUE_NO_LEADER : WORD_QUEUE_DOWN), STYLE_GONE};
    } else if (!ready || ready->hidden) {
        answer->who = (struct phrase){say(at, WORD_SHOWN_AFTER_GUESS), STYLE_GUESS};
    } else {
        answer->number = count_of(at, ready->value.number);
        take_pace(at, ready->value.number, &answer->who);
    }
}

/* The whole run so far, in a large terminal. */
static void take_curve(const struct looking *at, struct queue_seen *seen)
{
    const struct look *look = &at->model->look;
    struct curve *curve = &seen->curve;
    struct track track;
    if (at->model->rows < CANVAS_LARGE_ROWS ||
        !track_named(look, at->broker, "ready+exclusive_ready", &track))
        return;
    uint32_t end = look_sample_at(track.chart, look->now_ns) + 1;
    end = end < track.chart->count ? end : track.chart->count;
    if (end <= track.chart->first)
        return;
    *curve = (struct curve){track.chart->samples + track.chart->first,
                            (int)(end - track.chart->first), .fill = FILL_WAITS};
    curve->span = curve->count > CURVE_LEAST ? curve->count : CURVE_LEAST;
    curve->top = track.known ? track.now : 0; /* it may be above all samples */
    for (int i = 0; i < curve->count; i++)
        curve->top = curve->samples[i] > curve->top ? curve->samples[i] : curve->top;
    inside_add(&seen->curve_head, STYLE_STRONG,
               tr(seen->stage->model->language, "The line over time   ", "지금까지의 줄 길이   "));
    inside_add(&seen->curve_head, STYLE_DIM,
               inside_print(say(at, WORD_CHART_TOP), count_of(at, curve->top)));
}

/* --- the messages ----------------------------------------------------------------------------- */

/* A letter each; `chosen` -1: none is. */
static struct strip letters_of(const struct queue_message *rows, uint32_t count, int chosen,
                               bool held)
{
    struct strip letters = {.each = 1};
    for (uint32_t i = 0; i < count; i++)
        inside_add(&letters,
                   (int)i == chosen ? STYLE_SELECTED
                   : rows[i].again  ? STYLE_RISK
                                    : STYLE_PLAIN,
                   held && rows[i].works   ? "w"
                   : held && rows[i].acked ? "a"
                   : rows[i].again         ? "2"
                   : held                  ? "h"
                                           : ".");
    return letters;
}

/* While the clock stands: their numbers, from shortly before the chosen one on. */
static struct entry numbers_of(const struct looking *at, const struct queue_message *rows,
                               uint32_t count, int chosen)
{
    struct strip numbers = {0};
    for (uint32_t i = chosen > 2 ? (uint32_t)chosen - 2 : 0;
         queues_stand(at->model) && i < count && numbers.count < NUMBERS_MOST; i++)
        inside_add(
            &numbers, (int)i == chosen ? STYLE_STRONG : STYLE_DIM,
            inside_print("%s%s ", (int)i == chosen ? ">" : " ", inside_exact(rows[i].write)));
    return inside_strip(&numbers);
}

static int chosen_of(const struct looking *at, bool selected, uint32_t count)
{
    if (!selected || at->model->screen != PLACE_QUEUE)
        return -1;
    return at->model->row < count ? (int)at->model->row : (int)count - 1;
}

static void take_line(const struct looking *at, struct strip *head, struct table *line)
{
    struct queue_message rows[QUEUE_LETTERS_MOST];
    uint32_t each = queues_each(at->model, at->home), most = queues_letters(at->model);
    uint32_t count = queue_line_read(at->world, at->home, each, rows, most);
    int chosen = chosen_of(at, queues_chosen_worker(at->model) == 0, count);
    struct strip letters = letters_of(rows, count, chosen, false);
    letters.each = each;
    if (count == most)
        letters.beyond = look_number(&at->model->look, at->broker, "ready") - (int64_t)count * each;
    inside_add(head, STYLE_STRONG, inside_print("%s   ", say(at, WORD_QUEUE_HEAD)));
    inside_add(head, STYLE_DIM,
               inside_print(say(at, each == 1 ? WORD_QUEUE_LETTER : WORD_QUEUE_LETTERS), each));
    inside_add(head, STYLE_DIM, inside_print("   %s", say(at, WORD_QUEUE_FIRST)));
    line->columns[1].share.weight = 1;
    line->quiet = true;
    struct entry *row = inside_row(line);
    row[0] = inside_words(STYLE_DIM, say(at, WORD_QUEUE_OUT));
    row[1] = count ? inside_strip(&letters) : inside_words(STYLE_DIM, say(at, WORD_QUEUE_EMPTY));
    inside_row(line)[1] = numbers_of(at, rows, count, chosen);
}

/* What became of the messages of a worker that is gone. */
static struct entry left_by(const struct looking *at, const struct part *worker)
{
    const struct queue_left left = at->home && !queues_hidden(at->model, worker->to)
                                       ? queue_left_by(at->world, at->home, worker->id)
                                       : (struct queue_left){0};
    const char *words = "";
    if (left.held)
        words = inside_print(say(at, WORD_QUEUE_HELD), inside_exact(left.held));
    else if (left.back && left.back_ns < worker->stopped_ns)
        words = inside_print(say(at, WORD_QUEUE_GAVE), inside_exact(left.back));
    else if (left.back)
        words = inside_print(say(at, WORD_QUEUE_BACK), inside_exact(left.back),
                             inside_duration(left.back_ns - worker->stopped_ns), left.begun);
    else if (left.lost)
        words = inside_print(say(at, WORD_QUEUE_LOST), inside_exact(left.lost));
    return (struct entry){inside_print("%s  %s", inside_away(at->model, worker), words),
                          left.lost ? STYLE_GONE : STYLE_PLAIN, .runs_on = true};
}

/* Returns what it says of an older message behind a newer one; NULL: there is none. */
static const char *take_hands(const struct looking *at, const struct part *worker,
                              struct table *hands)
{
    struct queue_message rows[QUEUE_LETTERS_MOST];
    bool selected = at->model->screen == PLACE_QUEUE &&
                    look_part(&at->model->look, at->model->selected) == worker;
    hands->place = selected ? hands->count : hands->place;
    struct entry *row = inside_row(hands);
    row[0] = inside_cursor(selected);
    row[1] = inside_words(selected ? STYLE_STRONG : STYLE_PLAIN, worker->name);
    if (inside_away(at->model, worker)) {
        row[0] = inside_words(STYLE_GONE, "x");
        row[1].style = STYLE_GONE;
        row[2] = left_by(at, worker);
        return NULL;
    }
    if (queues_hidden(at->model, worker->to)) {
        row[2] = inside_words(STYLE_GUESS, say(at, WORD_AFTER_GUESS));
        return NULL;
    }
    uint32_t has = queue_hands_read(at->world, worker->id, rows, QUEUE_LETTERS_MOST);
    uint32_t count = has < QUEUE_LETTERS_MOST ? has : QUEUE_LETTERS_MOST;
    struct strip letters = letters_of(rows, count, chosen_of(at, selected, count), true);
    letters.beyond = has - count;
    row[2] = has ? inside_strip(&letters) : inside_words(STYLE_DIM, say(at, WORD_QUEUE_IDLE));
    row[3] = numbers_of(at, rows, count, chosen_of(at, selected, count));
    for (uint32_t i = 1; i < count && !at->hidden; i++)
        if (rows[i].write <= rows[i - 1].write && rows[i].again)
            return inside_print(say(at, WORD_QUEUE_ORDER), inside_exact(rows[i - 1].write),
                                inside_exact(rows[i].write));
    return NULL;
}

/* Where there is no room for all, one that is gone stays in sight, unless one is chosen. */
static void take_workers(const struct looking *at, struct queue_seen *seen)
{
    const struct figure *again = look_figure_of(&at->model->look, at->broker, "redelivered");
    const char *order = NULL;
    int64_t twice = 0;
    bool hidden = !again || again->hidden;
    inside_add(&seen->hands_head, STYLE_STRONG, inside_print("%s   ", say(at, WORD_QUEUE_HANDS)));
    inside_add(&seen->hands_head, STYLE_DIM, say(at, WORD_QUEUE_LANES));
    seen->hands.tight = true;
    seen->hands.columns[2].share = (struct share){16, 24, 1};
    seen->hands.columns[3] = (struct column){.rank = 1, .share = {8, 24, 2}};
    for (uint32_t i = at->count; i-- > 0;)
        seen->hands.place = inside_away(at->model, at->workers[i]) ? (int)i : seen->hands.place;
    for (uint32_t i = 0; i < at->count; i++) {
        const struct figure *done = look_figure_of(&at->model->look, at->workers[i], "done_twice");
        const char *words = take_hands(at, at->workers[i], &seen->hands);
        order = order ? order : words;
        hidden = hidden || (done && done->hidden);
        twice += done ? done->value.number : 0;
    }
    if (!hidden && (again->value.number || twice))
        inside_add(&seen->again, STYLE_STRONG,
                   inside_print("%s   ", inside_print(say(at, WORD_QUEUE_AGAIN),
                                                      count_of(at, again->value.number),
                                                      count_of(at, twice))));
    if (order)
        inside_add(&seen->again, STYLE_PLAIN, order);
}

void queue_look(const struct model *model, struct queue_seen *seen)
{
    struct looking at = {model, model_world(model), seen, .queue = queues_shown(model)};
    *seen = (struct queue_seen){.stage = inside_take(model)};
    at.home = at.queue ? queue_home(at.world, at.queue) : 0;
    at.broker = look_part_id(&model->look, at.home ? at.home : at.queue);
    if (!at.broker || !look_part_id(&model->look, at.queue)) {
        inside_add(&seen->way, STYLE_GONE, say(&at, WORD_QUEUE_REMOVED));
        return;
    }
    at.hidden = queues_hidden(model, at.queue);
    for (uint32_t id = 0;
         at.count < LOOK_PARTS && (id = queue_worker_next(at.world, at.queue, id));)
        if ((at.workers[at.count] = look_part_id(&model->look, id)) != NULL)
            at.count++;
    take_way(&at, &seen->way);
    take_brokers(&at, &seen->brokers);
    take_waiting(&at, &seen->waiting);
    if (at.home && at.hidden)
        inside_add(&seen->line_head, STYLE_GUESS, say(&at, WORD_SHOWN_AFTER_GUESS));
    else if (at.home)
        take_line(&at, &seen->line_head, &seen->line);
    take_workers(&at, seen);
    if (!at.hidden)
        take_curve(&at, seen);
}
