/*
 * Lists the latest messages of a client's first room, and which of them each member has been shown.
 */
#include "sim/sql/history_view.h"

#include <string.h>

#include "sim/sql/history_state.h"
#include "sim/sql/table.h"

#define SEARCH_LIMIT 100000u /* This limits the search for the messages of a quiet room. */

struct listing_item {
    uint32_t message, id;
};

/* Only the newest entries are kept. */
struct listing {
    struct listing_item items[HISTORY_VIEW_ENTRIES + 1];
    uint32_t count;
};

static void listing_insert(struct listing *list, uint32_t at, struct listing_item item)
{
    memmove(&list->items[at + 1], &list->items[at], (list->count - at) * sizeof item);
    list->items[at] = item;
    if (list->count < HISTORY_VIEW_ENTRIES)
        list->count++;
    else
        memmove(list->items, &list->items[1], list->count * sizeof item);
}

/* The history numbers new rows only when a server needs an ID, so the table may be ahead of it. */
static void list_stored_rows(const struct world *world, uint32_t room, struct listing *list)
{
    const struct history *history = history_of(world);
    const uint32_t known = history_room_at(world, room)->rows.count;
    uint32_t id = known > HISTORY_VIEW_ENTRIES ? known - HISTORY_VIEW_ENTRIES : 0;
    while (id < known) {
        const uint32_t message = history_row_at(world, room, ++id)->message;
        listing_insert(list, list->count, (struct listing_item){message, id});
    }
    struct table_insert insert = {.next = history->cursor};
    while (history->table_epoch == table_epoch(world, history->table) &&
           table_next_insert(world, history->table, &insert)) {
        const uint32_t message = history_message_with_id(world, insert.key);
        if (message != 0 && history_room_of(world, message) == room)
            listing_insert(list, list->count, (struct listing_item){message, ++id});
    }
}

/* A message without a row follows the last entry that was sent before it. */
static void list_unstored_messages(const struct world *world, uint32_t room, struct listing *list)
{
    const uint32_t last = history_of(world)->messages.count;
    uint32_t found = 0;
    for (uint32_t index = last;
         index > 0 && last - index < SEARCH_LIMIT && found < HISTORY_VIEW_ENTRIES; index--) {
        const struct history_message *message = history_message_at(world, index);
        if (message->room != room)
            continue;
        found++;
        uint32_t at = 0;
        bool is_listed = message->row_count != 0;
        for (uint32_t i = 0; i < list->count; i++) {
            at = list->items[i].message < index ? i + 1 : at;
            is_listed = is_listed || list->items[i].message == index;
        }
        if (!is_listed)
            listing_insert(list, at, (struct listing_item){index, 0});
    }
}

/* Returns HISTORY_MARKS if the user has no mark in this entry. */
static enum history_mark mark_of(const struct world *world, uint32_t host,
                                 const struct listing *list, uint32_t at, uint32_t user)
{
    const struct listing_item item = list->items[at];
    const struct history_message *message = history_message_at(world, item.message);
    const struct history_receipt receipt = history_receipt_of(world, host, message->number, user);
    bool is_first = true, has_earlier = false, has_any = false, has_this = false;
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->items[i].message != item.message)
            continue;
        const uint32_t id = list->items[i].id;
        const bool has_id = id != 0 && history_has_id(world, message->room, user, id);
        is_first = is_first && i >= at;
        has_earlier = has_earlier || (has_id && i < at);
        has_this = has_this || (has_id && i == at);
        has_any = has_any || has_id;
    }
    if (!receipt.is_displayed)
        return is_first ? HISTORY_MISSING : HISTORY_MARKS;
    if (!has_this && (has_any || !is_first))
        return HISTORY_MARKS;
    if (has_earlier || (!has_any && receipt.duplicates != 0))
        return HISTORY_DUPLICATE;
    return receipt.recovered ? HISTORY_RECOVERED : HISTORY_DELIVERED;
}

/* The ledger knows how many deliveries are in transit, but not which.  They are taken to be the
 * newest ones, which is certain unless some deliveries have also been missed. */
static uint64_t max_pending_deliveries(const struct world *world, const struct history_host *host)
{
    uint64_t in_transit = 0, missed = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_CLIENT)) != 0;) {
        const struct delivery_sums sums = deliveries_of(world, id);
        in_transit += sums.expected - sums.delivered - deliveries_missed_all(&sums);
        missed += deliveries_still_missed(&sums);
    }
    return missed == 0 ? UINT64_MAX : (in_transit + host->rooms.count - 1) / host->rooms.count;
}

/* If some of a message's rows were deleted, the remaining ones are the newest. */
static bool is_stored(const struct world *world, const struct listing *list, uint32_t at)
{
    const uint32_t message = list->items[at].message;
    uint32_t newer = 0;
    for (uint32_t i = at + 1; i < list->count; i++)
        newer += list->items[i].message == message;
    return list->items[at].id != 0 &&
           table_row(world, history_table(world), history_request_id(world, message)).count > newer;
}

void history_view_take(const struct world *world, uint32_t host, struct history_view *view)
{
    memset(view, 0, sizeof *view);
    if (host == 0 || history_table(world) == 0)
        return;
    view->database = table_database(world, history_table(world));
    const struct history_host *entry = history_host_find(world, ws_client_key(world, host));
    const uint32_t room = entry != NULL && entry->rooms.count != 0
                              ? *(uint32_t *)vector_at(&world->region, &entry->rooms, 0)
                              : 0;
    if (room == 0)
        return;
    struct listing list = {0};
    list_stored_rows(world, room, &list);
    list_unstored_messages(world, room, &list);
    view->count = list.count;
    uint64_t pending = max_pending_deliveries(world, entry);
    for (uint32_t at = list.count; at-- > 0;) {
        const uint32_t recipients = history_message_at(world, list.items[at].message)->recipients;
        view->entries[at].id = list.items[at].id;
        view->entries[at].is_stored = is_stored(world, &list, at);
        for (uint32_t i = 0; i < recipients && i < HISTORY_VIEW_USERS; i++) {
            enum history_mark mark = mark_of(world, host, &list, at, i + 1);
            if (mark == HISTORY_MISSING && pending > 0) {
                mark = HISTORY_PENDING;
                pending--;
            }
            if (mark != HISTORY_MARKS)
                view->entries[at].users[mark] |= (uint64_t)1 << i;
        }
    }
    for (uint32_t i = 0; i < HISTORY_VIEW_USERS; i++)
        view->highest[i] = history_position_of(world, room, i + 1).highest;
}

bool history_is_stored(const struct world *world, uint32_t host, uint64_t number)
{
    const uint32_t message = history_message(world, ws_client_key(world, host), number);
    return message != 0 && history_table(world) != 0 &&
           table_row(world, history_table(world), history_request_id(world, message)).count != 0;
}
