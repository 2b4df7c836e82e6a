/* What the sockets need and libuv does not offer. Linux and macOS each have a file for it. */
#ifndef LAB_TUI_TERM_SOCKETS_HOST_H
#define LAB_TUI_TERM_SOCKETS_HOST_H

#include <stdint.h>

extern const bool host_can_stop_listening;

/* libuv's timers count milliseconds, but a simulated round trip takes a fraction of one. This
 * returns a descriptor that is readable from its time until it is set again, or -1. */
int host_timer_open(void);
void host_timer_set(int timer, uint64_t due_ns); /* On the monotonic clock; 0 stops the timer. */

#endif
