/* Implements CLIENT TRACKING, CACHING, GETREDIR and TRACKINGINFO (networking.c of Redis 7.0). */
#include <string.h>

#include "sim/redis/commands/tracking.h"

static const struct {
    const char *name;
    enum tracker_mode mode;
} modes[] = {{"bcast", TRACK_BCAST},
             {"optin", TRACK_OPTIN},
             {"optout", TRACK_OPTOUT},
             {"noloop", TRACK_NOLOOP},
             {"broken_redirect", TRACK_BROKEN}};
enum { MODE_COUNT = sizeof modes / sizeof *modes, TRACKING_PREFIXES_MAX = 1024 };

struct options {
    uint32_t modes;
    struct client_ref redirect;
    uint32_t prefix_count;
    uint32_t prefixes[TRACKING_PREFIXES_MAX]; /* Argument indexes. */
};

static bool parse_redirect_option(struct query *query, uint32_t i, struct client_ref *redirect)
{
    const struct vector *clients = &store_at(query->world, query->id)->clients;
    int64_t client_id;
    if (redirect->client_id != 0)
        return query_refuse(query, "ERR A client can only redirect to a single other client");
    if (!query_number(query, i, &client_id))
        return false;
    for (uint32_t n = 0; n < clients->count; n++) {
        const struct store_client *client = vector_at(&query->world->region, clients, n);
        if (client->client_id == client_id)
            *redirect = (struct client_ref){client->connection, client->client_id};
    }
    return redirect->client_id != 0 ||
           query_refuse(query, "ERR The client ID you want redirect to does not exist");
}

static bool parse_tracking_options(struct query *query, struct options *options)
{
    for (uint32_t i = 3; i < query->count; i++) {
        uint32_t m = 0;
        while (m < MODE_COUNT && !query_is(query, i, modes[m].name))
            m++;
        if (m < MODE_COUNT && modes[m].mode != TRACK_BROKEN) {
            options->modes |= modes[m].mode;
        } else if (i + 1 < query->count && query_is(query, i, "REDIRECT")) {
            if (!parse_redirect_option(query, ++i, &options->redirect))
                return false;
        } else if (i + 1 == query->count || !query_is(query, i, "PREFIX")) {
            return query_refuse(query, syntax_error);
        } else if (options->prefix_count == TRACKING_PREFIXES_MAX) {
            return query_refuse(query, "ERR the lab takes at most 1024 prefixes in one command");
        } else {
            options->prefixes[options->prefix_count++] = ++i;
        }
    }
    return true;
}

#define BEFORE_DISABLING                                                                           \
    " before disabling tracking for this client, and then re-enabling it with a different mode."

static bool check_tracking_modes(struct query *query, const struct options *options)
{
    const uint32_t opt_modes = TRACK_OPTIN | TRACK_OPTOUT, requested = options->modes;
    const struct tracker *tracker = tracker_of(query->world, query->visitor);
    uint32_t previous = tracker == NULL ? requested : tracker->modes;
    if ((requested & TRACK_BCAST) == 0 && options->prefix_count != 0)
        return query_refuse(query, "ERR PREFIX option requires BCAST mode to be enabled");
    if (((requested ^ previous) & TRACK_BCAST) != 0)
        return query_refuse(query, "ERR You can't switch BCAST mode on/off" BEFORE_DISABLING);
    if ((requested & TRACK_BCAST) != 0 && (requested & opt_modes) != 0)
        return query_refuse(query, "ERR OPTIN and OPTOUT are not compatible with BCAST");
    if ((requested & opt_modes) == opt_modes)
        return query_refuse(query, "ERR You can't specify both OPTIN mode and OPTOUT mode");
    if (((requested | previous) & opt_modes) == opt_modes)
        return query_refuse(query, "ERR You can't switch OPTIN/OPTOUT mode" BEFORE_DISABLING);
    return true;
}

#define NO_OVERLAP " prefix '{1}'. Prefixes for a single client must not overlap."

static bool reject_if_overlapping(struct query *query, struct string prefix, struct string other,
                                  const char *error)
{
    if (memcmp(prefix.at, other.at, prefix.bytes < other.bytes ? prefix.bytes : other.bytes) != 0)
        return false;
    reply_error_of(query->reply, error, prefix, other);
    return true;
}

static bool check_tracking_prefixes(struct query *query, const struct options *options)
{
    const struct region *region = &query->world->region;
    const struct tracker *tracker = tracker_of(query->world, query->visitor);
    for (uint32_t i = 0; i < options->prefix_count; i++) {
        struct string prefix = query->words[options->prefixes[i]];
        for (uint32_t n = 0; tracker != NULL && n < tracker->prefixes.rows.count; n++)
            if (reject_if_overlapping(
                    query, prefix, dict_entry_key(region, dict_at(region, &tracker->prefixes, n)),
                    "ERR Prefix '{0}' overlaps with an existing" NO_OVERLAP))
                return false;
        for (uint32_t n = i + 1; n < options->prefix_count; n++)
            if (reject_if_overlapping(query, prefix, query->words[options->prefixes[n]],
                                      "ERR Prefix '{0}' overlaps with another provided" NO_OVERLAP))
                return false;
    }
    return true;
}

static void tracking_begin(struct query *query, const struct options *options)
{
    struct tracker *tracker = tracker_enable(query->world, query->id, query->visitor);
    if (tracker == NULL)
        return;
    tracker->modes = options->modes;
    tracker->redirect = options->redirect;
    if ((options->modes & TRACK_BCAST) != 0 && options->prefix_count == 0)
        tracker_add_prefix(query->world, query->id, query->visitor, string_of(""));
    for (uint32_t i = 0; i < options->prefix_count; i++)
        tracker_add_prefix(query->world, query->id, query->visitor,
                           query->words[options->prefixes[i]]);
}

void redis_client_tracking(struct query *query)
{
    struct options options = {0};
    if (!parse_tracking_options(query, &options))
        return;
    if (query_is(query, 2, "OFF")) {
        tracker_disable(query->world, query->id, query->visitor);
    } else if (!query_is(query, 2, "ON")) {
        reply_error(query->reply, syntax_error);
        return;
    } else if (!check_tracking_modes(query, &options) ||
               !check_tracking_prefixes(query, &options)) {
        return;
        /* The client state of `tell` ends with this command. */
    } else if (query->visitor->connection != 0) {
        tracking_begin(query, &options);
    }
    reply_status(query->reply, "OK");
}

void redis_client_caching(struct query *query)
{
    const struct tracker *tracker = tracker_of(query->world, query->visitor);
    bool yes = query_is(query, 2, "YES");
    if (tracker == NULL) {
        reply_error(query->reply, "ERR CLIENT CACHING can be called only when the client is in "
                                  "tracking mode with OPTIN or OPTOUT mode enabled");
    } else if (!yes && !query_is(query, 2, "NO")) {
        reply_error(query->reply, syntax_error);
    } else if ((tracker->modes & (yes ? TRACK_OPTIN : TRACK_OPTOUT)) == 0) {
        reply_error_of(query->reply,
                       "ERR CLIENT CACHING {0} is only valid when tracking is enabled in {1} mode.",
                       string_of(yes ? "YES" : "NO"), string_of(yes ? "OPTIN" : "OPTOUT"));
    } else {
        query->visitor->caching = 1;
        reply_status(query->reply, "OK");
    }
}

void redis_client_getredir(struct query *query)
{
    const struct tracker *tracker = tracker_of(query->world, query->visitor);
    reply_integer(query->reply, tracker == NULL ? -1 : (int64_t)tracker->redirect.client_id);
}

static void reply_tracking_flags(struct query *query, const struct tracker *tracker)
{
    const char *flags[2 * MODE_COUNT + 1] = {tracker == NULL ? "off" : "on"};
    uint32_t count = 1;
    for (uint32_t m = 0; tracker != NULL && m < MODE_COUNT; m++) {
        if ((tracker->modes & modes[m].mode) == 0)
            continue;
        flags[count++] = modes[m].name;
        if (query->visitor->caching != 0 && (modes[m].mode & (TRACK_OPTIN | TRACK_OPTOUT)) != 0)
            flags[count++] = modes[m].mode == TRACK_OPTIN ? "caching-yes" : "caching-no";
    }
    reply_set(query->reply, count);
    for (uint32_t i = 0; i < count; i++)
        reply_words(query->reply, flags[i]);
}

void redis_client_trackinginfo(struct query *query)
{
    const struct region *region = &query->world->region;
    const struct tracker *tracker = tracker_of(query->world, query->visitor);
    uint32_t prefixes = tracker == NULL ? 0 : tracker->prefixes.rows.count;
    reply_map(query->reply, 3);
    reply_words(query->reply, "flags");
    reply_tracking_flags(query, tracker);
    reply_words(query->reply, "redirect");
    redis_client_getredir(query);
    reply_words(query->reply, "prefixes");
    reply_array(query->reply, prefixes);
    for (uint32_t i = 0; i < prefixes; i++)
        reply_word(query->reply, dict_entry_key(region, dict_at(region, &tracker->prefixes, i)));
}
