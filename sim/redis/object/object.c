/* The table of object types, and the packing of edits for the journal. */
#include "sim/redis/object/object.h"

const struct object_kind *const object_kinds[OBJECT_TYPES] = {
    [OBJECT_STRING] = &string_kind, [OBJECT_LIST] = &list_kind, [OBJECT_SET] = &set_kind,
    [OBJECT_ZSET] = &zset_kind,     [OBJECT_HASH] = &hash_kind, [OBJECT_STREAM] = &xstream_kind,
};

static const struct {
    const char *command;
    enum object_type type;
} edits[EDITS] = {
#define EDIT(id, command, type) {command, OBJECT_##type},
#include "sim/redis/object/edits.def"
#undef EDIT
};

const char *edit_command(enum edit_op op)
{
    return edits[op].command;
}

enum object_type edit_type(enum edit_op op)
{
    return edits[op].type;
}

/* --- Packed edits: one byte for the operation, followed by the arguments ---------------------- */

uint32_t edit_packed_bytes(const struct string *words, uint32_t count)
{
    return 1 + strings_packed_bytes(words, count);
}

void edit_pack(char *to, enum edit_op op, const struct string *words, uint32_t count)
{
    *to++ = (char)op;
    for (uint32_t i = 0; i < count; i++)
        to = string_pack(to, words[i]);
}

struct edit edit_unpack(const char *at, uint32_t bytes)
{
    return (struct edit){.op = (enum edit_op)(uint8_t)at[0], .words = at + 1, .end = at + bytes};
}
