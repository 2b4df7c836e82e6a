/* Finds pasted characters in a simulated nginx's files. See nginx_notes.h. */
#include "lab/session/nginx_notes.h"

#include <string.h>

#include "lab/session/language/pasted.h"
#include "sim/balancer/nginx_files.h"
#include "sim/balancer/nginx_package.h"
#include "sim/nginx_conf/nginx_conf.h"

struct nginx_note {
    struct text *output;
    enum language language;
    struct error invisible;
};

static void nginx_notes_visit_word(void *user, const char *file, uint32_t line, const char *word,
                                   size_t bytes)
{
    struct nginx_note *note = user;
    if (note->invisible.id || !pasted_find_invisible(&note->invisible, word, bytes))
        return;

    text_printf(note->output, "%s: %s:%u: ", tr(note->language, "Note", "참고"), file, line);
    error_add(note->output, &note->invisible, note->language);
    text_add_char(note->output, '\n');
}

void nginx_notes_append(struct text *output, const struct world *world,
                        const struct command *command, enum language language)
{
    if (!command_word_is(command, 0, "tell") || !command_word_is(command, 2, "nginx"))
        return;

    const uint32_t id = nginx_package_owner(world, component_find(world, command_word(command, 1)));
    struct nginx_note note = {.output = output, .language = language};
    if (id)
        nginx_files_visit_words(world, id,
                                &(struct nginx_word_visitor){nginx_notes_visit_word, &note});
}
