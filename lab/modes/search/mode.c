/* The row of Search in the table of modes. */
#include "lab/modes/search/mode.h"

#include "lab/modes/search/screen.h"

static const struct mode_list search_mode_lists[] = {
    {"search", &found_screen, .title = {{"Search", "검색"}}}, {0}};

const struct mode search_mode = {.lists = search_mode_lists};
