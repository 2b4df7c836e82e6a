/* Chooses the running captions that stay long enough to be read. See caption_hold.h. */
#include "lab/modes/explore/live/caption_hold.h"

#include <string.h>

#include "sim/engine/minmax.h"
#include "sim/engine/value.h"

#define MIN_READING_NS  (3 * SECOND_NS)
#define ENGLISH_WORD_NS (300 * MS_NS) /* This is 200 words a minute. */
#define KOREAN_WORD_NS  (400 * MS_NS) /* A Korean word includes its particles and endings. */

#define STEADY_NS (500 * MS_NS)   /* A later caption must have applied for this long. */
#define RETURN_NS (3 * SECOND_NS) /* So must one that was shown before, or two would alternate. */
#define OUTDATED_NS                                                                                \
    (1500 * MS_NS) /* A caption that has been read outlives its state this long.                   \
                    */
#define NARRATION_NS                                                                               \
    (12 * SECOND_NS) /* All captions before a result are read within this time.                    \
                      */

uint64_t caption_hold_compute_reading_ns(const char *text, bool is_korean)
{
    uint64_t words = 0;
    for (text += strspn(text, " "); *text; text += strspn(text, " ")) {
        text += strcspn(text, " ");
        words++;
    }

    if (is_korean)
        return max_u64(MIN_READING_NS, words * KOREAN_WORD_NS);
    return max_u64(MIN_READING_NS, words * ENGLISH_WORD_NS);
}

uint64_t caption_hold_hash_wording(const char *text)
{
    uint64_t hash = UINT64_C(14695981039346656037); /* This is FNV-1a. */
    for (; *text; text++)
        if (!strchr("0123456789.,", *text))
            hash = (hash ^ (unsigned char)*text) * UINT64_C(1099511628211);
    return hash | 1;
}

static bool caption_hold_has_shown(const struct caption_hold *hold, uint64_t wording)
{
    for (int i = 0; i < CAPTION_HOLD_HISTORY; i++)
        if (hold->history[i] == wording)
            return true;
    return false;
}

static bool caption_hold_accepts(const struct caption_hold *hold, const struct caption_offer *offer)
{
    if (!offer->wording || offer->now_ns < hold->read_ns)
        return false;
    if (hold->shown_count == 0)
        return true;
    if (offer->awaits_result &&
        (offer->must_be_first || offer->now_ns + offer->reading_ns > hold->first_ns + NARRATION_NS))
        return false;

    const uint64_t steady_ns = offer->now_ns - hold->offered_since_ns;
    if (caption_hold_has_shown(hold, offer->wording))
        return steady_ns >= RETURN_NS;
    return steady_ns >= STEADY_NS;
}

bool caption_hold_offer(struct caption_hold *hold, const struct caption_offer *offer)
{
    if (offer->wording != hold->offered_wording) {
        hold->offered_wording = offer->wording;
        hold->offered_since_ns = offer->now_ns;
    }

    if (offer->wording != hold->wording && caption_hold_accepts(hold, offer)) {
        if (hold->shown_count == 0)
            hold->first_ns = offer->now_ns;
        hold->wording = offer->wording;
        hold->read_ns = offer->now_ns + offer->reading_ns;
        hold->history[hold->shown_count++ % CAPTION_HOLD_HISTORY] = offer->wording;
    }
    if (offer->wording && offer->wording == hold->wording) {
        hold->current_ns = offer->now_ns;
        return true;
    }

    /* The picture tells the rest, which is better than a caption that is no longer true. */
    if (offer->now_ns >= hold->read_ns && offer->now_ns >= hold->current_ns + OUTDATED_NS)
        hold->wording = 0;
    return false;
}
