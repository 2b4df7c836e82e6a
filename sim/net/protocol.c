/* Looks up protocol tables, and uses them to describe and serialize messages. */
#include "sim/net/protocol.h"

#include <string.h>

const struct protocol *protocol_find(enum protocol_id id)
{
    for (unsigned kind = 1; kind < KIND_COUNT; kind++) {
        const struct protocol *const *protocol = catalog[kind]->protocols;
        for (; protocol != NULL && *protocol != NULL; protocol++)
            if ((*protocol)->id == id)
                return *protocol;
    }
    return NULL;
}

const struct message_row *message_row_of(const struct message *message)
{
    const struct protocol *protocol = protocol_find(message_protocol(message));
    unsigned index = message->type & ((1u << PROTOCOL_SHIFT) - 1);
    return protocol != NULL && index < protocol->count && protocol->rows[index].name != NULL
               ? &protocol->rows[index]
               : NULL;
}

void message_append_size(struct text *text, const struct message *message)
{
    text_printf(text, "%s B", GROUPED(message->bytes));
}

void message_words(struct text *text, const struct message *message)
{
    const struct message_row *row = message_row_of(message);
    if (row == NULL) {
        message_append_size(text, message);
        return;
    }
    text_add(text, row->name);
    if (row->append_details != NULL)
        row->append_details(text, message);
    if (row->direction != MESSAGE_IS_RESPONSE ||
        !protocol_find(message_protocol(message))->shows_size)
        return;
    text_add(text, "  ");
    message_append_size(text, message);
}

void wire_format_fill(struct spelling *to, char letter)
{
    memset(to->fill, letter, sizeof to->fill);
}

void message_serialize(struct spelling *to, const struct message *message)
{
    const struct message_row *row = message_row_of(message);
    to->tail = "";
    wire_format_fill(to, '.');
    if (row != NULL && row->serialize != NULL)
        row->serialize(to, message, row->wire);
}
