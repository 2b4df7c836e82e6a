/* Keeps each component's log in a ring buffer of lines, and folds repeated lines. */
#include "sim/engine/component_log.h"

#include <string.h>

#include "sim/engine/minmax.h"
#include "sim/engine/unit_events.h"

#define LOG_BYTES            224 /* HAProxy's longest lines fit, and a ring stays within 16 KiB. */
#define LOG_REPEAT_WINDOW_NS (10 * SECOND_NS)
#define LOG_REPEAT_SEARCH_LINES 8u /* how many recent lines are searched for a repeat */

struct log_entry {
    uint64_t time_ns, last_ns;
    uint32_t repeats;
    ref console_text;
    char text[LOG_BYTES];
};
struct log_tags {
    uint8_t severity;
    uint8_t source : 7, is_rare : 1;
    char role;
};
struct log_ring {
    uint64_t count;
    struct log_entry lines[COMPONENT_LOG_LINES];
    /* Inside the entries, these would be padded, and the ring would exceed 16 KiB. */
    uint32_t pids[COMPONENT_LOG_LINES];
    struct log_tags tags[COMPONENT_LOG_LINES];
    ref events; /* An array of UNIT_EVENTS_MAX, used as a ring, or 0. */
    uint32_t event_count;
};
#define LOG_EVENTS_BYTES (UNIT_EVENTS_MAX * sizeof(struct unit_event))

static struct log_ring *ring_of(const struct world *world, uint32_t id)
{
    ref log = component_at(world, id)->log;
    return log == 0 ? NULL : arena_at(&world->region, log);
}

static uint32_t log_writer_pid(const struct world *world, uint32_t id, struct log_facts facts)
{
    return facts.pid != 0 ? facts.pid : component_pid(world, id);
}

/* Moves the oldest line that may be dropped to the slot that the next line overwrites. */
static void log_keep_rare_lines(struct log_ring *ring)
{
    unsigned rare_count = 0, age = 0;
    for (unsigned i = 0; i < COMPONENT_LOG_LINES; i++)
        rare_count += ring->tags[i].is_rare;
    if (rare_count > COMPONENT_LOG_LINES / 2)
        return;

    while (ring->tags[(ring->count + age) % COMPONENT_LOG_LINES].is_rare)
        age++;
    for (; age > 0; age--) {
        const uint64_t newer = (ring->count + age) % COMPONENT_LOG_LINES,
                       older = (ring->count + age - 1) % COMPONENT_LOG_LINES;
        const ref dropped_text = ring->lines[newer].console_text;
        ring->lines[newer] = ring->lines[older];
        ring->pids[newer] = ring->pids[older];
        ring->tags[newer] = ring->tags[older];
        ring->lines[older].console_text = dropped_text;
    }
}

/* Returns NULL if the region is full. */
static struct log_ring *log_ring_ensure(struct world *world, uint32_t id)
{
    struct component *component = component_at(world, id);
    if (component->log == 0)
        component->log = arena_take(&world->region, sizeof(struct log_ring));
    return ring_of(world, id);
}

void component_log_with(struct world *world, uint32_t id, struct log_facts facts, const char *line)
{
    struct log_ring *ring = log_ring_ensure(world, id);
    if (ring == NULL)
        return;

    if (ring->count >= COMPONENT_LOG_LINES && ring->tags[ring->count % COMPONENT_LOG_LINES].is_rare)
        log_keep_rare_lines(ring);

    const uint64_t slot = ring->count++ % COMPONENT_LOG_LINES;
    struct log_entry *entry = &ring->lines[slot];
    string_give(world, entry->console_text);
    *entry = (struct log_entry){.time_ns = world->now_ns, .last_ns = world->now_ns};
    text_add(&TEXT(entry->text), line);
    if (facts.console_text != NULL)
        entry->console_text = string_take(world, facts.console_text);

    ring->pids[slot] = log_writer_pid(world, id, facts);
    ring->tags[slot].severity = (uint8_t)facts.severity;
    ring->tags[slot].source = facts.source & 0x7f;
    ring->tags[slot].is_rare = facts.is_rare || facts.source >= LOG_SOURCE_SYSTEMD;
    ring->tags[slot].role = facts.role;
}

void component_log_often_with(struct world *world, uint32_t id, struct log_facts facts,
                              const char *line)
{
    struct log_ring *ring = ring_of(world, id);
    uint64_t count = ring == NULL ? 0 : ring->count;
    for (uint64_t i = 1; i <= LOG_REPEAT_SEARCH_LINES && i <= count; i++) {
        struct log_entry *entry = &ring->lines[(count - i) % COMPONENT_LOG_LINES];
        if (entry->last_ns + LOG_REPEAT_WINDOW_NS < world->now_ns ||
            ring->pids[(count - i) % COMPONENT_LOG_LINES] != log_writer_pid(world, id, facts) ||
            strncmp(entry->text, line, LOG_BYTES - 1) != 0)
            continue;
        entry->repeats++;
        entry->last_ns = world->now_ns;
        return;
    }
    component_log_with(world, id, facts, line);
}

void component_log_at(struct world *world, uint32_t id, enum log_severity severity,
                      const char *line)
{
    component_log_with(world, id, (struct log_facts){.severity = severity}, line);
}

void component_log(struct world *world, uint32_t id, const char *line)
{
    component_log_at(world, id, SEVERITY_INFO, line);
}

void component_log_often_at(struct world *world, uint32_t id, enum log_severity severity,
                            const char *line)
{
    component_log_often_with(world, id, (struct log_facts){.severity = severity}, line);
}

void component_log_often(struct world *world, uint32_t id, const char *line)
{
    component_log_often_at(world, id, SEVERITY_INFO, line);
}

void component_log_forget(struct world *world, uint32_t id)
{
    struct component *component = component_at(world, id);
    if (component->log == 0)
        return;

    for (unsigned i = 0; i < COMPONENT_LOG_LINES; i++)
        string_give(world, ring_of(world, id)->lines[i].console_text);
    if (ring_of(world, id)->events != 0)
        arena_give(&world->region, ring_of(world, id)->events, LOG_EVENTS_BYTES);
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

struct log_facts component_log_facts(const struct world *world, uint32_t id, uint32_t index)
{
    const struct log_ring *ring = ring_of(world, id);
    const uint64_t oldest = ring->count < COMPONENT_LOG_LINES ? 0 : ring->count;
    const uint64_t slot = (oldest + index) % COMPONENT_LOG_LINES;
    const struct log_entry *entry = &ring->lines[slot];

    struct log_facts facts = {.severity = (enum log_severity)ring->tags[slot].severity,
                              .source = (enum log_source)ring->tags[slot].source,
                              .pid = ring->pids[slot],
                              .role = ring->tags[slot].role,
                              .console_text = entry->text};
    if (entry->console_text != 0)
        facts.console_text = string_at(world, entry->console_text);
    return facts;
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

void unit_event_add(struct world *world, uint32_t id, enum unit_event_type type, uint32_t value)
{
    struct log_ring *ring = log_ring_ensure(world, id);
    if (ring != NULL && ring->events == 0)
        ring->events = arena_take(&world->region, LOG_EVENTS_BYTES);
    if (ring == NULL || ring->events == 0)
        return;

    uint64_t lines_before = 0;
    for (uint64_t i = 0; i < min_u64(ring->count, COMPONENT_LOG_LINES); i++)
        lines_before += ring->lines[i].time_ns == world->now_ns;

    struct unit_event *events = arena_at(&world->region, ring->events);
    events[ring->event_count++ % UNIT_EVENTS_MAX] =
        (struct unit_event){world->now_ns, lines_before, type, value};
}

uint32_t unit_events_read(const struct world *world, uint32_t id,
                          struct unit_event events[UNIT_EVENTS_MAX])
{
    const struct log_ring *ring = ring_of(world, id);
    const uint32_t total = ring == NULL ? 0 : ring->event_count;
    uint32_t count = 0;
    if (total < UNIT_EVENTS_MAX && component_at(world, id)->life != 0)
        events[count++] =
            (struct unit_event){component_at(world, id)->began_ns, 0, UNIT_STARTED, 0};
    if (total == 0)
        return count;

    const struct unit_event *stored = arena_at(&world->region, ring->events);
    for (uint32_t i = total - (uint32_t)min_u64(total, UNIT_EVENTS_MAX); i < total; i++)
        events[count++] = stored[i % UNIT_EVENTS_MAX];
    return count;
}
