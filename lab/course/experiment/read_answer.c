/* Reads the `tradeoffs` lines that interpret a table: its sentences, and the claims about it. */
#include <string.h>

#include "lab/course/experiment/loader.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/lesson/lesson.h"

#define SENTENCE_MAX_WIDTH       240
#define RECOMMENDATION_MAX_WIDTH 400
#define CAVEAT_MAX_WIDTH         600

/* --- Claims ----------------------------------------------------------------------------------- */

static bool parse_cell_or_fail(struct experiment_loader *loader, const char *name,
                               struct tradeoffs_cell *cell, enum tradeoffs_fact *fact)
{
    if (!tradeoffs_parse_cell(loader->table, name, cell, fact))
        return loader_fail_with_error(loader, ERROR_TRADEOFFS_CELL, name, NULL);
    return true;
}

static void mark_claim_cells(bool cells[TRADEOFFS_OPTIONS][TRADEOFFS_COLUMNS],
                             const struct tradeoffs_claim *claim)
{
    cells[claim->left.option][claim->left.column] = true;
    cells[claim->right.option][claim->right.column] = true;
}

int loader_parse_cause(struct experiment_loader *loader, const char *name, bool allows_bursts)
{
    char names[sizeof loader->error.arguments[0]] = "";
    struct text list = TEXT(names);
    enum capacity_cause end = allows_bursts ? CAPACITY_CAUSES : CAPACITY_RESOURCES;
    for (enum capacity_cause cause = 0; cause < end; cause++) {
        if (strcmp(capacity_get_cause_name(cause), name) == 0)
            return (int)cause;
        text_printf(&list, "%s%s", list.used ? "|" : "", capacity_get_cause_name(cause));
    }
    loader_fail_with_error(loader, ERROR_NOT_A_CHOICE, name, names);
    return EXPERIMENT_NONE;
}

static bool read_claim_cause(struct experiment_loader *loader, struct tradeoffs_claim *claim)
{
    const char *word;
    if (!loader_read_word(loader, &word))
        return false;
    int cause = loader_parse_cause(loader, word, true);
    if (cause == EXPERIMENT_NONE)
        return false;
    claim->kind = TRADEOFFS_BY_CAUSE;
    claim->cause = (enum capacity_cause)cause;
    return true;
}

static bool read_claim_comparison(struct experiment_loader *loader, struct tradeoffs_claim *claim)
{
    const char *word;
    if (!loader_read_word(loader, &word) ||
        !language_operator(&loader->command, loader->word - 1, &claim->comparison,
                           &loader->error) ||
        !loader_read_word(loader, &word))
        return false;
    if (strchr(word, ':')) {
        claim->kind = TRADEOFFS_WITH_CELL;
        if (!parse_cell_or_fail(loader, word, &claim->right, &claim->right_fact))
            return false;
    } else {
        claim->kind = strcmp(word, "down") == 0 ? TRADEOFFS_WITH_DOWN : TRADEOFFS_WITH_NUMBER;
        claim->number = loader_copy_string(loader, word, strlen(word));
    }
    if (claim->comparison != OP_NEAR || !loader_accept_flag(loader, "within"))
        return true;
    return loader_read_word(loader, &word) &&
           (language_number(word, UNIT_PERCENT, &claim->tolerance, &loader->error) ||
            loader_fail_at_last_word(loader));
}

static bool peek_quantity(const struct experiment_loader *loader, unsigned offset,
                          struct quantity *quantity)
{
    const char *word = command_word(&loader->command, loader->word + offset);
    return script_expression_evaluate(&loader->experiment->fields, word, strlen(word), quantity,
                                      NULL);
}

/* Consumes `A > B` if both are expressions with the same unit. */
static bool accept_constant_claim(struct experiment_loader *loader, struct tradeoffs_claim *claim)
{
    struct quantity left, right;
    if (strcmp(command_word(&loader->command, loader->word + 1), ">") != 0 ||
        !peek_quantity(loader, 0, &left) || !peek_quantity(loader, 2, &right) ||
        left.bytes != right.bytes || left.time != right.time)
        return false;
    claim->kind = TRADEOFFS_CONSTANT;
    claim->is_true = left.number > right.number;
    loader->word += 3;
    return true;
}

/* Reads the rest of the loader's words. */
static bool read_claim(struct experiment_loader *loader, struct tradeoffs_claim *claim)
{
    struct command tail;
    char text[COMMAND_BYTES] = "";
    const char *word;
    command_tail(&tail, &loader->command, loader->word);
    language_join(&TEXT(text), &tail);
    claim->text = loader_copy_string(loader, text, strlen(text));
    claim->line = loader->command.line;
    if (accept_constant_claim(loader, claim))
        return true;
    if (!loader_read_word(loader, &word) ||
        !parse_cell_or_fail(loader, word, &claim->left, &claim->left_fact))
        return false;
    claim->right = claim->left;
    claim->right_fact = claim->left_fact;
    if (loader_accept_flag(loader, "passes"))
        claim->kind = TRADEOFFS_PASSES;
    else if (loader_accept_flag(loader, "fails"))
        claim->kind = TRADEOFFS_FAILS;
    else if (loader_accept_flag(loader, "tight"))
        claim->kind = TRADEOFFS_IS_TIGHT;
    else if (loader->table->columns[claim->left.column].kind != TRADEOFFS_METRIC &&
             loader_accept_flag(loader, "by"))
        return read_claim_cause(loader, claim);
    else
        return read_claim_comparison(loader, claim);
    return true;
}

bool loader_read_tradeoffs_claim(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (!loader_check_list_capacity(loader, table->claim_count, TRADEOFFS_CLAIMS,
                                    "tradeoffs expect") ||
        !read_claim(loader, &table->claims[table->claim_count]))
        return false;
    mark_claim_cells(table->is_claimed, &table->claims[table->claim_count++]);
    return true;
}

/* The value of an `if=` is read as if it were a line of its own. */
static bool read_sentence_condition(struct experiment_loader *loader, const char *text,
                                    struct tradeoffs_claim *claim)
{
    struct experiment_loader inner = {
        .experiment = loader->experiment, .table = loader->table, .usage = loader->usage};
    if (language_split(&inner.command, text, loader->command.line, &inner.error) &&
        inner.command.count && read_claim(&inner, claim) && loader_expect_end_of_line(&inner)) {
        mark_claim_cells(loader->table->is_quoted, claim);
        return true;
    }
    if (inner.error.id != ERROR_TRADEOFFS_CELL && inner.error.id != ERROR_NOT_A_CHOICE)
        return loader_fail_with_error(loader, ERROR_TRADEOFFS_CONDITION, text, NULL);
    loader->error = inner.error;
    return loader_fail_at_last_word(loader);
}

/* --- Sentences -------------------------------------------------------------------------------- */

struct placeholder_check {
    struct experiment_loader *loader;
    bool is_valid;
};

static bool check_cell_placeholder(void *user, const char *placeholder, struct text *)
{
    struct placeholder_check *check = user;
    struct tradeoffs_cell cell = {0};
    if (check->is_valid)
        check->is_valid =
            parse_cell_or_fail(check->loader, placeholder, &cell, &(enum tradeoffs_fact){0});
    if (check->is_valid)
        check->loader->table->is_quoted[cell.option][cell.column] = true;
    return true;
}

static bool read_sentence(struct experiment_loader *loader, size_t max_columns,
                          struct tradeoffs_sentence *sentence)
{
    struct placeholder_check check = {loader, true};
    char ignored[1];
    for (const char *text; (text = loader_accept_option(loader, "if"));)
        if (!loader_check_list_capacity(loader, sentence->condition_count, EXPERIMENT_GUARD_TERMS,
                                        "if=") ||
            !read_sentence_condition(loader, text,
                                     &sentence->conditions[sentence->condition_count++]))
            return false;
    if (!loader_read_text(loader, max_columns, &sentence->text))
        return false;
    for (int language = 0; language < LANGUAGES; language++)
        lesson_prose(&TEXT(ignored), sentence->text.in[language], check_cell_placeholder, &check);
    return check.is_valid;
}

bool loader_read_tradeoffs_recommendation(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (!loader_check_list_capacity(loader, table->recommendation_count, TRADEOFFS_RECOMMENDATIONS,
                                    "tradeoffs recommend"))
        return false;
    struct tradeoffs_sentence *sentence = &table->recommendations[table->recommendation_count++];
    const char *name = loader_accept_option(loader, "option");
    sentence->option = name ? tradeoffs_find_option(table, name) : EXPERIMENT_NONE;
    if (name && (sentence->option == EXPERIMENT_NONE || sentence->option >= table->option_count))
        return loader_fail_with_error(loader, ERROR_TRADEOFFS_OPTION, name, NULL);
    table->recommends_by_name |= name != NULL;
    return read_sentence(loader, RECOMMENDATION_MAX_WIDTH, sentence);
}

bool loader_read_tradeoffs_answer(struct experiment_loader *loader, struct tradeoffs *table)
{
    return loader_check_list_capacity(loader, table->sentence_count, TRADEOFFS_SENTENCES,
                                      "tradeoffs answer") &&
           read_sentence(loader, SENTENCE_MAX_WIDTH, &table->answers[table->sentence_count++]);
}

bool loader_read_tradeoffs_warning(struct experiment_loader *loader, struct tradeoffs *table)
{
    if (table->warning.in[LANGUAGE_EN])
        return loader_fail_with_error(loader, ERROR_LESSON_TWICE, "tradeoffs warning", NULL);
    return loader_read_text(loader, SENTENCE_MAX_WIDTH, &table->warning);
}

bool loader_read_tradeoffs_caution(struct experiment_loader *loader, struct tradeoffs *table)
{
    return loader_check_list_capacity(loader, table->caution_count, TRADEOFFS_CAUTIONS,
                                      "tradeoffs caution") &&
           loader_read_text(loader, SENTENCE_MAX_WIDTH, &table->cautions[table->caution_count++]);
}

bool loader_read_tradeoffs_caveat(struct experiment_loader *loader, struct tradeoffs *table)
{
    return loader_check_list_capacity(loader, table->caveat_count, TRADEOFFS_CAVEATS,
                                      "tradeoffs caveat") &&
           loader_read_text(loader, CAVEAT_MAX_WIDTH, &table->caveats[table->caveat_count++]);
}
