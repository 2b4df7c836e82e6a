/*
 * Prepares a capacity search: extracts the lines of a file that build its world, its goals, and the
 * setting to raise.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/grow.h"
#include "lab/session/language/commands.h"
#include "lab/search/limit/trial_pool.h"
#include "sim/engine/need.h"
#include "sim/client/client.h"

#define LINE_BYTES      (2 * COMMAND_BYTES)
#define MAX_SEARCH_LOAD 1000000000000u
#define DEFAULT_START_LOAD                                                                         \
    50 /* The starting load if the file's is 0/s, max or auto. */

struct opening {
    struct limit_trial_pool *bench;
    struct limit_setup *setup;
    const struct limit_options *options;
    struct text trouble;
    uint32_t goal_lines[GOALS_MAX];
};

static bool report_setup_error(struct opening *setup_context, const char *place,
                               const struct command *command, const struct error *error)
{
    if (command || (place == setup_context->options->file && error->line)) {
        language_error(&setup_context->trouble, place, command, error,
                       setup_context->options->language);
    } else {
        text_printf(&setup_context->trouble, "%s%s", place ? place : "", place ? ": " : "");
        error_add(&setup_context->trouble, error, setup_context->options->language);
    }
    language_clean(&setup_context->trouble, 0);
    return false;
}

/* In the message, {0} is replaced with `argument`. */
static bool report_setup_message(struct opening *setup_context, const char *given, const char *en,
                                 const char *ko)
{
    TEXT_TEMPLATE(&setup_context->trouble,
                  setup_context->options->language == LANGUAGE_KO ? ko : en, given);
    language_clean(&setup_context->trouble, 0);
    return false;
}

static void lines_add(struct limit_lines *lines, const char *line)
{
    lines->at = (char **)array_grow((void *)lines->at, lines->count, &lines->room, sizeof(char *));
    if (!(lines->at[lines->count++] = strdup(line)))
        abort();
}

static void lines_close(struct limit_lines *lines)
{
    for (uint32_t i = 0; i < lines->count; i++)
        free(lines->at[i]);
    free((void *)lines->at);
}

void limit_set_add(struct text *text, const char *part, const char *key, const char *value)
{
    const char *quote = strchr(value, ' ') && value[0] != '"' ? "\"" : "";
    const char *const words[] = {"set ", part, " ", key, "=", quote, value, quote};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        text_add(text, words[i]);
}

/* --- The file --------------------------------------------------------------------------------- */

/* Every line that is not one of the lab's own commands is kept. The world accepts it or reports
 * an error. */
static bool line_builds(const struct command *command)
{
    const char *name = command_word(command, 0);
    return command->count > 0 && !lab_command_find(name) && !strchr(name, ':');
}

static void record_schedule_time(struct limit_plans *plans, const struct command *command)
{
    const char *name = command_word(command, 0);
    bool once = strcmp(name, "at") == 0 || strcmp(name, "after") == 0;
    uint64_t *first_ns = once ? &plans->once_ns : &plans->every_ns, time_ns;
    struct error error;
    if ((once || strcmp(name, "every") == 0) &&
        value_parse(command_word(command, 1), UNIT_DURATION, NULL, &time_ns, &error) &&
        time_ns < *first_ns)
        *first_ns = time_ns;
}

static bool extract_limit_script(struct opening *setup_context, char *rest)
{
    struct limit_setup *setup = setup_context->setup;
    struct command command;
    struct error error = {0};
    char *to = setup->script;
    bool built = false, own = !setup_context->options->untils || !setup_context->options->untils[0];
    uint32_t number = 1, count;
    setup->plans = (struct limit_plans){TIME_NEVER, TIME_NEVER};
    for (char *line; (line = language_next_line(&rest, &count)); number += count) {
        if (!language_split(&command, line, number, &error))
            return report_setup_error(setup_context, setup_context->options->file, &command,
                                      &error);
        const char *name = command_word(&command, 0);
        built |= strcmp(name, "run") == 0;
        if (own && strcmp(name, "goal") == 0) {
            if (!goals_parse(&setup->goals, &command, &error))
                return report_setup_error(setup_context, setup_context->options->file, &command,
                                          &error);
            setup_context->goal_lines[setup->goals.count - 1] = number;
        }
        if (!built)
            record_schedule_time(&setup->plans, &command);
        if ((!built && line_builds(&command)) || command.count == 0)
            to = stpcpy(to, line);
        to = stpcpy(to, rest ? "\n" : "");
    }
    return true;
}

static struct session *session_of(const struct limit_setup *setup, uint32_t seed,
                                  struct error *error)
{
    const struct session_options options = {.seed = LIMIT_SEED_FIRST + seed,
                                            .limits = &setup->limits,
                                            .arena_bytes = setup->arena_bytes,
                                            .alone = true};
    return session_open(setup->script, strlen(setup->script), &options, error);
}

struct session *limit_setup_build(const struct limit_setup *setup, uint32_t seed,
                                  struct error *error)
{
    struct session *session = session_of(setup, seed, error);
    if (!session)
        return NULL;
    bool good = session_build(session) != SESSION_FAILED;
    if (!good)
        *error = *session_error(session);
    for (uint32_t i = 0; good && i < setup->start.count; i++)
        good = session_line(session, setup->start.at[i], error);
    if (good)
        return session;
    session_close(session);
    return NULL;
}

static bool world_build(struct opening *setup_context)
{
    struct error error = {0};
    struct session *built = setup_context->bench->built =
        session_of(setup_context->setup, 0, &error);
    if (!built)
        return report_setup_error(setup_context, setup_context->options->file, NULL, &error);
    if (session_build(built) == SESSION_FAILED)
        return report_setup_error(setup_context, setup_context->options->file,
                                  session_failed_command(built), session_error(built));
    return true;
}

/* --- The options ------------------------------------------------------------------------------ */

static bool start_add(struct opening *setup_context, const char *option, const char *line)
{
    struct error error;
    if (!session_line(setup_context->bench->built, line, &error))
        return report_setup_error(setup_context, option, NULL, &error);
    lines_add(&setup_context->setup->start, line);
    return true;
}

static bool apply_set_options(struct opening *setup_context)
{
    char line[LINE_BYTES];
    struct text text = TEXT(line);
    struct command command;
    for (const char *const *set = setup_context->options->sets; set && *set; set++) {
        command_of(&command, "set", *set, (const char *)NULL);
        text_clear(&text);
        language_join(&text, &command);
        if (!start_add(setup_context, "--set", line))
            return false;
    }
    return true;
}

/* Adds a scheduled --with command, whose time is measured from the first request. */
static bool later_add(struct opening *setup_context, const struct command *command)
{
    char line[LINE_BYTES];
    struct text text = TEXT(line);
    struct command tail;
    struct error error;
    const char *name = command_word(command, 0);
    command_tail(&tail, command, 1);
    text_printf(&text, "%s ", strcmp(name, "at") == 0 ? "after" : name);
    language_join(&text, &tail);
    if (!session_line(setup_context->bench->built, line, &error))
        return report_setup_error(setup_context, "--with", NULL, &error);
    lines_add(&setup_context->setup->later, line);
    return true;
}

static bool apply_with_option(struct opening *setup_context, const char *line)
{
    struct command command;
    struct error error = {0};
    if (!language_split(&command, line, 0, &error))
        return report_setup_error(setup_context, "--with", NULL, &error);
    const char *name = command_word(&command, 0);
    if (strcmp(name, "at") == 0 || strcmp(name, "after") == 0 || strcmp(name, "every") == 0 ||
        strcmp(name, "ramp") == 0)
        return later_add(setup_context, &command);
    if (command.count == 0 || lab_command_find(name))
        return report_setup_message(
            setup_context, line,
            "--with: \"{0}\" is not a fault; use a command such as \"kill web-1\"",
            "--with: 장애 명령이 아닙니다: \"{0}\". \"kill web-1\" 같은 명령을 지정하세요");
    setup_context->setup->has_faults = true;
    return start_add(setup_context, "--with", line);
}

static bool finalize_limit_goals(struct opening *setup_context)
{
    struct goals *goals = &setup_context->setup->goals;
    struct error error = {0};
    char place[COMMAND_BYTES];
    uint32_t which;
    for (const char *const *until = setup_context->options->untils; until && *until; until++) {
        if (goals_parse_until(goals, *until, &error))
            continue;
        if (goals->count == GOALS_MAX)
            return report_setup_error(setup_context, "--until", NULL, &error);
        return report_setup_message(
            setup_context, *until,
            "--until: \"{0}\" is not a condition; use METRIC > VALUE, such as "
            "\"users.latency_p99 > 200ms\"",
            "--until: 올바른 조건이 아닙니다: \"{0}\". METRIC > VALUE 형식으로 입력하세요. 예: "
            "\"users.latency_p99 > 200ms\"");
    }
    if (goals_check(goals, setup_context->bench->built, &which, &error))
        return true;
    snprintf(place, sizeof place, "%s:%u",
             setup_context->options->file ? setup_context->options->file : "",
             setup_context->goal_lines[which]);
    return report_setup_error(setup_context, goals->own[which].breaks ? "--until" : place, NULL,
                              &error);
}

/* --- The setting to raise --------------------------------------------------------------------- */

static bool report_invalid_raise(struct opening *setup_context)
{
    return report_setup_message(
        setup_context, setup_context->options->raise,
        "--raise: cannot raise `{0}`; specify a numeric setting as NAME.SETTING, such as "
        "users.rate",
        "--raise: 올릴 수 없는 설정입니다: `{0}`. 숫자 설정을 NAME.SETTING 형식으로 지정하세요. "
        "예: users.rate");
}

static bool raised_find(struct opening *setup_context, uint32_t *id, int *row)
{
    struct world *world = limit_trial_pool_world(setup_context->bench);
    const char *raise = setup_context->options->raise, *dot = strchr(raise, '.');
    struct command command;
    struct error error = {0};
    char name[NAME_BYTES];
    if (!dot || strchr(raise, '='))
        return report_invalid_raise(setup_context);
    snprintf(name, sizeof name, "%.*s", (int)(dot - raise), raise);
    command_of(&command, name, (const char *)NULL);
    if (!(*id = need_component(world, &command, 0, &error)))
        return report_setup_error(setup_context, "--raise", NULL, &error);
    const struct kind *kind = component_kind(world, *id);
    if ((*row = parameter_find(kind, dot + 1)) < 0) {
        need_parameter(kind, dot + 1, 0, &error);
        return report_setup_error(setup_context, "--raise", NULL, &error);
    }
    enum unit unit = kind->parameters[*row].unit;
    return (unit != UNIT_TEXT && unit != UNIT_CHOICE && unit != UNIT_BOOLEAN) ||
           report_invalid_raise(setup_context);
}

static uint64_t load_unit_scale(enum unit unit)
{
    if (unit == UNIT_DURATION || unit == UNIT_SECONDS)
        return MS_NS;
    if (unit == UNIT_RATE)
        return RATE_ONE;
    return unit == UNIT_PERCENT ? PERCENT_ONE : unit == UNIT_FACTOR ? FACTOR_ONE : 1;
}

static enum limit_unit unit_of(const struct world *world, uint32_t client, int row)
{
    uint64_t op = parameter_get(world, client, CLIENT_OP);
    bool crowd = goals_is_crowd(world, client);
    if (row == CLIENT_CONNECTIONS)
        return crowd ? LIMIT_USERS : LIMIT_CONNECTIONS;
    if (row == CLIENT_SEND && op == CLIENT_OP_WS)
        return LIMIT_EACH_SENDS;
    if (row != CLIENT_RATE || crowd)
        return LIMIT_OTHER;
    if (op == CLIENT_OP_PUBLISH || op == CLIENT_OP_PRODUCE)
        return LIMIT_MESSAGES;
    const struct kind *kind = component_kind(world, client);
    return kind->asks && kind->asks(world, client) & ASKS_WRITES ? LIMIT_WRITES : LIMIT_REQUESTS;
}

static void init_raised_setting(struct limit_setup *setup, const struct world *world, uint32_t id,
                                int row)
{
    struct limit_raised *raised = &setup->raised;
    const struct parameter *parameter = &component_kind(world, id)->parameters[row];
    bool client = component_at(world, id)->kind == KIND_CLIENT;
    uint64_t own = parameter_get(world, id, (unsigned)row);
    memcpy(raised->part, component_at(world, id)->name, sizeof raised->part);
    snprintf(raised->key, sizeof raised->key, "%s", parameter->name);
    raised->unit = client ? unit_of(world, id, row) : LIMIT_OTHER;
    raised->kept_as = parameter->unit;
    raised->one = load_unit_scale(parameter->unit);
    raised->most = parameter->maximum / raised->one;
    raised->most = raised->most < MAX_SEARCH_LOAD ? raised->most : MAX_SEARCH_LOAD;
    raised->start = own == 0 || own > parameter->maximum ? DEFAULT_START_LOAD : own / raised->one;
    if (raised->start == 0 || (own == 0 && raised->unit == LIMIT_EACH_SENDS))
        raised->start = 1;
    setup->raised_is_load = raised->unit != LIMIT_OTHER;
    bool connects = raised->unit == LIMIT_USERS || raised->unit == LIMIT_CONNECTIONS;
    int people = client ? parameter_find(component_kind(world, id), "people") : -1;
    raised->with_people = connects && people >= 0 && parameter_get(world, id, (unsigned)people);
    setup->ports_end_it = connects && !raised->with_people;
    if (setup->ports_end_it)
        raised->most = LIMIT_PORTS_MAX;
    raised->start = raised->start < raised->most ? raised->start : raised->most;
}

/* The load generator is not part of the system under test, so it may use all ports of its
 * machine. */
static bool ports_widen(struct opening *setup_context, uint32_t client)
{
    struct limit_setup *setup = setup_context->setup;
    struct world *world = limit_trial_pool_world(setup_context->bench);
    uint32_t machine = component_at(world, client)->machine;
    struct limit_change *ports = &setup->ports;
    char line[LINE_BYTES];
    memcpy(setup->generator, component_at(world, machine)->name, sizeof setup->generator);
    *ports = (struct limit_change){.key = "ip_local_port_range", .value = LIMIT_PORTS};
    int row = parameter_find(component_kind(world, machine), ports->key);
    snprintf(ports->was, sizeof ports->was, "%s", parameter_text(world, machine, (unsigned)row));
    setup->own_ports = (uint64_t)metric_by_name(world, client, "free_ports");
    if (strcmp(ports->was, ports->value) == 0)
        return true;
    memcpy(ports->part, setup->generator, sizeof ports->part);
    limit_set_add(&TEXT_CLEARED(line), ports->part, ports->key, ports->value);
    return start_add(setup_context, NULL, line);
}

static bool choose_raised_setting(struct opening *setup_context)
{
    struct world *world = limit_trial_pool_world(setup_context->bench);
    const char *file = setup_context->options->file;
    uint32_t client = component_next(world, 0, KIND_CLIENT), id = client;
    if (!client)
        return report_setup_message(
            setup_context, file ? file : "This system",
            "{0} has no client to generate load. Add one with: add client users on "
            "HOST to=COMPONENT",
            "부하를 만들 클라이언트가 없습니다. 다음 명령으로 추가하세요: add client users "
            "on HOST to=COMPONENT");
    int row = goals_is_crowd(world, id) || parameter_get(world, id, CLIENT_RATE) == CLIENT_RATE_MAX
                  ? CLIENT_CONNECTIONS
                  : CLIENT_RATE;
    if (setup_context->options->raise && !raised_find(setup_context, &id, &row))
        return false;
    init_raised_setting(setup_context->setup, world, id, row);
    return ports_widen(setup_context, component_at(world, id)->kind == KIND_CLIENT ? id : client);
}

void limit_setup_load_add(struct text *text, const struct limit_setup *setup, uint64_t load)
{
    const struct limit_raised *raised = &setup->raised;
    char value[48];
    value_add_exact(&TEXT(value), load * raised->one, raised->kept_as, NULL);
    limit_set_add(text, raised->part, raised->key, value);
    if (raised->with_people)
        text_printf(text, " people=%s", value);
}

/* --- Opening and closing ---------------------------------------------------------------------- */

bool limit_setup_open(struct limit_trial_pool *bench, const char *script, size_t bytes,
                      const struct limit_options *options, struct limit_trouble *trouble)
{
    struct limit_setup *setup = &bench->setup;
    struct opening setup_context = {bench, setup, options, TEXT(trouble->words), {0}};
    char *copy = strndup(script, bytes);
    text_clear(&setup_context.trouble);
    if (!copy || !(setup->script = calloc(1, bytes + 1)))
        abort();
    if (options->limits)
        setup->limits = *options->limits;
    setup->arena_bytes = options->arena_bytes;
    bool good = extract_limit_script(&setup_context, copy) && world_build(&setup_context) &&
                apply_set_options(&setup_context);
    free(copy);
    for (const char *const *with = options->withs; good && with && *with; with++)
        good = apply_with_option(&setup_context, *with);
    return good && choose_raised_setting(&setup_context) && finalize_limit_goals(&setup_context);
}

void limit_setup_close(struct limit_trial_pool *bench)
{
    session_close(bench->built);
    free(bench->setup.script);
    lines_close(&bench->setup.start);
    lines_close(&bench->setup.later);
}
