/*
 * Looks up the text of retired questions. A record stores neither the choices nor, unless it has a
 * result, the wording.
 */
#include "lab/course/lesson/retired.h"

#include <string.h>

static const struct retired_question questions[] = {
#include "lab/course/lesson/retired.def"
};

const struct retired_question *retired_find(const char *lesson, const char *name)
{
    for (size_t i = 0; i < sizeof questions / sizeof *questions; i++)
        if (strcmp(questions[i].lesson, lesson) == 0 && strcmp(questions[i].name, name) == 0)
            return &questions[i];
    return NULL;
}

/* Until 0.12.0, a meeting stored a scenario only once the group had watched its run. */
static const struct {
    const char *lesson, *name;
    const char *text[LANGUAGES];
} retired_scenarios[] = {
    {"08-keep-alive",
     "handshakes",
     {"A pooled client sends nginx four HTTP/1.1 requests, each right after the previous response. "
      "It sends no `Connection` header, not even `keep-alive`.",
      "커넥션 풀을 쓰는 클라이언트가 nginx에 HTTP/1.1 요청 4건을 보냅니다. 응답을 받으면 곧바로 "
      "다음 요청을 보냅니다. 요청에는 `Connection: keep-alive`를 비롯해 어떤 `Connection` 헤더도 "
      "없습니다."}},
};

const char *retired_find_scenario(const char *lesson, const char *name, enum language language)
{
    for (size_t i = 0; i < sizeof retired_scenarios / sizeof *retired_scenarios; i++)
        if (strcmp(retired_scenarios[i].lesson, lesson) == 0 &&
            strcmp(retired_scenarios[i].name, name) == 0)
            return retired_scenarios[i].text[language];
    return "";
}
