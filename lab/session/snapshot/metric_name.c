/* The parser of metric names. */
#include "lab/session/snapshot/metric_name.h"

#include <string.h>

#include "sim/ids.h"

static void take_declared_meaning(struct metric_name *to)
{
    bool found = false;
    for (unsigned kind = KIND_WORLD; kind < KIND_COUNT; kind++) {
        int index = metric_find(catalog[kind], to->name);
        if (index < 0)
            continue;
        const struct metric *row = &catalog[kind]->metrics[index];
        to->sense = !found || to->sense == row->sense ? row->sense : SENSE_NEUTRAL;
        /* A name does not tell its kind, so the wider range of any kind applies. */
        const unsigned range = (to->flags | row->flags) & METRIC_ABOVE_100;
        to->flags = (found ? to->flags & row->flags : row->flags) | range;
        found = true;
    }
}

bool metric_name_split(struct metric_name *to, const char *text)
{
    size_t prefix = strcspn(text, ":.");
    *to = (struct metric_name){0};
    if (text[prefix] == ':') {
        text_add_bytes(&TEXT(to->variants), text, prefix);
        text += prefix + 1;
    }
    text_add(&TEXT(to->path), text);
    const char *dot = strchr(text, '.');
    if (!dot)
        return false;
    text_add_bytes(&TEXT(to->owner), text, (size_t)(dot - text));
    size_t length = strcspn(dot + 1, ".");
    if (!metric_form_parse(dot + 1 + length, &to->form))
        return false;
    text_add_bytes(&TEXT(to->name), dot + 1, length);
    to->scope = strcmp(to->owner, "spof") == 0    ? OWNER_SEARCH
                : strcmp(to->owner, "world") == 0 ? OWNER_WORLD
                                                  : OWNER_COMPONENT;
    return true;
}

bool metric_name_parse(struct metric_name *to, const char *text)
{
    if (!metric_name_split(to, text))
        return false;
    take_declared_meaning(to);
    return true;
}

struct metric_name metric_name_of(const char *text)
{
    struct metric_name name;
    metric_name_parse(&name, text);
    return name;
}

bool metric_name_applies_to(const struct metric_name *name, const char *variant)
{
    for (const char *next = name->variants; *next; next += *next == ',') {
        size_t length = strcspn(next, ",");
        if (length == strlen(variant) && memcmp(next, variant, length) == 0)
            return true;
        next += length;
    }
    return !name->variants[0];
}

unsigned metric_name_variant_count(const struct metric_name *name)
{
    unsigned count = name->variants[0] != 0;
    for (const char *at = name->variants; *at; at++)
        count += *at == ',';
    return count;
}

void metric_name_append(struct text *to, const struct metric_name *name)
{
    text_printf(to, "%s%s%s", name->variants, name->variants[0] ? ":" : "", name->path);
}
