/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_FOUND_WORDS_H
#define LAB_SCREENS_FOUND_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(FOUND_COUNT, "%u found", "%u개 찾음");
OWN_WORD(FOUND_WHOLE, "Enter shows all of it.", "Enter로 전부 봅니다.");
OWN_WORD(FOUND_MANY, "the first %u", "처음 %u개");
OWN_WORD(NOT_FOUND, "no match; try a part of the word",
         "찾지 못했습니다; 낱말의 일부로 찾아보세요");
OWN_WORD(ERROR_TEXT, "error", "오류");

#endif
