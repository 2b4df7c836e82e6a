/*
 * Estimates TCP's round-trip time, and computes the timeouts that depend on it (RFC 6298; Linux
 * tcp_rtt_estimator).
 */
#ifndef SIM_NET_TCP_TCP_ESTIMATE_H
#define SIM_NET_TCP_TCP_ESTIMATE_H

#include "sim/net/tcp/tcp_state.h"

#define RTO_MIN_US (uint32_t)(TCP_RTO_LEAST_NS / US_NS)

/* Jacobson's algorithm with Linux's two changes: the variance is never below 200 ms, and it
 * rises immediately but moves down by only a quarter of the difference per round trip. */
HOT void tcp_rtt_sample(struct tcp_end *end, struct tcp_flight *flight, uint64_t rtt_ns)
{
    uint64_t max_us = UINT32_MAX / 16;
    uint64_t rtt_us = rtt_ns / US_NS;
    uint32_t r = (uint32_t)(rtt_us == 0 ? 1 : rtt_us < max_us ? rtt_us : max_us);
    if (flight->rtt_least_us == 0 || r < flight->rtt_least_us)
        flight->rtt_least_us = r;
    if (end->srtt == 0) {
        end->srtt = r << 3;
        end->mdev = r << 1;
        end->rttvar = end->mdev_max = end->mdev > RTO_MIN_US ? end->mdev : RTO_MIN_US;
        flight->rtt_seq = end->snd_nxt;
        return;
    }
    int32_t error = (int32_t)r - (int32_t)(end->srtt >> 3);
    end->srtt = (uint32_t)((int32_t)end->srtt + error);
    int32_t change = (error < 0 ? -error : error) - (int32_t)(end->mdev >> 2);
    if (error < 0 && change > 0)
        change >>= 3; /* A shorter round trip should not lengthen the timeout. */
    end->mdev = (uint32_t)((int32_t)end->mdev + change);
    if (end->mdev > end->mdev_max) {
        end->mdev_max = end->mdev;
        if (end->mdev_max > end->rttvar)
            end->rttvar = end->mdev_max;
    }
    if (!seq_before(flight->rtt_seq, end->snd_una))
        return;
    if (end->mdev_max < end->rttvar)
        end->rttvar -= (end->rttvar - end->mdev_max) >> 2;
    flight->rtt_seq = end->snd_nxt;
    end->mdev_max = RTO_MIN_US;
}

/* Returns the retransmission timeout without backoff. */
static inline uint64_t tcp_rto_base(const struct tcp_end *end)
{
    if (end->srtt == 0)
        return TCP_RTO_FIRST_NS;
    uint64_t rto = ((uint64_t)(end->srtt >> 3) + end->rttvar) * US_NS;
    return rto < TCP_RTO_MOST_NS ? rto : TCP_RTO_MOST_NS;
}

static inline void transmit_set(struct tcp_flight *flight, enum tcp_timer_use use, uint64_t at_ns)
{
    flight->transmit_for = (uint8_t)use;
    flight->transmit_at_ns = at_ns;
}

/* Schedules a tail loss probe (RFC 8985 7.2; Linux tcp_schedule_loss_probe) after two round
 * trips, but no later than the retransmission timeout counted from `from_ns`. A single segment
 * gets extra time for a delayed ACK. Call this only when there is no backoff. */
static inline void tcp_loss_probe_set(uint64_t now_ns, const struct tcp_end *end,
                                      struct tcp_flight *flight, uint64_t from_ns)
{
    uint64_t wait_ns = TCP_RTO_FIRST_NS;
    if (end->srtt != 0)
        wait_ns = 2 * (uint64_t)(end->srtt >> 3) * US_NS +
                  (flight->sent_count == 1 ? TCP_RTO_LEAST_NS : TCP_TIMEOUT_LEAST_NS);
    uint64_t at_ns = now_ns + wait_ns, latest_ns = from_ns + tcp_rto_base(end);
    if (latest_ns < at_ns)
        at_ns = latest_ns > now_ns ? latest_ns : now_ns + 1;
    transmit_set(flight, TIMER_LOSS_PROBE, at_ns);
}

#endif
