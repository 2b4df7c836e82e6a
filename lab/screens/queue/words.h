/* The words that only the screens of this folder say. */
#ifndef LAB_SCREENS_QUEUE_WORDS_H
#define LAB_SCREENS_QUEUE_WORDS_H

#include "lab/base/words/words.h"

OWN_WORD(QUEUE_NO_MESSAGE, "There is no message here now.", "지금 여기에는 메시지가 없습니다.");
OWN_WORD(QUEUE_WAITING, "Waiting", "기다리는 메시지");
OWN_WORD(QUEUE_REMOVED, "There is no queue any more.", "이제 큐가 없습니다.");
OWN_WORD(QUEUE_DOWN, "The queue does not answer: nothing goes in or out.",
         "큐가 응답하지 않습니다. 아무것도 들어가거나 나오지 못합니다.");
OWN_WORD(QUEUE_NO_LEADER,
         "Nothing goes in or out: most of its brokers have to be up, and one has to lead.",
         "아무것도 들어가거나 나오지 못합니다. 과반수가 켜져 리더를 뽑아야 합니다.");
OWN_WORD(QUEUE_RATES, "Each second %s come in, and %s are done.",
         "1초에 %s통이 들어오고 %s통을 처리합니다.");
OWN_WORD(QUEUE_RATES_AGAIN, "Each second %s come in, and %s are done, %s of them again.",
         "1초에 %s통이 들어오고 %s통을 처리합니다. 그중 %s통은 두 번째입니다.");
OWN_WORD(QUEUE_RATES_ALL_AGAIN, "Each second %s come in, and %s are done, all of them again.",
         "1초에 %s통이 들어오고 %s통을 처리합니다. 모두 두 번째입니다.");
OWN_WORD(QUEUE_GROWS, "The line grows by %s a second.", "줄이 1초에 %s통씩 길어집니다.");
OWN_WORD(QUEUE_SHRINKS, "%s fewer each second: empty in %s at this pace.",
         "1초에 %s통씩 줄어듭니다. 이대로면 %s 뒤에 빕니다.");
OWN_WORD(QUEUE_HEAD, "Front of the line", "줄의 앞");
OWN_WORD(QUEUE_LETTER, "one letter: one message", "한 글자가 한 통");
OWN_WORD(QUEUE_LETTERS, "one letter: %u messages", "한 글자가 %u통");
OWN_WORD(QUEUE_FIRST, ". new   2 comes again", ". 처음   2 다시 온 것");
OWN_WORD(QUEUE_OUT, "out <-", "나감 <-");
OWN_WORD(QUEUE_EMPTY, "nothing waits", "기다리는 메시지 없음");
OWN_WORD(QUEUE_HANDS, "Who has what", "누가 무엇을 쥐고 있나");
OWN_WORD(QUEUE_LANES, "w at work   h waits there   2 came again   a acked already",
         "w 처리 중   h 받아 둠   2 다시 온 것   a 이미 ack함");
OWN_WORD(QUEUE_IDLE, "has nothing", "받은 메시지 없음");
OWN_WORD(QUEUE_BACK, "It had %s: back in line after %s, %u of them begun",
         "쥐고 있던 %s통이 %s 만에 줄로 돌아왔습니다. 하던 것 %u통");
OWN_WORD(QUEUE_GAVE, "It gave %s back before it ended.", "끝나기 전에 %s통을 줄로 돌려보냈습니다.");
OWN_WORD(QUEUE_HELD, "The queue still waits for its %s acks: it has not noticed.",
         "큐는 아직 모르고 ack %s개를 기다립니다.");
OWN_WORD(QUEUE_LOST, "It had acked %s before the work: they are gone.",
         "일하기 전에 ack한 %s통이 사라졌습니다.");
OWN_WORD(QUEUE_AGAIN, "Handed out again %s   done twice %s",
         "다시 내준 메시지 %s통   두 번 처리한 메시지 %s통");
OWN_WORD(QUEUE_ORDER, "After %s comes %s. What if they were an order and its cancellation?",
         "%s번 다음에 %s번을 처리합니다. 같은 고객의 '주문'과 '취소'였다면?");
OWN_WORD(QUEUE_LEADS, "leads", "리더");
OWN_WORD(QUEUE_FOLLOWS, "has a copy", "사본");
OWN_WORD(QUEUE_HAS_IT, "has the queue", "큐가 있음");
OWN_WORD(QUEUE_PASSES, "passes on", "전달만 함");

#endif
