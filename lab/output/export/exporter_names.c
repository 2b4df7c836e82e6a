/* Maps the simulator's metrics to their Prometheus names. */
#include "lab/output/export/exporter_names.h"

#include <string.h>

static const struct {
    unsigned kind;
    const char *metric, *name, *labels;
} exported[] = {
#define EXPORTED(kind, metric, name, labels) {KIND_##kind, metric, name, labels},
#include "lab/output/export/exporters.def"
#undef EXPORTED
};

const char *exporter_name_append(struct text *text, const struct kind *kind, unsigned metric,
                                 bool *known)
{
    const char *name = kind->metrics[metric].name;
    for (size_t i = 0; i < sizeof exported / sizeof *exported; i++)
        if (catalog[exported[i].kind] == kind && strcmp(exported[i].metric, name) == 0) {
            *known = true;
            text_add(text, exported[i].name);
            return exported[i].labels;
        }
    *known = false;
    text_add(text, "outage_");
    text_add(text, kind->name);
    text_add_char(text, '_');
    for (; *name; name++)
        if (*name == '-' || *name == '.')
            text_add_char(text, '_');
        else
            text_add_char(text, *name);
    return NULL;
}

/* redis_master_link_up is 1 for "up", which is the first choice of the simulator's metric. */
uint64_t exporter_choice_value(const struct kind *kind, unsigned metric, uint64_t index)
{
    return strcmp(kind->metrics[metric].name, "master_link_status") == 0 ? index == 0 : index;
}
