/* Finds and ranks lessons, experiments, systems, help pages and error messages. */
#include "lab/app/search/search.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/open/home.h"
#include "lab/app/open/home_experiments.h"
#include "lab/app/open/world_titles.h"
#include "lab/base/errors.h"
#include "lab/base/paths/places.h"
#include "lab/cli/manual.h"
#include "lab/course/experiment/tradeoffs.h"
#include "lab/course/lesson/annotations.h"
#include "lab/app/search/match.h"
#include "lab/app/search/relevance.h"
#include "lab/app/search/sentence.h"
#include "lab/session/language/commands.h"

#define MAX_PHRASES  24
#define PHRASE_TERMS 2 /* A query with more terms is a sentence. */
#define HOOK_COLUMNS 60
#define SCORE_TITLE  200
#define SCORE_LISTED 1000 /* For the lessons and pages that topics.def names. */

static const struct topic {
    const char *names, *lessons, *pages;
    struct words note;
} topics[] = {
#define TOPIC(names, lessons, pages)           {names, lessons, pages, {{NULL, NULL}}},
#define MISSING(names, lessons, pages, en, ko) {names, lessons, pages, {{en, ko}}},
#define SHOWN                                  MISSING
#include "lab/app/search/topics.def"
#undef TOPIC
#undef MISSING
#undef SHOWN
};

static const struct words lesson_tag = {{"lesson", "강의"}}, answer_tag = {{"answer", "답변"}},
                          experiment_tag = {{"experiment", "실험"}},
                          system_tag = {{"system", "시스템"}}, command_tag = {{"command", "명령"}},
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
    struct found *found;
    enum language language;
    const struct topic *topic; /* May be NULL. */
    struct terms terms;
    unsigned sentence_scores[HOME_LESSONS];
    struct phrases phrases; /* The topic's names, or else the query's words. */
    bool needs_all;         /* The phrases are words, and a result must contain each of them. */
};

struct found *found_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct found)};
    return model_state(model, &type);
}

static void split(struct phrases *phrases, const char *list, const char *separators)
{
    char *rest;
    snprintf(phrases->buffer, sizeof phrases->buffer, "%s", list);
    phrases->count = 0;
    for (char *at = strtok_r(phrases->buffer, separators, &rest);
         at && phrases->count < MAX_PHRASES; at = strtok_r(NULL, separators, &rest))
        phrases->at[phrases->count++] = at;
}

/* Prefers a topic that is named exactly.  Otherwise the longest name in the query decides, so that
 * "MongoDB replication" is not taken for a question about Redis. */
static const struct topic *find_topic(const char *query, bool *exact)
{
    const struct topic *best = NULL;
    size_t best_rank = 0;
    for (size_t i = 0; i < sizeof topics / sizeof *topics; i++) {
        struct phrases names;
        split(&names, topics[i].names, "|");
        for (unsigned n = 0; n < names.count; n++) {
            if ((*exact = match_whole(names.at[n], query)))
                return &topics[i];
            size_t rank = strlen(names.at[n]) + (topics[i].note.in[0] ? FIELD_BYTES : 0);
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
    split(&names, list, " ");
    for (unsigned i = 0; i < names.count; i++)
        if (strcmp(names.at[i], name) == 0)
            return query->needs_all && !query->found->note ? MAX_PHRASES - i
                                                           : SCORE_LISTED * (MAX_PHRASES - i);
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

static enum found_kind get_sort_group(const struct found_row *row)
{
    return row->kind <= FOUND_EXPERIMENT ? FOUND_LESSON : row->kind;
}

/* Inserts a result at its rank. */
static void add_row(struct found *found, struct found_row row, const char *name, const char *words)
{
    uint32_t at = 0;
    text_add(&TEXT(row.name), name);
    text_add(&TEXT(row.words), words);
    /* A setting that several kinds share is listed once, because its page covers them all. */
    for (uint32_t i = 0; i < found->count && row.kind == FOUND_HELP; i++)
        if (found->rows[i].tag == row.tag && strcmp(found->rows[i].name, name) == 0)
            return;
    while (at < found->count && (get_sort_group(&found->rows[at]) == get_sort_group(&row)
                                     ? found->rows[at].score >= row.score
                                     : found->rows[at].kind < row.kind))
        at++;
    found->more |= found->count == FOUND_MAX;
    if (at == FOUND_MAX)
        return;
    found->count += found->count < FOUND_MAX;
    memmove(&found->rows[at + 1], &found->rows[at], (found->count - 1 - at) * sizeof row);
    found->rows[at] = row;
}

/* Both languages are searched, because Korean readers often type the English term. */
static void search_lesson(const struct query *query, const struct lesson *lesson, uint32_t index)
{
    static char body[1 << 16];
    struct text text = TEXT(body);
    const struct lesson_text *shown = &lesson->text[query->language];
    const char *id = lesson->id + strspn(lesson->id, "0123456789");
    unsigned score =
        query->topic ? listed_score(query, query->topic->lessons, id + (*id == '-')) : 0;
    char words[512];
    text_clear(&text);
    snprintf(words, sizeof words, "%s", shown->asks);
    for (unsigned language = 0; language < LANGUAGES; language++) {
        const struct lesson_text *in = &lesson->text[language];
        const struct annotation *term, *own;
        score += text_score(query, in->title) ? SCORE_TITLE : 0;
        for (uint32_t i = 0; (term = lesson_annotation(in, ANNOTATION_TERM, STEP_WORK, 0, i));
             i++) {
            score += text_score(query, term->text) ? SCORE_SUBJECT : 0;
            own = lesson_annotation(shown, ANNOTATION_TERM, STEP_WORK, 0, i);
            if (own && match_count(term->text, query->found->query))
                snprintf(words, sizeof words, "%s: %s", own->text, own->detail);
            text_printf(&text, "%s\n", term->detail);
        }
        text_printf(&text, "%s\n%s\n", in->title, in->asks);
        for (unsigned step = 0; step < STEP_REVIEW; step++)
            for (const struct block *block = in->blocks[step];
                 block && block < in->blocks[step] + in->block_count[step]; block++)
                if (block->words && block->kind != BLOCK_SOURCE)
                    text_printf(&text, "%s\n", block->words);
    }
    score += query->sentence_scores[index];
    unsigned mentions = text_score(query, body);
    score += mentions < SCORE_SUBJECT ? mentions : SCORE_SUBJECT - 1;
    if (score)
        add_row(query->found,
                (struct found_row){
                    .kind = FOUND_LESSON, .score = score, .lesson = index, .tag = &lesson_tag},
                shown->title, words);
}

static void append_both_languages(struct text *to, const struct words *words)
{
    text_printf(to, "%s\n%s\n", words->in[LANGUAGE_EN], words->in[LANGUAGE_KO]);
}

/* A good answer comes right after the lessons that topics.def lists for the whole query. */
static unsigned rank_relevance(unsigned relevance)
{
    return relevance >= RELEVANCE_STRONG ? SCORE_LISTED - 1 - RELEVANCE_MAX + relevance : relevance;
}

/* An experiment has one answer, which is that of its best question. */
static void search_tradeoffs(const struct query *query, const struct experiment *experiment,
                             uint32_t index)
{
    unsigned best = 0;
    int question = 0;
    for (int i = 0; i < questions_count(experiment); i++) {
        unsigned relevance = relevance_score_tradeoffs(&query->terms, experiment, i);
        if (relevance > best) {
            best = relevance;
            question = i;
        }
    }
    if (best)
        add_row(query->found,
                (struct found_row){.kind = FOUND_ANSWER,
                                   .score = rank_relevance(best),
                                   .experiment = index,
                                   .question = question,
                                   .tag = &answer_tag},
                experiment->title.in[query->language],
                questions_get_table(experiment, question)->question.in[query->language]);
}

/* An experiment has one row, which opens its best scene if that matches as well as the whole. */
static void search_experiment(const struct query *query, const struct experiment *experiment,
                              uint32_t index)
{
    char hook[HOME_HOOK_BYTES];
    unsigned best = relevance_score_experiment(&query->terms, experiment);
    int scene_number = 0;
    for (unsigned language = 0; language < LANGUAGES && !query->needs_all; language++)
        if (!best && text_score(query, experiment->title.in[language]))
            best = RELEVANCE_STRONG;
    for (int i = experiment->scene_count; i > 0; i--) {
        unsigned relevance =
            relevance_score_scene(&query->terms, experiment, &experiment->scenes[i - 1]);
        if (relevance && relevance >= best) {
            best = relevance;
            scene_number = i;
        }
    }
    if (scene_number)
        text_add(&TEXT(hook), experiment->scenes[scene_number - 1].button.in[query->language]);
    else
        home_append_experiment_teaser(&TEXT(hook), experiment, HOOK_COLUMNS, query->language);
    if (best)
        add_row(query->found,
                (struct found_row){.kind = FOUND_EXPERIMENT,
                                   .score = rank_relevance(best),
                                   .experiment = index,
                                   .scene_number = scene_number,
                                   .tag = &experiment_tag},
                experiment->title.in[query->language], hook);
}

static void search_systems(const struct query *query)
{
    uint32_t count;
    struct content *places = places_list(SHELF_WORLDS, &count);
    for (uint32_t i = 0; i < count; i++) {
        char titles[LANGUAGES][WORLD_TITLE_BYTES], names[512] = "";
        const char *file = strrchr(places[i].path, '/') + 1;
        struct text text = TEXT(names);
        world_read_titles(titles, places[i].path);
        text_printf(&text, "%s\n%s\n%s\n", file, titles[LANGUAGE_EN], titles[LANGUAGE_KO]);
        append_both_languages(&text, &system_tag);
        unsigned score = text_score(query, names);
        if (score)
            add_row(query->found,
                    (struct found_row){.kind = FOUND_SYSTEM, .score = score, .tag = &system_tag},
                    titles[query->language], file);
    }
    places_free(places, count);
}

static void search_page(const struct query *query, const struct words *tag, const char *name,
                        const char *en, const char *ko)
{
    char both[2048];
    snprintf(both, sizeof both, "%s\n%s\n%s", name, en, ko);
    unsigned score = text_score(query, both) + (text_score(query, name) ? SCORE_SUBJECT : 0) +
                     (match_whole(name, query->found->query) ? SCORE_LISTED * 2 * MAX_PHRASES : 0) +
                     (query->topic ? listed_score(query, query->topic->pages, name) : 0);
    if (score)
        add_row(query->found,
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
        if (!(row->flags & COMMAND_LESSON) && lab_command_works(row))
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
        if (match_count(words, query->found->query))
            add_row(query->found, (struct found_row){.kind = FOUND_ERROR, .tag = &error_tag}, "",
                    words);
    }
}

bool search(struct model *model, const char *typed, struct found *found)
{
    bool exact;
    struct query query = {
        .found = found, .language = model->language, .topic = find_topic(typed, &exact)};
    memset(found, 0, sizeof *found);
    text_add(&TEXT(found->query), typed + strspn(typed, " "));
    found->note = query.topic ? query.topic->note.in[model->language] : NULL;
    query.needs_all = !exact;
    /* The names of a missing topic are different products, not synonyms. */
    if (!found->note)
        terms_parse(&query.terms, typed);
    if (!found->note && exact)
        split(&query.phrases, query.topic->names, "|");
    for (unsigned i = 0; !exact && i < query.terms.count; i++)
        query.phrases.at[query.phrases.count++] = query.terms.words[i];
    for (uint32_t i = 0; i < home_of(model)->lesson_count; i++)
        home_open(model, i);
    if (!exact && (query.terms.count > PHRASE_TERMS || strchr(typed, '?')))
        sentence_score_lessons(home_of(model), typed, query.sentence_scores);
    for (uint32_t i = 0; i < home_of(model)->lesson_count; i++) {
        const struct lesson *lesson = home_open(model, i);
        if (lesson)
            search_lesson(&query, lesson, i);
    }
    for (uint32_t i = 0; i < home_get_experiments(model)->searchable_count; i++) {
        search_tradeoffs(&query, home_get_experiments(model)->items[i], i);
        search_experiment(&query, home_get_experiments(model)->items[i], i);
    }
    search_systems(&query);
    search_reference(&query);
    if (!query.topic || !exact) {
        search_errors(&query, sim_errors);
        search_errors(&query, lab_errors);
    }
    return found->count > 0;
}
