/* Scores each sentence by the rarity of the query's words in it. See excerpt.h. */
#include "lab/app/search/excerpt.h"

#include <string.h>

#include "lab/app/search/corpus.h"
#include "lab/course/lesson/annotations.h"

#define EXCERPT_BYTES 500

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
    if (length >= EXCERPT_BYTES || memchr(sentence, '{', length))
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

void excerpt_append_lesson(struct text *to, const struct ranking *ranking,
                           const struct lesson *lesson, enum language language)
{
    const struct lesson_text *text = &lesson->text[language];
    const struct annotation *term;
    struct excerpt excerpt = {.ranking = ranking};
    text_add(&TEXT(excerpt.text), text->asks);
    for (uint32_t i = 0; (term = lesson_annotation(text, ANNOTATION_TERM, STEP_WORK, 0, i)); i++) {
        char definition[EXCERPT_BYTES];
        text_printf(&TEXT(definition), "%s: %s", term->text, term->detail);
        consider_sentence(&excerpt, definition, strlen(definition), 1);
    }
    corpus_visit_lesson_prose(&(struct corpus_visitor){consider_text, &excerpt, language}, lesson);
    text_add(to, excerpt.text);
}

void excerpt_append_answer(struct text *to, const struct ranking *ranking,
                           const struct tradeoffs *table, enum language language)
{
    struct excerpt excerpt = {.ranking = ranking};
    corpus_visit_answer(&(struct corpus_visitor){consider_text, &excerpt, language}, table);
    text_add(to, excerpt.text);
}
