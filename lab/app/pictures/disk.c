/* `view: disk`: what users write goes into a memory, from there into the kernel's page cache, and
 * only then to the disk. */
#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/picture.h"

/* A memory without a log is judged by all that it took until the fault, one with a log by the last
 * seconds: an fsync follows the next. */
#define REACH_NS     (60 * SECOND_NS)
#define REACH_LOG_NS (3 * SECOND_NS)
#define NARROW       100 /* columns */

/* Where the writes of one store are. */
struct places {
    int64_t memory, cache, disk; /* memory: only in the process; cache: in the kernel, too */
    bool stopped, powerless;     /* stays so when it is back: the picture keeps what was lost */
    bool log, saves;             /* saves: something is on its way to the disk right now */
    int64_t fsync_ns;            /* how long the one that runs has taken; 0: none runs */
};

static struct places places_of(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    const struct part *store = stage_store(stage, side);
    struct places places = {0};
    if (!store)
        return places;
    struct writes writes = stage_writes(stage, side);
    /* What it held when it broke: a dead process has no figures. */
    const struct look *held = writes.gone > 0 && stage->before[side] ? stage->before[side] : look;
    const struct part *then = look_part(held, store->name);
    int64_t risk = look_number(held, then, "at_risk_power");
    int64_t killed = look_number(held, then, "at_risk_kill");
    places.stopped = writes.gone > 0;
    places.powerless = places.stopped && stage_lost_power(stage, side, store);
    places.memory = killed < risk ? killed : risk;
    places.cache = risk - places.memory;
    /* Where only the process dies, what the kernel has is safe too; but it is not on the disk. */
    int64_t unsafe = places.stopped ? writes.gone : writes.risk;
    places.disk = writes.safe - (!places.powerless && unsafe == places.memory ? places.cache : 0);
    places.log = stage_setting(stage, side, store, "appendonly") != 0;
    if (stage_is_dead(stage, side, store))
        return places;
    places.fsync_ns = look_number(look, store, "aof_fsync_time");
    /* The disk keeps up with the log when no more than a second waits for it. */
    bool keeps_up = risk <= look_number(look, stage_user(stage, side), "due") * 6 / 5;
    places.saves = look_number(look, store, "rdb_bgsave_in_progress") > 0 ||
                   (places.log && places.fsync_ns == 0 && keeps_up && writes.acked > 0);
    return places;
}

/* A scale that stands still while it fills: the writes of so long a time. */
static int64_t scale_of(const struct stage *stage, int64_t time_ns, int64_t amount)
{
    int64_t due = look_number(stage->looks[0], stage_user(stage, 0), "due");
    int64_t most = due * (time_ns / (int64_t)MS_NS) / 1000 * 21 / 20;
    most = most > 10 ? most : 10;
    while (most < amount)
        most *= 2;
    return most;
}

/* From the start to the fault that the question is about. */
static int64_t reach_ns(const struct stage *stage)
{
    const struct question *question = stage->now.question;
    uint64_t fault_ns =
        question ? session_first(stage->model->session, &question->fault) : TIME_NEVER;
    uint64_t was_ns = stage->before[0] ? stage->before[0]->now_ns : 0;
    if (fault_ns == TIME_NEVER || fault_ns < was_ns)
        fault_ns = was_ns;
    return (int64_t)(fault_ns ? fault_ns : REACH_NS);
}

/* --- one world: the app, the memory, the disk ------------------------------------------------- */

/* While the guess is open: how many it took is no secret, but what a fault left of them is. */
static struct tank open_memory(struct stage *stage, const struct writes *writes, int64_t most)
{
    const char *state = stage_state(stage, 0, stage_store(stage, 0));
    bool broke = state || writes->gone > 0;
    return (struct tank){
        .title = tr(stage->model->language, "Redis memory", "Redis 메모리"),
        .state = state,
        .frame = state ? STYLE_GONE : STYLE_PLAIN,
        .fill = broke ? FILL_HIDDEN : FILL_MOVES,
        .amount = broke ? most : writes->acked,
        .most = most,
        .lines = {{broke ? "?" : stage_amount(stage, writes->acked), STYLE_PLAIN}}};
}

static struct tank memory_tank(struct stage *stage, const struct writes *writes, int64_t most,
                               bool narrow)
{
    bool lost = writes->gone > 0;
    int64_t amount = lost ? writes->gone : writes->risk;
    const char *words = stage_amount(stage, amount);
    const char *state = stage_state(stage, 0, stage_store(stage, 0));
    if (stage->open)
        return open_memory(stage, writes, most);
    if (lost)
        words = stage_print(stage, tr(stage->model->language, "%s gone", "%s 사라짐"), words);
    return (struct tank){
        .title = narrow && state
                     ? tr(stage->model->language, "memory", "메모리") /* room for both */
                     : tr(stage->model->language, "only in memory", "메모리에만 있음"),
        .state = state,
        .frame = state ? STYLE_GONE : STYLE_PLAIN,
        .fill = lost ? FILL_GONE : FILL_WAITS,
        .amount = amount,
        .most = most,
        .lines = {{words, lost ? STYLE_GONE : STYLE_RISK}}};
}

static struct tank disk_tank(struct stage *stage, const struct writes *writes, int64_t most)
{
    const struct look *look = stage->looks[0];
    unsigned stores = 0;
    for (uint32_t i = 0; i < look->part_count; i++)
        stores += part_keeps(&look->parts[i]);
    struct tank tank = {
        .title = stores > 1 ? tr(stage->model->language, "disk or replica", "디스크나 레플리카")
                            : tr(stage->model->language, "on the disk", "디스크"),
        .fill = stage->open ? FILL_HIDDEN : FILL_SAFE,
        .amount = stage->open ? most : writes->safe,
        .most = most};
    if (stage->open)
        tank.lines[0] = (struct phrase){stage_say(stage, WORD_SHOWN_AFTER_GUESS), STYLE_GUESS};
    else if (writes->safe > 0)
        tank.lines[0] = (struct phrase){stage_amount(stage, writes->safe), STYLE_SAFE};
    else if (!writes->acked && look_number(look, stage_store(stage, 0), "keys") > 0)
        tank.lines[0] = (struct phrase){
            tr(stage->model->language, "none that got an OK", "OK 받은 것 없음"), STYLE_DIM};
    else
        tank.lines[0] =
            (struct phrase){tr(stage->model->language, "empty", "비어 있음"), STYLE_DIM};
    return tank;
}

static void draw_alone(struct stage *stage, struct canvas *canvas)
{
    const struct part *app = stage_user(stage, 0);
    struct writes writes = stage_writes(stage, 0);
    struct places places = places_of(stage, 0);
    int64_t held = stage->open ? writes.acked : writes.gone > 0 ? writes.gone : writes.risk;
    int64_t most = scale_of(stage, reach_ns(stage), held > writes.safe ? held : writes.safe);
    struct tank memory = memory_tank(stage, &writes, most, canvas->columns < NARROW);
    struct tank disk = disk_tank(stage, &writes, most);
    struct tank user = stage_user_tank(stage, 0);
    struct wire requests = stage_user_wire(stage, 0);
    struct wire saves = {.flows = places.saves && !stage->open, .beat = stage->beat};
    bool way = stage->open || saves.flows || writes.safe > 0; /* else nothing leads to the disk */
    if (app)
        user.title = stage_print(stage, tr(stage->model->language, "%s app", "%s 앱"), app->name);
    enum { ALL, USER, REQUESTS, MEMORY, SAVES, DISK, BOXES };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [USER] = {.columns = {16, 20, 0}, .draw = tank_draw, .what = &user},
        [REQUESTS] = {.columns = {6, 10, 0}, .draw = wire_draw, .what = &requests},
        [MEMORY] = {.columns = {24, 30, 3}, .draw = tank_draw, .what = &memory},
        [SAVES] = {.columns = {4, 8, 0}, .draw = way ? wire_draw : NULL, .what = &saves},
        [DISK] = {.columns = {26, 26, 2}, .draw = tank_draw, .what = &disk},
    };
    boxes_draw(boxes, BOXES, canvas);
}

/* --- two cases: a half each, on one scale ----------------------------------------------------- */

#define LABEL_COLUMNS 12

/* Room for "39,370건 사라짐", the same for all: equal amounts look equal. */
#define WORDS_COLUMNS 15
#define BESIDE_LEAST  50 /* columns; in fewer the words stand below the bar */

/* How much is in one place. */
struct amount {
    struct level bar;
    struct phrase below;
};

static void amount_draw(struct canvas *canvas, const void *what)
{
    const struct amount *amount = what;
    bool below = amount->below.words != NULL;
    const struct box boxes[] = {
        {0},
        {.rows = {1, 0, 1}, .draw = level_draw, .what = &amount->bar},
        {.rows = {below, 0, 0}, .draw = below ? text_draw : NULL, .what = &amount->below}};
    boxes_draw(boxes, 3, canvas);
}

static struct amount amount_of(struct stage *stage, const struct canvas *canvas, const char *label,
                               int64_t number, int64_t most, enum fill fill)
{
    const char *format = fill == FILL_GONE ? tr(stage->model->language, "%s gone", "%s건 사라짐")
                         : fill == FILL_SAFE ? tr(stage->model->language, "%s saved", "%s건 저장됨")
                                             : tr(stage->model->language, "%s", "%s건");
    const char *words = number > 0 ? stage_print(stage, format, stage_count(stage, number)) : "";
    struct amount amount = {.bar = {.label = label,
                                    .label_columns = LABEL_COLUMNS,
                                    .fill = fill,
                                    .amount = number,
                                    .most = most}};
    if (canvas->columns < BESIDE_LEAST) {
        words = stage_print(stage, "%*s%s", LABEL_COLUMNS + 1, "", words);
        amount.below = (struct phrase){words, fill_style(fill)};
        return amount;
    }
    int blanks = WORDS_COLUMNS - canvas_width(words);
    amount.bar.words = stage_print(stage, "%s%*s", words, blanks > 0 ? blanks : 0, "");
    return amount;
}

/* Snapshots: what a save has not taken yet, and what it has. */
static void draw_saved(struct stage *stage, const struct places *here, const struct places *other,
                       struct canvas *canvas)
{
    int64_t risk = here->memory + here->cache, beside = other->memory + other->cache;
    int64_t held = risk > beside ? risk : beside;
    int64_t disk = here->disk > other->disk ? here->disk : other->disk;
    int64_t most = scale_of(stage, reach_ns(stage), held > disk ? held : disk);
    const struct amount memory =
        amount_of(stage, canvas, tr(stage->model->language, "memory only", "메모리에만"), risk,
                  most, here->stopped ? FILL_GONE : FILL_WAITS);
    const struct amount saved =
        amount_of(stage, canvas, tr(stage->model->language, "on the disk", "디스크"), here->disk,
                  most, FILL_SAFE);
    int rows = (canvas->rows - 1) / 2;
    const struct box boxes[] = {{.gap = 1},
                                {.rows = {rows, 0, 0}, .draw = amount_draw, .what = &memory},
                                {.rows = {rows, 0, 0}, .draw = amount_draw, .what = &saved}};
    boxes_draw(boxes, 3, canvas);
}

/* What went to the disk so far; while an fsync runs nothing more counts. */
struct disk {
    struct stage *stage;
    const struct places *here;
};

static void disk_draw(struct canvas *canvas, const void *what)
{
    const struct disk *disk = what;
    const struct places *here = disk->here;
    struct stage *stage = disk->stage;
    const struct phrase label = {tr(stage->model->language, "disk", "디스크"), STYLE_PLAIN};
    const struct wire wire = {.flows = here->saves, .beat = stage->beat};
    const struct phrase fsync = {
        here->fsync_ns ? stage_print(stage, tr(stage->model->language, "fsync %s s", "fsync %s초"),
                                     stage_seconds(stage, here->fsync_ns))
                       : "",
        STYLE_RISK};
    const struct phrase saved = {stage_print(stage,
                                             tr(stage->model->language, "%s saved", "%s건 저장됨"),
                                             stage_count(stage, here->disk)),
                                 STYLE_SAFE};
    const struct box boxes[] = {
        {.across = true, .gap = 1},
        {.columns = {LABEL_COLUMNS, 0, 0}, .draw = text_draw, .what = &label},
        {.columns = {3, 0, 1}, .draw = wire_draw, .what = &wire},
        {.columns = {here->fsync_ns ? 12 : 0, 0, 0}, .draw = text_draw, .what = &fsync},
        {.columns = {WORDS_COLUMNS, 0, 0}, .rank = 1, .draw = text_draw, .what = &saved},
    };
    boxes_draw(boxes, 5, canvas);
}

/* A log: without power both places are empty, with a killed process only its own memory. */
static void draw_logged(struct stage *stage, const struct places *here, const struct places *other,
                        struct canvas *canvas)
{
    const int64_t all[] = {here->memory, here->cache, other->memory, other->cache};
    int64_t most = 0;
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        most = all[i] > most ? all[i] : most;
    most = scale_of(stage, REACH_LOG_NS, most);
    const struct amount memory =
        amount_of(stage, canvas, tr(stage->model->language, "Redis memory", "Redis 메모리"),
                  here->memory, most, here->stopped ? FILL_GONE : FILL_WAITS);
    const struct amount cache = amount_of(
        stage, canvas, tr(stage->model->language, "kernel cache", "커널 캐시"), here->cache, most,
        here->powerless ? FILL_GONE
        : here->stopped ? FILL_SAFE
                        : FILL_WAITS);
    int gap = canvas->rows > 6, rows = (canvas->rows - 1 - 2 * gap) / 2;
    const struct disk disk = {stage, here};
    const struct box boxes[] = {{.gap = gap},
                                {.rows = {rows, 0, 0}, .draw = amount_draw, .what = &memory},
                                {.rows = {rows, 0, 0}, .draw = amount_draw, .what = &cache},
                                {.rows = {1, 0, 0}, .draw = disk_draw, .what = &disk}};
    boxes_draw(boxes, 4, canvas);
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    if (stage->sides == 1) {
        draw_alone(stage, canvas);
        return;
    }
    struct places here = places_of(stage, side), other = places_of(stage, !side);
    if (here.log && other.log)
        draw_logged(stage, &here, &other, canvas);
    else
        draw_saved(stage, &here, &other, canvas);
}

const struct picture picture_disk = {.name = "disk", .draw = draw};
