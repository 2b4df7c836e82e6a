/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_HOME_WORDS_H
#define LAB_SCREENS_HOME_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(BRIEFS, "design", "설계");
OWN_WORD(PROGRAM, "break it, see why", "장애 연습실");
OWN_WORD(CHOOSE_LANGUAGE, "Which language?", "어떤 언어로 볼까요?");
OWN_WORD(NO_SUCH_LESSON, "no lesson has that number; take one from the list",
         "그 번호의 강의는 없습니다. 목록에서 골라 주세요");
OWN_WORD(NO_LESSONS, "No lesson was found here.", "강의를 찾지 못했습니다.");
OWN_WORD(PLAIN_CHOOSE, "Type the number of a lesson from the list; ? lists what else there is.",
         "목록에 있는 강의 번호를 써 주세요. ?를 쓰면 다른 것도 나옵니다.");
OWN_WORD(PLAIN_NO_REVIEW, "No review is due today.", "오늘 복습할 것이 없습니다.");

#endif
