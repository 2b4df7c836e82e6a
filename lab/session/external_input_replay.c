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
    struct heard *heard = &session->heard[session->heard_count++];
    *heard = (struct heard){.tape.memory = &session->heard_memory};
    strcpy(heard->name, name);
    return heard;
}

void heard_close(struct session *session)
{
    while (session->heard_count > 0)
        input_log_clear(&session->heard[--session->heard_count].tape);
}

void heard_unforked(struct session *session)
{
    for (uint32_t i = session->heard_count; i-- > 0;) {
        struct heard *heard = &session->heard[i];
        if (heard->named)
            continue; /* Loaded from a file, which will fork again. */
        input_log_clear(&heard->tape);
        *heard = session->heard[--session->heard_count];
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
        replayed += input.repeated;
        *live_app_connected =
            *live_app_connected || (!input.repeated && input.input.kind == EXTERNAL_APP_OPENS);
    }
    return replayed;
}

static void place(const struct variant *variant, struct heard *heard)
{
    bool live_app_connected;
    uint64_t replayed = count_replayed_inputs(variant->history, &live_app_connected);
    uint64_t passed = input_log_before(&heard->tape, variant->world->now_ns);
    heard->reader = input_log_at(&heard->tape, replayed > passed ? replayed : passed);
    heard->comes = !live_app_connected && input_log_next(&heard->reader, &heard->next);
    heard->placed = true;
}

static struct heard *heard_next(struct session *session, uint32_t variant)
{
    struct heard *heard = heard_find(session, variant_label(session, (int32_t)variant));
    if (heard == NULL || session->variants[variant].history == NULL)
        return NULL;
    if (!heard->placed)
        place(&session->variants[variant], heard);
    return heard->comes ? heard : NULL;
}

bool shared_deed(struct session *session, uint32_t variant, struct shared_deed *deed)
{
    struct shared_action *action = session->action_count ? shared_next(session, variant) : NULL;
    struct heard *heard = session->heard_count ? heard_next(session, variant) : NULL;
    /* All variants of a fork are created before any of them receives input. */
    bool forks =
        action && session->forked && strcmp(command_word(&action->command, 0), "variant") == 0;
    if (action && heard && !forks && action->inputs >= heard->reader.number)
        action = NULL;
    if (action)
        *deed = (struct shared_deed){action, NULL, action->time_ns, action->events};
    else if (heard)
        *deed = (struct shared_deed){NULL, heard, heard->next.time_ns, heard->next.events};
    return action || heard;
}

static bool resolve_input_component(struct session *session, uint32_t variant,
                                    const struct heard *heard, struct external_app_input *input)
{
    struct error error;
    if (!heard->named || (input->kind != EXTERNAL_APP_OPENS && input->kind != EXTERNAL_APP_SERVES))
        return true;
    const struct heard_part *part = &session->heard_parts[input->to];
    const struct command place = {.line = part->line};
    input->to = component_find(session->variants[variant].world, part->name);
    if (input->to != 0)
        return true;
    error_set(&error, ERROR_NOTHING_NAMED, 0, part->name);
    session_fail(session, &place, &error);
    return false;
}

bool heard_repeat(struct session *session, uint32_t variant, struct heard *heard)
{
    struct variant *current = &session->variants[variant];
    struct external_app_input input = heard->next.input;
    struct error error;
    bool done;
    if (!resolve_input_component(session, variant, heard, &input))
        return false;
    if (!history_input(current->history, current->world, &input, true, &done)) {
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
    struct heard *before = heard_find(session, ""), *kept = heard_find(session, name);
    bool live_app_connected;
    if (kept == NULL)
        return;
    if (before == NULL) {
        kept->name[0] = '\0';
    } else {
        input_log_truncate(&before->tape,
                           count_replayed_inputs(session->base_history, &live_app_connected));
        if (!input_log_join(&before->tape, &kept->tape))
            abort(); /* Out of memory for the small array of segments. */
        input_log_clear(&kept->tape);
        *kept = session->heard[--session->heard_count];
    }
    heard_moved(session);
}
