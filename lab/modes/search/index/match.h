/*
 * Whole-word matching for search.  Case, spaces, hyphens and underscores are ignored, and so are
 * English plurals and Korean particles: "keepalives" matches "keep-alive", and "커넥션풀" matches
 * "커넥션 풀이".
 */
#ifndef LAB_MODES_SEARCH_INDEX_MATCH_H
#define LAB_MODES_SEARCH_INDEX_MATCH_H

/* Counts the occurrences of a phrase.  The text may be NULL. */
unsigned match_count(const char *text, const char *phrase);
/* Returns true if the phrase is the entire text. */
bool match_whole(const char *text, const char *phrase);

#endif
