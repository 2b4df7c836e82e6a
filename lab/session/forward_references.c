/*
 * Resolves forward references in a file. See forward_references.h.
 *
 * Lines move only after a route has failed with an unknown name, so a file without forward
 * references runs in its written order. The new order stays, so a rewind repeats it.
 */
#include "lab/session/forward_references.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/session/session_state.h"

#define WAITING_MAX 16

/* The lines that wait for a name, from the innermost to the outermost. */
struct waiting_line {
    const struct command_packed *line;
    const struct waiting_line *outer;
    unsigned depth;
};

static bool execute_waiting(struct session *session, const struct waiting_line *outer,
                            struct command *command, struct error *error);

/* Returns the index of the later line that defines the name, or 0. */
static uint32_t find_definition(const struct session *session, const char *name)
{
    for (uint32_t i = session->cursor + 1; i < session->line_count; i++) {
        const char *verb = command_packed_word(session->lines[i], 0);
        if (word_listed(verb, "run variant rewind"))
            break;
        if (word_listed(verb, "add machine route") &&
            strcmp(command_packed_word(session->lines[i], verb[0] == 'a' ? 2 : 1), name) == 0)
            return i;
    }
    return 0;
}

/* Appends a route that does nothing, and returns its index.  It breaks a cycle, such as a route
 * that calls the server whose `route=` it is, until the real definition replaces it. */
static uint32_t append_placeholder(struct session *session, const struct command_packed *route)
{
    struct command command;
    command_of(&command, "route", command_packed_word(route, 1), "return", (const char *)NULL);
    command.line = route->line;
    struct command_packed *packed = xmalloc(command_packed_bytes(command.count, command.used));
    command_pack(packed, &command);
    session->lines = array_grow(session->lines, session->line_count,
                                &(uint32_t){session->line_count}, sizeof(void *));
    session->lines[session->line_count] = packed;
    return session->line_count++;
}

/* Moves the name's definition to the cursor.  Returns false if there is none that can run now. */
static bool move_definition(struct session *session, const char *name,
                            const struct waiting_line *waiting)
{
    uint32_t index = waiting->depth < WAITING_MAX ? find_definition(session, name) : 0;
    for (const struct waiting_line *at = waiting; index != 0 && at; at = at->outer) {
        if (at->line != session->lines[index])
            continue;
        bool is_route = strcmp(command_packed_word(at->line, 0), "route") == 0;
        index = is_route ? append_placeholder(session, at->line) : 0;
        break;
    }
    if (index == 0)
        return false;
    struct command_packed **next = &session->lines[session->cursor], *moved = session->lines[index];
    memmove(next + 1, next, (index - session->cursor) * sizeof(void *));
    *next = moved;
    return true;
}

/* An `add` that has moved may itself name a later host, route or backend. */
static bool define_operands(struct session *session, const struct waiting_line *waiting,
                            struct command *command, struct error *error)
{
    char name[NAME_BYTES];
    for (unsigned i = 4; i < waiting->line->count; i++) {
        const char *word = command_packed_word(waiting->line, i);
        const char *list = strchr(word, '=') ? strchr(word, '=') + 1 : word;
        while (text_list_next(&list, name, sizeof name)) {
            name[strcspn(name, ":")] = 0;
            if (!component_find(session->variants[0].world, name) &&
                move_definition(session, name, waiting) &&
                !execute_waiting(session, waiting, command, error))
                return false;
        }
    }
    return true;
}

static bool execute_waiting(struct session *session, const struct waiting_line *outer,
                            struct command *command, struct error *error)
{
    const struct waiting_line waiting = {session->lines[session->cursor], outer,
                                         outer ? outer->depth + 1 : 0};
    const char *verb = command_packed_word(waiting.line, 0);
    if (outer && strcmp(verb, "add") == 0 && !define_operands(session, &waiting, command, error))
        return false;
    for (;;) {
        command_unpack(command, session->lines[session->cursor++]);
        if (session_execute(session, command, UINT32_MAX, SOURCE_FILE, error))
            return true;
        if (strcmp(verb, "route") != 0 ||
            (error->id != ERROR_UNKNOWN_NAME && error->id != ERROR_NOTHING_NAMED))
            return false;
        session->cursor--;
        if (!move_definition(session, error->arguments[0], &waiting)) {
            session->cursor++;
            return false;
        }
        if (!execute_waiting(session, &waiting, command, error))
            return false;
    }
}

bool line_execute_next(struct session *session, struct command *command, struct error *error)
{
    return execute_waiting(session, NULL, command, error);
}
