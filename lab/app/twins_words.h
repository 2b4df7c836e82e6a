/*
 * The twins in words: the number of each side, in what they differ, and the price of it.
 */
#ifndef LAB_APP_TWINS_WORDS_H
#define LAB_APP_TWINS_WORDS_H

#include "lab/app/twins.h"
#include "lab/session/snapshot/writes.h"

/* The figures of a side. */
const struct look *twins_look_of(const struct model *model, unsigned side);

/* The number that both sides show three rows high: what becomes of writes, or a metric that the
 * lesson or the watch names. */
struct twins_number {
    bool writes;
    char metric[2 * NAME_BYTES];
};
struct twins_number twins_number(const struct model *model);

/* Of writes: what both sides count.  As soon as a fault took one of them, lost is what is compared;
 * what is at risk now is another thing. */
enum writes_state twins_state(const struct model *model, unsigned side);

/* What it says on a side, as words: "39,443"; its label; false: hidden. */
bool twins_number_words(const struct model *model, unsigned side, struct text *number,
                        struct text *label);

/* The command in which they differ: "B differs from A in one thing: ..." */
void twins_change_add(struct text *to, const struct model *model);

#define TWINS_ITEMS 9

enum twins_apart { APART_SAME, APART_NEAR, APART_FAR };

/* A label, and its value on both sides. */
struct twins_item {
    char label[160], words[2][80];
    char who[80]; /* the clients for which it differs; "": all, or it is no figure of clients */
    enum twins_apart apart;
    const char *said;       /* behind its number and unit: "for an answer" */
    int worse;              /* the side that pays more of it */
    bool failures, latency; /* it counts requests that failed; it is the median */
    const char *metric;
};

/* The number, then what it costs; how many. */
unsigned twins_items(const struct model *model, struct twins_item items[TWINS_ITEMS]);
/* Of all clients and machines; first what differs most.  In items after the number (twins_price.c).
 */
unsigned twins_prices(const struct model *model, struct twins_item *items);
void twins_who_lost(const struct model *model, struct twins_item *item);
/* "1.1 -> 1.1 ms (batch)": a unit that both have stands once. */
void twins_both_add(struct text *to, const struct twins_item *item);

/* Each with its number, what differs, the number and its price, as lines. */
void twins_add(struct text *to, const struct model *model);

#endif
