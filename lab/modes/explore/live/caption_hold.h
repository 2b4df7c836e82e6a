/*
 * Decides which of a running system's captions are shown, so that each of them can be read.
 *
 * It sees one frame at a time and never reads a clock, so the same frames give the same captions.
 * The player keeps a caption true by not leaving its phase until the caption has been read.
 */
#ifndef LAB_MODES_EXPLORE_LIVE_CAPTION_HOLD_H
#define LAB_MODES_EXPLORE_LIVE_CAPTION_HOLD_H

#include <stdint.h>

#define CAPTION_HOLD_HISTORY 8

/* The caption that describes a frame. All times are wall-clock time. */
struct caption_offer {
    uint64_t wording; /* Captions that differ only in their figures share it. 0 is no caption. */
    uint64_t reading_ns;
    uint64_t now_ns;
    bool awaits_result; /* A result will replace the caption, so each one delays that result. */
    bool must_be_first; /* It may not follow another caption before that result. */
};

/* A zeroed hold has shown nothing. */
struct caption_hold {
    uint64_t wording;    /* The caption on the screen, or 0. */
    uint64_t read_ns;    /* When it will have been read. */
    uint64_t current_ns; /* When it last described the frame. */
    uint64_t first_ns;   /* When the first caption appeared. */
    uint64_t offered_wording, offered_since_ns;
    uint64_t history[CAPTION_HOLD_HISTORY];
    unsigned shown_count;
};

/* Returns true if the offered caption is the one to show. */
bool caption_hold_offer(struct caption_hold *hold, const struct caption_offer *offer);
uint64_t caption_hold_compute_reading_ns(const char *text, bool is_korean);
/* Returns a nonzero hash of the text without its numbers. */
uint64_t caption_hold_hash_wording(const char *text);

#endif
