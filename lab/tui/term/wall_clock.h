/* Reads the real (not simulated) clocks. */
#ifndef LAB_TUI_TERM_WALL_CLOCK_H
#define LAB_TUI_TERM_WALL_CLOCK_H

#include <stdint.h>

uint64_t wall_ns(void); /* Monotonic time, for measuring durations. */
uint64_t wall_ms(void); /* Calendar time in milliseconds since 1970. */

#endif
