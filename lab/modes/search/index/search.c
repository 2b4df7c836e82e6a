/* Finds and ranks lessons, experiments, systems, help pages and error messages. */
#include "lab/modes/search/index/search.h"

#include <stdio.h>
#include <string.h>

#include "lab/course/path/home.h"
#include "lab/course/path/path.h"
#include "lab/course/path/world_titles.h"
#include "lab/base/errors.h"
#include "lab/base/paths/content_paths.h"
#include "lab/cli/manual.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/modes/search/index/drills.h"
#include "lab/modes/search/index/error_text.h"
#include "lab/modes/search/index/excerpt.h"
#include "lab/modes/search/index/identifiers.h"
#include "lab/modes/search/index/match.h"
#include "lab/course/faq/faq.h"
#include "lab/modes/search/index/settings.h"
#include "lab/modes/search/index/symptom_rows.h"
#include "lab/modes/search/index/symptoms.h"
#include "lab/modes/search/index/terms.h"
#include "lab/session/language/commands.h"

#define MAX_PHRASES  24
#define PHRASE_WORDS 3      /* A query with more words is a sentence. */
#define SCORE_NAME   100    /* For a page that has the query in its name. */
#define SCORE_UNIT   100    /* A BM25 score of 1. */
#define SCORE_LISTED 100000 /* For the lessons and pages of a shared term. */
#define WEAK_SHARE   0.4    /* A result below this share of the best score is not shown. */

static const struct words system_tag = {{"system", "시스템"}}, command_tag = {{"command", "명령"}},
                          subcommand_tag = {{"subcommand", "하위 명령"}},
                          kind_tag = {{"component", "구성 요소"}},
                          setting_tag = {{"setting", "설정"}}, metric_tag = {{"metric", "지표"}},
                          report_tag = {{"report", "리포트"}}, error_tag = {{"error", "오류"}};

struct phrases {
    char buffer[FIELD_BYTES];
    const char *at[MAX_PHRASES];
    unsigned count;
};

struct query {
    bool names_further_question; /* Its answer precedes the lessons that a bare term lists. */
    struct found *found;
    enum language language;
    const struct search_entry *topic; /* May be NULL. */
    char topic_lessons[FIELD_BYTES];
    struct ranking ranking;
    struct phrases phrases; /* The topic's names, or else the query's words. */
    bool is_question;       /* A single term asks nothing, so any mention of it is a result. */
    bool is_unknown_error;  /* It is an error message that no symptom matches. */
    bool needs_all;         /* The phrases are words, and a result must contain each of them. */
};

static void split(struct phrases *phrases, const char *list, const char *separators)
{
    char *rest;
    snprintf(phrases->buffer, sizeof phrases->buffer, "%s", list);
    phrases->count = 0;
    for (char *at = strtok_r(phrases->buffer, separators, &rest);
         at && phrases->count < MAX_PHRASES; at = strtok_r(NULL, separators, &rest))
        phrases->at[phrases->count++] = at;
}

/* Stop words are left out, so that "how to run a load test" finds the page on load tests. */
static void split_into_words(struct phrases *phrases, const char *query)
{
    struct token_set tokens;
    unsigned kept = 0;
    split(phrases, query, " ,?!()");
    for (unsigned i = 0; i < phrases->count; i++) {
        tokens_collect(&tokens, phrases->at[i], strlen(phrases->at[i]));
        if (tokens.count)
            phrases->at[kept++] = phrases->at[i];
    }
    phrases->count = kept;
}

static const char *get_topic_note(const struct search_entry *topic, enum language language)
{
    if (!topic || !topic->words.in[language][0])
        return NULL;
    return topic->words.in[language];
}

/* The lessons that teach the topic precede those that are related to it. */
static void list_topic_lessons(struct text *to, const struct search_entry *topic)
{
    const struct search_terms *terms = search_terms_get();
    for (uint32_t i = 0; i < terms->count; i++)
        if (search_terms_list_has(terms->entries[i].terms, topic))
            text_printf(to, "%s ", terms->entries[i].lesson);
    for (uint32_t i = 0; i < terms->count; i++)
        if (search_terms_list_has(terms->entries[i].related, topic))
            text_printf(to, "%s ", terms->entries[i].lesson);
}

/* Prefers a topic that is named exactly.  Otherwise the longest name in the query decides, so that
 * "MongoDB replication" is not taken for a question about Redis. */
static const struct search_entry *find_topic(const char *query, bool *exact)
{
    const struct search_entry *best = NULL;
    size_t best_rank = 0;
    const struct search_terms *shared = search_terms_get_shared();
    const struct search_entry *topics = shared->entries;
    *exact = false;
    for (uint32_t i = 0; i < shared->count; i++) {
        struct phrases names;
        split(&names, topics[i].term, "|");
        for (unsigned n = 0; n < names.count; n++) {
            if ((*exact = match_whole(names.at[n], query)))
                return &topics[i];
            size_t rank =
                strlen(names.at[n]) + (get_topic_note(&topics[i], LANGUAGE_EN) ? FIELD_BYTES : 0);
            if (rank > best_rank && match_count(query, names.at[n])) {
                best = &topics[i];
                best_rank = rank;
            }
        }
    }
    return best;
}

/* A topic that is only a part of the query counts for little: "page cache" is not "cache". */
static unsigned listed_score(const struct query *query, const char *list, const char *name)
{
    struct phrases names;
    bool is_subject =
        !query->needs_all || (query->found->note && query->phrases.count <= PHRASE_WORDS);
    split(&names, list, " ");
    for (unsigned i = 0; i < names.count; i++)
        if (strcmp(names.at[i], name) == 0)
            return (is_subject ? SCORE_LISTED : 1) * (MAX_PHRASES - i);
    return 0;
}

/* Returns 0 if the text does not match.  What the user typed counts more than its synonyms. */
static unsigned text_score(const struct query *query, const char *text)
{
    unsigned typed = 4 * match_count(text, query->found->query), others = 0;
    for (unsigned i = 0; i < query->phrases.count; i++) {
        unsigned count = match_count(text, query->phrases.at[i]);
        if (!count && query->needs_all)
            return typed;
        others += count;
    }
    return typed + (query->needs_all && others ? 1 : others);
}

static void append_both_languages(struct text *to, const struct words *words)
{
    text_printf(to, "%s\n%s\n", words->in[LANGUAGE_EN], words->in[LANGUAGE_KO]);
}

static struct found_row make_row(const struct search_candidate *target)
{
    if (target->experiment == SEARCH_ABSENT)
        return (struct found_row){.kind = FOUND_LESSON, .lesson = target->lesson};
    if (target->question == SEARCH_ABSENT)
        return (struct found_row){.kind = FOUND_EXPERIMENT, .experiment = target->experiment};
    return (struct found_row){
        .kind = FOUND_ANSWER, .experiment = target->experiment, .question = (int)target->question};
}

/* Several documents may open the same content, which is listed once, at the rank of the first. */
static void add_course_row(struct found *found, struct model *model, struct found_row row)
{
    const enum language language = model->language;
    struct found_row *listed = found_find_row(found, &row);
    if (listed && !listed->entry && !listed->scene_number)
        listed->entry = row.entry;
    if (listed)
        return;

    row.tag = found_get_tag(&row);
    if (row.kind == FOUND_LESSON) {
        found_add_row(found, row, home_of(model)->lessons[row.lesson]->text[language].title, NULL);
        return;
    }

    if (row.kind == FOUND_BELIEF) {
        const struct common_belief *belief = &search_index_get(model)->beliefs.items[row.belief];
        excerpt_append_verdict(&TEXT(row.words), belief, language);
        found_add_row(found, row, belief->claim.in[language], NULL);
        return;
    }

    const struct experiment *experiment = home_get_experiments(model)->items[row.experiment];
    char title[sizeof row.name];
    struct text to = TEXT_CLEARED(title);
    if (row.kind == FOUND_ANSWER)
        text_add(&to, questions_get_table(experiment, row.question)->question.in[language]);
    else
        text_add(&to, experiment->title.in[language]);
    if (row.scene_number)
        text_printf(&to, ": %s", experiment->scenes[row.scene_number - 1].button.in[language]);
    found_add_row(found, row, title, NULL);
}

/* A bare term leads to the lessons that list it in `terms` or `related`. */
static void search_listed_lessons(const struct query *query, struct model *model)
{
    const char *list = query->topic_lessons;
    for (char name[SEARCH_NAME_BYTES]; text_list_next(&list, name, sizeof name);) {
        struct found_row row = {.kind = FOUND_LESSON,
                                .score = listed_score(query, query->topic_lessons, name),
                                .is_subject = true,
                                .is_related = query->found->note != NULL};
        for (; row.score >= SCORE_LISTED && row.lesson < home_of(model)->lesson_count;
             row.lesson++) {
            const struct lesson *lesson = home_of(model)->lessons[row.lesson];
            if (lesson->whole && search_terms_names_lesson(name, lesson->id))
                add_course_row(query->found, model, row);
        }
    }
}

static void search_ranked_documents(const struct query *query, struct model *model)
{
    const struct ranking *ranking = &query->ranking;
    const struct ranked_document *best = ranking->items;
    const struct faq_entry *answer = ranking->candidates.items[0].entry;

    for (const struct ranked_document *ranked = best; ranked < best + ranking->count; ranked++) {
        const struct search_document *document = ranked->document;
        const bool is_answer = answer && document->target.entry == answer;
        struct found_row row = make_row(&document->target);
        if (document->belief_number)
            row = (struct found_row){FOUND_BELIEF, .belief = (uint32_t)document->belief_number - 1};

        /* The best lesson's experiments are always worth showing. */
        if (ranked->score < WEAK_SHARE * best->score &&
            !(row.kind == FOUND_EXPERIMENT && document->lessons & best->document->lessons))
            continue;

        row.score = (unsigned)(SCORE_UNIT * ranked->score);
        row.scene_number = document->scene_number;
        row.is_subject = ranking->is_answered && (is_answer || ranked->lesson == best->lesson);
        row.is_related = query->found->note || (query->is_question && !row.is_subject);
        if (is_answer && query->is_question && !row.is_related)
            row.entry = answer;
        add_course_row(query->found, model, row);
    }
}

/* The name of a setting consists of common words, which rank the text that has it far too low. */
static void search_identifier(const struct query *query, struct model *model)
{
    char name[FIELD_BYTES];
    struct found *found = query->found;
    if (!identifier_find(&TEXT_CLEARED(name), found->query))
        return;

    for (uint32_t i = 0; i < query->ranking.count; i++) {
        const struct search_document *document = query->ranking.items[i].document;
        const struct faq_entry *entry = document->target.entry;
        if (i == 0 && entry && identifier_is_in_entry(name, entry))
            return;

        struct found_row row = make_row(&document->target);
        if (entry || document->belief_number || row.kind == FOUND_EXPERIMENT ||
            !identifier_find_passage(&row, model, name))
            continue;

        row.score = found->rows[0].score + 1;
        row.is_subject = true;
        found->has_literal_match = true;
        found_remove_row(found, found_find_row(found, &row));
        add_course_row(found, model, row);
        return;
    }
}

/* A drill comes first if the query asks for its job. Otherwise it follows the best explanations. */
static void search_drills(const struct model *model, struct found *found)
{
    const struct home_drills *drills = home_get_drills(model);
    unsigned third_score = found->rows[2].score;
    struct cue_text text;
    cues_read_question(&text, found->query);

    for (uint32_t i = 0; i < drills->count && !found->note; i++) {
        enum drill_match match = search_match_drill(&drills->items[i], &text);
        struct found_row row = {FOUND_DRILL, third_score, .drill = i,
                                .tag = &found_tags[FOUND_DRILL]};
        if (match == DRILL_MATCH_JOB) {
            if (!found->is_answered)
                found_mark_rows_related(found);
            row.score = FOUND_SCORE_FIRST;
            found->has_literal_match = true;
        }
        if (match != DRILL_MATCH_NONE)
            found_add_row(found, row, drills->items[i].title[model->language],
                          drills->items[i].goal[model->language]);
    }
}

/* One shared word is a coincidence, and so are two words of a long title. */
static bool query_has_title(const char *typed, const char *title)
{
    struct phrases words;
    unsigned shared_count = 0;
    split_into_words(&words, title);
    for (unsigned i = 0; i < words.count; i++)
        shared_count += match_count(typed, words.at[i]) > 0;
    return shared_count >= 2 && 2 * shared_count > words.count;
}

static bool query_has_file_name(const char *typed, const char *file)
{
    char stem[SEARCH_NAME_BYTES];
    text_add_bytes(&TEXT_CLEARED(stem), file, strcspn(file, "."));
    return strchr(stem, '-') && match_count(typed, stem);
}

/* A system that the query names follows the best results. It precedes them if they are only
 * related, unless the query is a long question that mentions the system in passing. */
static void search_systems(const struct query *query)
{
    struct found *found = query->found;
    unsigned named_score = FOUND_SCORE_FIRST;
    if (found->is_answered || found->has_literal_match || !query->is_question ||
        query->phrases.count > 2 * PHRASE_WORDS)
        named_score = found->rows[2].score;

    uint32_t count;
    struct content *places = content_paths_list(SHELF_WORLDS, &count);
    for (uint32_t i = 0; i < count; i++) {
        char titles[LANGUAGES][WORLD_TITLE_BYTES], names[512] = "";
        const char *file = strrchr(places[i].path, '/') + 1;
        struct text text = TEXT(names);
        world_read_titles(titles, places[i].path);
        text_printf(&text, "%s\n%s\n%s\n", file, titles[LANGUAGE_EN], titles[LANGUAGE_KO]);
        append_both_languages(&text, &system_tag);

        struct found_row row = {FOUND_SYSTEM, text_score(query, names), .tag = &system_tag};
        row.is_subject = !found->note && (query_has_file_name(found->query, file) ||
                                          query_has_title(found->query, titles[LANGUAGE_EN]) ||
                                          query_has_title(found->query, titles[LANGUAGE_KO]));
        if (row.is_subject)
            row.score = named_score;
        if (row.is_subject || row.score)
            found_add_row(found, row, titles[query->language], file);
    }
    content_paths_free(places, count);
}

static void search_page(const struct query *query, const struct words *tag, const char *name,
                        const char *en, const char *ko)
{
    char both[2048];
    snprintf(both, sizeof both, "%s\n%s\n%s", name, en, ko);
    unsigned literal = text_score(query, both);
    query->found->has_literal_match |= literal > 0;
    unsigned score = literal + (text_score(query, name) ? SCORE_NAME : 0) +
                     (match_whole(name, query->found->query) ? SCORE_LISTED * 2 * MAX_PHRASES : 0) +
                     (query->topic ? listed_score(query, query->topic->pages, name) : 0);
    if (score)
        found_add_row(query->found,
                      (struct found_row){.kind = FOUND_HELP,
                                         .score = score,
                                         .tag = tag,
                                         .subcommand = tag == &subcommand_tag,
                                         .setting = tag == &setting_tag},
                      name, tr(query->language, en, ko));
}

static void search_report(void *user, const char *name, const char *help)
{
    search_page(user, &report_tag, name, help, help);
}

static void search_reference(struct query *query)
{
    for (const struct manual_row *row = manual; row->type != MANUAL_END; row++)
        if (row->type == MANUAL_COMMAND && manual_offers(row)) /* Its first note follows it. */
            search_page(query, &subcommand_tag, row->name, row[1].en, row[1].ko);
    for (const struct verb *verb = verbs; verb->name; verb++)
        search_page(query, &command_tag, verb->name, verb->en, verb->ko);
    for (const struct lab_command *row = lab_commands; row->name; row++)
        if (!(row->flags & COMMAND_LESSON) && lab_command_is_supported(row))
            search_page(query, &command_tag, row->name, row->en, row->ko);
    for (const struct command_words *row = command_words; row->command; row++)
        row->visit(query->language, search_report, query);
    for (unsigned k = 1; k < KIND_COUNT; k++) {
        const struct kind *kind = catalog[k];
        search_page(query, &kind_tag, kind->name, kind->en, kind->ko);
        for (unsigned i = 0; i < kind->parameter_count; i++)
            search_page(query, &setting_tag, kind->parameters[i].name, kind->parameters[i].en,
                        kind->parameters[i].ko);
        for (unsigned i = 0; i < kind_metric_count(kind); i++)
            search_page(query, &metric_tag, kind->metrics[i].name, kind->metrics[i].en,
                        kind->metrics[i].ko);
    }
}

/* People quote an error message, so synonyms do not apply. */
static void search_errors(const struct query *query, const struct error_code *const *codes)
{
    for (; *codes; codes++) {
        char words[512];
        struct error error;
        error_set(&error, *codes, 0, "...", "...", "...", "...");
        error_add(&TEXT(words), &error, query->language);
        if (!match_count(words, query->found->query))
            continue;
        query->found->has_literal_match = true;
        found_add_row(query->found, (struct found_row){.kind = FOUND_ERROR, .tag = &error_tag}, "",
                      words);
    }
}

/* No lesson teaches the subject of such a question, so its lesson has at most a footnote on it. */
static bool has_further_tour(const struct model *model, const struct search_candidate *target)
{
    if (target->question == SEARCH_ABSENT)
        return false;
    uint32_t step = path_find_question(
        model, home_get_experiments(model)->items[target->experiment], (int)target->question);
    return path_get_kind(step) == PATH_QUESTION && path_get_item(model, step)->tour;
}

static bool names_experiment_of_answer(const struct model *model, const struct ranking *ranking)
{
    const struct faq_entry *answer = ranking->candidates.items[0].entry;
    if (!answer || !answer->experiment[0] || !ranking->is_answered)
        return false;

    const struct search_candidate *best = &ranking->items[0].document->target;
    return best->question == SEARCH_ABSENT && !ranking->items[0].document->belief_number &&
           (int)best->experiment == home_find_experiment(model, answer->experiment);
}

static struct query *rank_query(struct model *model, const char *typed)
{
    static struct query query; /* It is too large for the page's stack. */
    char expanded[2 * FIELD_BYTES];
    bool exact;
    memset(&query, 0, sizeof query);
    query.language = model->language;
    query.topic = find_topic(typed, &exact);
    if (query.topic)
        list_topic_lessons(&TEXT(query.topic_lessons), query.topic);
    query.needs_all = !exact;
    /* The names of a missing topic are different products, not synonyms. */
    bool has_synonyms = exact && !get_topic_note(query.topic, LANGUAGE_EN);
    if (has_synonyms)
        split(&query.phrases, query.topic->term, "|");
    if (!exact)
        split_into_words(&query.phrases, typed);
    query.is_question = !exact && strpbrk(typed + strspn(typed, " "), " ?");
    /* The first name of a topic is the one that the lessons use. */
    text_printf(&TEXT(expanded), "%s, %s", typed, has_synonyms ? query.phrases.at[0] : "");
    ranking_compute(&query.ranking, model, expanded,
                    get_topic_note(query.topic, LANGUAGE_EN) != NULL);

    struct search_candidates *candidates = &query.ranking.candidates;
    query.names_further_question =
        (has_synonyms || names_experiment_of_answer(model, &query.ranking)) && candidates->count &&
        has_further_tour(model, candidates->items);
    candidates->is_technical |= query.topic != NULL;
    return &query;
}

/* A message shares words such as "connection" and "memory" with lessons that do not explain it. */
static void distrust_error_words(struct query *query, const char *typed, struct symptom_match known)
{
    struct search_candidates *candidates = &query->ranking.candidates;
    const struct faq_entry *best = candidates->items[0].entry;
    const enum error_likelihood likelihood = error_text_classify(typed);
    if (likelihood == ERROR_CERTAIN) {
        candidates->is_clear &= known.score && best && strcmp(best->id, known.entry->faq) == 0;
        query->is_unknown_error = !known.score;
    }
    if (likelihood != ERROR_UNLIKELY && query->needs_all)
        query->ranking.is_answered = candidates->is_clear;
}

/* The words of a quoted error would outweigh the question around it, so that is ranked alone
 * if it has a clear answer, or if it has any answer and ends before the error. */
static struct query *rank_question(struct model *model, const char *typed)
{
    const struct symptom_match error = symptoms_match_any(typed);
    if (symptoms_is_only_mentioned(error, typed)) {
        char rest[FIELD_BYTES];
        const char *question_end = memchr(typed, '?', (size_t)(error.start - typed));
        if (question_end)
            text_add_bytes(&TEXT_CLEARED(rest), typed, (size_t)(question_end + 1 - typed));
        else
            text_printf(&TEXT_CLEARED(rest), "%.*s %s", (int)(error.start - typed), typed,
                        error.end);

        struct query *query = rank_query(model, rest);
        const struct ranking *ranking = &query->ranking;
        if (ranking->candidates.is_clear || (ranking->is_answered && question_end))
            return query;
    }

    struct query *query = rank_query(model, typed);
    distrust_error_words(query, typed, error);
    return query;
}

const struct ranking *search_rank(struct model *model, const char *question)
{
    return &rank_question(model, question)->ranking;
}

struct search_candidates search_find_candidates(struct model *model, const char *question)
{
    const struct ranking *ranking = search_rank(model, question);
    struct search_candidates candidates = ranking->candidates;
    if (ranking->nothing_fits)
        candidates.count = 0;
    return candidates;
}

static struct query *search_course(struct model *model, const char *typed, struct found *found)
{
    struct query *query = rank_question(model, typed);
    query->found = found;
    memset(found, 0, sizeof *found);
    text_add(&TEXT(found->query), typed + strspn(typed, " "));
    found->note = get_topic_note(query->topic, model->language);
    found->is_answered = query->ranking.is_answered;

    if (query->names_further_question) {
        struct found_row answer = make_row(query->ranking.candidates.items);
        answer.score = 2 * MAX_PHRASES * SCORE_LISTED;
        add_course_row(found, model, answer);
    }
    search_listed_lessons(query, model);
    search_ranked_documents(query, model);

    if (query->is_unknown_error) {
        found->is_unknown_error = true;
        found->note = tr(model->language,
                         "No lesson explains this error. Any results below only share its words.",
                         "이 에러를 설명하는 강의는 없습니다. 아래 결과는 단어만 겹칩니다.");
        found_mark_rows_related(found);
    } else if (query->needs_all && !found->note && query->phrases.count <= PHRASE_WORDS) {
        search_identifier(query, model);
    }
    return query;
}

static void note_missing_answer(const struct query *query, struct found *found)
{
    if (!found->note && query->is_question && !found->has_literal_match && !found->is_answered)
        found->note =
            tr(query->language, "No lesson clearly answers this. These results come closest.",
               "이 질문에 꼭 맞는 강의를 찾지 못했습니다. 아래는 가장 가까운 결과입니다.");
}

/* A bare term is searched with its synonyms, which must not lead past its answer to a note. */
static void add_excerpts(const struct model *model, const struct query *query)
{
    static struct ranking no_words;
    for (uint32_t i = 0; i < query->found->count; i++) {
        struct found_row *row = &query->found->rows[i];
        const struct ranking *ranking = &query->ranking;
        if (row->passage_number) /* An error or a name has chosen it. */
            continue;
        if (row->kind == FOUND_ANSWER && query->names_further_question)
            ranking = &no_words;

        /* A bare term asks for the whole lesson, of which the entry is only a sample. */
        const struct faq_entry *previewed = excerpt_fill_row(row, model, ranking);
        if (query->is_question && !query->found->note)
            row->entry = previewed;
        settings_match_row(row, model, &query->ranking);
    }
}

bool search(struct model *model, const char *typed, struct found *found)
{
    struct field line;
    error_text_extract_query(&line, typed);

    struct query *query = search_course(model, line.text, found);
    search_drills(model, found);
    symptom_rows_add(found, model, &query->ranking);
    add_excerpts(model, query);
    search_systems(query);
    search_reference(query);
    if (query->needs_all) {
        search_errors(query, sim_errors);
        search_errors(query, lab_errors);
    }
    note_missing_answer(query, found);
    return found->count > 0 || found->is_unknown_error;
}

void search_list_answers(struct model *model, struct found *found)
{
    static struct query query;
    const struct home_experiments *experiments = home_get_experiments(model);
    query.found = found;
    memset(found, 0, sizeof *found);
    for (uint32_t i = 0; i < experiments->searchable_count; i++)
        for (int k = 0; k < questions_count(experiments->items[i]); k++)
            if (!home_is_question_copy(model, i, k))
                add_course_row(
                    found, model,
                    (struct found_row){.kind = FOUND_ANSWER, .experiment = i, .question = k});
    add_excerpts(model, &query);
}
