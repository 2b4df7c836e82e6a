/* Looks up directives in a parsed configuration. */
#include <string.h>

#include "sim/engine/hash.h"
#include "sim/nginx_conf/reader.h"

#define NGINX_MAX_SCANNED 32u /* A longer block is searched through the index of names. */

bool nginx_directive_is(const struct nginx_directive *directive, const char *name)
{
    return directive && strcmp(directive->words[0], name) == 0;
}

const char *nginx_directive_word(const struct nginx_directive *directive, uint32_t index)
{
    return directive && index < directive->count ? directive->words[index] : "";
}

static size_t bucket_of_name(const struct nginx_conf *conf, const char *name)
{
    return (size_t)(hash_add_bytes(HASH_START, name, strlen(name)) %
                    (sizeof conf->buckets / sizeof *conf->buckets));
}

void nginx_conf_index_last(struct nginx_conf *conf)
{
    const char *name = conf->directives[conf->count - 1].words[0];
    struct nginx_bucket *bucket = &conf->buckets[bucket_of_name(conf, name)];
    if (bucket->last != 0)
        conf->directives[bucket->last - 1].next_in_bucket = conf->count;
    else
        bucket->first = conf->count;
    bucket->last = conf->count;
}

static const struct nginx_directive *next_with_name(const struct nginx_conf *conf,
                                                    const struct nginx_directive *previous,
                                                    const char *name)
{
    uint32_t link =
        previous ? previous->next_in_bucket : conf->buckets[bucket_of_name(conf, name)].first;
    for (; link != 0; link = conf->directives[link - 1].next_in_bucket)
        if (nginx_directive_is(&conf->directives[link - 1], name))
            return &conf->directives[link - 1];
    return NULL;
}

const struct nginx_directive *nginx_conf_next(const struct nginx_conf *conf,
                                              const struct nginx_directive *block,
                                              const struct nginx_directive *previous,
                                              const char *name)
{
    uint32_t i = 0, end = conf->count;
    if (block) {
        i = (uint32_t)(block - conf->directives) + 1;
        end = block->end;
    }
    if (previous)
        i = previous->end;

    if (name && end - i > NGINX_MAX_SCANNED && (!previous || nginx_directive_is(previous, name))) {
        const struct nginx_directive *found = previous;
        while ((found = next_with_name(conf, found, name)) && found < conf->directives + end)
            if (found->parent == block)
                return found;
        return NULL;
    }

    for (; i < end; i = conf->directives[i].end)
        if (!name || nginx_directive_is(&conf->directives[i], name))
            return &conf->directives[i];
    return NULL;
}

const struct nginx_directive *nginx_conf_next_anywhere(const struct nginx_conf *conf,
                                                       const struct nginx_directive *previous,
                                                       const char *name)
{
    const struct nginx_directive *found = next_with_name(conf, previous, name);
    while (found && nginx_directive_is(found->parent, "map"))
        found = next_with_name(conf, found, name);
    return found;
}

const struct nginx_directive *nginx_conf_find(const struct nginx_conf *conf,
                                              const struct nginx_directive *block, const char *name)
{
    const struct nginx_directive *found = nginx_conf_next(conf, block, NULL, name);
    if (!nginx_is_inherited(name))
        return found;
    while (!found && block && !word_listed(block->words[0], "upstream stream")) {
        block = block->parent;
        found = nginx_conf_next(conf, block, NULL, name);
    }
    return found;
}

const struct nginx_directive *nginx_conf_upstream(const struct nginx_conf *conf, const char *name)
{
    const struct nginx_directive *upstream = NULL;
    while ((upstream = nginx_conf_next_anywhere(conf, upstream, "upstream")))
        if (nginx_same_name(nginx_directive_word(upstream, 1), name))
            break;
    return upstream;
}

/* A later map replaces an earlier one with the same variable. */
const struct nginx_directive *nginx_conf_map(const struct nginx_conf *conf, const char *name)
{
    const struct nginx_directive *map = NULL, *last = NULL;
    while ((map = nginx_conf_next_anywhere(conf, map, "map"))) {
        const char *variable = nginx_directive_word(map, 2);
        if (variable[0] == '$' && nginx_same_name(variable + 1, name))
            last = map;
    }
    return last;
}

bool nginx_is_in_stream(const struct nginx_directive *directive)
{
    while (directive && !nginx_directive_is(directive, "stream"))
        directive = directive->parent;
    return directive != NULL;
}

static const char *skip_url_scheme(const char *url)
{
    const char *separator = strstr(url, "://");
    return separator ? separator + 3 : url;
}

/* Extracts the target, such as app from http://app/x.  The idiom `set $to app:80; proxy_pass
 * http://$to` defers the DNS lookup, so a variable is resolved with the last `set` before it. */
void nginx_conf_target(const struct nginx_conf *conf, const struct nginx_directive *pass,
                       char target[NGINX_NAME])
{
    const char *url = skip_url_scheme(nginx_directive_word(pass, 1));
    size_t bytes = url[0] == '$' ? 1 + strcspn(url + 1, "/:$") : 0;
    for (const struct nginx_directive *set = pass; bytes > 0 && set > conf->directives;) {
        set--;
        if (nginx_directive_is(set, "set") && set->count == 3 &&
            str_span_is_nocase(url, bytes, set->words[1])) {
            url = skip_url_scheme(set->words[2]);
            break;
        }
    }

    bytes = url[0] == '$';
    bytes += strcspn(url + bytes, str_after_prefix(url, "unix:") ? "" : "/?$");
    text_add_bytes(&(struct text){text_terminated(target), NGINX_NAME, 0, false}, url, bytes);
}
