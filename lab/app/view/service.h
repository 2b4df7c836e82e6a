/* What the users of one world get, all of them together: requests, crowds that stay, queues. */
#ifndef LAB_APP_VIEW_SERVICE_H
#define LAB_APP_VIEW_SERVICE_H

#include "lab/session/snapshot/look.h"

struct service {
    int64_t answered, due;        /* a second */
    int64_t latency_ns, usual_ns; /* the largest p99 of the last second; the largest median */
    int64_t first_ns; /* nothing was answered yet, and the first request waits so long */
    int64_t acked, failed, waiting;                 /* requests */
    int64_t connected, wanted, refused, enter_ns;   /* connections of crowds; p99 of making one */
    int64_t delivered, missed, moves, moves_missed; /* what crowds are sent */
    int64_t delay_ns;                               /* the mean, of moves that were shown */
    int64_t queued, done, twice;                    /* messages of queues and logs */
    int64_t worked, oldest_ns;   /* of workers: messages a second; how long the oldest has waited */
    int64_t first_lag;           /* of the group of the first worker that reads a log */
    const struct part *unserved; /* a user whose requests get no answer now */
    const struct part *darkest;  /* who was without service longest */
    int64_t dark_ns;
    bool requests, crowd, queue; /* what there is */
    bool messages;               /* only queues and logs are written to */
    bool queue_down;             /* a broker does not run: nobody knows what waits */
    bool asks, talks;            /* a request, a message was sent */
    bool stopped;                /* a user got answers until all that it calls stopped */
    bool enters;                 /* more of a crowd are in than a second ago */
    bool outside;                /* an app outside asks: nobody measures its latency */
    bool hides_lost, hides_latency, hides_crowd, hides_rate, hides_work;
};

void service_take(struct service *service, const struct look *look);

/* One of the parts that it calls runs.  The rate of the last second says so too late. */
bool service_reaches(const struct look *look, const struct part *user);
/* More wait in queues than a second brings. */
bool service_is_behind(const struct service *service);

#endif
