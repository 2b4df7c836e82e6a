/* Writing to a topic, and reading all of it without a group. */
#include "sim/kafka/topic.h"

#include "sim/kafka/producing.h"
#include "sim/kafka/shared.h"
#include "sim/net/payload.h"
#include "sim/net/post.h"
#include "sim/net/tcp/tcp.h"

#define LOST_NS (5 * SECOND_NS) /* a record that is not there by then was never appended */

void topic_begin(struct world *world, uint32_t id, struct topic_link *link, bool reads)
{
    link->reads = reads;
    view_begin(world, id, &link->view);
}

/* --- what it will read ------------------------------------------------------------------------ */

static struct topic_owed *owed_at(const struct world *world, const struct topic_link *link,
                                  uint32_t i)
{
    return vector_at(&world->region, &link->owed, i);
}

void topic_owes(struct world *world, struct topic_link *reader, const struct topic_owed *what)
{
    struct topic_owed *row = vector_push(&world->region, &reader->owed, sizeof *row);
    if (row == NULL)
        return;
    *row = *what;
    post_hold(world, log_record(world, what->record)->post);
}

/* A partition is read in its order: what was written there before `record` and did not come never
 * will, nor what is older than `time_ns` when there is no more.  True: `record` was owed, and its
 * post is the caller's. */
static bool owed_settle(struct world *world, struct topic_link *link, uint32_t place,
                        uint32_t record, uint64_t time_ns)
{
    uint32_t kept = 0;
    bool found = false;
    for (uint32_t i = 0; i < link->owed.count; i++) {
        const struct topic_owed row = *owed_at(world, link, i);
        const struct log_record *r = log_record(world, row.record);
        bool over =
            row.place == place && (record != 0 ? row.record <= record : r->time_ns < time_ns);
        if (!over)
            *owed_at(world, link, kept++) = row;
        else if (row.record == record)
            found = true;
        else
            post_drop(world, r->post);
    }
    for (uint32_t i = kept; i < link->owed.count; i++)
        *owed_at(world, link, i) = (struct topic_owed){0};
    link->owed.count = kept;
    return found;
}

void topic_forget(struct world *world, struct topic_link *link)
{
    for (uint32_t i = 0; i < link->owed.count; i++)
        post_drop(world, log_record(world, owed_at(world, link, i)->record)->post);
    vector_clear(&world->region, &link->owed);
    ref post;
    while (topic_read(world, link, &post))
        if (post != 0)
            post_drop(world, post);
    view_forget(world, &link->view);
    fetcher_forget(world, &link->fetcher);
    vector_clear(&world->region, &link->records);
    link->first = link->reads = 0;
}

void topic_end(struct world *world, uint32_t id, struct topic_link *link)
{
    for (uint32_t i = 0; i < link->view.links.count; i++) {
        const struct view_link *one = vector_at(&world->region, &link->view.links, i);
        if (one->socket != 0)
            tcp_close(world, one->socket, id);
    }
    topic_forget(world, link);
}

/* --- reading ---------------------------------------------------------------------------------- */

static bool has_read_all(const struct topic_link *link)
{
    return link->first == link->records.count;
}

void topic_look(struct world *world, uint32_t id, struct topic_link *link, const char *names)
{
    for (uint32_t broker; (broker = view_silent(world, id, &link->view)) != 0;)
        fetcher_cut_off(world, &link->fetcher, broker);
    view_look(world, id, &link->view, names);
    fetcher_assign(world, &link->fetcher, 1, view_partitions(&link->view));
    if (link->reads != 0)
        fetcher_look(world, id, &link->fetcher, &link->view,
                     FETCHER_LATEST | (has_read_all(link) ? FETCHER_FETCHES : 0));
}

bool topic_stands(const struct world *world, const struct topic_link *link)
{
    for (uint32_t place = 1; place <= link->fetcher.parts.count; place++)
        if (fetcher_part(world, &link->fetcher, place)->position != POSITION_KNOWN)
            return false;
    return link->fetcher.parts.count != 0;
}

static void part_fetched(struct world *world, struct topic_link *link, const struct kafka_part *got,
                         const uint32_t *records)
{
    struct fetcher_part *part = fetcher_part(world, &link->fetcher, got->place);
    if (part == NULL)
        return;
    if (got->error == KAFKA_OFFSET_OUT_OF_RANGE)
        part->position = POSITION_UNKNOWN;
    else if (got->error != KAFKA_OK)
        view_doubt(world, &link->view);
    else if (part->position == POSITION_KNOWN && got->offset == part->next)
        for (uint32_t i = 0; i < got->count; i++, part->next++) {
            uint32_t *row = vector_push(&world->region, &link->records, sizeof *row);
            if (row == NULL)
                return;
            *row = records[i];
            ref post = log_record(world, records[i])->post;
            if (post != 0 && !owed_settle(world, link, got->place, records[i], 0))
                post_hold(world, post);
        }
    fetcher_changed(world, &link->fetcher, &link->view, got->place);
}

static void fetched(struct world *world, struct topic_link *link, uint32_t from,
                    const struct message *what)
{
    for (uint32_t at = 0; at < what->payload_bytes;) {
        const struct kafka_part *got =
            (const void *)((const unsigned char *)payload_of(world, what) + at);
        at += kafka_part_bytes(got->count);
        part_fetched(world, link, got, (const uint32_t *)(const void *)(got + 1));
    }
    const struct places *asked = fetcher_asked(world, &link->fetcher, from);
    bool all = what->payload_bytes == 0 && world->now_ns > LOST_NS; /* it has read all there is */
    if (all && asked != NULL && link->owed.count != 0)
        PLACES_EACH (place, asked)
            owed_settle(world, link, place, 0, world->now_ns - LOST_NS);
    fetcher_answered(world, &link->fetcher, from);
}

static void placed(struct world *world, struct topic_link *link, const struct message *what)
{
    struct fetcher_part *part = fetcher_part(world, &link->fetcher, what->kafka.place);
    if (part == NULL || part->position != POSITION_ASKED)
        return;
    part->position = what->kafka.error == KAFKA_OK ? POSITION_KNOWN : POSITION_UNKNOWN;
    part->next = what->kafka.offset;
    fetcher_changed(world, &link->fetcher, &link->view, what->kafka.place);
    if (part->position == POSITION_UNKNOWN)
        view_doubt(world, &link->view);
}

bool topic_read(struct world *world, struct topic_link *link, ref *post)
{
    if (has_read_all(link))
        return false;
    const uint32_t *row = vector_at(&world->region, &link->records, link->first++);
    *post = log_record(world, *row)->post;
    if (has_read_all(link)) { /* its room is used again */
        memset(vector_at(&world->region, &link->records, 0), 0,
               (size_t)link->records.count * link->records.item_bytes);
        link->records.count = link->first = 0;
    }
    return true;
}

uint64_t topic_payloads(const struct world *world, const struct topic_link *link)
{
    uint64_t count = link->owed.count;
    for (uint32_t i = link->first; i < link->records.count; i++)
        count +=
            log_record(world, *(uint32_t *)vector_at(&world->region, &link->records, i))->post != 0;
    return count;
}

/* --- writing ---------------------------------------------------------------------------------- */

bool topic_takes(struct world *world, uint32_t id, ref post)
{
    const struct post *p = post_at(world, post);
    return producing_takes(world, id, p->room.first, p->body, PRODUCING_REQUEST_BYTES);
}

bool topic_write(struct world *world, uint32_t id, struct topic_link *link, ref post, uint32_t tag,
                 struct topic_owed *as)
{
    uint32_t partitions = view_partitions(&link->view);
    const struct post *p = post_at(world, post);
    uint32_t place = partitions == 0 ? 0 : 1 + kafka_partition(p->room.first, partitions);
    uint32_t leader = place == 0 ? 0 : view_leader(world, &link->view, place);
    if (leader == 0 || view_socket_to(world, &link->view, leader) == 0) {
        view_doubt(world, &link->view);
        if (leader == 0)
            return false;
    }
    struct message produce = kafka_message(KAFKA_PRODUCE);
    uint32_t bytes = p->body + KAFKA_RECORD_BYTES + KAFKA_BATCH_BYTES;
    uint32_t record = log_record_new(world, 1);
    if (record == 0)
        return false; /* the region is full: the world stops */
    *log_record(world, record) = (struct log_record){
        .key = p->room.first, .time_ns = world->now_ns, .bytes = bytes, .keyed = 1, .post = post};
    post_keep(world, post);
    produce.bytes += bytes;
    produce.flags = KAFKA_ACKS_ALL;
    produce.kafka.place = place;
    produce.kafka.first = record;
    produce.kafka.count = 1;
    produce.kafka.tag = tag;
    *as = (struct topic_owed){record, place};
    return view_say(world, id, &link->view, leader, &produce, true);
}

/* --- sockets ---------------------------------------------------------------------------------- */

bool topic_socket(struct world *world, uint32_t id, struct topic_link *link, uint32_t socket,
                  enum socket_event what)
{
    uint32_t broker = 0;
    enum view_news news = view_socket(world, id, &link->view, socket, what, &broker);
    if (news == VIEW_DOWN) {
        fetcher_cut_off(world, &link->fetcher, broker);
        fetcher_ask_again(world, &link->fetcher, &link->view);
    }
    return broker != 0;
}

bool topic_answered(struct world *world, uint32_t id, struct topic_link *link, uint32_t socket,
                    uint32_t *tag, enum kafka_error *error)
{
    uint32_t broker = tcp_peer(world, socket, id);
    struct message what;
    while (view_socket_to(world, &link->view, broker) == socket &&
           view_hear(world, id, &link->view, broker, &what)) {
        if (what.type == KAFKA_FETCHED)
            fetched(world, link, broker, &what);
        else if (what.type == KAFKA_OFFSET)
            placed(world, link, &what);
        if (what.type != KAFKA_PRODUCED)
            continue;
        *tag = what.kafka.tag;
        *error = (enum kafka_error)what.kafka.error;
        return true;
    }
    return false;
}
