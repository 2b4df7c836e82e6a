/* `view: people`: at which server the people are, and how many are on their way to one. */
#include "lab/app/pictures/crowd.h"

static struct throng dots(int64_t amount, int64_t most, enum fill fill)
{
    const char *sign = fill == FILL_MOVES ? "●" : fill_sign(fill);
    return (struct throng){
        {.spans = {{amount, {sign, fill_style(fill)}}}, .most = most, .bare = true}, true};
}

/* It has had people, and all are at the others. */
static bool is_left_empty(const struct look *look, const struct part *crowd,
                          const struct part *server)
{
    return server->up && look_number(look, server, "connections") == 0 &&
           look_number(look, server, "accepted") > 0 &&
           look_number(look, crowd, "connections") > 0 && !look_number(look, crowd, "connecting");
}

static void server_take(struct stage *stage, unsigned side, const struct part *server,
                        struct framed *frame, struct throng *throng)
{
    const struct look *look = stage->looks[side];
    const struct part *crowd = crowd_of(stage, side);
    int64_t all = (int64_t)look_setting(look, crowd, "connections");
    int64_t here = look_number(look, server, "connections");
    if (!server->up)
        return;
    frame->draw = throng_draw;
    frame->what = throng;
    if (crowd_hides(look, server, "connections")) {
        frame->tank.lines[0] =
            (struct phrase){tr(stage->model->language, "? people", "?명"), STYLE_GUESS};
        *throng = dots(1, 1, FILL_HIDDEN);
        return;
    }
    bool empty = is_left_empty(look, crowd, server);
    frame->tank.lines[0] =
        (struct phrase){crowd_words(stage, here == 1 ? "%s person" : "%s people", "%s명", here),
                        empty ? STYLE_RISK : STYLE_MOVES};
    if (empty)
        frame->tank.lines[1] = (struct phrase){
            tr(stage->model->language, "nobody comes back", "아무도 돌아오지 않음"), STYLE_RISK};
    *throng = dots(here, all, FILL_MOVES);
}

/* Who is at no server: waits to connect, or has given up. */
static void outside_take(struct stage *stage, unsigned side, struct hall *hall,
                         struct throng *throng)
{
    const struct look *look = stage->looks[side];
    const struct part *crowd = crowd_of(stage, side);
    int64_t all = (int64_t)look_setting(look, crowd, "connections");
    int64_t waiting = look_number(look, crowd, "connecting");
    int64_t gone = look_number(look, crowd, "gave_up"), later = all - look->crowd.came;
    bool hidden = crowd_hides(look, crowd, "connecting");
    hall->middle = (struct framed){
        {.title = tr(stage->model->language, "outside", "접속 전")}, throng_draw, throng};
    hall->middle.tank.lines[0] =
        hidden ? (struct phrase){"?", STYLE_GUESS}
               : (struct phrase){crowd_words(stage, "%s", "%s명", waiting + gone + later),
                                 gone                ? STYLE_GONE
                                 : waiting && !later ? STYLE_RISK
                                                     : STYLE_DIM};
    *throng = (struct throng){{.spans = {meter_span(FILL_GONE, gone),
                                         {waiting, {"●", STYLE_RISK}},
                                         {later, {"●", STYLE_DIM}}},
                               .most = all,
                               .bare = true},
                              true};
    for (int i = 0; i < hall->count; i++) {
        struct wire *wire = &hall->wires[i > (hall->count - 1) / 2];
        wire->flows =
            wire->flows || (waiting + later > 0 && !stage_is_dead(stage, side, hall->servers[i]));
    }
    hall->wires[0].back = true;
    for (int i = 0; i < 2; i++)
        hall->wires[i].fails = waiting > 0 && !hall->wires[i].flows;
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct hall hall;
    struct throng throngs[HALL_SERVERS], outside;
    if (!crowd_of(stage, side) || !hall_take(stage, side, &hall)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    for (int i = 0; i < hall.count; i++)
        server_take(stage, side, hall.servers[i], &hall.frames[i], &throngs[i]);
    outside_take(stage, side, &hall, &outside);
    hall_draw(&hall, canvas);
}

static bool count(struct stage *stage, unsigned side, struct tally *tally)
{
    const struct part *server = crowd_count(stage, side, "connections", tally);
    if (!server || server->kind != KIND_SERVER)
        return false;
    tally->fill = tally->number ? FILL_MOVES : FILL_WAITS;
    tally->words =
        stage_print(stage, tr(stage->model->language, "at server %s", "(서버 %s)"), server->name);
    return true;
}

const struct picture picture_people = {.name = "people", .draw = draw, .count = count};
