/*
 * Implements the Replication tab, which shows each replica's lag and which master each Sentinel
 * reports.
 */
#include <string.h>

#include "lab/modes/inspector/tab.h"
#include "sim/net/sql.h"
#include "sim/redis/cluster_view.h"
#include "sim/redis/store.h"
#include "sim/sentinel/sentinel.h"

/* Returns the component that this one replicates, or 0. */
static uint32_t source_of(const struct look *snapshot, uint32_t id)
{
    for (const struct look_call *call = snapshot->calls;
         call < snapshot->calls + snapshot->call_count; call++)
        if (call->copies && call->to == id)
            return call->from;
    return 0;
}

/* --- nodes ------------------------------------------------------------------------------------ */

static const char *link_state(struct frame_context *frame, const struct store_stream *stream)
{
    if (stream->syncing)
        return SAY(UI_WARN("full sync in progress"), UI_WARN("전체 동기화 중"));
    if (!stream->link_up)
        return stream->goes_on
                   ? SAY(UI_BAD("link down") ", can resume", UI_BAD("끊김") ", 부분 동기화 가능")
                   : SAY(UI_BAD("link down") ", needs a full sync",
                         UI_BAD("끊김") ", 전체 동기화 필요");
    return stream->listed ? PRINT("last ACK %u s ago", "%u초 전 ACK", (unsigned)stream->lag_s)
                          : SAY(UI_WARN("dropped by its master"), UI_WARN("마스터가 연결을 끊음"));
}

static void fill_node(struct frame_context *frame, const struct part *node, bool was_replaced,
                      const char **cells)
{
    const char *state = frame_context_state(frame, 0, node);
    uint32_t source = source_of(frame->looks[0], node->id);
    if (node->kind == KIND_STORE) {
        struct store_stream stream;
        store_stream_read(model_world(frame->model), node->id, &stream);
        source = stream.master;
        cells[2] = frame_context_count(frame, (int64_t)stream.offset);
        cells[3] = source ? frame_context_print(frame, stream.behind ? UI_WARN("%s B") : "%s B",
                                                GROUPED(stream.behind))
                          : NULL;
        cells[4] = source ? link_state(frame, &stream) : NULL;
    } else if (!state && source) {
        cells[2] = figure_text(frame, node, "replication_lag");
        cells[3] = figure_text(frame, node, "lag_bytes");
    }
    cells[0] = styled(frame, STYLE_STRONG, node->name);
    cells[1] =
        source ? PRINT("replica of %s", "%s의 레플리카", component_label(frame, source))
        : node->kind == KIND_STORE
            ? (was_replaced && state ? SAY("old master", "이전 마스터") : SAY("master", "마스터"))
            : SAY("primary", "프라이머리");
    cells[4] = state      ? styled(frame, STYLE_BAD | STYLE_BOLD, state)
               : cells[4] ? cells[4]
                          : SAY("running", "실행 중");
}

/* --- Sentinels -------------------------------------------------------------------------------- */

static const char *view_text(struct frame_context *frame, const struct sentinel_view *view)
{
    if (!view->master)
        return SAY("no report", "보고 없음");
    const char *master = component_label(frame, view->master);
    if (view->belief == BELIEF_FAILOVER)
        return SAY(UI_FLOW("failing over"), UI_FLOW("페일오버 진행 중"));
    if (view->belief <= BELIEF_UP)
        return PRINT("master: %s", "마스터: %s", master);
    return frame_context_print(
        frame, view->belief == BELIEF_SDOWN ? "%s: " UI_WARN("sdown") : "%s: " UI_BAD("odown"),
        master);
}

/* `actual` is the only running master, or NULL.  Returns NULL if no Sentinel knows a master. */
static const char *sentinel_verdict(struct frame_context *frame,
                                    const struct sentinel_story *history, const struct part *actual)
{
    uint32_t master = 0;
    unsigned down = 0, running = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct sentinel_view *view = &history->row.at[i];
        if (!view->master || !sentinel_answers(model_world(frame->model), history->sentinel[i]))
            continue;
        if (master && master != view->master)
            return SAY("The Sentinels report different masters.",
                       "Sentinel마다 보고하는 마스터가 다릅니다.");
        master = view->master;
        running++;
        down += view->belief > BELIEF_UP;
    }
    if (down && actual && actual->id != master)
        return PRINT("The failover is not complete: the Sentinels still report %s as the master.",
                     "페일오버가 끝나지 않아 Sentinel은 아직 %s 노드를 마스터로 보고합니다.",
                     component_label(frame, master));
    if (down)
        return PRINT("%u of %u running Sentinels consider %s down.",
                     "Sentinel %u/%u대가 %s 노드를 다운으로 판단합니다.", down, running,
                     component_label(frame, master));
    return master ? PRINT("All running Sentinels report %s as the master.",
                          "실행 중인 모든 Sentinel이 %s 노드를 마스터로 보고합니다.",
                          component_label(frame, master))
                  : NULL;
}

/* A Sentinel that reaches odown and starts a failover in one step has one entry for both.  That
 * differs from a failover forced by SENTINEL FAILOVER, which needs no quorum. */
static const char *change_text(struct frame_context *frame, const struct sentinel_row *row,
                               uint32_t column)
{
    const struct sentinel_view *view = &row->at[column];
    if (view->belief == BELIEF_NONE)
        return SAY("went down", "다운");
    if (view->belief != BELIEF_FAILOVER)
        return view_text(frame, view);
    if (row->reached_odown[column])
        return frame_context_print(frame, UI_BAD("odown") " → " UI_FLOW("%s"),
                                   SAY("failover", "페일오버"));
    return SAY(UI_FLOW("failover started"), UI_FLOW("페일오버 시작"));
}

static void fill_change(struct frame_context *frame, const struct sentinel_story *history,
                        const char **cells)
{
    const struct sentinel_row *row = &history->row;
    cells[0] = PRINT(UI_MUTED("%.3f s"), UI_MUTED("%.3f초"), (double)row->time_ms / 1000);
    for (uint32_t i = 0; i < history->count; i++)
        if (row->changed[i] && !row->votes)
            cells[1 + i] = change_text(frame, row, i);
        else if (row->changed[i] && row->at[i].vote)
            cells[1 + i] =
                PRINT(frame->model->columns < 120 ? "voted for %s" : "voted for %s (epoch %u)",
                      frame->model->columns < 120 ? "%s에 투표" : "%s에 투표 (에포크 %u)",
                      component_label(frame, row->at[i].vote), row->at[i].epoch);
}

/* The first row is the current state, and the changes follow from the newest to the oldest. */
static void draw_sentinels(struct frame_context *frame, struct canvas *canvas, struct rect area,
                           const struct sentinel_story *current, int change_count)
{
    const struct world *world = model_world(frame->model);
    struct ui_table table = {
        {SAY("TIME", "시각")}, .right_aligned_mask = 1, .language = frame->model->language};
    struct sentinel_story history;
    if (area.rows > 5)
        draw_footnote(
            canvas, &area,
            SAY("Newest first. sdown: one Sentinel sees the master down; odown: a quorum does.",
                "최신순. sdown: 이 Sentinel이 마스터를 다운으로 판단, odown: 쿼럼이 동의"));
    for (uint32_t i = 0; i < current->count; i++)
        table.headings[1 + i] =
            frame_context_print(frame, current->count <= 3 ? "Sentinel %s" : "%s",
                                component_label(frame, current->sentinel[i]));
    ui_table_window(&table, canvas, area, change_count + 1, (int)frame->model->scroll);
    canvas_scrolls(canvas, table.total, table.count);
    table.cells[0][0] = SAY(UI_STRONG("now"), UI_STRONG("현재"));
    for (uint32_t i = 0; i < current->count; i++) {
        const char *state =
            frame_context_state(frame, 0, look_part_id(frame->looks[0], current->sentinel[i]));
        if (table.first == 0)
            table.cells[0][1 + i] =
                state ? styled(frame, STYLE_BAD | STYLE_BOLD, state)
                      : styled(frame, STYLE_STRONG, view_text(frame, &current->row.at[i]));
    }
    sentinel_story_begin(&history, world);
    for (int row = change_count - table.first; sentinel_story_next(&history, world); row--)
        if (row >= 0 && row < table.count)
            fill_change(frame, &history, table.cells[row]);
    ui_table(canvas, &table);
}

/* --- the tab ---------------------------------------------------------------------------------- */

static bool is_replicated(const struct look *snapshot, const struct part *component)
{
    for (const struct part *other = snapshot->parts; other < snapshot->parts + snapshot->part_count;
         other++)
        if (other != component && other->kind == component->kind &&
            other->family == component->family)
            return true;
    return false;
}

static bool is_asynchronous(struct frame_context *frame, const struct part *primary)
{
    int parameter_index = parameter_find(catalog[primary->kind], "synchronous_standby_names");
    if (parameter_index >= 0)
        return !*parameter_text(model_world(frame->model), primary->id, (unsigned)parameter_index);
    return !look_setting(frame->looks[0], primary, "rpl_semi_sync_source_enabled");
}

static const char *unreplicated_text(struct frame_context *frame, const struct part *primary)
{
    int64_t commits = look_number(frame->looks[0], primary, "at_risk_disk");
    if (!primary)
        return NULL;
    if (!commits)
        return SAY("All acknowledged commits so far have reached a replica.",
                   "현재까지 성공 응답을 받은 커밋은 모두 레플리카에 전달되었습니다.");
    return PRINT(commits == 1 ? "%s acknowledged commit exists only on %s."
                              : "%s acknowledged commits exist only on %s.",
                 "성공 응답을 받은 커밋 %s건이 %s에만 있습니다.",
                 styled_count(frame, commits, STYLE_WARN), primary->name);
}

/* `stopped` is a node that is not running and replicates nothing, or NULL. */
static const char *headline(struct frame_context *frame, bool is_redis, int master_count,
                            const struct part *master, const struct part *stopped)
{
    const char *role = is_redis ? SAY("master", "마스터") : SAY("primary", "프라이머리");
    if (!master_count)
        return PRINT("No node is running as the %s.", "%s로 실행 중인 노드가 없습니다.", role);
    if (master_count > 1)
        return PRINT("%d running nodes have the %s role.", "노드 %d대가 %s로 실행 중입니다.",
                     master_count, role);
    if (stopped)
        return PRINT("%s is not responding, and %s is now running as the %s.",
                     "%s 노드는 응답이 없고, %s 노드가 %s로 실행 중입니다.", stopped->name,
                     master->name, role);
    if (!is_redis && is_asynchronous(frame, master))
        return PRINT("%s is the primary. Replication is asynchronous, so a failover can lose data.",
                     "프라이머리는 %s입니다. 비동기 복제라 페일오버 시 유실 위험이 있습니다.",
                     master->name);
    return PRINT("%s is the %s.", "%s 노드가 %s입니다.", master->name, role);
}

static void draw(struct frame_context *frame, struct canvas *canvas, struct rect area,
                 const struct part *component)
{
    const struct look *snapshot = frame->looks[0];
    const struct part *nodes[LOOK_PARTS], *master = NULL, *stopped = NULL;
    struct sentinel_story history = {0};
    bool is_redis = !sql_is_database(component->kind);
    int count = 0, change_count = 0, master_count = 0;
    if (is_redis && cluster_draw(frame, canvas, area, component))
        return;
    for (const struct part *node = snapshot->parts; node < snapshot->parts + snapshot->part_count;
         node++)
        if (still_exists(frame->model, node) &&
            (component->kind == KIND_SENTINEL
                 ? node->kind == KIND_STORE
                 : node->kind == component->kind && node->family == component->family)) {
            nodes[count++] = node;
            bool is_master = !source_of(snapshot, node->id) && !frame_context_state(frame, 0, node);
            master = is_master ? node : master;
            master_count += is_master;
            stopped = !is_master && !source_of(snapshot, node->id) ? node : stopped;
        }
    if (is_redis)
        sentinel_story_begin(&history, model_world(frame->model));
    while (history.count && sentinel_story_next(&history, model_world(frame->model)))
        change_count++;
    draw_caption(canvas, &area, headline(frame, is_redis, master_count, master, stopped),
                 is_redis ? sentinel_verdict(frame, &history, master_count == 1 ? master : NULL)
                          : unreplicated_text(frame, master_count == 1 ? master : NULL));
    struct ui_table table = {
        {SAY("NODE", "노드"), SAY("ROLE", "역할"),
         is_redis ? SAY("OFFSET", "오프셋") : SAY("LAG", "복제 지연"),
         is_redis ? SAY("BEHIND", "복제 지연") : SAY("NOT YET REPLAYED", "미반영 로그"),
         SAY("STATE", "상태")},
        .right_aligned_mask = 1 << 2 | 1 << 3,
        .optional_mask = 1 << 2,
        .language = frame->model->language};
    struct rect rows = area;
    rows.rows = history.count ? area.rows / 2 : area.rows;
    ui_table_window(&table, canvas, rows, count, history.count ? 0 : (int)frame->model->scroll);
    canvas_scrolls(canvas, table.total, table.count);
    for (int i = 0; i < table.count; i++)
        fill_node(frame, nodes[table.first + i], master_count == 1 && history.count,
                  table.cells[i]);
    draw_table(canvas, &area, &table);
    if (!is_redis)
        ui_paragraph(
            canvas, area, 0, STYLE_MUTED,
            SAY("NOT YET REPLAYED is the amount of log that is in transit or waiting to be "
                "applied. It includes commits that are not yet acknowledged.",
                "미반영 로그는 전송 중이거나 반영 대기 중인 로그입니다. 아직 "
                "성공 응답을 보내지 않은 커밋의 로그도 포함합니다."));
    if (history.count)
        draw_sentinels(frame, canvas, area, &history, change_count);
}

static bool applies(const struct model *model, const struct part *component)
{
    if (component->kind == KIND_STORE && is_cluster_node(model_world(model), component->id))
        return true;
    return component->kind == KIND_SENTINEL ||
           ((component->kind == KIND_STORE || sql_is_database(component->kind)) &&
            is_replicated(&model->look, component));
}

const struct tab replication_tab = {{"Replication", "복제"}, applies, .draw = draw};
