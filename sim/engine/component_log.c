/* Keeps each component's log in a ring buffer of lines, and folds repeated lines. */
#include "sim/engine/world.h"

#include <string.h>

#define LOG_BYTES               224 /* HAProxy's longest lines fit, and a ring stays within 16 KiB. */
#define LOG_REPEAT_WINDOW_NS    (10 * SECOND_NS)
#define LOG_REPEAT_SEARCH_LINES 8u /* how many recent lines are searched for a repeat */

struct log_entry {
    uint64_t time_ns, last_ns, repeats;
    char text[LOG_BYTES];
};
struct log_ring {
    uint64_t count;
    struct log_entry lines[COMPONENT_LOG_LINES];
};

static struct log_ring *ring_of(const struct world *world, uint32_t id)
{
    ref log = component_at(world, id)->log;
    return log == 0 ? NULL : arena_at(&world->region, log);
}

void component_log(struct world *world, uint32_t id, const char *line)
{
    struct component *component = component_at(world, id);
    if (component->log == 0)
        component->log = arena_take(&world->region, sizeof(struct log_ring));
    struct log_ring *ring = ring_of(world, id);
    if (ring == NULL)
        return;
    struct log_entry *entry = &ring->lines[ring->count++ % COMPONENT_LOG_LINES];
    *entry = (struct log_entry){.time_ns = world->now_ns, .last_ns = world->now_ns};
    text_add(&TEXT(entry->text), line);
}

void component_log_often(struct world *world, uint32_t id, const char *line)
{
    struct log_ring *ring = ring_of(world, id);
    uint64_t count = ring == NULL ? 0 : ring->count;
    for (uint64_t i = 1; i <= LOG_REPEAT_SEARCH_LINES && i <= count; i++) {
        struct log_entry *entry = &ring->lines[(count - i) % COMPONENT_LOG_LINES];
        if (entry->last_ns + LOG_REPEAT_WINDOW_NS < world->now_ns ||
            strncmp(entry->text, line, LOG_BYTES - 1) != 0)
            continue;
        entry->repeats++;
        entry->last_ns = world->now_ns;
        return;
    }
    component_log(world, id, line);
}

void component_log_forget(struct world *world, uint32_t id)
{
    struct component *component = component_at(world, id);
    if (component->log != 0)
        arena_give(&world->region, component->log, sizeof(struct log_ring));
    component->log = 0;
}

bool component_log_line(const struct world *world, uint32_t id, uint32_t i, struct log_line *line)
{
    const struct log_ring *ring = ring_of(world, id);
    uint64_t stored_count = ring == NULL                        ? 0
                            : ring->count < COMPONENT_LOG_LINES ? ring->count
                                                                : COMPONENT_LOG_LINES;
    if (i >= stored_count)
        return false;
    const struct log_entry *entry =
        &ring->lines[(ring->count - stored_count + i) % COMPONENT_LOG_LINES];
    *line = (struct log_line){entry->time_ns, entry->repeats, entry->last_ns, entry->text};
    return true;
}

void component_log_add(const struct world *world, uint32_t id, struct text *text, unsigned last)
{
    struct log_line line;
    uint32_t count = 0;
    while (component_log_line(world, id, count, &line))
        count++;
    for (uint32_t i = count > last ? count - last : 0; i < count; i++) {
        component_log_line(world, id, i, &line);
        clock_add(text, line.time_ns, 3);
        text_add(text, "  ");
        text_add(text, line.words);
        if (line.again != 0) {
            text_add(text, "  (repeated ");
            text_add_grouped(text, line.again);
            text_add(text, " times until ");
            clock_add(text, line.last_ns, 3);
            text_add_char(text, ')');
        }
        text_add_char(text, '\n');
    }
}
