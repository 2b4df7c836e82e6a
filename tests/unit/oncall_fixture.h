/* A small incident, in a folder of its own: a balancer whose only server is stopped. */
#ifndef TESTS_UNIT_ONCALL_FIXTURE_H
#define TESTS_UNIT_ONCALL_FIXTURE_H

#include "tests/unit/session_fixture.h"

#include <sys/stat.h>
#include <unistd.h>

#include "lab/course/incident/play/retro.h"

static const char night_world[] =
    "world \"Pages fail\"\n"
    "seed 5\n"
    "network latency=0.3ms\n"
    "machine internet\nmachine host-1\nmachine host-2\nmachine host-3\nmachine ops-1\n"
    "add server api-1 on host-1 service=5ms\n"
    "add server api-2 on host-2 service=5ms\n"
    "add balancer lb-1 on host-3 to=api-1 inter=1s fall=2 rise=1\n"
    "add store redis-1 on host-2\n"
    "add client users on internet to=lb-1 op=http rate=40/s connections=20 timeout=1s\n"
    "add monitor prom on ops-1 scrape_interval=2s evaluation_interval=2s group_wait=0s\n"
    "alert errors-high \"users.throughput < 20\" for=4s severity=page\n"
    "alert disk-host-2 \"users.throughput > -1\" severity=ticket\n"
    "watch users.refused users.throughput\n"
    "run 20s\n"
    "mark fault\n"
    "stop api-1\n"
    "run until errors-high.pages > 0 max 1min\n"
    "sign \"DOWN\" tell lb-1 show stat\n"
    "secret plug stecker\n"
    "takes 20s restart redis-1\n"
    "goal world.failed <= 200\n"
    "right list start\n"
    "variant wait\nvariant restart\nvariant list\nvariant start\n"
    "run 5s\n"
    "restart: restart lb-1\n"
    "list: set lb-1 to=api-2\n"
    "start: start api-1\n"
    "run 20s\n";
static const char night_words[] =
    "---\nid: pages\ntitle: Pages fail.\n---\n"
    "## page\n\nThey fail.\n\n## service\n\n`lb-1` and its servers.\n\n"
    "## hints\n\n- Which servers?\n- How many?\n- Who tells it?\n\n"
    "## ways\n\n- wait: Wait\n- restart: Restart the balancer\n- list: Another list\n"
    "- start: Start it again\n\n"
    "## cause\n\nA plug.\n\n## changed\n\nThe list.\n\n## sources\n\n- None\n";

static char night_folder[64];

static void night_write(const char *name, const char *text)
{
    char path[128];
    snprintf(path, sizeof path, "%s/%s", night_folder, name);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static int night_setup(void **state)
{
    (void)state;
    snprintf(night_folder, sizeof night_folder, "/tmp/outage-01-pages-XXXXXX");
    if (!mkdtemp(night_folder))
        return 1;
    night_write("world.lab", night_world);
    night_write("en.md", night_words);
    night_write("ko.md", night_words);
    return 0;
}

static int night_teardown(void **state)
{
    static const char *const names[] = {"world.lab", "en.md", "ko.md"};
    char path[128];
    (void)state;
    for (unsigned i = 0; i < 3; i++) {
        snprintf(path, sizeof path, "%s/%s", night_folder, names[i]);
        unlink(path);
    }
    return rmdir(night_folder);
}

/* The phone rings. */
static inline struct oncall *night_open_at(const char *folder)
{
    char why[1024];
    struct text text = TEXT(why);
    struct error error;
    const struct oncall_options options = {.language = LANGUAGE_EN};
    struct incident *incident = incident_open(folder, LANGUAGE_EN, &text);
    if (!incident)
        fail_msg("%s", why);
    struct oncall *oncall = oncall_open(incident, &options, &error);
    assert_non_null(oncall);
    oncall_settle(oncall);
    assert_int_equal(oncall_stage(oncall), ONCALL_RINGING);
    return oncall;
}

static inline struct oncall *night_open(void)
{
    return night_open_at(night_folder);
}

/* What was said since `from`, without what was typed. */
static inline const char *night_said(const struct oncall *oncall, uint32_t from)
{
    static char words[1 << 18];
    struct text text = TEXT(words);
    text_clear(&text);
    for (uint32_t i = from; i < oncall_said_count(oncall); i++) {
        const struct oncall_said entry = oncall_said(oncall, i);
        if (entry.kind == ONCALL_TYPED)
            continue;
        text_add(&text, entry.words);
        text_add_char(&text, '\n');
    }
    return words;
}

/* A line, and what it said when its answer was there. */
static inline const char *night_type(struct oncall *oncall, const char *line)
{
    uint32_t from = oncall_said_count(oncall);
    if (!oncall_type(oncall, line))
        fail_msg("`%s` was not taken", line);
    oncall_settle(oncall);
    return night_said(oncall, from);
}

#endif
