/* The picture that follows from the parts: any world, without a line by its author. */
#include <stdio.h>
#include <string.h>

#include "lab/app/system.h"
#include "lab/session/snapshot/tracks.h"
#include "lab/session/snapshot/writes.h"
#include "lab/tui/widgets/nodes.h"
#include "lab/app/view/cost.h"
#include "lab/app/view/draw.h"
#include "lab/app/view/needs.h"
#include "lab/app/view/picture.h"

#define SILENT_NS (3 * (int64_t)SECOND_NS / 2) /* a Sentinel pings each second */

/* --- what a part says ------------------------------------------------------------------------- */

static const char *state_words(const struct stage *stage, unsigned side, const struct part *part)
{
    const char *state = stage_state(stage, side, part);
    const struct part *machine = state ? look_part_id(stage->looks[side], part->machine) : NULL;
    if (!state || (machine && !machine->up))
        return state;
    return part->up ? tr(stage->model->language, "STOPPED", "멈춤")
                    : tr(stage->model->language, "DEAD", "죽음");
}

static int64_t number_of(const struct look *look, const struct part *part, const char *name)
{
    return look_figure_of(look, part, name) ? look_number(look, part, name)
                                            : (int64_t)look_setting(look, part, name);
}

/* Words that begin with {a}/{b} tell of a wall: so much of so much. */
static bool is_wall(const struct look *look, const struct part *part, const char *words,
                    struct node *node)
{
    char now[NAME_BYTES], most[NAME_BYTES];
    if (sscanf(words, "{%71[^}]}/{%71[^}]}", now, most) != 2)
        return false;
    node->amount = number_of(look, part, now);
    node->most = number_of(look, part, most);
    /* Of what was set it is a load; of what there is, how much of it serves. */
    node->fill = look_figure_of(look, part, most) ? FILL_SAFE : FILL_MOVES;
    return true;
}

/* A template of the kind, filled; what a guess hides is a "?". */
static const char *row_words(struct stage *stage, unsigned side, const struct part *part,
                             const char *template)
{
    char words[160];
    struct text text = TEXT(words);
    text_clear(&text);
    draw_map_words(&text, stage->model, stage->looks[side], part, template, true);
    bool hidden = strcmp(words, stage_say(stage, WORD_SHOWN_AFTER_GUESS)) == 0;
    return hidden ? "?" : stage_print(stage, "%s", words);
}

/* "threads 0/200  waiting 3"; in English the number comes first: "0/200 threads". */
static const char *wall_words(struct stage *stage, const char *label, const char *words)
{
    int bytes = (int)strcspn(words, " ");
    const char *more = strpbrk(words + bytes, "123456789") ? words + bytes : "";
    return stage->model->language == LANGUAGE_EN
               ? stage_print(stage, "%.*s %s%s", bytes, words, label, more)
               : stage_print(stage, "%s %.*s%s", label, bytes, words, more);
}

static struct phrase phrase_of(const char *words, enum style style)
{
    return (struct phrase){words, strcmp(words, "?") == 0 ? STYLE_GUESS : style};
}

/* Its kind chooses between states: "master cache, up"; of a part that waits for it "bus away". */
static void state_take(struct stage *stage, struct node *node, bool full, const char *labelled,
                       const char *state)
{
    if (full) {
        node->says[1] = (struct phrase){node->says[0].words, STYLE_PLAIN};
        node->says[0] = (struct phrase){labelled, STYLE_RISK};
    } else if (state[0] && state[0] != '?') {
        node->says[0].words = stage_print(stage, "%s, %s", node->says[0].words, state);
    }
}

/* First the wall that its kind meets first, then what else there is, if it is not 0.  What is full
 * or at risk is amber, and so are the errors of users. */
static void says_take(struct stage *stage, unsigned side, const struct part *part,
                      struct node *node)
{
    const struct look *look = stage->looks[side];
    const struct map_rows *rows = part->rows;
    enum language language = stage->model->language;
    if (!rows)
        return;
    const char *label = rows->label[language];
    const char *first = row_words(stage, side, part, rows->first[language]);
    const char *second = row_words(stage, side, part, rows->second[language]);
    bool wall = is_wall(look, part, rows->second[language], node), hidden = second[0] == '?';
    bool some_away = wall && node->fill == FILL_SAFE && node->amount < node->most;
    bool full = (part->full && !part->hides) || some_away;
    bool risk = full || part_is_user(part) || writes_of(look, part).risk > 0;
    node->fill = hidden ? FILL_HIDDEN : full ? FILL_WAITS : node->fill;
    node->amount = hidden ? node->most : node->amount;
    node->says[wall] = phrase_of(first, full ? STYLE_RISK : STYLE_PLAIN);
    if (wall)
        node->says[0] = phrase_of(hidden ? second : wall_words(stage, label, second),
                                  full ? STYLE_RISK : STYLE_PLAIN);
    else if (strchr(rows->second[language], '?'))
        state_take(stage, node, full, stage_print(stage, "%s %s", label, second), second);
    else if (strpbrk(second, "123456789"))
        node->says[1] =
            phrase_of(stage_print(stage, "%s %s", label, second), risk ? STYLE_RISK : STYLE_PLAIN);
}

/* What it needs and does not get stands first, in red; that it could work is no comfort. */
static void lacks_take(struct node *node, const char *words)
{
    node->says[1] = node->says[0];
    node->says[0] = (struct phrase){words, STYLE_GONE};
    node->fill = FILL_OVER;
}

/* "2,000 wait", else how many failed. */
static struct phrase harm_of(struct stage *stage, const struct look *look, const struct part *user)
{
    int64_t waiting = look_number(look, user, "in_flight");
    int64_t failed = look_number(look, user, "refused") + look_number(look, user, "timed_out");
    if (waiting > failed)
        return (struct phrase){stage_print(stage,
                                           tr(stage->model->language, "%s wait", "%s건 대기"),
                                           stage_count(stage, waiting)),
                               STYLE_RISK};
    return (struct phrase){
        failed ? stage_print(stage, tr(stage->model->language, "%s failed", "%s건 실패"),
                             stage_count(stage, failed))
               : NULL,
        STYLE_GONE};
}

static void user_take(struct stage *stage, unsigned side, const struct part *part,
                      struct node *node)
{
    const struct look *look = stage->looks[side];
    int64_t due = stage_due(look, part), now = look_number(look, part, "throughput");
    const struct figure *rate = look_figure_of(look, part, "due");
    bool less = stage_is_less(now, due);
    node->amount = less ? now : due;
    node->most = due;
    if (rate && !rate->known && now > 0) /* as fast as it goes: that is no number */
        node->says[0].words = stage_print(stage, "%s/s", stage_count(stage, now));
    if (!stage_is_answered(stage, side, part)) {
        lacks_take(node, tr(stage->model->language, "gets no OK", "OK 없음"));
        node->says[1] = harm_of(stage, look, part);
    } else if (less) {
        node->says[0] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "%s of %s/s", "%s / %s/s"),
                        stage_count(stage, now), stage_count(stage, due)),
            STYLE_RISK};
        node->says[1] = harm_of(stage, look, part);
        node->fill = FILL_WAITS;
    }
}

/* How many of it are in; red when the others do not get in any more. */
static void crowd_take(struct stage *stage, unsigned side, const struct part *part,
                       struct node *node)
{
    const struct look *look = stage->looks[side];
    if (part->hides)
        return;
    node->amount = look_number(look, part, "connections");
    node->most = (int64_t)look_setting(look, part, "connections");
    node->fill = part->dark && node->amount < node->most ? FILL_WAITS : FILL_MOVES;
    if (node->amount < node->most)
        node->says[0] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "%s of %s in", "%s / %s 접속"),
                        stage_count(stage, node->amount), stage_count(stage, node->most)),
            node->fill == FILL_WAITS ? STYLE_RISK : STYLE_PLAIN};
    if (look_number(look, part, "missed") * 200 > look_number(look, part, "deliveries"))
        node->says[1] = (struct phrase){
            stage_print(stage, tr(stage->model->language, "%s missed", "%s건 못 받음"),
                        stage_count(stage, look_number(look, part, "missed"))),
            STYLE_GONE};
}

/* What has no limit fills its box up to the next power of ten. */
static void held_take(const struct look *look, const struct part *part, struct node *node)
{
    bool queue = look_figure_of(look, part, "ready") != NULL;
    if (node->most || part->hides || !(queue || look_figure_of(look, part, "keys")))
        return;
    node->amount = look_number(look, part, queue ? "ready" : "keys");
    node->fill = queue ? FILL_WAITS : FILL_MOVES;
    for (node->most = 100; node->most < node->amount;)
        node->most *= 10;
}

/* A Sentinel that gets no answer still calls its master up, until it has waited long enough. */
static void silence_take(struct stage *stage, const struct look *look, const struct part *part,
                         struct node *node)
{
    const struct figure *master = look_figure_of(look, part, "master");
    if (!master || part->hides)
        return;
    bool down = look_number(look, part, "sdown") || look_number(look, part, "odown");
    if (!down && look_number(look, part, "silence") <= SILENT_NS)
        return;
    node->says[0].style = STYLE_RISK;
    if (!down)
        node->says[0].words = stage_print(
            stage, tr(stage->model->language, "%s is silent, waiting", "%s 응답 없음, 기다리는 중"),
            master->value.words);
}

/* Without its link a replica is behind by nothing that it knows of. */
static void replica_take(struct stage *stage, const struct look *look, const struct part *part,
                         struct node *node)
{
    const struct figure *link = look_figure_of(look, part, "master_link_status");
    const struct figure *lag = look_figure_of(look, part, "replica_lag");
    if (!lag || !lag->known)
        return;
    node->several = tr(stage->model->language, "%u replicas", "레플리카 %u개");
    if (link && !part->hides && strcmp(link->value.words, "up") != 0)
        node->says[0] = (struct phrase){
            tr(stage->model->language, "replica  no link", "레플리카  연결 없음"), STYLE_RISK};
}

/* What a cure does stands in the place of the second row; the first says how the part is. */
static void cure_take(struct stage *stage, const struct look *look, const struct part *part,
                      struct node *node)
{
    const struct figure *breaker = look_figure_of(look, part, "breaker_state");
    const char *state = breaker && breaker->known ? breaker->value.words : "";
    int64_t shed = look_number(look, part, "shed");
    int64_t limited = look_number(look, part, "rate_limited");
    int64_t full = look_number(look, part, "bulkhead_full");
    const char *words = NULL;
    if (part->hides)
        return;
    if (strcmp(state, "open") == 0)
        words = tr(stage->model->language, "breaker OPEN", "브레이커 OPEN");
    else if (strcmp(state, "half_open") == 0)
        words = tr(stage->model->language, "breaker HALF_OPEN", "브레이커 HALF_OPEN");
    else if (look_setting(look, part, "readinessProbe") && !look_number(look, part, "readiness"))
        words = tr(stage->model->language, "not ready", "준비 안 됨");
    else if (shed)
        words = stage_print(stage, tr(stage->model->language, "%s shed", "%s건 버림"),
                            stage_count(stage, shed));
    else if (limited + full)
        words = stage_print(stage, tr(stage->model->language, "%s limited", "%s건 제한"),
                            stage_count(stage, limited + full));
    if (words)
        node->says[1] = (struct phrase){words, STYLE_RISK};
}

static struct node node_of(struct stage *stage, unsigned side, const struct part *part,
                           const struct needs *needs)
{
    const struct look *look = stage->looks[side];
    const struct part *machine = look_part_id(look, part->machine);
    const char *selected = stage->model->selected;
    const struct part *missing = needs_missing(needs, part);
    struct node node = {.name = part->name,
                        .kind = catalog[part->kind]->name,
                        .state = state_words(stage, side, part),
                        .marked = strcmp(part->name, selected) == 0 ||
                                  (machine && strcmp(machine->name, selected) == 0)};
    if (part->awaited && (!machine || machine->up)) {
        node.state = NULL;
        node.says[0] =
            (struct phrase){tr(stage->model->language, "pending", "준비 중"), STYLE_RISK};
        return node;
    }
    if (node.state)
        return node;
    says_take(stage, side, part, &node);
    held_take(look, part, &node);
    silence_take(stage, look, part, &node);
    replica_take(stage, look, part, &node);
    if (part->stays)
        crowd_take(stage, side, part, &node);
    if (part_is_user(part) && !part->stays)
        user_take(stage, side, part, &node);
    else if (missing)
        lacks_take(&node, stage_print(stage, tr(stage->model->language, "no %s", "%s 없음"),
                                      missing->name));
    else if (needs_lack(needs, part))
        lacks_take(&node, part->stays ? tr(stage->model->language, "gets nothing", "못 받음")
                                      : tr(stage->model->language, "gets no OK", "OK 없음"));
    cure_take(stage, look, part, &node);
    return node;
}

/* --- the picture ------------------------------------------------------------------------------ */

/* Something that its kind counts grew in the last second; where nothing is counted it may be. */
static bool counts_work(const struct look *look, const struct part *part)
{
    const struct over_time *rows = catalog[part->kind]->over_time;
    bool counted = false;
    for (unsigned i = 0; rows && rows[i].metric; i++) {
        struct track track;
        if (!track_of(look, part, i, &track) || !track.grows || !track.known)
            continue;
        counted = true;
        if (track.now > 0)
            return true;
    }
    return !counted;
}

/* What is sent begins at users who ask, and goes on where each part counts some; at a balancer also
 * uncounted.  Queues hand out what waits there, whoever asks. */
static void flows_find(const struct stage *stage, unsigned side, struct system *system,
                       const struct node *nodes)
{
    struct map_graph *graph = &system->graph;
    bool works[MAP_PARTS], counts[MAP_PARTS], flows[MAP_CALLS] = {false};
    for (uint32_t i = 0; i < graph->part_count; i++) {
        const struct part *part = system->parts[i];
        works[i] = part_is_user(part) && (part->stays || stage_asks(stage, side, part));
        counts[i] = counts_work(stage->looks[side], part);
    }
    for (bool spreads = true; spreads;) {
        spreads = false;
        for (uint32_t i = 0; i < graph->call_count; i++) {
            const struct map_call *call = &graph->calls[i];
            bool queue = catalog[system->parts[call->from]->kind]->hands_out;
            bool arrives = counts[call->to] || (nodes[call->to].state && !queue) ||
                           catalog[system->parts[call->to]->kind]->passes_on;
            if (flows[i] || !call->flows || !arrives || !(queue || works[call->from]))
                continue;
            spreads = flows[i] = works[call->to] = true;
        }
    }
    for (uint32_t i = 0; i < graph->call_count; i++)
        graph->calls[i].flows = flows[i];
}

/* The layout folds last what is dead or chosen.  A wire ends in an x where nothing gets through. */
static void graph_take(struct stage *stage, unsigned side, struct system *system,
                       const struct node *nodes)
{
    struct map_graph *graph = &system->graph;
    for (uint32_t i = 0; i < graph->part_count; i++) {
        graph->parts[i].silent = nodes[i].state != NULL;
        graph->parts[i].kept = nodes[i].state != NULL || graph->parts[i].chosen;
        graph->parts[i].columns = node_columns(&nodes[i]);
    }
    for (uint32_t i = 0; i < graph->call_count; i++) {
        struct map_call *call = &graph->calls[i];
        call->passes =
            !nodes[call->to].state &&
            !stage_is_cut(stage, side, system->parts[call->from], system->parts[call->to]);
    }
    flows_find(stage, side, system, nodes);
}

static struct system system; /* large, and drawing is one at a time */

int parts_rows(const struct stage *stage)
{
    system_take(&system, stage->model, stage->looks[0]);
    return system.graph.part_count ? nodes_rows_wanted(&system.graph) : 2;
}

/* Of a machine or a link that is chosen, its name. */
static const char *chosen_words(struct stage *stage, unsigned side)
{
    const struct part *part = look_part(stage->looks[side], stage->model->selected);
    const char *word = tr(stage->model->language, "selected", "선택");
    return part && catalog[part->kind]->role == ROLE_GROUND
               ? stage_print(stage, "%s %s", part->name, word)
               : word;
}

/* Only the first part of a machine has its price, so that the prices on the map add up. */
static const char *price_words(struct stage *stage, unsigned side, uint32_t at)
{
    const struct part *part = system.parts[at];
    if (!stage->prices || part_is_user(part))
        return NULL;
    for (uint32_t i = 0; i < at; i++)
        if (system.parts[i]->machine == part->machine && !part_is_user(system.parts[i]))
            return NULL;
    return cost_machine_words(stage, side, look_part_id(stage->looks[side], part->machine));
}

void parts_draw(struct stage *stage, unsigned side, struct canvas *canvas, bool machines)
{
    static struct node nodes[MAP_PARTS];
    static struct needs needs;
    system_take(&system, stage->model, stage->looks[side]);
    needs_take(&needs, stage->looks[side]);
    for (uint32_t i = 0; i < system.graph.part_count; i++) {
        nodes[i] = node_of(stage, side, system.parts[i], &needs);
        nodes[i].machine = machines ? stage_machine(stage, side, system.parts[i]) : NULL;
        nodes[i].price = price_words(stage, side, i);
    }
    graph_take(stage, side, &system, nodes);
    nodes_draw(canvas, &(struct nodes){.graph = &system.graph,
                                       .nodes = nodes,
                                       .well = stage_say(stage, WORD_ALL_WELL),
                                       .chosen = chosen_words(stage, side),
                                       .beat = stage->beat});
}

static void draw(struct stage *stage, unsigned side, struct canvas *canvas)
{
    parts_draw(stage, side, canvas, false);
}

const struct picture picture_parts = {.name = "map", .draw = draw};
