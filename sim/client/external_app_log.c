/* Records the app's recent commands and replies, and formats them for display. */
#include "sim/client/external_app_state.h"

#include <string.h>

#include "sim/net/redis_string.h"

static struct external_app_log_entry *command_log_entry_at(struct external_app *guest,
                                                           uint64_t index)
{
    return &guest->log[index % EXTERNAL_APP_LOG_ENTRIES];
}

const char *external_app_program(const struct world *world, uint32_t guest)
{
    return external_app_of(world, guest)->program;
}

/* Appends a string and replaces its control characters with dots. */
static void append_printable(struct text *text, struct string arg)
{
    char *to = text->at + text->used;
    size_t room = text->bytes - 1 - text->used, bytes = arg.bytes;
    if (text->cut)
        return;
    if (bytes > room) {
        text->cut = true;
        for (bytes = room; bytes > 0 && ((unsigned char)arg.at[bytes] & 0xC0) == 0x80;)
            bytes--; /* Do not split a UTF-8 character. */
    }
    for (size_t i = 0; i < bytes; i++) {
        unsigned char c = (unsigned char)arg.at[i];
        to[i] = (char)(c < ' ' || c == 127 ? '.' : c);
    }
    to[bytes] = '\0';
    text->used += bytes;
}

bool external_app_logged_command(const struct world *world, uint32_t guest, uint32_t i,
                                 struct external_app_logged_command *command)
{
    struct external_app *state = external_app_of(world, guest);
    if (i >= EXTERNAL_APP_LOG_ENTRIES || i >= state->log_count)
        return false;
    const struct external_app_log_entry *entry =
        command_log_entry_at(state, state->log_count - 1 - i);
    *command = (struct external_app_logged_command){.sent_ns = entry->sent_ns,
                                                    .replied_ns = entry->replied_ns,
                                                    .is_blocking = entry->is_blocking};
    memcpy(command->reply, entry->reply, sizeof command->reply);
    struct text text = TEXT(command->text);
    const char *at = entry->packed_args, *end = at + entry->bytes;
    struct string arg; /* The text is full before it reaches the end of a word that was cut. */
    for (uint32_t k = 0; k < EXTERNAL_APP_REQUEST_ARGS && !text.cut && string_next(&at, end, &arg);
         k++) {
        if (k > 0 && text.used + 1 < text.bytes)
            command->text[text.used++] = ' ';
        append_printable(&text, arg);
    }
    return true;
}

/* Records the program's name from CLIENT SETNAME, or from CLIENT SETINFO LIB-NAME and LIB-VER. */
static void record_program_name(struct external_app *guest, const struct string args[4],
                                uint32_t count)
{
    struct text text = TEXT(guest->program);
    if (count < 3)
        return;
    if (string_is(args[1], "SETNAME") ||
        (count == 4 && string_is(args[1], "SETINFO") && string_is(args[2], "LIB-NAME"))) {
        text_clear(&text);
        append_printable(&text, args[count - 1]);
    } else if (count == 4 && string_is(args[1], "SETINFO") && string_is(args[2], "LIB-VER")) {
        text.used = strlen(guest->program);
        if (text.used == 0 || strchr(guest->program, ' ') != NULL)
            return;
        text_add_char(&text, ' ');
        append_printable(&text, args[3]);
    }
}

void external_app_log_request(struct world *world, uint32_t id, uint32_t number,
                              const struct external_app_request *request)
{
    struct external_app *guest = external_app_of(world, id);
    struct external_app_connection_state *conn = external_app_connection_state(world, id, number);
    struct external_app_log_entry *entry = command_log_entry_at(guest, guest->log_count++);
    uint32_t bytes = request->verb == VERB_AUTH ? string_packed_bytes(request->args[0].bytes)
                                                : request->packed.bytes;
    entry->sent_ns = world->now_ns;
    entry->replied_ns = 0;
    entry->request_index = conn->requests_sent;
    entry->connection_number = number;
    entry->is_blocking = request->verb == VERB_BLOCKING;
    entry->bytes = bytes < EXTERNAL_APP_LOG_ARG_BYTES ? bytes : EXTERNAL_APP_LOG_ARG_BYTES;
    entry->reply[0] = '\0';
    memcpy(entry->packed_args, request->packed.at, entry->bytes);
    conn->log_count = (uint32_t)guest->log_count;
    if (request->verb == VERB_CLIENT)
        record_program_name(guest, request->args, request->count);
}

void external_app_log_no_reply(struct world *world, uint32_t id)
{
    struct external_app *guest = external_app_of(world, id);
    command_log_entry_at(guest, guest->log_count - 1)->replied_ns = world->now_ns;
}

/* Finds the connection's oldest unanswered request. The search skips the entries logged after
 * the connection's last request, and one entry for each of its other unanswered requests. */
static struct external_app_log_entry *
find_oldest_unanswered_entry(struct external_app *guest,
                             const struct external_app_connection_state *conn, uint32_t number)
{
    uint64_t newer = (uint32_t)((uint32_t)guest->log_count - conn->log_count) +
                     (conn->requests_sent - conn->replies_received - 1);
    for (; newer < EXTERNAL_APP_LOG_ENTRIES && newer < guest->log_count; newer++) {
        struct external_app_log_entry *entry =
            command_log_entry_at(guest, guest->log_count - 1 - newer);
        if (entry->connection_number == number && entry->request_index == conn->replies_received)
            return entry;
    }
    return NULL;
}

/* Summarizes a RESP reply as (nil), the contents of a bulk string, [N] for an aggregate, or
 * otherwise its first line. */
static void append_reply_summary(struct text *text, const char *at, uint32_t bytes)
{
    const char *end = at + bytes, *start = at + 1, *c = start;
    while (c < end && *c != '\r')
        c++;
    const struct string first_line = {start, (uint32_t)(c - start)};
    int64_t number = 0;
    bool is_number = string_number(first_line, &number);
    if (*at == '_' || (is_number && number < 0 && *at != ':')) {
        text_add(text, "(nil)");
    } else if (*at == '$' && c + 2 + number <= end) {
        append_printable(text, (struct string){c + 2, (uint32_t)number});
    } else if (is_number && *at != ':') {
        text_add_char(text, '[');
        text_add_i64(text, number);
        text_add_char(text, ']');
    } else {
        append_printable(text, first_line);
    }
}

uint64_t external_app_log_reply(struct world *world, uint32_t id, uint32_t number,
                                struct string reply)
{
    struct external_app *guest = external_app_of(world, id);
    struct external_app_log_entry *entry = find_oldest_unanswered_entry(
        guest, external_app_connection_state(world, id, number), number);
    if (entry == NULL || reply.at == NULL)
        return external_app_connection_state(world, id, number)->last_sent_ns;
    entry->replied_ns = world->now_ns;
    append_reply_summary(&TEXT(entry->reply), reply.at, reply.bytes);
    return entry->sent_ns;
}

void external_app_log_renumber(struct world *world, uint32_t id, uint32_t from, uint32_t to)
{
    struct external_app *guest = external_app_of(world, id);
    for (uint32_t i = 0; i < EXTERNAL_APP_LOG_ENTRIES; i++)
        if (guest->log[i].connection_number == from)
            guest->log[i].connection_number = to;
}

void external_app_log_connection_end(struct world *world, uint32_t id, uint32_t number,
                                     const char *reason)
{
    struct external_app *guest = external_app_of(world, id);
    for (uint64_t i = guest->log_count; i > 0 && guest->log_count - i < EXTERNAL_APP_LOG_ENTRIES;
         i--) {
        struct external_app_log_entry *entry = command_log_entry_at(guest, i - 1);
        if (entry->connection_number != number)
            continue;
        entry->connection_number = 0; /* Another connection may reuse the number. */
        if (entry->replied_ns != 0)
            continue;
        entry->replied_ns = world->now_ns;
        text_add(&TEXT(entry->reply), reason);
    }
}
