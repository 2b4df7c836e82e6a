/*
 * Computes hash slots with CRC16 (XMODEM: polynomial 0x1021, initial value 0), four bits at a time.
 */
#include "sim/net/slot.h"

#include <string.h>

static uint32_t crc_add(uint32_t crc, unsigned char byte)
{
    static const uint16_t table[16] = {0x0000, 0x1021, 0x2042, 0x3063, 0x4084, 0x50a5,
                                       0x60c6, 0x70e7, 0x8108, 0x9129, 0xa14a, 0xb16b,
                                       0xc18c, 0xd1ad, 0xe1ce, 0xf1ef};
    crc = (crc << 4 ^ table[(crc >> 12 ^ byte >> 4) & 15]) & 0xffff;
    return (crc << 4 ^ table[(crc >> 12 ^ byte) & 15]) & 0xffff;
}

static uint32_t slot_of_bytes(const char *at, size_t bytes)
{
    uint32_t crc = 0;
    for (size_t i = 0; i < bytes; i++)
        crc = crc_add(crc, (unsigned char)at[i]);
    return crc % SLOTS;
}

uint32_t slot_of(const char *key, size_t bytes)
{
    const char *open = memchr(key, '{', bytes);
    const char *close =
        open == NULL ? NULL : memchr(open + 1, '}', (size_t)(key + bytes - open - 1));
    if (close == NULL || close == open + 1)
        return slot_of_bytes(key, bytes);
    return slot_of_bytes(open + 1, (size_t)(close - open - 1));
}

uint32_t slot_of_number(uint64_t number)
{
    char name[24];
    size_t at = sizeof name;
    do
        name[--at] = (char)('0' + number % 10);
    while ((number /= 10) != 0);
    name[--at] = ':';
    name[--at] = 'k';
    return slot_of_bytes(name + at, sizeof name - at);
}
