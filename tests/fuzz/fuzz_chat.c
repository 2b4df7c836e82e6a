/*
 * Fuzzes the parser of pasted chats. Names and texts must be valid UTF-8 without control
 * characters.
 *
 * With FUZZER, libFuzzer drives the test. Otherwise, main combines chat fragments for a fixed
 * number of iterations.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistr.h>

#include "lab/base/paste/choices.h"

static void check(const char *text)
{
    if (u8_check((const uint8_t *)text, strlen(text)))
        abort();
    for (; *text; text++)
        if ((unsigned char)*text < ' ')
            abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct chat chat;
    chat.splits_questions = size % 2;
    chat_read(&chat, (const char *)data, size, (const char *const[]){"민수", "ann"}, 2);
    chat_is_pasted((const char *)data, size);
    for (uint32_t i = 0; i < chat.count; i++) {
        check(chat.lines[i].name);
        check(chat.lines[i].text);
        chat_is_small_talk(chat.lines[i].text);
        const char *const choices[] = {"스레드 풀", "cache-2", chat.lines[0].text};
        unsigned index = 0;
        int64_t bits = 0;
        chat_match_choice(chat.lines[i].text, choices, 3, &index);
        chat_match_components(chat.lines[i].text, choices, 3, &bits);
        if (index > 2 || bits > 7)
            abort();
        if (!chat.lines[i].text[0] || chat_parse_choice(chat.lines[i].text, 3) > 2)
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

static const char *const pieces[] = {
    "[",   "] [", "]",     "오후 ",     "3:25",         " PM",   "\n",      "\r",      " ",   ":",
    ",",   "\"",  "\",\"", "From ",     " to Everyone", " — ",   "2026년 ", "민수",    "ann", "한",
    "2번", "요",  "a ",    "\033[201~", "\u1106\u1175", "\n## ", "\n> ",    "참여자:", "?",   "Q1.",
    "**",  "|",   "(",     "](http"};

int main(int argc, char **argv)
{
    uint8_t bytes[1000];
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
