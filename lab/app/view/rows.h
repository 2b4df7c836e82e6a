/* Below the picture: what happened, the newest first; what can be done, by digit. */
#ifndef LAB_APP_VIEW_ROWS_H
#define LAB_APP_VIEW_ROWS_H

#include "lab/app/view/stage.h"

#define ROWS_MOST 12

void rows_news(struct stage *stage, struct pair rows[ROWS_MOST], struct pairs *pairs);
void rows_actions(struct stage *stage, struct pair rows[ROWS_MOST], struct pairs *pairs);
/* With the key that makes twins. */
void rows_actions_all(struct stage *stage, struct pair rows[ROWS_MOST], struct pairs *pairs);

#endif
