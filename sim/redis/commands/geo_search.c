/*
 * Implements GEOSEARCH, GEORADIUS and their variants, which find the members within a circle or a
 * box (Redis 7.0).
 */
#include <string.h>

#include "sim/redis/commands/geo.h"

#define DISTANCE_CPU_NS 100u /* The CPU time to compute one member's distance. */

/* The single-word options, in the order of `names` in parse_search_option, followed by the
 * options that take arguments. */
enum {
    WITH_DIST = 1,
    WITH_HASH = 2,
    WITH_COORD = 4,
    ANY = 8,
    ASC = 16,
    DESC = 32,
    FROM_MEMBER = 64,
    FROM_POINT = 128,
    BY_RADIUS = 256,
    BY_BOX = 512,
    WITH_MASK = WITH_DIST | WITH_HASH | WITH_COORD
};

struct search {
    struct query *query;
    struct object *zset;
    struct geohash_shape shape;
    unsigned options;
    int64_t max_count; /* COUNT, or 0 for no limit. */
    uint32_t target; /* The index of the destination key argument, or 0 to reply with the result. */
    bool stores_distance;
    bool is_geosearch; /* True for GEOSEARCH and GEOSEARCHSTORE. */
};

struct hit {
    const struct member *member;
    uint64_t meters;
};

/* --- Parsing, where a result of false or 0 means that an error has been sent ------------------ */

static bool geo_search_error(const struct search *search, const char *error)
{
    reply_error(search->query->reply, error);
    return false;
}

static bool parse_center_member(struct search *search, uint32_t i)
{
    const struct query *query = search->query;
    uint64_t score;
    if (search->zset == NULL)
        return true;
    if (!zset_score(&query->world->region, search->zset, query->words[i], &score))
        return geo_search_error(search, "ERR could not decode requested zset member");
    search->shape.center = geohash_point_of(score);
    return true;
}

static bool parse_shape_size(struct search *search, uint32_t i, bool is_box)
{
    struct geohash_shape *shape = &search->shape;
    shape->is_box = is_box;
    if (!score_parse(search->query->words[i], &shape->width))
        return geo_search_error(search,
                                is_box ? "ERR need numeric width" : "ERR need numeric radius");
    if (!score_parse(search->query->words[i + is_box], &shape->height))
        return geo_search_error(search, "ERR need numeric height");
    if (score_rank(shape->width) < 0 || score_rank(shape->height) < 0)
        return geo_search_error(search, is_box ? "ERR height or width cannot be negative"
                                               : "ERR radius cannot be negative");
    return geo_parse_unit(search->query, i + is_box + 1, &shape->unit);
}

/* Parses FROMMEMBER, FROMLONLAT, BYRADIUS or BYBOX. Returns the number of arguments consumed. */
static uint32_t parse_shape_option(struct search *search, uint32_t i)
{
    static const struct {
        const char *name;
        unsigned option, conflicts_with, words;
    } shapes[] = {{"FROMMEMBER", FROM_MEMBER, FROM_POINT, 2},
                  {"FROMLONLAT", FROM_POINT, FROM_MEMBER, 3},
                  {"BYRADIUS", BY_RADIUS, BY_BOX, 3},
                  {"BYBOX", BY_BOX, BY_RADIUS, 4}};
    struct query *query = search->query;
    for (unsigned k = 0; search->is_geosearch && k < sizeof shapes / sizeof *shapes; k++) {
        unsigned option = shapes[k].option;
        if (!query_is(query, i, shapes[k].name) || i + shapes[k].words > query->count ||
            (search->options & shapes[k].conflicts_with) != 0)
            continue;
        search->options |= option;
        bool parsed = option == FROM_MEMBER  ? parse_center_member(search, i + 1)
                      : option == FROM_POINT ? geo_parse_point(query, i + 1, &search->shape.center)
                                             : parse_shape_size(search, i + 1, option == BY_BOX);
        return parsed ? shapes[k].words : 0;
    }
    return geo_search_error(search, syntax_error);
}

/* Returns the number of arguments consumed. */
static uint32_t parse_search_option(struct search *search, uint32_t i)
{
    static const char *const names[] = {"WITHDIST", "WITHHASH", "WITHCOORD", "ANY", "ASC", "DESC"};
    struct query *query = search->query;
    bool has_value = i + 1 < query->count, is_storedist = query_is(query, i, "STOREDIST");
    for (unsigned name = 0; name < sizeof names / sizeof *names; name++) {
        if (!query_is(query, i, names[name]))
            continue;
        search->options &= 1u << name >= ASC ? ~(unsigned)(ASC | DESC) : ~0u;
        search->options |= 1u << name;
        return 1;
    }
    if (has_value && query_is(query, i, "COUNT")) {
        if (!query_number(query, i + 1, &search->max_count))
            return 0;
        return search->max_count > 0 ? 2 : geo_search_error(search, "ERR COUNT must be > 0");
    }
    if ((query->command->flags & COMMAND_WRITES) == 0 ||
        !(search->is_geosearch ? is_storedist
                               : has_value && (is_storedist || query_is(query, i, "STORE"))))
        return parse_shape_option(search, i);
    search->stores_distance = is_storedist;
    search->target = search->is_geosearch ? 1 : i + 1;
    return search->is_geosearch ? 1 : 2;
}

static bool check_search_options(const struct search *search)
{
    struct string name = search->query->words[0];
    const char *error = NULL;
    if (search->target != 0 && (search->options & WITH_MASK) != 0) {
        error = "ERR {0} is not compatible with WITHDIST, WITHHASH and WITHCOORD options";
        name = string_of(search->is_geosearch ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS");
    } else if (search->is_geosearch && (search->options & (FROM_MEMBER | FROM_POINT)) == 0) {
        error = "ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for {0}";
    } else if (search->is_geosearch && (search->options & (BY_RADIUS | BY_BOX)) == 0) {
        error = "ERR exactly one of BYRADIUS and BYBOX can be specified for {0}";
    } else if ((search->options & ANY) != 0 && search->max_count == 0) {
        error = "ERR the ANY argument requires COUNT argument";
    }
    if (error != NULL)
        reply_error_of(search->query->reply, error, name, name);
    return error == NULL;
}

/* --- Searching -------------------------------------------------------------------------------- */

static void find_hits(const struct search *search, struct vector *hits)
{
    struct region *region = &search->query->world->region;
    const struct object *zset = search->zset;
    struct geohash_range ranges[GEOHASH_CELLS];
    uint32_t cells = zset == NULL ? 0 : geohash_cover(&search->shape, ranges);
    int64_t limit = (search->options & ANY) != 0 ? search->max_count : INT64_MAX;
    for (uint32_t cell = 0; cell < cells; cell++) {
        const struct zset_bound low = {.by_score = true, .score = score_of(ranges[cell].low)};
        const struct zset_bound high = {.by_score = true, .score = score_of(ranges[cell].high)};
        uint32_t i = zset_count_before(region, zset, &low),
                 end = zset_count_before(region, zset, &high);
        if (i >= end)
            continue;
        struct sequence_position position = sequence_find(region, &zset->order, i);
        for (; i < end && hits->count < limit; i++, zset_step(region, zset, &position, false)) {
            struct hit hit = {zset_member(region, zset, position), 0}, *slot;
            search->query->cost_ns += DISTANCE_CPU_NS;
            if (geohash_within(&search->shape, geohash_point_of(hit.member->score), &hit.meters) &&
                (slot = vector_push(region, hits, sizeof hit)) != NULL)
                *slot = hit;
        }
    }
}

/* A stable merge sort, so members at the same distance keep their order. Distances are compared
 * by their bit patterns, which sort in the same order. */
static void sort_hits(struct hit *hits, struct hit *scratch, uint32_t count, bool descending)
{
    for (uint32_t width = 1; width < count; width *= 2) {
        memcpy(scratch, hits, count * sizeof *hits);
        for (uint32_t first = 0; first + width < count; first += 2 * width) {
            uint32_t middle = first + width, end = middle + width < count ? middle + width : count;
            for (uint32_t i = first, left = first, right = middle; i < end; i++) {
                bool from_left =
                    right == end ||
                    (left < middle && (descending ? scratch[left].meters >= scratch[right].meters
                                                  : scratch[left].meters <= scratch[right].meters));
                hits[i] = scratch[from_left ? left++ : right++];
            }
        }
    }
}

static void reply_hits(const struct search *search, const struct hit *hits, uint32_t count)
{
    struct query *query = search->query;
    unsigned with_options = search->options & WITH_MASK;
    reply_array(query->reply, count);
    for (uint32_t i = 0; i < count; i++) {
        if (with_options != 0)
            reply_array(query->reply, 1 + (uint32_t)__builtin_popcount(with_options));
        reply_word(query->reply, zset_member_string(&query->world->region, hits[i].member));
        if ((with_options & WITH_DIST) != 0)
            reply_distance(query->reply, hits[i].meters, search->shape.unit);
        if ((with_options & WITH_HASH) != 0)
            reply_integer(query->reply, geohash_score_to_integer(hits[i].member->score));
        if ((with_options & WITH_COORD) != 0)
            reply_point(query->reply, geohash_point_of(hits[i].member->score));
    }
}

static void store_hits(const struct search *search, const struct hit *hits, uint32_t count)
{
    struct query *query = search->query, store_query = *query;
    struct region *region = &query->world->region;
    struct object result = {.type = OBJECT_ZSET};
    const struct string argv[2] = {query->words[0], query->words[search->target]};
    object_limit(query->world, query_keys(query), &result);
    for (uint32_t i = 0; i < count; i++)
        zset_put(region, &result,
                 search->stores_distance ? geohash_in_unit(hits[i].meters, search->shape.unit)
                                         : hits[i].member->score,
                 zset_member_string(region, hits[i].member));
    query_log_as(&store_query, query->words, query->count);
    store_query.words = argv;
    store_query.count = 2;
    zset_store(&store_query, &result);
    if (count != 0)
        query_set_dirty(query, count);
}

/* `i` is the index of the first option. */
static void search_run(struct search *search, uint32_t i)
{
    struct query *query = search->query;
    struct region *region = &query->world->region;
    struct message scratch = {0};
    struct vector found = {0};
    for (uint32_t consumed; i < query->count; i += consumed)
        if ((consumed = parse_search_option(search, i)) == 0)
            return;
    if (!check_search_options(search))
        return;
    find_hits(search, &found);
    uint32_t count = found.count;
    struct hit *hits =
        payload_write(query->world, &scratch, (2 * count + 1) * (uint32_t)sizeof *hits);
    for (uint32_t k = 0; hits != NULL && k < count; k++)
        hits[k] = *(const struct hit *)vector_at(region, &found, k);
    vector_clear(region, &found);
    if (hits == NULL)
        return;
    if ((search->options & (ASC | DESC)) != 0 ||
        (search->max_count != 0 && (search->options & ANY) == 0))
        sort_hits(hits, hits + count, count, (search->options & DESC) != 0);
    count =
        search->max_count != 0 && search->max_count < count ? (uint32_t)search->max_count : count;
    query->cost_ns += (uint64_t)REPLY_ELEMENT_NS * count;
    (search->target != 0 ? store_hits : reply_hits)(search, hits, count);
}

/* Also implements GEOSEARCHSTORE. */
void redis_geosearch(struct query *query)
{
    struct search search = {.query = query,
                            .is_geosearch = true,
                            .target = (query->command->flags & COMMAND_WRITES) != 0};
    if (query_object(query, search.target + 1, OBJECT_ZSET, &search.zset))
        search_run(&search, search.target + 2);
}

/* Also implements GEORADIUSBYMEMBER, which does not parse its radius if the key does not exist. */
void redis_georadius(struct query *query)
{
    struct search search = {.query = query};
    if (!query_object(query, 1, OBJECT_ZSET, &search.zset))
        return;
    if (strstr(query->command->name, "MEMBER") == NULL) {
        if (geo_parse_point(query, 2, &search.shape.center) && parse_shape_size(&search, 4, false))
            search_run(&search, 6);
    } else if (search.zset == NULL ||
               (parse_center_member(&search, 2) && parse_shape_size(&search, 3, false))) {
        search_run(&search, 5);
    }
}
