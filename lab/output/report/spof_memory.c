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
struct question {
    uint64_t seed, settle_ns, taken_ns, arena_bytes, bytes;
    struct world_limits limits;
    uint32_t variant;
};

struct search {
    struct question question;
    uint32_t part_count;
    char kept[]; /* The script, the used parts, and the rest of the struct spof. */
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct search *searches[SEARCHES];
static unsigned oldest;

/* Builds the cache key. Returns false if this search cannot be cached. */
static bool question_of(struct question *question, size_t bytes, const struct spof_options *options)
{
    memset(question, 0, sizeof *question);
    question->seed = options->seed;
    question->settle_ns = options->settle_ns;
    question->taken_ns = options->taken_ns;
    question->arena_bytes = options->arena_bytes;
    question->bytes = bytes;
    question->variant = options->variant;
    if (options->limits)
        question->limits = *options->limits;
    return !options->sets && bytes > 0 && bytes <= SCRIPT_BYTES;
}

static bool same(const struct question *a, const struct question *b)
{
    return a->seed == b->seed && a->settle_ns == b->settle_ns && a->taken_ns == b->taken_ns &&
           a->arena_bytes == b->arena_bytes && a->bytes == b->bytes && a->variant == b->variant &&
           memcmp(&a->limits, &b->limits, sizeof a->limits) == 0;
}

static void result_take(struct spof *spof, const struct search *search)
{
    const char *parts = search->kept + search->question.bytes;
    size_t parts_bytes = search->part_count * sizeof *spof->parts;
    memcpy(spof->parts, parts, parts_bytes);
    memcpy((char *)spof + REST_AT, parts + parts_bytes, REST_BYTES);
}

bool spof_recall(struct spof *spof, const char *script, size_t bytes,
                 const struct spof_options *options)
{
    struct question question;
    bool found = false;
    if (!question_of(&question, bytes, options))
        return false;
    pthread_mutex_lock(&lock);
    for (unsigned i = 0; i < SEARCHES && searches[i] && !found; i++) {
        found = same(&searches[i]->question, &question) &&
                memcmp(searches[i]->kept, script, bytes) == 0;
        if (found)
            result_take(spof, searches[i]);
    }
    pthread_mutex_unlock(&lock);
    return found;
}

void spof_remember(const struct spof *spof, const char *script, size_t bytes,
                   const struct spof_options *options)
{
    struct question question;
    size_t parts_bytes = spof->count * sizeof *spof->parts;
    if (!question_of(&question, bytes, options))
        return;
    struct search *search = malloc(sizeof *search + bytes + parts_bytes + REST_BYTES);
    if (!search)
        return;
    search->question = question;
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
