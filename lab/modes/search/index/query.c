/* Resolves a question's ambiguous words, and collects its meanings and tokens. See query.h. */
#include "lab/modes/search/index/query.h"

#include <string.h>

#include "lab/modes/search/index/terms.h"

#define QUERY_TOKEN_WEIGHT 0.5f /* A word has one meaning, but several tokens. */

static void query_replace_word(struct ranking_query *query, const char *word, const char *other)
{
    char replaced[QUERY_BYTES];
    struct text to = TEXT_CLEARED(replaced);
    const char *rest = query->source;

    for (const char *at; (at = strstr(rest, word)) != NULL; rest = at + strlen(word)) {
        text_add_bytes(&to, rest, (size_t)(at - rest));
        text_add(&to, other);
    }
    text_add(&to, rest);

    text_add(&TEXT_CLEARED(query->source), replaced);
    cues_read_question(&query->text, query->source);
}

static void query_resolve_ambiguous_words(struct ranking_query *query)
{
    const struct search_terms *shared = search_terms_get_shared();
    for (uint32_t i = 0; i < shared->count; i++) {
        const struct search_entry *entry = &shared->entries[i];
        if (entry->ambiguous[0] && strstr(query->source, entry->ambiguous) &&
            !cues_match(&query->text, entry->cues))
            query_replace_word(query, entry->ambiguous, entry->otherwise);
    }
}

static void query_collect_terms(struct ranking_query *query)
{
    char informative[QUERY_BYTES];
    text_add(&TEXT_CLEARED(informative), query->source);
    for (unsigned i = 0; i < query->text.word_count; i++) {
        const struct cue_word *word = &query->text.words[i];
        if (query->meanings.ignored_words >> i & 1)
            memset(informative + (word->start - query->source), ',', word->length);
    }

    struct token_set *terms = &query->terms;
    tokens_collect(terms, informative, strlen(informative));
    for (unsigned i = 0; i < terms->count; i++)
        terms->items[i].weight *= QUERY_TOKEN_WEIGHT;
    for (unsigned i = 0; i < query->meanings.count && terms->count < TOKEN_SET_MAX; i++)
        terms->items[terms->count++] = (struct token){query->meanings.items[i].id, 1};
}

static bool query_asks_definition(const struct cue_text *text)
{
    const uint16_t topic_marker = u'란';
    for (unsigned i = 1; i < text->letter_count; i++)
        if (text->letters[i] == topic_marker && text->letters[i + 1] == ' ')
            return true;

    /* "What is the best size?" and "차이가 뭔가요?" ask for advice in the same words. */
    const uint64_t what_is = cues_match(text, "$what_is"), advice = cues_match(text, "$advice");
    return cues_match(text, "$meaning") || (what_is && !(advice & (what_is << 1 | what_is >> 1)));
}

void query_read(struct ranking_query *query, const struct thesaurus *thesaurus, const char *typed)
{
    text_add(&TEXT_CLEARED(query->source), typed);
    cues_read_question(&query->text, query->source);
    query_resolve_ambiguous_words(query);

    query->language = LANGUAGE_EN;
    if (strpbrk(typed, "\xea\xeb\xec\xed"))
        query->language = LANGUAGE_KO;

    meanings_collect(&query->meanings, thesaurus, &query->text);
    query_collect_terms(query);
    query->asks_definition = query_asks_definition(&query->text);

    const struct search_terms *shared = search_terms_get_shared();
    query->untaught_words = 0;
    for (uint32_t i = 0; i < shared->count; i++)
        query->untaught_words |= cues_match(&query->text, shared->entries[i].untaught);
    query->is_untaught = query->untaught_words != 0;
}
