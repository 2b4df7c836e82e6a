/* Lists the searchable texts. See corpus.h. */
#include "lab/modes/search/index/corpus.h"

#include <string.h>

#include "lab/course/lesson/annotations.h"
#include "lab/modes/search/index/terms.h"

static void visit_label(const struct corpus_visitor *visitor, const char *text, float weight)
{
    if (text)
        visitor->visit(visitor->user, text, weight, false);
}

static void visit_sentences(const struct corpus_visitor *visitor, const char *text, float weight)
{
    if (text)
        visitor->visit(visitor->user, text, weight, true);
}

void corpus_visit_entry(const struct corpus_visitor *visitor, const struct faq_entry *entry)
{
    visit_label(visitor, entry->question.in[visitor->language], CORPUS_TITLE);
    visit_label(visitor, entry->words.in[visitor->language], CORPUS_KEYWORD);
    visit_sentences(visitor, entry->conclusion.in[visitor->language], CORPUS_SUMMARY);
    visit_sentences(visitor, entry->fix.in[visitor->language], CORPUS_SUMMARY);
}

/* A claim has the words of a whole topic, whose answer should rank above it. */
void corpus_visit_belief(const struct corpus_visitor *visitor, const struct common_belief *belief)
{
    visit_label(visitor, belief->words.in[visitor->language], CORPUS_TITLE);
    visit_label(visitor, belief->claim.in[visitor->language], CORPUS_SUMMARY);
}

static void visit_search_words(const struct corpus_visitor *visitor,
                               const struct search_entry *entry)
{
    visit_label(visitor, entry->words.in[visitor->language], CORPUS_KEYWORD);
    visit_label(visitor, entry->cues, CORPUS_KEYWORD);
}

static void visit_term_synonyms(const struct corpus_visitor *visitor, const char *list,
                                float weight)
{
    for (char name[SEARCH_NAME_BYTES]; search_terms_next_name(&list, name);) {
        const struct search_entry *term = search_terms_find_term(name);
        /* A term with a note is not taught, and its names are not synonyms. */
        if (term && !term->words.in[LANGUAGE_EN][0])
            visit_label(visitor, term->term, weight);
    }
}

void corpus_visit_lesson_keywords(const struct corpus_visitor *visitor, const struct lesson *lesson)
{
    const struct lesson_text *text = &lesson->text[visitor->language];
    const struct annotation *term;
    visit_label(visitor, text->title, CORPUS_TITLE);
    visit_label(visitor, text->asks, CORPUS_KEYWORD);
    visit_label(visitor, text->front[FRONT_TEASER].words, CORPUS_SUMMARY);
    for (uint32_t i = 0; (term = lesson_annotation(text, ANNOTATION_TERM, STEP_WORK, 0, i)); i++)
        visit_label(visitor, term->text, CORPUS_KEYWORD);

    const struct search_terms *terms = search_terms_get();
    for (uint32_t i = 0; i < terms->count; i++) {
        const struct search_entry *entry = &terms->entries[i];
        if (!search_terms_names_lesson(entry->lesson, lesson->id))
            continue;
        if (!entry->table[0])
            visit_search_words(visitor, entry);
        /* A term has its names of both languages in one list. */
        if (visitor->language == LANGUAGE_EN) {
            visit_term_synonyms(visitor, entry->terms, CORPUS_KEYWORD);
            visit_term_synonyms(visitor, entry->related, CORPUS_SUMMARY);
        }
    }
}

void corpus_visit_lesson_prose(const struct corpus_visitor *visitor, const struct lesson *lesson)
{
    const struct lesson_text *text = &lesson->text[visitor->language];
    const struct search_terms *terms = search_terms_get();
    for (uint32_t i = 0; i < terms->count; i++)
        if (terms->entries[i].table[0] &&
            search_terms_names_lesson(terms->entries[i].lesson, lesson->id))
            visit_search_words(visitor, &terms->entries[i]);

    for (uint32_t i = 0; i < text->annotation_count; i++) {
        visit_label(visitor, text->annotations[i].text, CORPUS_PROSE);
        visit_label(visitor, text->annotations[i].detail, CORPUS_PROSE);
    }
    for (uint32_t i = 0; i < text->question_count; i++)
        visit_label(visitor, text->questions[i].words, CORPUS_PROSE);
    for (unsigned step = 0; step < STEP_COUNT; step++)
        for (uint32_t i = 0; i < text->block_count[step]; i++) {
            const struct block *block = &text->blocks[step][i];
            bool is_prose = block->kind == BLOCK_PARAGRAPH || block->kind == BLOCK_ITEM;
            if (is_prose || block->kind == BLOCK_CODE || block->kind == BLOCK_HINT)
                visit_label(visitor, block->words, CORPUS_PROSE);
        }
}

void corpus_visit_answer(const struct corpus_visitor *visitor, const struct tradeoffs *table)
{
    enum language language = visitor->language;
    visit_label(visitor, table->question.in[language], CORPUS_TITLE);
    /* Which of several recommendations holds is known only after the runs. */
    for (int i = 0; i < table->recommendation_count; i++)
        visitor->visit(visitor->user, table->recommendations[i].text.in[language],
                       CORPUS_SUMMARY / (float)table->recommendation_count,
                       table->recommendation_count == 1);
    for (int i = 0; i < table->sentence_count; i++)
        visitor->visit(visitor->user, table->answers[i].text.in[language], CORPUS_SUMMARY,
                       !table->answers[i].condition_count);
    visit_sentences(visitor, table->warning.in[language], CORPUS_PROSE);
    for (int i = 0; i < table->option_count; i++) {
        visit_label(visitor, table->options[i].label.in[language], CORPUS_SUMMARY);
        visit_label(visitor, table->options[i].use_case.in[language], CORPUS_PROSE);
        /* The later steps mostly verify the first, and would drown the answer's own words. */
        if (language == LANGUAGE_EN && table->options[i].advice.count)
            visit_label(visitor, table->options[i].advice.steps[0].code[language], CORPUS_PROSE);
    }
    for (int i = 0; i < table->column_count; i++)
        visit_label(visitor, table->columns[i].measure.label.in[language], CORPUS_SUMMARY);
}

static void visit_experiment_words(const struct corpus_visitor *visitor,
                                   const struct experiment *experiment, const char *question)
{
    const struct search_terms *terms = search_terms_get();
    for (uint32_t i = 0; i < terms->count; i++) {
        const struct search_entry *entry = &terms->entries[i];
        if (strcmp(entry->experiment, experiment->name) == 0 &&
            strcmp(entry->question, question) == 0)
            visit_search_words(visitor, entry);
    }
}

void corpus_visit_answer_notes(const struct corpus_visitor *visitor,
                               const struct experiment *experiment, int question)
{
    const struct tradeoffs *table = questions_get_table(experiment, question);
    for (int i = 0; i < table->caution_count; i++)
        visit_sentences(visitor, table->cautions[i].in[visitor->language], CORPUS_PROSE);
    for (int i = 0; i < table->caveat_count; i++)
        visit_sentences(visitor, table->caveats[i].in[visitor->language], CORPUS_PROSE);
    visit_experiment_words(visitor, experiment, questions_get_name(experiment, question));
}

static void visit_setting(const struct corpus_visitor *visitor,
                          const struct experiment_control *control, uint32_t values)
{
    visit_label(visitor, control->label.in[visitor->language], CORPUS_PROSE);
    for (int i = 0; i < control->value_count; i++)
        if (bitset_contains(values, i))
            visit_label(visitor, control->values[i].label.in[visitor->language], CORPUS_PROSE);
}

static void visit_caption(const struct corpus_visitor *visitor, const struct experiment_text *text)
{
    visit_label(visitor, text->headline.in[visitor->language], CORPUS_PROSE);
    visit_label(visitor, text->detail.in[visitor->language], CORPUS_PROSE);
}

void corpus_visit_experiment(const struct corpus_visitor *visitor,
                             const struct experiment *experiment)
{
    visit_label(visitor, experiment->title.in[visitor->language], CORPUS_TITLE);
    visit_experiment_words(visitor, experiment, "");
    for (int i = 0; i < experiment->control_count; i++)
        visit_setting(visitor, &experiment->controls[i], UINT32_MAX);
    for (int i = 0; i < experiment->action_count; i++)
        visit_label(visitor, experiment->actions[i].label.in[visitor->language], CORPUS_PROSE);

    for (int i = 0; i < experiment->headline_count; i++)
        visit_caption(visitor, &experiment->headlines[i].text);
    for (int i = 0; i < experiment->tour_count; i++)
        for (int k = 0; k < experiment->tours[i].stop_count; k++)
            visit_caption(visitor, &experiment->tours[i].stops[k].text);
}

void corpus_visit_scene(const struct corpus_visitor *visitor, const struct experiment *experiment,
                        const struct experiment_scene *scene)
{
    visit_label(visitor, scene->button.in[visitor->language], CORPUS_TITLE);
    visit_setting(visitor, &experiment->controls[scene->tab], scene->values);
    for (int i = 0; i < experiment->headline_count; i++) {
        const struct experiment_headline *headline = &experiment->headlines[i];
        /* A headline that does not depend on the scene's setting says nothing about the scene. */
        if ((headline->when.tabs || headline->when.values[scene->tab]) &&
            plan_meets_filter(experiment, &scene->plan, scene->tab, &headline->when))
            visit_caption(visitor, &headline->text);
    }
}
