/* What the pictures of databases share: a shop, its pool of connections, and the database. */
#ifndef LAB_APP_PICTURES_SHOP_H
#define LAB_APP_PICTURES_SHOP_H

#include "lab/app/pictures/lineup.h"

#define POOL_COLUMNS 23 /* of a frame in which ten connections stand apart */
#define CPU_ALL      (100 * (int64_t)PERCENT_ONE)

struct shop {
    const struct look *look;
    const struct part *user, *server, *database;
    int64_t size, used; /* connections of its pool */
    int64_t waiting;    /* pages without one: for a connection, a thread, or another page's query */
    bool hides_used, hides_waiting;
};
/* False: the world has no user, no server or no database. */
bool shop_take(const struct stage *stage, unsigned side, struct shop *shop);

/* The shop with the pages that wait in it, on a scale of at least `most`. */
struct tank shop_tank(struct stage *stage, unsigned side, const struct shop *shop, int64_t most);
/* Its pool: a block for each connection.  The frame points to `places`. */
struct framed shop_pool(struct stage *stage, const struct shop *shop, struct places_taken *places);
/* The database with its statements of a second, as full as its CPU is. */
struct tank shop_database(struct stage *stage, unsigned side, const struct shop *shop);
/* Of the database's machine: a share of CPU_ALL, and "CPU 40 %". */
int64_t shop_cpu(const struct shop *shop);
const char *shop_cpu_words(struct stage *stage, const struct shop *shop);

/* The metric of the answer in this case, in the question's unit; false: the lesson's `mark` has not
 * come yet. */
bool shop_counted(struct stage *stage, unsigned side, int64_t *number);
/* The answer's name ends so. */
bool shop_asks_for(const struct stage *stage, const char *metric);

/* The next SQL database behind `after`, from NULL on; NULL: there is none. */
const struct part *database_next(const struct look *look, const struct part *after);
const char *database_product(const struct part *database); /* "MySQL" */

#endif
