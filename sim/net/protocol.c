/* Looks up protocol tables, and uses them to describe and serialize messages. */
#include "sim/net/protocol.h"

#include <string.h>

const struct protocol *protocol_find(enum protocol_id id)
{
    for (unsigned kind = 1; kind < KIND_COUNT; kind++) {
        const struct protocol *const *one = catalog[kind]->protocols;
        for (; one != NULL && *one != NULL; one++)
            if ((*one)->id == id)
                return *one;
    }
    return NULL;
}

const struct message_row *message_row_of(const struct message *message)
{
    const struct protocol *protocol = protocol_find(message_protocol(message));
    unsigned row = message->type & ((1u << PROTOCOL_SHIFT) - 1);
    return protocol != NULL && row < protocol->count && protocol->rows[row].name != NULL
               ? &protocol->rows[row]
               : NULL;
}

static void append_message_size(struct text *text, const struct message *message)
{
    text_printf(text, "%s B", GROUPED(message->bytes));
}

void message_words(struct text *text, const struct message *message)
{
    const struct message_row *row = message_row_of(message);
    if (row == NULL) {
        append_message_size(text, message);
        return;
    }
    text_add(text, row->name);
    if (row->more != NULL)
        row->more(text, message);
    if (row->way != MESSAGE_IS_RESPONSE || !protocol_find(message_protocol(message))->sized)
        return;
    text_add(text, "  ");
    append_message_size(text, message);
}

void spelling_fill(struct spelling *to, char letter)
{
    memset(to->fill, letter, sizeof to->fill);
}

void message_serialize(struct spelling *to, const struct message *message)
{
    const struct message_row *row = message_row_of(message);
    to->tail = "";
    spelling_fill(to, '.');
    if (row != NULL && row->spell != NULL)
        row->spell(to, message, row->wire);
}
