/* Compares built worlds with their system. See departures.h. */
#include "lab/session/departures.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/session/language/script_fields.h"
#include "lab/session/language/script_system.h"
#include "lab/session/session_state.h"
#include "sim/engine/ascii.h"
#include "sim/engine/schedule.h"

#define DEPARTURE_BYTES 256

/* What a world has for the subject of a `changed` line. */
struct observation {
    bool is_known; /* It is false for a setting of a component that the world lacks. */
    bool matches;  /* The line's wording applies to this value. */
    enum unit unit;
    uint64_t number;
    char exact[DEPARTURE_BYTES];
};

struct departure {
    char subject[DEPARTURE_BYTES];
    char wording[LANGUAGES][DEPARTURE_BYTES];
    struct observation usual, found;
    bool is_hidden;
};

struct departures {
    struct departure *items;
    size_t count;
};

/* --- Reading the worlds ----------------------------------------------------------------------- */

static bool observe_subject(struct observation *to, const struct world *world, const char *subject,
                            struct error *error)
{
    char copy[DEPARTURE_BYTES] = "", *value = copy;
    *to = (struct observation){.unit = UNIT_TEXT};
    if (subject[0] == '+' || subject[0] == '-') {
        to->is_known = true;
        to->matches = (component_find(world, subject + 1) != 0) == (subject[0] == '+');
        text_add(&TEXT(to->exact), to->matches ? subject + 1 : "");
        return true;
    }
    text_add(&TEXT(copy), subject);
    const char *owner = strsep(&value, "."), *key = strsep(&value, "=");
    if (!key)
        return error_set(error, ERROR_EXTRA_WORD, 1, subject, DEPARTURES_USAGE);
    uint32_t id = component_find(world, owner);
    /* A link exists only once it is used or changed, and has the network's settings until then. */
    if (!id && strchr(owner, '~'))
        id = world->network;
    if (!id)
        return true;
    const struct kind *kind = component_kind(world, id);
    const int index = parameter_find(kind, key);
    if (index < 0)
        return error_set(error, ERROR_NO_SUCH_PARAMETER, 1, key, kind->name);
    const struct parameter *row = &kind->parameters[index];
    uint64_t wanted = to->number = parameter_get(world, id, (unsigned)index);
    parameter_add(&TEXT(to->exact), world, row, to->number);
    if (value && row->unit != UNIT_TEXT &&
        !value_parse(value, row->unit, row->named, &wanted, error))
        return false;
    to->is_known = true;
    to->matches = wanted == to->number;
    if (value && row->unit == UNIT_TEXT)
        to->matches = strcmp(value, to->exact) == 0;
    if (ascii_is_digit(to->exact[0]) && !parameter_is_list(to->number))
        to->unit = row->unit;
    return true;
}

bool departures_check_line(struct session *session, struct call *call)
{
    const struct command *line = call->command;
    const uint16_t count = command_value_of(line, "ko") ? 4 : 3;
    if (line->count != count || !line->words[2].quoted)
        return error_set(call->error, ERROR_EXPLORE_LABEL, 2, DEPARTURES_USAGE);
    return observe_subject(&(struct observation){0}, session_variant(session, 0)->world,
                           command_word(line, 1), call->error);
}

static void read_departure(struct departures *departures, const struct command *line,
                           const struct world *world)
{
    struct departure item = {0};
    const char *korean = command_value_of(line, "ko");
    text_add(&TEXT(item.subject), command_word(line, 1));
    text_add(&TEXT(item.wording[LANGUAGE_EN]), command_word(line, 2));
    text_add(&TEXT(item.wording[LANGUAGE_KO]), korean ? korean : command_word(line, 2));
    observe_subject(&item.usual, world, item.subject, &(struct error){0});
    departures->items = xrealloc(departures->items, (departures->count + 1) * sizeof item);
    departures->items[departures->count++] = item;
}

struct departures *departures_open(const char *script)
{
    char name[NAME_BYTES];
    char *source = script_system_get_name(script, name) ? script_system_read_file(name) : NULL;
    if (!source)
        return NULL;
    struct departures *departures = NULL;
    struct script_line line;
    struct session *session =
        session_open(source, strlen(source), &(struct session_options){0}, &(struct error){0});
    if (session && session_build(session) != SESSION_FAILED)
        departures = xcalloc(1, sizeof *departures);
    for (struct script_cursor cursor = {.rest = source}; departures && script_next(&cursor, &line);)
        if (script_line_is(&line, "changed"))
            read_departure(departures, &line.whole, session_variant(session, 0)->world);
    session_close(session);
    free(source);
    return departures;
}

static void apply_scheduled_settings(struct world *world, uint64_t until_ns)
{
    const uint32_t count = world->schedule.count;
    for (uint64_t due_ns = 0, next_ns; due_ns <= until_ns && due_ns != TIME_NEVER;
         due_ns = next_ns) {
        next_ns = TIME_NEVER;
        for (uint32_t i = 0; i < count; i++) {
            struct command command;
            char ignored[1];
            uint64_t time_ns = 0;
            const struct command_packed *packed = world_scheduled_at(world, i, &time_ns);
            if (!packed || strcmp(command_packed_word(packed, 0), "set") != 0)
                continue;
            if (time_ns > due_ns && time_ns < next_ns)
                next_ns = time_ns;
            if (time_ns != due_ns)
                continue;
            command_unpack(&command, packed);
            world_command(world, &command, &TEXT(ignored), &(struct error){0});
        }
    }
}

void departures_add_cases(struct departures *departures, struct session *session, uint64_t until_ns)
{
    for (uint32_t variant = 0; variant < session_variants(session); variant++) {
        struct world *world = session_variant(session, variant)->world;
        apply_scheduled_settings(world, until_ns);
        for (size_t i = 0; i < departures->count; i++) {
            struct departure *item = &departures->items[i];
            struct observation found;
            observe_subject(&found, world, item->subject, &(struct error){0});
            if (!item->found.is_known)
                item->found = found;
            item->is_hidden |= found.is_known && strcmp(found.exact, item->found.exact) != 0;
        }
    }
}

void departures_hide(struct departures *departures, const char *setting)
{
    const size_t bytes = strcspn(setting, "=");
    for (size_t i = 0; i < departures->count; i++) {
        struct departure *item = &departures->items[i];
        item->is_hidden |=
            strcspn(item->subject, "=") == bytes && memcmp(item->subject, setting, bytes) == 0;
    }
}

/* --- Writing the line ------------------------------------------------------------------------- */

static void append_observed_value(struct text *to, const struct observation *found, uint64_t factor,
                                  enum language language)
{
    const uint64_t number = found->number * factor * (found->unit == UNIT_MS ? MS_NS : 1);
    const enum unit unit = found->unit;
    const struct quantity quantity = {.number = (double)number,
                                      .bytes = unit_family(unit) == UNIT_SIZE,
                                      .time = unit == UNIT_DURATION || unit == UNIT_MS ||
                                              unit == UNIT_SECONDS};
    if (unit == UNIT_RATE && number % RATE_ONE)
        text_add_decimal(to, (int64_t)(number * 1000 / RATE_ONE), 3);
    else if (unit == UNIT_RATE)
        text_add_grouped(to, number / RATE_ONE);
    else if (unit == UNIT_COUNT || quantity.bytes || quantity.time)
        quantity_append_readable(to, quantity, language);
    else
        text_add(to, found->exact);
}

static void append_departure(struct text *to, const struct departure *item, enum language language)
{
    for (const char *at = item->wording[language]; *at; at++) {
        const bool is_doubled = strncmp(at, "{x2}", strlen("{x2}")) == 0;
        if (is_doubled || strncmp(at, "{}", strlen("{}")) == 0) {
            append_observed_value(to, &item->found, 1 + is_doubled, language);
            at += strcspn(at, "}");
        } else {
            text_add_char(to, *at);
        }
    }
}

/* Of several lines about one setting, only the first that matches is kept. */
static void keep_stated_departures(struct departures *departures)
{
    size_t count = 0;
    for (size_t i = 0; i < departures->count; i++) {
        const struct departure item = departures->items[i];
        if (item.is_hidden || !item.found.matches ||
            strcmp(item.found.exact, item.usual.exact) == 0)
            continue;
        departures_hide(departures, item.subject);
        if (item.wording[LANGUAGE_EN][0])
            departures->items[count++] = item;
    }
    departures->count = count;
}

void departures_finish(struct departures *departures, char *lines[LANGUAGES])
{
    struct departures stated = departures ? *departures : (struct departures){0};
    keep_stated_departures(&stated);
    for (enum language language = 0; language < LANGUAGES; language++) {
        char line[4 * DEPARTURE_BYTES] = "";
        struct text text = TEXT(line);
        for (size_t i = 0; i < stated.count; i++) {
            text_add(&text, i ? ", " : tr(language, "Changed: ", "바뀐 조건: "));
            if (i && i + 1 == stated.count && language == LANGUAGE_EN)
                text_add(&text, "and ");
            append_departure(&text, &stated.items[i], language);
        }
        lines[language] = xstrdup(line);
    }
    free(stated.items);
    free(departures);
}
