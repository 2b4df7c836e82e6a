/*
 * Asks the player to predict which graph a change will bring back to normal.
 *
 * The question is asked before the first change and before each change of a new kind, and offers
 * only the abnormal graphs. Answering is optional. One minute later, a message reports how that
 * graph changed, while the change can still be undone. A change from the chat always waits here
 * until Enter is pressed.
 */
#include "lab/course/incident/play/on_call_state.h"

#include <stdio.h>
#include <string.h>

/* --- Asking ----------------------------------------------------------------------------------- */

static void prediction_add(struct oncall *oncall, struct text *to)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    bool several = oncall->bet_graphs & (oncall->bet_graphs - 1);
    if (several)
        text_add(to, CALL_TR(oncall, "Which graph will return to normal after this change?\n",
                             "이 변경으로 어느 그래프가 정상으로 돌아올까요?\n"));
    for (uint32_t i = 0, count = oncall_graphs(oncall, graphs); i < count; i++) {
        if (!(oncall->bet_graphs >> i & 1))
            continue;
        if (several)
            text_printf(to, "%u (%s), ", i + 1, graphs[i].words);
        else
            text_printf(
                to,
                CALL_TR(oncall,
                        "Will graph %u (%s) return to normal after this change?\n%u (yes), ",
                        "이 변경으로 %u번 그래프(%s)가 정상으로 돌아올까요?\n%u (예), "),
                i + 1, graphs[i].words, i + 1);
    }
    text_add(to, several ? CALL_TR(oncall, "0 (not sure).", "0 (모름).")
                         : CALL_TR(oncall, "0 (no or not sure).", "0 (아니요/모름)."));
}

static void question_make(struct oncall *oncall)
{
    struct text text = TEXT_CLEARED(oncall->question);
    if (oncall->bet_graphs)
        prediction_add(oncall, &text);
    else
        text_add(&text,
                 CALL_TR(oncall, "This command needs confirmation.", "확인이 필요한 명령입니다."));
    if (oncall->bet_graphs && oncall_role_person(oncall, ONCALL_HANDS)[0])
        text_add(&text,
                 CALL_TR(oncall,
                         "\nPaste votes such as \"Ann: 0\", then press Enter to run the command.",
                         "\n\"민수: 0\" 형식으로 예측을 붙여 넣은 뒤 Enter로 명령을 실행하세요."));
    else
        text_add(&text, oncall->holds
                            ? CALL_TR(oncall, " The command runs only when you press Enter.",
                                      " 명령은 Enter를 눌러야 실행됩니다.")
                            : CALL_TR(oncall, " Enter runs the command without a prediction.",
                                      " Enter를 누르면 예측 없이 실행합니다."));
}

void bet_hold(struct oncall *oncall, unsigned graphs)
{
    oncall->held_said = (uint32_t)(said_typed(oncall) - oncall->said);
    oncall->bet_graphs = graphs;
    oncall->holds = oncall->pasted || oncall_role_person(oncall, ONCALL_HANDS)[0];
    oncall->asks = ONCALL_ASKS_BET;
    question_make(oncall);
}

static bool was_asked(const struct oncall *oncall, const char *kind)
{
    for (uint32_t i = 0; i < oncall->asked_count; i++)
        if (strcmp(oncall->asked[i], kind) == 0)
            return true;
    return oncall->asked_count == ASKED_MAX;
}

bool bet_asks(struct oncall *oncall, const struct command *command)
{
    char kind[sizeof oncall->asked[0]];
    struct text text = TEXT(kind);
    rules_kind(command, &text);
    bool bets = (oncall->pasted || !was_asked(oncall, kind)) && strcmp(kind, "silence") != 0 &&
                oncall->bet_count < BETS_MAX;
    unsigned graphs = bets ? graphs_to_bet_on(oncall) : 0;
    if (!graphs && !oncall->pasted)
        return false;
    oncall->held = *command;
    bet_hold(oncall, graphs);
    return true;
}

unsigned oncall_bet_graphs(const struct oncall *oncall)
{
    return oncall->asks == ONCALL_ASKS_BET ? oncall->bet_graphs : 0;
}

/* --- Answering -------------------------------------------------------------------------------- */

static bool can_bet(const struct oncall *oncall, uint32_t graph)
{
    return !graph || (graph <= ONCALL_GRAPHS && oncall->bet_graphs >> (graph - 1) & 1);
}

/* A person's later prediction replaces the earlier one. */
void bet_place(struct oncall *oncall, const char *who, uint32_t graph)
{
    char words[300];
    if (!can_bet(oncall, graph)) {
        snprintf(words, sizeof words,
                 CALL_TR(oncall,
                         "%s%sGraph %u is not an option. Choose one of the graphs in the question.",
                         "%s%s%u번 그래프는 고를 수 없습니다. 질문에 나온 번호 중에서 고르세요."),
                 who, who[0] ? ": " : "", graph);
        call_log(oncall, ONCALL_REFUSED, words);
        return;
    }
    uint32_t at = oncall->bets_made;
    while (at < oncall->bet_count && strcmp(oncall->bets[at].who, who) != 0)
        at++;
    if (at == BETS_MAX)
        return;
    oncall->bet_count += at == oncall->bet_count;
    oncall->bets[at] = (struct oncall_bet){.graph = graph, .said = oncall->held_said};
    snprintf(oncall->bets[at].who, sizeof oncall->bets[at].who, "%s", who);
}

uint32_t oncall_bets_open(const struct oncall *oncall, const struct oncall_bet **bets)
{
    *bets = oncall->bets + oncall->bets_made;
    return oncall->bet_count - oncall->bets_made;
}

/* Schedules a check of each graph that someone chose. The timeline shows the first. */
static void wagers_make(struct oncall *oncall, const struct oncall_graph *graphs,
                        struct ordered *order)
{
    struct said *typed = &oncall->said[oncall->held_said];
    uint64_t due_ns = (order ? order->due_ns : oncall_now(oncall)) + BET_NS;
    unsigned made = 0;
    for (uint32_t i = oncall->bets_made; i < oncall->bet_count; i++) {
        uint32_t graph = oncall->bets[i].graph;
        if (!graph || made >> graph & 1 || oncall->wager_count == BETS_MAX)
            continue;
        made |= 1u << graph;
        typed->bet = typed->bet ? typed->bet : graph;
        oncall->wagers[oncall->wager_count++] = (struct wager){.graph = graph,
                                                               .due_ns = due_ns,
                                                               .before = graphs[graph - 1],
                                                               .said = oncall->held_said};
    }
    if (order)
        order->bet = typed->bet;
    oncall->bets_made = oncall->bet_count;
}

/* Runs the waiting on-call command, which is already in the transcript under its author's name. */
static void run_held_oncall_command(struct oncall *oncall)
{
    char word[sizeof oncall->held_word];
    memcpy(word, oncall->held_word, sizeof word);
    oncall->held_word[0] = 0;
    oncall->bet_count = oncall->bets_made;
    typing_word_act(oncall, word);
}

static void run_held_command(struct oncall *oncall)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    char kind[sizeof oncall->asked[0]];
    struct text text = TEXT(kind);
    const struct command held = oncall->held;
    uint32_t orders = oncall->order_count;
    oncall->asks = ONCALL_ASKS_COMMAND;
    oncall->said[oncall->held_said].at_ns = oncall_now(oncall);
    if (oncall->held_word[0]) {
        run_held_oncall_command(oncall);
        return;
    }
    rules_kind(&held, &text);
    if (!was_asked(oncall, kind))
        memcpy(oncall->asked[oncall->asked_count++], kind, sizeof kind);
    oncall_graphs(oncall, graphs);
    change_begin(oncall, &held);
    wagers_make(oncall, graphs, oncall->order_count > orders ? &oncall->orders[orders] : NULL);
}

void bet_take(struct oncall *oncall, const char *line)
{
    bool digit = line[0] >= '0' && line[0] <= '9' && !line[1];
    if (digit && line[0] <= '0' + ONCALL_GRAPHS) {
        bet_place(oncall, "", (uint32_t)(line[0] - '0'));
        if (!oncall->holds && can_bet(oncall, (uint32_t)(line[0] - '0')))
            run_held_command(oncall);
    } else if (!line[0]) {
        run_held_command(oncall);
    } else if (!line[1]) {
        call_log(
            oncall, ONCALL_REFUSED,
            CALL_TR(
                oncall,
                "Type a graph number, or 0 if you are not sure. An empty line runs the command.",
                "그래프 번호를 입력하세요. 모르겠으면 0을 입력하고, 예측 없이 실행하려면 Enter를 "
                "누르세요."));
    } else if (!oncall->holds) { /* This is the next command, because answering is optional. */
        run_held_command(oncall);
        oncall_type(oncall, line);
    } else if (line[0] == '#') {
        call_log(oncall, ONCALL_NOTE, line + strspn(line, "# "));
    } else {
        call_log(
            oncall, ONCALL_REFUSED,
            CALL_TR(oncall,
                    "A change is pending. Press Enter on an empty line to apply it, or Esc to "
                    "cancel it.",
                    "대기 중인 변경이 있습니다. 빈 줄에서 Enter로 실행하거나 Esc로 취소하세요."));
    }
}

bool oncall_dismiss_question(struct oncall *oncall)
{
    enum oncall_asks asks = oncall->asks;
    oncall->asks = ONCALL_ASKS_COMMAND;
    if (asks != ONCALL_ASKS_BET)
        return asks != ONCALL_ASKS_COMMAND;
    oncall->said[oncall->held_said].changes = false;
    oncall->said[oncall->held_said].left_out = true;
    oncall->bet_count = oncall->bets_made;
    oncall->held_word[0] = 0;
    call_log(
        oncall, ONCALL_TOLD,
        CALL_TR(oncall, "Canceled. Nothing was changed.", "취소했습니다. 변경된 것은 없습니다."));
    return true;
}

void bet_void(struct oncall *oncall)
{
    struct said *typed = said_typed(oncall);
    if (!typed || !typed->changes)
        return;
    typed->changes = false;
    typed->bet = 0;
    uint32_t said = (uint32_t)(typed - oncall->said);
    while (oncall->wager_count && oncall->wagers[oncall->wager_count - 1].said == said)
        oncall->wager_count--;
}

/* --- Evaluating predictions ------------------------------------------------------------------- */

static void bets_judge(struct oncall *oncall, const struct wager *wager, struct text *to)
{
    bool right = !(graphs_unusual(oncall) >> (wager->graph - 1) & 1), named = false;
    for (uint32_t i = 0; i < oncall->bets_made; i++) {
        struct oncall_bet *bet = &oncall->bets[i];
        if (bet->said != wager->said || bet->graph != wager->graph)
            continue;
        bet->outcome = right ? ONCALL_RIGHT : ONCALL_WRONG;
        if (!bet->who[0])
            continue;
        text_add(to, named   ? ", "
                     : right ? CALL_TR(oncall, ". Predicted correctly: ", ". 맞힌 사람: ")
                             : CALL_TR(oncall, ". Predicted incorrectly: ", ". 틀린 사람: "));
        text_add(to, bet->who);
        named = true;
    }
}

static void figure_add(const struct oncall *oncall, struct text *text,
                       const struct oncall_graph *graph)
{
    if (graph->known)
        oncall_figure_add(text, graph, graph->number);
    else
        text_add(text, CALL_TR(oncall, "no data", "데이터 없음"));
}

void bet_due(struct oncall *oncall)
{
    struct oncall_graph graphs[ONCALL_GRAPHS];
    for (uint32_t i = 0; i < oncall->wager_count; i++) {
        struct wager *wager = &oncall->wagers[i];
        if (wager->turn[0] || oncall_now(oncall) < wager->due_ns ||
            oncall_graphs(oncall, graphs) < wager->graph)
            continue;
        char words[600];
        struct text text = TEXT_CLEARED(wager->turn);
        figure_add(oncall, &text, &wager->before);
        text_add(&text, " -> ");
        figure_add(oncall, &text, &graphs[wager->graph - 1]);
        snprintf(words, sizeof words,
                 CALL_TR(oncall, "Graph %u (%s) one minute after the change: %s",
                         "변경 1분 후 %u번 그래프(%s): %s"),
                 wager->graph, graphs[wager->graph - 1].words, wager->turn);
        struct text line = {words, sizeof words, strlen(words), false};
        bets_judge(oncall, wager, &line);
        call_log(oncall, ONCALL_TURN, words);
        call_news(oncall);
    }
}
