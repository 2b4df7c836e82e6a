/* Scores each sentence by the rarity of the query's words in it. See excerpt.h. */
#include "lab/modes/search/index/excerpt.h"

#include <math.h>
#include <string.h>

#include "lab/course/experiment/topics.h"
#include "lab/course/lesson/annotations.h"
#include "lab/course/path/home.h"
#include "lab/course/path/home_experiments.h"
#include "lab/course/path/home_faq.h"
#include "lab/modes/search/index/corpus.h"
#include "lab/modes/search/index/passage.h"

#define EXCERPT_BYTES 500
/* A passage needs words of this total IDF that the start of its result lacks. An answer's table is
 * usually what the reader wants, so a note needs more. */
#define LESSON_PASSAGE_MIN   1.5
#define ANSWER_PASSAGE_MIN   3.0
#define ANSWER_PASSAGE_SHARE 0.33 /* Of the whole query. */
/* Code has common words in another sense, such as nginx's `location`, and a row with an entry has
 * its answer already. Their passages need these shares of the query, or else a total IDF. */
#define CODE_PASSAGE_SHARE  0.5
#define ENTRY_PASSAGE_SHARE 0.25
#define SURE_PASSAGE_MIN    9.0

struct excerpt {
    const struct ranking *ranking;
    char text[EXCERPT_BYTES];
    double score;
};

static double score_sentence(const struct ranking *ranking, const char *sentence, size_t length)
{
    struct token_set tokens;
    double score = 0;
    tokens_collect(&tokens, sentence, length);
    for (unsigned i = 0; i < ranking->query.count; i++)
        if (tokens_contain(&tokens, ranking->query.items[i].hash))
            score += ranking->query.items[i].weight * ranking->idfs[i];
    return score;
}

/* Search runs no simulation, so it cannot fill in a placeholder. */
static void consider_sentence(struct excerpt *excerpt, const char *sentence, size_t length,
                              float weight)
{
    const bool is_list_number = strspn(sentence, "0123456789.") >= length;
    if (length >= EXCERPT_BYTES || is_list_number || passage_has_figure(sentence, length))
        return;
    double score = weight * score_sentence(excerpt->ranking, sentence, length);
    if (excerpt->text[0] && score <= excerpt->score)
        return;
    excerpt->score = score;
    text_add_bytes(&TEXT_CLEARED(excerpt->text), sentence, length);
}

static void consider_text(void *user, const char *text, float weight, bool is_sentence)
{
    while (is_sentence && *(text += strspn(text, " \n"))) {
        size_t length = lesson_sentence_length(text);
        consider_sentence(user, text, length, weight);
        text += length ? length : 1;
    }
}

static void discount_token(void *user, struct token token)
{
    struct ranking *rest = user;
    for (unsigned i = 0; i < rest->query.count; i++)
        if (rest->query.items[i].hash == token.hash)
            rest->idfs[i] = 0;
}

static void discount_text(void *user, const char *text, float weight, bool is_sentence)
{
    (void)weight;
    (void)is_sentence;
    tokens_visit(text, strlen(text), discount_token, user);
}

static double sum_query_idfs(const struct ranking *ranking)
{
    double total = 0;
    for (unsigned i = 0; i < ranking->query.count; i++)
        total += ranking->query.items[i].weight * ranking->idfs[i];
    return total;
}

static double excerpt_get_passage_min(const struct found_row *row, const struct passage *passage,
                                      const struct ranking *rest)
{
    double share = 0;
    if (passage->syntax[0])
        share = CODE_PASSAGE_SHARE;
    else if (row->entry)
        share = ENTRY_PASSAGE_SHARE;
    return fmin(SURE_PASSAGE_MIN, share * sum_query_idfs(rest));
}

/* The query may be in the other language, whose passages correspond if there are as many. */
static void find_passage(struct found_row *row, const struct model *model,
                         const struct ranking *rest, double best)
{
    const int count = passages_list(model, row, model->language)->count;
    const struct passages *passages = passages_list(model, row, rest->language);
    if (passages->count != count)
        passages = passages_list(model, row, model->language);
    for (int i = 0; i < count && sum_query_idfs(rest) > best; i++) {
        char text[PASSAGE_BYTES];
        struct text to = TEXT_CLEARED(text);
        text_printf(&to, "%s\n", passages->items[i].label);
        passage_append_text(&to, &passages->items[i]);
        /* The tokenizer would skip a block of code in braces as a placeholder. */
        for (char *at = text; passages->items[i].syntax[0] && (at = strchr(at, '{'));)
            *at = ' ';
        double score = score_sentence(rest, text, strlen(text));
        if (score < excerpt_get_passage_min(row, &passages->items[i], rest))
            continue;
        if (score > best && !passages->items[i].is_rejected_fix) {
            best = score;
            row->passage_number = i + 1;
        }
    }
}

static void consider_answer(struct excerpt *excerpt, struct found_row *row,
                            const struct model *model, struct ranking *rest)
{
    const struct tradeoffs *table =
        questions_get_table(home_get_experiments(model)->items[row->experiment], row->question);
    const double total = sum_query_idfs(rest);
    if (total > ANSWER_PASSAGE_MIN)
        corpus_visit_answer(&(struct corpus_visitor){discount_text, rest, rest->language}, table);
    find_passage(row, model, rest, fmax(ANSWER_PASSAGE_MIN, ANSWER_PASSAGE_SHARE * total));
    corpus_visit_answer(&(struct corpus_visitor){consider_text, excerpt, model->language}, table);
}

/* Returns whether the preview is a sentence of the row's passage. Code has none, and a sentence
 * beside a figure may depend on the one that is omitted. */
static bool excerpt_preview_passage(struct found_row *row, const struct model *model,
                                    const struct ranking *ranking)
{
    static struct ranking rest; /* It has only the words that the result's first screen lacks. */
    struct excerpt excerpt = {.ranking = ranking};
    rest = *ranking;
    if (row->kind == FOUND_ANSWER) {
        consider_answer(&excerpt, row, model, &rest);
    } else {
        const struct lesson_text *texts = home_of(model)->lessons[row->lesson]->text;
        for (enum language language = 0; language < LANGUAGES; language++)
            discount_text(&rest, texts[language].title, 1, false);
        find_passage(row, model, &rest, LESSON_PASSAGE_MIN);
        text_add(&TEXT(excerpt.text), texts[model->language].asks);
    }
    text_add(&TEXT_CLEARED(row->words), excerpt.text);
    if (!row->passage_number)
        return false;

    const struct passage *passage =
        &passages_list(model, row, model->language)->items[row->passage_number - 1];
    if (passage->syntax[0] || passage_has_figure(passage->text, strlen(passage->text)))
        return false;

    char text[PASSAGE_BYTES];
    struct text to = TEXT_CLEARED(text);
    if (passage->label[0])
        text_printf(&to, "%s: ", passage->label);
    text_add(&to, passage->text);

    excerpt = (struct excerpt){.ranking = ranking};
    consider_text(&excerpt, text, 1, true);
    if (excerpt.text[0])
        text_add(&TEXT_CLEARED(row->words), excerpt.text);
    return excerpt.text[0] != 0;
}

/* It is replaced if the experiment has an entry. */
static void excerpt_preview_experiment(struct found_row *row, const struct model *model)
{
    const struct experiment *experiment = home_get_experiments(model)->items[row->experiment];
    text_printf(&TEXT_CLEARED(row->words),
                tr(model->language, "This experiment compares the values of the setting \"%s\".",
                   "\"%s\" 설정의 값에 따라 결과가 어떻게 달라지는지 비교하는 실험입니다."),
                experiment->controls[0].label.in[model->language]);
}

static bool excerpt_is_entry_of(const struct faq_entry *entry, const struct found_row *row,
                                const struct model *model)
{
    if (row->kind == FOUND_LESSON)
        return strcmp(entry->lesson, home_of(model)->lessons[row->lesson]->id) == 0;

    const struct experiment *experiment = home_get_experiments(model)->items[row->experiment];
    if (row->kind == FOUND_EXPERIMENT)
        return strcmp(entry->experiment, experiment->name) == 0;
    if (!entry->table_experiment[0])
        return false;

    /* The entry may name the table in another experiment that includes it. */
    const int owner_index = home_find_experiment(model, entry->table_experiment);
    if (owner_index == EXPERIMENT_NONE)
        return false;
    const struct experiment *owner = home_get_experiments(model)->items[owner_index];
    const int question = questions_parse_name(owner, entry->table, &(struct error){0});
    return question != EXPERIMENT_NONE &&
           topics_is_same_question(owner, question, experiment, row->question);
}

static const struct faq_entry *excerpt_find_entry(const struct found_row *row,
                                                  const struct model *model,
                                                  const struct ranking *ranking)
{
    for (uint32_t i = 0; i < ranking->count; i++) {
        const struct faq_entry *entry = ranking->items[i].document->target.entry;
        if (entry && excerpt_is_entry_of(entry, row, model))
            return entry;
    }

    const struct faq *faq = home_get_faq(model);
    for (uint32_t i = 0; i < faq->count; i++)
        if (excerpt_is_entry_of(&faq->entries[i], row, model))
            return &faq->entries[i];
    return NULL;
}

/* A conclusion with a measured figure needs a run, so the fix replaces it. */
static void excerpt_preview_entry(struct found_row *row, const struct faq_entry *entry,
                                  enum language language)
{
    const char *sentences[] = {entry->conclusion.in[language], entry->fix.in[language]};
    for (size_t i = 0; i < sizeof sentences / sizeof *sentences; i++) {
        if (entry->table[0] && strchr(sentences[i], '{'))
            continue;
        text_add(&TEXT_CLEARED(row->words), sentences[i]);
        return;
    }
}

void excerpt_fill_row(struct found_row *row, const struct model *model,
                      const struct ranking *ranking)
{
    if (row->kind > FOUND_EXPERIMENT)
        return;

    bool has_own_preview = false;
    if (row->kind == FOUND_EXPERIMENT)
        excerpt_preview_experiment(row, model);
    else
        has_own_preview = excerpt_preview_passage(row, model, ranking);

    const struct faq_entry *entry = row->entry;
    if (!entry && !has_own_preview)
        entry = excerpt_find_entry(row, model, ranking);
    if (entry)
        excerpt_preview_entry(row, entry, model->language);
}

void excerpt_append_verdict(struct text *to, const struct common_belief *belief,
                            enum language language)
{
    static const struct words verdicts[BELIEF_VERDICTS] = {
        [BELIEF_TRUE] = {{"This belief is true.", "이 통념은 맞습니다."}},
        [BELIEF_PARTLY] = {{"This belief is only partly true.", "이 통념은 일부만 맞습니다."}},
        [BELIEF_FALSE] = {{"This belief is false.", "이 통념은 틀립니다."}}};
    const char *reason = belief->reason.in[language];
    const size_t length = lesson_sentence_length(reason);

    text_add(to, verdicts[belief->verdict].in[language]);
    if (!passage_has_figure(reason, length))
        text_printf(to, " %.*s", (int)length, reason);
}
