/* The text of retired questions, because a record has neither its choices nor, without a result,
 * its wording. */
#include "lab/course/progress/retired.h"

#include <string.h>

static const struct retired_question questions[] = {
    {"01-plug",
     "kept",
     "orders",
     {{"About 42,300 orders got an OK. The power is off for 2 s: how many are left?"},
      {"주문 약 42,300건이 OK를 받았습니다. 전원이 2초 꺼지면 몇 건이 남을까요?"}}},
    {"09-connections",
     "stop",
     "",
     {{"60,000 people connect and say nothing. How many get in?", "All 60,000",
       "Fewer: until the heap is full", "8,192", "About 2,000: GC"},
      {"60,000명이 접속만 하고 메시지는 안 보냅니다. 몇 명이 들어올까요?", "60,000명 모두",
       "힙이 찰 때까지만", "8,192명", "약 2,000명(GC)"}}},
    {"12-spof",
     "out",
     "s",
     {{"chat-1 is killed at 20.5 s and out at 26 s. When is it out after a power cut?"},
      {"20.5초에 죽은 chat-1은 26초에 빠집니다. 전원이 나갔다면 몇 초에 빠질까요?"}}},
    {"16-ten-connections",
     "busy",
     "connections",
     {{"A sale begins: 200 pages a second, 10 ms each. How many of the ten connections are ever in "
       "use at the same moment?"},
      {"세일이 시작되어 요청이 1초에 200건으로 늘어납니다. 쿼리는 10 ms 걸립니다. 커넥션 열 개 중 "
       "동시에 쓰는 커넥션은 최대 몇 개일까요?"}}}};

const struct retired_question *retired_find(const char *lesson, const char *name)
{
    for (size_t i = 0; i < sizeof questions / sizeof *questions; i++)
        if (strcmp(questions[i].lesson, lesson) == 0 && strcmp(questions[i].name, name) == 0)
            return &questions[i];
    return NULL;
}
