/*
 * Tracks the messages of each room and their stored rows. The table's new inserts are read whenever
 * a server needs an ID or a page, so the database does not have to know about chat.
 */
#include "sim/ledger/requests.h"
#include "sim/sql/history_state.h"
#include "sim/sql/table.h"

uint32_t history_table(const struct world *world)
{
    return world->history != 0 ? history_of(world)->table : 0;
}

static void restart_scan(struct history *history)
{
    history->scan++;
    history->cursor = 0;
}

void history_set_table(struct world *world, uint32_t table)
{
    if (table == history_table(world))
        return;
    if (world->history == 0)
        world->history = arena_take(&world->region, sizeof(struct history));
    if (world->history == 0)
        return;
    history_of(world)->table = table;
    restart_scan(history_of(world));
}

/* --- Rooms and messages ----------------------------------------------------------------------- */

struct history_host *history_host_find(const struct world *world, uint32_t key)
{
    for (uint32_t i = 0; world->history != 0 && i < history_of(world)->hosts.count; i++) {
        struct history_host *host = vector_at(&world->region, &history_of(world)->hosts, i);
        if (host->key == key)
            return host;
    }
    return NULL;
}

uint32_t history_user_room(struct world *world, uint32_t host, uint32_t room_size, uint32_t user)
{
    struct history *history = history_of(world);
    const uint32_t key = ws_client_key(world, host), index = (user - 1) / room_size;
    struct history_host *entry = history_host_find(world, key);
    if (entry == NULL)
        entry = vector_push(&world->region, &history->hosts, sizeof *entry);
    if (entry == NULL)
        return 0;
    if (entry->room_size != room_size)
        vector_clear(&world->region, &entry->rooms);
    entry->key = key;
    entry->room_size = room_size;
    if (!vector_reach(&world->region, &entry->rooms, index, sizeof(uint32_t)))
        return 0;
    uint32_t *slot = vector_at(&world->region, &entry->rooms, index);
    struct history_room *room =
        *slot == 0 ? vector_push(&world->region, &history->rooms, sizeof *room) : NULL;
    if (room != NULL) {
        *room = (struct history_room){
            .host_key = key, .number = index + 1, .first_user = index * room_size + 1};
        *slot = history->rooms.count;
    }
    return *slot;
}

struct history_transmission *history_transmission_find(const struct world *world, uint32_t host_key,
                                                       uint64_t number)
{
    const struct history_host *host = history_host_find(world, host_key);
    if (host == NULL || number - host->first_number >= host->transmissions.count)
        return NULL;
    struct history_transmission *transmission =
        vector_at(&world->region, &host->transmissions, (uint32_t)(number - host->first_number));
    return transmission->message != 0 ? transmission : NULL;
}

static void add_transmission(struct world *world, uint32_t host, uint64_t number, uint32_t message)
{
    struct history_host *entry = history_host_find(world, ws_client_key(world, host));
    if (entry->transmissions.count == 0)
        entry->first_number = number;
    const uint32_t index = (uint32_t)(number - entry->first_number);
    const struct history_transmission added = {.message = message};
    if (vector_reach(&world->region, &entry->transmissions, index, sizeof added))
        *(struct history_transmission *)vector_at(&world->region, &entry->transmissions, index) =
            added;
}

uint32_t history_new_request(struct world *world, uint32_t room, uint32_t user)
{
    /* The request has no client, because a chat client's `duplicated` does not count writes. */
    return request_new(world, 0, history_room_at(world, room)->number, user);
}

uint32_t history_send(struct world *world, uint32_t host, uint32_t room, uint32_t user,
                      const struct message *text)
{
    struct vector *messages = &history_of(world)->messages;
    const ref receipts = arena_take(&world->region, receipts_bytes(text->ws.room.count));
    struct history_message *message =
        receipts != 0 ? vector_push(&world->region, messages, sizeof *message) : NULL;
    if (message == NULL)
        return 0;
    *message = (struct history_message){.number = text->ws.number,
                                        .sent_ns = text->ws.sent_ns,
                                        .request = history_new_request(world, room, user),
                                        .sender_key = text->ws.who.client,
                                        .room = room,
                                        .recipients = text->ws.room.count,
                                        .frame_bytes = text->bytes,
                                        .undelivered = text->ws.room.count,
                                        .receipts = receipts};
    add_transmission(world, host, text->ws.number, messages->count);
    return messages->count;
}

uint64_t history_resend(struct world *world, uint32_t host, uint32_t message, uint64_t number,
                        struct message *text)
{
    struct history_message *sent = history_message_at(world, message);
    sent->resends++;
    /* The message names no sending client, so the delivery ledger does not count this
     * transmission. */
    *text = (struct message){
        .bytes = sent->frame_bytes,
        .type = WS_TEXT,
        .ws = {.number = number,
               .room = {history_room_at(world, sent->room)->first_user, sent->recipients},
               .sent_ns = sent->sent_ns}};
    add_transmission(world, host, number, message);
    return sent->number;
}

uint32_t history_room_of(const struct world *world, uint32_t message)
{
    return history_message_at(world, message)->room;
}

uint32_t history_message(const struct world *world, uint32_t host_key, uint64_t number)
{
    const struct history_transmission *found = history_transmission_find(world, host_key, number);
    return found != NULL ? found->message : 0;
}

uint32_t history_request_id(const struct world *world, uint32_t message)
{
    return history_message_at(world, message)->request;
}

/* --- Stored rows ------------------------------------------------------------------------------ */

uint32_t history_message_with_id(const struct world *world, int64_t key)
{
    uint32_t low = 1, high = history_of(world)->messages.count;
    while (low <= high) {
        const uint32_t middle = low + (high - low) / 2;
        const int64_t request = history_message_at(world, middle)->request;
        if (request == key)
            return middle;
        if (request < key)
            low = middle + 1;
        else
            high = middle - 1;
    }
    return 0;
}

/* A row that an earlier scan found keeps its ID, and any other row gets the room's next ID. */
static void record_insert(struct world *world, uint32_t index, const struct table_insert *insert)
{
    struct history_message *message = history_message_at(world, index);
    const uint32_t scan = history_of(world)->scan;
    const uint64_t identity = insert->write != 0 ? insert->write : ~insert->time_ns;
    if (message->scan != scan)
        message->found_count = 0;
    message->scan = scan;
    uint32_t id = message->found_count < message->row_count ? message->last_id : 0;
    struct history_row *row = NULL;
    for (; id != 0; id = row->previous) {
        row = history_row_at(world, message->room, id);
        if (row->identity == identity && row->scan != scan)
            break;
    }
    if (id == 0) {
        struct vector *rows = &history_room_at(world, message->room)->rows;
        row = vector_push(&world->region, rows, sizeof *row);
        if (row == NULL)
            return;
        *row = (struct history_row){identity, index, .previous = message->last_id};
        id = message->last_id = rows->count;
        message->row_count++;
    }
    row->scan = scan;
    row->ordinal = ++message->found_count;
    message->last_found_id = id;
}

/* While the table's target leads to no database, the rows are as they were last read. */
static bool table_is_reachable(const struct world *world)
{
    return history_table(world) != 0 && table_database(world, history_table(world)) != 0;
}

/* After a failover or a loss of commits, the whole table is read again. */
static void read_new_inserts(struct world *world)
{
    struct history *history = history_of(world);
    if (!table_is_reachable(world))
        return;
    const uint64_t epoch = table_epoch(world, history->table);
    if (history->table_epoch != epoch)
        restart_scan(history);
    history->table_epoch = epoch;
    struct table_insert insert = {.next = history->cursor};
    while (table_next_insert(world, history->table, &insert)) {
        const uint32_t message = history_message_with_id(world, insert.key);
        if (message != 0 && history_message_at(world, message)->sent_ns <= insert.time_ns)
            record_insert(world, message, &insert);
    }
    history->cursor = insert.next;
}

/* If some rows with the key were deleted, the remaining ones are the newest. */
static bool row_exists(const struct world *world, const struct history_row *row)
{
    const struct history *history = history_of(world);
    const struct history_message *message = history_message_at(world, row->message);
    if (row->scan != history->scan || !table_is_reachable(world))
        return row->scan == history->scan;
    return message->found_count - row->ordinal <
           table_row(world, history->table, message->request).count;
}

void history_broadcast(struct world *world, uint32_t host_key, uint64_t number)
{
    read_new_inserts(world);
    struct history_transmission *transmission = history_transmission_find(world, host_key, number);
    const struct history_message *message = history_message_at(world, transmission->message);
    const uint32_t id = message->last_found_id;
    if (id != 0 && row_exists(world, history_row_at(world, message->room, id)))
        transmission->id = id;
}

uint32_t history_broadcast_id(const struct world *world, uint32_t host_key, uint64_t number)
{
    const struct history_transmission *found = history_transmission_find(world, host_key, number);
    if (found == NULL)
        return 0;
    return found->id;
}

void history_page_read(struct world *world, uint32_t room, uint32_t after, uint32_t max_messages,
                       struct history_page *page)
{
    read_new_inserts(world);
    *page = (struct history_page){.last_id = history_room_at(world, room)->rows.count};
    for (uint32_t id = after + 1; id <= page->last_id && page->count < max_messages; id++) {
        const struct history_row *row = history_row_at(world, room, id);
        if (!row_exists(world, row))
            continue;
        page->bytes += ws_data_bytes(history_message_at(world, row->message)->frame_bytes, true);
        page->ids[page->count++] = id;
        if (page->count == max_messages)
            page->last_id = id;
    }
}
