/* See types.h. */
#include "lab/course/drills/types.h"

#include "lab/tui/ui/text.h"

const struct drill_type drill_types[DRILL_TYPES] = {
    [DRILL_TYPE_GUIDED] =
        {
            .id = DRILL_TYPE_GUIDED,
            .group = DRILL_GROUP_JOBS,
            .hides_cause = false,
            .name = {{"drill", "실습"}},
            .teaser = {{"Do the job with real commands. A fault then tests your work.\n" UI_STRONG(
                            "Goal: %s"),
                        "실제 명령으로 직접 작업한 뒤, 장애를 일으켜 검증합니다.\n" UI_STRONG(
                            "목표: %s")}},
            .start_label = {{"Start the drill", "실습 시작"}},
            .link_note = {{"This link opens the drill.", "이 링크를 열면 실습이 시작됩니다."}},
        },
    [DRILL_TYPE_INCIDENT] =
        {
            .id = DRILL_TYPE_INCIDENT,
            .group = DRILL_GROUP_INCIDENTS,
            .hides_cause = true,
            .name = {{"incident", "장애"}},
            .teaser = {{"%s\n" UI_STRONG("Find the cause with real commands, and repair it."),
                        "%s\n" UI_STRONG("실제 명령으로 원인을 찾아 복구하세요.")}},
            .start_label = {{"Go on call", "온콜 시작"}},
            .link_note = {{"Everyone who opens this link gets the same incident.",
                           "이 링크를 열면 모두 같은 장애를 겪습니다."}},
        },
    /* It has its own file format and its own list, and no topic offers it. */
    [DRILL_TYPE_ADVANCED] =
        {
            .id = DRILL_TYPE_ADVANCED,
            .group = DRILL_GROUP_INCIDENTS,
            .hides_cause = true,
            .name = {{"incident", "장애"}},
            .link_note = {{"Everyone who opens this link gets the same incident.",
                           "이 링크를 열면 모두 같은 장애를 겪습니다."}},
        },
};
