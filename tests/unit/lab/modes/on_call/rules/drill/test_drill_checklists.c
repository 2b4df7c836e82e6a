/* Types each drill's own checklists into that drill, which must accept every step and pass. */
/* Tier: first, drill. */
#include "tests/unit/fixtures/session_fixture.h"

#include "lab/modes/on_call/rules/drill/state.h"

#define FIVE_NODES "redis-2 redis-3 redis-4 redis-5 redis-6"

/* Where the reader types a step. The first row with the drill, the block and the start of the
 * step's title applies, and "" matches anything. The default is the login host. */
static const struct {
    const char *drill, *block, *title, *hosts;
} step_hosts[] = {
    {"backup", "", "Backup host", "backup-1"},
    {"backup", "", "", "redis-2"},
    {"replica", "", "Each", "redis-1 redis-2"},
    {"replica", "", "Replica", "redis-2"},
    {"replica", "", "", "redis-1"},
    {"sentinel", "", "Each", "redis-1 redis-2 redis-3"},
    {"sentinel", "", "", "redis-1"},
    {"cluster", "", "New node", "redis-7"},
    {"cluster", "", "Both", "redis-5 redis-7"},
    {"cluster", "", "One", "redis-2"},
    {"cluster", "redis-cluster", "", "redis-1 " FIVE_NODES},
    {"cluster", "", "Each node", FIVE_NODES " redis-7"},
    {"cluster", "", "", "redis-1 " FIVE_NODES " redis-7"},
};

/* What the reader does before a checklist, because its introduction asks for it. */
static const struct {
    const char *block, *line;
} preparations[] = {
    {"redis-restore", "scp backup-1:redis-*.rdb /root/backup.rdb"},
    {"redis-cluster-replica", "wait"},
};

/* The words that the reader replaces with the reply to an earlier step. */
static const struct {
    const char *word, *value;
} replacements[] = {{"MASTER_ID", "{n5.node_id}"}, {"DEAD_ID", "{n1.node_id}"}};

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Returns the number of problems, so that one run reports all of them. */
static unsigned type_line(struct drill *drill, const char *line)
{
    assert_true(drill_submit_line(drill, line));
    drill_advance_until_ready(drill);
    while (drill_advance(drill, SECOND_NS))
        continue;

    /* Some steps expect that grep finds nothing, or that curl times out on an open WebSocket. */
    const bool has_failed = drill->line.failed && !strstr(line, "grep") && !strstr(line, "/ws");
    if (!drill->line.is_refused && !has_failed && !drill->advice.is_mistake)
        return 0;

    print_error("%s (%s): %s\n  %s\n", drill->about.id, drill->advice.name, line,
                oncall_entry(drill->console, oncall_entry_count(drill->console) - 1).text);
    return 1;
}

static void append_command(const struct drill *drill, struct text *to, const char *code)
{
    for (size_t i = 0; i < sizeof replacements / sizeof *replacements; i++) {
        const char *word = strstr(code, replacements[i].word);
        if (!word)
            continue;
        text_add_bytes(to, code, (size_t)(word - code));
        drill_expand(drill, to, replacements[i].value);
        code = word + strlen(replacements[i].word);
    }
    text_add(to, code);
}

/* Sets a step's directives in the block that its title names, in place of the present ones. */
static void append_nginx_edit(struct text *to, const struct advice_step *step)
{
    static const struct {
        const char *title, *file, *range, *anchor;
    } blocks[] = {{"location", "sites-enabled/default", "/location/,/}/", "/proxy_pass/a"},
                  {"upstream", "sites-enabled/default", "/^upstream/,/}/", "/^upstream/a"},
                  {"events", "nginx.conf", "", "/^events/a"},
                  {"top", "nginx.conf", "", "/^worker_processes/a"}};
    size_t at = 0;
    while (!strstr(step->place[LANGUAGE_EN], blocks[at].title)) {
        at++;
        assert_true(at < sizeof blocks / sizeof *blocks);
    }

    for (const char *line = step->code[LANGUAGE_EN]; *line; line = strchr(line, '\n') + 1) {
        size_t name_bytes = strcspn(line, " ");
        if (starts_with(line, "server ") || starts_with(line, "proxy_set_header "))
            name_bytes += 1 + strcspn(line + name_bytes + 1, " ;");
        text_printf(to, "sed -i -e '%ss/^\\s*%.*s[ ;].*//' -e '%s %.*s' /etc/nginx/%s\n",
                    blocks[at].range, (int)name_bytes, line, blocks[at].anchor,
                    (int)strcspn(line, "\n"), line, blocks[at].file);
    }
}

static unsigned type_step(struct drill *drill, const struct advice_step *step)
{
    char script[COMMAND_BYTES], *rest = script;
    struct text text = TEXT_CLEARED(script);
    const char *code = step->code[LANGUAGE_EN];
    if (strcmp(step->syntax, "sh") == 0)
        append_command(drill, &text, code);
    else if (strcmp(step->syntax, "nginx") == 0)
        append_nginx_edit(&text, step);
    else
        text_printf(&text, "cat >> /etc/redis/redis.conf <<'EOF'\n%sEOF\n", code);

    unsigned problems = 0;
    for (const char *line; (line = strsep(&rest, "\n"));)
        if (*line)
            problems += type_line(drill, line);
    return problems;
}

static const char *find_hosts(const struct drill *drill, const struct advice_step *step)
{
    for (size_t i = 0; i < sizeof step_hosts / sizeof *step_hosts; i++)
        if (strcmp(step_hosts[i].drill, drill->about.id) == 0 &&
            (!*step_hosts[i].block || strcmp(step_hosts[i].block, step->block) == 0) &&
            starts_with(step->place[LANGUAGE_EN], step_hosts[i].title))
            return step_hosts[i].hosts;
    return drill->rules->name;
}

static unsigned follow_step(struct drill *drill, const struct advice_step *step)
{
    unsigned problems = 0;
    for (size_t i = 0; i < sizeof preparations / sizeof *preparations; i++)
        if (step->checklist_number == 1 && strcmp(preparations[i].block, step->block) == 0)
            problems += type_line(drill, preparations[i].line);

    char host[NAME_BYTES];
    for (const char *hosts = find_hosts(drill, step); text_list_next(&hosts, host, sizeof host);) {
        shell_login(drill_shell(drill), host);
        problems += type_step(drill, step);
    }
    return problems;
}

static unsigned follow_checklists(const char *id)
{
    char error[DRILL_TEXT_BYTES];
    struct drill *drill =
        drill_open(id, &(struct oncall_options){.language = LANGUAGE_EN}, &TEXT(error));
    assert_string_equal(error, "");
    drill_allow_pauses(drill);

    /* The steps outside the checklists configure the app, whose host has no such files. */
    unsigned problems = 0;
    struct advice runbook = drill_make_runbook(drill);
    for (int i = 0; i < runbook.count; i++)
        if (runbook.steps[i].checklist_number)
            problems += follow_step(drill, &runbook.steps[i]);
    advice_release(&runbook);

    drill_finish(drill);
    if (drill_verdict(drill) != DRILL_PASSED) {
        print_error("%s fails with `%s`\n", id, drill->advice.name);
        problems++;
    }
    drill_close(drill);
    return problems;
}

static void each_drill_is_passed_by_its_own_checklists(void **)
{
    static struct drill_listing drills[DRILLS_MAX];
    const uint32_t count = drill_list(drills, DRILLS_MAX);
    unsigned problems = 0;
    assert_true(count > 0);

    for (uint32_t i = 0; i < count; i++)
        if (drills[i].type->group == DRILL_GROUP_JOBS)
            problems += follow_checklists(drills[i].id);
    assert_int_equal(problems, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_drill_is_passed_by_its_own_checklists)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
