/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_SANDBOX_WORDS_H
#define LAB_SCREENS_SANDBOX_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(PLAIN_NO_WORLD, "Type a number from the list.", "목록에 있는 번호를 써 주세요.");
OWN_WORD(SANDBOX_WORDS, "Nothing is scheduled in these. Whatever you break, 9 starts over.",
         "정해진 장애가 없습니다. 무엇을 부숴도 9를 누르면 처음으로 돌아갑니다.");

#endif
