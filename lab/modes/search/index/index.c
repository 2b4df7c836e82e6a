/* Lists the documents, and adds their texts to the two indexes. See index.h. */
#include "lab/modes/search/index/index.h"

#include <stdlib.h>
#include <string.h>

#include "lab/base/files/grow.h"
#include "lab/course/experiment/topics.h"
#include "lab/course/path/home.h"
#include "lab/course/path/home_experiments.h"
#include "lab/course/path/home_faq.h"
#include "lab/modes/search/index/corpus.h"
#include "lab/base/paths/address.h"

static_assert(HOME_LESSONS <= 64, "a set of lessons fits into 64 bits");
static_assert(HOME_LESSONS + EXPERIMENTS_BUILT_IN_MAX <= BM25_DOCUMENTS, "all subjects fit");

struct index_writer {
    const struct thesaurus *thesaurus;
    struct bm25_index *index;
    uint32_t document;
    float weight;
    struct search_index
        *keyword_owner; /* If it is set, each keyword becomes one of its wordings. */
};

static struct search_index *index_get_state(const struct model *model)
{
    static const struct state_type type = {sizeof(struct search_index)};
    return model_state(model, &type);
}

void search_index_release(struct model *model)
{
    struct search_index *index = index_get_state(model);
    thesaurus_release(&index->thesaurus);
    beliefs_release(&index->beliefs);
    bm25_release(&index->texts);
    bm25_release(&index->subjects);
    free(index->wordings);
    free(index->meanings);
    memset(index, 0, sizeof *index);
}

uint32_t search_index_get_subject(const struct search_document *document, uint32_t lesson)
{
    if (document->lessons)
        return lesson;
    return HOME_LESSONS + document->target.experiment;
}

/* --- The documents ---------------------------------------------------------------------------- */

/* An experiment is on the subject of the lessons that use it, or else of those of its topic. */
static uint64_t index_find_lessons(const struct home *home, const struct experiment *experiment)
{
    uint32_t topic = SEARCH_ABSENT;
    for (uint32_t i = 0; home->topics && i < home->topics->entry_count; i++)
        if (topic == SEARCH_ABSENT && home->topics->entries[i].kind <= TOPIC_TOUR &&
            strcmp(home->topics->entries[i].name, experiment->name) == 0)
            topic = home->topics->entries[i].topic;

    uint64_t users = 0, in_topic = 0;
    for (uint32_t i = 0; i < home->lesson_count; i++) {
        users |= (uint64_t)experiment_is_named_by_lesson(experiment, home->lessons[i]) << i;
        in_topic |= (uint64_t)(home->topic[i] == topic) << i;
    }
    return users ? users : in_topic;
}

/* Several experiments may include an entry's table, but search lists it only once. */
static void index_locate_table(struct search_candidate *target, const struct model *model)
{
    const struct home_experiments *experiments = home_get_experiments(model);
    const int owner_index = home_find_experiment(model, target->entry->table_experiment);
    if (owner_index == EXPERIMENT_NONE)
        return;

    const struct experiment *owner = experiments->items[owner_index];
    const int question = questions_parse_name(owner, target->entry->table, &(struct error){0});
    for (uint32_t i = 0; question != EXPERIMENT_NONE && i < experiments->searchable_count; i++)
        for (int k = 0; k < questions_count(experiments->items[i]); k++)
            if (topics_is_same_question(owner, question, experiments->items[i], k) &&
                !home_is_question_copy(model, i, k)) {
                target->experiment = i;
                target->question = (uint32_t)k;
            }
}

static void index_append(struct search_index *index, struct search_document document)
{
    if (index->count < BM25_DOCUMENTS)
        index->documents[index->count++] = document;
}

/* Lists a lesson or an experiment, and then its entries. */
static void index_list_content(struct search_index *index, const struct model *model,
                               struct search_document content, const char *name)
{
    const struct faq *faq = home_get_faq(model);
    content.is_question &= !faq_find_default(faq, name, NULL);
    index_append(index, content);

    for (uint32_t i = 0; i < faq->count; i++) {
        if (strcmp(faq_get_owner(&faq->entries[i]), name) != 0)
            continue;
        struct search_document document = content;
        document.is_question = true;
        document.target.entry = &faq->entries[i];
        index_locate_table(&document.target, model);
        index_append(index, document);
    }
}

/* Returns the first entry that has this answer as its table, or else SEARCH_ABSENT. */
static uint32_t index_find_entry_of(const struct search_index *index,
                                    struct search_candidate answer)
{
    for (uint32_t i = 0; i < index->count; i++)
        if (index->documents[i].target.experiment == answer.experiment &&
            index->documents[i].target.question == answer.question)
            return i;
    return SEARCH_ABSENT;
}

static void index_list_parts(struct search_index *index, const struct model *model,
                             struct search_document whole)
{
    const uint32_t number = whole.target.experiment;
    const struct experiment *experiment = home_get_experiments(model)->items[number];

    for (int i = 0; i < questions_count(experiment); i++) {
        struct search_document answer = whole;
        answer.target.question = (uint32_t)i;
        const uint32_t entry = index_find_entry_of(index, answer.target);
        answer.is_question = entry == SEARCH_ABSENT;
        if (!answer.is_question)
            answer.owner = entry;
        if (!home_is_question_copy(model, number, i))
            index_append(index, answer);
    }

    for (int i = 1; i <= experiment->scene_count; i++)
        index_append(index, (struct search_document){whole.target, whole.lessons, whole.owner,
                                                     .scene_number = i});
}

/* A list with an error is empty, and its own screen says why. */
static void index_list_beliefs(struct search_index *index, const struct model *model,
                               const struct search_document *experiments)
{
    char ignored[LINE_BYTES];
    beliefs_read(&index->beliefs, model->language, &TEXT_CLEARED(ignored));

    for (int i = 0; i < index->beliefs.count; i++) {
        struct address address;
        address_read(index->beliefs.items[i].run, &address);
        address.explore[strcspn(address.explore, ",")] = 0;

        const int found = home_find_experiment(model, address.explore);
        if (found != EXPERIMENT_NONE)
            index_append(index, (struct search_document){
                                    experiments[found].target, experiments[found].lessons,
                                    experiments[found].owner, .belief_number = i + 1});
    }
}

static void index_list_documents(struct search_index *index, struct model *model)
{
    const struct home *home = home_of(model);
    const struct home_experiments *experiments = home_get_experiments(model);
    struct search_document wholes[EXPERIMENTS_BUILT_IN_MAX];

    for (uint32_t i = 0; i < home->lesson_count; i++) {
        const struct search_document lesson = {.target = {i, SEARCH_ABSENT, SEARCH_ABSENT, NULL},
                                               .lessons = UINT64_C(1) << i,
                                               .owner = index->count,
                                               .is_question = true};
        if (home_open(model, i))
            index_list_content(index, model, lesson, home->lessons[i]->id);
    }

    const uint32_t count = experiments->searchable_count;
    for (uint32_t i = 0; i < count; i++) {
        const uint64_t lessons = index_find_lessons(home, experiments->items[i]);
        wholes[i] = (struct search_document){.target = {SEARCH_ABSENT, i, SEARCH_ABSENT, NULL},
                                             .lessons = lessons,
                                             .owner = index->count,
                                             .is_question = !lessons};
        index_list_content(index, model, wholes[i], experiments->items[i]->name);
    }
    for (uint32_t i = 0; i < count; i++)
        index_list_parts(index, model, wholes[i]);
    index_list_beliefs(index, model, wholes);
}

/* --- Their texts ------------------------------------------------------------------------------ */

const char *search_get_candidate_question(const struct model *model,
                                          const struct search_candidate *candidate,
                                          enum language language)
{
    if (candidate->entry)
        return candidate->entry->question.in[language];
    if (candidate->experiment == SEARCH_ABSENT) {
        const struct lesson_text *text =
            &home_of(model)->lessons[candidate->lesson]->text[language];
        return text->asks ? text->asks : text->title;
    }

    const struct experiment *experiment = home_get_experiments(model)->items[candidate->experiment];
    if (candidate->question == SEARCH_ABSENT)
        return experiment->title.in[language];
    return questions_get_table(experiment, (int)candidate->question)->question.in[language];
}

static void index_add_wording(struct search_index *index, uint32_t document,
                              const struct meanings *meanings)
{
    index->wordings = array_grow(index->wordings, index->wording_count, &index->wording_capacity,
                                 sizeof *index->wordings);
    index->wordings[index->wording_count++] =
        (struct search_wording){index->meaning_count, meanings->count};
    index->documents[document].wording_count++;

    for (unsigned i = 0; i < meanings->count; i++) {
        index->meanings = array_grow(index->meanings, index->meaning_count,
                                     &index->meaning_capacity, sizeof *index->meanings);
        index->meanings[index->meaning_count++] = meanings->items[i];
    }
}

static void index_add_question(struct search_index *index, const struct model *model,
                               uint32_t number)
{
    struct search_document *document = &index->documents[number];
    document->first_wording = index->wording_count;

    for (enum language language = 0; language < LANGUAGES; language++) {
        const char *question = search_get_candidate_question(model, &document->target, language);
        struct cue_text text;
        struct meanings meanings;
        cues_read_text(&text, question, strlen(question));
        meanings_collect(&meanings, &index->thesaurus, &text);
        index_add_wording(index, number, &meanings);
    }
}

static void index_add_token(void *user, struct token token)
{
    const struct index_writer *writer = user;
    bm25_add_token(writer->index, writer->document, token.hash, writer->weight);
}

static void index_add_text(void *user, const char *text, float weight, bool)
{
    struct index_writer *writer = user;
    writer->weight = weight;
    tokens_visit(text, strlen(text), index_add_token, writer);

    /* Prose is most of the text, and looking up its synonyms would delay the first search. */
    while (weight > CORPUS_PROSE && *(text += strspn(text, ",|\n"))) {
        const size_t length = strcspn(text, ",|\n");
        struct cue_text phrase;
        struct meanings meanings;
        cues_read_text(&phrase, text, length);
        meanings_collect(&meanings, writer->thesaurus, &phrase);
        for (unsigned i = 0; i < meanings.count; i++)
            bm25_add_token(writer->index, writer->document, meanings.items[i].id, weight);
        if (writer->keyword_owner && weight >= CORPUS_KEYWORD)
            index_add_wording(writer->keyword_owner, writer->document, &meanings);
        text += length;
    }
}

static void index_add_document(struct search_index *index, const struct model *model,
                               uint32_t number, enum language language)
{
    const struct search_document *document = &index->documents[number];
    const struct search_candidate *target = &document->target;
    struct index_writer own_writer = {&index->thesaurus, &index->texts, .document = number};
    struct index_writer subject_writer = {&index->thesaurus, &index->subjects,
                                          .document =
                                              search_index_get_subject(document, target->lesson)};
    const struct corpus_visitor own = {index_add_text, &own_writer, language};
    const struct corpus_visitor subject = {index_add_text, &subject_writer, language};

    if (document->belief_number) {
        corpus_visit_belief(&own, &index->beliefs.items[document->belief_number - 1]);
        return;
    }

    if (target->entry) {
        own_writer.keyword_owner = index;
        corpus_visit_entry(&own, target->entry);
        if (!document->lessons)
            corpus_visit_entry(&subject, target->entry);
        return;
    }

    if (target->lesson != SEARCH_ABSENT) {
        const struct lesson *lesson = home_of(model)->lessons[target->lesson];
        corpus_visit_lesson_keywords(&own, lesson);
        corpus_visit_lesson_keywords(&subject, lesson);
        corpus_visit_lesson_prose(&subject, lesson);
        return;
    }

    const struct experiment *experiment = home_get_experiments(model)->items[target->experiment];
    if (target->question != SEARCH_ABSENT) {
        corpus_visit_answer(&own, questions_get_table(experiment, (int)target->question));
        corpus_visit_answer_notes(&own, experiment, (int)target->question);
    } else if (document->scene_number) {
        corpus_visit_scene(&own, experiment, &experiment->scenes[document->scene_number - 1]);
    } else {
        corpus_visit_experiment(&own, experiment);
        if (!document->lessons)
            corpus_visit_experiment(&subject, experiment);
    }
}

const struct search_index *search_index_get(struct model *model)
{
    struct search_index *index = index_get_state(model);
    if (index->count && index->lesson_count == home_of(model)->lesson_count)
        return index;

    search_index_release(model);
    index->lesson_count = home_of(model)->lesson_count;
    thesaurus_read(&index->thesaurus);
    index_list_documents(index, model);

    for (uint32_t i = 0; i < index->count; i++) {
        if (index->documents[i].is_question)
            index_add_question(index, model, i);
        for (enum language language = 0; language < LANGUAGES; language++)
            index_add_document(index, model, i, language);
    }
    bm25_finish(&index->texts);
    bm25_finish(&index->subjects);
    return index;
}
