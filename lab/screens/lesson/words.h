/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_LESSON_WORDS_H
#define LAB_SCREENS_LESSON_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(TO_THE_END, "run to the end", "끝까지");
OWN_WORD(TO_HOME, "done, back home", "마치고 처음 화면으로");
OWN_WORD(LOCK_AND_PULL, "lock, then do it", "잠그고 실행");
OWN_WORD(ADD_PERSON, "add a person", "사람 더하기");
OWN_WORD(TO_FAILURE, "to that moment", "그때로 가기");
OWN_WORD(CHANGE_AGAIN, "back, to change", "돌아가 바꾸기");
OWN_WORD(MORE_PAGES, "more", "더 보기");
OWN_WORD(OUR_NUMBERS, "our numbers", "우리 숫자로");
OWN_WORD(NAME, "a name", "이름 쓰기");
OWN_WORD(IN_OR_OUT, "in or out", "넣고 빼기");
OWN_WORD(BEGIN_MEETING, "begin", "시작");
OWN_WORD(GO_ON_MEETING, "go on", "이어서 하기");
OWN_WORD(END_MEETING, "end the meeting", "모임 끝내기");
OWN_WORD(SENTENCE_EACH, "one sentence each", "한 문장씩");
OWN_WORD(TO_TRY, "back to try", "해보기로");
OWN_WORD(NO_REVIEW, "this lesson has no question for later",
         "이 강의에는 나중에 다시 물을 질문이 없습니다");
OWN_WORD(REVIEW_TAKES, "one question", "한 문제");
OWN_WORD(REVIEW_RUNS, "New numbers, new seed. Enter locks your guess and runs it.",
         "숫자와 seed가 다릅니다. Enter로 잠그면 돌려 봅니다.");
OWN_WORD(REVIEW_AFTER, "Remembered. It comes back in %u days.",
         "기억하고 있었습니다. %u일 뒤에 다시 묻습니다.");
OWN_WORD(REVIEW_SOON, "It comes back in %u d.", "%u일 뒤에 다시 묻습니다.");
OWN_WORD(REVIEW_NEVER, "Remembered four times: it is yours.",
         "네 번 모두 기억했습니다. 이제 다시 묻지 않습니다.");
OWN_WORD(MY_GUESS, "guess", "예측");
OWN_WORD(APART_ALONE, "Your guess was off by %s", "예측과 %s 차이입니다");
OWN_WORD(EXACT_ALONE, "Your guess was exactly right.", "정확히 맞혔습니다.");
static const struct words WORDS_OF_PERSON[] = {
    {{"A", "가"}},
    {{"B", "나"}},
    {{"C", "다"}},
    {{"D", "라"}},
};
OWN_WORD(PERSON_NAMED, "%s", "%s 님");
OWN_WORD(LOCKED, "locked", "잠갔습니다");
OWN_WORD(HIDDEN_LIST, "Metrics hidden for now, as they give the answer away:",
         "예측 전에는 숨긴 지표 (답이 보입니다):");
OWN_WORD(NO_GUESS, "Not a guess yet:", "아직 예측으로 읽을 수 없습니다.");
OWN_WORD(WRITE_TIME, "a number with its unit: ms, s or min", "숫자와 단위로 씁니다: ms, 초, 분");
OWN_WORD(WRITE_SECONDS, "a number of seconds", "몇 초인지 숫자로 씁니다");
OWN_WORD(WRITE_SIZE, "a number with its unit: KB, MB or GB", "숫자와 단위로 씁니다: KB, MB, GB");
OWN_WORD(WRITE_PERCENT, "a number of percent", "몇 %인지 숫자로 씁니다");
OWN_WORD(WRITE_CHOICE, "the letter before an answer", "답 앞의 글자 하나를 씁니다");
OWN_WORD(WHAT_DID_YOU_SEE, "What did you see? One sentence each.",
         "무엇을 보았나요? 한 사람씩 한 문장.");
OWN_WORD(THEY_DIFFER, "The guesses differ.", "예측이 다릅니다.");
OWN_WORD(THEY_AGREE, "All guessed the same. One of you, take the other side.",
         "모두 같은 답입니다. 한 사람은 반대편을 맡아 보세요.");
OWN_WORD(CONVINCE,
         "Take one minute to convince each other. Then all guess again; Enter alone keeps one.",
         "1분 동안 서로 설득해 보세요. 그다음 다시 함께 씁니다. 그대로 두어도 됩니다.");
OWN_WORD(CLOSER_IS_SAME, "Closer than %s counts as the same guess.",
         "%s 이내면 같은 예측으로 봅니다.");
OWN_WORD(FIRST_GUESS, "First guess", "첫 번째 예측");
OWN_WORD(KEEP_FIRST, "Enter alone keeps the first guess",
         "그냥 Enter를 누르면 첫 번째 예측 그대로입니다");
OWN_WORD(SECOND_SO, "Second guess:", "두 번째 예측:");
OWN_WORD(AS_BEFORE, "as before", "그대로");
OWN_WORD(TOWARD_COUNT, "(now closer)", "(실제 쪽으로)");
OWN_WORD(COUNTED, "counted", "실제");
OWN_WORD(OWN_RUN, "Now the lesson's own run, without your change.",
         "이제 바꾸지 않은 원래 실행을 끝까지 돌립니다.");
OWN_WORD(TRIED, "tried", "바꾼 뒤");
OWN_WORD(NEAREST, "Nearest guess: %s", "가장 가까운 예측: %s");
OWN_WORD(APART, "(%s apart)", "(%s 차이)");
OWN_WORD(COUNTING, "Counting with these values ...", "이 값으로 돌려 보는 중입니다 ...");
OWN_WORD(NOW, "now", "지금");
OWN_WORD(MET, "met", "달성");
OWN_WORD(NOT_MET, "not yet", "아직");
OWN_WORD(HOLDS_SO_FAR, "holds so far", "지금까지 지킴");
OWN_WORD(EXCEPT_IN, ", not %s", ", 아닌 것: %s");
OWN_WORD(NOT_SINCE, "not since %s", "%s부터 미달");
OWN_WORD(OF_ACKED, "%s   of %s that got OK", "%s   / OK %s건 중");
OWN_WORD(OF_SENT, "%s   of %s sent", "%s   / 보낸 %s건 중");
OWN_WORD(PASSED, "Passed.", "통과.");
OWN_WORD(PRICE, "Price:", "대가:");
OWN_WORD(NO_PRICE, "It costs nothing more.", "더 드는 것은 없습니다.");
OWN_WORD(NOT_PASSED, "Not yet. Change more (0 undoes one), then Space.",
         "아직입니다. 더 바꾸고 Space로 다시 봅니다 (0 되돌리기).");
OWN_WORD(NOT_BACK, "The service did not come back: look at its log (Tab, then i).",
         "서비스가 돌아오지 않았습니다. 로그를 보세요 (Tab, i).");
OWN_WORD(RUN_IT, "Change something, then Space runs it to the end.",
         "하나를 바꾸고 Space로 끝까지 돌려 봅니다.");
OWN_WORD(CHANGED, "Changed", "바꾼 것");
OWN_WORD(NOTHING_CHANGED, "nothing yet", "아직 없음");
OWN_WORD(NOT_TRIED, "You have not run anything yet. Enter again skips it.",
         "아직 돌려 보지 않았습니다. 한 번 더 Enter를 누르면 그냥 넘어갑니다.");
OWN_WORD(CHANGES_MOST, "At most 16 changes are kept; 0 undoes the last one.",
         "바꾼 것은 16개까지만 남습니다. 0을 누르면 마지막 것을 되돌립니다.");
OWN_WORD(NOT_AT_FIRST, "Not possible at 0 s:", "0초에는 할 수 없습니다.");
OWN_WORD(TRY_FIRST, "Run it once, or look at a hint (h), first.",
         "먼저 한 번 돌려 보거나 힌트(h)를 보세요.");
OWN_WORD(REVEALED, "This is one way. Space runs it.", "한 가지 방법입니다. Space로 돌려 봅니다.");
OWN_WORD(HINT_IS, "Hint:", "힌트:");
OWN_WORD(NO_HINT, "This question has no hint. Any guess will do.",
         "이 질문에는 힌트가 없습니다. 찍어도 됩니다.");
OWN_WORD(OVER_MEANWHILE, "The run is over now. Look at it first; Enter then goes on.",
         "실행이 방금 끝났습니다. 먼저 보고, 그다음 Enter로 이어 가세요.");
OWN_WORD(GUESS_FIRST, "Type this guess first; Tab then goes on to the next person.",
         "이 예측을 먼저 쓰세요. 그다음 Tab으로 다음 사람이 씁니다.");
OWN_WORD(NO_MORE_HINTS, "There are no more hints.", "힌트를 모두 보았습니다.");
OWN_WORD(HALTED, "From here on your guess comes first. Enter: guess. 9: try once more.",
         "여기서부터는 예측이 먼저입니다. Enter로 예측하거나 9로 더 해 보세요.");
OWN_WORD(HALTED_BRIEF, "From here on your guess comes first. Enter goes on.",
         "여기서부터는 예측이 먼저입니다. Enter로 이어 갑니다.");
OWN_WORD(THE_QUESTION, "The question", "질문");
OWN_WORD(FAULT_LATER, "You can use this fault after a later guess in this lesson.",
         "이 장애는 뒤에 나올 예측을 한 다음에 쓸 수 있습니다.");
OWN_WORD(READ_ANEW, "reloaded", "다시 읽었습니다");
OWN_WORD(RIGHT_SKIP, "Your guess matches the count. Skip to vary?",
         "예측이 실제 값과 같습니다. 바꾸기로 건너뛸까요?");
OWN_WORD(SEE_MOMENT, "Enter shows that moment.", "Enter로 그때를 봅니다.");
OWN_WORD(HERE_FAILED, "Here it failed first. Look around; Enter goes back to change something.",
         "여기서 처음 어긋났습니다. 둘러보세요. Enter로 돌아가 하나를 바꿉니다.");
OWN_WORD(CHEAPER, "There is a way with %s. See it? (v)", "더 싼 방법: %s. 볼까요? (v)");
OWN_WORD(PAGE_OF, "%u/%u  more: Enter", "%u/%u  더 보기: Enter");
OWN_WORD(MARKED, "marked", "표시");
OWN_WORD(WRITE_MARKS, "mark the parts: a digit, or Space on the line",
         "부품에 표시하세요: 번호, 또는 고른 줄에서 Space");
OWN_WORD(FOUND, "found", "맞힘");
OWN_WORD(MY_MARK, "my mark", "내 표시");
OWN_WORD(MISSED, "missed", "놓침");
OWN_WORD(NEXT_LESSON, "Next: %u %s", "다음 강의: %u %s");
OWN_WORD(PLAIN_GUESS, "Your guess", "예측");
OWN_WORD(PLAIN_MARKS, "numbers or names, with commas between", "번호나 이름을 쉼표로 이어 씁니다");
OWN_WORD(WHO_IS_THERE, "Who is there (without a name: A, B, C)",
         "누가 함께하나요 (이름을 비우면 가, 나, 다입니다)");
OWN_WORD(WHICH_QUESTIONS, "Up to three, one round of each (* played; minutes of the whole lesson)",
         "세 개까지, 강의마다 한 라운드만 합니다 (* 이미 함, 분은 강의 전체 길이)");
OWN_WORD(NO_SUCH_NUMBER, "No lesson has this number.", "그런 번호의 강의는 없습니다.");
OWN_WORD(THREE_AT_MOST, "Three questions fill thirty minutes; take one out first.",
         "질문 세 개면 30분이 찹니다. 하나를 먼저 빼 주세요.");
OWN_WORD(NO_QUESTION, "Choose a question first: its number, or Space.",
         "질문을 먼저 골라 주세요. 번호나 Space로 고릅니다.");
OWN_WORD(A_QUESTION_HAS,
         "A question: situation 1, guess 1, second guess 1, watch 2, explain 2, sentences 1.",
         "질문 하나: 상황 1분, 예측 1분, 다시 예측 1분, 관찰 2분, 설명 2분, 한 문장 1분.");
OWN_WORD(CUTS_NOTHING, "The clock cuts nothing off; when it is late it says what to leave out.",
         "시간이 넘어도 끊지 않습니다. 늦으면 무엇을 뺄지 알려 줍니다.");
OWN_WORD(IN_ALL, "in all", "전체");
OWN_WORD(UNTIL, "%s until %s", "%s, %s까지");
OWN_WORD(CALLS_IT, "When {0} says \"now\", press Enter.",
         "{0} 님이 '지금'이라고 하면 Enter를 누르세요.");
OWN_WORD(OTHER_SIDE, "You all agree. {0}, take the other side. ",
         "모두 같은 답입니다. {0} 님이 반대편을 맡아 보세요. ");
OWN_WORD(NOW_CALLED, "now", "지금");
static const struct words WORDS_OF_PHASE[] = {
    {{"situation", "상황"}}, {{"guess", "예측"}},   {{"second guess", "두 번째 예측"}},
    {{"watch", "관찰"}},     {{"explain", "설명"}}, {{"sentences", "한 문장"}},
};
OWN_WORD(WHAT_TO_TAKE, "One sentence each: what did you see, what will you remember?",
         "한 사람씩 한 문장. 무엇을 보았고, 무엇을 배웠나요?");
OWN_WORD(HOMEWORK, "Homework: the other rounds, changing the settings, the commands for work.",
         "나머지는 각자 해 보세요. 남은 예측을 하고, 설정을 바꾸고, 실무 명령을 봅니다.");
OWN_WORD(NEXT_IS, "Next: %u %s", "다음 질문: %u %s");
OWN_WORD(NOTED, "Noted.", "회고에 담았습니다.");
OWN_WORD(MEETING_OVER, "The meeting is over.", "모임이 끝났습니다.");
OWN_WORD(TOOK, "It took %s.", "%s 걸렸습니다.");
OWN_WORD(NOT_KEPT, "There is no page: without a progress file, nothing was saved.",
         "기록 파일이 없어서 회고를 만들 수 없습니다.");
OWN_WORD(PAGE_NAME, "meeting-%u", "모임-%u");
OWN_WORD(BEGIN_HERE, "Begin", "시작하기");
OWN_WORD(NUMBER_IN_ROW, "question %u", "질문 %u");

#endif
