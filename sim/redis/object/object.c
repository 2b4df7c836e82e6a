/* The table of object types, and the packing of edits for the journal. */
#include "sim/redis/object/object.h"

const struct object_kind *const object_kinds[OBJECT_TYPES] = {
    [OBJECT_STRING] = &string_kind, [OBJECT_LIST] = &list_kind, [OBJECT_SET] = &set_kind,
    [OBJECT_ZSET] = &zset_kind,     [OBJECT_HASH] = &hash_kind, [OBJECT_STREAM] = &xstream_kind,
};

static const struct {
    const char *command;
    enum object_type type;
} edits[EDIT_COUNT] = {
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

uint32_t edit_packed_bytes(const struct string *argv, uint32_t argc)
{
    return 1 + strings_packed_bytes(argv, argc);
}

void edit_pack(char *out, enum edit_op op, const struct string *argv, uint32_t argc)
{
    *out++ = (char)op;
    for (uint32_t i = 0; i < argc; i++)
        out = string_pack(out, argv[i]);
}

struct edit edit_unpack(const char *packed, uint32_t bytes)
{
    return (struct edit){
        .op = (enum edit_op)(uint8_t)packed[0], .words = packed + 1, .end = packed + bytes};
}
