/*
 * Draws the commands and keys of the user's app. They are untrusted, so all control characters are
 * removed before they reach a widget, which would interpret some of them as styles.
 */
#include <string.h>

#include "lab/tools/serve/screen/view.h"
#include "lab/tui/ui/table.h"
#include "sim/redis/store.h"

#define SAY(en, ko) tr(view->language, en, ko)

static const char *sanitize_app_text(struct served_view *view, const char *untrusted)
{
    char copy[EXTERNAL_APP_COMMAND_BYTES + 96] = "";
    struct text text = TEXT(copy);
    text_add(&text, untrusted);
    language_clean(&text, 0);
    return frame_context_print(&view->frame, "%s", copy);
}

static void commands_draw(struct served_view *view, struct canvas *canvas, struct rect area)
{
    struct frame_context *frame = &view->frame;
    int end = area.column + area.columns, time_columns = 0;
    const struct world *world = model_world(view->model);
    struct external_app_logged_command entry;
    uint32_t first = 0;
    /* The clock and the counters come from a snapshot, which the list must not be ahead of. */
    while (external_app_logged_command(world, view->app->id, first, &entry) &&
           entry.sent_ns > view->model->look.now_ns && first < UI_TABLE_ROWS)
        first++;
    first = first < UI_TABLE_ROWS ? first : 0; /* A busy app would otherwise have an empty list. */
    for (int i = 0; i < area.rows &&
                    external_app_logged_command(world, view->app->id, first + (uint32_t)i, &entry);
         i++) {
        const char *time = live_time(frame, entry.sent_ns),
                   *response = sanitize_app_text(view, entry.reply);
        const char *command = sanitize_app_text(view, entry.text);
        bool slow = !entry.is_blocking &&
                    (!entry.replied_ns || entry.replied_ns - entry.sent_ns > SERVED_SLOW_NS);
        if (!entry.replied_ns)
            response = SAY("waiting", "대기 중");
        else if (slow && *response && !view->serving->hide_values)
            response =
                frame_context_print(frame, "%s (%s)", response,
                                    frame_context_age(frame, entry.replied_ns - entry.sent_ns));
        else if (slow)
            response = frame_context_age(frame, entry.replied_ns - entry.sent_ns);
        else if (view->serving->hide_values)
            response = "***";
        if (view->serving->hide_values)
            command = frame_context_print(frame, "%.*s ***", (int)strcspn(command, " "), command);
        time_columns = ui_max(time_columns, ui_width(time));
        int response_at = end - ui_min(ui_width(response), (1 + slow) * area.columns / 3);
        ui_right(canvas, area.row + i, area.column + time_columns, STYLE_MUTED, time);
        ui_text_ellipsis(canvas, area.row + i, area.column + time_columns + 2, response_at - 1,
                         STYLE_CODE, command);
        ui_text_ellipsis(canvas, area.row + i, response_at, end, slow ? STYLE_BAD : STYLE_TEXT,
                         response);
    }
}

static const char *key_state(struct served_view *view, const struct external_app_key *key)
{
    static const char *const states[][LANGUAGES] = {
        [EXTERNAL_APP_KEY_SAFE] = {UI_GOOD("✓ on disk"), UI_GOOD("✓ 저장됨")},
        [EXTERNAL_APP_KEY_AT_RISK] = {UI_WARN("not yet"), UI_WARN("저장 전")},
        [EXTERNAL_APP_KEY_UPDATE_AT_RISK] = {UI_WARN("older value"), UI_WARN("이전 값만")},
        [EXTERNAL_APP_KEY_LOST] = {UI_BAD("× lost"), UI_BAD("× 유실")},
        [EXTERNAL_APP_KEY_REVERTED] = {UI_BAD("× reverted"), UI_BAD("× 이전 값")},
        [EXTERNAL_APP_KEY_RESURRECTED] = {UI_BAD("× back"), UI_BAD("× 되살아남")},
        [EXTERNAL_APP_KEY_DELETE_AT_RISK] = {UI_WARN("not yet"), UI_WARN("저장 전")}};
    if (!view->serving->guessed && view->phase != SERVING_RECOVERED)
        return UI_HIDDEN;
    if (key->rewritten)
        return SAY(UI_BAD("× lost, rewritten"), UI_BAD("× 유실 후 다시 씀"));
    if (view->wiped &&
        (key->state == EXTERNAL_APP_KEY_AT_RISK || key->state == EXTERNAL_APP_KEY_DELETE_AT_RISK))
        return SAY(UI_BAD("no"), UI_BAD("저장 안 됨"));
    return states[key->state][view->language];
}

/* Returns the acknowledged value, followed by the value that has replaced it, if any. */
static const char *key_value(struct served_view *view, const struct external_app_key *key)
{
    struct world *world = model_world(view->model);
    char written[80] = "", current[80] = "";
    bool deleted =
        key->state == EXTERNAL_APP_KEY_RESURRECTED || key->state == EXTERNAL_APP_KEY_DELETE_AT_RISK;
    if (view->serving->hide_values)
        return "***";
    if (!deleted)
        store_write_value(&TEXT(written), world, key->write);
    const char *value = deleted ? SAY("deleted", "삭제") : sanitize_app_text(view, written);
    if (key->rewritten ||
        (key->state != EXTERNAL_APP_KEY_REVERTED && key->state != EXTERNAL_APP_KEY_RESURRECTED))
        return value;
    store_key_value(&TEXT(current), world, key->redis, key->key);
    return frame_context_print(&view->frame, "%s → %s", value, sanitize_app_text(view, current));
}

static void keys_draw(struct served_view *view, struct canvas *canvas, struct rect area)
{
    int total = (int)view->keys.count, selected = ui_min((int)view->model->row, total - 1);
    int count = total > area.rows && area.rows > 2 ? area.rows - 1 : ui_min(total, area.rows);
    int first = ui_max(0, ui_min(selected - count / 2, total - count));
    int end = area.column + area.columns - 1, value_at = area.column + area.columns * 3 / 8;
    for (int i = 0; i < count; i++) {
        const struct external_app_key *key = &view->keys.rows[first + i];
        char name[80] = "";
        int row = area.row + i;
        store_key_name(&TEXT(name), model_world(view->model), key->key);
        if (first + i == selected)
            ui_selection(canvas, (struct rect){row, area.column, 1, area.columns});
        int state_at = ui_right(canvas, row, end, STYLE_TEXT, key_state(view, key));
        ui_text_ellipsis(canvas, row, area.column + 2, value_at - 1, STYLE_CODE,
                         sanitize_app_text(view, name));
        ui_text_ellipsis(canvas, row, value_at, state_at - 1, STYLE_TEXT, key_value(view, key));
        canvas_spot(canvas, row, area.column, 1, area.columns, spot_row(first + i - selected));
    }
    if (count < area.rows)
        ui_hidden_rows(canvas, area.row + count, area.column + 2, first,
                       ui_max(total, (int)view->keys.counts.total) - first - count, view->language);
}

void served_lists_draw(struct served_view *view, struct canvas *canvas, struct rect area)
{
    if (area.rows < 2)
        return;
    int gap = canvas->large ? 6 : 2, columns = (area.columns - gap) / 2;
    int right = area.column + area.columns - columns;
    ui_heading(canvas, area.row, area.column, columns,
               SAY("Commands from your app", "앱이 보낸 명령"), SAY("newest first", "최신순"));
    ui_heading(canvas, area.row, right, columns, SAY("Acknowledged keys", "성공 응답을 받은 키"),
               view->phase == SERVING_RECOVERED ? SAY("current state", "현재 상태")
                                                : SAY("on disk?", "디스크 저장"));
    live_take_rows(&area, area.rows >= 7 && canvas->large ? 2 : 1);
    area.rows = ui_min(area.rows - (canvas->large && area.rows > 5), UI_TABLE_ROWS);
    if (view->phase == SERVING_WAITING)
        ui_text(canvas, area.row, area.column, 0, STYLE_MUTED,
                SAY("No commands yet", "아직 없습니다."));
    if (view->keys.count == 0)
        ui_text(canvas, area.row, right, 0, STYLE_MUTED, SAY("No keys", "키가 없습니다."));
    commands_draw(view, canvas, (struct rect){area.row, area.column, area.rows, columns});
    keys_draw(view, canvas, (struct rect){area.row, right, area.rows, columns});
}
