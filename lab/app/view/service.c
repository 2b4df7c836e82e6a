/* What the users of one world get, summed up from their figures. */
#include "lab/app/view/service.h"

#include <string.h>

#include "lab/session/snapshot/tracks.h"
#include "lab/app/view/stage.h"

static bool is_hidden(const struct look *look, const struct part *part, const char *metric)
{
    const struct figure *figure = look_figure_of(look, part, metric);
    return figure && figure->hidden;
}

static void keep_larger(int64_t *most, int64_t number)
{
    *most = number > *most ? number : *most;
}

static bool runs(const struct look *look, const struct part *part)
{
    const struct part *machine = part ? look_part_id(look, part->machine) : NULL;
    return !part || (part->up && !part->paused && (!machine || machine->up));
}

bool service_reaches(const struct look *look, const struct part *user)
{
    bool calls = false;
    for (uint32_t i = 0; i < look->call_count; i++) {
        if (look->calls[i].from != user->id)
            continue;
        if (runs(look, look_part_id(look, look->calls[i].to)))
            return true;
        calls = true;
    }
    return !calls;
}

static void crowd_add(struct service *service, const struct look *look, const struct part *part)
{
    service->crowd = true;
    service->enters = service->enters || look_number(look, part, "last_connects") > 0 ||
                      look->now_ns <= SECOND_NS;
    service->connected += look_number(look, part, "connections");
    if (!is_hidden(look, part, "missed") && !is_hidden(look, part, "updates_seen"))
        service->due += look_number(look, part, "due");
    keep_larger(&service->delay_ns, look_number(look, part, "delay_mean"));
    if (look->now_ns > look_setting(look, part, "start"))
        service->wanted += (int64_t)look_setting(look, part, "connections");
    service->refused += look_number(look, part, "connect_failures");
    keep_larger(&service->enter_ns, look_number(look, part, "connect_p99"));
    service->delivered += look_number(look, part, "deliveries");
    service->missed += look_number(look, part, "missed");
    service->moves += look_number(look, part, "updates");
    service->moves_missed += look_number(look, part, "updates_missed");
    service->talks = service->talks || look_number(look, part, "sent") > 0;
    service->hides_crowd = service->hides_crowd || is_hidden(look, part, "connections");
    service->hides_lost = service->hides_lost || is_hidden(look, part, "missed") ||
                          is_hidden(look, part, "connect_failures") ||
                          is_hidden(look, part, "updates_seen");
    service->hides_latency = service->hides_latency || is_hidden(look, part, "delay_mean");
}

static void requests_add(struct service *service, const struct look *look, const struct part *part)
{
    struct track track;
    service->requests = true;
    if (part->dark && !look_number(look, part, "throughput") && !part->hides)
        service->unserved = part;
    service->due += stage_due(look, part);
    service->acked += look_number(look, part, "acked");
    service->failed += look_number(look, part, "refused") + look_number(look, part, "timed_out");
    /* An app outside that waits in BLPOP lacks no answer. */
    if (!look_figure_of(look, part, "commands") || look_number(look, part, "no_answer") > 0)
        service->waiting += look_number(look, part, "in_flight");
    service->asks = service->asks || look_number(look, part, "sent") > 0;
    service->done += look_number(look, part, "done");
    service->twice += look_number(look, part, "done_twice");
    if (!look_number(look, part, "acked") && !service->failed)
        service->first_ns = look_number(look, part, "waits");
    if (track_named(look, part, "commands", &track)) {
        service->outside = true;
        service->asks = service->asks || look_number(look, part, "commands") > 0;
        service->answered += service_reaches(look, part) ? track.now : 0;
    }
}

static void user_add(struct service *service, const struct look *look, const struct part *part)
{
    if (part->stays && !look_figure_of(look, part, "commands")) /* an app outside is no crowd */
        crowd_add(service, look, part);
    else
        requests_add(service, look, part);
    if (service_reaches(look, part))
        service->answered += look_number(look, part, "throughput");
    else if (look_number(look, part, "throughput") > 0 && look_number(look, part, "due") > 0)
        service->stopped = true;
    keep_larger(&service->latency_ns, look_number(look, part, "last_latency_p99"));
    keep_larger(&service->usual_ns, look_number(look, part, "latency_p50"));
    if (look_number(look, part, "dark") > service->dark_ns) {
        service->dark_ns = look_number(look, part, "dark");
        service->darkest = part;
    }
    service->hides_lost = service->hides_lost || is_hidden(look, part, "refused") ||
                          is_hidden(look, part, "timed_out");
    service->hides_latency = service->hides_latency || is_hidden(look, part, "last_latency_p99");
    service->hides_rate = service->hides_rate || (is_hidden(look, part, "throughput") &&
                                                  look_number(look, part, "sent") > 0);
}

static void worker_add(struct service *service, const struct look *look, const struct part *part)
{
    struct track track;
    keep_larger(&service->oldest_ns, look_number(look, part, "oldest"));
    if (look->waits.share_count && look->waits.shares[0].worker == part->id)
        service->first_lag = look_number(look, part, "lag");
    if (!runs(look, part) || !service_reaches(look, part))
        return;
    if (track_named(look, part, "done+done_twice", &track))
        service->worked += track.known ? track.now : 0;
    else
        service->hides_work = true;
}

/* A queue says what waits in it; of a log only its readers know how far behind they are,
 * and one that is dead tells of its whole group. */
static void queues_add(struct service *service, const struct look *look)
{
    int64_t ready = 0, lag = 0, most = 0;
    bool stores = false;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        service->queue = service->queue || catalog[part->kind]->hands_out;
        service->queue_down =
            service->queue_down || (look_figure_of(look, part, "ready") && !part->up);
        stores = stores || (part->kept.acked && !catalog[part->kind]->hands_out);
        ready += look_number(look, part, "ready") + look_number(look, part, "exclusive_ready");
        lag +=
            part->up && look_number(look, part, "partitions") ? look_number(look, part, "lag") : 0;
        keep_larger(&most, look_number(look, part, "lag"));
    }
    service->queued = ready ? ready + lag : lag > most ? lag : most;
    service->messages = service->queue && !stores;
}

void service_take(struct service *service, const struct look *look)
{
    memset(service, 0, sizeof *service);
    for (uint32_t i = 0; i < look->part_count; i++)
        if (part_is_user(&look->parts[i]))
            user_add(service, look, &look->parts[i]);
        else if (look->parts[i].kind == KIND_WORKER)
            worker_add(service, look, &look->parts[i]);
    queues_add(service, look);
}

bool service_is_behind(const struct service *service)
{
    return service->queued > service->due && service->queued > 10;
}
