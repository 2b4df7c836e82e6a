/*
 * The picture of a call grows with what people find out.  It is made of words that were on the
 * screen, so it cannot tell more: a part is there once a graph, an alert or an answer named it, and
 * a wire once `show` printed the setting that makes it.
 */
#include "lab/screens/on_call/seen.h"

#include <ctype.h>
#include <string.h>
#include "lab/screens/on_call/screen.h"

#define NAME_SIGNS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* Its place, where it is added if it is new; -1: there is no room. */
static int part_at(struct known *known, const char *name, size_t bytes)
{
    uint32_t i = 0;
    while (i < known->graph.part_count && (strlen(known->nodes[i].name) != bytes ||
                                           strncmp(known->nodes[i].name, name, bytes) != 0))
        i++;
    if (i == MAP_PARTS || bytes == 0)
        return -1;
    if (i == known->graph.part_count)
        known->nodes[known->graph.part_count++] =
            (struct node){.name = inside_print("%.*s", (int)bytes, name), .kind = ""};
    return (int)i;
}

/* What has no room is on the screen elsewhere. */
static void says_add(struct known *known, int part, enum style style, const char *words)
{
    for (int i = 0; part >= 0 && i < NODE_SAYS; i++) {
        struct phrase *says = &known->nodes[part].says[i];
        if (says->words && strcmp(says->words, words) != 0)
            continue;
        *says = (struct phrase){words, style};
        return;
    }
}

/* "lb-1" of "rate(lb-1.requests[1m]) > 0.05" says that the alert fires. */
static void take_alert(struct known *known, const struct oncall_alert *alert)
{
    for (const char *at = alert->condition; *at; at += *at != 0) {
        size_t bytes = strspn(at, NAME_SIGNS);
        if (isalpha((unsigned char)*at) && at[bytes] == '.')
            says_add(known, part_at(known, at, bytes), STYLE_RISK,
                     inside_print("! %s", alert->name));
        at += bytes;
    }
}

/* "  to    api-1,api-2": a wire to each; work that is handed out comes the other way. */
static void take_wires(struct known *known, int part, const char *line)
{
    static const char *const settings[] = {"  to ",    "  calls ",     "  bus ", "  via ",
                                           "  watch ", "  replicaof ", "  from "};
    struct map_graph *graph = &known->graph;
    size_t i = 0;
    while (strncmp(line, settings[i], strlen(settings[i])) != 0)
        if (++i == sizeof settings / sizeof *settings)
            return;
    bool back = strcmp(settings[i], "  from ") == 0 || strcmp(settings[i], "  replicaof ") == 0;
    for (const char *at = line + strlen(settings[i]); *at && *at != '\n';) {
        size_t bytes = strspn(at, NAME_SIGNS);
        int other = isalpha((unsigned char)*at) ? part_at(known, at, bytes) : -1;
        if (other >= 0 && other != part && graph->call_count < MAP_CALLS)
            graph->calls[graph->call_count++] = (struct map_call){
                (uint16_t)(back ? other : part), (uint16_t)(back ? part : other), .passes = true};
        at += bytes ? bytes : 1;
    }
}

/* An answer of `show` begins "lb-1  balancer  on host-1"; only the newest of a part counts. */
static void take_shown(struct known *known, const char *answer)
{
    size_t name = strspn(answer, NAME_SIGNS);
    const char *kind = answer + name + strspn(answer + name, " "),
               *rest = kind + strspn(kind, NAME_SIGNS);
    const char *line = strchr(answer, '\n');
    int part = strncmp(rest, "  on ", 5) == 0 ? part_at(known, answer, name) : -1; /* no machine */
    if (part < 0 || known->nodes[part].kind[0])
        return;
    known->nodes[part].kind = inside_print("%.*s", (int)(rest - kind), kind);
    known->graph.parts[part].user = strcmp(known->nodes[part].kind, "client") == 0;
    says_add(
        known, part, STYLE_PLAIN,
        inside_print("%s, %.*s", known->nodes[part].kind, (int)strcspn(rest + 5, "\n"), rest + 5));
    for (; line; line = strchr(line + 1, '\n'))
        take_wires(known, part, line + 1);
}

void call_look_parts(const struct model *model, struct call_seen *seen)
{
    struct oncall *oncall = on_call_of(model)->oncall;
    struct known *known = &seen->known;
    struct oncall_alert alerts[ALERTS_MOST];
    struct oncall_graph graphs[ONCALL_GRAPHS];
    for (uint32_t i = 0, count = oncall_graphs(oncall, graphs); i < count; i++)
        if (!strstr(graphs[i].metric, ".cpu")) /* that is a machine's */
            part_at(known, graphs[i].metric, strcspn(graphs[i].metric, "."));
    for (uint32_t i = 0, count = oncall_alerts(oncall, alerts, ALERTS_MOST); i < count; i++)
        if (alerts[i].state == ALERT_FIRING && alerts[i].pages_people)
            take_alert(known, &alerts[i]);
    for (uint32_t i = oncall_said_count(oncall); i-- > 0;)
        if (oncall_said(oncall, i).kind == ONCALL_ANSWER)
            take_shown(known, oncall_said(oncall, i).words);
    for (uint32_t i = 0; i < known->graph.part_count; i++) {
        if (!known->nodes[i].kind[0])
            says_add(known, (int)i, STYLE_DIM,
                     tr(seen->stage->model->language, "not looked at", "아직 안 봄"));
        uint32_t alike = 0; /* the first of its kind; those that nobody looked at are of one */
        while (strcmp(known->nodes[alike].kind, known->nodes[i].kind) != 0)
            alike++;
        known->graph.parts[i].kind = alike;
        known->graph.parts[i].kept = known->nodes[i].kind[0] != 0;
        known->graph.parts[i].columns = node_columns(&known->nodes[i]);
    }
}
