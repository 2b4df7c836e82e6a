/* The faults of a line in words.  See words.h. */
#include "lab/serve/proxy/words.h"

#include <stdio.h>

#define BOTH(en, ko)                                                                               \
    {                                                                                              \
        [LANGUAGE_EN] = (en), [LANGUAGE_KO] = (ko)                                                 \
    }

static const struct line_words states[LINE_STATES] = {
    [LINE_CUT] = {"cut", BOTH("cut the line", "회선 끊기"), BOTH("CUT", "끊김"),
                  BOTH("The app gets no answer and no error, and new connections hang.",
                       "앱에 응답도 오류도 오지 않고, 새 연결도 멈춥니다.")},
    [LINE_FROZEN] = {"freeze", BOTH("freeze the server", "서버 멈추기"), BOTH("FROZEN", "멈춤"),
                     BOTH("The app can connect, but gets no answer.",
                          "앱이 연결은 하지만 응답이 오지 않습니다.")},
    [LINE_SLOW] = {"slow", BOTH("slow it down", "느리게 하기"), BOTH("SLOW", "느림"),
                   BOTH("The app gets every answer, late and in order.",
                        "앱에 모든 응답이 순서대로, 늦게 옵니다.")},
    [LINE_LOSES] = {"lose", BOTH("lose the answers", "응답 버리기"),
                    BOTH("ANSWERS LOST", "응답 유실"),
                    BOTH("The server does the work, but the app never gets the answer.",
                         "서버는 요청을 처리하지만 앱에는 응답이 오지 않습니다.")},
    [LINE_KILLED] = {"kill", BOTH("reset and refuse", "리셋하고 거부"), BOTH("KILLED", "죽음"),
                     BOTH("The app gets errors at once: connection reset, connection refused.",
                          "앱에 바로 오류가 납니다: connection reset, connection refused.")},
    [LINE_WELL] = {"mend", BOTH("mend", "복구"), BOTH("OK", "정상"),
                   BOTH("The app reaches its server as if the plug were not there.",
                        "앱이 플러그가 없을 때와 똑같이 서버와 통신합니다.")}};

const struct line_words *line_words(enum line_state state)
{
    return &states[state];
}

const char *line_app_sees(const struct line_look *look, enum language language)
{
    if (look->state != LINE_WELL && look->state != LINE_SLOW)
        return states[look->state].app_sees[language];
    if (look->down)
        return tr(language, "The app's last connection was reset: the real server refused it.",
                  "실제 서버가 연결을 거부해서 앱의 마지막 연결이 리셋됐습니다.");
    if (look->resending)
        return tr(language, "The line is back, but old connections wait for TCP to retransmit.",
                  "회선은 복구됐지만 기존 연결은 TCP 재전송을 기다립니다.");
    return states[look->state].app_sees[language];
}

const char *line_news_words(enum line_news news, enum language language)
{
    static const char *const words[][LANGUAGES] = {
        [NEWS_SERVER_DOWN] =
            BOTH("the server refuses; is it running?", "서버가 연결을 거부합니다. 실행 중인가요?"),
        [NEWS_SERVER_UP] = BOTH("the server accepts again", "서버가 다시 연결을 받습니다"),
        [NEWS_NO_ROOM] =
            BOTH("too many connections (ulimit -n)", "연결이 너무 많습니다 (ulimit -n)")};
    return words[news][language];
}

const char *line_port_taken_words(enum language language)
{
    return tr(language, "Another program took the port. End that program, then try again.",
              "다른 프로그램이 포트를 차지했습니다. 그 프로그램을 끝내고 다시 해 보세요.");
}

struct wait_words wait_words(uint64_t time_ns, enum language language)
{
    struct wait_words words;
    unsigned long long ms = time_ns / THROUGH_MS;
    if (ms >= 1000)
        snprintf(words.at, sizeof words.at, "%llu.%llu%s", ms / 1000, ms / 100 % 10,
                 tr(language, " s", "초"));
    else if (ms >= 10)
        snprintf(words.at, sizeof words.at, "%llu ms", ms);
    else
        snprintf(words.at, sizeof words.at, "%llu.%u ms", ms, (unsigned)(time_ns / 100000 % 10));
    return words;
}
