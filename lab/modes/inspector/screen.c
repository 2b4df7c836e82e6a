/*
 * Draws the inspector's header and status bar, and handles the keys that switch between its tabs
 * and components.
 */
#include <string.h>

#include "lab/app/view/live_panel.h"
#include "lab/app/clock/drive.h"
#include "lab/app/history/ladders.h"
#include "lab/app/input/dispatch.h"
#include "lab/app/menus/faults.h"
#include "lab/app/model/guide.h"
#include "lab/app/diagram/system.h"
#include "lab/app/model/variants.h"
#include "lab/app/open/open.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/tools/serve/screen/connection_help.h"
#include "lab/app/view/phone_controls.h"
#include "lab/modes/inspector/tab.h"

enum { BAR_ROWS_WITHOUT_SPARKLINES = 4 };

static void draw_connect(struct frame_context *frame, struct canvas *canvas, struct rect area,
                         const struct part *component)
{
    draw_caption(
        canvas, &area,
        PRINT("Connect your own app to %s.", "내 앱을 %s에 연결합니다.", component->name),
        !component->up || component->paused
            ? PRINT("%s is not running. Press r to recover it before you connect.",
                    "%s 프로세스가 실행 중이 아닙니다. r 키로 복구한 뒤 접속하세요.",
                    component->name)
            : SAY("Any Redis client works, and the faults you inject also affect your app.",
                  "어떤 Redis 클라이언트든 쓸 수 있습니다. 장애는 앱에도 적용됩니다."));
    connect_draw(canvas, area, frame->model, component);
}

static bool can_connect(const struct model *model, const struct part *component)
{
    return inspector_can_change(model) && connect_applies(model, component);
}

static const struct tab connect_tab = {{"Connect", "앱 연결"}, can_connect, .draw = draw_connect};

static const struct tab *const tabs[INSPECT_TABS] = {
    &overview_tab, &threads_tab,     &queue_tab,   &partitions_tab, &delivery_tab, &packets_tab,
    &trace_tab,    &replication_tab, &connect_tab, &code_tab,       &collision_tab};

/* No terminal sends these keys. They identify which tab was clicked. */
static const char *const click_keys[INSPECT_TABS] = {"Ctrl-0", "Ctrl-1", "Ctrl-2", "Ctrl-3",
                                                     "Ctrl-4", "Ctrl-5", "Ctrl-6", "Ctrl-7",
                                                     "Ctrl-8", "Ctrl-9", "Ctrl-:"};

/* A trace can be opened from a component that does not offer the Trace tab, in which case the
 * tab stays visible. */
static bool applies(const struct model *model, enum inspector_tab tab)
{
    const struct part *component = inspected(model);
    return tab == INSPECT_OVERVIEW ||
           (component && (tabs[tab]->applies(model, component) ||
                          (tab == INSPECT_TRACE && inspector_of(model)->tab == tab)));
}

enum inspector_tab inspector_tab(const struct model *model)
{
    enum inspector_tab tab = inspector_of(model)->tab;
    return applies(model, tab) ? tab : INSPECT_OVERVIEW;
}

static const struct tab *current_tab(const struct model *model)
{
    return tabs[inspector_tab(model)];
}

static bool is_tab_hidden(const struct model *model)
{
    return !current_tab(model)->masks_values &&
           (session_hides(model->session) || guide_is_asking(model));
}

bool inspector_can_change(const struct model *model)
{
    return !model->guide;
}

static bool has_fault_bar(const struct model *model)
{
    return inspector_can_change(model) && inspected(model) && !current_tab(model)->pauses_clock &&
           !current_tab(model)->edits_code;
}

/* --- drawing ---------------------------------------------------------------------------------- */

static struct rect draw_header(struct frame_context *frame, struct canvas *canvas)
{
    const struct model *model = frame->model;
    struct page_tab visible_tabs[INSPECT_TABS];
    struct page_header header = {.tabs = visible_tabs};
    int free_columns = page_body(canvas).columns - (canvas->large ? ui_width("outage / ") : 0);
    for (enum inspector_tab tab = 0; tab < INSPECT_TABS; tab++) {
        if (!applies(model, tab))
            continue;
        header.current = tab == inspector_tab(model) ? header.tab_count : header.current;
        visible_tabs[header.tab_count++] =
            (struct page_tab){tabs[tab]->label[model->language], click_keys[tab]};
        free_columns -= ui_width(tabs[tab]->label[model->language]) + 3;
    }
    const char *name = model->selected;
    if (twins_exist(model))
        name = frame_context_print(frame, "%s (%c)", name,
                                   twins_focus(model) == twins_variant(model, 0) ? 'A' : 'B');
    if (canvas->phone)
        return page_header(canvas, &(struct page_header){
                                       name, .right = current_tab(model)->label[model->language]});

    const char *title = PRINT("Inspect %s", "%s 상세 보기", name);
    const char *clock =
        frame_context_print(frame, "%s %s", drive_moving(&model->drive) ? "▶" : "■",
                            current_tab(model)->pauses_clock
                                ? PRINT("%.3f s", "%.3f초", (double)model->look.now_ns / SECOND_NS)
                                : live_time(frame, model->look.now_ns));
    header.title =
        UI_FIT(free_columns,
               frame_context_print(frame, "%s   " UI_MUTED("%s"), title,
                                   current_tab(model)->pauses_clock ? clock : live_clock(frame)),
               frame_context_print(frame, "%s  " UI_MUTED("%s"), title, clock),
               frame_context_print(frame, "%s  " UI_MUTED("%s"), name, clock));
    header.title = *header.title ? header.title : name;
    return page_header(canvas, &header);
}

static void draw(const struct model *model, struct canvas *canvas)
{
    static struct frame_context stage_storage;
    struct frame_context *frame = &stage_storage;
    const struct tab *tab = current_tab(model);
    const struct part *component = inspected(model);
    frame_context_init(frame, model);
    struct rect area = draw_header(frame, canvas);
    if (canvas->phone) {
        const struct ui_button buttons[] = {{"]", .label = SAY("Next tab", "다음 탭")},
                                            {"?", .label = SAY("Menu", "메뉴")}};
        phone_draw_buttons(canvas, &area, buttons, 2);
    } else {
        live_summary_draw(frame, canvas, live_take_last_rows(&area, live_summary_rows(canvas)));
    }
    if (has_fault_bar(model) && !canvas->phone)
        live_fault_bar(frame, canvas, live_take_last_rows(&area, live_fault_bar_rows(canvas)),
                       false);
    if (!component)
        draw_caption(canvas, &area,
                     SAY("No component is selected.", "선택한 구성 요소가 없습니다."), NULL);
    else if (is_tab_hidden(model))
        draw_caption(canvas, &area,
                     SAY("This tab is hidden because it could reveal an answer.",
                         "정답이 드러날 수 있어 이 탭은 가려 두었습니다."),
                     SAY("The tab opens after you answer the lesson's remaining questions.",
                         "강의의 남은 질문에 답하면 볼 수 있습니다."));
    else
        tab->draw(frame, canvas, area, component);
}

/* --- tabs and components ---------------------------------------------------------------------- */

/* The clock of `serve` follows real time, and pausing it would block the user's app. */
static void pause_or_resume(struct model *model, bool should_pause)
{
    struct inspector *inspector = inspector_of(model);
    if (should_pause && model->drive.playing && !model->ports_open) {
        drive_play(model, false);
        inspector->should_resume = true;
    } else if (!should_pause && inspector->should_resume) {
        drive_play(model, true);
        inspector->should_resume = false;
    }
}

static void show_tab(struct model *model, enum inspector_tab tab)
{
    struct inspector *inspector = inspector_of(model);
    inspector->tab = tab;
    inspector->traced_from = INSPECT_OVERVIEW;
    inspector->cursor = model->scroll = 0;
    pause_or_resume(model, current_tab(model)->pauses_clock);
    if (inspected(model) && current_tab(model)->open && !is_tab_hidden(model))
        current_tab(model)->open(model, inspected(model));
    inspector->typed_number = 0;
    model_look(model);
}

static void open_inspector(struct model *model, uint64_t tab)
{
    struct inspector *inspector = inspector_of(model);
    if (!model->session)
        return;
    if (model->screen != &inspector_screen) {
        inspector->saved_scroll = model->scroll;
        inspector->saved_variant = model->twins.large;
        inspector->should_resume = false;
        memcpy(inspector->saved_selection, model->selected, sizeof model->selected);
        model_show(model, &inspector_screen);
    }
    show_tab(model, tab < INSPECT_TABS ? (enum inspector_tab)tab : INSPECT_OVERVIEW);
}

void inspector_trace(struct model *model, uint64_t write)
{
    struct inspector *inspector = inspector_of(model);
    enum inspector_tab from = model->screen == &inspector_screen ? inspector->tab : 0;
    inspector->typed_number = write;
    open_inspector(model, INSPECT_TRACE);
    inspector->traced_from = from;
}

static bool enter_component(struct model *model, const struct part *)
{
    open_inspector(model, INSPECT_OVERVIEW);
    return true;
}

static void leave(struct model *model)
{
    struct inspector *inspector = inspector_of(model);
    if (inspector->traced_from) {
        show_tab(model, inspector->traced_from);
        return;
    }
    pause_or_resume(model, false);

    if (model->guide) {
        memcpy(model->selected, inspector->saved_selection, sizeof model->selected);
        model->twins.large = inspector->saved_variant;
        model_look(model);
    }
    ladders_close(model); /* A lesson's diagram must not inherit the selected connection. */
    model_back(model);
    model->scroll = inspector->saved_scroll;
}

static void step_tab(struct model *model, int delta)
{
    int tab = (int)inspector_tab(model);
    do
        tab = (tab + INSPECT_TABS + delta) % INSPECT_TABS;
    while (!applies(model, (enum inspector_tab)tab));
    show_tab(model, (enum inspector_tab)tab);
}

static void click_tab(struct model *model, int tab)
{
    show_tab(model, (enum inspector_tab)tab);
}

static void step_component(struct model *model, int delta)
{
    enum inspector_tab tab = inspector_tab(model);
    system_next(model, delta);
    show_tab(model, tab && inspected(model) && tabs[tab]->applies(model, inspected(model))
                        ? tab
                        : INSPECT_OVERVIEW);
}

static void step(struct model *model, int delta)
{
    if (inspected(model) && !is_tab_hidden(model))
        (current_tab(model)->step ? current_tab(model)->step : scroll_step)(model, delta);
}

static unsigned records(const struct model *model)
{
    enum inspector_tab tab = is_tab_hidden(model) ? INSPECT_OVERVIEW : inspector_tab(model);
    return tab == INSPECT_PACKETS ? RECORDS_WIRE : tab == INSPECT_DELIVERY ? RECORDS_ROOM : 0;
}

/* A trace needs a replay, so it is updated only once the clock has stopped. */
static void looked(struct model *model)
{
    const struct inspector *inspector = inspector_of(model);
    /* A restart closes the editor with its session. */
    if (model->screen == &inspector_screen && inspector_tab(model) == INSPECT_CODE &&
        !code_tab_is_open(model))
        code_tab.open(model, inspected(model));
    if (model->screen == &inspector_screen && inspector->tab == INSPECT_TRACE &&
        !is_tab_hidden(model) && !drive_moving(&model->drive) &&
        inspector->traced_ns != session_now(model->session))
        trace_load(model, inspector->write <= model_world(model)->writes ? inspector->write : 0);
}

/* --- keys ------------------------------------------------------------------------------------- */

#define TAB_TEST(name, tab)                                                                        \
    static bool name(const struct model *model)                                                    \
    {                                                                                              \
        return inspected(model) && inspector_tab(model) == (tab) && !is_tab_hidden(model);         \
    }
TAB_TEST(on_overview, INSPECT_OVERVIEW)
TAB_TEST(on_queue, INSPECT_QUEUE)
TAB_TEST(on_delivery, INSPECT_DELIVERY)
TAB_TEST(on_packets, INSPECT_PACKETS)
TAB_TEST(on_trace, INSPECT_TRACE)
TAB_TEST(on_collision, INSPECT_COLLISION)
TAB_TEST(on_connect, INSPECT_CONNECT)

static bool edits_code(const struct model *model)
{
    return code_tab_is_open(model) && !is_tab_hidden(model) && inspector_can_change(model);
}

static bool shows_code(const struct model *model)
{
    return code_tab_is_open(model) && !is_tab_hidden(model) &&
           code_editor_of(model)->mode == CODE_BROWSING;
}

static bool is_not_in_edit(const struct model *model)
{
    return !edits_code(model) || code_editor_of(model)->mode == CODE_BROWSING;
}

static bool has_selection(const struct model *model)
{
    return current_tab(model)->step && !is_tab_hidden(model);
}

static bool is_scroll_step(int delta)
{
    return delta != 0;
}

#define CLICK_KEY(digit) {"Ctrl-" #digit, UNLISTED, .step = click_tab, .by = (digit)}

static const struct action tab_and_clock_keys[] = {
    {.also = overview_keys, .here = on_overview},
    {.also = queue_keys, .here = on_queue},
    {.also = delivery_keys, .here = on_delivery},
    {.also = packets_keys, .here = on_packets},
    {.also = trace_keys, .here = on_trace},
    {.also = collision_keys, .here = on_collision},
    {.also = connect_keys, .here = on_connect},
    {"Down",
     IF_ROOM,
     {"select", "선택"},
     .step = step,
     .by = 1,
     .shown = "↑↓",
     .here = has_selection},
    {.also = scroll_keys},
    {"]", ON_LINE, {"tabs", "탭"}, .step = step_tab, .by = 1, .shown = "[ ]"},
    {"[", UNLISTED, .step = step_tab, .by = -1},
    {"Tab", IF_ROOM, {"next component", "다음 구성 요소"}, .step = step_component, .by = 1},
    {"Shift Tab", UNLISTED, .step = step_component, .by = -1},
    {.also = fault_keys, .here = has_fault_bar},
    {.also = clock_keys, .here = inspector_can_change},
    {.also = twins_keys, .line = IN_HELP},
    {"Esc", ON_LINE, {"back", "뒤로"}, .call = leave},
    CLICK_KEY(0),
    CLICK_KEY(1),
    CLICK_KEY(2),
    CLICK_KEY(3),
    CLICK_KEY(4),
    CLICK_KEY(5),
    CLICK_KEY(6),
    CLICK_KEY(7),
    CLICK_KEY(8),
    CLICK_KEY(9),
    {"Ctrl-:", UNLISTED, .step = click_tab, .by = INSPECT_COLLISION},
    {0}};

static const struct action keys[] = {{.also = code_keys, .here = edits_code},
                                     {.also = code_browsing_keys, .here = shows_code},
                                     {.also = tab_and_clock_keys, .here = is_not_in_edit},
                                     {0}};

static void row_clicked(struct model *model)
{
    if (code_tab_is_open(model))
        code_editor_click(model);
    else
        actions_press(model, &(struct key){.code = KEY_CODE_ENTER, .clicked = true});
}

static const struct listener listener = {.on_snapshot = looked};

const struct screen inspector_screen = {.name = "inspector",
                                        .bytes = sizeof(struct inspector),
                                        .shows = SHOWS_DETAIL | SHOWS_WORK | SHOWS_PHONE,
                                        .back = TO_BELOW,
                                        .draw = draw,
                                        .keys = keys,
                                        .step = step,
                                        .is_scroll_step = is_scroll_step,
                                        .row_clicked = row_clicked,
                                        .open = open_inspector,
                                        .enters = enter_component,
                                        .records = records,
                                        .listener = &listener};

static void open_code(struct model *model, uint64_t)
{
    for (uint32_t i = 0; i < model->look.part_count && !applies(model, INSPECT_CODE); i++)
        system_next(model, 1);
    open_inspector(model, INSPECT_CODE);
}

const struct screen code_entry = {.name = "code", .open = open_code};
const struct screen trace_entry = {.name = "trace", .open = inspector_trace};
