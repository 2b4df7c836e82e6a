/*
 * A process that writes to a Kafka topic, and reads all of it from the end on, without a group: the
 * bus of chat servers.
 *
 * Each reader gets every record, in the order of its partition.  Who stands still reads on where it
 * was; who was away begins at the end, and has missed what came meanwhile.
 */
#ifndef SIM_KAFKA_TOPIC_H
#define SIM_KAFKA_TOPIC_H

#include "sim/kafka/fetcher.h"

/* A record that was written, and that it has not read: it holds the record's post. */
struct topic_owed {
    uint32_t record, place;
};

struct topic_link {
    struct log_view view;
    struct vector records; /* uint32_t: fetched, and not heard yet */
    struct vector owed;    /* struct topic_owed, in their order */
    uint32_t first;        /* of `records` */
    uint32_t reads;        /* 1: it reads, too */
    struct fetcher fetcher;
};

void topic_begin(struct world *world, uint32_t id, struct topic_link *link, bool reads);
void topic_end(struct world *world, uint32_t id, struct topic_link *link); /* closes */
void topic_forget(struct world *world, struct topic_link *link);           /* the process is gone */

/* Does what is due: each 100 ms, and after each news. */
void topic_look(struct world *world, uint32_t id, struct topic_link *link, const char *names);
/* All partitions are read. */
bool topic_stands(const struct world *world, const struct topic_link *link);

/* False: it is too large, and nobody will take it. */
bool topic_takes(struct world *world, uint32_t id, ref post);
/* acks=all.  *as: the record.  False: it knows no leader now, or has no connection to it yet. */
bool topic_write(struct world *world, uint32_t id, struct topic_link *link, ref post, uint32_t tag,
                 struct topic_owed *as);
/* A reader of the topic will get it: until then, or until it cannot, the message is under way. */
void topic_owes(struct world *world, struct topic_link *reader, const struct topic_owed *what);

/* What a socket tells; false: it is none of the link's. */
bool topic_socket(struct world *world, uint32_t id, struct topic_link *link, uint32_t socket,
                  enum socket_event what);
/* The next record that was fetched; false: none waits.  The caller drops its post. */
bool topic_read(struct world *world, struct topic_link *link, ref *post);
/* Posts that it holds. */
uint64_t topic_payloads(const struct world *world, const struct topic_link *link);
/* The next answer to a write on this socket; false: there is none. */
bool topic_answered(struct world *world, uint32_t id, struct topic_link *link, uint32_t socket,
                    uint32_t *tag, enum kafka_error *error);

#endif
