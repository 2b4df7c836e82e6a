/* Stores which drills and incidents have been passed, and whether that took hints. */
#include "lab/progress/progress.h"

/* The number of a pass. Earlier versions store only the first, and ignore it when they read. */
enum { DRILL_PASSED_UNAIDED = 1, DRILL_PASSED_WITH_HINTS = 2 };

static struct saved_result progress_drill_make_key(const char *drill)
{
    struct saved_result key = {.topic = "drill", .name = "passed"};
    text_add(&TEXT(key.subject), drill);
    return key;
}

bool progress_drill_find(struct progress *progress, const char *drill, bool *used_hints)
{
    struct saved_result pass = progress_drill_make_key(drill);
    const bool is_passed = progress_result_find(progress, &pass, pass.words, sizeof pass.words);
    *used_hints = is_passed && pass.number == DRILL_PASSED_WITH_HINTS;
    return is_passed;
}

bool progress_drill_pass(struct progress *progress, const char *drill, bool used_hints,
                         uint64_t now_ms)
{
    bool had_used_hints;
    if (progress_drill_find(progress, drill, &had_used_hints) && (used_hints || !had_used_hints))
        return true;

    struct saved_result pass = progress_drill_make_key(drill);
    pass.number = used_hints ? DRILL_PASSED_WITH_HINTS : DRILL_PASSED_UNAIDED;
    return progress_result(progress, &pass, now_ms);
}
