/*
 * Reports what happens to the user's app, one line per event: it connected, is waiting for a
 * response, was disconnected or lost keys.
 */
#include <stdio.h>
#include <string.h>

#include "lab/tools/serve/serve_state.h"
#include "sim/ledger/ledger.h"
#include "sim/redis/store.h"

#define CHECK_INTERVAL_NS (100 * MS_NS)
#define RESPONSE_WAIT_NS  (1 * SECOND_NS)
/* Shorter gaps are not reported, because redis-cli connects and disconnects all the time. */
#define RECONNECT_GAP_NS (10 * SECOND_NS)
#define NAMED_KEYS_MAX   12u /* Further lost keys are counted but not listed by name. */
#define CHECKED_KEYS_MAX 1000u
#define SLOW_SPEED_PERCENT                                                                         \
    90u /* Below this percentage of real time, the simulation is reported as slow. */
#define LINE_BYTES 1000u

static void emit_app_event(struct serve *serve, const char *message)
{
    char line[LINE_BYTES + 32];
    struct text text = TEXT(line);
    clock_add(&text, session_now(serve->session), 1);
    text_printf(&text, "  %s", message);
    if (serve->options.news)
        serve->options.news(serve->options.user, line);
}

static void emit_app_event_template(struct serve *serve, const char *argument, const char *en,
                                    const char *ko)
{
    char line[LINE_BYTES];
    TEXT_TEMPLATE(&TEXT_CLEARED(line), tr(serve->options.language, en, ko), argument);
    emit_app_event(serve, line);
}

void app_events_report_input_full(struct serve *serve)
{
    char line[LINE_BYTES];
    struct error error;
    if (serve->reported.full || !session_input_full(serve->session, &error))
        return;
    serve->reported.full = true;
    error_add(&TEXT_CLEARED(line), &error, serve->options.language);
    emit_app_event(serve, line);
}

void app_events_report_port_taken(struct serve *serve, const struct serve_port *port)
{
    char number[8];
    text_add_u64(&TEXT(number), port->port);
    emit_app_event_template(
        serve, number,
        "Another program is using port {0}. The port reopens when that program exits.",
        "다른 프로그램이 {0}번 포트를 사용 중입니다. 그 프로그램이 종료되면 포트를 다시 엽니다.");
}

static uint64_t read_app_metric(const struct serve *serve, const char *metric)
{
    char name[NAME_BYTES + 32];
    struct value value = {0};
    snprintf(name, sizeof name, "%s.%s", component_at(served_world(serve), serve->app)->name,
             metric);
    return session_figure(serve->session, name, &value) ? (uint64_t)value.number : 0;
}

/* --- Lost keys -------------------------------------------------------------------------------- */

/* Returns true if the key is in `state` and its Redis server is up again. */
static bool key_is_reportable(const struct serve *serve, const struct external_app_key *key,
                              uint32_t state)
{
    return key->state == state && component_at(served_world(serve), key->redis)->up;
}

static bool report_keys_in_state(struct serve *serve, const struct external_app_key *keys,
                                 uint32_t count, uint32_t state, const char *en, const char *ko)
{
    char names[LINE_BYTES];
    struct text text = TEXT_CLEARED(names);
    uint32_t found = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (!key_is_reportable(serve, &keys[i], state))
            continue;
        if (found++ >= NAMED_KEYS_MAX)
            continue;
        text_add(&text, found > 1 ? ", " : "");
        size_t from = text.used;
        store_key_name(&text, served_world(serve), keys[i].key);
        language_clean(&text, from);
    }
    if (found > NAMED_KEYS_MAX)
        text_printf(&text, ", +%u", found - NAMED_KEYS_MAX);
    if (found > 0)
        emit_app_event_template(serve, names, en, ko);
    return found > 0;
}

/* Reports the keys lost in a restart. The loss is known only after Redis has loaded its files. */
static void check_lost_keys(struct serve *serve)
{
    static struct external_app_key keys[CHECKED_KEYS_MAX];
    uint64_t lost = ledger_acked_lost(served_world(serve), serve->app);
    uint64_t fault_ns = ledger_fault_ns(served_world(serve), serve->app);
    uint64_t now_ns = session_now(serve->session);
    /* The count alone is not enough: an app that rewrites a lost key immediately removes it
     * from that count. */
    bool has_unreported_fault = fault_ns != 0 && fault_ns >= serve->reported.lost_ns &&
                                now_ns >= serve->reported.keys_checked_ns + SECOND_NS;
    if (lost <= serve->reported.lost && !has_unreported_fault) {
        serve->reported.lost = lost;
        return;
    }
    serve->reported.keys_checked_ns = now_ns;
    const struct external_app_key_counts counts = external_app_keys_since(
        served_world(serve), serve->app, serve->reported.lost_ns, keys, CHECKED_KEYS_MAX);
    uint32_t count = counts.lost + counts.resurrected; /* These keys come first in `keys`. */
    count = count < CHECKED_KEYS_MAX ? count : CHECKED_KEYS_MAX;
    bool has_lost = report_keys_in_state(serve, keys, count, EXTERNAL_APP_KEY_LOST,
                                         "Acknowledged keys were lost: {0}",
                                         "성공 응답을 받은 키가 유실됐습니다: {0}");
    bool has_reverted = report_keys_in_state(serve, keys, count, EXTERNAL_APP_KEY_REVERTED,
                                             "Acknowledged keys reverted to an older value: {0}",
                                             "성공 응답을 받은 키가 이전 값으로 돌아갔습니다: {0}");
    bool has_reappeared =
        report_keys_in_state(serve, keys, count, EXTERNAL_APP_KEY_RESURRECTED,
                             "Deleted keys reappeared: {0}", "삭제한 키가 되살아났습니다: {0}");
    if (!has_lost && !has_reverted && !has_reappeared)
        return;
    serve->reported.lost = lost;
    serve->reported.lost_ns = session_now(serve->session);
}

/* --- Connections ------------------------------------------------------------------------------ */

static void check_app_connections(struct serve *serve)
{
    char number[24] = "";
    struct text text = TEXT(number);
    uint64_t connections = read_app_metric(serve, "connections"),
             resets = read_app_metric(serve, "broken");
    uint64_t now_ns = session_now(serve->session);
    const char *program = external_app_program(served_world(serve), serve->app);
    if (connections > 0) {
        if (serve->reported.connected_ns == 0 ||
            now_ns > serve->reported.connected_ns + RECONNECT_GAP_NS)
            emit_app_event_template(serve, NULL, "An app connected.", "앱이 접속했습니다.");
        serve->reported.connected_ns = now_ns;
    }
    if (strcmp(program, serve->reported.program) != 0) {
        snprintf(serve->reported.program, sizeof serve->reported.program, "%s", program);
        emit_app_event_template(serve, program, "The app identifies itself as {0}.",
                                "앱이 설정한 클라이언트 이름: {0}");
    }
    if (resets > serve->reported.resets) {
        text_add_u64(&text, resets - serve->reported.resets);
        emit_app_event_template(serve, number, "Connections reset: {0}",
                                "커넥션 {0}개가 리셋됐습니다.");
    }
    serve->reported.resets = resets;
}

static void check_response_wait(struct serve *serve)
{
    char time[24] = "";
    struct text text = TEXT(time);
    uint64_t waiting_ns = read_app_metric(serve, "no_answer");
    uint64_t since_ns = session_now(serve->session) - waiting_ns;
    if (waiting_ns > RESPONSE_WAIT_NS && serve->reported.wait_start_ns == 0) {
        clock_add(&text, since_ns, 1);
        emit_app_event_template(serve, time, "The app has been waiting for a response since {0}.",
                                "앱이 {0}부터 응답을 받지 못하고 있습니다.");
        serve->reported.wait_start_ns = since_ns;
    } else if (waiting_ns < RESPONSE_WAIT_NS) {
        serve->reported.wait_start_ns = 0;
    }
}

static void check_simulation_speed(struct serve *serve)
{
    char number[24] = "";
    struct text text = TEXT(number);
    uint32_t speed = serve_speed(serve);
    if (speed < SLOW_SPEED_PERCENT && !serve->reported.slow) {
        text_add_fixed(&text, speed / 10, 1);
        emit_app_event_template(
            serve, number,
            "This computer cannot keep up, so the simulation runs at {0}x real time.",
            "컴퓨터 성능이 부족해 시뮬레이션이 {0}배속으로 진행됩니다.");
    }
    serve->reported.slow = speed < SLOW_SPEED_PERCENT;
}

/* Returns true if the half-open connections have changed. A keepalive timer that is merely
 * counting down is not a change. */
static bool half_open_changed(struct serve *serve)
{
    const struct serve_half_open *previous = &serve->reported.half_open,
                                 *current = &serve->half_open;
    uint64_t timer_ns = serve->half_open_checked_ns + current->timer_ns;
    bool changed = previous->subscribers != current->subscribers ||
                   previous->blocked != current->blocked ||
                   previous->keepalive_on != current->keepalive_on ||
                   (current->keepalive_on > 0 && timer_ns > serve->reported.timer_ns + SECOND_NS);
    if (previous->subscribers + previous->blocked > 0 &&
        current->subscribers + current->blocked == 0)
        emit_app_event(serve, tr(serve->options.language, "No half-open connections remain.",
                                 "half-open 커넥션이 모두 정리됐습니다."));
    serve->reported.half_open = *current;
    serve->reported.timer_ns = changed ? timer_ns : serve->reported.timer_ns;
    return changed;
}

static void check_app_notes(struct serve *serve)
{
    for (enum serve_note note = 0; note < SERVE_NOTES; note++) {
        char message[SERVE_NOTE_BYTES] = "";
        serve_append_note(&TEXT(message), note, served_world(serve), &serve->half_open,
                          serve->options.language);
        bool changed = note == NOTE_HALF_OPEN ? half_open_changed(serve)
                                              : strcmp(message, serve->reported.notes[note]) != 0;
        if (changed && message[0])
            emit_app_event(serve, message);
        memcpy(serve->reported.notes[note], message, sizeof message);
    }
}

void app_events_check(struct serve *serve)
{
    uint64_t now_ns = session_now(serve->session);
    if (now_ns < serve->reported.checked_ns)
        serve->reported =
            (struct reported){.lost = ledger_acked_lost(served_world(serve), serve->app),
                              .resets = read_app_metric(serve, "broken"),
                              .lost_ns = now_ns};
    else if (now_ns < serve->reported.checked_ns + CHECK_INTERVAL_NS)
        return;
    serve->reported.checked_ns = now_ns;
    if (!component_is_process(served_world(serve), serve->app))
        return;
    check_app_connections(serve);
    check_response_wait(serve);
    check_lost_keys(serve);
    if (!serve->options.shows_notes)
        check_app_notes(serve);
    check_simulation_speed(serve);
}
