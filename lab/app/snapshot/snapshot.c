/* Copies the figures that the screens draw from the running world. */
#include "lab/app/snapshot/snapshot.h"

#include "lab/app/diagram/system.h"
#include "lab/app/history/ladders.h"
#include "lab/app/history/past.h"
#include "lab/app/history/request_log.h"
#include "lab/app/history/rooms.h"
#include "lab/app/model/screens.h"
#include "lab/app/snapshot/variant_snapshots.h"

static bool is_hidden(void *user, const char *metric)
{
    return session_hidden(user, metric);
}

void model_look(struct model *model)
{
    if (!model->session)
        return;
    past_follow(model);
    twins_follow(model);
    look_take(&model->look, model_world(model), session_hides(model->session) ? is_hidden : NULL,
              model->session);
    struct text title = TEXT_CLEARED(model->look.title);
    session_title_add(model->session, model->language, &title);
    NOTIFY_LISTENERS(model, on_snapshot, model);
    for (uint32_t i = 0; i < session_watched(model->session); i++) {
        const char *name = session_watched_name(model->session, i);
        struct metric_ref metric;
        struct error error;
        struct value value = {0};
        if (world_metric(model_world(model), name, &metric, &error)) {
            world_read(model_world(model), metric, &value);
            bool hidden = session_hidden(model->session, name);
            look_chart(&model->look, name, value.unit, hidden);
            for (uint32_t k = 0; model->twins.forked && k < VARIANTS_MAX; k++)
                look_chart(&model->twins.looks[k], name, value.unit, hidden);
        }
    }
    variants_take_snapshots(model);
    /* No key acts on a component here. */
    if ((model->screen->shows & SHOWS_ALONE) && !model->guide)
        model->selected[0] = 0;
    else if (!look_part(&model->look, model->selected))
        diagram_select_default(model);
    ladders_look(model);
    rooms_look(model);
    request_logs_update(model);
    model->drive.since_look_ns = 0;
    model->redraw = true;
}
