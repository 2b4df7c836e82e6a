/* Reads what the Sentinels believed and how far the replicas are from the world. */
#include "lab/screens/copies/seen.h"

#include <string.h>

#include "lab/screens/copies/words.h"
#include "sim/sentinel/sentinel.h"
#include "sim/redis/store.h"

struct looking {
    const struct model *model;
    const struct world *world;
    struct copies_seen *seen;
};

static const char *say(const struct looking *at, const struct words *word)
{
    return model_say(at->model, word);
}

static const char *name_of(const struct looking *at, uint32_t id)
{
    return component_at(at->world, id)->name;
}

/* --- who believes what ------------------------------------------------------------------------ */

static struct entry belief_of(const struct looking *at, const struct sentinel_view *view)
{
    static const struct {
        enum style style;
        const char *en, *ko;
    } beliefs[] = {[BELIEF_NONE] = {STYLE_DIM, "", ""},
                   [BELIEF_UP] = {STYLE_SAFE, "", ""},
                   [BELIEF_SDOWN] = {STYLE_RISK, " sdown", " 응답 없음"},
                   [BELIEF_ODOWN] = {STYLE_GONE, " odown", " 다운 합의"},
                   [BELIEF_FAILOVER] = {STYLE_MOVES, " failover", " 교체 중"}};
    return inside_words(beliefs[view->belief].style,
                        inside_print("%s%s", view->master ? name_of(at, view->master) : "-",
                                     tr(at->seen->stage->model->language, beliefs[view->belief].en,
                                        beliefs[view->belief].ko)));
}

static void take_told(const struct looking *at, const struct sentinel_story *story,
                      struct entry *row)
{
    const struct sentinel_row *told = &story->row;
    row[0] = inside_words(STYLE_PLAIN, inside_clock(told->time_ms * MS_NS, 3));
    for (uint32_t i = 0; i < story->count; i++) {
        const struct sentinel_view *view = &told->at[i];
        if (!told->votes)
            row[1 + i] = belief_of(at, view);
        else if (told->changed[i] && view->vote)
            row[1 + i] =
                inside_words(STYLE_ACTION, inside_print(say(at, WORD_BELIEF_VOTE),
                                                        name_of(at, view->vote), view->epoch));
        row[1 + i].style = told->changed[i] ? row[1 + i].style : STYLE_DIM;
    }
}

/* What each believes at the end of the story, and the last vote that it gave. */
static void take_now(const struct looking *at, const struct sentinel_story *story,
                     struct table *table)
{
    const struct look *look = &at->model->look;
    struct table_row now = {.at = {inside_words(STYLE_STRONG, say(at, WORD_BELIEF_NOW))}};
    struct table_row votes = {.at = {inside_words(STYLE_DIM, tr(at->seen->stage->model->language,
                                                                "epoch, vote", "투표 회차, 표"))}};
    for (uint32_t i = 0; i < story->count; i++) {
        const struct sentinel_view *view = &story->row.at[i];
        const struct part *part = look_part_id(look, story->sentinel[i]);
        const char *away = part ? inside_away(at->model, part) : NULL;
        const char *epoch = inside_exact((uint64_t)look_number(look, part, "current_epoch"));
        table->columns[1 + i] =
            (struct column){name_of(at, story->sentinel[i]), .share = {5, 20, 0}};
        now.at[1 + i] = away ? inside_words(STYLE_GONE, away) : belief_of(at, view);
        votes.at[1 + i] =
            inside_words(STYLE_DIM, view->vote ? inside_print("%s, %s (%u)", epoch,
                                                              name_of(at, view->vote), view->epoch)
                                               : epoch);
    }
    memcpy(inside_row(table), &now, sizeof now);
    memcpy(inside_row(table), &votes, sizeof votes);
    table->foot = 2;
}

/* Do they agree?  Said beside the heading, since it is what people look for. */
static void take_verdict(const struct looking *at, const struct sentinel_story *story,
                         struct strip *head)
{
    uint32_t master = 0;
    unsigned down = 0, awake = 0;
    bool differ = false;
    for (uint32_t i = 0; i < story->count; i++) {
        const struct sentinel_view *view = &story->row.at[i];
        const struct component *part = component_at(at->world, story->sentinel[i]);
        if (view->master == 0 || !part->up || part->paused)
            continue;
        awake++;
        differ = differ || (master != 0 && master != view->master);
        master = view->master;
        down += view->belief > BELIEF_UP;
    }
    inside_add(head, STYLE_STRONG, inside_print("%s   ", say(at, WORD_WHO_BELIEVES_WHAT)));
    if (master)
        inside_add(head, differ || down ? STYLE_GONE : STYLE_SAFE,
                   differ ? say(at, WORD_BELIEF_DIFFER)
                   : down ? inside_print(tr(at->seen->stage->model->language,
                                            "%u of %u say that %s is down",
                                            "Sentinel %u/%u대가 %s 서버를 죽었다고 봅니다"),
                                         down, awake, name_of(at, master))
                          : inside_print(say(at, WORD_BELIEF_ALL_AGREE), name_of(at, master)));
}

static void take_beliefs(const struct looking *at, struct table *table)
{
    struct sentinel_story story;
    sentinel_story_begin(&story, at->world);
    if (story.count == 0)
        return;
    table->moves = TABLE_ENDS;
    table->place = (int)at->model->scroll;
    while (sentinel_story_next(&story, at->world))
        take_told(at, &story, inside_row(table));
    take_now(at, &story, table);
    take_verdict(at, &story, &at->seen->beliefs_head);
}

/* --- how far the copies are ------------------------------------------------------------------- */

static struct store_stream stream_at(const struct looking *at, uint32_t id)
{
    struct store_stream stream;
    store_stream_read(at->world, id, &stream);
    return stream;
}

/* The replica of a master after another one; 0 at the end. */
static uint32_t replica_next(const struct looking *at, uint32_t master, uint32_t id)
{
    while ((id = component_next(at->world, id, KIND_STORE)) != 0 &&
           stream_at(at, id).master != master)
        ;
    return id;
}

/* Where the bars of a master and its replicas begin: at what is kept, or at who is behind that. */
static uint64_t left_of(const struct looking *at, uint32_t master)
{
    uint64_t left = stream_at(at, master).kept_from;
    for (uint32_t id = 0; (id = replica_next(at, master, id)) != 0;)
        left = stream_at(at, id).offset < left ? stream_at(at, id).offset : left;
    return left;
}

/* Up to the master's offset: what is there, what is gone, what the backlog still has. */
static struct entry bar_of(const struct store_stream *master, uint64_t left, uint64_t has)
{
    uint64_t there = has < master->offset ? has : master->offset;
    uint64_t kept = master->kept_from > there ? master->kept_from : there;
    return inside_meter(&(struct meter){{meter_span(FILL_SAFE, (int64_t)(there - left)),
                                         meter_span(FILL_GONE, (int64_t)(kept - there)),
                                         meter_span(FILL_WAITS, (int64_t)(master->offset - kept))},
                                        .most = (int64_t)(master->offset - left),
                                        .bare = true});
}

static const char *state_of(const struct looking *at, uint32_t id,
                            const struct store_stream *stream)
{
    if (!stream->up)
        return say(at, WORD_BELIEF_OFF);
    if (!stream->master)
        return say(at, replica_next(at, id, 0) ? WORD_STREAM_MASTER : WORD_STREAM_NO_REPLICA);
    if (stream->syncing)
        return say(at, WORD_STREAM_SYNCING);
    if (!stream->link_up)
        return say(at, stream->goes_on ? WORD_STREAM_GOES_ON : WORD_STREAM_FULL);
    return stream->listed ? inside_print(say(at, WORD_STREAM_ACK), (unsigned)stream->lag_s)
                          : say(at, WORD_STREAM_UNHEARD);
}

static void take_store(const struct looking *at, uint32_t id)
{
    const struct store_stream stream = stream_at(at, id);
    const struct store_stream master = stream_at(at, stream.master ? stream.master : id);
    uint64_t left = left_of(at, stream.master ? stream.master : id);
    if (at->seen->stores.count == 0) {
        inside_add(&at->seen->stores_head, STYLE_STRONG,
                   inside_print("%s   ", say(at, WORD_STREAM_HEADING)));
        inside_add(&at->seen->stores_head, STYLE_DIM,
                   inside_print(say(at, WORD_STREAM_SCALE), inside_exact(left)));
    }
    struct entry *row = inside_row(&at->seen->stores);
    row[0] = inside_words(stream.up ? STYLE_PLAIN : STYLE_GONE,
                          inside_print("%s%s", stream.master ? "  " : "", name_of(at, id)));
    row[1] = inside_words(STYLE_PLAIN, inside_exact(stream.offset));
    if (stream.master)
        row[2] = inside_words(
            stream.behind ? STYLE_RISK : STYLE_DIM,
            inside_print("%s%s B", stream.behind ? "-" : "", inside_exact(stream.behind)));
    row[3] = bar_of(&master, left, stream.offset);
    row[4] = inside_words(!stream.up || (stream.master && !stream.link_up) ? STYLE_GONE
                          : stream.master                                  ? STYLE_PLAIN
                                                                           : STYLE_STRONG,
                          state_of(at, id, &stream));
}

static void take_masters(const struct looking *at, bool up)
{
    for (uint32_t id = 0; (id = replica_next(at, 0, id)) != 0;) {
        if (stream_at(at, id).up != up)
            continue;
        take_store(at, id);
        for (uint32_t of = 0; (of = replica_next(at, id, of)) != 0;)
            take_store(at, of);
    }
}

/* Each master that runs, below it its replicas; then those of replicas; last what is off. */
static void take_stores(const struct looking *at, struct table *table)
{
    table->columns[1].right = table->columns[2].right = true;
    table->columns[2].share.wish = 10;
    table->columns[3] = (struct column){.rank = 1, .share = {8, 0, 1}};
    table->columns[4].share.wish = 22;
    table->more = "report replication";
    take_masters(at, true);
    for (uint32_t id = 0; (id = component_next(at->world, id, KIND_STORE)) != 0;)
        if (stream_at(at, id).master && stream_at(at, stream_at(at, id).master).master)
            take_store(at, id);
    take_masters(at, false);
}

void copies_look(const struct model *model, struct copies_seen *seen)
{
    const struct looking at = {model, model_world(model), seen};
    *seen = (struct copies_seen){.stage = inside_take(model)};
    if (session_hides(model->session)) {
        inside_add(&seen->beliefs_head, STYLE_GUESS, say(&at, WORD_SHOWN_AFTER_GUESS));
    } else if (!copies_look_cluster(model, seen)) {
        take_beliefs(&at, &seen->beliefs);
        take_stores(&at, &seen->stores);
    }
}
