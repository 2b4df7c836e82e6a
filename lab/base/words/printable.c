/* Makes a user's text safe to print. */
#include "lab/base/words/printable.h"

#include <string.h>
#include <unistr.h>

size_t printable_bytes(const char *at)
{
    ucs4_t code = 0;
    int bytes = u8_strmbtouc(&code, (const uint8_t *)at);
    return bytes > 0 && code >= ' ' && (code < 0x7F || code >= 0xA0) ? (size_t)bytes : 0;
}

bool is_unicode_space(uint32_t code)
{
    return code == 0xA0 || code == 0x1680 || (code >= 0x2000 && code <= 0x200A) || code == 0x2028 ||
           code == 0x2029 || code == 0x202F || code == 0x205F || code == 0x3000;
}

char *make_printable(char *text)
{
    for (char *at = text; *at; at += printable_bytes(at))
        if (printable_bytes(at) == 0)
            *at = '?';
    return text;
}

struct printable printable_copy(const char *string)
{
    struct printable copy;
    text_add(&TEXT_CLEARED(copy.text), string);
    make_printable(copy.text);
    return copy;
}

void shell_word_append(struct text *text, const char *word)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                                "_./:=,%+@-~";
    if (word[0] && word[0] != '~' && word[strspn(word, plain)] == 0) {
        text_add(text, word);
        return;
    }
    text_add_char(text, '\'');
    for (size_t bytes; *word; word += bytes ? bytes : 1) {
        unsigned byte = (unsigned char)*word;
        bytes = printable_bytes(word);
        if (bytes == 0)
            text_printf(text, "'$'\\%u%u%u''", byte >> 6, byte >> 3 & 7, byte & 7);
        else if (byte == '\'')
            text_add(text, "'\\''");
        else
            text_add_bytes(text, word, bytes);
    }
    text_add_char(text, '\'');
}
