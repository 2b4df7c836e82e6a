/* Defines the names and sizes of Kafka's messages, and maps keys to partitions. */
#include "sim/kafka/kafka.h"

#include "sim/net/protocol.h"

/* The base size of each message: the header with a client ID, and the fixed fields. */
static const uint16_t base_sizes[] = {
    [KAFKA_METADATA & 0xff] = 60,
    [KAFKA_METADATA_RESPONSE & 0xff] = 90,
    [KAFKA_PRODUCE & 0xff] = 70,
    [KAFKA_PRODUCE_RESPONSE & 0xff] = 60,
    [KAFKA_FETCH & 0xff] = 80,
    [KAFKA_FETCH_RESPONSE & 0xff] = 40,
    [KAFKA_LIST_OFFSETS & 0xff] = 70,
    [KAFKA_LIST_OFFSETS_RESPONSE & 0xff] = 50,
    [KAFKA_JOIN & 0xff] = 140,
    [KAFKA_JOIN_RESPONSE & 0xff] = 150,
    [KAFKA_HEARTBEAT & 0xff] = 90,
    [KAFKA_HEARTBEAT_RESPONSE & 0xff] = 14,
    [KAFKA_LEAVE & 0xff] = 90,
    [KAFKA_LEAVE_RESPONSE & 0xff] = 20,
    [KAFKA_OFFSET_FETCH & 0xff] = 60,
    [KAFKA_OFFSET_FETCH_RESPONSE & 0xff] = 40,
    [KAFKA_COMMIT & 0xff] = 110,
    [KAFKA_COMMIT_RESPONSE & 0xff] = 40,
    [KAFKA_VOTE & 0xff] = 70,
    [KAFKA_VOTE_RESPONSE & 0xff] = 50,
    [KAFKA_APPEND & 0xff] = 90,
    [KAFKA_APPEND_RESPONSE & 0xff] = 60,
    [KAFKA_BROKER_HEARTBEAT & 0xff] = 60,
    [KAFKA_ALTER_PARTITION & 0xff] = 90,
};

struct message kafka_message(enum kafka_type type)
{
    return (struct message){.bytes = base_sizes[type & 0xff], .type = (uint16_t)type};
}

/* --- Keys ------------------------------------------------------------------------------------- */

/* org.apache.kafka.common.utils.Utils.murmur2 */
static uint32_t murmur2(const unsigned char *data, size_t bytes)
{
    const uint32_t m = 0x5bd1e995;
    uint32_t h = 0x9747b28cu ^ (uint32_t)bytes;
    size_t i = 0;
    for (; i + 4 <= bytes; i += 4) {
        uint32_t k = (uint32_t)data[i] | (uint32_t)data[i + 1] << 8 | (uint32_t)data[i + 2] << 16 |
                     (uint32_t)data[i + 3] << 24;
        k *= m;
        k ^= k >> 24;
        h = h * m ^ k * m;
    }
    for (size_t rest = bytes - i; rest > 0; rest--)
        h ^= (uint32_t)data[i + rest - 1] << 8 * (rest - 1);
    if (i < bytes)
        h *= m;
    h ^= h >> 13;
    h *= m;
    return h ^ h >> 15;
}

void kafka_append_key(struct text *text, uint64_t key)
{
    text_add(text, "k:");
    text_add_u64(text, key);
}

uint32_t kafka_partition(uint64_t key, uint32_t partitions)
{
    char key_text[24];
    struct text text = TEXT(key_text);
    kafka_append_key(&text, key);
    return (murmur2((const unsigned char *)key_text, text.used) & 0x7fffffffu) % partitions;
}

/* --- Descriptions for display ----------------------------------------------------------------- */

static void append_partition_name(struct text *text, const struct message *message)
{
    text_add(text, message->kafka.index == 0 ? " __consumer_offsets-0" : " topic-");
    if (message->kafka.index != 0)
        text_add_u64(text, message->kafka.index - 1);
}

static void append_record_count(struct text *text, const struct message *message)
{
    append_partition_name(text, message);
    text_add(text, " records ");
    text_add_u64(text, message->kafka.count);
}

static const char *const error_names[KAFKA_ERROR_COUNT] = {
    [KAFKA_NOT_LEADER] = "NOT_LEADER_OR_FOLLOWER",
    [KAFKA_UNKNOWN_TOPIC] = "UNKNOWN_TOPIC_OR_PARTITION",
    [KAFKA_NOT_ENOUGH_REPLICAS] = "NOT_ENOUGH_REPLICAS",
    [KAFKA_NOT_ENOUGH_REPLICAS_AFTER_APPEND] = "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    [KAFKA_OUT_OF_ORDER_SEQUENCE] = "OUT_OF_ORDER_SEQUENCE_NUMBER",
    [KAFKA_INVALID_PRODUCER_EPOCH] = "INVALID_PRODUCER_EPOCH",
    [KAFKA_MESSAGE_TOO_LARGE] = "MESSAGE_TOO_LARGE",
    [KAFKA_OFFSET_OUT_OF_RANGE] = "OFFSET_OUT_OF_RANGE",
    [KAFKA_DIVERGING] = "DIVERGING_EPOCH",
    [KAFKA_NOT_COORDINATOR] = "NOT_COORDINATOR",
    [KAFKA_REBALANCE_IN_PROGRESS] = "REBALANCE_IN_PROGRESS",
    [KAFKA_UNKNOWN_MEMBER] = "UNKNOWN_MEMBER_ID",
    [KAFKA_INVALID_SESSION_TIMEOUT] = "INVALID_SESSION_TIMEOUT",
};

static void append_kafka_error_name(struct text *text, const struct message *message)
{
    if (message->kafka.error == KAFKA_OK || message->kafka.error >= KAFKA_ERROR_COUNT)
        return;
    text_add_char(text, ' ');
    text_add(text, error_names[message->kafka.error]);
}

#define REQUEST_ROW(type, name, more)                                                              \
    [(type) & 0xff] = {name, MESSAGE_IS_REQUEST, more, spelling_write_wire, ""}
#define RESPONSE_ROW(type, name, more)                                                             \
    [(type) & 0xff] = {name, MESSAGE_IS_RESPONSE, more, spelling_write_wire, ""}

static const struct message_row rows[] = {
    REQUEST_ROW(KAFKA_METADATA, "Metadata", NULL),
    RESPONSE_ROW(KAFKA_METADATA_RESPONSE, "Metadata answer", NULL),
    REQUEST_ROW(KAFKA_PRODUCE, "Produce", append_record_count),
    RESPONSE_ROW(KAFKA_PRODUCE_RESPONSE, "Produce answer", append_kafka_error_name),
    REQUEST_ROW(KAFKA_FETCH, "Fetch", NULL),
    RESPONSE_ROW(KAFKA_FETCH_RESPONSE, "Fetch answer", NULL),
    REQUEST_ROW(KAFKA_LIST_OFFSETS, "ListOffsets", append_partition_name),
    RESPONSE_ROW(KAFKA_LIST_OFFSETS_RESPONSE, "ListOffsets answer", append_kafka_error_name),
    REQUEST_ROW(KAFKA_JOIN, "JoinGroup", NULL),
    RESPONSE_ROW(KAFKA_JOIN_RESPONSE, "JoinGroup answer", append_kafka_error_name),
    REQUEST_ROW(KAFKA_HEARTBEAT, "Heartbeat", NULL),
    RESPONSE_ROW(KAFKA_HEARTBEAT_RESPONSE, "Heartbeat answer", append_kafka_error_name),
    REQUEST_ROW(KAFKA_LEAVE, "LeaveGroup", NULL),
    RESPONSE_ROW(KAFKA_LEAVE_RESPONSE, "LeaveGroup answer", NULL),
    REQUEST_ROW(KAFKA_OFFSET_FETCH, "OffsetFetch", NULL),
    RESPONSE_ROW(KAFKA_OFFSET_FETCH_RESPONSE, "OffsetFetch answer", append_kafka_error_name),
    REQUEST_ROW(KAFKA_COMMIT, "OffsetCommit", NULL),
    RESPONSE_ROW(KAFKA_COMMIT_RESPONSE, "OffsetCommit answer", append_kafka_error_name),
    REQUEST_ROW(KAFKA_VOTE, "Vote", NULL),
    RESPONSE_ROW(KAFKA_VOTE_RESPONSE, "Vote answer", NULL),
    REQUEST_ROW(KAFKA_APPEND, "metadata", NULL),
    RESPONSE_ROW(KAFKA_APPEND_RESPONSE, "metadata answer", NULL),
    REQUEST_ROW(KAFKA_BROKER_HEARTBEAT, "BrokerHeartbeat", NULL),
    REQUEST_ROW(KAFKA_ALTER_PARTITION, "AlterPartition", append_partition_name),
};

const struct protocol kafka_protocol = {PROTOCOL_OF(KIND_KAFKA), false, sizeof rows / sizeof *rows,
                                        rows};
