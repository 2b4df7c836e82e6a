/* Draws the screen of `outage serve`: its caption, its picture and its status bar. */
#include "lab/pictures/map/map.h"
#include "lab/tools/serve/screen/connection_help.h"
#include "lab/tools/serve/screen/view.h"
#include "lab/tui/ui/status_layout.h"
#include "lab/tui/ui/diagram.h"
#include "sim/redis/store.h"

#define SAY(en, ko) tr(view->language, en, ko)

static int64_t app_metric(const struct served_view *view, const char *name)
{
    return (int64_t)look_number(&view->model->look, view->app, name);
}

static const char *format_key_count(struct served_view *view, uint32_t count)
{
    return frame_context_print(&view->frame, SAY(count == 1 ? "%s key" : "%s keys", "키 %s개"),
                               frame_context_count(&view->frame, count));
}

/* --- The caption ------------------------------------------------------------------------------ */

static const char *risk_sentence(struct served_view *view)
{
    const struct external_app_key_counts *counts = &view->keys.counts;
    bool broken = view->phase == SERVING_DOWN;
    uint32_t lost = broken ? counts->lost : 0;
    uint32_t deleted = counts->deletes_at_risk + (broken ? counts->resurrected : 0);
    const char *format =
        lost ? SAY("The latest value of %s was lost.%s", "장애로 %s의 최신 값이 유실됐습니다.%s")
             : SAY("A power cut now would lose the latest value of %s.%s",
                   "지금 전원이 차단되면 %s의 최신 값이 유실됩니다.%s");
    if (!lost && !counts->at_risk && !deleted)
        return SAY("Every acknowledged key is on disk.",
                   "성공 응답을 받은 키는 모두 디스크에 있습니다.");
    const char *reappear = frame_context_print(
        &view->frame,
        SAY(" %s that your app deleted would reappear.", " 앱이 삭제한 %s가 되살아납니다."),
        format_key_count(view, deleted));
    return frame_context_print(&view->frame, format,
                               format_key_count(view, lost ? lost : counts->at_risk),
                               deleted ? reappear : "");
}

static const char *result_headline(struct served_view *view)
{
    const struct external_app_key_counts *counts = &view->keys.counts;
    if (counts->lost)
        return frame_context_print(
            &view->frame,
            SAY("Redis recovered, but it lost acknowledged writes to %s.",
                "Redis는 복구됐지만 성공 응답을 보냈던 %s의 값이 유실됐습니다."),
            format_key_count(view, counts->lost));
    return SAY("Redis recovered with all acknowledged keys intact.",
               "Redis가 복구됐고, 성공 응답을 보낸 키는 모두 남아 있습니다.");
}

static const char *result_detail(struct served_view *view)
{
    const struct external_app_key_counts *counts = &view->keys.counts;
    if (counts->resurrected)
        return frame_context_print(
            &view->frame,
            SAY("%s that your app had deleted reappeared.", "앱이 삭제한 %s가 되살아났습니다."),
            format_key_count(view, counts->resurrected));
    if (counts->total > view->serving->keys_before_fault)
        return frame_context_print(
            &view->frame,
            SAY("The result excludes %s that your app wrote after the fault.",
                "장애 이후에 앱이 쓴 %s는 결과에서 제외했습니다."),
            format_key_count(view, counts->total - view->serving->keys_before_fault));
    if (counts->lost && !parameter_get(model_world(view->model), view->redis->id, STORE_APPENDONLY))
        return SAY("AOF is off, so a write survives a crash only if an RDB snapshot contains it.",
                   "AOF가 꺼져 있어 RDB 스냅샷에 포함된 쓰기만 복구할 수 있습니다.");
    return "";
}

static void caption_draw(struct served_view *view, struct canvas *canvas, struct rect *body)
{
    struct frame_context *frame = &view->frame;
    const char *headline = SAY("Your app is using a simulated Redis.",
                               "내 앱이 시뮬레이션 Redis를 사용하고 있습니다.");
    const char *detail =
        view->serving->guessed
            ? risk_sentence(view)
            : SAY("Write a few keys, then cut the power and see how your app reacts.",
                  "키를 몇 개 쓴 뒤 전원을 차단하고 앱의 반응을 확인해 보세요.");
    if (view->phase == SERVING_WAITING) {
        headline = SAY("A simulated Redis is waiting for your app's first command.",
                       "시뮬레이션 Redis가 앱의 첫 명령을 기다립니다.");
        detail = SAY("Connect from another terminal and write a key: " UI_CODE("SET order:1 tea"),
                     "다른 터미널에서 접속해 키를 써 보세요: " UI_CODE("SET order:1 tea"));
    } else if (view->phase == SERVING_DOWN) {
        headline = frame_context_print(
            frame, SAY("%s is not serving your app.", "%s 서버가 앱의 요청을 처리하지 못합니다."),
            view->redis->name);
        if (!view->serving->guessed || view->keys.counts.lost == 0)
            detail = SAY("See how your app reacts, then press " UI_YOU("r") " to recover.",
                         "앱의 반응을 확인한 뒤 " UI_YOU("r") " 키로 복구하세요.");
    } else if (view->phase == SERVING_RECOVERED) {
        headline = result_headline(view);
        detail = result_detail(view);
    } else if (!app_metric(view, "connections")) {
        headline = SAY("Your app was connected, but it has no open connection now.",
                       "앱이 맺었던 커넥션이 지금은 모두 닫혀 있습니다.");
    }
    /* On a small screen, the Redis box has no room for these settings. */
    if (view->model->asking == FIELD_FAULT_GUESS) {
        const struct world *world = model_world(view->model);
        detail = frame_context_print(
            frame,
            SAY("Redis runs with " UI_CODE("save \"%s\"") " and " UI_CODE("appendonly %s") ".",
                "Redis 설정은 " UI_CODE("save \"%s\"") ", " UI_CODE("appendonly %s") "입니다."),
            parameter_text(world, view->redis->id, STORE_SAVE),
            parameter_get(world, view->redis->id, STORE_APPENDONLY) ? "yes" : "no");
    }
    if (view->model->ports_open && session_behind(view->model->session))
        detail = SAY(UI_WARN("The port is closed while you view the past."),
                     UI_WARN("과거 시점을 보는 동안에는 포트가 닫힙니다."));
    live_caption(canvas, body, headline, detail);
}

/* --- The picture ------------------------------------------------------------------------------ */

static struct ui_node app_node(struct served_view *view)
{
    struct frame_context *frame = &view->frame;
    int64_t commands = app_metric(view, "commands"), waiting_ns = app_metric(view, "no_answer");
    int64_t errors = app_metric(view, "refused") + app_metric(view, "timed_out");
    int64_t connections = app_metric(view, "connections");
    char program[96] = "";
    struct text text = TEXT(program);
    text_add(&text, external_app_program(model_world(view->model), view->app->id));
    language_clean(&text, 0);
    struct ui_node node = {.columns = 30,
                           .box = {.title = SAY("your app", "내 앱"),
                                   .tag = frame_context_print(frame, "%s", program)}};
    node.box.lines[0] = frame_context_print(
        frame,
        SAY(commands == 1 ? UI_STRONG("%s") " command" : UI_STRONG("%s") " commands",
            "명령 " UI_STRONG("%s") "개"),
        frame_context_count(frame, commands));
    node.box.lines[1] =
        waiting_ns > (int64_t)SERVED_SLOW_NS
            ? frame_context_print(frame, SAY(UI_BAD("waiting for %s"), UI_BAD("%s째 응답 없음")),
                                  frame_context_age(frame, (uint64_t)waiting_ns))
            : frame_context_print(
                  frame, SAY(connections == 1 ? "%s connection" : "%s connections", "커넥션 %s개"),
                  frame_context_count(frame, connections));
    node.box.legend =
        frame_context_print(frame, SAY(errors == 1 ? "%s error" : "%s errors", "에러 %s건"),
                            frame_context_count(frame, errors));
    return node;
}

/* Each dot represents exactly one key, so no dots are drawn if the keys outnumber `max_dots`. */
static struct ui_node redis_node(struct served_view *view, uint32_t max_dots)
{
    struct frame_context *frame = &view->frame;
    const struct world *world = model_world(view->model);
    const struct external_app_key_counts *counts = &view->keys.counts;
    const char *save = parameter_text(world, view->redis->id, STORE_SAVE);
    const char *aof = parameter_get(world, view->redis->id, STORE_APPENDONLY) ? "yes" : "no";
    bool broken = view->phase == SERVING_DOWN,
         lost = view->phase == SERVING_RECOVERED && counts->lost;
    uint32_t surviving = counts->total - counts->lost,
             at_risk = view->serving->guessed ? counts->at_risk : 0;
    unsigned port = connect_port(view->model, view->redis);
    const char *keys = frame_context_print(
        frame,
        counts->lost ? SAY(UI_BAD_BOLD("%s") " left", UI_BAD_BOLD("%s") " 남음") : UI_STRONG("%s"),
        format_key_count(view, surviving));
    struct external_app_logged_command last;
    bool active = external_app_logged_command(world, view->app->id, 0, &last) &&
                  last.sent_ns + SECOND_NS > view->model->look.now_ns;
    return (struct ui_node){
        .columns = 45,
        .wire = {broken   ? WIRE_FAILING
                 : active ? WIRE_FLOWING
                          : WIRE_IDLE,
                 .animation_step = frame->animation_tick,
                 .above = port ? frame_context_print(frame, ":%u", port) : NULL},
        .box = {
            .title = view->redis->name,
            .tag = "Redis",
            .legend =
                UI_FIT(33,
                       frame_context_print(
                           frame, UI_CODE("save \"%s\"") ", " UI_CODE("appendonly %s"), save, aof),
                       frame_context_print(frame, UI_CODE("appendonly %s"), aof)),
            .state =
                lost ? SAY("KEYS LOST", "키 유실") : frame_context_state(frame, 0, view->redis),
            .border = broken || lost ? STYLE_BAD : STYLE_LINE,
            .selected = look_part(&view->model->look, view->model->selected) == view->redis,
            .lines = {view->wiped ? SAY(UI_BAD("memory wiped"), UI_BAD("메모리 지워짐")) : keys},
            .dots = {{{surviving - at_risk, STYLE_FLOW},
                      {at_risk, STYLE_WARN},
                      {counts->lost, STYLE_BAD}},
                     .capacity = view->wiped || counts->total > max_dots ? 0 : max_dots}}};
}

static void picture_draw(struct served_view *view, struct canvas *canvas, struct rect *body)
{
    const struct look *snapshot = &view->model->look;
    const struct external_app_key_counts *counts = &view->keys.counts;
    unsigned processes = 0;
    for (const struct part *component = snapshot->parts;
         component < snapshot->parts + snapshot->part_count; component++)
        processes += catalog[component->kind]->process && component != view->app;
    if (processes > 1) {
        const struct map_options options = {.selected = view->model->selected};
        int rows = map_height(&view->frame, body->columns, ui_max(4, body->rows / 3), &options);
        map_show(&view->frame, canvas, live_take_rows(body, rows), &options);
        return;
    }
    const char *saved =
        frame_context_print(&view->frame, UI_STRONG("%s"),
                            format_key_count(view, counts->total - counts->lost - counts->at_risk));
    struct ui_node nodes[] = {
        app_node(view),
        redis_node(view, canvas->large ? 16 : 8),
        {.columns = 18,
         .drop_order = 1,
         .box = {
             .title = SAY("disk", "디스크"),
             .lines = {view->serving->guessed ? saved : UI_HIDDEN,
                       view->serving->guessed ? NULL : SAY("hidden for now", "장애 후 공개")}}}};
    ui_chain(canvas, live_take_rows(body, 4 + canvas->large), nodes, 3);
}

/* --- The screen ------------------------------------------------------------------------------- */

/* This screen has its own status bar, because the usual one counts only simulated clients, and
 * forgets a lost write once its key is written again. */
static void status_draw(struct served_view *view, struct canvas *canvas, struct rect *body)
{
    struct frame_context *frame = &view->frame;
    const struct world *world = model_world(view->model);
    const struct system_status *status = &view->model->look.status;
    struct external_app_key newest;
    struct external_app_logged_command entry;
    int64_t lost = external_app_keys(world, view->app->id, &newest, 1).lost;
    int64_t failed = app_metric(view, "refused") + app_metric(view, "timed_out");
    bool is_unresponsive = app_metric(view, "no_answer") > (int64_t)SERVED_SLOW_NS;
    /* The lost keys are known only after Redis has loaded its files, so lost writes are counted
     * until then. */
    bool counts_writes = view->wiped && view->keys.counts.at_risk > 0;
    lost = counts_writes ? app_metric(view, "lost") : lost;
    const char *latency = NULL;
    for (uint32_t i = 0; !latency && external_app_logged_command(world, view->app->id, i, &entry);
         i++)
        if (entry.replied_ns && !entry.is_blocking)
            latency = frame_context_value(frame, UNIT_DURATION,
                                          (int64_t)(entry.replied_ns - entry.sent_ns));
    const struct ui_status_field fields[] = {
        {status_label(STATUS_LOST, view->language), frame_context_count(frame, lost),
         counts_writes ? SAY(lost == 1 ? " write" : " writes", "건")
                       : SAY(lost == 1 ? " key" : " keys", "개"),
         lost ? STYLE_BAD : STYLE_STRONG, 15},
        {status_label(STATUS_FAILURES, view->language), frame_context_count(frame, failed),
         SAY(failed == 1 ? " request" : " requests", "건"), failed ? STYLE_BAD : STYLE_STRONG, 15},
        {SAY("last latency", "최근 지연 시간"),
         is_unresponsive ? SAY("no response", "응답 없음")
         : latency       ? latency
                         : "-",
         "", is_unresponsive ? STYLE_BAD : STYLE_STRONG, 16},
        {SAY("succeeded", "성공한 요청"), frame_context_count(frame, app_metric(view, "acked")),
         SAY(app_metric(view, "acked") == 1 ? " request" : " requests", "건"), STYLE_STRONG, 15},
        {status_label(STATUS_CAPACITY, view->language),
         frame_context_print(frame, "%u%%", status->resources[0].percent),
         status->busiest ? frame_context_print(
                               frame, " %s",
                               resource_label(status->resource, status->peer_kind, view->language))
                         : "",
         STYLE_STRONG, 13}};
    live_take_last_rows(body, live_foot_rows(view->model, canvas));
    ui_status_bar(canvas, body, fields, 5);
}

static const char *notes_text(struct served_view *view)
{
    char notes[SERVE_NOTES * SERVE_NOTE_BYTES] = "";
    struct text text = TEXT(notes);
    for (enum serve_note note = 0; note < SERVE_NOTES; note++) {
        size_t before = text.used;
        serve_append_note(&text, note, model_world(view->model), &view->serving->deaf,
                          view->language);
        language_clean(&text, before); /* A note may quote the app's commands. */
        text_add(&text, text.used > before ? "\n" : "");
    }
    return frame_context_print(&view->frame, "%.*s", ui_max(0, (int)text.used - 1), notes);
}

void view_served(const struct model *model, struct canvas *canvas)
{
    static struct served_view shared;
    struct served_view *view = &shared;
    struct frame_context *frame = &view->frame;
    frame_context_init(frame, model);
    view->model = model;
    view->serving = serving_of(model);
    view->language = model->language;
    view->phase = serving_stage(model);
    view->app = look_part_id(&model->look, serving_app(model));
    view->redis = serving_redis(model);
    view->wiped = view->redis && !view->redis->up;
    serving_keys(model, &view->keys);

    unsigned port = connect_port(model, view->redis);
    const char *address = frame_context_print(
        frame, SAY("listening on " UI_CODE("127.0.0.1:%u"), "접속 주소 " UI_CODE("127.0.0.1:%u")),
        port);
    struct rect body = live_header(frame, canvas,
                                   &(struct live_header){.title = SAY("Your app", "내 앱"),
                                                         .note = "",
                                                         .right = port ? address : ""});
    if (!view->app || !view->redis) {
        const char *reason = serve_unavailable_reason(view->language);
        live_caption(canvas, &body, SAY("No app is connected.", "접속한 앱이 없습니다."),
                     reason ? reason
                            : SAY("Run " UI_CODE("outage serve") " to open a port.",
                                  UI_CODE("outage serve") " 명령으로 포트를 여세요."));
        return;
    }
    status_draw(view, canvas, &body);
    caption_draw(view, canvas, &body);

    /* On a small screen, long notes replace the picture rather than the keys. */
    const char *notes = notes_text(view);
    int note_rows = *notes ? ui_paragraph_rows(body.columns, notes) : 0;
    if (note_rows == 0 || body.rows - note_rows >= (canvas->large ? 24 : 13))
        picture_draw(view, canvas, &body);
    live_fault_bar(frame, canvas, live_take_rows(&body, live_fault_bar_rows(canvas)),
                   view->phase != SERVING_RECOVERED && model->asking != FIELD_FAULT_GUESS);
    live_take_rows(&body, body.rows - note_rows >= 9);
    if (note_rows && model->asking != FIELD_FAULT_GUESS)
        ui_paragraph(canvas, live_take_rows(&body, note_rows), 0, STYLE_WARN, notes);
    served_card_draw(view, canvas, &body, view->phase == SERVING_WAITING ? 0 : 7);
    served_lists_draw(view, canvas, body);
}
