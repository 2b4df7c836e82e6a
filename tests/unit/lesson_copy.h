/* A copy of a right lesson that may be damaged, and what `outage check` says to it. */
#ifndef TESTS_UNIT_LESSON_COPY_H
#define TESTS_UNIT_LESSON_COPY_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#include "lab/course/lesson/check.h"
#include "lab/course/lesson/reading.h"

enum { EN = 1, KO = 2, BOTH = 3, WORLD = 4 };
static const char *const names[] = {"en.md", "ko.md", "world.lab"};

struct copy {
    char parent[64], folder[80];
    char found[20000]; /* what check said */
    uint32_t failed;
};

static inline void file_write(const struct copy *copy, const char *name, const char *words)
{
    char path[200];
    snprintf(path, sizeof path, "%s/%s", copy->folder, name);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(words, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static inline char *lesson_file(const char *name)
{
    char path[4096];
    snprintf(path, sizeof path, "%s/lessons/skeleton/%s", OUTAGE_SOURCE_DIR, name);
    char *words = reading_file(path, NULL, &(struct error){0});
    assert_non_null(words);
    return words;
}

static inline void copy_open(struct copy *copy)
{
    memset(copy, 0, sizeof *copy);
    snprintf(copy->parent, sizeof copy->parent, "/tmp/outage-check-XXXXXX");
    assert_non_null(mkdtemp(copy->parent));
    snprintf(copy->folder, sizeof copy->folder, "%s/01-skeleton", copy->parent);
    assert_int_equal(mkdir(copy->folder, 0777), 0);
    for (unsigned i = 0; i < 3; i++) {
        char *words = lesson_file(names[i]);
        file_write(copy, names[i], words);
        free(words);
    }
}

static inline void copy_close(struct copy *copy)
{
    char path[200];
    for (unsigned i = 0; i < 3; i++) {
        snprintf(path, sizeof path, "%s/%s", copy->folder, names[i]);
        unlink(path);
    }
    assert_int_equal(rmdir(copy->folder), 0);
    assert_int_equal(rmdir(copy->parent), 0);
}

/* Every `from` of the files becomes `to`; what is not there is a mistake of the test. */
static inline void damage(const struct copy *copy, unsigned files, const char *from, const char *to)
{
    for (unsigned i = 0; i < 3; i++) {
        if (!(files & 1u << i))
            continue;
        char path[200], words[20000] = "";
        struct text text = TEXT(words);
        snprintf(path, sizeof path, "%s/%s", copy->folder, names[i]);
        char *was = reading_file(path, NULL, &(struct error){0}), *rest = was, *at;
        assert_non_null(was);
        if (!strstr(was, from))
            fail_msg("%s: no `%s` to damage", names[i], from);
        while ((at = strstr(rest, from))) {
            text_add_bytes(&text, rest, (size_t)(at - rest));
            text_add(&text, to);
            rest = at + strlen(from);
        }
        text_add(&text, rest);
        assert_false(text.cut);
        free(was);
        file_write(copy, names[i], words);
    }
}

static inline void report(void *user, const char *line)
{
    struct copy *copy = user;
    size_t used = strlen(copy->found), folder = strlen(copy->folder);
    const char *shown = strncmp(line, copy->folder, folder) == 0 ? line + folder + 1 : line;
    snprintf(copy->found + used, sizeof copy->found - used, "%s\n", shown);
}

static inline void look(struct copy *copy, unsigned seeds, enum language language)
{
    copy->failed = lesson_check(copy->folder, seeds, language, report, copy);
}

struct row {
    unsigned files;
    const char *from, *to;
    const char *said; /* place and beginning of the sentence; NULL: nothing is wrong */
};

static inline void rows_check(const struct row *rows, size_t count, unsigned seeds)
{
    static struct copy copy;
    for (size_t i = 0; i < count; i++) {
        copy_open(&copy);
        damage(&copy, rows[i].files, rows[i].from, rows[i].to);
        look(&copy, seeds, LANGUAGE_EN);
        copy_close(&copy);
        if (rows[i].said ? copy.failed == 0 || !strstr(copy.found, rows[i].said) : copy.failed)
            fail_msg("`%s` -> `%s`: wanted %s, found (%u):\n%s", rows[i].from, rows[i].to,
                     rows[i].said ? rows[i].said : "nothing", copy.failed, copy.found);
    }
}

#define ROWS(rows) (rows), sizeof(rows) / sizeof(rows)[0]

#endif
