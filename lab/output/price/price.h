/*
 * What machines cost a month, from one table: briefs/prices.lab.
 *
 *     # Source: Amazon Lightsail, list of 2026-09-17
 *     price cores=2 ram=1GiB 7 USD 10,000 KRW
 *
 * The first of these that is there counts: the file $OUTAGE_PRICES, prices.lab in $OUTAGE_BRIEFS,
 * in ./briefs, in $XDG_DATA_HOME/outage/briefs, and the program's own.
 */
#ifndef LAB_OUTPUT_PRICE_PRICE_H
#define LAB_OUTPUT_PRICE_PRICE_H

#include "lab/session/snapshot/look.h"
#include "lab/base/paths/content_paths.h"

#define PRICES_MOST 256 /* rows */

struct money {
    uint64_t won, cents;
};

struct price {
    uint64_t cores, ram_bytes;
    struct money month;
};

struct prices {
    uint32_t count;                 /* 0: the table cannot be used, and `trouble` says why */
    struct price rows[PRICES_MOST]; /* the cheapest first */
    char path[PLACE_BYTES];
    bool is_users;                              /* it is not the program's own */
    char source[LANGUAGES][512];                /* with its date; "" the file names none */
    char trouble[LANGUAGES][PLACE_BYTES + 512]; /* "FILE:LINE:COLUMN: what; what would be right" */
};

/* --- the table (table.c) ---------------------------------------------------------------------- */

/* Finds the table and reads it; the same of a text that `path` names in messages.  False with
 * `trouble`. */
bool prices_load(struct prices *prices);
bool prices_read(struct prices *prices, const char *path, const char *text);
/* The table as prices_load found it at the first call; never NULL.  Any thread may call it. */
const struct prices *prices_used(void);
void prices_forget(void); /* the next prices_used reads again */

/* --- what things cost (cost.c) ---------------------------------------------------------------- */

/* The cheapest row with so many cores and so much memory; NULL: the machine is larger than all. */
const struct price *price_of(const struct prices *prices, uint64_t cores, uint64_t ram_bytes);

struct machine_cost {
    bool of_users; /* it holds clients and nothing else: no part of the system, and costs nothing */
    uint64_t cores, ram_bytes;
    const struct price *price; /* NULL: of_users, or larger than every row */
};

struct cost {
    struct money month; /* of the machines that have a price */
    uint32_t machines;  /* without those of users; also empty ones, and those without power */
    uint32_t too_large; /* of them are larger than every row: the real cost is more than `month` */
    char first_too_large[NAME_BYTES];
};

struct machine_cost cost_of_machine(const struct prices *prices, const struct world *world,
                                    uint32_t machine);
struct cost cost_of_world(const struct prices *prices, const struct world *world);
void cost_add_host(struct cost *cost, struct machine_cost one, const char name[NAME_BYTES]);
/* The same of a snapshot. */
struct machine_cost cost_of_part(const struct prices *prices, const struct look *look,
                                 const struct part *machine);
struct cost cost_of_look(const struct prices *prices, const struct look *look);

/* --- in words (format.c) -----------------------------------------------------------------------
 */

/* "45,000", "3.50": a number of won, or of dollars as cents.  False: it is none. */
bool money_parse_won(const char *word, uint64_t *won);
bool money_parse_dollars(const char *word, uint64_t *cents);

void money_add_won(struct text *text, uint64_t won, enum language language); /* 40,000 won */
void money_add_dollars(struct text *text, uint64_t cents);                   /* $28, $3.50 */
/* `amount` is in won, or else in cents. */
void money_add_amount(struct text *text, uint64_t amount, bool won, enum language language);
/* "$28 (40,000 won)", "40,000원 ($28)" */
void money_add(struct text *text, struct money money, enum language language);
/* "2 cores, 4GiB" */
void price_add_size(struct text *text, uint64_t cores, uint64_t ram_bytes, enum language language);
/* "db-1 is larger than every row of prices.lab, so it has no price" */
void cost_add_too_large(struct text *text, const struct cost *cost, enum language language);

#endif
