/* A host that a test steers, in place of lab/tui/term/host.c; and frames as the loop gives them. */
#ifndef TESTS_UNIT_HOST_FIXTURE_H
#define TESTS_UNIT_HOST_FIXTURE_H

#include "lab/app/task.h"
#include "lab/open.h"
#include "lab/session/link.h"
#include "lab/tui/term/host.h"
#include "tests/unit/lab_fixture.h"

static struct {
    bool is_page;
    char link[LINK_MOST + 1], file[PLACE_BYTES];
} host;

bool host_is_page(void)
{
    return host.is_page;
}

void host_unsaved(bool unsaved)
{
    (void)unsaved;
}

void host_copy(const char *text)
{
    (void)text;
}

void host_mouse(bool selects)
{
    (void)selects;
}

void host_link(const char *url)
{
    snprintf(host.link, sizeof host.link, "%s", url);
}

void host_file_written(const char *path)
{
    snprintf(host.file, sizeof host.file, "%s", path);
}

static inline bool go_to(struct lab *lab, const char *word)
{
    struct address address;
    assert_true(address_is(word));
    address_read(word, &address);
    return open_address(&lab->model, &address);
}

static inline void frames(struct lab *lab, uint64_t wall_ns)
{
    for (uint64_t at = 0; at < wall_ns && update_wants_frames(&lab->model); at += FRAME_NS) {
        update_time(&lab->model, FRAME_NS);
        while (update_work(&lab->model))
            ;
    }
}

static inline void say(struct lab *lab, const char *line)
{
    type(lab, ":");
    type(lab, line);
    press(lab, KEY_CODE_ENTER);
}

static inline void resize(struct lab *lab, int rows, int columns)
{
    assert_true(canvas_resize(&lab->canvas, rows, columns));
    update_size(&lab->model, rows, columns);
}

#endif
