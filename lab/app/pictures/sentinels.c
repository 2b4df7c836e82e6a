/* `view: sentinels`: they wait before they act, and meanwhile nobody is served.  `view: masters`:
 * an old master that wakes up goes on saying OK. */
#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/picture.h"

#include <string.h>

/* What the Sentinels of one world see. */
struct watch {
    int64_t silence_ns, limit_ns, votes; /* of the one that has waited longest */
    uint32_t dead;
    uint32_t count, down; /* of them; that call the master dead */
    const char *master;   /* that most of them know */
};

static struct watch watch_of(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    struct watch watch = {0};
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        const struct figure *master = look_figure_of(look, part, "master");
        watch.dead += look_figure_of(look, part, "sdown") && !part->up;
        if (!look_figure_of(look, part, "sdown") || !part->up)
            continue;
        int64_t silence_ns = look_number(look, part, "silence");
        int64_t votes = look_number(look, part, "votes");
        watch.silence_ns = silence_ns > watch.silence_ns ? silence_ns : watch.silence_ns;
        watch.votes = votes > watch.votes ? votes : watch.votes;
        watch.down += look_number(look, part, "sdown") != 0;
        watch.count++;
        watch.limit_ns = stage_setting(stage, side, part, "down-after-milliseconds");
        watch.master = master && master->known ? master->value.words : watch.master;
    }
    return watch;
}

/* The master as the world's file has it, and the rest of its family. */
static const struct part *old_master(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    for (uint32_t i = 0; i < look->part_count; i++)
        if (part_keeps(&look->parts[i]) && look->parts[i].family == look->parts[i].id)
            return &look->parts[i];
    return stage_store(stage, side);
}

static const struct part *new_master(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    const struct part *old = old_master(stage, side);
    struct watch watch = watch_of(stage, side);
    const struct part *now = watch.master ? look_part(look, watch.master) : NULL;
    return now != old ? now : NULL;
}

static struct tank sentinels_tank(struct stage *stage, unsigned side)
{
    struct watch watch = watch_of(stage, side);
    const struct part *next = new_master(stage, side);
    struct tank tank = {
        .title = stage_print(stage, tr(stage->model->language, "%u Sentinels", "Sentinel %u대"),
                             watch.count + watch.dead)};
    if (watch.dead)
        tank.lines[2] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "%u of them dead", "그중 %u대 죽음"),
                        watch.dead),
            STYLE_GONE};
    if (next) {
        tank.lines[0] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "made %s the master", "%s 서버를 승격함"),
                        stage_machine(stage, side, next)),
            STYLE_SAFE};
        return tank;
    }
    if (watch.silence_ns < (int64_t)SECOND_NS) {
        tank.lines[0] = (struct phrase){
            tr(stage->model->language, "the master answers", "마스터가 응답함"), STYLE_SAFE};
        return tank;
    }
    bool over = watch.silence_ns >= watch.limit_ns;
    tank.lines[0] = (struct phrase){
        watch.down
            ? stage_print(stage,
                          tr(stage->model->language, "%u call it dead, %u votes",
                             "%u대가 죽음으로 판단, 찬성 %u"),
                          watch.down, (unsigned)watch.votes)
            : tr(stage->model->language, "dead or slow? they wait", "죽었나, 느린가? 기다리는 중"),
        STYLE_RISK};
    tank.lines[1] = (struct phrase){
        over ? tr(stage->model->language, "choosing a new master", "이제 새 마스터를 고르는 중")
             : stage_print(
                   stage, tr(stage->model->language, "waited %s of %s seconds", "%s초 / %s초 지남"),
                   stage_seconds(stage, watch.silence_ns), stage_seconds(stage, watch.limit_ns)),
        STYLE_RISK};
    tank.fill = FILL_WAITS;
    tank.amount = watch.silence_ns;
    tank.most = watch.limit_ns;
    return tank;
}

/* A store by its role, and its machine below: what froze is not gone. */
static struct tank store_tank(struct stage *stage, unsigned side, const struct part *part,
                              const char *role)
{
    const char *state = stage_state(stage, side, part);
    struct tank tank = {.title = role,
                        .state = state,
                        .frame = state ? STYLE_GONE : STYLE_PLAIN,
                        .lines = {{stage_machine(stage, side, part), STYLE_DIM}}};
    if (state) {
        tank.fill = part->up ? FILL_OVER : FILL_GONE;
        tank.amount = tank.most = 1;
    }
    return tank;
}

static struct tank old_tank(struct stage *stage, unsigned side)
{
    return store_tank(stage, side, old_master(stage, side),
                      new_master(stage, side)
                          ? tr(stage->model->language, "old master", "옛 마스터")
                          : tr(stage->model->language, "master", "마스터"));
}

/* Who takes over; until then all who could. */
static struct tank next_tank(struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    const struct part *next = new_master(stage, side), *old = old_master(stage, side);
    unsigned count = 0;
    if (next)
        return store_tank(stage, side, next, tr(stage->model->language, "new master", "새 마스터"));
    for (uint32_t i = 0; i < look->part_count; i++)
        count += &look->parts[i] != old && part_keeps(&look->parts[i]);
    return (struct tank){
        .title =
            stage_print(stage, tr(stage->model->language, "%u replicas", "레플리카 %u대"), count),
        .lines = {{tr(stage->model->language, "not used yet", "아직 안 씀"), STYLE_DIM}}};
}

static void draw_wait(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct part *next = new_master(stage, side);
    struct tank user = stage_user_tank(stage, side), sentinels = sentinels_tank(stage, side);
    struct tank master = old_tank(stage, side), copies = next_tank(stage, side);
    struct wire wire = stage_user_wire(stage, side), none = {0};
    enum { ALL, USER, WIRES, UPPER, LOWER, STORES, MASTER, COPIES, GAP, SENTINELS, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [USER] = {.columns = {14, 20, 0}, .draw = tank_draw, .what = &user},
        [WIRES] = {.columns = {4, 9, 0}},
        [UPPER] = {WIRES, .rows = {3, 0, 1}, .draw = wire_draw, .what = next ? &none : &wire},
        [LOWER] = {WIRES, .rows = {3, 0, 1}, .draw = wire_draw, .what = next ? &wire : &none},
        [STORES] = {.columns = {22, 30, 0}},
        [MASTER] = {STORES, .rows = {3, 0, 1}, .draw = tank_draw, .what = &master},
        [COPIES] = {STORES, .rows = {3, 0, 1}, .draw = tank_draw, .what = &copies},
        [GAP] = {.columns = {1, 5, 0}},
        [SENTINELS] = {.columns = {30, 0, 1}, .draw = tank_draw, .what = &sentinels},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* --- two masters ------------------------------------------------------------------------------ */

/* Writes that only the old master has. */
struct alone {
    int64_t number;
    bool over;    /* it copies the new one now: what it had alone is gone */
    bool refuses; /* it has fewer replicas than it needs to say OK */
};

static struct alone alone_of(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    const struct part *old = old_master(stage, side);
    const struct figure *role = look_figure_of(look, old, "role");
    struct alone alone = {0};
    if (!new_master(stage, side))
        return alone;
    alone.over = role && role->known && strcmp(role->value.words, "replica") == 0;
    alone.number = alone.over ? 0 : look_number(look, old, "at_risk_disk");
    alone.refuses = stage_setting(stage, side, old, "min-replicas-to-write") >
                    look_number(look, old, "min_slaves_good_slaves");
    for (uint32_t i = 0; alone.over && i < look->part_count; i++)
        if (part_is_user(&look->parts[i]))
            alone.number += look_number(look, &look->parts[i], "acked_lost");
    return alone;
}

/* The last user that has the master's own address: "batch writes". */
static struct phrase fixed_writer(struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    const struct part *old = old_master(stage, side), *writer = NULL;
    for (uint32_t i = 0; old && i < look->part_count; i++)
        if (part_is_user(&look->parts[i]) && look->parts[i].to == old->id)
            writer = &look->parts[i];
    return (struct phrase){
        writer ? stage_print(stage, tr(stage->model->language, "%s writes", "%s 쓰는 중"),
                             writer->name)
               : NULL,
        STYLE_MOVES};
}

static void draw_two(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct part *next = new_master(stage, side);
    struct alone alone = alone_of(stage, side);
    struct alone other = alone_of(stage, stage->sides > 1 ? !side : side);
    struct tank first = old_tank(stage, side), second = next_tank(stage, side);
    enum style style = alone.over ? STYLE_GONE : STYLE_RISK;
    if (!next && !first.state)
        first.lines[1] = fixed_writer(stage, side);
    if (next && !first.state) {
        first.lines[1] = first.lines[0];
        second.lines[1] = second.lines[0];
    }
    if (next && alone.number) {
        first.lines[0] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "%s times OK", "%s건에 OK"),
                        stage_count(stage, alone.number)),
            style};
        first.fill = alone.over ? FILL_GONE : FILL_WAITS;
        first.amount = alone.number;
        first.most = alone.number > other.number ? alone.number : other.number;
        second.lines[0] = (struct phrase){
            alone.over ? tr(stage->model->language, "never got them", "받은 적 없음")
                       : tr(stage->model->language, "lacks them", "여기에는 없음"),
            style};
    } else if (next && !first.state) {
        first.lines[0] = (struct phrase){
            alone.over      ? tr(stage->model->language, "a replica now", "이제 레플리카")
            : alone.refuses ? tr(stage->model->language, "refuses writes", "쓰기를 거절함")
                            : tr(stage->model->language, "acts as master", "아직 마스터로 동작"),
            STYLE_PLAIN};
        second.lines[0] = (struct phrase){
            tr(stage->model->language, "misses nothing", "빠진 쓰기 없음"), STYLE_SAFE};
    }
    const struct box boxes[] = {{.across = true, .gap = 1},
                                {.columns = {18, 0, 3}, .draw = tank_draw, .what = &first},
                                {.columns = {18, 0, 2}, .draw = tank_draw, .what = &second}};
    boxes_draw(boxes, 3, canvas);
}

static bool count_two(struct stage *stage, unsigned side, struct tally *tally)
{
    struct alone alone = alone_of(stage, side);
    *tally = (struct tally){
        true, alone.number,
        !alone.number ? FILL_SAFE
        : alone.over  ? FILL_GONE
                      : FILL_WAITS,
        alone.over ? tr(stage->model->language, "gone", "사라짐")
                   : tr(stage->model->language, "only at the old master", "옛 마스터에만 있음")};
    return true;
}

const struct picture picture_sentinels = {.name = "sentinels", .draw = draw_wait, .machines = true};
const struct picture picture_masters = {
    .name = "masters", .draw = draw_two, .count = count_two, .machines = true};
