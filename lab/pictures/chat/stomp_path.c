/* Draws STOMP's queue between its two thread pools. See stomp_path.h. */
#include "lab/pictures/chat/stomp_path.h"

enum { STOMP_PATH_TOMCAT, STOMP_PATH_QUEUE, STOMP_PATH_HANDLERS, STOMP_PATH_STAGES };
enum {
    STOMP_PATH_BOXED_COLUMNS = 70, /* A narrower picture has one row for each stage. */
    STOMP_PATH_WIRE_COLUMNS = 3,
    STOMP_PATH_LABEL_COLUMNS = 14,
    /* A short queue is normal, because messages arrive at random. */
    STOMP_PATH_BACKLOG = 100
};

static struct ui_meter stomp_path_make_pool(struct frame_context *frame, const char *label,
                                            int64_t busy, int64_t size)
{
    return (struct ui_meter){.label = label,
                             .value = PRINT("%s of %s busy", "%s / %s 사용",
                                            frame_context_count(frame, busy),
                                            frame_context_count(frame, size)),
                             .used = busy,
                             .total = size,
                             .style = STYLE_FLOW};
}

static void stomp_path_read_stages(struct frame_context *frame, const struct look *snapshot,
                                   const struct part *server,
                                   struct ui_meter stages[STOMP_PATH_STAGES])
{
    const int64_t handling = look_number(snapshot, server, "inbound_busy");
    const int64_t queued = look_number(snapshot, server, "inbound_queued");
    uint64_t handlers = look_setting(snapshot, server, "inbound_threads");
    if (!handlers) /* The value `auto` means two for each core. */
        handlers = 2 * look_setting(snapshot, look_part_id(snapshot, server->machine), "cores");

    stages[STOMP_PATH_TOMCAT] =
        stomp_path_make_pool(frame, SAY("Tomcat threads", "Tomcat 스레드"),
                             look_number(snapshot, server, "threads_busy") - handling,
                             (int64_t)look_setting(snapshot, server, "maxThreads"));
    stages[STOMP_PATH_HANDLERS] = stomp_path_make_pool(frame, SAY("STOMP threads", "STOMP 스레드"),
                                                       handling, (int64_t)handlers);
    stages[STOMP_PATH_QUEUE] = (struct ui_meter){
        .label = SAY("message queue", "메시지 큐"),
        .value = PRINT("%s waiting", "%s건 대기", frame_context_count(frame, queued)),
        .used = queued,
        .style = STYLE_FLOW};

    /* Tomcat needs a thread only for a moment, and "0 busy" would look as if nothing arrived. */
    struct ui_meter *tomcat = &stages[STOMP_PATH_TOMCAT];
    if (10 * tomcat->used < tomcat->total)
        *tomcat = (struct ui_meter){.label = tomcat->label,
                                    .value = PRINT("%s, mostly idle", "%s개, 여유 있음",
                                                   frame_context_count(frame, tomcat->total))};

    if (queued > STOMP_PATH_BACKLOG) {
        stages[STOMP_PATH_QUEUE].style = STYLE_WARN;
        stages[STOMP_PATH_HANDLERS].style = STYLE_BAD;
    }
}

/* The queue has no limit, so its dots grow until they fill the row. */
static void stomp_path_draw_stage(struct canvas *canvas, struct rect area, struct ui_meter stage,
                                  const char *state)
{
    if (state) {
        ui_text(canvas, area.row, area.column, 0, STYLE_BAD | STYLE_BOLD, state);
        return;
    }
    if (stage.total) {
        stage.label = "";
        ui_meter(canvas, area.row, area.column, area.columns, &stage);
        return;
    }

    ui_right(canvas, area.row, area.column + area.columns,
             stage.style == STYLE_WARN ? STYLE_WARN | STYLE_BOLD : STYLE_TEXT, stage.value);
    area.columns -= ui_width(stage.value) + 1;
    const int64_t dots = (stage.used + STOMP_PATH_BACKLOG - 1) / STOMP_PATH_BACKLOG;
    for (int i = 0; i < dots && 2 * i < area.columns; i++)
        ui_text(canvas, area.row, area.column + area.columns - 1 - (2 * i), 0, stage.style, "●");
}

void stomp_path_draw(struct frame_context *frame, unsigned side, struct canvas *canvas,
                     const struct part *server)
{
    const char *state = frame_context_state(frame, side, server);
    struct ui_meter stages[STOMP_PATH_STAGES];
    stomp_path_read_stages(frame, frame->looks[side], server, stages);

    if (canvas->columns < STOMP_PATH_BOXED_COLUMNS) {
        const int left = STOMP_PATH_LABEL_COLUMNS + 1;
        for (int i = 0; i < STOMP_PATH_STAGES; i++) {
            ui_text(canvas, i, 0, 0, STYLE_MUTED, stages[i].label);
            stomp_path_draw_stage(canvas, (struct rect){i, left, 1, canvas->columns - left},
                                  stages[i], state);
        }
        ui_regions_add(canvas, (struct rect){0, 0, STOMP_PATH_ROWS, canvas->columns}, "server",
                       server->name);
        return;
    }

    const int span = canvas->columns + STOMP_PATH_WIRE_COLUMNS;
    struct rect previous = {0};
    for (int i = 0; i < STOMP_PATH_STAGES; i++) {
        const int left = i * span / STOMP_PATH_STAGES;
        const int right = ((i + 1) * span / STOMP_PATH_STAGES) - STOMP_PATH_WIRE_COLUMNS;
        const struct rect area = {0, left, STOMP_PATH_ROWS, right - left};
        struct ui_box box = {.title = stages[i].label, .component = server->name};
        struct ui_wire wire = {.state = WIRE_FLOWING, .animation_step = frame->animation_tick};
        if (state) {
            wire.state = WIRE_IDLE;
        } else if (stages[i].style == STYLE_BAD) {
            box.border = STYLE_BAD;
            wire.state = WIRE_WAITING;
        }

        stomp_path_draw_stage(canvas, ui_box(canvas, area, &box), stages[i], state);
        if (i > 0)
            shape_connect_boxes(canvas, 1, previous, area, &wire);
        previous = area;
    }
}
