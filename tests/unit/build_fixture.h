/* For tests of worlds that are built by keys. */
#ifndef TESTS_UNIT_BUILD_FIXTURE_H
#define TESTS_UNIT_BUILD_FIXTURE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "lab/editor/add.h"
#include "lab/editor/edit.h"
#include "lab/editor/recipe.h"
#include "lab/editor/remove.h"
#include "lab/session/language/text_file.h"
#include "lab/base/paths/places.h"

static struct plan plan;
static char story[1 << 16]; /* what was done, for a test that fails */

static inline struct world *world_of(struct session *session)
{
    return session_variant(session, 0)->world;
}

static inline struct session *opened(const char *script)
{
    static const struct world_limits limits = {1024, 16384, 65536, 65536};
    struct session_options options = {.branches = true, .limits = &limits, .arena_bytes = 1u << 28};
    struct error error;
    char why[400] = "";
    struct session *session = session_open(script, strlen(script), &options, &error);
    assert_non_null(session);
    if (session_build(session) != SESSION_FAILED)
        return session;
    language_error(&TEXT(why), "file", session_failed_command(session), session_error(session),
                   LANGUAGE_EN);
    fprintf(stderr, "%s\n---\n%s", story, script);
    fail_msg("%s", why);
    return NULL;
}

static inline void note(const char *line)
{
    size_t used = strlen(story);
    snprintf(story + used, sizeof story - used, "%s\n", line);
}

static inline void type(struct session *session, const char *line)
{
    struct error error;
    char why[400] = "";
    note(line);
    if (session_line(session, line, &error))
        return;
    error_add(&TEXT(why), &error, LANGUAGE_EN);
    fputs(story, stderr);
    fail_msg("%s", why);
}

static inline void carry_out(struct session *session)
{
    char line[COMMAND_BYTES];
    uint32_t first = typed_count(session);
    for (size_t at = 0; plan_next(&plan, &at, line);)
        type(session, line);
    typed_join(session, first);
}

static inline void add(struct session *session, enum addition_id what, const char *chosen)
{
    plan_add(&plan, world_of(session), what, chosen);
    assert_null(plan.refusal);
    carry_out(session);
}

static inline void take_out(struct session *session, const char *name)
{
    plan_remove(&plan, world_of(session), name);
    carry_out(session);
}

static inline int64_t figure(struct session *session, const char *name)
{
    struct value value;
    assert_true(session_figure(session, name, &value));
    return value.number;
}

static inline int by_text(const void *a, const void *b)
{
    return strcmp(a, b);
}

/* Each part with its machine and all its settings, by name. */
static inline char *parts_of(const struct world *world)
{
    enum { PARTS = 400, BYTES = 2400 };
    char(*rows)[BYTES] = calloc(PARTS, BYTES), *all = calloc(PARTS, BYTES);
    struct text whole = {all, (size_t)PARTS * BYTES, 0, false};
    size_t count = 0;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0; count++) {
        const struct component *part = component_at(world, id);
        const struct kind *kind = catalog[part->kind];
        assert_true(count < PARTS);
        struct text text = TEXT(rows[count]);
        text_add(&text, part->name);
        pair_add(&text, kind->name, part->machine ? name_of(world, part->machine) : "");
        bool joined = part->kind == KIND_KAFKA && *setting_text(world, id, "join");
        for (unsigned i = 0; i < (joined ? 1 : kind->parameter_count); i++) {
            text_add(&text, " "); /* a broker that joins keeps a copy of the topic's settings */
            setting_add(&text, world, id, kind->parameters[i].name);
        }
        text_add(&text, "\n");
    }
    qsort(rows, count, BYTES, by_text);
    for (size_t i = 0; i < count; i++)
        text_add(&whole, rows[i]);
    free(rows);
    return all;
}

static inline void assert_parts(const struct world *world, char *wanted)
{
    char *found = parts_of(world);
    size_t at = 0;
    while (found[at] && found[at] == wanted[at])
        at++;
    bool same = found[at] == wanted[at];
    while (at && found[at - 1] != '\n')
        at--;
    if (!same)
        fprintf(stderr, "%s\nwanted %.500s\nfound  %.500s\n", story, wanted + at, found + at);
    free(found);
    free(wanted);
    assert_true(same);
}

static inline void assert_file_builds_the_same(struct session *session)
{
    char *file = recipe_write(session, 0, true);
    struct session *again = opened(file);
    assert_parts(world_of(again), parts_of(world_of(session)));
    session_close(again);
    free(file);
}

static inline void start_over(struct session *session)
{
    struct typed typed;
    note("# 9");
    typed_take(&typed, session);
    assert_true(session_rewind(session, 0));
    session_part(session);
    assert_true(recipe_again(session, &typed, ""));
    typed_release(&typed);
}

/* Every client gets answers and no errors in the next second. */
static inline void assert_all_are_served(struct session *session)
{
    const struct world *world = world_of(session);
    int64_t failed = figure(session, "world.failed");
    type(session, "run 1s");
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        char name[NAME_BYTES + 20];
        bool stays = setting_is(world, id, "op", "ws"), works = is_kind(world, id, KIND_WORKER);
        if (!is_kind(world, id, KIND_CLIENT) && !works)
            continue;
        snprintf(name, sizeof name, "%s.%s", name_of(world, id),
                 works   ? "done"
                 : stays ? "deliveries"
                         : "acked");
        if (figure(session, name) == 0)
            fail_msg("%s\n%s is 0", story, name);
    }
    if (figure(session, "world.failed") != failed)
        fail_msg("%s\nrequests fail", story);
}

#endif
