/* The worlds that are there to be broken, and beside the list the parts of the chosen one. */
#include <stdio.h>

#include "lab/tui/widgets/table.h"
#include "lab/screens/sandbox/screen.h"
#include "lab/screens/sandbox/words.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/stage.h"
#include "sim/net/sql.h"

struct seen {
    struct pair worlds[SANDBOX_MAX];
    struct list list;
    struct table_row rows[SANDBOX_PARTS];
    struct table parts;
    struct phrase about, name, note;
};

static const char *kind_words(struct stage *stage, const struct sandbox_part *part)
{
    static const char *const words[KIND_COUNT][LANGUAGES] = {
        [KIND_CLIENT] = {"users", "사용자"},
        [KIND_STORE] = {"Redis", "Redis"},
        [KIND_SERVER] = {"server", "서버"},
        [KIND_SENTINEL] = {"Sentinel", "Sentinel"},
        [KIND_BALANCER] = {"balancer", "밸런서"},
        [KIND_RABBITMQ] = {"RabbitMQ", "RabbitMQ"},
        [KIND_WORKER] = {"worker", "워커"},
        [KIND_KAFKA] = {"Kafka", "Kafka"},
        [KIND_MONITOR] = {"monitor", "모니터"},
        [KIND_POSTGRES] = {"PostgreSQL", "PostgreSQL"},
        [KIND_MYSQL] = {"MySQL", "MySQL"},
        [KIND_MARIADB] = {"MariaDB", "MariaDB"},
        [KIND_PGBOUNCER] = {"PgBouncer", "PgBouncer"}};
    if ((part->kind == KIND_STORE || sql_is_database(part->kind)) && part->asks[0])
        return tr(stage->model->language, "replica", "레플리카");
    return words[part->kind][0] ? words[part->kind][stage->model->language] : "";
}

static void worlds_take(struct seen *seen, struct stage *stage, const struct sandbox *sandbox)
{
    seen->list = (struct list){seen->worlds, (int)sandbox->count, (int)sandbox->cursor};
    for (uint32_t i = 0; i < sandbox->count; i++) {
        const struct sandbox_world *world = &sandbox->worlds[i];
        const char *digit = i < 10 ? stage_print(stage, "%u", i) : " ";
        seen->worlds[i] = (struct pair){
            .first = {stage_print(stage, "%s  %s%s%s", digit, world->title[stage->model->language],
                                  world->own ? "  " : "",
                                  world->own ? stage_say(stage, WORD_OWN) : ""),
                      i == 0 || world->own ? STYLE_STRONG : STYLE_PLAIN}};
    }
}

static void parts_take(struct seen *seen, struct stage *stage, const struct sandbox *sandbox)
{
    const struct sandbox_world *world = &sandbox->worlds[sandbox->cursor];
    uint32_t count = world->parts < SANDBOX_PARTS ? world->parts : SANDBOX_PARTS;
    seen->name = (struct phrase){
        world->path[0] ? world->name : tr(stage->model->language, "build your own", "직접 만들기"),
        STYLE_STRONG};
    seen->note.words =
        world->path[0]
            ? NULL
            : tr(stage->model->language,
                 "One key adds a web server, a cache, a database or a queue. Then break it, "
                 "and keep it.",
                 "키 하나로 웹 서버, 캐시, DB, 큐를 추가합니다. 부숴 보고 저장하세요.");
    seen->parts =
        (struct table){.columns = {[2] = {.rank = 1}}, .rows = seen->rows, .moves = TABLE_SCROLLS};
    for (uint32_t i = 0; i < 2 * count; i++) { /* the users, then the others */
        const struct sandbox_part *part =
            &sandbox->shown[count - 1 - i % count]; /* who asks is added last */
        if ((part->kind == KIND_CLIENT) != (i < count))
            continue;
        seen->rows[seen->parts.count++] = (struct table_row){
            .at = {{.words = part->name, .style = STYLE_STRONG},
                   {.words = kind_words(stage, part), .style = STYLE_PLAIN},
                   {.words = part->asks[0] ? stage_print(stage, "-> %s", part->asks) : "",
                    .style = STYLE_DIM}}};
    }
}

void view_sandbox(const struct model *model, struct canvas *canvas)
{
    static struct stage stage; /* only for its words; large, and drawing is one at a time */
    static struct seen seen;
    int width = 0, most = canvas->columns * 2 / 3;
    stage.model = model;
    stage.used = 0;
    worlds_take(&seen, &stage, sandbox_of(model));
    parts_take(&seen, &stage, sandbox_of(model));
    seen.about.words = model_say(model, WORD_SANDBOX_WORDS);
    for (int i = 0; i < seen.list.count; i++)
        if (canvas_width(seen.worlds[i].first.words) + 2 > width)
            width = canvas_width(seen.worlds[i].first.words) + 2;
    enum {
        ALL,
        LEFT,
        BODY,
        RIGHT,
        TOP,
        ABOUT,
        HALVES,
        FOOT,
        LIST,
        CHOSEN,
        NAME,
        NOTE,
        PARTS,
        BOXES
    };
    const struct box boxes[BOXES] = {
        [ALL] = {.across = true},
        [LEFT] = {ALL, .columns = {MARGIN, 0, 0}},
        [BODY] = {ALL, .gap = 1, .columns = {1, 0, 1}},
        [RIGHT] = {ALL, .columns = {MARGIN, 0, 0}},
        [TOP] = {BODY, .rows = {BODY_TOP - 1 + canvas->large, 0, 0}},
        [ABOUT] = {BODY, .rows = {1, 0, 0}, .draw = text_draw, .what = &seen.about},
        [HALVES] = {BODY, .across = true, .gap = 2, .rows = {1, 0, 1}},
        [FOOT] = {BODY, .rows = {canvas->rows - draw_body_end(canvas) - 1, 0, 0}},
        [LIST] = {HALVES, .columns = {width < most ? width : most, 0, 0}, .draw = list_draw,
                  .what = &seen.list},
        [CHOSEN] = {HALVES, .columns = {20, 60, 0}},
        [NAME] = {CHOSEN, .rows = {1, 0, 0}, .draw = heading_draw, .what = &seen.name},
        [NOTE] = {CHOSEN, .rows = {0, 0, seen.note.words != NULL}, .draw = text_draw,
                  .what = &seen.note},
        [PARTS] = {CHOSEN, .rows = {0, 0, seen.note.words == NULL}, .draw = table_draw,
                   .what = &seen.parts},
    };
    boxes_draw(boxes, BOXES, canvas);
    draw_frame(model, canvas, model_say(model, WORD_SANDBOX), model_say(model, WORD_LANGUAGE_NOW));
}
