/* Reads the last request off the wire, and draws it where it passes a FIN. */
#include "lab/app/pictures/packets.h"

#include <string.h>

#define DOTS_APART 3

const struct ladder_side *packets_heard(const struct stage *stage, unsigned side)
{
    const struct ladders *ladders = &stage->model->ladders;
    bool known = ladders->sides && side < ladders->count && ladders->sides[side].known;
    return known ? &ladders->sides[side] : NULL;
}

int packets_way(const struct ladder_segment *segment, uint64_t now_ns)
{
    const struct wire_segment *wire = &segment->wire;
    uint64_t whole_ns = wire->arrival_ns - wire->time_ns;
    if (segment->fate == WIRE_ARRIVED || whole_ns == 0)
        return 1000;
    if (segment->fate != WIRE_LEFT)
        return 500;
    uint64_t gone_ns = now_ns > wire->time_ns ? now_ns - wire->time_ns : 0;
    return gone_ns < whole_ns ? (int)(gone_ns * 1000 / whole_ns) : 1000;
}

static bool pass_each_other(const struct wire_segment *a, const struct wire_segment *b)
{
    return a->time_ns < b->arrival_ns && b->time_ns < a->arrival_ns;
}

/* From the newest packet back to the request; a FIN may have left shortly before it. */
struct talk packets_talk(const struct ladder_side *heard)
{
    struct talk talk = {NULL, NULL, NULL};
    for (uint32_t i = heard->record.count; i-- > 0;) {
        const struct ladder_segment *segment = ladder_at(&heard->record, i);
        const struct wire_segment *wire = &segment->wire;
        if (wire->connection != heard->scene.connection)
            continue;
        if (!wire->opener && (wire->flags & WIRE_FIN) && !wire->length)
            talk.closing = segment;
        if (talk.request && (talk.closing || wire->length))
            break;
        if (!wire->opener && segment->ends && !talk.request)
            talk.answer = segment;
        if (wire->opener && segment->begins && !talk.request)
            talk.request = segment;
    }
    if (!talk.request || !talk.closing ||
        !pass_each_other(&talk.request->wire, &talk.closing->wire))
        talk.closing = NULL;
    return talk;
}

/* --- drawn ------------------------------------------------------------------------------------ */

/* The cells that a packet crosses in each row's share of the time. */
static void way_draw(struct canvas *canvas, const struct passing *passing,
                     const struct ladder_segment *segment, uint64_t from_ns, uint64_t to_ns)
{
    const struct wire_segment *wire = &segment->wire;
    int last = canvas->columns - 1, end = packets_way(segment, passing->now_ns) * last / 1000;
    uint64_t whole_ns = wire->arrival_ns - wire->time_ns;
    bool request = wire->opener, arrived = end == last;
    for (int i = 0; i <= end; i++) {
        uint64_t at_ns = wire->time_ns + whole_ns * (uint64_t)i / (uint64_t)(last ? last : 1);
        int row = (int)((at_ns - from_ns) * (uint64_t)canvas->rows / (to_ns - from_ns + 1));
        int column = request ? i : last - i;
        const char *sign = i == end && !arrived             ? "●"
                           : i == end                       ? request ? "x" : "<"
                           : request && i % DOTS_APART == 0 ? "●"
                           : request                        ? " "
                                                            : "─";
        enum style style = request && arrived && i == end ? STYLE_GONE
                           : request                      ? STYLE_MOVES
                                                          : STYLE_STRONG;
        if (sign[0] != ' ')
            canvas_write(canvas, row, column, 0, style, sign);
    }
}

/* In the middle of a row, if both ways leave room there. */
static void between_draw(struct canvas *canvas, int row, enum style style, const char *words)
{
    int width = canvas_width(words), column = (canvas->columns - width) / 2;
    for (int i = column; i < column + width; i++)
        if (i < 0 || strcmp(canvas->cells[row * canvas->columns + i].bytes, " ") != 0)
            return;
    canvas_write(canvas, row, column, 0, style, words);
}

void passing_draw(struct canvas *canvas, const void *what)
{
    const struct passing *passing = what;
    const struct ladder_segment *request = passing->talk->request,
                                *closing = passing->talk->closing;
    uint64_t from_ns = request->wire.time_ns < closing->wire.time_ns ? request->wire.time_ns
                                                                     : closing->wire.time_ns;
    uint64_t to_ns = request->wire.arrival_ns > closing->wire.arrival_ns ? request->wire.arrival_ns
                                                                         : closing->wire.arrival_ns;
    way_draw(canvas, passing, closing, from_ns, to_ns);
    way_draw(canvas, passing, request, from_ns, to_ns);
    between_draw(canvas, 0, STYLE_DIM, passing->time);
    if (packets_way(request, passing->now_ns) + packets_way(closing, passing->now_ns) >= 1000)
        between_draw(canvas, canvas->rows - 1, STYLE_GONE, passing->crossed);
}
