/*
 * Replays the recorded input of an external app. Each variant receives each input at its original
 * position in the run, until a live app connects.
 */
#include "lab/session/session_state.h"

#include <stdlib.h>
#include <string.h>

struct heard *heard_find(struct session *session, const char *name)
{
    for (uint32_t i = 0; i < session->heard_count; i++)
        if (strcmp(session->heard[i].name, name) == 0)
            return &session->heard[i];
    return NULL;
}

struct heard *heard_new(struct session *session, const char *name)
{
    if (session->heard_count == HEARD_MAX)
        return NULL;
    struct heard *recording = &session->heard[session->heard_count++];
    *recording = (struct heard){.tape.memory = &session->heard_memory};
    strcpy(recording->name, name);
    return recording;
}

void heard_close(struct session *session)
{
    while (session->heard_count > 0)
        input_log_clear(&session->heard[--session->heard_count].tape);
}

void heard_unforked(struct session *session)
{
    for (uint32_t i = session->heard_count; i-- > 0;) {
        struct heard *recording = &session->heard[i];
        if (recording->named)
            continue; /* Loaded from a file, which will fork again. */
        input_log_clear(&recording->tape);
        *recording = session->heard[--session->heard_count];
    }
    heard_moved(session);
}

void heard_moved(struct session *session)
{
    for (uint32_t i = 0; i < session->heard_count; i++)
        session->heard[i].placed = false;
}

uint64_t heard_inputs(const struct session *session, uint32_t variant)
{
    const struct history *history = session->variants[variant].history;
    uint64_t inputs = 0;
    if (history != NULL)
        history_tape(history, &inputs);
    return inputs;
}

/* Returns how many recorded inputs the variant has replayed. Sets *live_app_connected if a live
 * app has connected. */
static uint64_t count_replayed_inputs(const struct history *history, bool *live_app_connected)
{
    uint64_t inputs, replayed = 0;
    struct input_log_reader reader = input_log_at(history_tape(history, &inputs), 0);
    struct input_log_input input;
    *live_app_connected = false;
    while (reader.number < inputs && input_log_next(&reader, &input)) {
        replayed += input.is_replayed;
        *live_app_connected =
            *live_app_connected || (!input.is_replayed && input.input.kind == EXTERNAL_APP_CONNECT);
    }
    return replayed;
}

static void seek_recording(const struct variant *variant, struct heard *recording)
{
    bool live_app_connected;
    uint64_t replayed = count_replayed_inputs(variant->history, &live_app_connected);
    uint64_t elapsed = input_log_before(&recording->tape, variant->world->now_ns);
    recording->reader = input_log_at(&recording->tape, replayed > elapsed ? replayed : elapsed);
    recording->comes = !live_app_connected && input_log_next(&recording->reader, &recording->next);
    recording->placed = true;
}

static struct heard *next_recording(struct session *session, uint32_t variant)
{
    struct heard *recording = heard_find(session, variant_label(session, (int32_t)variant));
    if (recording == NULL || session->variants[variant].history == NULL)
        return NULL;
    if (!recording->placed)
        seek_recording(&session->variants[variant], recording);
    return recording->comes ? recording : NULL;
}

bool shared_deed(struct session *session, uint32_t variant, struct shared_deed *deed)
{
    struct shared_action *action = session->action_count ? shared_next(session, variant) : NULL;
    struct heard *recording = session->heard_count ? next_recording(session, variant) : NULL;
    /* All variants of a fork are created before any of them receives input. */
    bool forks = action && session->forked && command_word_is(&action->command, 0, "variant");
    if (action && recording && !forks && action->inputs >= recording->reader.number)
        action = NULL;
    if (action)
        *deed = (struct shared_deed){action, NULL, action->time_ns, action->events};
    else if (recording)
        *deed =
            (struct shared_deed){NULL, recording, recording->next.time_ns, recording->next.events};
    return action || recording;
}

static bool resolve_input_component(struct session *session, uint32_t variant,
                                    const struct heard *recording, struct external_app_input *input)
{
    struct error error;
    if (!recording->named ||
        (input->kind != EXTERNAL_APP_CONNECT && input->kind != EXTERNAL_APP_EXPOSE_PORT))
        return true;
    const struct heard_part *component = &session->heard_parts[input->to];
    const struct command location = {.line = component->line};
    input->to = component_find(session->variants[variant].world, component->name);
    if (input->to != 0)
        return true;
    error_set(&error, ERROR_NOTHING_NAMED, 0, component->name);
    session_fail(session, &location, &error);
    return false;
}

bool heard_repeat(struct session *session, uint32_t variant, struct heard *heard)
{
    struct variant *current = &session->variants[variant];
    struct external_app_input input = heard->next.input;
    struct error error;
    bool accepted;
    if (!resolve_input_component(session, variant, heard, &input))
        return false;
    if (!history_input(current->history, current->world, &input, true, &accepted)) {
        session->app.full = true;
        session_input_full(session, &error);
        session_fail(session, &(struct command){0}, &error);
        return false;
    }
    heard->comes = input_log_next(&heard->reader, &heard->next);
    return true;
}

void heard_kept(struct session *session, const char *name)
{
    struct heard *unforked = heard_find(session, ""), *kept = heard_find(session, name);
    bool live_app_connected;
    if (kept == NULL)
        return;
    if (unforked == NULL) {
        kept->name[0] = '\0';
    } else {
        input_log_truncate(&unforked->tape,
                           count_replayed_inputs(session->base_history, &live_app_connected));
        if (!input_log_join(&unforked->tape, &kept->tape))
            abort(); /* Out of memory for the small array of segments. */
        input_log_clear(&kept->tape);
        *kept = session->heard[--session->heard_count];
    }
    heard_moved(session);
}
