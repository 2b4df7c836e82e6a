/* What verbs need of their words, with errors that name the nearest. */
#include "sim/engine/need.h"

#include <string.h>

static bool means(const char *word, const char *name)
{
    static const char *const rows[][2] = {
#define SYNONYM(word, name) {word, name},
#include "sim/engine/synonyms.def"
#undef SYNONYM
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (strcmp(rows[i][0], word) == 0 && strcmp(rows[i][1], name) == 0)
            return true;
    return false;
}

/* What a wrong letter costs; a part of the name that was left out costs less. */
enum { COST_LETTER = 2, COST_FAR = 99 };

/* Names are short: with two letters wrong, and the first one of them, it is another word. */
static unsigned cost_of_letters(const char *word, const char *candidate)
{
    unsigned most = (unsigned)(strlen(word) + 2) / 3;
    unsigned letters = text_distance(word, candidate, most);
    bool far = letters > most || (letters > 1 && word[0] != candidate[0]);
    return far ? COST_FAR : letters * COST_LETTER;
}

/* The word is the name's beginning: `append` for appendonly, `web` for web-1. */
static unsigned cost_of_beginning(const char *word, const char *candidate)
{
    size_t bytes = strlen(word);
    if (bytes < 3 || strncmp(word, candidate, bytes) != 0)
        return COST_FAR;
    unsigned rest = (unsigned)strlen(candidate + bytes) * COST_LETTER;
    return rest < COST_LETTER + 1 ? rest : COST_LETTER + 1;
}

/* The word is the name's first part but for a letter: `latncy` for latency_p99. */
static unsigned cost_of_part(const char *word, const char *candidate)
{
    char part[NAME_BYTES];
    size_t bytes = strcspn(candidate, "-_");
    if (strlen(word) < 4 || !candidate[bytes])
        return COST_FAR;
    text_add_bytes(&TEXT(part), candidate, bytes);
    return text_distance(word, part, 1) > 1 ? COST_FAR : 2 * COST_LETTER + 1;
}

/* The word is the name without its first part, as `time_wait` is for tcp_time_wait. */
static unsigned cost_of_ending(const char *word, const char *candidate)
{
    const char *separator = strpbrk(candidate, "-_");
    return separator && strlen(word) >= 4 && strcmp(word, separator + 1) == 0 ? 2 * COST_LETTER + 1
                                                                              : COST_FAR;
}

void nearest_try(const char *word, const char *candidate, const char **best, unsigned *distance)
{
    unsigned cost = means(word, candidate) ? 0 : cost_of_letters(word, candidate);
    unsigned beginning = cost_of_beginning(word, candidate), part = cost_of_part(word, candidate);
    cost = beginning < cost ? beginning : cost;
    cost = part < cost ? part : cost;
    cost = cost < COST_FAR ? cost : cost_of_ending(word, candidate);
    if (cost < COST_FAR && cost < *distance) {
        *distance = cost;
        *best = candidate;
    }
}

const char *nearest(const char *word, const char *const *words)
{
    const char *best = NULL;
    unsigned distance = 99;
    for (; *words; words++)
        nearest_try(word, *words, &best, &distance);
    return best;
}

bool need_parameter(const struct kind *kind, const char *name, unsigned word, struct error *error)
{
    const char *best = NULL;
    unsigned distance = 99;
    for (unsigned i = 0; i < kind->parameter_count; i++)
        nearest_try(name, kind->parameters[i].name, &best, &distance);
    if (!kind->parameter_count)
        return error_set(error, ERROR_NO_PARAMETERS, (uint16_t)word, kind->name);
    return error_set(error, best ? ERROR_UNKNOWN_PARAMETER : ERROR_NO_SUCH_PARAMETER,
                     (uint16_t)word, name, kind->name, best);
}

const char *nearest_part(const struct world *world, const char *word, enum kind_id kind)
{
    const char *best = NULL;
    unsigned distance = COST_FAR;
    for (uint32_t id = component_next(world, 0, kind); id; id = component_next(world, id, kind)) {
        const char *name = component_at(world, id)->name;
        if (id == world->self || id == world->network)
            continue;
        nearest_try(word, name, &best, &distance);
        if (distance > 0 && means(word, component_kind(world, id)->name)) {
            distance = 0; /* `redis` is the store, whatever it is called */
            best = name;
        }
    }
    return best;
}

static bool no_name(struct world *world, const char *name, enum kind_id kind, unsigned word,
                    struct error *error)
{
    const char *best = nearest_part(world, name, kind);
    bool machine = kind == KIND_MACHINE;
    const struct error_code *found = machine ? ERROR_UNKNOWN_MACHINE : ERROR_UNKNOWN_NAME;
    const struct error_code *none = machine ? ERROR_NO_MACHINE : ERROR_NOTHING_NAMED;
    return error_set(error, best ? found : none, (uint16_t)word, name, best);
}

uint32_t need_component(struct world *world, const struct command *command, unsigned word,
                        struct error *error)
{
    const char *name = command_word(command, word);
    uint32_t id = component_find(world, name);
    if (!id)
        no_name(world, name, KIND_NONE, word, error);
    return id;
}

uint32_t need_machine(struct world *world, const struct command *command, unsigned word,
                      struct error *error)
{
    const char *name = command_word(command, word);
    uint32_t id = component_find(world, name);
    if (!id) {
        no_name(world, name, KIND_MACHINE, word, error);
        return 0;
    }
    uint32_t machine = component_at(world, id)->machine;
    if (!machine)
        error_set(error, ERROR_NOT_A_MACHINE, (uint16_t)word, name,
                  component_kind(world, id)->name);
    return machine;
}

uint32_t need_process(struct world *world, const struct command *command, unsigned word,
                      struct error *error)
{
    uint32_t id = need_component(world, command, word, error);
    if (id && component_at(world, id)->kind == KIND_MACHINE) {
        error_set(error, ERROR_IS_A_MACHINE, (uint16_t)word, command_word(command, word));
        return 0;
    }
    if (id && !component_kind(world, id)->process) {
        error_set(error, ERROR_NO_PROCESS, (uint16_t)word, command_word(command, word));
        return 0;
    }
    return id;
}

bool need_value(const struct command *command, unsigned word, enum unit unit, const char *named,
                uint64_t *number, struct error *error)
{
    if (value_parse(command_word(command, word), unit, named, number, error))
        return true;
    error->word = (uint16_t)word;
    return false;
}

bool need_count(const struct command *command, unsigned least, unsigned most, const char *usage,
                struct error *error)
{
    if (command->count < least)
        return error_set(error, ERROR_MISSING_WORD, (uint16_t)(command->count - 1),
                         command_word(command, command->count - 1u), usage);
    if (command->count > most)
        return error_set(error, ERROR_EXTRA_WORD, (uint16_t)most, command_word(command, most),
                         usage);
    return true;
}

bool need_room(const struct world *world, struct error *error)
{
    static const char *const what[SLAB_COUNT + 1] = {
        [SLAB_EVENT] = "events that wait", [SLAB_CONNECTION] = "open connections",
        [SLAB_MESSAGE] = "messages sent",  [SLAB_REQUEST] = "requests under way",
        [SLAB_WORK] = "work for a CPU",    [SLAB_FILE] = "files on disks",
        [SLAB_COMPONENT] = "components",   [SLAB_COUNT] = "data of all parts"};
    const struct region *region = &world->region;
    char most[32];
    struct text text = TEXT(most);
    uint32_t of = region->full_of;
    if (of == REGION_OUT_OF_PAGES)
        return error_set(error, ERROR_PAGE_MEMORY, 0, NULL);
    text_clear(&text);
    if (of < SLAB_COUNT)
        text_add_grouped(&text, region->slabs[of].limit);
    else
        text_add_grouped(&text, (region->bytes - region->arena_offset) >> 20);
    return error_set(error, ERROR_NO_MEMORY, 0, most, what[of]);
}
