/* Merges the markers of guesses that are too close together on a bar. */
#include "lab/modes/lesson/steps/close_guesses.h"

#include <string.h>

#include "sim/engine/text.h"

#define STEPS_PER_BAR  60
#define LABELS_PER_BAR 8
#define LABEL_BYTES    320

/* A guess beyond the scale is drawn at its end. */
static int64_t clamp_marker_position(const struct ui_guess_bar *bar, const struct ui_marker *marker)
{
    return marker->at < 0 ? 0 : marker->at > bar->max ? bar->max : marker->at;
}

static bool are_close(const struct ui_guess_bar *bar, const struct ui_marker *a,
                      const struct ui_marker *b)
{
    int64_t distance = clamp_marker_position(bar, a) - clamp_marker_position(bar, b),
            limit = bar->max / STEPS_PER_BAR;
    int64_t label_span = bar->max / LABELS_PER_BAR;
    /* Near an end of the bar, the outer marker has no room for its label on either side. */
    if ((clamp_marker_position(bar, a) <= label_span &&
         clamp_marker_position(bar, b) <= label_span) ||
        (clamp_marker_position(bar, a) >= bar->max - label_span &&
         clamp_marker_position(bar, b) >= bar->max - label_span))
        limit = label_span;
    return a->short_label && b->short_label && distance <= limit && -distance <= limit;
}

void merge_close_guesses(struct ui_guess_bar *bar, struct ui_marker *markers)
{
    static char all_names[UI_MAX_MARKERS][LABEL_BYTES], all_labels[UI_MAX_MARKERS][LABEL_BYTES];
    for (int i = 0; i < bar->guess_count && i < UI_MAX_MARKERS; i++) {
        struct ui_marker *first = &markers[i];
        struct text names = TEXT(all_names[i]), label = TEXT(all_labels[i]);
        bool are_equal = true;
        int kept_count = i + 1;
        for (int k = i + 1; k < bar->guess_count; k++) {
            if (!are_close(bar, first, &markers[k])) {
                markers[kept_count++] = markers[k];
                continue;
            }
            text_printf(&names, "%s, %s", names.used ? "" : first->short_label,
                        markers[k].short_label);
            text_printf(&label, "%s, %s", label.used ? "" : first->label, markers[k].label);
            are_equal = are_equal && markers[k].at == first->at;
        }
        bar->guess_count = kept_count;
        if (!names.used)
            continue;
        if (are_equal) {
            text_clear(&label);
            text_printf(&label, "%s%s", names.at, first->label + strlen(first->short_label));
        }
        first->label = label.at;
        first->short_label = names.at;
    }
}
