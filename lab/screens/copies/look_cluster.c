/* Reads the slots of a cluster and what its nodes believe from the world. */
#include "lab/screens/copies/seen.h"

#include "lab/screens/copies/words.h"
#include "sim/redis/cluster_view.h"

#define NAMES_MOST 3 /* more nodes that say the same are counted */

/* "replica n4", or that it has none; one that is up stands for all. */
static const char *copy_of(const struct model *model, const struct world *world, uint32_t master)
{
    uint32_t id, best = cluster_replica(world, master, 0);
    for (unsigned i = 0; (id = cluster_replica(world, master, i)) != 0; i++)
        if (component_at(world, id)->up && !component_at(world, best)->up)
            best = id;
    if (best == 0)
        return model_say(model, WORD_CLUSTER_NO_COPY);
    const struct component *copy = component_at(world, best);
    return inside_print("%s %s%s%s", model_say(model, WORD_CLUSTER_COPY), copy->name,
                        copy->up ? "" : ", ", copy->up ? "" : model_say(model, WORD_BELIEF_OFF));
}

static void take_seat(const struct model *model, const struct cluster_seat *seat,
                      struct copies_seen *seen)
{
    const struct world *world = model_world(model);
    enum fill fill = seat->answers ? FILL_SAFE : seat->up ? FILL_WAITS : FILL_GONE;
    int64_t keys = look_number(&model->look, look_part_id(&model->look, seat->node), "keys");
    struct entry *row = inside_row(&seen->stores);
    seen->seats[seen->seat_count++] = (struct seat){seat->slots, fill};
    row[0] = inside_words(STYLE_DIM, inside_print("%s-%s", inside_exact(seat->first),
                                                  inside_exact(seat->first + seat->slots - 1)));
    row[1] = inside_words(STYLE_STRONG, component_at(world, seat->node)->name);
    row[2] = inside_words(fill_style(fill), model_say(model, seat->answers ? WORD_STREAM_MASTER
                                                             : seat->up    ? WORD_CLUSTER_REFUSES
                                                                           : WORD_BELIEF_OFF));
    row[3] = inside_words(STYLE_PLAIN, inside_print(model_say(model, WORD_CLUSTER_KEYS),
                                                    inside_exact((uint64_t)keys)));
    row[4] = inside_words(STYLE_PLAIN, inside_print("%s/s", inside_exact(seat->per_second)));
    row[5] = inside_words(STYLE_DIM, copy_of(model, world, seat->node));
}

/* The node that is down or paused, or that another node finds silent or failed; 0: none. */
static uint32_t in_trouble(const struct world *world)
{
    uint32_t found = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct component *node = component_at(world, id);
        if (!cluster_has(world, id))
            continue;
        bool master = cluster_replica(world, id, 0) != 0;
        if ((!node->up || node->paused) && (found == 0 || master))
            found = id;
        for (uint32_t about = 0; (about = component_next(world, about, KIND_STORE)) != 0;)
            if (found == 0 && node->up && cluster_belief(world, id, about) != BELIEF_WELL)
                found = about;
    }
    return found;
}

/* Nodes that say the same share a row. */
static void take_opinion(const struct model *model, uint32_t about, enum cluster_belief belief,
                         bool ok, struct table *table)
{
    static const struct {
        const struct words *word;
        enum style style;
    } says[] = {[BELIEF_WELL] = {WORD_CLUSTER_WELL, STYLE_PLAIN},
                [BELIEF_SILENT] = {WORD_CLUSTER_SILENT, STYLE_RISK},
                [BELIEF_FAILED] = {WORD_CLUSTER_FAILED, STYLE_GONE}};
    const struct world *world = model_world(model);
    const char *who = "";
    unsigned count = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        const struct component *node = component_at(world, id);
        if (id == about || !cluster_has(world, id) || !node->up || node->paused ||
            cluster_belief(world, id, about) != belief || cluster_says_ok(world, id) != ok)
            continue;
        who = ++count <= NAMES_MOST ? inside_print("%s%s ", who, node->name)
                                    : inside_print(model_say(model, WORD_CLUSTER_NODES), count);
    }
    if (count == 0)
        return;
    struct entry *row = inside_row(table);
    row[0] = inside_words(STYLE_PLAIN, who);
    row[1] = inside_words(says[belief].style, model_say(model, says[belief].word));
    row[2] = inside_words(ok ? STYLE_SAFE : STYLE_GONE,
                          model_say(model, ok ? WORD_CLUSTER_OK : WORD_CLUSTER_FAIL));
}

static void take_opinions(const struct model *model, struct copies_seen *seen)
{
    uint32_t about = in_trouble(model_world(model));
    struct column *columns = seen->beliefs.columns;
    if (about == 0) {
        inside_add(&seen->beliefs_head, STYLE_SAFE, model_say(model, WORD_CLUSTER_ALL_WELL));
        return;
    }
    columns[0].title = model_say(model, WORD_CLUSTER_WHO);
    columns[1].title =
        inside_print(tr(seen->stage->model->language, "finds %s", "이 노드가 보는 %s"),
                     component_at(model_world(model), about)->name);
    columns[2].title = model_say(model, WORD_CLUSTER_STATE);
    for (int i = 0; i < 2 * (BELIEF_FAILED + 1); i++)
        take_opinion(model, about, (enum cluster_belief)(i / 2), i % 2 == 0, &seen->beliefs);
}

bool copies_look_cluster(const struct model *model, struct copies_seen *seen)
{
    struct cluster_seat seats[SEATS_MOST];
    unsigned count = cluster_seats(model_world(model), seats, SEATS_MOST);
    int64_t answered = 0;
    bool all = true;
    if (count == 0)
        return false;
    inside_add(&seen->stores_head, STYLE_STRONG,
               inside_print(model_say(model, WORD_CLUSTER_HEADING), count));
    seen->stores.columns[3].right = seen->stores.columns[4].right = true;
    seen->stores.more = "report cluster";
    for (unsigned i = 0; i < count && i < SEATS_MOST; i++) {
        seen->stores.place = all && !seats[i].up ? (int)i : seen->stores.place;
        all = all && seats[i].answers;
        take_seat(model, &seats[i], seen);
    }
    take_opinions(model, seen);
    for (uint32_t i = 0; i < model->look.part_count; i++)
        if (part_is_user(&model->look.parts[i]))
            answered += look_number(&model->look, &model->look.parts[i], "throughput");
    seen->answered.number = stage_count(seen->stage, answered);
    seen->answered.unit = (struct phrase){
        tr(seen->stage->model->language, "requests answered a second", "건 응답, 1초마다"),
        all        ? STYLE_STRONG
        : answered ? STYLE_RISK
                   : STYLE_GONE};
    return true;
}
