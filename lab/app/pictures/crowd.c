/* What the pictures of a crowd share. */
#include "lab/app/pictures/crowd.h"

#include <string.h>

#include "lab/course/lesson/lesson.h"

const struct part *crowd_of(const struct stage *stage, unsigned side)
{
    const struct look *look = stage->looks[side];
    return look->crowd.client ? look_part_id(look, look->crowd.client) : NULL;
}

bool crowd_hides(const struct look *look, const struct part *part, const char *metric)
{
    const struct figure *figure = look_figure_of(look, part, metric);
    return figure && figure->hidden;
}

struct tank crowd_tank(struct stage *stage, unsigned side, const struct part *part,
                       const char *title)
{
    const char *state = stage_state(stage, side, part);
    return (struct tank){.title = title, .state = state, .frame = state ? STYLE_GONE : STYLE_PLAIN};
}

const char *crowd_words(struct stage *stage, const char *en, const char *ko, int64_t number)
{
    return stage_print(stage, tr(stage->model->language, en, ko), stage_count(stage, number));
}

const struct part *crowd_count(struct stage *stage, unsigned side, const char *metric,
                               struct tally *tally)
{
    const struct question *question = stage->now.question;
    const char *colon = strchr(question->answer, ':'), *name = colon ? colon + 1 : question->answer;
    const char *point = strchr(name, '.');
    const struct figure *figure = look_figure(stage->looks[side], name);
    int64_t scale;
    if (!figure || !point || strcmp(point + 1, metric) != 0)
        return NULL;
    lesson_unit(question, &scale);
    *tally = (struct tally){figure->known && !figure->hidden, figure->value.number / scale,
                            FILL_MOVES, ""};
    return look_part_of(stage->looks[side], name);
}

/* --- servers side by side --------------------------------------------------------------------- */

bool hall_take(struct stage *stage, unsigned side, struct hall *hall)
{
    const struct look *look = stage->looks[side];
    *hall = (struct hall){.wires = {{.beat = stage->beat}, {.beat = stage->beat}}};
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        if (part->kind != KIND_SERVER || !look_setting(look, part, "websocket"))
            continue;
        if (hall->count == HALL_SERVERS)
            return false;
        struct tank *tank = &hall->frames[hall->count].tank;
        *tank = crowd_tank(
            stage, side, part,
            stage_print(stage, tr(stage->model->language, "server %s", "서버 %s"), part->name));
        tank->fill = FILL_GONE;
        tank->amount = tank->most = !part->up;
        hall->servers[hall->count++] = part;
    }
    return hall->count > 0;
}

void hall_draw(const struct hall *hall, struct canvas *canvas)
{
    struct box boxes[1 + 2 * HALL_SERVERS + 3] = {{.across = true}};
    bool box = hall->middle.tank.title != NULL;
    bool way = hall->wires[0].flows; /* a line that nothing takes would look like a link */
    int wire = canvas->columns / 24 > 3 ? canvas->columns / 24 : 3, count = 1;
    int between =
        box ? 2 * wire + (canvas->columns > 70 ? canvas->columns / 7 : 9) : canvas->columns / 7;
    /* All servers are as wide, so that equal amounts look equal. */
    const struct share server = {
        (canvas->columns - between - (hall->count > 2 ? hall->count - 2 : 0)) / hall->count, 0, 0};
    for (int i = 0; i < hall->count; i++) {
        bool more = i + 1 < hall->count;
        boxes[count++] =
            (struct box){.columns = server, .draw = framed_draw, .what = &hall->frames[i]};
        if (i != (hall->count - 1) / 2) {
            boxes[count++] = (struct box){.columns = {more, 0, 0}};
            continue;
        }
        boxes[count++] = (struct box){.columns = {wire, 0, !box},
                                      .draw = box || way ? wire_draw : NULL,
                                      .what = &hall->wires[0]};
        if (!box)
            continue;
        boxes[count++] =
            (struct box){.columns = {0, 0, 1}, .draw = framed_draw, .what = &hall->middle};
        boxes[count++] = (struct box){
            .columns = {more * wire, 0, 0}, .draw = wire_draw, .what = &hall->wires[1]};
    }
    boxes_draw(boxes, count, canvas);
}
