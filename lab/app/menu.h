/*
 * A small list below the picture of a world.  The screen "menu" has its keys and draws it.
 */
#ifndef LAB_APP_MENU_H
#define LAB_APP_MENU_H

#include "lab/app/building.h"
#include "lab/app/screens.h"

#define BOTH(en, ko) ((const char *const[LANGUAGES]){[LANGUAGE_EN] = (en), [LANGUAGE_KO] = (ko)})

#define MENU_ROWS 20

struct menu_row {
    char key;
    char words[LANGUAGES][100], about[LANGUAGES][400];
    bool marked; /* the value that it has now */
    bool cannot; /* `about` says why */
    int what;    /* for `choose` */
};

struct menu {
    char question[LANGUAGES][200];
    struct menu_row rows[MENU_ROWS];
    uint32_t count, cursor;
    /* Fills `plan` with the commands of a row, which are shown below the list.  May be NULL. */
    void (*plan_of)(struct model *model, const struct menu_row *row, struct plan *plan);
    /* The list is closed already.  NULL: the plan is carried out. */
    void (*choose)(struct model *model, const struct menu_row *row);
    struct plan plan; /* of the row at the cursor */
    char part[NAME_BYTES];
    int setting;                  /* of the part's four, whose values are listed */
    bool leaving;                 /* a world that is saved now is left */
    bool priced;                  /* its rows change what the world costs */
    const char *title[LANGUAGES]; /* in the place of the world's; NULL: none */
};

/* An empty list about the chosen part; {0} in the question is its name. */
struct menu *menu_begin(struct model *model, const char *en, const char *ko);
/* `key` 0: the next digit.  `about` may be NULL. */
struct menu_row *menu_add(struct menu *menu, char key, const char *const words[LANGUAGES],
                          const char *const about[LANGUAGES], int what);
void menu_show(struct model *model);
void menu_step(struct model *model, int by);

#endif
