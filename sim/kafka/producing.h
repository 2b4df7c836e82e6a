/*
 * What Kafka's producer refuses by itself, before a broker hears of it.
 */
#ifndef SIM_KAFKA_PRODUCING_H
#define SIM_KAFKA_PRODUCING_H

#include "sim/engine/world.h"

/* As they are when nobody sets them. */
#define PRODUCING_REQUEST_BYTES (1u << 20)        /* max.request.size */
#define PRODUCING_MEMORY_BYTES  (32u << 20)       /* buffer.memory */
#define PRODUCING_DELIVERY_NS   (120 * SECOND_NS) /* delivery.timeout.ms */
#define PRODUCING_MAX_BLOCK_NS  (60 * SECOND_NS)  /* max.block.ms */

/* The row of a process that has a Kafka producer. */
#define PRODUCING_MAX_BLOCK_ROW                                                                                       \
    {                                                                                                                 \
        "max.block.ms", UNIT_MS, 1, INT32_MAX, "60000", NULL, true,                                                   \
            "How long a Kafka send() blocks for metadata or buffer space before it throws",                           \
            "Kafka의 send()가 메타데이터나 버퍼 공간을 기다리다 예외를 던지기까지의 시간" \
    }

#define PRODUCING_UNFIT                                                                            \
    "ConfigException: delivery.timeout.ms should be equal to or larger than linger.ms + "          \
    "request.timeout.ms"

/* Why send() failed for good.  The values continue enum refusal, with which they are counted. */
enum producer_error {
    PRODUCER_BAD_CONFIG = 64,
    PRODUCER_REQUEST_TOO_LARGE,
    PRODUCER_MESSAGE_TOO_LARGE,
    PRODUCER_NO_METADATA,
    PRODUCER_EXPIRED
};
const char *producer_error_text(enum producer_error error);

/* Can a producer be made with these settings? */
bool producing_fits(uint64_t delivery_ns, uint64_t linger_ns);
void producing_unfit(struct world *world, uint32_t id); /* no: the log of `id` says why */

/* send() of a record; `most_bytes`: max.request.size.  False: it is too large, and the log of `id`
 * says so. */
bool producing_takes(struct world *world, uint32_t id, uint64_t key, uint32_t value_bytes,
                     uint64_t most_bytes);
/* The broker refused it: message.max.bytes. */
void producing_refused(struct world *world, uint32_t id);

/* Returns the size that the producer compares with max.request.size. */
uint32_t producing_record_bytes(uint64_t key, uint32_t value_bytes);

#endif
