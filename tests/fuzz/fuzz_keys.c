/*
 * Fuzzes the parser of terminal input. A paste must not swallow later mouse input, and no click may
 * lie outside the screen.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main combines fragments of escape sequences
 * for a fixed number of iterations.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/tui/term/keys.h"

static void check_key(void *user, const struct key *key)
{
    enum key_code *last = user;
    if (key->code >= KEY_CODE_CLICK && (key->pasted || key->row < 0 || key->column < 0))
        abort();
    if (!memchr(key->utf8, 0, sizeof key->utf8))
        abort();
    *last = key->code;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    /* Whatever came before, a click after the end of a paste must be recognized. */
    static const char click[] = "\r\r\r\033[201~\033[<0;3;4M\033[<0;3;4m";
    struct keys keys = {.count = 0};
    enum key_code last = KEY_CODE_TEXT;
    keys_feed(&keys, (const char *)data, size, check_key, &last);
    keys_feed(&keys, click, sizeof click - 1, check_key, &last);
    if (last != KEY_CODE_CLICK)
        abort();
    return 0;
}

#ifndef FUZZER
static uint64_t state = 7;

static uint32_t draw(uint32_t bound)
{
    state = state * 6364136223846793005ull + 1442695040888963407ull;
    return (uint32_t)((state >> 33) % bound);
}

static const char *const pieces[] = {
    "\033", "\033[",        "\033[<",       "\033[M", "\033[200~", "\033[201~", "0;1;1",
    "64;",  "0;",           "99999999",     ";",      "M",         "m",         "#",
    " ",    "\033[<0;5;5M", "\033[<0;5;5m", "한",     "32;"};

int main(int argc, char **argv)
{
    uint8_t bytes[800];
    long count = argc > 1 ? strtol(argv[1], NULL, 10) : 2000;
    for (long i = 0; i < count; i++) {
        size_t used = 0;
        for (uint32_t remaining = 1 + draw(60); remaining > 0; remaining--) {
            for (const char *c = pieces[draw(sizeof pieces / sizeof *pieces)]; *c; c++)
                bytes[used++] = (uint8_t)*c;
            if (draw(20) == 0)
                bytes[used++] = (uint8_t)draw(256);
        }
        LLVMFuzzerTestOneInput(bytes, used);
    }
    printf("%ld inputs\n", count);
    return 0;
}
#endif
