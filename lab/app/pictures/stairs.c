/* `view: stairs`: the first requests of an app as bars, one below the other: how much of
 * its time each connects, and how much it asks. */
#include "lab/tui/widgets/boxes.h"
#include "lab/app/pictures/packets.h"
#include "lab/app/pictures/picture.h"

#define STEPS_MOST    24
#define STEPS_ROWS    8 /* more say nothing new */
#define STEPS_LEAST   3 /* with a blank row between them */
#define LABEL_COLUMNS 6
#define TIME_COLUMNS  7

struct step {
    handle connection;
    uint64_t from_ns, asks_ns, to_ns; /* 0: not yet */
};

struct stairs {
    struct step steps[STEPS_MOST];
    int count;
    uint64_t now_ns, trip_ns; /* trip: there and back */
    const char *connects, *asks, *answers;
};

static struct step *step_add(struct stairs *stairs, const struct wire_segment *wire)
{
    if (stairs->count == STEPS_MOST)
        return NULL;
    struct step *step = &stairs->steps[stairs->count++];
    *step = (struct step){.connection = wire->connection, .from_ns = wire->time_ns};
    return step;
}

/* Of a connection: its newest request that is not answered. */
static struct step *step_open(struct stairs *stairs, handle connection)
{
    for (int i = stairs->count; i-- > 0;)
        if (stairs->steps[i].connection == connection && !stairs->steps[i].to_ns)
            return &stairs->steps[i];
    return NULL;
}

static void stairs_take(const struct ladder_side *heard, struct stairs *stairs)
{
    for (uint32_t i = 0; i < heard->record.count; i++) {
        const struct ladder_segment *segment = ladder_at(&heard->record, i);
        const struct wire_segment *wire = &segment->wire;
        struct step *step = step_open(stairs, wire->connection);
        if (wire->opener && !wire->again && (wire->flags & WIRE_SYN)) {
            step_add(stairs, wire);
            if (!stairs->trip_ns)
                stairs->trip_ns = 2 * (wire->arrival_ns - wire->time_ns);
        } else if (wire->opener && segment->begins) {
            step = step ? step : step_add(stairs, wire);
            if (step && !step->asks_ns)
                step->asks_ns = wire->time_ns;
        } else if (!wire->opener && segment->ends && step && segment->fate == WIRE_ARRIVED) {
            step->to_ns = segment->settled_ns;
        }
    }
}

/* All begin at the left, on one scale: a request that connects first takes the whole of it. */
static int cells_of(const struct stairs *stairs, int columns, uint64_t time_ns)
{
    uint64_t span_ns = 2 * stairs->trip_ns;
    uint64_t cells = span_ns ? (time_ns * (uint64_t)columns + span_ns / 2) / span_ns : 0;
    return cells < (uint64_t)columns ? (int)cells : columns;
}

static void step_draw(struct canvas *canvas, const struct stairs *stairs, int at, int row)
{
    const struct step *step = &stairs->steps[at];
    uint64_t to_ns = step->to_ns ? step->to_ns : stairs->now_ns;
    int columns = canvas->columns - LABEL_COLUMNS - TIME_COLUMNS;
    if (columns < 1)
        return;
    int asks = cells_of(stairs, columns, (step->asks_ns ? step->asks_ns : to_ns) - step->from_ns);
    int end = cells_of(stairs, columns, to_ns - step->from_ns);
    canvas_print(canvas, row, 0, 0, STYLE_DIM, "GET %d", at + 1);
    for (int i = 0; i < end; i++) {
        enum fill fill = i < asks ? FILL_WAITS : FILL_MOVES;
        canvas_write(canvas, row, LABEL_COLUMNS + i, 0, fill_style(fill), fill_sign(fill));
    }
    canvas_print(canvas, row, LABEL_COLUMNS + end + 1, 0, STYLE_PLAIN, "%u ms",
                 (unsigned)((to_ns - step->from_ns) / MS_NS));
}

/* What the two colours mean stands above them, each where the first request has it. */
static void stairs_draw(struct canvas *canvas, const void *what)
{
    const struct stairs *stairs = what;
    int half = (canvas->columns - LABEL_COLUMNS - TIME_COLUMNS + 1) / 2;
    int apart = canvas->rows >= 2 + 2 * STEPS_LEAST ? 2 : 1;
    canvas_write(canvas, 0, LABEL_COLUMNS, 0, STYLE_RISK, stairs->connects);
    if (half > canvas_width(stairs->connects))
        canvas_write(canvas, 0, LABEL_COLUMNS + half, 0, STYLE_MOVES, stairs->asks);
    for (int i = 0; i < stairs->count && i < STEPS_ROWS && 2 + i * apart < canvas->rows; i++)
        step_draw(canvas, stairs, i, 1 + i * apart);
    canvas_write(canvas, canvas->rows - 1, 0, 0, STYLE_DIM, stairs->answers);
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    const struct ladder_side *heard = packets_heard(stage, side);
    const struct part *user = stage_user(stage, side);
    struct stairs stairs = {.now_ns = stage->looks[side]->now_ns,
                            .connects = tr(stage->model->language, "connecting", "연결하기"),
                            .asks = tr(stage->model->language, "the request", "요청과 응답")};
    int64_t answers = user ? look_number(stage->looks[side], user, "acked") : 0;
    stairs.answers = answers
                         ? stage_print(stage,
                                       tr(stage->model->language,
                                          answers == 1 ? "%s answer" : "%s answers", "응답 %s건"),
                                       stage_count(stage, answers))
                         : "";
    if (stage->open) {
        picture_connections.draw(stage, side, canvas);
        return;
    }
    if (heard)
        stairs_take(heard, &stairs);
    stairs_draw(canvas, &stairs);
}

/* The mean of all that were answered. */
static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct part *user = stage_user(stage, side);
    int64_t scale, mean_ns = user ? look_number(stage->looks[side], user, "latency_mean") : 0;
    if (lesson_unit(stage->now.question, &scale) != UNIT_DURATION)
        return false;
    *tally = (struct tally){mean_ns > 0, mean_ns / scale, FILL_MOVES,
                            tr(stage->model->language, "on average", "(평균)")};
    return true;
}

const struct picture picture_stairs = {.name = "stairs", .draw = draw, .count = count};
