/* Parses a haproxy.cfg line by line into sections, and records the lines that are skipped. */
#include "lab/tools/import/formats/haproxy/file.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/words/words.h"
#include "lab/tools/import/formats/haproxy/tokens.h"
#include "sim/engine/need.h"

enum reason {
#define REASON(id, en, ko) REASON_##id,
#include "lab/tools/import/formats/haproxy/haproxy.def"
};

static const struct {
    const char *words[LANGUAGES];
} reasons[] = {
#define REASON(id, en, ko) {{en, ko}},
#include "lab/tools/import/formats/haproxy/haproxy.def"
};

static const struct {
    const char *name;
    enum reason reason;
} keywords[] = {
#define KEYWORD(name, reason) {name, REASON_##reason},
#include "lab/tools/import/formats/haproxy/haproxy.def"
};

/* --- Helpers for each line -------------------------------------------------------------------- */

void haproxy_report_error(struct haproxy_reader *reader, unsigned word, const struct error *error)
{
    import_report_error(reader->import, reader->command->line, reader->command->words[word].column,
                        error);
}

void haproxy_skip_line(struct haproxy_reader *reader, const char *name, const char *en,
                       const char *ko)
{
    plan_skip_line(reader->plan, reader->command->line, name,
                   reader->import->language == LANGUAGE_KO ? ko : en);
}

/* Returns whether the simulated balancer supports this value. If not, the line is skipped rather
 * than rejected, because HAProxy accepts it. */
static bool is_supported_balancer_value(struct haproxy_reader *reader, const char *parameter,
                                        uint64_t value)
{
    const struct kind *kind = catalog[KIND_BALANCER];
    const struct parameter *row = &kind->parameters[parameter_find(kind, parameter)];
    char min[48], max[48], en[160], ko[160];
    if (row->unit == UNIT_TEXT || (value >= row->minimum && value <= row->maximum))
        return true;
    value_add_exact(&TEXT(min), row->minimum, row->unit, NULL);
    value_add_exact(&TEXT(max), row->maximum, row->unit, NULL);
    text_printf(&TEXT(en), "the supported range is %s to %s", min, max);
    text_printf(&TEXT(ko), "지원 범위는 %s부터 %s까지입니다", min, max);
    haproxy_skip_line(reader, parameter, en, ko);
    return false;
}

void haproxy_parse_number(struct haproxy_reader *reader, unsigned word, const char *parameter,
                          uint64_t *number)
{
    struct error error;
    uint64_t value;
    if (!value_parse(command_word(reader->command, word), UNIT_COUNT, NULL, &value, &error))
        haproxy_report_error(reader, word < reader->command->count ? word : word - 1, &error);
    else if (is_supported_balancer_value(reader, parameter, value))
        *number = value;
}

void haproxy_parse_duration(struct haproxy_reader *reader, unsigned word, const char *parameter,
                            uint64_t *time_ns)
{
    struct error error;
    uint64_t value;
    if (!haproxy_parse_time(command_word(reader->command, word), &value, &error))
        haproxy_report_error(reader, word < reader->command->count ? word : word - 1, &error);
    else if (is_supported_balancer_value(reader, parameter, value))
        *time_ns = value;
}

static void copy_haproxy_name(char to[HAPROXY_NAME], const char *from)
{
    struct text text = {to, HAPROXY_NAME, 0, false};
    text_clear(&text);
    text_add(&text, from);
}

/* --- Supported keywords ----------------------------------------------------------------------- */

static void parse_haproxy_mode(struct haproxy_reader *reader)
{
    reader->proxy->tcp = strcmp(command_word(reader->command, 1), "tcp") == 0;
}

/* An unsupported algorithm is replaced by the most similar supported policy. */
static void parse_haproxy_balance(struct haproxy_reader *reader)
{
    static const struct {
        const char *name, *policy;
    } similar[] = {{"static-rr", "roundrobin"}, {"random", "roundrobin"}, {"first", "roundrobin"},
                   {"uri", "source"},           {"url_param", "source"},  {"hdr", "source"},
                   {"hash", "source"},          {"rdp-cookie", "source"}};
    const char *word = command_word(reader->command, 1);
    char en[160] = "not simulated; using policy=",
         ko[160] = "시뮬레이션하지 않음. 대체 설정: policy=";
    if (word_listed(word, "roundrobin leastconn source")) {
        copy_haproxy_name(reader->proxy->policy, word);
        return;
    }
    for (size_t i = 0; i < sizeof similar / sizeof similar[0]; i++) {
        if (strncmp(word, similar[i].name, strlen(similar[i].name)) != 0)
            continue;
        copy_haproxy_name(reader->proxy->policy, similar[i].policy);
        strcat(en, similar[i].policy);
        strcat(ko, similar[i].policy);
        haproxy_skip_line(reader, "balance", en, ko);
        return;
    }
    struct error error;
    error_set(&error, ERROR_NOT_A_CHOICE, 0, word, "roundrobin|leastconn|source|first|uri|random");
    haproxy_report_error(reader, reader->command->count > 1, &error);
}

static void parse_haproxy_bind(struct haproxy_reader *reader)
{
    for (unsigned i = 2; i < reader->command->count; i++)
        reader->proxy->tls |= strcmp(command_word(reader->command, i), "ssl") == 0;
}

static void parse_haproxy_route(struct haproxy_reader *reader)
{
    struct haproxy_proxy *proxy = reader->proxy;
    const char *name = command_word(reader->command, 1);
    if (strchr(name, '%') || proxy->section == SECTION_DEFAULTS) {
        reader->file->has_dynamic_backend = true;
        haproxy_skip_line(
            reader, "use_backend",
            "the backend name depends on the request, so each backend gets its own load balancer",
            "백엔드 이름이 요청에 따라 달라지므로 백엔드마다 로드 밸런서를 따로 만듭니다");
        return;
    }
    struct haproxy_route *route = ARRAY_PUSH(proxy->routes, proxy->route_count);
    copy_haproxy_name(route->backend, name);
    route->line = reader->command->line;
    route->is_default = strcmp(command_word(reader->command, 0), "default_backend") == 0;
}

static void parse_haproxy_cookie(struct haproxy_reader *reader)
{
    reader->proxy->cookie = true;
}

static void parse_haproxy_maxconn(struct haproxy_reader *reader)
{
    haproxy_parse_number(reader, 1, "maxconn", &reader->proxy->maxconn);
}

static void parse_haproxy_retries(struct haproxy_reader *reader)
{
    haproxy_parse_number(reader, 1, "retries", &reader->proxy->retries);
}

static void parse_haproxy_disabled(struct haproxy_reader *reader)
{
    reader->proxy->disabled = strcmp(command_word(reader->command, 0), "disabled") == 0;
}

/* Parses `option httpchk` with METHOD URI or only a URI, and `http-check send uri /health`,
 * which exists since 2.2. */
static void parse_haproxy_http_check(struct haproxy_reader *reader)
{
    const struct command *words = reader->command;
    struct haproxy_proxy *proxy = reader->proxy;
    bool is_option = strcmp(command_word(words, 0), "option") == 0;
    if (is_option) {
        proxy->check_type = HAPROXY_CHECK_HTTP;
        copy_haproxy_name(proxy->check_uri, words->count > 3   ? command_word(words, 3)
                                            : words->count > 2 ? command_word(words, 2)
                                                               : "/");
    }
    for (unsigned i = 2; !is_option && i + 1 < words->count; i++)
        if (strcmp(command_word(words, i), "uri") == 0)
            copy_haproxy_name(proxy->check_uri, command_word(words, i + 1));
    if (!is_option && strcmp(command_word(words, 1), "send") != 0)
        haproxy_skip_line(reader, "http-check", reasons[REASON_CHECK].words[0],
                          reasons[REASON_CHECK].words[1]);
}

static void parse_haproxy_redispatch(struct haproxy_reader *reader)
{
    reader->proxy->redispatch = true;
    if (reader->command->count > 2 && strcmp(command_word(reader->command, 2), "-1") != 0)
        haproxy_skip_line(
            reader, "option redispatch",
            "the interval is not simulated; with a cookie, the last retry goes to another server",
            "간격 값은 시뮬레이션하지 않습니다. 쿠키가 있으면 마지막 재시도 요청만 다른 서버로 "
            "보냅니다");
}

static void parse_haproxy_redis_check(struct haproxy_reader *reader)
{
    reader->proxy->check_type = HAPROXY_CHECK_PING;
}

/* Recognizes the Redis checks `tcp-check send PING` and `tcp-check expect string role:master`. */
static void parse_haproxy_tcp_check(struct haproxy_reader *reader)
{
    struct haproxy_proxy *proxy = reader->proxy;
    for (unsigned i = 2; i < reader->command->count; i++) {
        const char *word = command_word(reader->command, i);
        if (strstr(word, "role:master"))
            proxy->check_type = HAPROXY_CHECK_MASTER;
        else if (strncmp(word, "PING", 4) == 0 && proxy->check_type != HAPROXY_CHECK_MASTER)
            proxy->check_type = HAPROXY_CHECK_PING;
    }
}

static void parse_haproxy_connect_timeout(struct haproxy_reader *reader)
{
    unsigned word = reader->command->count > 2 ? 2 : 1; /* The legacy form is `contimeout 5000`. */
    if (strcmp(command_word(reader->command, word), "0") == 0)
        reader->proxy->connect_timeout_ns = HAPROXY_UNSET;
    else
        haproxy_parse_duration(reader, word, "timeout_connect", &reader->proxy->connect_timeout_ns);
}

static void parse_haproxy_server_timeout(struct haproxy_reader *reader)
{
    haproxy_parse_duration(reader, reader->command->count > 2 ? 2 : 1, "timeout_server",
                           &reader->proxy->server_timeout_ns);
}

static void parse_haproxy_client_timeout(struct haproxy_reader *reader)
{
    /* A value that cannot be read, such as an unset variable, must not reject the whole file. */
    struct error error;
    uint64_t timeout_ns;
    const char *value = command_word(reader->command, reader->command->count > 2 ? 2 : 1);
    if (haproxy_parse_time(value, &timeout_ns, &error) && timeout_ns <= INT32_MAX * MS_NS)
        reader->proxy->client_timeout_ns = timeout_ns;
    else
        haproxy_skip_line(reader, "timeout client", "the value is not a valid timeout",
                          "올바른 타임아웃 값이 아닙니다");
}

static void parse_haproxy_check_timeout(struct haproxy_reader *reader)
{
    haproxy_parse_duration(reader, 2, "timeout_check", &reader->proxy->check_timeout_ns);
}

static void parse_haproxy_queue_timeout(struct haproxy_reader *reader)
{
    haproxy_parse_duration(reader, 2, "timeout_queue", &reader->proxy->queue_timeout_ns);
}

static void parse_haproxy_tunnel_timeout(struct haproxy_reader *reader)
{
    haproxy_parse_duration(reader, 2, "timeout_tunnel", &reader->proxy->tunnel_timeout_ns);
}

static void parse_haproxy_hash_type(struct haproxy_reader *reader)
{
    reader->proxy->consistent = strcmp(command_word(reader->command, 1), "consistent") == 0;
    if (reader->command->count > 2)
        haproxy_skip_line(reader, "hash-type", "the default hash function is used",
                          "기본 해시 함수를 사용합니다");
}

static void parse_haproxy_allbackups(struct haproxy_reader *reader)
{
    reader->proxy->all_backups = true;
}

static const struct {
    const char *name;
    void (*parse)(struct haproxy_reader *reader);
} supported_keywords[] = {{"mode", parse_haproxy_mode},
                          {"balance", parse_haproxy_balance},
                          {"hash-type", parse_haproxy_hash_type},
                          {"bind", parse_haproxy_bind},
                          {"default_backend", parse_haproxy_route},
                          {"use_backend", parse_haproxy_route},
                          {"cookie", parse_haproxy_cookie},
                          {"maxconn", parse_haproxy_maxconn},
                          {"retries", parse_haproxy_retries},
                          {"disabled", parse_haproxy_disabled},
                          {"enabled", parse_haproxy_disabled},
                          {"option httpchk", parse_haproxy_http_check},
                          {"http-check", parse_haproxy_http_check},
                          {"option redispatch", parse_haproxy_redispatch},
                          {"redispatch", parse_haproxy_redispatch},
                          {"option redis-check", parse_haproxy_redis_check},
                          {"option tcp-check", NULL}, /* The tcp-check lines define the check. */
                          {"tcp-check", parse_haproxy_tcp_check},
                          {"timeout connect", parse_haproxy_connect_timeout},
                          {"contimeout", parse_haproxy_connect_timeout},
                          {"timeout server", parse_haproxy_server_timeout},
                          {"srvtimeout", parse_haproxy_server_timeout},
                          {"timeout client", parse_haproxy_client_timeout},
                          {"clitimeout", parse_haproxy_client_timeout},
                          {"timeout check", parse_haproxy_check_timeout},
                          {"timeout queue", parse_haproxy_queue_timeout},
                          {"timeout tunnel", parse_haproxy_tunnel_timeout},
                          {"option allbackups", parse_haproxy_allbackups},
                          {"server", haproxy_parse_server},
                          {"server-template", haproxy_parse_server},
                          {"default-server", haproxy_parse_server}};
enum {
    SUPPORTED_KEYWORDS = sizeof supported_keywords / sizeof supported_keywords[0],
    KEYWORDS = sizeof keywords / sizeof keywords[0]
};

/* --- Parsing a line --------------------------------------------------------------------------- */

static void skip_unsupported_keyword(struct haproxy_reader *reader, const char *keyword)
{
    const char *name = keyword;
    const char *nearest = NULL;
    unsigned distance = 99;
    char en[128] = "unknown to HAProxy 2.6", ko[128] = "HAProxy 2.6에 없는 설정";
    if (strncmp(name, "tune.", 5) == 0)
        name = "nbthread"; /* Like nbthread, these tune the process. */
    for (size_t i = 0; i < KEYWORDS; i++) {
        if (strcmp(keywords[i].name, name) == 0) {
            const char *const *words = reasons[keywords[i].reason].words;
            haproxy_skip_line(reader, keyword, words[0], words[1]);
            return;
        }
        nearest_try(name, keywords[i].name, &nearest, &distance);
    }
    for (size_t i = 0; i < SUPPORTED_KEYWORDS; i++)
        nearest_try(name, supported_keywords[i].name, &nearest, &distance);
    if (nearest) {
        snprintf(en, sizeof en, "unknown to HAProxy 2.6; did you mean `%s`?", nearest);
        snprintf(ko, sizeof ko, "HAProxy 2.6에 없는 설정. 혹시 `%s`인가요?", nearest);
    }
    haproxy_skip_line(reader, name, en, ko);
}

/* "option httpchk" and "timeout connect" are each treated as one keyword. A `no` prefix, as in
 * `no option redispatch`, turns an option off. */
static void parse_haproxy_keyword(struct haproxy_reader *reader)
{
    struct command rest;
    char name[2 * HAPROXY_NAME];
    struct text text = TEXT(name);
    const char *first = command_word(reader->command, 0);
    bool is_negated = strcmp(first, "no") == 0;
    if (is_negated) {
        command_tail(&rest, reader->command, 1);
        reader->command = &rest;
        first = command_word(reader->command, 0);
    }
    text_add(&text, first);
    if (strcmp(first, "option") == 0 || strcmp(first, "timeout") == 0)
        text_printf(&text, " %s", command_word(reader->command, 1));
    for (size_t i = 0; i < SUPPORTED_KEYWORDS; i++) {
        if (strcmp(supported_keywords[i].name, name) != 0)
            continue;
        if (is_negated && strcmp(name, "option redispatch") == 0)
            reader->proxy->redispatch = false;
        else if (is_negated && strcmp(name, "option allbackups") == 0)
            reader->proxy->all_backups = false;
        else if (!is_negated && supported_keywords[i].parse)
            supported_keywords[i].parse(reader);
        return;
    }
    skip_unsupported_keyword(reader, name);
}

/* --- Sections --------------------------------------------------------------------------------- */

static enum haproxy_section section_of(const char *word, bool *is_section)
{
    static const struct {
        const char *name;
        enum haproxy_section section;
    } sections[] = {{"global", SECTION_GLOBAL},     {"defaults", SECTION_DEFAULTS},
                    {"frontend", SECTION_FRONTEND}, {"backend", SECTION_BACKEND},
                    {"listen", SECTION_LISTEN},     {"peers", SECTION_NONE},
                    {"resolvers", SECTION_NONE},    {"userlist", SECTION_NONE},
                    {"mailers", SECTION_NONE},      {"program", SECTION_NONE},
                    {"cache", SECTION_NONE},        {"ring", SECTION_NONE},
                    {"http-errors", SECTION_NONE},  {"fcgi-app", SECTION_NONE},
                    {"log-forward", SECTION_NONE},  {"crt-store", SECTION_NONE},
                    {"ruleset", SECTION_NONE}};
    *is_section = false;
    for (size_t i = 0; i < sizeof sections / sizeof sections[0] && !*is_section; i++)
        if (strcmp(word, sections[i].name) == 0) {
            *is_section = true;
            return sections[i].section;
        }
    return SECTION_NONE;
}

/* Returns the defaults that a proxy inherits: the section that `from` names, or else the last
 * one before it. */
static const struct haproxy_proxy *defaults_of(const struct haproxy_reader *reader)
{
    const struct command *words = reader->command;
    const char *from = "";
    for (unsigned i = 1; i + 1 < words->count; i++)
        if (strcmp(command_word(words, i), "from") == 0)
            from = command_word(words, i + 1);
    for (uint32_t i = reader->file->proxy_count; i > 0; i--) {
        const struct haproxy_proxy *proxy = &reader->file->proxies[i - 1];
        if (proxy->section == SECTION_DEFAULTS && (!from[0] || strcmp(proxy->name, from) == 0))
            return proxy;
    }
    return NULL;
}

static void begin_proxy(struct haproxy_reader *reader, enum haproxy_section section)
{
    static const struct haproxy_server server = {.inter_ns = HAPROXY_UNSET,
                                                 .fall = HAPROXY_UNSET,
                                                 .rise = HAPROXY_UNSET,
                                                 .weight = HAPROXY_UNSET,
                                                 .maxconn = HAPROXY_UNSET};
    struct haproxy_file *file = reader->file;
    const char *name = command_word(reader->command, 1);
    bool resets_defaults =
        section == SECTION_DEFAULTS && strcmp(name, "from") != 0 && reader->command->count < 4;
    const struct haproxy_proxy *defaults =
        resets_defaults || section == SECTION_GLOBAL ? NULL : defaults_of(reader);
    struct haproxy_proxy proxy = {.connect_timeout_ns = HAPROXY_UNSET,
                                  .client_timeout_ns = HAPROXY_UNSET,
                                  .server_timeout_ns = HAPROXY_UNSET,
                                  .tunnel_timeout_ns = HAPROXY_UNSET,
                                  .check_timeout_ns = HAPROXY_UNSET,
                                  .queue_timeout_ns = HAPROXY_UNSET,
                                  .retries = HAPROXY_UNSET,
                                  .maxconn = HAPROXY_UNSET,
                                  .default_server = server};
    if (defaults)
        proxy = *defaults;
    proxy.section = section;
    proxy.servers = NULL;
    proxy.routes = NULL;
    proxy.server_count = proxy.route_count = 0;
    proxy.line = reader->command->line;
    copy_haproxy_name(proxy.name, strcmp(name, "from") == 0 ? "" : name);
    file->proxies = array_extend(file->proxies, file->proxy_count, sizeof *file->proxies);
    file->proxies[file->proxy_count] = proxy;
    reader->proxy = &file->proxies[file->proxy_count++];
}

static void parse_haproxy_line(struct haproxy_reader *reader)
{
    bool is_section;
    const char *first = command_word(reader->command, 0);
    enum haproxy_section section = section_of(first, &is_section);
    if (is_section && section != SECTION_NONE) {
        begin_proxy(reader, section);
    } else if (is_section) {
        reader->proxy = NULL;
        haproxy_skip_line(reader, first, "this section does not affect simulated requests",
                          "요청 처리에 영향이 없는 섹션입니다");
    } else if (first[0] == '.') {
        haproxy_skip_line(reader, first,
                          "conditions are not evaluated, so the lines that follow always apply",
                          "조건은 평가하지 않고 이어지는 줄을 모두 적용합니다");
    } else if (reader->proxy) {
        parse_haproxy_keyword(reader);
    } else if (!reader->in_section) {
        haproxy_skip_line(reader, first, "this line is outside any section",
                          "섹션 밖에 있는 줄입니다");
    }
    reader->in_section |= is_section;
}

void haproxy_read(struct haproxy_file *file, struct import *import, struct plan *plan)
{
    struct haproxy_reader reader = {.import = import, .plan = plan, .file = file};
    const char *at = import->text, *line;
    size_t bytes;
    *file = (struct haproxy_file){.maxconn = HAPROXY_UNSET};
    for (uint32_t number = 1; (line = import_line(&at, &bytes)) != NULL; number++) {
        struct command words;
        struct error error;
        reader.command = &words;
        if (!haproxy_split(&words, line, bytes, number, &error) && error.id != ERROR_LINE_TOO_LONG)
            import_report_error(import, number, error.column, &error);
        else if (words.count > 0)
            parse_haproxy_line(&reader);
    }
    for (uint32_t i = 0; i < file->proxy_count; i++)
        if (file->proxies[i].section == SECTION_GLOBAL)
            file->maxconn = file->proxies[i].maxconn;
}

void haproxy_free(struct haproxy_file *file)
{
    for (uint32_t i = 0; i < file->proxy_count; i++) {
        free(file->proxies[i].servers);
        free(file->proxies[i].routes);
    }
    free(file->proxies);
}
