/* The old screens of Why, Fix and At work, until each is replaced. */
#include "lab/app/drive.h"
#include "lab/app/keys.h"
#include "lab/screens/lesson/flow/flow.h"
#include "lab/screens/lesson/plain/lines.h"
#include "lab/screens/lesson/steps/screen.h"

const struct action legacy_keys[] = {{"Enter", ON_LINE, {"next", "다음"}, .call = flow_next},
                                     {.also = scroll_keys},
                                     {.also = explore_keys},
                                     {.also = lesson_keys},
                                     {0}};

