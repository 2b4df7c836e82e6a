/* Delivers the input of external apps to all variants of a session, whose histories record it. */
#include "lab/base/errors.h"
#include "lab/session/history/external_input_log.h"
#include "lab/session/session_state.h"
#include "sim/net/external_ports.h"
#include "sim/client/external_app.h"

static bool deliver_input_to_variants(struct session *session,
                                      const struct external_app_input *input)
{
    bool accepted = false, accepted_by_first = false;
    const struct history *history = session->variants[0].history;
    session->app.full = !history_room(history, input, session->variant_count);
    for (uint32_t i = 0; i < session->variant_count && !session->app.full; i++) {
        struct variant *variant = &session->variants[i];
        session->app.full =
            !history_input(variant->history, variant->world, input, false, &accepted);
        accepted_by_first = i == 0 ? accepted : accepted_by_first;
    }
    return accepted_by_first && !session->app.full;
}

/* --- Served ports and the date ---------------------------------------------------------------- */

static void remember_served_port(struct app *app, const struct external_app_input *input)
{
    uint32_t i = 0;
    while (i < app->port_count && app->ports[i].to != input->to)
        i++;
    if (i == PORTS_MAX)
        return;
    app->ports[i] = *input;
    app->port_count += i == app->port_count;
}

/* Sends the date and the served ports again, because the worlds may have been rewound to before
 * they were first sent. */
static void resend_ports_and_date(struct session *session)
{
    const struct app *app = &session->app;
    struct external_app_input date = {.kind = EXTERNAL_APP_DATE, .date_ms = app->date_ms};
    if (app->date_ms != 0)
        deliver_input_to_variants(session, &date);
    for (uint32_t i = 0; i < app->port_count; i++)
        deliver_input_to_variants(session, &app->ports[i]);
}

/* Restores the ports in each world so that the user still sees them. They are recorded only when
 * an app connects (resend_ports_and_date). */
void app_moved(struct session *session)
{
    const struct app *app = &session->app;
    session->app.connected = false;
    heard_moved(session);
    for (uint32_t i = 0; i < session->variant_count; i++)
        for (uint32_t k = 0; k < app->port_count; k++)
            external_ports_put(session->variants[i].world, app->ports[k].to,
                               (uint16_t)app->ports[k].port);
}

/* --- Connections ------------------------------------------------------------------------------ */

/* Closes the connections that are open in the worlds. They belong to another app, or to this app
 * before the session was rewound or switched. */
static void close_stale_connections(struct session *session)
{
    for (uint32_t i = 0; i < session->variant_count; i++) {
        struct variant *variant = &session->variants[i];
        struct external_app_input close_input = {.kind = EXTERNAL_APP_CLOSE_NOW};
        bool accepted;
        while ((close_input.number =
                    external_app_next_connection(variant->world, close_input.number)) != 0)
            history_input(variant->history, variant->world, &close_input, false, &accepted);
    }
}

static bool is_port_or_date_input(const struct external_app_input *input)
{
    return input->kind == EXTERNAL_APP_EXPOSE_PORT || input->kind == EXTERNAL_APP_DATE;
}

static bool on_app_connect(struct session *session, const struct external_app_input *input)
{
    struct error error;
    bool korean = session->options.language == LANGUAGE_KO, diverges = session->ahead != NULL;
    if (!branch_begin(session, NULL, &error))
        return false;
    if (diverges) {
        const char *to = component_at(session->variants[0].world, input->to)->name;
        TEXT_TEMPLATE(&TEXT(session->here.first),
                      korean ? "앱이 {0}에 연결" : "an app connects to {0}", to);
    }
    close_stale_connections(session);
    resend_ports_and_date(session);
    session->app.connected = session->own_way = true;
    heard_moved(session); /* A shared run's recorded input ends here. */
    return true;
}

bool session_input(struct session *session, const struct external_app_input *input)
{
    struct app *app = &session->app;
    if (!session->floor && session_build(session) == SESSION_FAILED)
        return false;
    if (session->fork_open && !session_set_floor(session))
        return false;
    if (is_port_or_date_input(input)) {
        if (input->kind == EXTERNAL_APP_EXPOSE_PORT)
            remember_served_port(app, input);
        else
            app->date_ms = input->date_ms;
        return session->ahead || deliver_input_to_variants(session, input);
    }
    if (!app->connected && (input->kind != EXTERNAL_APP_CONNECT || !on_app_connect(session, input)))
        return false;
    return deliver_input_to_variants(session, input);
}

bool session_input_full(const struct session *session, struct error *error)
{
    char limit[24];
    uint64_t bytes =
        session->options.tape_bytes ? session->options.tape_bytes : INPUT_LOG_BYTES_MAX;
    value_add_exact(&TEXT(limit), bytes, UNIT_SIZE, NULL);
    if (session->app.full)
        error_set(error, ERROR_TAPE_FULL, 0, limit);
    return session->app.full;
}

void session_set_served(struct session *session, bool served)
{
    session->app.served = served;
}

bool session_connected(const struct session *session)
{
    return session->app.connected;
}
