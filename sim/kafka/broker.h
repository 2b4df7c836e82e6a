/*
 * The kind `kafka`: a Kafka broker that is a controller, too (KRaft), with one topic.
 *
 * Brokers with the same join= are a cluster.  The controllers agree by Raft on the metadata: who
 * lives, and who leads each partition (quorum.c, controller.c).  A leader appends what producers
 * bring, and followers fetch it (leader.c, follower.c).  A log lies in files that nobody syncs
 * before the answer (replica.c).  Sources: Kafka 4.0 as queue.kafka.* of tests/truth/queue.tsv
 * names it.
 */
#ifndef SIM_KAFKA_BROKER_H
#define SIM_KAFKA_BROKER_H

#include "sim/kafka/kafka.h"
#include "sim/kafka/partition_set.h"
#include "sim/kafka/shared.h"
#include "sim/rabbitmq/message_tracking.h"

/* The order of the rows of parameters (broker_parameters.c). */
enum kafka_broker_parameter {
    KAFKA_BROKER_JOIN,
    KAFKA_BROKER_PARTITIONS, /* from here to KAFKA_BROKER_LAG_TIME_MAX: one value for all brokers of
                                a cluster */
    KAFKA_BROKER_REPLICATION_FACTOR,
    KAFKA_BROKER_MIN_INSYNC,
    KAFKA_BROKER_UNCLEAN,
    KAFKA_BROKER_MESSAGE_MAX,
    KAFKA_BROKER_RETENTION,
    KAFKA_BROKER_LAG_TIME_MAX,
    KAFKA_BROKER_SESSION_TIMEOUT,
    KAFKA_BROKER_STARTUP,
    KAFKA_BROKER_PARAMETERS
};

#define KAFKA_BROKER_TICK_NS (100 * MS_NS)

/* --- a replica: one partition's log at one broker --------------------------------------------- */

enum replica_role { REPLICA_NONE, REPLICA_FOLLOWS, REPLICA_LEADS };

struct kafka_broker_segment {
    uint64_t base; /* offset of its first record */
    uint64_t bytes;
    uint64_t first_ns, last_ns; /* times of its records */
    uint32_t file, unused;
};
struct epoch_start {
    uint64_t offset;
    uint32_t epoch, unused;
};
/* What comes next from an idempotent producer. */
struct sequence {
    uint32_t producer, epoch, next;
};
/* What a leader knows of a follower. */
struct kafka_broker_follower {
    uint64_t end;       /* it has all before this offset */
    uint64_t caught_ns; /* when it last had all */
    uint64_t fetch_ns, end_then;
};
/* An answer that waits for the high watermark. */
struct kafka_broker_wait {
    uint64_t end;
    uint32_t channel, serial;
    uint32_t tag, number; /* the asker's own, come back */
    uint32_t type;        /* enum kafka_type of the answer */
    uint32_t unused;
};

struct replica {
    uint32_t role;   /* enum replica_role */
    uint32_t leader; /* a component, 0: none */
    uint32_t epoch;
    uint32_t number;       /* of its next segment */
    struct vector records; /* uint32_t: from offset `start` on */
    uint64_t start, high;
    struct vector epochs, segments, sequences;
    /* of a leader */
    struct vector followers; /* by node - 1 */
    struct vector waits;
    uint32_t waits_first;
    uint32_t isr, asked; /* asked: as it wants it to be, until the controller has said yes */
    uint32_t version;
    uint64_t asked_ns;
    /* of a follower: what it told the leader last */
    uint64_t told;
    uint32_t told_epoch, unused;
};

static inline uint64_t replica_end(const struct replica *r)
{
    return r->start + r->records.count;
}

/* --- connections ------------------------------------------------------------------------------ */

enum kafka_broker_channel_flag {
    KAFKA_BROKER_CHANNEL_BUSY = 1,    /* what it brought costs CPU time just now */
    KAFKA_BROKER_CHANNEL_FETCHES = 2, /* a fetch waits for records */
    KAFKA_BROKER_CHANNEL_BROKER =
        4 /* a broker fetches on it, whether or not the metadata have its node */
};

/* Who connected to the broker. */
struct kafka_broker_channel {
    uint32_t socket; /* 0: the row is free */
    uint32_t serial;
    uint32_t flags;
    uint32_t follower;    /* its node, when it is a broker */
    struct vector wishes; /* struct kafka_wish by place; offset KAFKA_NO_OFFSET: none */
    uint64_t until_ns;    /* of the fetch that waits */
    uint64_t fetch_ns;    /* of a follower's last one */
    uint32_t version;     /* of the metadata that `follower` was looked up in */
    uint32_t unused;
    struct partition_set
        news; /* wishes that there may be something to say of; of others there is not */
    /* A follower's wishes.  It rests where it is in sync and has all: a fetch would only renew its
     * times there, so they are taken from fetch_ns when the rest ends. */
    struct partition_set moving, resting;
    struct vector unsent; /* struct message: responses that wait for room in the send buffer */
};

/* A broker of the same cluster, and the connection to it. */
struct kafka_broker_peer {
    uint32_t component, order; /* order tells it from another one that got its index */
    uint32_t socket, up;
    uint32_t life;               /* of its process, when the connection was made */
    uint32_t fetches;            /* 1: an answer to a fetch is awaited */
    uint32_t all;                /* 1: the next fetch says all that it wants */
    uint32_t appended;           /* version of the metadata that it has on its disk */
    uint32_t voted;              /* 1: for this one, in this term */
    uint32_t wants_to_stop;      /* as its last heartbeat says */
    uint64_t asked_ns;           /* since when it is silent though asked; TIME_NEVER: it is not */
    uint64_t retry_ns;           /* no new connection before */
    uint64_t heard_ns;           /* an answer about the metadata: a leader needs most of them */
    uint64_t beat_ns;            /* its last heartbeat as a broker */
    uint64_t fetch_ns;           /* no fetch before */
    uint32_t counted;            /* 1: `follows` and `untold` are up to date */
    uint32_t follows;            /* partitions that it leads, and this one follows */
    struct partition_set untold; /* those of them that the next fetch may have to name */
};

/* --- groups of consumers ---------------------------------------------------------------------- */

struct group_member {
    uint32_t component, life;     /* a worker's process */
    uint32_t joined;              /* 1: it has asked to join the next generation */
    uint32_t channel, serial;     /* where the answer goes */
    uint32_t partitions;          /* that it knew of when it asked */
    uint32_t first, count;        /* places that it reads */
    uint64_t session_ns, poll_ns; /* its time-outs */
    uint64_t heard_ns;
};
enum group_state { GROUP_EMPTY, GROUP_JOINS, GROUP_STABLE };
struct kafka_broker_group {
    uint32_t block; /* the last record of its members; 0: none */
    uint32_t unused;
    uint32_t state; /* enum group_state */
    uint32_t generation;
    uint32_t fresh, came; /* the first generation: it waits while others come */
    uint64_t until_ns;    /* who has not joined by then is out */
    uint64_t began_ns;
    uint64_t empty_ns;       /* since when nobody is in it */
    struct vector members;   /* the first one leads it */
    struct vector positions; /* uint64_t by place: that was committed, + 1; 0: none */
    struct vector epochs;    /* uint32_t by place: the leader epoch that was committed with it */
};

/* --- the broker ------------------------------------------------------------------------------- */

enum kafka_broker_state {
    KAFKA_BROKER_DOWN,
    KAFKA_BROKER_BOOTS,
    KAFKA_BROKER_UP,
    KAFKA_BROKER_ENDS
};
enum quorum_role { QUORUM_FOLLOWER, QUORUM_CANDIDATE, QUORUM_LEADER };

/* What a controller lays partitions out by. */
struct kafka_broker_plan {
    uint32_t version, partitions, copies, unclean;
};

struct kafka_broker {
    uint64_t appended; /* records, its own and copies */
    uint32_t state;    /* enum kafka_broker_state */
    uint32_t serials;
    /* quorum.c */
    uint32_t role, term, voted;
    uint32_t controller;        /* the leader that it knows; 0: none */
    uint32_t last, synced, now; /* versions: the last it has; on its disk; that most have */
    uint32_t syncing, file;
    uint64_t heard_ns;    /* from the controller */
    uint64_t election_ns; /* a candidate's next try */
    uint64_t append_ns;   /* a leader's last word to all */
    uint64_t balance_ns;  /* a controller's last look at preferred leaders */
    struct vector peers;
    struct vector replicas; /* by place */
    struct vector channels;
    struct vector groups; /* struct kafka_broker_group by number - 1 */
    uint64_t beat_ns;     /* its last heartbeat to the controller */
    uint64_t isr_ns;      /* its last look at slow followers */
    uint64_t clean_ns;    /* its last look at old segments */
    uint64_t ends_ns;     /* when it was told to end */
    uint64_t opened_ns;   /* its files were looked at */
    uint32_t closing;     /* files that a clean end still syncs */
    uint32_t closes;      /* 1: it does */
    uint32_t news;        /* place + 1 that changed; KAFKA_BROKER_NEWS_MANY: several */
    uint32_t node;        /* its own in the metadata; 0: none yet */
    uint32_t inherits;    /* 1: a removed part with its number has left files on the machine */
    uint32_t unused;
    uint32_t asker, asker_serial; /* the channel of the controller that awaits a sync */
    struct stream draws;
    struct vector missed;               /* struct late_event */
    struct kafka_broker_plan fulfilled; /* controller.c: its last look found nothing to change */
    uint32_t fetches_on[KAFKA_BROKER_NODES_MOST]; /* by node - 1: the channel of its last fetch */
};
#define KAFKA_BROKER_NEWS_MANY UINT32_MAX

/* The numbers of its events. */
enum kafka_broker_event {
    KAFKA_BROKER_EVENT_READ = 1, /* u32: channel, serial, messages */
    KAFKA_BROKER_EVENT_HEARD,    /* u32: peer, socket, messages */
    KAFKA_BROKER_EVENT_TICK,     /* u32: the life of the process; so is the next */
    KAFKA_BROKER_EVENT_BOOTED,
    KAFKA_BROKER_EVENT_META,  /* the metadata is on the disk */
    KAFKA_BROKER_EVENT_CLOSED /* a segment is on the disk at a clean end */
};

static inline struct kafka_broker *kafka_broker_of(const struct world *world, uint32_t id)
{
    return component_state(world, id);
}
static inline struct replica *replica_at(const struct world *world, const struct kafka_broker *b,
                                         uint32_t place)
{
    return vector_at_sized(&world->region, &b->replicas, place, sizeof(struct replica));
}
static inline uint32_t replica_record(const struct world *world, const struct replica *r,
                                      uint64_t offset)
{
    return ((const uint32_t *)arena_at(&world->region, r->records.at))[offset - r->start];
}
static inline struct kafka_broker_channel *
kafka_broker_channel_at(const struct world *world, const struct kafka_broker *b, uint32_t channel)
{
    return vector_at_sized(&world->region, &b->channels, channel - 1,
                           sizeof(struct kafka_broker_channel));
}
static inline struct kafka_wish *kafka_broker_wish_at(const struct world *world,
                                                      const struct kafka_broker_channel *c,
                                                      uint32_t place)
{
    return vector_at_sized(&world->region, &c->wishes, place, sizeof(struct kafka_wish));
}
static inline struct kafka_broker_peer *
kafka_broker_peer_at(const struct world *world, const struct kafka_broker *b, uint32_t peer)
{
    return vector_at_sized(&world->region, &b->peers, peer - 1, sizeof(struct kafka_broker_peer));
}
static inline bool kafka_broker_serves(const struct world *world, uint32_t id)
{
    return component_at(world, id)->up != 0 && kafka_broker_of(world, id)->state == KAFKA_BROKER_UP;
}

/* --- broker.c: its life --------------------------------------------------------------------------
 */

/* Whose fetches to wake: an append wakes followers; a rise of the high watermark wakes consumers.
 */
enum kafka_broker_audience {
    KAFKA_BROKER_FOR_FOLLOWERS = 1,
    KAFKA_BROKER_FOR_CONSUMERS = 2,
    KAFKA_BROKER_FOR_ALL = 3
};
/* The place has more to read: fetches that wait are looked at when the event ends. */
void kafka_broker_news(struct world *world, struct kafka_broker *b, uint32_t place,
                       enum kafka_broker_audience whom);
/* Its role changes, or records are taken away: the next fetches, in and out, look at it anew. */
void kafka_broker_upset(struct world *world, struct kafka_broker *b, uint32_t place);
void kafka_broker_halt(struct world *world, uint32_t id); /* its disk takes nothing any more */
/* A line of its log: `words` with a component's name in the place of {0}. */
void kafka_broker_say(struct world *world, uint32_t id, const char *words, uint32_t about);

/* --- broker_cluster.c: which brokers belong together ---------------------------------------------
 */

const char *kafka_broker_cluster(const struct world *world, uint32_t id);
uint32_t kafka_broker_root(const struct world *world, uint32_t id);
uint32_t kafka_broker_next(const struct world *world, uint32_t id,
                           uint32_t after); /* of the same; 0: end */
uint32_t kafka_broker_majority(const struct world *world, uint32_t id);
/* One kafka, or several of one cluster, in to= and from=. */
bool kafka_broker_check_names(const struct world *world, const char *names, unsigned parameter,
                              struct error *error);
void kafka_broker_name_cluster(struct world *world, uint32_t id);
void kafka_broker_share_settings(struct world *world, uint32_t id, unsigned parameter);
void kafka_broker_take_settings(struct world *world, uint32_t id);  /* of those that are there */
void kafka_broker_renew_settings(struct world *world, uint32_t id); /* it starts again */
/* The broker that leads the place now, and knows it; 0: none does. */
uint32_t kafka_broker_leader_of(const struct world *world, uint32_t id, uint32_t place);
/* The same; while nobody leads the broker that has most of it. */
uint32_t kafka_broker_best_of(const struct world *world, uint32_t id, uint32_t place);
/* What a group has not read: all partitions except those in `except`, which may be NULL. */
uint64_t kafka_broker_lag(const struct world *world, uint32_t id, uint32_t group, bool earliest,
                          const struct partition_set *except);
/* Partitions without a leader, as the newest metadata say that a broker of the cluster has. */
uint32_t kafka_broker_offline(const struct world *world, uint32_t id);
uint32_t kafka_broker_newest(const struct world *world, uint32_t id); /* that version */

/* --- broker_connections.c: who connected to it
 * ------------------------------------------------------ */

void kafka_broker_channels_accept(struct world *world, uint32_t id);
bool kafka_broker_channels_socket(struct world *world, uint32_t id, uint32_t socket,
                                  enum socket_event what);
void kafka_broker_channels_read(struct world *world, uint32_t id, const struct payload *payload);
void kafka_broker_channels_close(struct world *world, uint32_t id, uint32_t channel);
void kafka_broker_channels_forget(struct world *world, uint32_t id);
/* Answers, when the asker is still there. */
void kafka_broker_answer(struct world *world, uint32_t id, uint32_t channel, uint32_t serial,
                         const struct message *answer);
void kafka_broker_channel_flush(struct world *world, uint32_t id,
                                uint32_t channel); /* sends `unsent` */
uint64_t kafka_broker_channels_payloads(const struct world *world, uint32_t id);

/* --- broker_peers.c: connections to the others ---------------------------------------------------
 */

void peers_link(struct world *world, uint32_t id); /* those that have none, when it is time */
void peers_unlink(struct world *world, uint32_t id);
uint32_t peers_find(const struct world *world, uint32_t id, uint32_t component); /* 0: none */
/* A connection came from there: one to an earlier life of that process is of no use. */
void peers_met(struct world *world, uint32_t id, uint32_t component);
bool peers_socket(struct world *world, uint32_t id, uint32_t socket, enum socket_event what);
void peers_heard(struct world *world, uint32_t id, const struct payload *payload);
bool peers_say(struct world *world, uint32_t id, uint32_t peer, const struct message *what);

/* --- quorum.c: controllers agree on the metadata ---------------------------------------------- */

void quorum_start(struct world *world, uint32_t id);
void quorum_gone(struct world *world, uint32_t id, bool power);
void quorum_tick(struct world *world, uint32_t id);
void quorum_asked(struct world *world, uint32_t id, uint32_t channel, const struct message *what);
void quorum_heard(struct world *world, uint32_t id, uint32_t from, const struct message *what);
void quorum_propose(struct world *world, uint32_t id, uint32_t version);
void quorum_synced(struct world *world, uint32_t id, const struct payload *payload);

/* --- controller.c: what the metadata should say ----------------------------------------------- */

void controller_begin(struct world *world, uint32_t id);
void controller_tick(struct world *world, uint32_t id);
void controller_welcome(struct world *world, uint32_t id); /* a broker that was just added */
void controller_beat(struct world *world, uint32_t id, uint32_t from, const struct message *what);
void controller_alter(struct world *world, uint32_t id, uint32_t from, const struct message *what);

/* --- roles.c: a broker does what the metadata say --------------------------------------------- */

void roles_take(struct world *world, uint32_t id, uint32_t version);
void roles_drop(struct world *world, uint32_t id); /* its process ends */

/* --- replica.c: a log and its files ----------------------------------------------------------- */

/* False: the disk took it not, and the process ends. */
bool replica_append(struct world *world, uint32_t id, uint32_t place, uint32_t record,
                    uint32_t epoch);
/* Drops all from this offset on. */
void replica_cut(struct world *world, uint32_t id, uint32_t place, uint64_t end,
                 enum ledger_cause cause);
void replica_remove(struct world *world, uint32_t id, uint32_t place, enum ledger_cause cause);
void replica_power(struct world *world, uint32_t id); /* what no disk had is gone */
/* Lists the records that replica_disks will drop; this is `list_destroyed` of its struct kind. */
void replica_list_destroyed(const struct world *world, uint32_t id,
                            struct destroyed_copies *copies);
void replica_disks(struct world *world, uint32_t id); /* disks of the cluster that are gone */
void replica_clean(struct world *world, uint32_t id); /* segments older than retention */
/* The last epoch that is not after this one, and where it ends. */
struct epoch_start replica_epoch_end(const struct world *world, const struct replica *r,
                                     uint32_t epoch);
void replica_limit_epochs(const struct world *world, const struct replica *r);
uint32_t replica_last_epoch(const struct world *world, const struct replica *r);
/* It answers for its records from now on, or does no more. */
void replica_answers(struct world *world, const struct replica *r, bool answers);
uint64_t replica_bytes(const struct world *world, const struct replica *r);
/* Records that its disk does not have yet. */
uint64_t replica_at_risk(const struct world *world, const struct replica *r);
/* fsync of all files, each of which tells KAFKA_BROKER_EVENT_CLOSED; how many there are. */
uint32_t replica_sync_all(struct world *world, uint32_t id);

/* --- leader.c: what producers, followers and consumers ask ------------------------------------ */

void leader_produce(struct world *world, uint32_t id, uint32_t channel, const struct message *what);
/* Appends records of its own to __consumer_offsets; the answer waits for the high watermark. */
bool leader_append(struct world *world, uint32_t id, uint32_t place, uint32_t first, uint32_t count,
                   const struct kafka_broker_wait *wait);
/* A follower has asked again: how far it is in each partition. */
void leader_follower_says(struct world *world, uint32_t id, uint32_t channel);
/* The follower's next fetch on this channel looks at the place again, or at all. */
void leader_follower_wake(const struct world *world, const struct kafka_broker *b,
                          struct kafka_broker_channel *c, uint32_t place);
void leader_follower_wake_all(const struct world *world, const struct kafka_broker *b,
                              struct kafka_broker_channel *c);
void leader_high(struct world *world, uint32_t id, uint32_t place);
void leader_begin(struct world *world, uint32_t id, uint32_t place);
void leader_end(struct world *world, uint32_t id, uint32_t place);
void leader_tick(struct world *world, uint32_t id); /* slow followers */

/* --- fetch.c: what followers and consumers get ------------------------------------------------ */

void leader_fetch(struct world *world, uint32_t id, uint32_t channel, const struct message *what);
/* The place changed: each channel that wishes for it has news. */
void leader_changed(const struct world *world, const struct kafka_broker *b, uint32_t place,
                    enum kafka_broker_audience whom);
void leader_serve(struct world *world, uint32_t id); /* fetches that wait for the news */
void leader_list(struct world *world, uint32_t id, uint32_t channel, const struct message *what);

/* --- follower.c ------------------------------------------------------------------------------- */

void follower_fetch(struct world *world, uint32_t id, uint32_t number);
void follower_heard(struct world *world, uint32_t id, uint32_t number, const struct message *what);

/* --- group.c: the coordinator of consumers ---------------------------------------------------- */

void group_asked(struct world *world, uint32_t id, uint32_t channel, const struct message *what);
void group_record(struct world *world, uint32_t id, uint32_t record); /* appended to place 0 */
void group_reload(struct world *world, uint32_t id); /* place 0 was cut, or begins to be led */
void group_resign(struct world *world, uint32_t id); /* who waits to join has to ask another one */
void group_tick(struct world *world, uint32_t id);
void group_forget(struct world *world, uint32_t id);

/* --- broker_admin.c, broker_parameters.c
 * ------------------------------------------------------------------- */

bool kafka_broker_tell(struct world *world, uint32_t id, const struct command *words,
                       struct text *answer, struct error *error);

extern const unsigned kafka_broker_metric_count;
extern const struct parameter kafka_broker_parameters[];
extern const struct metric kafka_broker_metrics[];

#endif
