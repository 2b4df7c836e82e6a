/*
 * Asks the player to predict which graph a change will bring back to normal.
 *
 * The question is asked before the first change and before each change of a new kind, and offers
 * only the abnormal graphs. Answering is optional. One minute later, a message reports how that
 * graph changed, while the change can still be undone. A change from the chat always waits here
 * until Enter is pressed. With `clock_waits`, a lone player's change runs at once, and the question
 * stays open until the next command.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"
#include "lab/session/shell.h"

#include <stdio.h>
#include <string.h>

/* --- Asking ----------------------------------------------------------------------------------- */

static void append_prediction_question(struct oncall *oncall, struct text *to)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    bool several = oncall->predictable_graphs & (oncall->predictable_graphs - 1);
    if (several)
        text_add(to, ONCALL_TR(oncall, "Which graph will return to normal after this change?\n",
                               "이 변경으로 어느 그래프가 정상으로 돌아올까요?\n"));
    for (uint32_t i = 0, count = oncall_graphs(oncall, graphs); i < count; i++) {
        if (!(oncall->predictable_graphs >> i & 1))
            continue;
        if (several)
            text_printf(to, "%u (%s), ", i + 1, graphs[i].title);
        else
            text_printf(
                to,
                ONCALL_TR(oncall,
                          "Will graph %u (%s) return to normal after this change?\n%u (yes), ",
                          "이 변경으로 %u번 그래프(%s)가 정상으로 돌아올까요?\n%u (예), "),
                i + 1, graphs[i].title, i + 1);
    }
    text_add(to, several ? ONCALL_TR(oncall, "0 (not sure).", "0 (모름).")
                         : ONCALL_TR(oncall, "0 (no or not sure).", "0 (아니요/모름)."));
}

static void build_question(struct oncall *oncall)
{
    struct text text = TEXT_CLEARED(oncall->question);
    if (oncall->predictable_graphs)
        append_prediction_question(oncall, &text);
    else
        text_add(&text, ONCALL_TR(oncall, "This command needs confirmation.",
                                  "확인이 필요한 명령입니다."));
    if (oncall->predictable_graphs && oncall_role_person(oncall, ONCALL_OPERATOR)[0])
        text_add(
            &text,
            ONCALL_TR(oncall,
                      "\nPaste votes such as \"Ann: 0\", then press Enter to run the command.",
                      "\n\"민수: 0\" 형식으로 예측을 붙여 넣은 뒤 Enter로 명령을 실행하세요."));
    else
        text_add(&text, oncall->needs_confirmation
                            ? ONCALL_TR(oncall, " The command runs only when you press Enter.",
                                        " 명령은 Enter를 눌러야 실행됩니다.")
                            : ONCALL_TR(oncall, " Enter runs the command without a prediction.",
                                        " Enter를 누르면 예측 없이 실행합니다."));
}

void prediction_hold_command(struct oncall *oncall, unsigned graphs)
{
    oncall->held_entry = (uint32_t)(transcript_last_command(oncall) - oncall->transcript);
    oncall->predictable_graphs = graphs;
    oncall->needs_confirmation = oncall->pasted || oncall_role_person(oncall, ONCALL_OPERATOR)[0];
    oncall->prompt_state = ONCALL_PROMPT_PREDICTION;
    oncall->offers_prediction = false;
    build_question(oncall);
}

static bool was_kind_predicted(const struct oncall *oncall, const char *kind)
{
    for (uint32_t i = 0; i < oncall->predicted_kind_count; i++)
        if (strcmp(oncall->predicted_kinds[i], kind) == 0)
            return true;
    return oncall->predicted_kind_count == PREDICTED_KINDS_MAX;
}

static void prediction_offer(struct oncall *oncall, const char *kind, unsigned graphs)
{
    struct oncall_graph listed[ONCALL_GRAPHS];
    struct text text = TEXT_CLEARED(oncall->question);
    text_add(&text, ONCALL_TR(oncall, "Optional: which graph will recover?",
                              "선택: 어느 그래프가 회복될까요?"));
    const char *separator = " ";
    for (uint32_t i = 0, count = oncall_graphs(oncall, listed); i < count; i++) {
        if (graphs >> i & 1) {
            text_printf(&text, "%s%u (%s)", separator, i + 1, listed[i].title);
            separator = ", ";
        }
    }

    text_add(&TEXT(oncall->predicted_kinds[oncall->predicted_kind_count]), kind);
    oncall->predicted_kind_count++;
    oncall->held_entry = (uint32_t)(transcript_last_command(oncall) - oncall->transcript);
    oncall->predictable_graphs = graphs;
    oncall->pending_before_offer = oncall->pending_count;
    oncall->offers_prediction = true;
}

bool prediction_request(struct oncall *oncall, const struct command *command)
{
    char kind[sizeof oncall->predicted_kinds[0]];
    struct text text = TEXT(kind);
    rules_append_change_kind(command, &text);
    bool wants_prediction = (oncall->pasted || !was_kind_predicted(oncall, kind)) &&
                            strcmp(kind, "silence") != 0 &&
                            oncall->prediction_count < PREDICTIONS_MAX;
    unsigned graphs = wants_prediction ? graphs_find_predictable(oncall) : 0;
    if (!graphs && !oncall->pasted)
        return false;
    if (oncall->options.clock_waits && !oncall->pasted &&
        !oncall_role_person(oncall, ONCALL_OPERATOR)[0]) {
        prediction_offer(oncall, kind, graphs);
        return false;
    }
    oncall->held_command = *command;
    prediction_hold_command(oncall, graphs);
    return true;
}

unsigned oncall_predictable_graphs(const struct oncall *oncall)
{
    if (oncall->prompt_state == ONCALL_PROMPT_COMMAND && oncall->offers_prediction)
        return oncall->predictable_graphs;
    return oncall->prompt_state == ONCALL_PROMPT_PREDICTION ? oncall->predictable_graphs : 0;
}

/* --- Answering -------------------------------------------------------------------------------- */

static bool can_predict(const struct oncall *oncall, uint32_t graph)
{
    return !graph || (graph <= ONCALL_GRAPHS && oncall->predictable_graphs >> (graph - 1) & 1);
}

/* A person's later prediction replaces the earlier one. */
void prediction_record(struct oncall *oncall, const char *author, uint32_t graph)
{
    char message[300];
    if (!can_predict(oncall, graph)) {
        snprintf(
            message, sizeof message,
            ONCALL_TR(oncall,
                      "%s%sGraph %u is not an option. Choose one of the graphs in the question.",
                      "%s%s%u번 그래프는 고를 수 없습니다. 질문에 나온 번호 중에서 고르세요."),
            author, author[0] ? ": " : "", graph);
        transcript_add(oncall, ONCALL_REJECTED, message);
        return;
    }
    uint32_t index = oncall->first_open_prediction;
    while (index < oncall->prediction_count &&
           strcmp(oncall->predictions[index].author, author) != 0)
        index++;
    if (index == PREDICTIONS_MAX)
        return;
    oncall->prediction_count += index == oncall->prediction_count;
    oncall->predictions[index] =
        (struct oncall_prediction){.graph = graph, .entry_index = oncall->held_entry};
    snprintf(oncall->predictions[index].author, sizeof oncall->predictions[index].author, "%s",
             author);
}

uint32_t oncall_open_predictions(const struct oncall *oncall,
                                 const struct oncall_prediction **predictions)
{
    *predictions = oncall->predictions + oncall->first_open_prediction;
    return oncall->prediction_count - oncall->first_open_prediction;
}

/* Schedules a check of each graph that someone chose. The timeline shows the first. */
static void schedule_graph_checks(struct oncall *oncall, const struct oncall_graph *graphs,
                                  struct pending_change *pending)
{
    struct transcript_entry *typed = &oncall->transcript[oncall->held_entry];
    uint64_t due_ns = (pending ? pending->due_ns : oncall_now(oncall)) + PREDICTION_DELAY_NS;
    unsigned scheduled = 0;
    for (uint32_t i = oncall->first_open_prediction; i < oncall->prediction_count; i++) {
        uint32_t graph = oncall->predictions[i].graph;
        if (!graph || scheduled >> graph & 1 || oncall->graph_check_count == PREDICTIONS_MAX)
            continue;
        scheduled |= 1u << graph;
        typed->predicted_graph = typed->predicted_graph ? typed->predicted_graph : graph;
        oncall->graph_checks[oncall->graph_check_count++] =
            (struct graph_check){.graph = graph,
                                 .due_ns = due_ns,
                                 .before_change = graphs[graph - 1],
                                 .entry_index = oncall->held_entry};
    }
    if (pending)
        pending->predicted_graph = typed->predicted_graph;
    oncall->first_open_prediction = oncall->prediction_count;
}

void prediction_accept_offer(struct oncall *oncall, uint32_t graph)
{
    prediction_record(oncall, "", graph);
    if (!can_predict(oncall, graph))
        return;

    struct oncall_graph graphs[ONCALL_GRAPHS];
    struct pending_change *pending = NULL;
    if (oncall->pending_count > oncall->pending_before_offer)
        pending = &oncall->pending_changes[oncall->pending_before_offer];
    oncall_graphs(oncall, graphs);
    schedule_graph_checks(oncall, graphs, pending);
    oncall->offers_prediction = false;
    if (graph)
        transcript_printf(oncall, ONCALL_STATUS,
                          ONCALL_TR(oncall,
                                    "Prediction: %s. The result comes a minute after the change.",
                                    "예측: %s. 결과는 변경 1분 뒤에 나옵니다."),
                          graphs[graph - 1].title);
}

static void run_held_command(struct oncall *oncall)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    char kind[sizeof oncall->predicted_kinds[0]];
    struct text text = TEXT(kind);
    const struct command held = oncall->held_command;
    uint32_t pending_before = oncall->pending_count;
    oncall->prompt_state = ONCALL_PROMPT_COMMAND;
    oncall->transcript[oncall->held_entry].at_ns = oncall_now(oncall);
    if (oncall->held_builtin[0]) { /* The engine runs its own commands. */
        oncall->prediction_count = oncall->first_open_prediction;
        return;
    }
    rules_append_change_kind(&held, &text);
    if (!was_kind_predicted(oncall, kind))
        memcpy(oncall->predicted_kinds[oncall->predicted_kind_count++], kind, sizeof kind);
    oncall_graphs(oncall, graphs);
    change_begin(oncall, &held);
    schedule_graph_checks(
        oncall, graphs,
        oncall->pending_count > pending_before ? &oncall->pending_changes[pending_before] : NULL);
}

bool prediction_read_line(struct oncall *oncall, const char *line)
{
    bool is_digit = line[0] >= '0' && line[0] <= '9' && !line[1];
    if (is_digit && line[0] <= '0' + ONCALL_GRAPHS) {
        prediction_record(oncall, "", (uint32_t)(line[0] - '0'));
        if (!oncall->needs_confirmation && can_predict(oncall, (uint32_t)(line[0] - '0')))
            run_held_command(oncall);
    } else if (!line[0]) {
        run_held_command(oncall);
    } else if (!line[1]) {
        transcript_add(
            oncall, ONCALL_REJECTED,
            ONCALL_TR(
                oncall,
                "Type a graph number, or 0 if you are not sure. An empty line runs the command.",
                "그래프 번호를 입력하세요. 모르겠으면 0을 입력하고, 예측 없이 실행하려면 Enter를 "
                "누르세요."));
    } else if (!oncall->needs_confirmation) { /* This is the next command, because answering is
                                                 optional. */
        run_held_command(oncall);
        return true;
    } else if (line[0] == '#') {
        notes_add(oncall, "", line + strspn(line, "# "));
    } else {
        transcript_add(
            oncall, ONCALL_REJECTED,
            ONCALL_TR(oncall,
                      "A change is pending. Press Enter on an empty line to apply it, or Esc to "
                      "cancel it.",
                      "대기 중인 변경이 있습니다. 빈 줄에서 Enter로 실행하거나 Esc로 취소하세요."));
    }
    return false;
}

bool prediction_dismiss_question(struct oncall *oncall)
{
    enum oncall_prompt_state state = oncall->prompt_state;
    oncall->prompt_state = ONCALL_PROMPT_COMMAND;
    if (state != ONCALL_PROMPT_PREDICTION)
        return state != ONCALL_PROMPT_COMMAND;
    oncall->transcript[oncall->held_entry].is_change = false;
    oncall->transcript[oncall->held_entry].canceled = true;
    session_shell(oncall->session)->failed = true; /* Otherwise an editor would report a save. */
    oncall->prediction_count = oncall->first_open_prediction;
    oncall->held_builtin[0] = 0;
    transcript_add(
        oncall, ONCALL_STATUS,
        ONCALL_TR(oncall, "Canceled. Nothing was changed.", "취소했습니다. 변경된 것은 없습니다."));
    return true;
}

void prediction_discard(struct oncall *oncall)
{
    struct transcript_entry *typed = transcript_last_command(oncall);
    if (!typed || !typed->is_change)
        return;
    oncall->offers_prediction = false;
    typed->is_change = false;
    typed->predicted_graph = 0;
    uint32_t entry_index = (uint32_t)(typed - oncall->transcript);
    while (oncall->graph_check_count &&
           oncall->graph_checks[oncall->graph_check_count - 1].entry_index == entry_index)
        oncall->graph_check_count--;
}

/* --- Evaluating predictions ------------------------------------------------------------------- */

static void evaluate_predictions(struct oncall *oncall, const struct graph_check *check,
                                 struct text *to)
{
    bool correct = !(graphs_find_abnormal(oncall) >> (check->graph - 1) & 1), has_names = false;
    for (uint32_t i = 0; i < oncall->first_open_prediction; i++) {
        struct oncall_prediction *prediction = &oncall->predictions[i];
        if (prediction->entry_index != check->entry_index || prediction->graph != check->graph)
            continue;
        prediction->outcome = correct ? ONCALL_CORRECT : ONCALL_INCORRECT;
        if (!prediction->author[0])
            continue;
        text_add(to, has_names ? ", "
                     : correct ? ONCALL_TR(oncall, ". Predicted correctly: ", ". 맞힌 사람: ")
                               : ONCALL_TR(oncall, ". Predicted incorrectly: ", ". 틀린 사람: "));
        text_add(to, prediction->author);
        has_names = true;
    }
}

static void append_graph_value(const struct oncall *oncall, struct text *text,
                               const struct oncall_graph *graph)
{
    if (graph->known)
        oncall_graph_value_add(text, graph, graph->number);
    else
        text_add(text, ONCALL_TR(oncall, "no data", "데이터 없음"));
}

void prediction_evaluate_due(struct oncall *oncall)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    for (uint32_t i = 0; i < oncall->graph_check_count; i++) {
        struct graph_check *check = &oncall->graph_checks[i];
        if (check->change[0] || oncall_now(oncall) < check->due_ns ||
            oncall_graphs(oncall, graphs) < check->graph)
            continue;
        char message[600];
        struct text text = TEXT_CLEARED(check->change);
        append_graph_value(oncall, &text, &check->before_change);
        text_add(&text, " -> ");
        append_graph_value(oncall, &text, &graphs[check->graph - 1]);
        snprintf(message, sizeof message,
                 ONCALL_TR(oncall, "Graph %u (%s) one minute after the change: %s",
                           "변경 1분 후 %u번 그래프(%s): %s"),
                 check->graph, graphs[check->graph - 1].title, check->change);
        struct text line = {message, sizeof message, strlen(message), false};
        evaluate_predictions(oncall, check, &line);
        transcript_add(oncall, ONCALL_GRAPH_CHANGE, message);
        oncall->should_end_wait = true;
    }
}
