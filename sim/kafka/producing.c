/*
 * Implements the checks of Kafka's producer (KafkaProducer.java) and the exceptions that an app
 * logs for them.
 */
#include "sim/kafka/producing.h"

#include "sim/engine/component_log.h"
#include "sim/kafka/view.h"

#define OVERHEAD_BYTES 21u /* maximum size of a record's own fields */

/* The default delivery timeout is accepted with any linger.ms, but another value must be long
 * enough. */
bool producing_config_is_valid(uint64_t delivery_ns, uint64_t linger_ns)
{
    return delivery_ns == PRODUCING_DELIVERY_NS || delivery_ns >= linger_ns + VIEW_REQUEST_NS;
}

void producing_log_invalid_config(struct world *world, uint32_t id)
{
    component_log_often_at(
        world, id, SEVERITY_ERROR,
        "org.apache.kafka.common.KafkaException: Failed to construct kafka producer");
    component_log_often_at(world, id, SEVERITY_ERROR,
                           "Caused by: org.apache.kafka.common.config." PRODUCING_UNFIT);
}

const char *producer_error_text(enum producer_error error)
{
    switch (error) {
    case PRODUCER_BAD_CONFIG:
        return PRODUCING_UNFIT;
    case PRODUCER_REQUEST_TOO_LARGE:
        return "RecordTooLargeException: The message is larger than max.request.size or "
               "buffer.memory";
    case PRODUCER_MESSAGE_TOO_LARGE:
        return "RecordTooLargeException: The request included a message larger than the max "
               "message size the server will accept.";
    case PRODUCER_NO_METADATA:
        return "TimeoutException: Topic topic not present in metadata";
    default:
        return "TimeoutException: Expiring record(s): delivery.timeout.ms has passed since batch "
               "creation";
    }
}

/* Returns the size of a length encoded as a varint whose lowest bit is the sign. */
static uint32_t length_bytes(uint32_t length)
{
    uint32_t bytes = 1;
    for (uint64_t rest = 2ull * length; rest > 127; rest >>= 7)
        bytes++;
    return bytes;
}

/* Returns an upper bound for the record's size in a batch of its own
 * (estimateSizeInBytesUpperBound). */
uint32_t producing_record_bytes(uint64_t key, uint32_t value_bytes)
{
    char key_text[24];
    struct text text = TEXT(key_text);
    kafka_append_key(&text, key);
    uint32_t key_bytes = (uint32_t)text.used;
    return KAFKA_BATCH_BYTES + OVERHEAD_BYTES + length_bytes(key_bytes) + key_bytes +
           length_bytes(value_bytes) + value_bytes + 1;
}

bool producing_check_record_size(struct world *world, uint32_t id, uint64_t key,
                                 uint32_t value_bytes, uint64_t max_bytes)
{
    char line[200];
    struct text text = TEXT(line);
    uint32_t bytes = producing_record_bytes(key, value_bytes);
    if (bytes <= max_bytes && bytes <= PRODUCING_MEMORY_BYTES)
        return true;
    text_add(&text, "RecordTooLargeException: The message is ");
    text_add_u64(&text, bytes);
    text_add(&text, " bytes when serialized which is larger than ");
    if (bytes > max_bytes) {
        text_add_u64(&text, max_bytes);
        text_add(&text, ", which is the value of the max.request.size configuration.");
    } else {
        text_add(&text, "the total memory buffer you have configured with the buffer.memory "
                        "configuration.");
    }
    component_log_often_at(world, id, SEVERITY_ERROR, line);
    return false;
}

void producing_log_rejected_record(struct world *world, uint32_t id)
{
    component_log_often_at(world, id, SEVERITY_ERROR,
                           producer_error_text(PRODUCER_MESSAGE_TOO_LARGE));
}

void producing_log_blocked_send(struct world *world, uint32_t id, bool has_metadata,
                                uint64_t max_block_ns)
{
    struct text line = TEXT((char[192]){0});
    text_printf(&line,
                !has_metadata
                    ? "org.apache.kafka.common.errors.TimeoutException: Topic topic not "
                      "present in metadata after %llu ms."
                    : "BufferExhaustedException: Failed to allocate 16384 bytes within the "
                      "configured max blocking time %llu ms.",
                (unsigned long long)(max_block_ns / MS_NS));
    component_log_often_at(world, id, SEVERITY_ERROR, line.at);
}
