/* Records of requests and of the writes that they make.  See requests.h. */
#include "sim/ledger/anomalies.h"
#include "sim/ledger/ledger_state.h"
#include "sim/ledger/request_user.h"

struct request_record {
    uint64_t key : 40; /* A client's `keys=` is at most 10^12. */
    uint64_t client : 18;
    uint64_t duplicates : 6; /* Its client counts the request unless this is 0. */
    uint32_t user;
    uint32_t effects; /* The head of a list of writes, sorted by site_compare, greatest first. */
};

struct request_write {
    struct origin origin;
    uint32_t target; /* 0 if repeating the write does no harm. */
    uint32_t next;   /* In the request's list or in a bucket.  A duplicate is in neither. */
};

#define DUPLICATE_COUNTED UINT32_MAX /* These two are the `next` of a duplicate. */
#define DUPLICATE_LOST    (UINT32_MAX - 1)
#define DUPLICATES_MAX    63u /* A request that reaches this count keeps it. */

/* Distinguishes the runs that one request causes on purpose. */
struct run_context {
    int64_t key;    /* The key of the message that is being handled. */
    uint32_t scope; /* A hash of that key and of the iterations of all callers. */
    uint32_t request : 31, has_key : 1; /* Only a token needs `request`. */
};

#define SCOPE_MULTIPLIER 2654435761u /* It is odd, so different scopes stay different. */
#define LIST_STEPS_MAX                                                                             \
    4u /* A lookup that passes this many effects continues in the hash table.                      \
        */
#define BUCKETS_MIN 64u

/* Both vectors are dense, and begin with the first request and write that were tracked. */
struct requests {
    uint32_t last_id, last_run;
    uint32_t first_request; /* 0 while nothing is tracked. */
    uint32_t first_write;
    struct vector records, writes;
    struct vector contexts; /* By run or token, as far as any of them has a context. */
    struct vector buckets; /* uint32_t: a hash table of the effects that were cut off long lists. */
    uint64_t hashed;       /* The number of effects in `buckets`. */
};

static struct requests *requests_of(const struct world *world)
{
    return world->requests.count == 0 ? NULL : arena_at(&world->region, world->requests.at);
}

static struct requests *requests_find_or_create(struct world *world)
{
    struct requests *state = requests_of(world);
    return state != NULL ? state : vector_push(&world->region, &world->requests, sizeof *state);
}

static struct request_record *record_of(const struct world *world, uint32_t request)
{
    const struct requests *state = requests_of(world);
    return state == NULL || request - state->first_request >= state->records.count
               ? NULL
               : vector_at(&world->region, &state->records, request - state->first_request);
}

static struct request_write *write_of(const struct world *world, uint64_t write)
{
    const struct requests *state = requests_of(world);
    return state == NULL || write - state->first_write >= state->writes.count
               ? NULL
               : vector_at(&world->region, &state->writes, (uint32_t)write - state->first_write);
}

void requests_track(struct world *world)
{
    struct requests *state = requests_find_or_create(world);
    if (state != NULL && state->first_request == 0) {
        state->first_request = state->last_id + 1;
        state->first_write = (uint32_t)world->writes + 1;
    }
}

bool requests_are_tracked(const struct world *world)
{
    return requests_of(world) != NULL && requests_of(world)->first_request != 0;
}

uint32_t request_new(struct world *world, uint32_t client, uint64_t key, uint32_t user)
{
    struct requests *state = requests_find_or_create(world);
    if (state == NULL)
        return 0;
    if (state->first_request != 0) {
        struct request_record *record =
            vector_push(&world->region, &state->records, sizeof *record);
        if (record == NULL)
            return 0;
        *record = (struct request_record){
            .key = key & 0xffffffffff, .client = client & 0x3ffff, .user = user};
    }
    return ++state->last_id;
}

uint32_t request_last(const struct world *world)
{
    return requests_of(world) == NULL ? 0 : requests_of(world)->last_id;
}

struct request_info request_info(const struct world *world, uint32_t request)
{
    const struct request_record *record = record_of(world, request);
    if (record == NULL)
        return (struct request_info){.key = request, .user = request};
    return (struct request_info){.key = record->key != 0 ? record->key : request,
                                 .user = record->user != 0 ? record->user : request,
                                 .client = (uint32_t)record->client};
}

void request_set_user(struct world *world, uint32_t request, uint32_t user)
{
    struct request_record *record = record_of(world, request);
    if (record != NULL)
        record->user = user;
}

uint32_t request_new_run(struct world *world)
{
    struct requests *state = requests_find_or_create(world);
    return state == NULL ? 0 : ++state->last_run;
}

static struct run_context context_of(const struct world *world, uint32_t run)
{
    const struct requests *state = requests_of(world);
    return state != NULL && run < state->contexts.count
               ? *(struct run_context *)vector_at(&world->region, &state->contexts, run)
               : (struct run_context){0};
}

static bool context_set(struct world *world, uint32_t run, struct run_context context)
{
    struct requests *state = requests_of(world);
    if (!requests_are_tracked(world) ||
        !vector_reach(&world->region, &state->contexts, run, sizeof context))
        return false;
    *(struct run_context *)vector_at(&world->region, &state->contexts, run) = context;
    return true;
}

void request_run_set_key(struct world *world, uint32_t run, uint64_t key)
{
    context_set(world, run,
                (struct run_context){.key = (int64_t)key, .scope = (uint32_t)key, .has_key = 1});
}

uint32_t request_token_for_call(struct world *world, struct origin origin)
{
    /* Most worlds have no run with a context, and every HTTP call passes through here. */
    const struct requests *state = requests_of(world);
    if (state == NULL || (origin.route == 0 && state->contexts.count == 0))
        return origin.request;
    struct run_context context = context_of(world, origin.run);
    const uint32_t iteration = origin.route != 0 ? origin.iteration : 0;
    if (origin.request == 0 || (context.scope | iteration | context.has_key) == 0)
        return origin.request;
    context.scope = context.scope * SCOPE_MULTIPLIER + iteration;
    context.request = origin.request & ~REQUEST_TOKEN;
    const uint32_t token = request_new_run(world);
    return context_set(world, token, context) ? token | REQUEST_TOKEN : origin.request;
}

uint32_t request_of_token(const struct world *world, uint32_t token)
{
    return context_of(world, token & ~REQUEST_TOKEN).request;
}

uint32_t request_run_scope(const struct world *world, uint32_t run)
{
    return context_of(world, run).scope;
}

bool request_run_inherit_context(struct world *world, uint32_t run, uint32_t token, int64_t *key)
{
    const struct run_context context = context_of(world, token & ~REQUEST_TOKEN);
    *key = context.key;
    return context_set(world, run, context) && context.has_key;
}

void request_register_write(struct world *world, uint64_t write, struct origin origin,
                            uint32_t effect)
{
    struct requests *state = requests_of(world);
    if (!requests_are_tracked(world) || write < state->first_write || origin.request == 0)
        return;
    if (!vector_reach(&world->region, &state->writes, write - state->first_write,
                      sizeof(struct request_write)))
        return;
    write_of(world, write)->origin = origin;
    write_of(world, write)->target = effect;
}

struct origin request_of_write(const struct world *world, uint64_t write)
{
    const struct request_write *entry = write_of(world, write);
    return entry != NULL ? entry->origin : (struct origin){0};
}

/* Later lines and iterations are greater, so a run normally adds its effects at the list's head. */
static int site_compare(const struct world *world, const struct request_write *a,
                        const struct request_write *b)
{
    const uint32_t left[] = {a->origin.route, context_of(world, a->origin.run).scope,
                             origin_site(a->origin), a->origin.iteration, a->target};
    const uint32_t right[] = {b->origin.route, context_of(world, b->origin.run).scope,
                              origin_site(b->origin), b->origin.iteration, b->target};
    for (unsigned i = 0; i < sizeof left / sizeof *left; i++)
        if (left[i] != right[i])
            return left[i] < right[i] ? -1 : 1;
    return 0;
}

/* Returns the link to the hashed effect of the same request and site, or the bucket's last link. */
static uint32_t *bucket_link(const struct world *world, const struct request_write *entry)
{
    const struct vector *buckets = &requests_of(world)->buckets;
    const uint32_t fields[] = {entry->origin.request,
                               entry->origin.route,
                               context_of(world, entry->origin.run).scope,
                               origin_site(entry->origin),
                               entry->origin.iteration,
                               entry->target};
    uint64_t hash = 0;
    for (unsigned i = 0; i < sizeof fields / sizeof *fields; i++)
        hash = ((hash ^ hash >> 32) + fields[i]) * 0x9e3779b97f4a7c15ull;
    uint32_t *link =
        vector_at(&world->region, buckets, (uint32_t)(hash >> 32) & (buckets->count - 1));
    for (struct request_write *other; *link != 0; link = &other->next) {
        other = write_of(world, *link);
        if (other->origin.request == entry->origin.request &&
            site_compare(world, other, entry) == 0)
            break;
    }
    return link;
}

/* Moves the effects after the link `list` into the hash table. */
static void move_effects_to_buckets(const struct world *world, uint32_t *list)
{
    while (*list != 0) {
        const uint32_t write = *list;
        struct request_write *entry = write_of(world, write);
        uint32_t *link = bucket_link(world, entry);
        *list = entry->next;
        entry->next = *link;
        *link = write;
    }
}

/* Cuts a list at `tail` and makes room for one more effect.  The list keeps its greatest sites, so
 * every lookup of a hashed site also gets this far.  Returns false if the region is full. */
static bool spill_effect_list(struct world *world, uint32_t *tail)
{
    struct requests *state = requests_of(world);
    for (uint32_t write = *tail; write != 0; write = write_of(world, write)->next)
        state->hashed++;
    if (state->hashed >= state->buckets.count) {
        struct vector old = state->buckets, grown = {0};
        uint64_t count = BUCKETS_MIN;
        while (count <= state->hashed)
            count *= 2;
        if (!vector_reach(&world->region, &grown, count - 1, sizeof *tail))
            return false;
        state->buckets = grown;
        for (uint32_t i = 0; i < old.count; i++)
            move_effects_to_buckets(world, vector_at(&world->region, &old, i));
        vector_clear(&world->region, &old);
    }
    move_effects_to_buckets(world, tail);
    return true;
}

/* A retry that replaces a write that was lost in a crash or a failover is not a duplicate. */
static bool is_lost_on_member(const struct world *world, uint32_t member, uint64_t write)
{
    const uint32_t bits = record_at(world, write)->bits;
    if (!ledger_are_kin(world, member, account_at(world, RECORD_ACCOUNT(bits))->member))
        return false;
    const unsigned state = member_keeper(world, member)->fate(world, member, write).state;
    return state == WRITE_UNKNOWN || state == WRITE_GONE;
}

/* Counts a duplicate, or takes it back because the write was lost. */
static void update_duplicate_count(struct world *world, const struct request_write *entry,
                                   bool exists)
{
    struct request_record *record = record_of(world, entry->origin.request);
    const bool is_table = component_at(world, entry->target)->kind == KIND_TABLE;
    const unsigned old_count = record->duplicates;
    if (old_count != DUPLICATES_MAX)
        record->duplicates = (exists ? old_count + 1 : old_count - 1) & DUPLICATES_MAX;
    const bool affects_client = old_count == 0 || record->duplicates == 0;
    const struct anomaly anomaly = {.kind = ANOMALY_DUPLICATED,
                                    .a = entry->origin.request,
                                    .b = entry->origin.request,
                                    .process = affects_client ? (uint32_t)record->client : 0,
                                    .origin = entry->origin,
                                    .table = is_table ? entry->target : 0};
    if (exists)
        anomaly_report(world, &anomaly, 1);
    else
        anomaly_retract(world, &anomaly);
}

void request_write_recount(struct world *world, uint64_t write)
{
    struct request_write *entry = write_of(world, write);
    if (entry == NULL || entry->next < DUPLICATE_LOST)
        return;
    const uint32_t bits = record_at(world, write)->bits;
    const struct ledger_account *account = account_at(world, RECORD_ACCOUNT(bits));
    uint32_t member = first_knower(bits, account);
    while (member != 0 && !fate_is_good(member_keeper(world, member)->fate(world, member, write)))
        member = next_knower(world, bits, account, member);
    if ((member != 0) == (entry->next == DUPLICATE_COUNTED))
        return;
    entry->next = member != 0 ? DUPLICATE_COUNTED : DUPLICATE_LOST;
    update_duplicate_count(world, entry, member != 0);
}

void request_write_taken(struct world *world, uint32_t member, uint64_t write)
{
    struct request_write *entry = write_of(world, write);
    struct request_record *record = entry == NULL ? NULL : record_of(world, entry->origin.request);
    if (record == NULL)
        return;
    request_trace(world,
                  &(struct request_event){.kind = REQUEST_WRITE_APPLIED, .origin = entry->origin});
    if (entry->target == 0)
        return;
    uint32_t *link = &record->effects;
    int order = 1;
    for (unsigned steps = LIST_STEPS_MAX;
         *link != 0 && (order = site_compare(world, write_of(world, *link), entry)) > 0;) {
        link = &write_of(world, *link)->next;
        if (--steps != 0)
            continue;
        if (!spill_effect_list(world, link))
            return;
        link = bucket_link(world, entry);
        order = *link == 0;
        requests_of(world)->hashed += *link == 0;
        break;
    }
    uint32_t next = *link;
    if (order == 0) {
        if (!is_lost_on_member(world, member, next)) {
            if (next != write && entry->next == 0) /* A write in a list must keep its link. */
                entry->next = DUPLICATE_COUNTED;
            update_duplicate_count(world, entry, true);
            return;
        }
        next = write_of(world, next)->next;
    }
    entry->next = next;
    *link = (uint32_t)write;
}

void request_write_repeated(struct world *world, uint64_t write)
{
    const struct request_write *entry = write_of(world, write);
    if (entry != NULL && entry->origin.run == 0 && record_of(world, entry->origin.request) != NULL)
        record_of(world, entry->origin.request)->duplicates = DUPLICATES_MAX;
}
