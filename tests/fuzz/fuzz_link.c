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
static char *decode_link_script(const char *url)
{
    struct address address;
    enum link_verdict verdict = LINK_TRUNCATED;
    address_read(url, &address);
    char *script = address.run ? link_unpack(address.run, address.run_bytes, &verdict) : NULL;
    if (!script != (verdict != LINK_VALID) || (script && strchr(script, '\033')))
        abort();
    return script;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *url = NULL, *lines = NULL;
    enum link_verdict verdict;
    if (asprintf(&url, "#%.*s", (int)size, size ? (const char *)data : "") < 0 ||
        asprintf(&lines, "made-with 0.1.0\n%s", url + 1) < 0)
        abort();
    free(decode_link_script(url));
    char *encoded = link_pack(lines, strlen(lines));
    char *decoded = link_unpack(encoded, strlen(encoded), &verdict);
    if (verdict != link_check(lines) || (decoded && strcmp(decoded, lines) != 0))
        abort();
    free(decoded);
    free(encoded);
    free(lines);
    free(url);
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
    static const char replacements[] = "AZaz09-_%&=# .\n\033\377";
    char url[400], *encoded = link_pack(run, strlen(run));
    long count = argc > 1 ? strtol(argv[1], NULL, 10) : 2000;
    for (long i = 0; i < count; i++) {
        size_t bytes = (size_t)snprintf(url, sizeof url, "#run=%s&lang=ko", encoded);
        for (size_t remaining = draw(4); remaining > 0; remaining--)
            url[1 + draw(bytes - 1)] = replacements[draw(sizeof replacements)];
        char *script = decode_link_script(url);
        if (script && strcmp(script, run) != 0) /* Corruption must not yield a different run. */
            abort();
        free(script);
        LLVMFuzzerTestOneInput((const uint8_t *)url + 1, strlen(url + 1));
    }
    free(encoded);
    printf("%ld inputs\n", count);
    return 0;
}
#endif
