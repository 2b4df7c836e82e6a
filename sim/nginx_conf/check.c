/* Checks the directives against their table, in the order of ngx_conf_handler. */
#include <string.h>

#include "sim/nginx_conf/reader.h"

#define ANY_COUNT UINT16_MAX

enum nginx_context {
    IN_MAIN = 1,
    IN_EVENTS = 2,
    IN_HTTP = 4,
    IN_SERVER = 8,
    IN_LOCATION = 16,
    IN_UPSTREAM = 32,
    IN_SITE = IN_HTTP | IN_SERVER | IN_LOCATION,
    IN_ANY = IN_MAIN | IN_EVENTS | IN_SITE | IN_UPSTREAM
};

enum nginx_rule_flag {
    RULE_BLOCK = 1,
    RULE_ONCE = 2,      /* A block may have it only once. */
    RULE_INHERITED = 4, /* It applies in nested blocks that have no directive with this name. */
    RULE_NOTED = 8,     /* Its effect is not simulated, and the user is told so. */
    RULE_SETTING = RULE_ONCE | RULE_INHERITED,
    RULE_NOTED_SETTING = RULE_NOTED | RULE_SETTING,
    RULE_NOTED_LIST = RULE_NOTED | RULE_INHERITED
};

struct nginx_rule {
    const char *name;
    uint16_t contexts, min_arguments, max_arguments, flags;
    nginx_directive_check *check;
    const char *choices;
};

/* --- Simple values ---------------------------------------------------------------------------- */

static bool refuse_directive(struct nginx_conf *conf, const struct nginx_directive *directive,
                             const char *reason)
{
    return NGINX_REFUSE(conf, directive, "\"%s\" directive %s", directive->words[0], reason);
}

static bool check_flag(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    if (nginx_same_name(directive->words[1], "on") || nginx_same_name(directive->words[1], "off"))
        return true;
    return NGINX_REFUSE(conf, directive,
                        "invalid value \"%s\" in \"%s\" directive, it must be \"on\" or \"off\"",
                        directive->words[1], directive->words[0]);
}

static bool check_number(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    uint64_t number;
    if (nginx_parse_number(directive->words[1], &number))
        return true;
    return refuse_directive(conf, directive, "invalid number");
}

static bool check_size(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    for (uint32_t i = 1; i < directive->count; i++)
        if (!nginx_is_size(directive->words[i]))
            return refuse_directive(conf, directive, "invalid value");
    return true;
}

/* The second time of keepalive_timeout is for the Keep-Alive header, which counts seconds. */
static bool check_time(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    uint64_t ns;
    for (uint32_t i = 1; i < directive->count; i++)
        if (!nginx_parse_time(directive->words[i], i == 1 ? NGINX_MILLISECONDS : NGINX_SECONDS,
                              &ns))
            return refuse_directive(conf, directive, "invalid value");
    return true;
}

static bool check_worker_processes(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    uint64_t number;
    if (strcmp(directive->words[1], "auto") == 0)
        return true;
    if (!nginx_parse_number(directive->words[1], &number))
        return refuse_directive(conf, directive, "invalid value");
    if (number == 0)
        return nginx_report_unsupported(conf, directive, directive->words[1], "value");
    return true;
}

static bool check_worker_connections(struct nginx_conf *conf,
                                     const struct nginx_directive *directive)
{
    uint64_t number;
    if (nginx_parse_number(directive->words[1], &number))
        return true;
    return NGINX_REFUSE(conf, directive, "invalid number \"%s\"", directive->words[1]);
}

static bool check_keepalive(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    uint64_t number;
    if (nginx_parse_number(directive->words[1], &number) &&
        (number > 0 || conf->has_default_keepalive))
        return true;
    return NGINX_REFUSE(conf, directive, "invalid value \"%s\" in \"keepalive\" directive",
                        directive->words[1]);
}

static bool check_gzip_level(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    uint64_t level;
    if (nginx_parse_number(directive->words[1], &level) && (level < 1 || level > 9))
        return NGINX_REFUSE(conf, directive, "value must be between 1 and 9");
    return check_number(conf, directive);
}

static bool check_error_log(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    for (uint32_t i = 2; i < directive->count; i++) {
        if (str_after_prefix(directive->words[i], "debug_"))
            return nginx_report_unsupported(conf, directive, directive->words[i], "log level");
        if (!word_listed(directive->words[i], "emerg alert crit error warn notice info debug"))
            return NGINX_REFUSE(conf, directive, "invalid log level \"%s\"", directive->words[i]);
        if (i > 2)
            return NGINX_REFUSE(conf, directive, "duplicate log level \"%s\"", directive->words[i]);
    }
    return true;
}

static bool log_format_precedes(const struct nginx_conf *conf, const struct nginx_directive *log)
{
    const struct nginx_directive *format = NULL;
    while ((format = nginx_conf_next_anywhere(conf, format, "log_format")) && format < log)
        if (nginx_same_name(nginx_directive_word(format, 1), log->words[2]))
            return true;
    return strcmp(log->words[2], "combined") == 0;
}

static bool check_add_header(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    if (directive->count == 4 && strcmp(directive->words[3], "always") != 0)
        return NGINX_REFUSE(conf, directive, "invalid parameter \"%s\"", directive->words[3]);
    return nginx_check_variable_syntax(conf, directive);
}

static bool check_access_log(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    if (directive->count == 2)
        return true;
    if (strcmp(directive->words[1], "off") == 0)
        return NGINX_REFUSE(conf, directive, "invalid parameter \"%s\"", directive->words[2]);
    if (!conf->is_partial && !log_format_precedes(conf, directive))
        return NGINX_REFUSE(conf, directive, "unknown log format \"%s\"", directive->words[2]);
    if (directive->count > 3)
        return nginx_report_unsupported(conf, directive, directive->words[3], "parameter");
    return true;
}

static bool check_try_files(struct nginx_conf *conf, const struct nginx_directive *directive)
{
    const char *last = directive->words[directive->count - 1];
    uint64_t code;
    if (last[0] == '=' && (!nginx_parse_number(last + 1, &code) || code > 999))
        return NGINX_REFUSE(conf, directive, "invalid code \"%s\"", last);
    return nginx_check_variable_syntax(conf, directive);
}

static bool check_choices(struct nginx_conf *conf, const struct nginx_directive *directive,
                          const char *choices)
{
    for (uint32_t i = 1; i < directive->count; i++) {
        char word[NGINX_NAME];
        text_add_lower(&TEXT_CLEARED(word), directive->words[i]);
        if (!word_listed(word, choices))
            return NGINX_REFUSE(conf, directive, "invalid value \"%s\"", directive->words[i]);
    }
    return true;
}

/* --- The table -------------------------------------------------------------------------------- */

static const struct nginx_rule nginx_rules[] = {
#define DIRECTIVE(...) {__VA_ARGS__},
#include "sim/nginx_conf/directives.def"
#undef DIRECTIVE
};

static const struct nginx_rule *find_directive_rule(const char *name, unsigned contexts)
{
    for (size_t i = 0; i < sizeof nginx_rules / sizeof *nginx_rules; i++)
        if ((nginx_rules[i].contexts & contexts) && strcmp(nginx_rules[i].name, name) == 0)
            return &nginx_rules[i];
    return NULL;
}

bool nginx_is_inherited(const char *name)
{
    const struct nginx_rule *rule = find_directive_rule(name, IN_SITE);
    return !rule || (rule->flags & RULE_INHERITED);
}

static bool check_directive(struct nginx_conf *conf, const struct nginx_directive *directive,
                            unsigned contexts)
{
    const char *name = directive->words[0];
    const struct nginx_rule *rule = find_directive_rule(name, contexts);
    if (!rule && find_directive_rule(name, IN_ANY))
        return refuse_directive(conf, directive, "is not allowed here");
    if (!rule && nginx_is_other_directive(name))
        return nginx_report_unsupported(conf, directive, name, "directive");
    if (!rule)
        return nginx_report(conf, nginx_problem_at(NGINX_UNKNOWN, directive),
                            "unknown directive \"%s\"", name);

    if (directive->is_block && !(rule->flags & RULE_BLOCK))
        return NGINX_REFUSE(conf, directive, "directive \"%s\" is not terminated by \";\"", name);
    if (!directive->is_block && (rule->flags & RULE_BLOCK))
        return NGINX_REFUSE(conf, directive, "directive \"%s\" has no opening \"{\"", name);
    if (directive->count - 1 < rule->min_arguments || directive->count - 1 > rule->max_arguments)
        return NGINX_REFUSE(conf, directive, "invalid number of arguments in \"%s\" directive",
                            name);
    if ((rule->flags & RULE_ONCE) &&
        nginx_conf_next(conf, directive->parent, NULL, name) != directive)
        return refuse_directive(conf, directive, "is duplicate");

    if ((rule->flags & RULE_NOTED) && nginx_conf_next_anywhere(conf, NULL, name) == directive)
        nginx_notify(conf, nginx_problem_at(NGINX_IGNORED, directive),
                     "\"%s\" directive has no effect on the simulated nginx", name);
    if (rule->choices)
        return check_choices(conf, directive, rule->choices);
    return !rule->check || rule->check(conf, directive);
}

/* --- Blocks ----------------------------------------------------------------------------------- */

/* Returns 0 for `map` and `types`, which hold data instead of directives. */
static unsigned context_inside(const struct nginx_directive *block)
{
    static const struct {
        const char *name;
        unsigned context;
    } blocks[] = {{"events", IN_EVENTS},
                  {"http", IN_HTTP},
                  {"server", IN_SERVER},
                  {"location", IN_LOCATION},
                  {"upstream", IN_UPSTREAM}};
    for (size_t i = 0; i < sizeof blocks / sizeof *blocks; i++)
        if (nginx_directive_is(block, blocks[i].name))
            return blocks[i].context;
    return 0;
}

static void check_block_end(struct nginx_conf *conf, const struct nginx_directive *block)
{
    if (nginx_directive_is(block, "http")) {
        nginx_check_references(conf, block->end);
        nginx_warn_of_server_names(conf);
    }
    if (!nginx_directive_is(block, "upstream") || nginx_conf_next(conf, block, NULL, "server"))
        return;
    if (conf->is_partial && nginx_conf_next(conf, block, NULL, "include"))
        return;

    struct nginx_problem problem = nginx_problem_at(NGINX_INVALID, block);
    problem.line = block->close_line;
    nginx_report(conf, problem, "no servers are inside upstream");
}

static void check_block(struct nginx_conf *conf, const struct nginx_directive *block,
                        unsigned contexts)
{
    const struct nginx_directive *directive = NULL;
    while ((directive = nginx_conf_next(conf, block, directive, NULL))) {
        if (conf->error.kind != NGINX_VALID)
            return;
        if (contexts == 0 && directive->is_block) {
            NGINX_REFUSE(conf, directive, "unexpected \"{\"");
        } else if (nginx_directive_is(block, "map")) {
            nginx_check_map_entry(conf, directive);
        } else if (contexts != 0) {
            /* Lenient reading also looks into a location that it cannot select. */
            const bool is_valid = check_directive(conf, directive, contexts);
            if (directive->is_block && (is_valid || nginx_directive_is(directive, "location")))
                check_block(conf, directive, context_inside(directive));
        }
    }
    if (block && block->close_line != 0)
        check_block_end(conf, block);
}

static void check_events(struct nginx_conf *conf)
{
    const struct nginx_problem problem = {.kind = NGINX_INVALID};
    const struct nginx_directive *events = nginx_conf_next(conf, NULL, NULL, "events");
    if (!events) {
        nginx_report(conf, problem, "no \"events\" section in configuration");
        return;
    }

    const struct nginx_directive *limit = nginx_conf_next(conf, events, NULL, "worker_connections");
    uint64_t connections;
    if (!nginx_parse_number(nginx_directive_word(limit, 1), &connections))
        return;
    const uint32_t sockets = nginx_count_listening_sockets(conf);
    if (connections <= sockets)
        nginx_report(conf, problem, "%u worker_connections are not enough for %u listening sockets",
                     (unsigned)connections, sockets);
}

bool nginx_conf_check(struct nginx_conf *conf)
{
    const struct nginx_problem parse_error = conf->error;
    /* Some checks compare all pairs of directives, so a huge import gets no warnings. */
    const bool is_huge =
        conf->count > NGINX_MAX_CHECKED || conf->word_bytes > 2 * NGINX_STORAGE_BYTES;
    if (conf->warn && (parse_error.kind != NGINX_VALID || is_huge))
        return parse_error.kind == NGINX_VALID;

    if (conf->warn && !nginx_conf_next(conf, NULL, NULL, "http") &&
        !nginx_conf_next(conf, NULL, NULL, "events")) {
        conf->is_partial = true;
        check_block(conf, NULL, IN_MAIN | IN_SITE);
        nginx_check_references(conf, conf->count);
        return true;
    }

    /* nginx handles each directive as it reads it, so a parse error comes after all of these. */
    conf->error = (struct nginx_problem){0};
    check_block(conf, NULL, IN_MAIN);
    if (conf->error.kind == NGINX_VALID)
        conf->error = parse_error;
    check_events(conf);
    return conf->error.kind == NGINX_VALID;
}
