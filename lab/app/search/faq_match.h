/* Chooses the entry that fits a question best, and estimates whether it answers that question. */
#ifndef LAB_APP_SEARCH_FAQ_MATCH_H
#define LAB_APP_SEARCH_FAQ_MATCH_H

#include "lab/app/search/cues.h"
#include "lab/app/search/relevance.h"

enum faq_signal {
#define SIGNAL(name, choice, acceptance) FAQ_SIGNAL_##name,
#include "lab/app/search/faq_signals.def"
#undef SIGNAL
    FAQ_SIGNALS
};

/* A question, and what is known about it before the entries are compared. */
struct faq_query {
    struct cue_text text;
    const struct ranking *ranking;
    struct relevance subject; /* The lesson or table that the cues and the ranking point to. */
    double subject_odds;      /* The log-odds that the question is about that subject. */
    /* These have a bit for each word of the text. */
    uint64_t untaught_words, proper_nouns, predicates;
};

/* Each entry's own question gets that entry. Without a fitting entry, the level is RELEVANCE_NONE.
 */
struct relevance faq_match_judge(struct model *model, const struct faq_query *query);

/* These two refer to the question that was judged last. The first returns its best entry on the
 * subject of a lesson, with the level RELEVANCE_RELATED. The entry is NULL if there is none. */
struct relevance faq_match_choose_in_lesson(struct model *model, uint32_t lesson);
/* Returns the FAQ_SIGNALS values of an entry of home_get_faq(). */
const double *faq_match_get_signals(struct model *model, uint32_t entry);

struct relevance faq_match_get_ranked(struct model *model, uint32_t rank);
void faq_match_release(struct model *model);
/* Returns whether the entry at least comes close to answering the latest question. */
bool faq_match_is_close(const struct model *model, const struct faq_entry *entry);
/* Returns whether the entry was only just accepted, and lacks most of that question's words. */
bool faq_match_is_doubtful(const struct model *model, const struct faq_entry *entry);
/* Returns another entry that answers the latest question almost as well, or NULL. */
const struct faq_entry *faq_match_find_runner_up(const struct model *model,
                                                 const struct faq_entry *entry);

#endif
