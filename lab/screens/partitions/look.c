/* Reads the partitions of a log and their readers from the world. */
#include "lab/screens/partitions/seen.h"

#include <string.h>

#include "lab/app/queues.h"
#include "lab/app/screens.h"
#include "lab/screens/partitions/words.h"
#include "sim/kafka/partition_view.h"

#define GROUPS_MOST 3
enum { NUMBER, LEADER, ISR, END, GROUPS };
enum { READER, LAG, BAR, GROUP_COLUMNS };

struct group {
    uint32_t id;
    uint64_t lag, unread, most; /* unread: of readers that are gone; most: of one partition */
    uint32_t away, other;       /* a reader that is gone, and one that is there */
    uint64_t until_ns;          /* then the group shares its partitions anew */
};

struct looking {
    const struct model *model;
    const struct world *world;
    struct partitions_seen *seen;
    uint32_t log, count;
    struct group groups[GROUPS_MOST + 1]; /* the furthest behind, in the order of their numbers */
    uint32_t group_count, more, worst;
};

static const char *say(const struct looking *at, const struct words *word)
{
    return model_say(at->model, word);
}

static const char *name_of(const struct looking *at, uint32_t id)
{
    return component_at(at->world, id)->name;
}

static struct group group_of(const struct looking *at, uint32_t id)
{
    struct group group = {.id = id};
    for (uint32_t i = 0; i < at->count; i++) {
        const struct partition_reader reader = partition_reader(at->world, at->log, id, i);
        group.lag += reader.lag;
        group.unread += reader.away ? reader.lag : 0;
        group.most = reader.lag > group.most ? reader.lag : group.most;
        if (!reader.away && reader.worker != 0) {
            group.other = reader.worker;
        } else if (reader.away && reader.until_ns > group.until_ns) {
            group.away = reader.worker;
            group.until_ns = reader.until_ns;
        }
    }
    return group;
}

/* The group that is least behind makes room. */
static void take_groups(struct looking *at)
{
    uint32_t room = at->model->columns >= CANVAS_LARGE_COLUMNS ? GROUPS_MOST : GROUPS_MOST - 1;
    for (uint32_t id = 0; (id = partition_group_next(at->world, at->log, id)) != 0;) {
        uint32_t least = 0;
        at->groups[at->group_count++] = group_of(at, id);
        if (at->group_count <= room)
            continue;
        for (uint32_t i = 1; i < at->group_count; i++)
            least = at->groups[i].lag < at->groups[least].lag ? i : least;
        memmove(&at->groups[least], &at->groups[least + 1],
                (--at->group_count - least) * sizeof *at->groups);
        at->more++;
    }
    for (uint32_t i = 1; i < at->group_count; i++)
        at->worst = at->groups[i].lag > at->groups[at->worst].lag ? i : at->worst;
}

static void take_brokers(const struct looking *at, struct strip *strip)
{
    inside_add(strip, STYLE_STRONG, inside_print("%s   ", say(at, WORD_LOG_BROKERS)));
    for (uint32_t i = 0; i < partition_brokers(at->world, at->log); i++) {
        const struct part *part =
            look_part_id(&at->model->look, partition_broker(at->world, at->log, i));
        if (!part)
            continue;
        bool away = inside_away(at->model, part) != NULL;
        const char *leads = inside_print(say(at, WORD_LOG_LEADS),
                                         (unsigned)look_number(&at->model->look, part, "leads"));
        inside_add(strip, away ? STYLE_GONE : STYLE_PLAIN,
                   inside_print("%s%s %s   ", away ? "x " : "", part->name,
                                part->up ? leads : say(at, WORD_LOG_OFF)));
    }
    if (at->more)
        inside_add(strip, STYLE_DIM,
                   inside_print(say(at, WORD_LOG_GROUPS), at->more, "report partitions"));
}

/* --- a row for each partition ----------------------------------------------------------------- */

static struct entry leader_of(const struct looking *at, const struct partition_seat *seat)
{
    if (seat->leader == 0)
        return inside_words(STYLE_GONE, say(at, WORD_LOG_NO_LEADER));
    const char *name = name_of(at, seat->leader);
    if (!component_at(at->world, seat->leader)->up)
        return inside_words(STYLE_GONE, inside_print("x %s", name));
    if (seat->leader == seat->first)
        return inside_words(STYLE_PLAIN, name);
    return inside_words(STYLE_RISK,
                        inside_print(say(at, WORD_LOG_BEFORE), name, name_of(at, seat->first)));
}

/* The replicas that are in sync by their names, each other one as an x. */
static struct entry isr_of(const struct looking *at, const struct partition_seat *seat)
{
    const char *words = NULL;
    bool all = true;
    for (uint32_t i = 0; i < partition_brokers(at->world, at->log); i++) {
        uint32_t id = partition_broker(at->world, at->log, i);
        bool in = id != 0 && (seat->isr & 1u << i) != 0;
        if ((seat->replicas & 1u << i) == 0)
            continue;
        all = all && in;
        words = inside_print("%s%s%s", words ? words : "", words ? " " : "",
                             in ? name_of(at, id) : "x");
    }
    return inside_words(all ? STYLE_SAFE : STYLE_RISK, words);
}

static void take_reader(const struct looking *at, uint32_t group, uint32_t partition,
                        struct entry *row)
{
    const struct partition_reader reader =
        partition_reader(at->world, at->log, at->groups[group].id, partition);
    enum style style = reader.away ? STYLE_GONE : reader.worker == 0 ? STYLE_DIM : STYLE_PLAIN;
    const char *name = reader.worker ? name_of(at, reader.worker) : say(at, WORD_LOG_NO_READER);
    row[READER] = inside_words(style, inside_print("%s%s", reader.away ? "x " : "", name));
    row[LAG] = inside_words(style, reader.known ? inside_exact(reader.lag) : "-");
    if (group == at->worst)
        row[BAR] = inside_meter(&(struct meter){{meter_span(FILL_WAITS, (int64_t)reader.lag)},
                                                .most = (int64_t)at->groups[group].most,
                                                .bare = true});
}

/* Where room is short, the other groups keep only their LAG, under their names. */
static void take_columns(const struct looking *at, struct column *columns)
{
    columns[NUMBER] = (struct column){say(at, WORD_LOG_PARTITION), .right = true};
    columns[LEADER] = (struct column){say(at, WORD_LOG_LEADER), .share = {8, 10, 0}};
    columns[ISR] = (struct column){"ISR", .share = {8, 0, 0}};
    columns[END] = (struct column){say(at, WORD_LOG_END), .right = true};
    for (uint32_t i = 0; i < at->group_count; i++) {
        struct column *own = &columns[GROUPS + i * GROUP_COLUMNS];
        const char *name = partition_group_name(at->world, at->groups[i].id);
        bool worst = i == at->worst;
        own[READER] =
            (struct column){worst ? name : "", .rank = worst ? 0 : 2, .share = {8, 10, 0}};
        own[LAG] = (struct column){worst ? "LAG" : inside_print("%s LAG", name), .right = true};
        own[BAR] = (struct column){.rank = 1, .share = {worst ? 12 : 0, 0, worst}};
    }
}

static void take_partitions(const struct looking *at, struct table *table)
{
    take_columns(at, table->columns);
    table->more = "report partitions";
    if (at->model->screen->shows & SHOWS_DETAIL /* not in a box of a lesson */) {
        table->moves = TABLE_SCROLLS;
        table->place = (int)at->model->scroll;
    }
    for (uint32_t i = 0; i < at->count; i++) {
        const struct partition_seat seat = partition_seat(at->world, at->log, i);
        struct entry *row = inside_row(table);
        row[NUMBER] = inside_words(STYLE_PLAIN, inside_print("%u", i));
        row[LEADER] = leader_of(at, &seat);
        row[ISR] = isr_of(at, &seat);
        row[END] = inside_words(STYLE_PLAIN, inside_exact(seat.end));
        for (uint32_t group = 0; group < at->group_count; group++)
            take_reader(at, group, i, &row[GROUPS + group * GROUP_COLUMNS]);
    }
}

/* --- below ------------------------------------------------------------------------------------ */

/* How fast it grows, who left it behind and how long that lasts. */
static void take_lag(const struct looking *at, const struct group *group, struct answer *answer)
{
    const struct look *look = &at->model->look;
    struct stage *stage = at->seen->stage;
    uint64_t left_ns = group->until_ns > look->now_ns ? group->until_ns - look->now_ns : 0;
    const char *unit =
        inside_print(say(at, WORD_LOG_LAG_OF), partition_group_name(at->world, group->id));
    int64_t grows;
    if (queues_pace(look, look_part_id(look, group->other ? group->other : group->away), "lag",
                    &grows) &&
        grows != 0)
        unit = inside_print("%s, %s", unit,
                            inside_print(say(at, WORD_LOG_GROWS), grows < 0 ? "-" : "+",
                                         stage_count(stage, grows < 0 ? -grows : grows)));
    answer->number = stage_count(stage, (int64_t)group->lag);
    answer->unit = (struct phrase){unit, group->unread ? STYLE_RISK : STYLE_STRONG};
    if (group->unread == 0)
        return;
    answer->who.words =
        inside_print(say(at, WORD_LOG_UNREAD), stage_count(stage, (int64_t)group->unread));
    if (group->away)
        answer->who.words =
            inside_below(answer->who.words,
                         inside_print(say(at, group->other ? WORD_LOG_NOTICES : WORD_LOG_ALONE),
                                      name_of(at, group->away), inside_exact(left_ns / SECOND_NS)));
}

/* Does an OK still mean several copies?  Has a reader next to nothing to do while others wait? */
static void take_notes(const struct looking *at, struct strip *notes)
{
    const struct look *look = &at->model->look;
    int least = 32, copies = 0;
    for (uint32_t i = 0; i < at->count; i++) {
        const struct partition_seat seat = partition_seat(at->world, at->log, i);
        copies = __builtin_popcount(seat.replicas);
        least = __builtin_popcount(seat.isr) < least ? __builtin_popcount(seat.isr) : least;
    }
    uint64_t needed = look_setting(look, look_part_id(look, at->log), "min.insync.replicas");
    if (!partitions_have_majority(at->world, at->log))
        inside_add(notes, STYLE_GONE, say(at, WORD_LOG_NO_MAJORITY));
    else if (least < copies)
        inside_add(notes, STYLE_RISK,
                   inside_print(say(at, WORD_LOG_FEW_IN_SYNC), inside_exact((uint64_t)least),
                                inside_exact(needed)));
    for (const struct group *group = at->groups; group < at->groups + at->group_count; group++) {
        if (!group->away || !group->other || (group->lag - group->unread) * 10 > group->unread)
            continue;
        inside_add(notes, STYLE_PLAIN, notes->count ? "   " : "");
        inside_add(notes, STYLE_PLAIN,
                   inside_print(say(at, WORD_LOG_IDLE), name_of(at, group->other)));
        return;
    }
}

void partitions_look(const struct model *model, struct partitions_seen *seen)
{
    struct looking at = {model, model_world(model), seen, .log = logs_shown(model)};
    *seen = (struct partitions_seen){.stage = inside_take(model)};
    if (session_hides(model->session)) {
        inside_add(&seen->brokers, STYLE_GUESS, say(&at, WORD_SHOWN_AFTER_GUESS));
        return;
    }
    if (at.log) { /* else it was removed */
        at.count = partitions_count(at.world, at.log);
        take_groups(&at);
        take_brokers(&at, &seen->brokers);
    }
    if (at.count == 0) {
        inside_add(&seen->notes, STYLE_GONE, say(&at, WORD_LOG_NO_TOPIC));
        return;
    }
    take_partitions(&at, &seen->partitions);
    if (at.group_count)
        take_lag(&at, &at.groups[at.worst], &seen->lag);
    take_notes(&at, &seen->notes);
}
