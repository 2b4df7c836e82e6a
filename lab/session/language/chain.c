/* Splits a line at `&&` into its commands.  See chain.h. */
#include "lab/session/language/chain.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/commands.h"

bool is_variant_prefix(const char *word)
{
    return strlen(word) > 1 && word[strlen(word) - 1] == ':';
}

static bool is_time_prefix(const char *word)
{
    return word_listed(word, "at after every");
}

static void copy_words(struct command *to, const struct command *from, unsigned first, unsigned end)
{
    for (unsigned i = first; i < end && i < from->count; i++) {
        size_t bytes = strlen(command_word(from, i)) + 1;
        to->words[to->count] = from->words[i];
        to->words[to->count++].start = to->used;
        memcpy(to->bytes + to->used, command_word(from, i), bytes);
        to->used = (uint16_t)(to->used + bytes);
    }
}

/* Returns the index of the `&&` that ends the command whose name is at `verb`, or the count. */
static unsigned find_end(const struct command *line, unsigned verb)
{
    const char *name = command_word(line, verb);
    const struct lab_command *definition = lab_command_find(name);
    if (definition &&
        ((definition->flags & COMMAND_LESSON) || word_listed(name, "variant again act heard")))
        return line->count;
    for (unsigned i = verb + 1; i < line->count; i++) {
        const char *next = command_word(line, i + 1);
        /* The words of `tell` are data, so `&&` ends them only in front of a command. */
        if (strcmp(command_word(line, i), "&&") == 0 && !line->words[i].quoted &&
            (strcmp(name, "tell") != 0 || verb_find(next) || lab_command_find(next) ||
             is_variant_prefix(next)))
            return i;
    }
    return line->count;
}

bool command_chain_next(struct command_chain *chain, struct command *command)
{
    const struct command *line = chain->line;
    unsigned first = chain->next, verb = first;
    if (first >= line->count)
        return false;
    for (;;) {
        if (is_variant_prefix(command_word(line, verb))) {
            chain->variant = ++verb;
        } else if (is_time_prefix(command_word(line, verb))) {
            chain->time = verb + 1;
            verb += 2;
        } else {
            break;
        }
    }
    unsigned end = find_end(line, verb);
    memset(command, 0, sizeof *command);
    command->line = line->line;
    if (chain->variant && chain->variant <= first)
        copy_words(command, line, chain->variant - 1, chain->variant);
    if (chain->time && chain->time <= first)
        copy_words(command, line, chain->time - 1, chain->time + 1);
    copy_words(command, line, first, end);
    chain->first = first;
    chain->end = end;
    chain->next = end + (end + 1 < line->count);
    return true;
}

unsigned command_chain_word(const struct command_chain *chain, const struct command *command,
                            unsigned word)
{
    const unsigned inherited = command->count - (chain->end - chain->first);
    return chain->first + (word > inherited ? word - inherited : 0);
}
