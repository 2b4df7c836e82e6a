/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_PART_WORDS_H
#define LAB_SCREENS_PART_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(SETTINGS, "settings", "설정");
OWN_WORD(DEFAULT, "default", "기본값");
OWN_WORD(METRICS, "metrics", "지표");
OWN_WORD(LOG, "its log", "로그");
OWN_WORD(NO_LOG, "nothing in its log", "로그가 비어 있습니다");

#endif
