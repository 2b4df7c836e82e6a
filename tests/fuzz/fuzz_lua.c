/*
 * Fuzzes MessagePack input, `struct` formats and Lua patterns. Each call must return or raise an
 * error, and an unpacked value must pack into bytes that unpack again.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main generates a fixed number of inputs.
 */
#include <stdio.h>
#include <stdlib.h>

#include "lab/lua/engine.h"

static const char script[] = "local a, b = ARGV[1], ARGV[2] "
                             "local worked, next, value = pcall(cmsgpack.unpack_one, b) "
                             "if worked and #b < 16 then cmsgpack.unpack(cmsgpack.pack(value)) end "
                             "pcall(cmsgpack.unpack, b) "
                             "pcall(struct.unpack, a, b) "
                             "local packs, bytes = pcall(struct.pack, a, 1, -2, 3e9, 4.5) "
                             "local fixed, size = pcall(struct.size, a) "
                             "assert(not (packs and fixed) or #bytes == size) "
                             "pcall(string.gsub, b, a, '%1')";

static void keep_answer(void *user, const char *at, uint32_t bytes)
{
    snprintf(user, 200, "%.*s", (int)bytes, at);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    uint32_t first = size < 5 ? (uint32_t)size : 5;
    const char *bytes = size ? (const char *)data : "";
    struct script_bytes arguments[] = {{bytes, first}, {bytes + first, (uint32_t)size - first}};
    struct script_job job = {.text = {script, sizeof script - 1},
                             .args = arguments,
                             .arg_count = 2,
                             .protocol = 2,
                             .instruction_limit = 200000};
    char reply[200] = "";
    if (lua_script_engine.run(&job, &(struct script_host){.user = reply, .reply = keep_answer}) ==
        SCRIPT_FAILED) {
        fputs(reply, stderr);
        abort();
    }
    return 0;
}

#ifndef FUZZER
static uint64_t state = 7;

static uint32_t draw(uint32_t bound)
{
    state = state * 6364136223846793005ull + 1442695040888963407ull;
    return (uint32_t)((state >> 33) % bound);
}

int main(int argc, char **argv)
{
    static const char letters[] = "bBhHiIlLTfdcsx<>!0238 %()[]*-.^";
    long count = argc > 1 ? strtol(argv[1], NULL, 10) : 2000;
    for (long i = 0; i < count; i++) {
        uint8_t bytes[60];
        size_t size = draw(sizeof bytes);
        for (size_t at = 0; at < size; at++)
            bytes[at] = (uint8_t)(at < 5    ? (uint32_t)letters[draw(sizeof letters - 1)]
                                  : draw(2) ? draw(4)
                                            : 128 + draw(96));
        LLVMFuzzerTestOneInput(bytes, size);
    }
    printf("%ld inputs\n", count);
    return 0;
}
#endif
