/*
 * Peaks: which gauges a script asks the largest value of, counted from the start on; and which
 * counters it asks how much they grew since the last mark.
 */
#include "lab/session/session_state.h"

#include <string.h>

static bool ends_with(const char *word, const char *end)
{
    size_t bytes = strlen(word), of_end = strlen(end);
    return bytes > of_end && strcmp(word + bytes - of_end, end) == 0;
}

static struct peak_word *peak_word(struct session *session, const char *name)
{
    for (uint32_t i = 0; i < session->peak_count; i++)
        if (strcmp(session->peaks[i].name, name) == 0)
            return &session->peaks[i];
    return NULL;
}

static struct peak_word *peak_add(struct session *session, const char *name)
{
    struct peak_word *peak = peak_word(session, name);
    if (peak)
        return peak;
    session->peaks = array_grow(session->peaks, session->peak_count, &session->peak_limit,
                                sizeof *session->peaks);
    peak = &session->peaks[session->peak_count++];
    *peak = (struct peak_word){0};
    text_add(&TEXT(peak->name), name);
    return peak;
}

void peaks_scan(struct session *session, const struct command *command)
{
    for (unsigned i = 0; i < command->count; i++) {
        const char *word = command_word(command, i);
        size_t before = strcspn(word, ":.");
        if (strlen(word) < sizeof session->peaks->name &&
            (ends_with(word, ".peak") || ends_with(word, ".since")))
            peak_add(session, word[before] == ':' ? word + before + 1 : word);
    }
}

static bool peak_in(struct world *world, const char *name)
{
    struct metric_ref metric;
    struct error error;
    char owner[NAME_BYTES];
    text_add_bytes(&TEXT_CLEARED(owner), name, strcspn(name, "."));
    /* This runs after every command, and the error would search all names for a suggestion. */
    if (!strchr(owner, '~') && component_find(world, owner) == 0)
        return false;
    return world_metric(world, name, &metric, &error) && world_watch_peak(world, metric);
}

/* What may not exist yet is asked again after the next command. */
void peaks_register(struct session *session)
{
    for (uint32_t p = 0; p < session->peak_count; p++) {
        struct peak_word *peak = &session->peaks[p];
        if (peak->known)
            continue;
        peak->known = true;
        for (uint32_t i = 0; i < session->variant_count; i++)
            if (!peak_in(session->variants[i].world, peak->name))
                peak->known = false;
        if (session->fork_open)
            peak->known = peak_in(session->base, peak->name) && peak->known;
    }
}

static void peak_from_start(void *user, struct world *world)
{
    peak_in(world, user);
}

void peaks_ask(struct session *session, const char *name)
{
    char copy[sizeof session->peaks->name];
    struct peak_word *peak = peak_word(session, name);
    if (peak && peak->known)
        return;
    text_add(&TEXT(copy), name);
    peak = peak_add(session, copy);
    peak->known = true;
    peak->forked = session->base != NULL;
    for (uint32_t i = 0; i < session->variant_count; i++) {
        struct variant *variant = &session->variants[i];
        if (variant->history)
            history_amend(variant->history, variant->world, peak_from_start, copy);
        /* The replay has forgotten the peaks of components that were added after the start. */
        for (uint32_t p = 0; p < session->peak_count; p++)
            peak_in(variant->world, session->peaks[p].name);
    }
}

void peaks_again(struct session *session)
{
    struct variant *variant = &session->variants[0];
    for (uint32_t i = 0; i < session->peak_count; i++) {
        struct peak_word *peak = &session->peaks[i];
        if (peak->forked && variant->history)
            history_amend(variant->history, variant->world, peak_from_start, peak->name);
        peak->forked = false;
    }
    peaks_register(session);
}

const char *session_peak_name(const struct session *session, uint32_t i)
{
    return i < session->peak_count ? session->peaks[i].name : NULL;
}
