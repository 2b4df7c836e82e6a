/* Parses the values of limit_req= and proxy_next_upstream=, which use the syntax of nginx.conf. */
#include <string.h>

#include "sim/balancer/balancer_state.h"

#define LIMIT_REQ_COUNT_MAX  1000000u
#define DIRECTIVE_SEPARATORS " ,"

struct word {
    const char *at;
    size_t bytes;
};

static bool word_next(const char **arguments, struct word *word)
{
    word->at = *arguments + strspn(*arguments, DIRECTIVE_SEPARATORS);
    word->bytes = strcspn(word->at, DIRECTIVE_SEPARATORS);
    *arguments = word->at + word->bytes;
    return word->bytes != 0;
}

static bool word_is(struct word word, const char *other)
{
    return strlen(other) == word.bytes && memcmp(word.at, other, word.bytes) == 0;
}

static bool word_skip_prefix(struct word *word, const char *prefix)
{
    size_t bytes = strlen(prefix);
    if (word->bytes < bytes || memcmp(word->at, prefix, bytes) != 0)
        return false;
    *word = (struct word){word->at + bytes, word->bytes - bytes};
    return true;
}

/* Consumes the leading digits as a number of requests. */
static bool parse_request_count(struct word *word, uint64_t *thousandths)
{
    uint64_t count = 0;
    size_t i = 0;
    for (; i < word->bytes && word->at[i] >= '0' && word->at[i] <= '9' &&
           count <= LIMIT_REQ_COUNT_MAX;
         i++)
        count = count * 10 + (uint64_t)(word->at[i] - '0');
    *word = (struct word){word->at + i, word->bytes - i};
    *thousandths = count * ONE_REQUEST;
    return i != 0 && count <= LIMIT_REQ_COUNT_MAX;
}

static bool parse_limit_req_argument(struct word word, struct limit_req *limit)
{
    if (word_is(word, "nodelay")) {
        limit->delay = UINT64_MAX;
        return true;
    }
    if (word_skip_prefix(&word, "burst="))
        return parse_request_count(&word, &limit->burst) && word.bytes == 0 && limit->burst != 0;
    if (word_skip_prefix(&word, "delay="))
        return parse_request_count(&word, &limit->delay) && word.bytes == 0 && limit->delay != 0;
    if (word_skip_prefix(&word, "zone=")) {
        text_add_bytes(&TEXT(limit->zone), word.at, word.bytes);
        return word.bytes != 0;
    }
    if (!word_skip_prefix(&word, "rate=") || !parse_request_count(&word, &limit->rate))
        return false;
    if (word_is(word, "r/m"))
        limit->rate /= 60;
    return word.bytes == 0 || word_is(word, "r/s") || word_is(word, "r/m");
}

bool limit_req_parse(const char *arguments, struct limit_req *limit)
{
    struct word word;
    *limit = (struct limit_req){0};
    if (arguments[0] == 0 || strcmp(arguments, "no") == 0 || strcmp(arguments, "off") == 0)
        return true;
    while (word_next(&arguments, &word))
        if (!parse_limit_req_argument(word, limit))
            return false;
    return limit->rate != 0;
}

bool next_upstream_parse(const char *arguments, uint32_t *cases)
{
    static const struct {
        const char *word;
        uint32_t bit;
    } known[] = {{"error", NEXT_ERROR},
                 {"timeout", NEXT_TIMEOUT},
                 {"http_500", NEXT_HTTP_500},
                 {"http_502", NEXT_HTTP_502},
                 {"http_503", NEXT_HTTP_503},
                 {"http_504", NEXT_HTTP_504},
                 {"http_403", NEXT_HTTP_403},
                 {"http_404", NEXT_HTTP_404},
                 {"http_429", NEXT_HTTP_429},
                 {"non_idempotent", NEXT_NON_IDEMPOTENT},
                 {"invalid_header", 0}, /* No simulated server sends one. */
                 {"off", 0}};
    const size_t count = sizeof known / sizeof *known;
    struct word word;
    bool off = false;
    *cases = 0;
    while (word_next(&arguments, &word)) {
        size_t i = 0;
        while (i < count && !word_is(word, known[i].word))
            i++;
        if (i == count)
            return false;
        off = off || word_is(word, "off");
        *cases = NEXT_CONFIGURED | (off ? 0 : *cases | known[i].bit);
    }
    return true;
}

bool nginx_check(const struct world *world, const uint64_t *values, struct error *error)
{
    const char *limit_text = string_at(world, (ref)values[BALANCER_LIMIT_REQ]);
    const char *next_upstream_text = string_at(world, (ref)values[BALANCER_NEXT_UPSTREAM]);
    struct limit_req limit;
    uint32_t cases;
    if (!limit_req_parse(limit_text, &limit))
        return error_set(error, ERROR_BAD_VALUE, BALANCER_LIMIT_REQ, limit_text,
                         "limit of requests", "limit_req=\"rate=10r/s burst=20 nodelay\"");
    if (!next_upstream_parse(next_upstream_text, &cases))
        return error_set(error, ERROR_BAD_VALUE, BALANCER_NEXT_UPSTREAM, next_upstream_text,
                         "cases of proxy_next_upstream", "\"error timeout http_500\"");
    return true;
}

uint64_t balancer_file_limit(const struct world *world, uint32_t id)
{
    const uint64_t limit = parameter_get(world, id, BALANCER_WORKER_RLIMIT_NOFILE);
    if (limit != 0)
        return limit;
    return parameter_get(world, id, BALANCER_NOFILE);
}

void nginx_load_settings(struct world *world, uint32_t id)
{
    struct balancer *b = balancer_of(world, id);
    struct nginx *n = &b->nginx;
    uint64_t per_worker = parameter_get(world, id, BALANCER_WORKER_CONNECTIONS),
             previous_max = n->room;
    limit_req_parse(parameter_text(world, id, BALANCER_LIMIT_REQ), &n->limit_req);
    n->is_active = balancer_is_nginx(world, id);
    n->next = 0;
    n->room = 0;
    if (n->is_active) {
        next_upstream_parse(parameter_text(world, id, BALANCER_NEXT_UPSTREAM), &n->next);
        if (n->next == 0)
            n->next = NEXT_CONFIGURED | NEXT_ERROR | NEXT_TIMEOUT;
        if (per_worker != UINT64_MAX)
            n->room = per_worker * balancer_worker_count(world, id);
    }

    n->max_files = 0;
    if (balancer_file_limit(world, id) != UINT64_MAX)
        n->max_files = balancer_file_limit(world, id) * balancer_worker_count(world, id);
    n->limits =
        n->limit_req.rate != 0 || n->room != 0 || parameter_get(world, id, BALANCER_LIMIT_CONN);
    for (uint32_t i = 1; previous_max == 0 && n->room != 0 && i <= b->fronts.used; i++)
        if (front_at(world, b, i)->state == FRONT_IDLE &&
            (front_at(world, b, i)->flags & FRONT_STREAMS) == 0)
            workers_idle(world, id, i, true);
}
