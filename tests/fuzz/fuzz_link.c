/*
 * Fuzzes link URLs and the scripts inside them. Each input must be rejected, or decode to text that
 * writes no file.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main corrupts a link for a fixed number of
 * iterations.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/paths/address.h"
#include "lab/session/link.h"

/* Returns the script in the URL, or NULL. */
static char *decode_link_script(const char *word)
{
    struct address address;
    enum link_verdict verdict = LINK_TRUNCATED;
    address_read(word, &address);
    char *script = address.run ? link_unpack(address.run, address.run_bytes, &verdict) : NULL;
    if (!script != (verdict != LINK_VALID) || (script && strchr(script, '\033')))
        abort();
    return script;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *word = NULL, *lines = NULL;
    enum link_verdict verdict;
    if (asprintf(&word, "#%.*s", (int)size, size ? (const char *)data : "") < 0 ||
        asprintf(&lines, "made-with 0.1.0\n%s", word + 1) < 0)
        abort();
    free(decode_link_script(word));
    char *letters = link_pack(lines, strlen(lines));
    char *back = link_unpack(letters, strlen(letters), &verdict);
    if (verdict != link_check(lines) || (back && strcmp(back, lines) != 0))
        abort();
    free(back);
    free(letters);
    free(lines);
    free(word);
    return 0;
}

#ifndef FUZZER
static uint64_t state = 7;

static size_t draw(size_t bound)
{
    state = state * 6364136223846793005ull + 1442695040888963407ull;
    return (size_t)((state >> 33) % bound);
}

int main(int argc, char **argv)
{
    static const char run[] = "made-with 0.1.0 end 3s\nmachine a\nadd store cache on a\n"
                              "add client orders on a to=cache\nact 1s 12 kill cache\n";
    static const char signs[] = "AZaz09-_%&=# .\n\033\377";
    char word[400], *letters = link_pack(run, strlen(run));
    long count = argc > 1 ? strtol(argv[1], NULL, 10) : 2000;
    for (long i = 0; i < count; i++) {
        size_t bytes = (size_t)snprintf(word, sizeof word, "#run=%s&lang=ko", letters);
        for (size_t left = draw(4); left > 0; left--)
            word[1 + draw(bytes - 1)] = signs[draw(sizeof signs)];
        char *script = decode_link_script(word);
        if (script && strcmp(script, run) != 0) /* Corruption must not yield a different run. */
            abort();
        free(script);
        LLVMFuzzerTestOneInput((const uint8_t *)word + 1, strlen(word + 1));
    }
    free(letters);
    printf("%ld inputs\n", count);
    return 0;
}
#endif
