/*
 * Implements synchronous replication, in which commits wait for a replica:
 * synchronous_standby_names and MySQL's semi-sync.
 */
#include "sim/sql/replica_state.h"

/* --- synchronous_standby_names ---------------------------------------------------------------- */

struct standby_names {
    uint32_t wanted, any;
    uint32_t priority; /* Priority of the name that was looked up. */
};

static const char *blanks_skip(const char *at)
{
    while (*at == ' ')
        at++;
    return at;
}

/* Reads one word, which is empty at punctuation or at the end of the text. */
static const char *word_read(const char *at, struct text *word)
{
    text_clear(word);
    for (at = blanks_skip(at); *at != 0 && strchr(" ,()", *at) == NULL; at++)
        if (*at != '"' && *at != '\'')
            text_add_char(word, *at);
    return blanks_skip(at);
}

/* Parses the prefix `[FIRST|ANY] N (` and returns the text after it. Returns `at` if there is no
 * prefix, or NULL if it is invalid. */
static const char *head_read(const char *at, struct standby_names *names)
{
    char buffer[NAME_BYTES];
    struct text word = TEXT(buffer);
    struct error error;
    uint64_t count;
    const char *next = word_read(at, &word);
    names->any = text_same_key(buffer, "any");
    if (names->any || text_same_key(buffer, "first"))
        next = word_read(next, &word);
    else if (*next != '(')
        return at;
    if (*next != '(' || !value_parse(buffer, UNIT_COUNT, NULL, &count, &error) || count == 0 ||
        count > UINT16_MAX)
        return NULL;
    names->wanted = (uint32_t)count;
    return next + 1;
}

static bool names_read(const char *words, const char *name, struct standby_names *names)
{
    char buffer[NAME_BYTES];
    struct text word = TEXT(buffer);
    *names = (struct standby_names){.wanted = *blanks_skip(words) != 0};
    if (names->wanted == 0)
        return true;
    const char *at = head_read(words, names);
    bool closes = at != words;
    for (uint32_t priority = 1; at != NULL; priority++, at++) {
        at = word_read(at, &word);
        if (word.used == 0)
            return false;
        if (names->priority == 0 && (strcmp(buffer, "*") == 0 || text_same_key(buffer, name)))
            names->priority = names->any ? 1 : priority;
        if (*at != ',')
            return closes ? *at == ')' && *blanks_skip(at + 1) == 0 : *at == 0;
    }
    return false;
}

bool replication_check_names(const char *names, unsigned row, struct error *error)
{
    struct standby_names read;
    return names_read(names, "", &read) ||
           error_set(error, ERROR_NOT_A_CHOICE, (uint16_t)row, names,
                     "NAME,NAME | * | \"FIRST 1 (a, b)\" | \"ANY 1 (a, b)\"");
}

static bool is_sync_candidate(const struct sender *sender)
{
    return sender->state == SENDER_STREAMING && sender->priority != 0;
}

bool waits_is_sync(const struct world *world, const struct replication_state *c, uint32_t sender)
{
    const struct sender *own = sender_at(world, c, sender);
    uint32_t before = 0;
    for (uint32_t i = 0; i < c->senders.count && !c->waits.any; i++) {
        const struct sender *other = sender_at(world, c, i);
        before += is_sync_candidate(other) && (other->priority < own->priority ||
                                               (other->priority == own->priority && i < sender));
    }
    return is_sync_candidate(own) && before < c->waits.wanted;
}

/* Returns the last position that enough synchronous standbys have reached, or 0 if no new
 * position qualifies. */
static uint32_t quorum_position(const struct world *world, const struct replication_state *c,
                                unsigned stage)
{
    uint32_t best = 0;
    for (uint32_t i = 0; i < c->senders.count; i++) {
        uint32_t reached = sender_at(world, c, i)->has[stage], have = 0;
        if (reached <= best || reached <= c->waits.confirmed[stage])
            continue;
        for (uint32_t j = 0; j < c->senders.count; j++)
            have += sender_at(world, c, j)->has[stage] >= reached && waits_is_sync(world, c, j);
        if (have >= c->waits.wanted)
            best = reached;
    }
    return best;
}

/* --- Semi-sync -------------------------------------------------------------------------------- */

static bool semi_sync_is_set(const struct sql *db)
{
    return db->set.semi_sync && db->set.log_bin;
}

bool replication_semi_sync(const struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    return semi_sync_is_set(db) && replication_state_of(world, id)->running &&
           !replication_state_of(world, id)->waits.alone;
}

/* Updates the confirmed position, and returns whether it advanced. Semi-sync switches back on
 * when a replica has caught up. */
static bool semi_sync_update(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    uint32_t before = c->waits.confirmed[0];
    for (uint32_t i = 0; i < c->senders.count; i++) {
        const struct sender *sender = sender_at(world, c, i);
        if (sender->has[0] > c->waits.confirmed[0])
            c->waits.confirmed[0] = sender->has[0];
        if (c->waits.alone && sender->has[0] >= sql_log_shippable(world, id)) {
            c->waits.alone = 0;
            trace(world, id, TRACE_SQL_SEMI_SYNC, 0, 0);
            component_log(world, id, "[Note] Semi-sync replication switched ON");
        }
    }
    return c->waits.confirmed[0] != before;
}

void waits_timer(struct world *world, uint32_t id)
{
    const struct sql *db = sql_of(world, id);
    struct sync_replication_waits *waits = &replication_state_of(world, id)->waits;
    uint64_t since_ns = waits->oldest_ns;
    world_cancel_timer(world, &waits->timer);
    if (waits->oldest <= waits->confirmed[0] || !replication_semi_sync(world, id))
        return;
    if (world->now_ns - since_ns < db->set.semi_sync_timeout_ns) {
        waits->timer =
            copy_after(world, id, db->set.semi_sync_timeout_ns - (world->now_ns - since_ns),
                       COPY_EVENT_SEMI_SYNC, 0);
        return;
    }
    waits->alone = 1;
    waits->oldest = 0;
    component_log(world, id, "[Warning] Timeout waiting for reply of binlog");
    component_log(world, id, "[Note] Semi-sync replication switched OFF.");
    trace(world, id, TRACE_SQL_ALONE, 0, 0);
    sql_commits_confirm(world, id);
}

/* --- Both databases --------------------------------------------------------------------------- */

bool replication_confirms(struct world *world, uint32_t id, unsigned level, uint64_t position)
{
    struct sync_replication_waits *waits = &replication_state_of(world, id)->waits;
    if (is_postgres(world, id))
        return waits->wanted == 0 || level < SQL_LEVEL_REMOTE_WRITE ||
               position <= waits->confirmed[level - SQL_LEVEL_REMOTE_WRITE];
    if (!replication_semi_sync(world, id) || position <= waits->confirmed[0])
        return true;
    if (waits->oldest <= waits->confirmed[0]) {
        waits->oldest = (uint32_t)position;
        waits->oldest_ns = world->now_ns;
    }
    if (waits->timer == 0)
        waits->timer = copy_after(world, id, sql_of(world, id)->set.semi_sync_timeout_ns,
                                  COPY_EVENT_SEMI_SYNC, 0);
    return false;
}

void waits_standby_progressed(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    bool advanced = semi_sync_is_set(sql_of(world, id)) && semi_sync_update(world, id);
    for (unsigned stage = 0; stage < 3 && c->waits.wanted != 0; stage++) {
        uint32_t reached = quorum_position(world, c, stage);
        if (reached != 0) {
            c->waits.confirmed[stage] = reached;
            advanced = true;
        }
    }
    if (advanced)
        sql_commits_confirm(world, id);
}

void waits_changed(struct world *world, uint32_t id)
{
    struct replication_state *c = replication_state_of(world, id);
    const char *words = is_postgres(world, id) ? sql_text(world, id, SQL_STANDBY_NAMES) : "";
    struct standby_names names;
    names_read(words, "", &names);
    c->waits.wanted = names.wanted;
    c->waits.any = names.any;
    for (uint32_t i = 0; i < c->senders.count; i++) {
        struct sender *sender = sender_at(world, c, i);
        names_read(words, sender->name, &names);
        sender->priority = sender->state == SENDER_FREE ? 0 : names.priority;
    }
    if (!semi_sync_is_set(sql_of(world, id)))
        c->waits.alone = c->waits.oldest = 0;
    waits_standby_progressed(world, id);
    waits_timer(world, id);
    sql_commits_confirm(world, id);
}
