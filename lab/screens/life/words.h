/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_LIFE_WORDS_H
#define LAB_SCREENS_LIFE_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(NO_SUCH_WRITE, "there is no such write; a number from 1 on",
         "그런 쓰기는 없습니다; 1부터의 번호를 써 주세요");

#endif
