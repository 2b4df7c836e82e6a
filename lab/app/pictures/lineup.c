/* Parts in a row with wires between them, and the words that several pictures say. */
#include "lab/app/pictures/lineup.h"

#include <string.h>

#include "lab/session/snapshot/tracks.h"

#define WIRE_LEAST 3
#define WIRE_SHARE 25 /* and a column more for so many of the picture */

void lineup_frame_draw(struct canvas *canvas, const void *what)
{
    struct framed frame = *(const struct framed *)what;
    for (int i = 0, left = canvas->rows - 3; frame.draw && i < TANK_LINES; i++)
        if (frame.tank.lines[i].words && left-- <= 0)
            frame.tank.lines[i].words = NULL;
    framed_draw(canvas, &frame);
}

void lineup_draw(struct canvas *canvas, const void *what)
{
    const struct lineup *lineup = what;
    struct box boxes[1 + 3 * LINEUP_MOST] = {{.across = true}};
    int count = 1;
    for (int i = 0; i < lineup->count && i < LINEUP_MOST; i++) {
        const struct lineup_link *link = &lineup->links[i];
        int in = count++, wire = i ? WIRE_LEAST + canvas->columns / WIRE_SHARE : 0;
        boxes[in] = (struct box){.across = true,
                                 .rank = link->rank,
                                 .columns = {link->columns.least + wire,
                                             link->columns.wish ? link->columns.wish + wire : 0,
                                             link->columns.weight}};
        if (i)
            boxes[count++] =
                (struct box){in, .columns = {wire, 0, 0}, .draw = wire_draw, .what = &link->wire};
        boxes[count++] = (struct box){in, .columns = {link->columns.least, 0, 1},
                                      .draw = lineup_frame_draw, .what = &link->frame};
    }
    boxes_draw(boxes, count, canvas);
}

const struct part *lineup_part(const struct look *look, enum kind_id kind)
{
    for (uint32_t i = 0; i < look->part_count; i++)
        if (look->parts[i].kind == kind)
            return &look->parts[i];
    return NULL;
}

struct tank lineup_tank(struct stage *stage, unsigned side, const struct part *part)
{
    const char *state = stage_state(stage, side, part);
    return (struct tank){.title = part->name,
                         .lines = {{state, STYLE_GONE}},
                         .frame = state ? STYLE_GONE : STYLE_PLAIN,
                         .fill = part->paused ? FILL_OVER : FILL_GONE,
                         .amount = 1,
                         .most = state != NULL};
}

int64_t lineup_rate(const struct look *look, const struct part *part, const char *metric)
{
    const struct over_time *rows = catalog[part->kind]->over_time;
    struct track track;
    for (unsigned i = 0; rows && rows[i].metric; i++)
        if (strcmp(rows[i].metric, metric) == 0 && track_of(look, part, i, &track) && track.known)
            return track.now;
    return 0;
}

bool lineup_hides(const struct look *look, const struct part *part, const char *metric)
{
    const struct figure *figure = look_figure_of(look, part, metric);
    return figure && figure->hidden;
}

bool lineup_starts(const struct stage *stage, unsigned side, const struct part *queue)
{
    const struct look *look = stage->looks[side];
    const struct figure *oldest = look_figure_of(look, lineup_part(look, KIND_WORKER), "oldest");
    return queue->up && (oldest ? !oldest->known
                                : look_number(look, stage_user(stage, side), "unreachable") > 0);
}

bool lineup_works(const struct stage *stage, unsigned side, const struct part *worker)
{
    const struct look *look = stage->looks[side];
    return !stage_is_dead(stage, side, worker) &&
           (look_number(look, worker, "busy") > 0 ||
            lineup_rate(look, worker, "done+done_twice") > 0);
}

struct phrase lineup_says(struct stage *stage, enum style style, const char *en, const char *ko,
                          int64_t number)
{
    return (struct phrase){
        stage_print(stage, tr(stage->model->language, en, ko), stage_count(stage, number)), style};
}

struct phrase lineup_oldest(struct stage *stage, int64_t age_ns)
{
    int64_t seconds = age_ns / (int64_t)SECOND_NS;
    return seconds < 1 ? (struct phrase){0}
                       : lineup_says(stage, STYLE_RISK, "oldest: %s s", "최장 %s초 대기", seconds);
}
