/* Computes the sizes of listpack elements, RDB strings, and the commands of a rewritten AOF. */
#include "sim/net/resp.h"
#include "sim/redis/key_sizes.h"
#include "sim/redis/object/object.h"

#define REWRITE_ITEMS_PER_COMMAND 64u /* AOF_REWRITE_ITEMS_PER_CMD */

/* Follows lpEncodeIntegerGetType. Returns 0 if the element is not an integer. */
static uint32_t integer_bytes(struct string element)
{
    int64_t number;
    if (element.bytes > 20 || !string_number(element, &number))
        return 0;
    static const struct {
        int64_t min, max;
        uint32_t bytes;
    } ranges[] = {{0, 127, 1},
                  {-4096, 4095, 2},
                  {INT16_MIN, INT16_MAX, 3},
                  {-8388608, 8388607, 4},
                  {INT32_MIN, INT32_MAX, 5}};
    for (unsigned i = 0; i < sizeof ranges / sizeof ranges[0]; i++)
        if (number >= ranges[i].min && number <= ranges[i].max)
            return ranges[i].bytes;
    return 9;
}

uint32_t listpack_bytes(struct string element)
{
    uint32_t encoded_bytes = integer_bytes(element);
    if (encoded_bytes == 0)
        encoded_bytes = element.bytes + (element.bytes < 64 ? 1 : element.bytes < 4096 ? 2 : 5);
    /* The element's length is repeated after it. */
    return encoded_bytes + (encoded_bytes < 128       ? 1
                            : encoded_bytes < 16384   ? 2
                            : encoded_bytes < 2097152 ? 3
                                                      : 4);
}

static uint64_t command_header_bytes(uint32_t name_bytes, uint32_t key_bytes, uint64_t arg_count)
{
    return 3 + resp_digits(2 + arg_count) + resp_bulk_bytes(name_bytes) +
           resp_bulk_bytes(key_bytes);
}

uint64_t rewrite_headers_bytes(uint32_t name_bytes, uint32_t key_bytes, uint32_t count,
                               uint32_t args_per_element)
{
    uint32_t full_commands = count / REWRITE_ITEMS_PER_COMMAND,
             remainder = count % REWRITE_ITEMS_PER_COMMAND;
    uint64_t bytes =
        full_commands *
        command_header_bytes(name_bytes, key_bytes, REWRITE_ITEMS_PER_COMMAND * args_per_element);
    return remainder == 0
               ? bytes
               : bytes + command_header_bytes(name_bytes, key_bytes, remainder * args_per_element);
}

/* Follows rdbSaveRawString, without compression. */
uint64_t rdb_string_bytes(struct string value)
{
    int64_t number;
    if (value.bytes <= 11 && string_number(value, &number) && number >= INT32_MIN &&
        number <= INT32_MAX)
        return number >= INT8_MIN && number <= INT8_MAX     ? 2
               : number >= INT16_MIN && number <= INT16_MAX ? 3
                                                            : 5;
    return rdb_length_bytes(value.bytes) + value.bytes;
}
