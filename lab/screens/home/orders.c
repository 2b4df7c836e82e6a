/* The orders that run at home. */
#include "lab/screens/home/orders.h"

#include <stdlib.h>

#include "lab/session/language/text_file.h"
#include "lab/screens/home/cursor.h"

#define BEAT_NS  (SECOND_NS / BEATS_PER_SECOND)
#define LOOK_NS  (SECOND_NS / DRAWS_PER_SECOND)
#define FIRST_NS SECOND_NS /* a rate is that of the last second: so long it has run at first */

static bool is_left_out(void *user, const struct command *command)
{
    const struct orders *orders = user;
    (void)command;
    return orders->built;
}

void orders_close(struct model *model)
{
    struct orders *orders = model->home.orders;
    if (!orders)
        return;
    if (orders->session)
        session_close(orders->session);
    look_release(&orders->look);
    free(orders->script);
    free(orders);
    model->home.orders = NULL;
}

/* What is wrong with the file is said when the lesson is opened. */
static void begin(struct model *model)
{
    struct error error;
    size_t bytes = 0;
    orders_close(model);
    struct orders *orders = model->home.orders = calloc(1, sizeof *orders);
    if (!orders)
        return;
    const struct session_options options = {.leaves_out = is_left_out, .leaves_out_user = orders};
    const char *path = model->home.lessons[home_plug(model)]->world_path;
    orders->since_ns = FIRST_NS;
    orders->script = text_file_read(path, &bytes, &error);
    orders->session = orders->script ? session_open(orders->script, bytes, &options, &error) : NULL;
    if (orders->session && session_build(orders->session) == SESSION_FAILED) {
        session_close(orders->session);
        orders->session = NULL;
    }
    orders->built = true;
}

bool orders_run(const struct model *model)
{
    const struct home *home = &model->home;
    if (!home->orders) /* also paused there is a first picture */
        return home_plug(model) < home->lesson_count;
    return home->orders->session && !home->paused;
}

void orders_look(struct model *model)
{
    if (!model->home.orders || model->home.orders->since_ns > ORDERS_RUN_NS)
        begin(model);
    struct orders *orders = model->home.orders;
    model->redraw = true;
    if (!orders || !orders->session)
        return;
    session_advance(orders->session, orders->since_ns, 0);
    look_take(&orders->look, session_variant(orders->session, 0)->world, NULL, NULL);
}

void orders_time(struct model *model, uint64_t elapsed_ns)
{
    struct orders *orders = model->home.orders;
    uint64_t was_ns = orders ? orders->since_ns : 0;
    if (orders)
        orders->since_ns += elapsed_ns;
    if (!orders || orders->since_ns / LOOK_NS != was_ns / LOOK_NS)
        orders_look(model);
    else if (orders->since_ns / BEAT_NS != was_ns / BEAT_NS)
        model->redraw = true;
}
