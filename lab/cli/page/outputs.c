/*
 * Stubs of outputs.h for the web page. It has no shell from which to request output files, so its
 * download omits the code that writes them.
 */
#include "lab/cli/outputs.h"

bool outputs_begin(struct outputs *outputs, struct error *error)
{
    return true;
}

void outputs_record(struct outputs *outputs, int variant, struct world *world,
                    const struct record *record)
{
}

void outputs_segment(struct outputs *outputs, int variant, struct world *world,
                     const struct wire_segment *segment)
{
}

void outputs_rewound(struct outputs *outputs, int variant, const struct world *world)
{
}

void outputs_closed(struct outputs *outputs, int variant)
{
}

void outputs_acted(struct outputs *outputs, uint64_t time_ns, const struct command *command)
{
}

void outputs_sample(struct outputs *outputs, struct session *session)
{
}

void outputs_every(struct outputs *outputs, struct session *session)
{
}

const char *outputs_failed_path(const struct outputs *outputs)
{
    return NULL;
}

bool outputs_end(struct outputs *outputs, struct session *session, bool completed,
                 struct error *error)
{
    return true;
}

void outputs_discard(struct outputs *outputs)
{
}
