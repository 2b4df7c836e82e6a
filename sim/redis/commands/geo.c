/*
 * Implements GEOADD, GEOPOS, GEOHASH and GEODIST, which store locations as members of a sorted set
 * (Redis 7.0).
 */
#include "sim/redis/object/decimal.h"
#include "sim/redis/commands/geo.h"

#define HASH_BYTES 24u /* The buffer size for a geohash in decimal. */

__extension__ typedef unsigned __int128 wide;

/* --- Formatting numbers ----------------------------------------------------------------------- */

/* Subnormal numbers are treated as 0, because they round to 0 at every precision used here. */
static struct decimal decimal_of_score(uint64_t score)
{
    int32_t exponent = (int32_t)(score >> 52 & 0x7ff);
    return (struct decimal){.mantissa = exponent == 0 ? 0 : score << 11 | 1ull << 63,
                            .exponent = exponent == 0 ? -200 : exponent - 1023 - 63,
                            .negative = score >> 63 != 0,
                            .infinite = exponent == 0x7ff};
}

/* Formats the number like %f. */
static void append_six_decimals(struct text *text, uint64_t score)
{
    struct decimal number = decimal_of_score(score);
    text_add(text, number.negative ? "-" : "");
    number.negative = false;
    if (number.infinite) {
        text_add(text, "inf");
    } else if (number.exponent >= 0) {
        decimal_write(text, number);
        text_add(text, ".000000");
    } else {
        int32_t shift = number.exponent < -100 ? 100 : -number.exponent;
        wide exact = (wide)number.mantissa * 1000000;
        wide units = (exact + ((wide)1 << (shift - 1)) - 1 + (exact >> shift & 1)) >> shift;
        text_add_u64(text, (uint64_t)(units / 1000000));
        text_add_char(text, '.');
        text_add_padded(text, (uint64_t)(units % 1000000), 6);
    }
}

static void reply_degrees(struct reply *reply, uint64_t degrees)
{
    char buffer[32];
    struct text text = TEXT_CLEARED(buffer);
    decimal_write(&text, decimal_of_score(degrees));
    if (reply->protocol != 3) {
        reply_words(reply, buffer);
        return;
    }
    reply_raw(reply, ",", 1);
    reply_raw(reply, buffer, (uint32_t)text.used);
    reply_raw(reply, "\r\n", 2);
}

void reply_point(struct reply *reply, struct geohash_point point)
{
    reply_array(reply, 2);
    reply_degrees(reply, point.longitude);
    reply_degrees(reply, point.latitude);
}

void reply_distance(struct reply *reply, uint64_t meters, enum geohash_unit unit)
{
    char buffer[32];
    struct text text = TEXT(buffer);
    uint64_t units = geohash_ten_thousandths(geohash_in_unit(meters, unit));
    text_add_u64(&text, units / 10000);
    text_add_char(&text, '.');
    text_add_padded(&text, units % 10000, 4);
    reply_words(reply, buffer);
}

bool geo_parse_point(struct query *query, uint32_t i, struct geohash_point *point)
{
    char message[700]; /* Room for two numbers of 309 digits. */
    struct text text = TEXT_CLEARED(message);
    if (!score_parse(query->words[i], &point->longitude) ||
        !score_parse(query->words[i + 1], &point->latitude))
        return query_refuse(query, "ERR value is not a valid float");
    if (geohash_is_valid_point(*point))
        return true;
    text_add(&text, "ERR invalid longitude,latitude pair ");
    append_six_decimals(&text, point->longitude);
    text_add_char(&text, ',');
    append_six_decimals(&text, point->latitude);
    return query_refuse(query, message);
}

bool geo_parse_unit(struct query *query, uint32_t i, enum geohash_unit *unit)
{
    static const char *const names[GEOHASH_UNITS] = {"M", "KM", "FT", "MI"};
    for (*unit = GEOHASH_M; *unit < GEOHASH_UNITS; ++*unit)
        if (query_is(query, i, names[*unit]))
            return true;
    return query_refuse(query, "ERR unsupported unit provided. please use M, KM, FT, MI");
}

/* --- Commands --------------------------------------------------------------------------------- */

/* GEOADD runs and is propagated as a ZADD with geohashes as scores. */
void redis_geoadd(struct query *query)
{
    struct message scratch = {0};
    uint32_t first = 2;
    bool nx = false, xx = false;
    for (; query_is(query, first, "NX") || query_is(query, first, "XX") ||
           query_is(query, first, "CH");
         first++) {
        nx |= query_is(query, first, "NX");
        xx |= query_is(query, first, "XX");
    }
    if ((query->count - first) % 3 != 0 || (nx && xx)) {
        reply_error(query->reply, syntax_error);
        return;
    }
    struct string *argv =
        payload_write(query->world, &scratch, query->count * (uint32_t)(sizeof *argv + HASH_BYTES));
    if (argv == NULL)
        return;
    struct query zadd = *query;
    zadd.words = argv;
    for (zadd.count = 0; zadd.count < first; zadd.count++)
        argv[zadd.count] = zadd.count == 0 ? string_of("ZADD") : query->words[zadd.count];
    for (uint32_t i = first; i < query->count; i += 3) {
        struct text text = {.at = (char *)(argv + query->count) + (size_t)i * HASH_BYTES,
                            .bytes = HASH_BYTES};
        struct geohash_point point;
        if (!geo_parse_point(query, i, &point))
            return;
        text_clear(&text);
        text_add_i64(&text, geohash_hash(point));
        argv[zadd.count++] = (struct string){text.at, (uint32_t)text.used};
        argv[zadd.count++] = query->words[i + 2];
    }
    redis_zadd(&zadd);
    query->cost_ns = zadd.cost_ns;
}

static bool member_point(const struct query *query, const struct object *zset, uint32_t i,
                         struct geohash_point *point)
{
    uint64_t score;
    if (zset == NULL || !zset_score(&query->world->region, zset, query->words[i], &score))
        return false;
    *point = geohash_point_of(score);
    return true;
}

/* Also implements GEOHASH. */
void redis_geopos(struct query *query)
{
    bool is_geohash = query_is(query, 0, "GEOHASH");
    struct object *zset;
    if (!query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    reply_array(query->reply, query->count - 2);
    for (uint32_t i = 2; i < query->count; i++) {
        struct geohash_point point;
        char buffer[GEOHASH_STRING_LENGTH];
        if (!member_point(query, zset, i, &point)) {
            (is_geohash ? reply_nil : reply_nil_array)(query->reply);
        } else if (is_geohash) {
            geohash_to_string(point, buffer);
            reply_word(query->reply, (struct string){buffer, GEOHASH_STRING_LENGTH});
        } else {
            reply_point(query->reply, point);
        }
    }
}

void redis_geodist(struct query *query)
{
    enum geohash_unit unit = GEOHASH_M;
    struct geohash_point from, to;
    struct object *zset;
    if (query->count > 5) {
        reply_error(query->reply, syntax_error);
        return;
    }
    if ((query->count == 5 && !geo_parse_unit(query, 4, &unit)) ||
        !query_object(query, 1, OBJECT_ZSET, &zset))
        return;
    if (member_point(query, zset, 2, &from) && member_point(query, zset, 3, &to))
        reply_distance(query->reply, geohash_distance_meters(from, to), unit);
    else
        reply_nil(query->reply);
}
