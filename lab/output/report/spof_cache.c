/*
 * Caches the last few single-point-of-failure searches. A lesson builds the same run repeatedly
 * (when going back, when switching language, and on each pass of `outage check`), and the same
 * script always gives the same result.
 */
#include <pthread.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "lab/output/report/spof.h"

#define SEARCHES 8
/* Longer scripts contain recorded traffic from external apps and do not recur. */
#define SCRIPT_BYTES (1u << 20)
#define REST_AT      offsetof(struct spof, count) /* The members after the large `parts` array. */
#define REST_BYTES   (sizeof(struct spof) - REST_AT)
_Static_assert(REST_AT == sizeof(struct spof_part) * SPOF_PARTS_MAX, "the parts come first");

/* The cache key, which has every option that a result depends on. */
struct cache_key {
    uint64_t seed, settle_ns, taken_ns, arena_bytes, bytes;
    struct world_limits limits;
    uint32_t variant;
};

struct search {
    struct cache_key cache_key;
    uint32_t part_count;
    char kept[]; /* The script, the used entries of `parts`, and the rest of the struct spof. */
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct search *searches[SEARCHES];
static unsigned oldest;

/* Builds the cache key. Returns false if this search cannot be cached. */
static bool build_search_cache_key(struct cache_key *cache_key, size_t bytes,
                                   const struct spof_options *options)
{
    memset(cache_key, 0, sizeof *cache_key);
    cache_key->seed = options->seed;
    cache_key->settle_ns = options->settle_ns;
    cache_key->taken_ns = options->taken_ns;
    cache_key->arena_bytes = options->arena_bytes;
    cache_key->bytes = bytes;
    cache_key->variant = options->variant;
    if (options->limits)
        cache_key->limits = *options->limits;
    return !options->sets && bytes > 0 && bytes <= SCRIPT_BYTES;
}

static bool search_keys_equal(const struct cache_key *a, const struct cache_key *b)
{
    return a->seed == b->seed && a->settle_ns == b->settle_ns && a->taken_ns == b->taken_ns &&
           a->arena_bytes == b->arena_bytes && a->bytes == b->bytes && a->variant == b->variant &&
           memcmp(&a->limits, &b->limits, sizeof a->limits) == 0;
}

static void copy_cached_result(struct spof *spof, const struct search *search)
{
    const char *parts = search->kept + search->cache_key.bytes;
    size_t parts_bytes = search->part_count * sizeof *spof->parts;
    memcpy(spof->parts, parts, parts_bytes);
    memcpy((char *)spof + REST_AT, parts + parts_bytes, REST_BYTES);
}

bool spof_recall(struct spof *spof, const char *script, size_t bytes,
                 const struct spof_options *options)
{
    struct cache_key cache_key;
    bool found = false;
    if (!build_search_cache_key(&cache_key, bytes, options))
        return false;
    pthread_mutex_lock(&lock);
    for (unsigned i = 0; i < SEARCHES && searches[i] && !found; i++) {
        found = search_keys_equal(&searches[i]->cache_key, &cache_key) &&
                memcmp(searches[i]->kept, script, bytes) == 0;
        if (found)
            copy_cached_result(spof, searches[i]);
    }
    pthread_mutex_unlock(&lock);
    return found;
}

void spof_remember(const struct spof *spof, const char *script, size_t bytes,
                   const struct spof_options *options)
{
    struct cache_key cache_key;
    size_t parts_bytes = spof->count * sizeof *spof->parts;
    if (!build_search_cache_key(&cache_key, bytes, options))
        return;
    struct search *search = malloc(sizeof *search + bytes + parts_bytes + REST_BYTES);
    if (!search)
        return;
    search->cache_key = cache_key;
    search->part_count = spof->count;
    memcpy(search->kept, script, bytes);
    memcpy(search->kept + bytes, spof->parts, parts_bytes);
    memcpy(search->kept + bytes + parts_bytes, (const char *)spof + REST_AT, REST_BYTES);
    pthread_mutex_lock(&lock);
    free(searches[oldest]);
    searches[oldest] = search;
    oldest = (oldest + 1) % SEARCHES;
    pthread_mutex_unlock(&lock);
}
