/* The clocks of this computer. */
#ifndef LAB_TUI_TERM_WALL_CLOCK_H
#define LAB_TUI_TERM_WALL_CLOCK_H

#include <stdint.h>

uint64_t wall_ns(void); /* only goes on: for how long things take */
uint64_t wall_ms(void); /* since 1970: the date */

#endif
