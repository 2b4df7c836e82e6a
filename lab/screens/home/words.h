/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_HOME_WORDS_H
#define LAB_SCREENS_HOME_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(OPEN_FILE, "open a file", "파일 열기");
OWN_WORD(FILE_SHORT, "file", "파일 열기");
OWN_WORD(BRIEFS, "design", "설계");
OWN_WORD(SEARCH, "look it up", "찾아보기");
OWN_WORD(PROGRAM, "break it, see why", "장애 연습실");
OWN_WORD(CHOOSE_LANGUAGE, "Which language?", "어떤 언어로 볼까요?");
OWN_WORD(GROUP_OWN, "Your own", "내가 만든 강의");
OWN_WORD(DONE, "done", "완료");
OWN_WORD(BEGUN, "begun", "하는 중");
OWN_WORD(GO_ON_WITH, "Go on", "이어서");
OWN_WORD(LEARNT_AGO, "learnt %u d ago: one question, other numbers",
         "배운 지 %u일. 숫자만 바꿔 한 문제");
static const struct words WORDS_OF_LEFT[] = {
    {{"the situation was read", "상황을 읽었습니다"}},
    {{"tried; the guess is next", "해보았습니다. 이제 예측할 차례"}},
    {{"the guess is next", "이제 예측할 차례"}},
    {{"guess locked; now watch it", "예측을 잠갔습니다. 이제 볼 차례"}},
    {{"watched; the explanation is next", "보았습니다. 이제 설명을 볼 차례"}},
    {{"explained; now change it", "설명까지 보았습니다. 바꿔 볼 차례"}},
    {{"the lines for work are left", "회사에서 할 일만 남았습니다"}},
};
OWN_WORD(THREE_ON_ONE_SCREEN, "a group, one screen", "여럿이 한 화면으로");
OWN_WORD(LESSON_TAKES, "A lesson takes about ten minutes. Nobody else sees your guesses.",
         "한 강의 약 10분. 틀려도 나만 봅니다.");
OWN_WORD(NO_SUCH_LESSON, "no lesson has that number; take one from the list",
         "그 번호의 강의는 없습니다. 목록에서 골라 주세요");
OWN_WORD(NO_LESSONS, "No lesson was found here.", "강의를 찾지 못했습니다.");
OWN_WORD(PLAIN_CHOOSE, "Type the number of a lesson from the list; ? lists what else there is.",
         "목록에 있는 강의 번호를 써 주세요. ?를 쓰면 다른 것도 나옵니다.");
OWN_WORD(PLAIN_NO_REVIEW, "No review is due today.", "오늘 복습할 것이 없습니다.");

#endif
