/* The phone: answering it, what can be done from here, and who does what of three people. */
#include "lab/course/incident/play/call_state.h"

#include <stdio.h>
#include <string.h>

void oncall_answer(struct oncall *oncall)
{
    if (oncall->stage != ONCALL_RINGING)
        return;
    oncall->stage = ONCALL_WORKING;
    if (oncall->answered_ns == TIME_NEVER)
        oncall->answered_ns = oncall_now(oncall);
    call_say_word(oncall, ONCALL_ANSWERED, WORD_CALL_TAKEN);
    call_say_word(oncall, ONCALL_ANSWER, WORD_CALL_HOW);
}

/* --- prices ----------------------------------------------------------------------------------- */

static const char *const usual[] = {"tell",    "set",     "start", "stop",    "restart",
                                    "isolate", "machine", "add",   "power-on"};
static const char *const of_databases[] = {"promote", "dump", "restore"};

/* What the line takes when it is typed: into the row of this time, or a new one. */
static uint32_t price_put(struct oncall *oncall, struct oncall_price *prices, uint32_t count,
                          uint32_t most, const char *line, const char *words)
{
    struct command command;
    struct error error;
    uint32_t i = 0;
    if (!language_split(&command, line, 0, &error))
        return count;
    uint64_t time_ns = incident_takes(oncall->incident, call_world(oncall), &command);
    while (i < count && prices[i].time_ns != time_ns)
        i++;
    if (i == most || i == PRICES_MAX)
        return count;
    if (i == count) {
        oncall->prices[i][0] = 0;
        prices[count++] = (struct oncall_price){time_ns, oncall->prices[i]};
    }
    size_t used = strlen(oncall->prices[i]);
    snprintf(oncall->prices[i] + used, sizeof oncall->prices[i] - used, "%s%s", used ? ", " : "",
             words);
    return count;
}

static void prices_sort(struct oncall_price *prices, uint32_t count)
{
    for (uint32_t i = 1; i < count; i++)
        for (uint32_t k = i; k > 0 && prices[k - 1].time_ns > prices[k].time_ns; k--) {
            struct oncall_price price = prices[k];
            prices[k] = prices[k - 1];
            prices[k - 1] = price;
        }
}

/* All machines are alike here: which one lacks something is to be found. */
static uint32_t price_of_size(struct oncall *oncall, struct oncall_price *prices, uint32_t count,
                              uint32_t most)
{
    const struct world *world = call_world(oncall);
    char line[NAME_BYTES + 16];
    uint32_t id = component_next_in(world, 0, ROLE_GROUND);
    while (id && strcmp(component_kind(world, id)->name, "machine") != 0)
        id = component_next_in(world, id, ROLE_GROUND);
    if (!id)
        return count;
    snprintf(line, sizeof line, "set %s ram=", component_at(world, id)->name);
    return price_put(oncall, prices, count, most, line,
                     rules_has_database(oncall) ? "set MACHINE cores= ram= bandwidth= fsync="
                                                : "set MACHINE cores= ram= bandwidth=");
}

uint32_t oncall_prices(struct oncall *oncall, struct oncall_price *prices, uint32_t most)
{
    const struct world *world = call_world(oncall);
    const struct incident *incident = oncall->incident;
    uint32_t count = 0;
    for (size_t i = 0; i < sizeof usual / sizeof *usual; i++)
        count = price_put(oncall, prices, count, most, usual[i], usual[i]);
    for (size_t i = 0; i < sizeof of_databases / sizeof *of_databases && rules_has_database(oncall);
         i++)
        count = price_put(oncall, prices, count, most, of_databases[i], of_databases[i]);
    count = price_of_size(oncall, prices, count, most);
    for (uint32_t id = 0; (id = component_next_in(world, id, ROLE_USER)) != 0;) {
        char words[NAME_BYTES + 8];
        snprintf(words, sizeof words, "set %s", component_at(world, id)->name);
        count = price_put(oncall, prices, count, most, words, words);
    }
    for (uint32_t i = 0; i < incident->price_count; i++) {
        char words[COMMAND_BYTES * 2];
        struct text text = TEXT(words);
        text_clear(&text);
        language_join(&text, &incident->prices[i].words);
        uint32_t part = rules_part(world, &incident->prices[i].words);
        bool listed = part && strcmp(command_word(&incident->prices[i].words, 0), "set") == 0 &&
                      component_kind(world, part)->role == ROLE_USER;
        if (incident->prices[i].words.count > 1 && !listed)
            count = price_put(oncall, prices, count, most, words, words);
    }
    prices_sort(prices, count);
    return count;
}

static void takes_add(struct oncall *oncall, struct text *to, const char *verb)
{
    struct command command;
    struct error error;
    if (!language_split(&command, verb, 0, &error) || command.count != 1)
        return;
    const struct oncall_price price = {
        incident_takes(oncall->incident, call_world(oncall), &command), verb};
    if (!price.time_ns)
        return;
    text_add(to, tr(oncall->options.language, "On call it is an order. It acts after: ",
                    "온콜에서는 요청한 뒤 기다려야 합니다. 걸리는 시간: "));
    oncall_price_add(oncall, to, &price);
    text_add_char(to, '\n');
}

void page_help_say(struct oncall *oncall, struct text *help, const char *topic)
{
    takes_add(oncall, help, topic);
    call_say(oncall, ONCALL_ANSWER, help->at);
}

/* --- three people ----------------------------------------------------------------------------- */

struct oncall_group *oncall_group(struct oncall *oncall)
{
    return &oncall->group;
}

void oncall_group_join(struct oncall_group *group, const char *name)
{
    uint32_t at = 0;
    if (!name[0])
        return;
    group->there = true;
    while (at < group->count && strcmp(group->names[at], name) != 0)
        at++;
    if (at == group->count && at < ONCALL_GROUP_MOST)
        snprintf(group->names[group->count++], ONCALL_NAME_BYTES, "%s", name);
}

const char *oncall_role_person(const struct oncall *oncall, enum oncall_role role)
{
    const struct oncall_group *group = &oncall->group;
    return group->there && group->count > 1 ? group->names[(role + group->turn) % group->count]
                                            : "";
}

const char *oncall_role_name(const struct oncall *oncall, enum oncall_role role)
{
    static const struct words *const names[ONCALL_PEOPLE] = {WORD_CALL_READS, WORD_CALL_HANDS,
                                                             WORD_CALL_NOTES};
    return call_words(oncall, names[role]);
}

const char *oncall_role_words(const struct oncall *oncall, enum oncall_role role)
{
    static const struct {
        uint64_t from_ns;
        const struct words *words[ONCALL_PEOPLE];
    } rows[] = {{600 * SECOND_NS, {WORD_CALL_READS_10, WORD_CALL_HANDS_10, WORD_CALL_NOTES_10}},
                {240 * SECOND_NS, {WORD_CALL_READS_1, WORD_CALL_HANDS_4, WORD_CALL_NOTES_4}},
                {60 * SECOND_NS, {WORD_CALL_READS_1, WORD_CALL_HANDS_1, WORD_CALL_NOTES_1}},
                {0, {WORD_CALL_READS_0, WORD_CALL_HANDS_0, WORD_CALL_NOTES_0}}};
    bool rang = oncall->paged_ns != TIME_NEVER;
    uint64_t since_ns = rang ? oncall_now(oncall) - oncall->paged_ns : 0;
    uint32_t row = 0;
    while (since_ns < rows[row].from_ns)
        row++;
    if (row == 1 && oncall->changes)
        row = 2; /* four minutes without a change are what the row is about */
    bool runs = role == ONCALL_HANDS && row >= 2 && oncall->answered_ns != TIME_NEVER;
    if (runs)
        return tr(oncall->options.language, "pastes the chat, and runs what it says",
                  "채팅을 붙여 넣고 실행합니다");
    return call_words(oncall, rows[row].words[role]);
}

/* --- as text ---------------------------------------------------------------------------------- */

void oncall_part_add(const struct oncall *oncall, struct text *to, enum incident_part part)
{
    const struct lesson_text *text = &oncall->incident->text[oncall->options.language];
    for (uint32_t i = 0; i < text->block_count[part]; i++) {
        const struct block *block = &text->blocks[part][i];
        text_add(to, block->kind == BLOCK_ITEM ? "- " : "");
        lesson_plain(to, block->words, block->words + strlen(block->words));
        text_add_char(to, '\n');
    }
}

void oncall_price_add(const struct oncall *oncall, struct text *to,
                      const struct oncall_price *price)
{
    const uint64_t minute_ns = 60 * SECOND_NS;
    char words[40];
    if (price->time_ns % minute_ns) {
        value_add_exact(to, price->time_ns, UNIT_DURATION, NULL);
        return;
    }
    snprintf(words, sizeof words,
             call_words(oncall, price->time_ns ? WORD_CALL_MINUTES : WORD_CALL_AT_ONCE),
             (unsigned)(price->time_ns / minute_ns));
    text_add(to, words);
}

void page_add(struct oncall *oncall, struct text *text)
{
    struct oncall_alert alert;
    struct oncall_price prices[PRICES_MAX];
    text_add(text, oncall->incident->text[oncall->options.language].title);
    text_add_char(text, '\n');
    if (oncall_page(oncall, &alert)) {
        text_add(text, alert.name);
        text_add(text, "  ");
        text_add(text, alert.condition);
        text_add_char(text, '\n');
    }
    oncall_part_add(oncall, text, INCIDENT_PAGE);
    oncall_part_add(oncall, text, INCIDENT_SERVICE);
    uint32_t count = oncall_prices(oncall, prices, PRICES_MAX);
    for (uint32_t i = 0; i < count; i++) {
        oncall_price_add(oncall, text, &prices[i]);
        text_add(text, ": ");
        text_add(text, prices[i].commands);
        text_add_char(text, '\n');
    }
}
