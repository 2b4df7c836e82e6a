/* The functions that the lab and page/worker.js call in each other. */
#ifndef LAB_TUI_TERM_PAGE_PAGE_H
#define LAB_TUI_TERM_PAGE_PAGE_H

#include <stddef.h>
#include <stdint.h>

/* --- Provided by the worker through setup/page/imports.js ------------------------------------- */

enum page_timer { PAGE_FRAME, PAGE_TICK };

/* Restarts the timer, or stops it if `every_ms` is 0. */
void worker_timer(enum page_timer timer, unsigned every_ms);
void worker_drop_keys(void); /* Keys that are already queued will arrive with `dropped` set. */
void worker_show(const char *text, size_t bytes);
void worker_link(const char *url);
void worker_copy(const char *text);
/* Returns the text normalized to NFC, or NULL if out of memory. The caller frees it. */
uint8_t *worker_compose(const uint8_t *text, size_t bytes, size_t *composed_bytes);
void worker_download(const char *path);
void worker_unsaved(bool unsaved);
void worker_state_begin(void);
void worker_state(const char *json);
void worker_exit(int status);

/* --- Provided by the lab ---------------------------------------------------------------------- */

void page_typed(const char *bytes, size_t count, bool dropped);
void page_request(const char *request);
/* Acts like a terminal hangup: the lab preserves unsaved work and exits. */
void page_hang_up(void);
/* With `defers_draw`, the model advances, but drawing is left to a later frame if one will come. */
void page_timer(enum page_timer timer, bool defers_draw);
void page_size(int rows, int columns); /* May also be called before main. */

/* Called by the event loop. */
void screen_set_size(int rows, int columns);

#endif
