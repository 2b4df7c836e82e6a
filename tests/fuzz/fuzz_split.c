/*
 * Fuzzes the RESP parser. Input must produce the same requests and the same error whether it
 * arrives in one chunk or in many.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main combines protocol fragments for a fixed
 * number of iterations.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/tools/serve/resp_parser.h"
#include "sim/net/redis_string.h"

/* Adds bytes to an FNV-1a hash of all parser results. */
static uint64_t hash_bytes(uint64_t hash, const char *at, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++)
        hash = (hash ^ (unsigned char)at[i]) * 1099511628211u;
    return hash;
}

static uint64_t hash_parser_results(const uint8_t *data, size_t size, size_t step)
{
    struct resp_parser parser = {0};
    enum resp_parser_result found = RESP_PARSER_MORE;
    uint64_t hash = 14695981039346656037u;
    for (size_t from = 0; from < size && found < RESP_PARSER_ERROR; from += step) {
        size_t bytes = size - from < step ? size - from : step;
        char *chunk = malloc(bytes); /* An exact size lets a sanitizer catch overreads. */
        if (!chunk)
            abort();
        memcpy(chunk, data + from, bytes);
        const char *at = chunk, *end = chunk + bytes;
        while (found < RESP_PARSER_ERROR &&
               (found = resp_parser_next(&parser, &at, end)) != RESP_PARSER_MORE) {
            struct string word;
            const char *next = parser.packed_args,
                       *last = found == RESP_PARSER_REQUEST ? next + parser.bytes : next;
            uint32_t word_count = 0;
            while (found == RESP_PARSER_REQUEST && string_next(&next, last, &word))
                word_count++;
            if (found == RESP_PARSER_REQUEST && (word_count == 0 || next != last))
                abort();
            if (found == RESP_PARSER_REQUEST)
                hash = hash_bytes(hash, parser.packed_args, parser.bytes);
            else if (found == RESP_PARSER_ERROR)
                hash = hash_bytes(hash, parser.error, strlen(parser.error));
            hash = hash_bytes(hash, (const char *)&found, sizeof found);
        }
        free(chunk);
    }
    resp_parser_release(&parser);
    return hash;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    uint64_t whole = hash_parser_results(data, size, size + 1);
    for (size_t step = 1; step < 8; step += 3)
        if (hash_parser_results(data, size, step) != whole)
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
    "*1\r\n", "*2\r\n",  "*3\r\n", "*0\r\n", "*-1\r\n", "$4\r\n",   "$1\r\n", "$0\r\n", "$-1\r\n",
    "PING",   "\r\n",    "\r",     "\n",     "a",       "\"",       "'",      "\\",     "\\x41",
    " ",      "set a b", "post",   "Host:",  "\t",      "*1\r\n$4", "GET ",   "$3\r\n", "SET"};

int main(int argc, char **argv)
{
    uint8_t bytes[600];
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
