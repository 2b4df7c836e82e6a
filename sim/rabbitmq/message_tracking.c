/*
 * Counts the copies of each message, and checks the order in which messages with the same key are
 * processed.
 */
#include "sim/rabbitmq/message_tracking.h"

#include "sim/engine/hot.h"
#include "sim/engine/row_list.h"
#include "sim/ledger/events.h"

#define ORDERS_INITIAL_SLOTS 64u

struct tracked {
    /* When the message was accepted or, if it has no copies, when the last one disappeared. */
    uint64_t since_ns;
    uint16_t copies;
    /* The ledger member that accepted it first, or 0 if the write is not an accepted message. */
    uint16_t member;
    uint8_t done;
    uint8_t cause; /* Why the last copy disappeared. */
    uint16_t away; /* The number of unavailable copies. */
};

/* The latest write of a key that a group has processed. */
struct order {
    uint64_t key; /* The writer's index above the key's 40 bits, or 0 for a free slot. */
    uint32_t write, group;
};

/* The messages in a socket, in order. */
struct wire {
    struct row_list queue;
    uint32_t reader_closed; /* 1 if the reading end is gone. */
    uint32_t cause;         /* The enum ledger_cause of messages that are lost with the socket. */
};
struct transit {
    uint32_t next;
    uint32_t write;
};

struct message_tracking_root {
    uint64_t first; /* The write number of the first element of `messages`. */
    struct vector rows;
    struct vector wires; /* Indexed by socket, with one entry per direction. */
    struct vector transits;
    uint32_t free; /* The list of unused transits. */
    uint32_t order_count, order_limit;
    ref orders; /* struct order[order_limit] */
    uint32_t unused;
    struct vector commands;
    /* For each group, a vector of uint64_t with one bit per processed write. */
    struct vector groups;
};

static struct message_tracking_root *root_of(const struct world *world)
{
    return world->messages.count == 0 ? NULL : arena_at(&world->region, world->messages.at);
}

static struct tracked *row_of(const struct world *world, uint64_t write)
{
    const struct message_tracking_root *root = root_of(world);
    if (root == NULL || write - root->first >= root->rows.count)
        return NULL;
    return (struct tracked *)arena_at(&world->region, root->rows.at) + (write - root->first);
}

static struct message_tracking_root *ensure_tracking_root(struct world *world)
{
    struct message_tracking_root *root = root_of(world);
    return root != NULL ? root : vector_push(&world->region, &world->messages, sizeof *root);
}

struct vector *message_tracking_commands(const struct world *world)
{
    return &root_of(world)->commands;
}

struct vector *message_tracking_ensure_commands(struct world *world)
{
    struct message_tracking_root *root = ensure_tracking_root(world);
    return root == NULL ? NULL : &root->commands;
}

/* Shifts the messages to make room for a write that is older than the first one but arrives
 * later. */
COLD static void extend_tracked_rows_back(struct world *world, struct message_tracking_root *root,
                                          uint64_t write)
{
    struct vector before = root->rows;
    uint64_t first = root->first;
    root->rows = (struct vector){0};
    root->first = write;
    for (uint64_t i = write; i < first + before.count && !world->region.full; i++) {
        struct tracked *row = vector_push(&world->region, &root->rows, sizeof *row);
        if (row != NULL && i >= first)
            *row = *(struct tracked *)vector_at(&world->region, &before, (uint32_t)(i - first));
    }
    vector_clear(&world->region, &before);
}

static struct tracked *ensure_tracked_row(struct world *world, uint64_t write)
{
    struct message_tracking_root *root = ensure_tracking_root(world);
    if (root == NULL)
        return NULL;
    if (root->first == 0)
        root->first = write;
    else if (write < root->first)
        extend_tracked_rows_back(world, root, write);
    while (root->first + root->rows.count <= write)
        if (vector_push(&world->region, &root->rows, sizeof(struct tracked)) == NULL)
            return NULL;
    return row_of(world, write);
}

/* --- Message state ---------------------------------------------------------------------------- */

static struct ledger_fate fate_of(const struct tracked *row)
{
    if (row == NULL || row->member == 0)
        return (struct ledger_fate){.state = WRITE_UNKNOWN};
    if (row->done != 0)
        return (struct ledger_fate){.state = WRITE_DONE};
    if (row->copies == 0)
        return (struct ledger_fate){.state = WRITE_GONE, .cause = row->cause};
    return (struct ledger_fate){.state = row->away == row->copies ? WRITE_AWAY : WRITE_THERE};
}

static inline void report_message_state_change(struct world *world, uint64_t write,
                                               const struct tracked *row, struct ledger_fate was)
{
    const struct ledger_fate is = fate_of(row);
    if (was.state != is.state || was.cause != is.cause)
        ledger_changed(world, row->member, write, was, is);
    if (world->table_events != 0)
        events_changed(world, write, is.state != WRITE_GONE && is.state != WRITE_UNKNOWN, false);
}

void message_tracking_publish(struct world *world, uint32_t broker, uint64_t write)
{
    struct tracked *row = ensure_tracked_row(world, write);
    if (row == NULL)
        return;
    const struct ledger_fate was = fate_of(row);
    bool again = row->member != 0;
    if (!again) {
        row->member = (uint16_t)ledger_member(world, broker);
        row->since_ns = world->now_ns;
    }
    row->copies++;
    ledger_taken(world, row->member, write, (uint32_t)write);
    if (again)
        ledger_twice(world, row->member, write);
    report_message_state_change(world, write, row, was);
}

void message_tracking_copy(struct world *world, uint64_t write)
{
    struct tracked *row = row_of(world, write);
    if (row == NULL)
        return;
    /* The message is already available, so its state does not change. */
    if (row->copies > row->away) {
        row->copies++;
        return;
    }
    const struct ledger_fate was = fate_of(row);
    row->copies++;
    report_message_state_change(world, write, row, was);
}

void message_tracking_drop(struct world *world, uint64_t write, enum ledger_cause cause)
{
    struct tracked *row = row_of(world, write);
    if (row == NULL || row->copies == 0)
        return;
    if (row->copies > row->away + 1) { /* The message stays available. */
        row->copies--;
        return;
    }
    const struct ledger_fate was = fate_of(row);
    if (--row->copies == 0) {
        row->cause = (uint8_t)cause;
        row->since_ns = world->now_ns;
    }
    report_message_state_change(world, write, row, was);
}

void message_tracking_append(struct world *world, uint32_t log, uint64_t write, bool again)
{
    const struct tracked *row = row_of(world, write);
    if (row == NULL || row->member == 0 || again)
        message_tracking_publish(world, log, write);
    else
        message_tracking_copy(world, write);
}

void message_tracking_replica(struct world *world, uint64_t write, int copies, int away,
                              enum ledger_cause cause)
{
    struct tracked *row = row_of(world, write);
    if (row == NULL)
        return;
    const struct ledger_fate was = fate_of(row);
    row->copies = (uint16_t)(row->copies + copies);
    row->away = (uint16_t)(row->away + away);
    if (row->copies == 0) {
        row->cause = (uint8_t)cause;
        row->since_ns = world->now_ns;
    }
    report_message_state_change(world, write, row, was);
}

uint32_t message_tracking_copies(const struct world *world, uint64_t write, uint32_t *away)
{
    const struct tracked *row = row_of(world, write);
    *away = row == NULL ? 0 : row->away;
    return row == NULL ? 0 : row->copies;
}

uint64_t message_tracking_waits_since(const struct world *world, uint64_t write)
{
    const struct tracked *row = row_of(world, write);
    return row == NULL || row->done != 0 || row->copies == 0 ? TIME_NEVER : row->since_ns;
}

/* --- Processing and ordering ------------------------------------------------------------------ */

static struct order *order_at(const struct world *world, const struct message_tracking_root *root,
                              uint32_t i)
{
    return (struct order *)arena_at(&world->region, root->orders) + i;
}

/* Returns the key's slot, or the free slot where it belongs. */
static struct order *order_find(const struct world *world, const struct message_tracking_root *root,
                                uint64_t key, uint32_t group)
{
    uint64_t mix = (key ^ (uint64_t)group << 20) * 0x9e3779b97f4a7c15ull;
    uint32_t i = (uint32_t)(mix >> 32) & (root->order_limit - 1);
    struct order *order;
    while ((order = order_at(world, root, i))->key != 0 &&
           (order->key != key || order->group != group))
        i = (i + 1) & (root->order_limit - 1);
    return order;
}

COLD static bool orders_grow(struct world *world, struct message_tracking_root *root)
{
    const struct message_tracking_root old = *root;
    root->order_limit = old.order_limit == 0 ? ORDERS_INITIAL_SLOTS : 2 * old.order_limit;
    root->orders = arena_take(&world->region, root->order_limit * sizeof(struct order));
    if (root->orders == 0) {
        *root = old;
        return false;
    }
    for (uint32_t i = 0; i < old.order_limit; i++) {
        const struct order order = *order_at(world, &old, i);
        if (order.key != 0)
            *order_find(world, root, order.key, order.group) = order;
    }
    if (old.orders != 0)
        arena_give(&world->region, old.orders, old.order_limit * sizeof(struct order));
    return true;
}

/* Records the write as its key's latest, or returns true if a later one has already been
 * processed. */
static bool is_late(struct world *world, uint64_t write, uint64_t key, uint32_t group)
{
    struct message_tracking_root *root = root_of(world);
    if (2 * root->order_count >= root->order_limit && !orders_grow(world, root))
        return false;
    uint64_t id = (uint64_t)ledger_writer(world, write) << 40 | key;
    struct order *order = order_find(world, root, id, group);
    root->order_count += order->key == 0;
    order->key = id;
    order->group = group;
    if (order->write > write)
        return true;
    order->write = (uint32_t)write;
    return false;
}

/* Marks the write as processed by the group. Returns false if it already was. */
static bool mark_done_in_group(struct world *world, uint32_t group, uint64_t write)
{
    struct message_tracking_root *root = root_of(world);
    while (root->groups.count < group)
        if (vector_push(&world->region, &root->groups, sizeof(struct vector)) == NULL)
            return true;
    struct vector bits = *(struct vector *)vector_at(&world->region, &root->groups, group - 1);
    if (!vector_reach(&world->region, &bits, write / 64, sizeof(uint64_t)))
        return true;
    *(struct vector *)vector_at(&world->region, &root->groups, group - 1) = bits;
    uint64_t *word = vector_at(&world->region, &bits, (uint32_t)(write / 64));
    uint64_t bit = 1ull << write % 64;
    bool first = (*word & bit) == 0;
    *word |= bit;
    return first;
}

bool message_tracking_is_done_in(const struct world *world, uint32_t group, uint64_t write)
{
    const struct message_tracking_root *root = root_of(world);
    if (root == NULL || group - 1 >= root->groups.count)
        return false;
    const struct vector *bits = vector_at(&world->region, &root->groups, group - 1);
    const uint64_t *word =
        write / 64 < bits->count ? vector_at(&world->region, bits, (uint32_t)(write / 64)) : NULL;
    return word != NULL && (*word >> write % 64 & 1) != 0;
}

bool message_tracking_done_in(struct world *world, uint32_t group, uint64_t write, uint64_t key,
                              bool keyed)
{
    struct tracked *row = row_of(world, write);
    if (row == NULL)
        return true;
    if (!mark_done_in_group(world, group, write)) {
        if (row->done < 2)
            ledger_done(world, write, true, false);
        row->done = 2;
        return false;
    }
    const struct ledger_fate was = fate_of(row);
    bool late = keyed && is_late(world, write, key, group);
    if (row->done != 0) { /* Another group has processed it. */
        if (late)
            ledger_late(world, write);
        return true;
    }
    row->done = 1;
    report_message_state_change(world, write, row, was);
    ledger_done(world, write, false, late);
    return true;
}

bool message_tracking_done(struct world *world, uint64_t write, uint64_t key, bool keyed)
{
    struct tracked *row = row_of(world, write);
    if (row == NULL)
        return true;
    const struct ledger_fate was = fate_of(row);
    uint8_t times = row->done;
    bool late = times == 0 && keyed && is_late(world, write, key, 0);
    row->done = (uint8_t)(times < 2 ? times + 1 : times);
    report_message_state_change(world, write, row, was);
    if (times < 2)
        ledger_done(world, write, times == 1, late);
    return times == 0;
}

/* --- Messages in transit ---------------------------------------------------------------------- */

static struct wire *wire_of(const struct world *world, uint32_t socket,
                            enum message_tracking_direction direction)
{
    const struct message_tracking_root *root = root_of(world);
    uint32_t i = socket * MESSAGE_TRACKING_DIRECTIONS + (uint32_t)direction;
    return root == NULL || i >= root->wires.count
               ? NULL
               : vector_at_sized(&world->region, &root->wires, i, sizeof(struct wire));
}

static struct row_links transit_links(const struct world *world)
{
    return ROW_LINKS(struct transit, next, arena_at(&world->region, root_of(world)->transits.at));
}

static struct transit *transit_at(const struct world *world, uint32_t row)
{
    return (struct transit *)arena_at(&world->region, root_of(world)->transits.at) + (row - 1);
}

void message_tracking_open(struct world *world, uint32_t socket)
{
    struct message_tracking_root *root = ensure_tracking_root(world);
    while (root != NULL && root->wires.count < (socket + 1) * MESSAGE_TRACKING_DIRECTIONS)
        if (vector_push(&world->region, &root->wires, sizeof(struct wire)) == NULL)
            return;
    for (enum message_tracking_direction direction = MESSAGE_TRACKING_TO_BROKER;
         root != NULL && direction < MESSAGE_TRACKING_DIRECTIONS; direction++) {
        wire_of(world, socket, direction)->reader_closed = 0;
        wire_of(world, socket, direction)->cause = LOST_SOCKET;
    }
}

void message_tracking_lose_as(struct world *world, uint32_t socket,
                              enum message_tracking_direction direction, enum ledger_cause cause)
{
    struct wire *wire = wire_of(world, socket, direction);
    if (wire != NULL)
        wire->cause = cause;
}

void message_tracking_sent(struct world *world, uint32_t socket,
                           enum message_tracking_direction direction, uint64_t write)
{
    struct wire *wire = wire_of(world, socket, direction);
    struct message_tracking_root *root = root_of(world);
    if (wire == NULL || wire->reader_closed != 0) {
        message_tracking_drop(world, write,
                              wire == NULL ? LOST_SOCKET : (enum ledger_cause)wire->cause);
        return;
    }
    uint32_t row = root->free;
    if (row != 0)
        root->free = *row_link(transit_links(world), row);
    else if (vector_push(&world->region, &root->transits, sizeof(struct transit)) != NULL)
        row = root->transits.count;
    if (row == 0)
        return; /* The region is full, so the simulation stops. */
    *transit_at(world, row) = (struct transit){.write = (uint32_t)write};
    row_queue_push(transit_links(world), &wire->queue, row);
}

static uint32_t wire_pop(struct world *world, struct wire *wire)
{
    struct message_tracking_root *root = root_of(world);
    uint32_t row = row_queue_pop(transit_links(world), &wire->queue);
    struct transit *transit = transit_at(world, row);
    uint32_t write = transit->write;
    *transit = (struct transit){.next = root->free};
    root->free = row;
    return write;
}

bool message_tracking_received(struct world *world, uint32_t socket,
                               enum message_tracking_direction direction, uint64_t write)
{
    struct wire *wire = wire_of(world, socket, direction);
    if (wire == NULL || wire->queue.first == 0 ||
        transit_at(world, wire->queue.first)->write != write)
        return false;
    wire_pop(world, wire);
    if (world->table_events != 0 && direction == MESSAGE_TRACKING_TO_BROKER)
        events_changed(world, write, true, true);
    return true;
}

void message_tracking_reader_closed(struct world *world, uint32_t socket,
                                    enum message_tracking_direction direction)
{
    struct wire *wire = wire_of(world, socket, direction);
    if (wire == NULL)
        return;
    wire->reader_closed = 1;
    while (wire->queue.first != 0)
        message_tracking_drop(world, wire_pop(world, wire), (enum ledger_cause)wire->cause);
}

/* --- Ledger queries --------------------------------------------------------------------------- */

static struct ledger_fate keeper_fate(const struct world *world, uint32_t member, uint64_t write)
{
    const struct tracked *row = row_of(world, write);
    return fate_of(row != NULL && row->member == member ? row : NULL);
}

static struct ledger_fate keeper_acked(struct world *world, uint32_t member, uint64_t write)
{
    return keeper_fate(world, member, write);
}

static uint64_t keeper_gone_ns(const struct world *world, uint32_t member, uint64_t write)
{
    const struct tracked *row = row_of(world, write);
    return row != NULL && row->member == member && row->copies == 0 ? row->since_ns : 0;
}

/* The write's number serves as its position, because positions in a queue are not permanent. */
static uint32_t keeper_place(const struct world *world, uint32_t member, uint64_t write)
{
    const struct tracked *row = row_of(world, write);
    return row != NULL && row->member == member ? (uint32_t)write : 0;
}

static uint32_t keeper_taker(const struct world *world, uint64_t place)
{
    const struct tracked *row = row_of(world, place);
    return row == NULL ? 0 : row->member;
}

static bool keeper_takes_writes(const struct world *world, uint32_t id)
{
    return component_at(world, id)->up != 0;
}

/* Checks that the ledger's counts of processed messages, summed over all writers, agree with the
 * tracked messages. */
static bool keeper_check(const struct world *world, uint32_t member, struct text *why)
{
    const struct message_tracking_root *root = root_of(world);
    struct ledger_work counted = {0};
    for (uint32_t i = 0; root != NULL && i < root->rows.count; i++) {
        const struct tracked *row = vector_at(&world->region, &root->rows, i);
        counted.done += row->done > 0;
        counted.twice += row->done > 1;
    }
    const struct ledger_work kept = ledger_work_of_all(world);
    (void)member;
    return !ledger_differs(why, "messages: done", counted.done, kept.done) &&
           !ledger_differs(why, "messages: done twice", counted.twice, kept.twice);
}

const struct ledger_keeper message_tracking_keeper = {
    .fate = keeper_fate,
    .acked = keeper_acked,
    .gone_ns = keeper_gone_ns,
    .place = keeper_place,
    .taker = keeper_taker,
    .takes_writes = keeper_takes_writes,
    .check = keeper_check,
    .find_missing = find_messages_with_all_copies_destroyed,
    .forwards_writes = true,
};
