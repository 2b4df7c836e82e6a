/* The recurring parts of a meeting's page: names, code blocks, pictures and links. */
#include <string.h>

#include "lab/base/words/markdown.h"
#include "lab/base/words/printable.h"
#include "lab/modes/meeting/summary/retro.h"

#define COMMAND_LINE_BYTES 16384
#define SHELL_PLAIN        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./,:=+@"

const char *retro_say(enum language language, enum retro_word word)
{
    static const char *const words[RETRO_COUNT][2] = {
#define RETRO(id, en, ko) {en, ko},
#include "lab/modes/meeting/summary/retro.def"
#undef RETRO
    };
    return words[word][language == LANGUAGE_KO];
}

void retro_write_block(FILE *file, const char *marker, const char *words, unsigned context)
{
    fputs(marker, file);
    markdown_write(file, words, context);
    fputs("\n\n", file);
}

void retro_write_question(FILE *file, const char *question, const char *askers)
{
    char heading[COMMAND_LINE_BYTES];
    struct text text = TEXT_CLEARED(heading);
    text_add(&text, question);
    if (askers[0])
        text_printf(&text, " · %s", askers);

    /* A backtick in a name does not start code. */
    unsigned context = MARKDOWN_HEADING;
    if (!strchr(askers, '`'))
        context |= MARKDOWN_BACKTICKS;
    retro_write_block(file, "## ", heading, context);
}

void retro_write_labeled(const struct retro *retro, enum retro_word label, const char *words)
{
    if (!words[0])
        return;
    fprintf(retro->file, "- **%s**: ", retro_say(retro->language, label));
    markdown_write(retro->file, words, MARKDOWN_LINE_END | MARKDOWN_BACKTICKS);
    putc('\n', retro->file);
}

void retro_append_link(struct text *to, const char *site, const char *address)
{
    if (!site) {
        text_add(to, "outage ");
        shell_word_append(to, address);
        return;
    }

    /* A web page that was opened from a local file has no URL that others could use. */
    if (site[0] == '#')
        site = "outage.html";
    text_printf(to, "%.*s%s", (int)strcspn(site, "#"), site, address);
}

void retro_write_link(const struct retro *retro, const char *address)
{
    char link[COMMAND_LINE_BYTES];
    retro_append_link(&TEXT_CLEARED(link), retro->site, address);
    markdown_write(retro->file, link, retro->site ? MARKDOWN_URL : MARKDOWN_CODE_SPAN);
    putc('\n', retro->file);
}

void retro_picture(FILE *file, const char *words, const char *name)
{
    fputs("![", file);
    markdown_write(file, words, MARKDOWN_INLINE);
    fputs("](", file);
    markdown_write(file, name, MARKDOWN_FILE_NAME);
    fputs(")\n\n", file);
}

void retro_name_add(struct text *to, enum language language, uint32_t person, const char *name)
{
    if (name[0])
        text_add(to, name);
    else if (person < 4)
        text_add_char(to, (char)('A' + person));
    else
        text_printf(to, retro_say(language, RETRO_PERSON), person + 1);
}

void retro_person(FILE *file, enum language language, uint32_t person, const char *name)
{
    char shown[SAVED_NAME_BYTES];
    retro_name_add(&TEXT(shown), language, person, name);
    markdown_write(file, shown, MARKDOWN_INLINE);
}

void retro_write_fence(FILE *file, const char *language, const char *code)
{
    markdown_write_fence(file, language, code);
    putc('\n', file);
}

void retro_write_command(FILE *file, const char *name, const char *comment)
{
    char command[COMMAND_LINE_BYTES];
    struct text text = TEXT(command);
    text_add(&text, name[0] == '-' ? "outage ./" : "outage ");
    /* A Korean name needs no quotes. */
    const char *at = name;
    while (*at && (strchr(SHELL_PLAIN, *at) || ((*at & 0x80) && printable_bytes(at))))
        at += printable_bytes(at);
    if (name[0] && !*at)
        text_add(&text, name);
    else
        shell_word_append(&text, name);
    text_add(&text, comment);
    markdown_write(file, command, MARKDOWN_CODE_SPAN);
    putc('\n', file);
}

void retro_number_add(struct text *to, int64_t number)
{
    uint64_t size = number < 0 ? -(uint64_t)number : (uint64_t)number;
    text_printf(to, "%s%s", number < 0 ? "-" : "", GROUPED(size));
}
