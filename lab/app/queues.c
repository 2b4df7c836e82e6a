/* What the screens of a queue and of a log show, and the keys that choose there. */
#include "lab/app/queues.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/drive.h"
#include "lab/session/snapshot/tracks.h"
#include "lab/base/words/words.h"
#include "sim/kafka/log.h"

#define BESIDE_LETTERS 20 /* what stands before and behind them */

/* --- whose screen it is ----------------------------------------------------------------------- */

/* The world may have changed since the last look at it. */
static bool is_still(const struct model *model, const struct part *part, uint32_t kind)
{
    return part && part->kind == kind && component_at(model_world(model), part->id)->kind == kind;
}

/* A rabbitmq that only passes messages on to servers has no line and no workers. */
static bool has_queue(const struct model *model, uint32_t id)
{
    const struct part *part = look_part_id(&model->look, id);
    return queue_worker_next(model_world(model), id, 0) != 0 ||
           look_number(&model->look, part, "published") > 0;
}

uint32_t queues_kind(const struct model *model, const struct part *part)
{
    const struct part *from =
        part->kind == KIND_WORKER ? look_part_id(&model->look, part->to) : part;
    if (is_still(model, from, KIND_RABBITMQ) && has_queue(model, from->id))
        return KIND_RABBITMQ;
    return is_still(model, from, KIND_KAFKA) ? KIND_KAFKA : 0;
}

/* The part of a kind that is selected, or that the selected one takes its messages from. */
static uint32_t shown(const struct model *model, uint32_t kind)
{
    const struct look *look = &model->look;
    const struct part *part = look_part(look, model->selected);
    const struct part *from = part ? look_part_id(look, part->to) : NULL;
    if (!model->session)
        return 0;
    return is_still(model, part, kind)   ? part->id
           : is_still(model, from, kind) ? from->id
                                         : component_next(model_world(model), 0, kind);
}

uint32_t queues_shown(const struct model *model)
{
    return shown(model, KIND_RABBITMQ);
}

uint32_t logs_shown(const struct model *model)
{
    return shown(model, KIND_KAFKA);
}

/* --- its messages ----------------------------------------------------------------------------- */

uint32_t queues_letters(const struct model *model)
{
    uint32_t letters = (uint32_t)(model->columns - BESIDE_LETTERS);
    return letters < QUEUE_LETTERS_MOST ? letters : QUEUE_LETTERS_MOST;
}

bool queues_stand(const struct model *model)
{
    return !drive_moving(&model->drive) || drive_is_slow(&model->drive);
}

uint32_t queues_each(const struct model *model, uint32_t home)
{
    int64_t waiting = look_number(&model->look, look_part_id(&model->look, home), "ready");
    static const uint8_t steps[] = {1, 2, 5};
    uint64_t tens = 1, letters = queues_letters(model);
    unsigned step = 0;
    if (queues_stand(model))
        return 1;
    while (waiting > 0 && steps[step] * tens * letters < (uint64_t)waiting) {
        step = (step + 1) % sizeof steps;
        tens *= step == 0 ? 10 : 1;
    }
    return (uint32_t)(steps[step] * tens);
}

static bool hides(const struct model *model, uint32_t component)
{
    const struct part *part = look_part_id(&model->look, component);
    return !part || part->hides;
}

bool queues_hidden(const struct model *model, uint32_t queue)
{
    const struct world *world = model_world(model);
    for (uint32_t id = 0; (id = queue_broker_next(world, queue, id)) != 0;)
        if (hides(model, id))
            return true;
    for (uint32_t id = 0; (id = queue_worker_next(world, queue, id)) != 0;)
        if (hides(model, id))
            return true;
    return false;
}

uint32_t queues_chosen_worker(const struct model *model)
{
    const struct part *part = look_part(&model->look, model->selected);
    return is_still(model, part, KIND_WORKER) && part->up && !part->paused ? part->id : 0;
}

uint32_t queues_messages(const struct model *model, struct queue_message rows[QUEUE_LETTERS_MOST])
{
    const struct world *world = model_world(model);
    uint32_t worker = queues_chosen_worker(model), queue = queues_shown(model);
    uint32_t home = queue ? queue_home(world, queue) : 0;
    if (queue == 0 || queues_hidden(model, queue))
        return 0;
    if (worker) {
        uint32_t has = queue_hands_read(world, worker, rows, QUEUE_LETTERS_MOST);
        return has < QUEUE_LETTERS_MOST ? has : QUEUE_LETTERS_MOST;
    }
    return home == 0 ? 0
                     : queue_line_read(world, home, queues_each(model, home), rows,
                                       queues_letters(model));
}

bool queues_pace(const struct look *look, const struct part *part, const char *metric,
                 int64_t *per_second)
{
    const struct over_time *rows = part ? catalog[part->kind]->over_time : NULL;
    struct track track;
    unsigned row = 0;
    while (rows && rows[row].metric && strcmp(rows[row].metric, metric) != 0)
        row++;
    if (!rows || !rows[row].metric || !track_of(look, part, row, &track) || !track.known)
        return false;
    *per_second = track.now;
    if (track.grows)
        return true;
    uint64_t step_ns = track.chart->step_ns, end = look->now_ns / step_ns;
    uint64_t steps = step_ns < SECOND_NS ? SECOND_NS / step_ns : 1;
    int64_t now, before;
    if (end <= steps || !track_at(&track, (uint32_t)end - 1, &now) ||
        !track_at(&track, (uint32_t)(end - 1 - steps), &before))
        return false;
    *per_second = (now - before) * (int64_t)SECOND_NS / (int64_t)(steps * step_ns);
    return true;
}

static bool add_worker(const struct model *model, const struct part *broker,
                       const struct part *worker, struct queue_rates *rates)
{
    const struct look *look = &model->look;
    int64_t done = 0, again = 0;
    if (!worker->up || worker->paused) { /* what it did in the last second it does no more */
        bool back = queue_left_by(model_world(model), broker->id, worker->id).held != 0;
        rates->stopped = rates->stopped || (worker->stopped_ns + SECOND_NS > look->now_ns && !back);
        return true;
    }
    if (!queues_pace(look, worker, "done+done_twice", &done) ||
        !queues_pace(look, worker, "done_twice", &again))
        return false;
    rates->done += done;
    rates->again += again;
    return true;
}

bool queues_rates(const struct model *model, const struct part *broker, struct queue_rates *rates)
{
    *rates = (struct queue_rates){0};
    bool known = queues_pace(&model->look, broker, "published", &rates->in);
    for (uint32_t id = 0; (id = queue_worker_next(model_world(model), broker->id, id)) != 0;) {
        const struct part *worker = look_part_id(&model->look, id);
        known = (!worker || add_worker(model, broker, worker, rates)) && known;
    }
    return known;
}

/* --- keys ------------------------------------------------------------------------------------- */

/* Does it belong to the queue or the log of the screen: a broker, or a worker that reads there? */
static bool is_member(const struct model *model, const struct part *part, bool queue)
{
    uint32_t of = queue ? queues_shown(model) : logs_shown(model), id = 0;
    uint32_t broker = part->kind == KIND_WORKER ? part->to : part->id;
    while (of && (id = queue ? queue_broker_next(model_world(model), of, id)
                             : log_next(model_world(model), of, id)) != 0)
        if (id == broker)
            return true;
    return false;
}

void queues_member_step(struct model *model, uint32_t kind, int by)
{
    const struct look *look = &model->look;
    uint32_t count = look->part_count, at = 0;
    while (at < count && strcmp(look->parts[at].name, model->selected) != 0)
        at++;
    for (uint32_t i = 0; i < count; i++) {
        at = (at + count + (uint32_t)by) % count;
        if (!is_member(model, &look->parts[at], kind == KIND_RABBITMQ))
            continue;
        snprintf(model->selected, sizeof model->selected, "%s", look->parts[at].name);
        model->row = 0;
        return;
    }
}
