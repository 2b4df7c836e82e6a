/* Describes the fault proxy's states and events. See messages.h. */
#include "lab/tools/serve/proxy/messages.h"

#include <stdio.h>

static const struct endpoint_state_text states[ENDPOINT_STATES] = {
    [ENDPOINT_PARTITIONED] =
        {"cut",
         {"PARTITIONED", "네트워크 단절"},
         {"Your app gets neither responses nor errors, and new connections hang.",
          "앱은 응답도 에러도 받지 못하며, 새 커넥션도 맺지 못합니다."}},
    [ENDPOINT_FROZEN] = {"freeze",
                         {"FROZEN", "멈춤"},
                         {"Your app can connect, but it gets no response.",
                          "앱이 접속은 할 수 있지만 응답을 받지 못합니다."}},
    [ENDPOINT_SLOW] = {"slow",
                       {"SLOW", "지연"},
                       {"All responses are delayed, but they arrive in order.",
                        "모든 응답이 지연되지만 순서는 유지됩니다."}},
    [ENDPOINT_DROPS_RESPONSES] =
        {"lose",
         {"DROPPING RESPONSES", "응답 손실"},
         {"The server executes each request, but your app never gets the response.",
          "서버는 요청을 처리하지만 앱은 응답을 받지 못합니다."}},
    [ENDPOINT_KILLED] =
        {"kill",
         {"KILLED", "강제 종료"},
         {"Your app immediately gets \"connection reset\" or \"connection refused\".",
          "앱에 즉시 connection reset 또는 connection refused 에러가 발생합니다."}},
    [ENDPOINT_HEALTHY] = {"mend",
                          {"OK", "정상"},
                          {"The proxy forwards all traffic unchanged.",
                           "프록시가 모든 트래픽을 그대로 전달합니다."}}};

const struct endpoint_state_text *endpoint_state_text(enum line_state state)
{
    return &states[state];
}

const char *endpoint_describe_effect(const struct endpoint_snapshot *snapshot,
                                     enum language language)
{
    if (snapshot->state != ENDPOINT_HEALTHY && snapshot->state != ENDPOINT_SLOW)
        return states[snapshot->state].app_effect[language];
    if (snapshot->down)
        return tr(language,
                  "The real server refused the last connection, so the proxy reset your app's "
                  "connection.",
                  "실제 서버가 마지막 접속을 거절해 프록시가 앱의 커넥션을 리셋했습니다.");
    if (snapshot->retransmitting)
        return tr(language,
                  "The network has recovered, but open connections wait for TCP to retransmit.",
                  "네트워크는 복구됐지만 기존 커넥션은 TCP 재전송을 기다립니다.");
    return states[snapshot->state].app_effect[language];
}

const char *proxy_event_message(enum proxy_event event, enum language language)
{
    static const char *const messages[][LANGUAGES] = {
        [PROXY_SERVER_DOWN] = {"The server is refusing connections. Is it running?",
                               "서버가 접속을 거절합니다. 실행 중인지 확인하세요."},
        [PROXY_SERVER_UP] = {"The server is accepting connections again.",
                             "서버가 다시 접속을 받습니다."},
        [PROXY_CONNECTION_LIMIT] = {"The connection limit was reached (ulimit -n).",
                                    "커넥션 한도에 도달했습니다(ulimit -n)."}};
    return messages[event][language];
}

const char *proxy_port_taken_message(enum language language)
{
    return tr(language, "Another program is using the port. Stop it, then try again.",
              "다른 프로그램이 포트를 사용 중입니다. 그 프로그램을 종료한 뒤 다시 시도하세요.");
}

struct duration_text duration_text(uint64_t time_ns, enum language language)
{
    struct duration_text result;
    unsigned long long ms = time_ns / FAULT_PROXY_MS;
    if (ms >= 1000)
        snprintf(result.text, sizeof result.text, "%llu.%llu%s", ms / 1000, ms / 100 % 10,
                 tr(language, " s", "초"));
    else if (ms >= 10)
        snprintf(result.text, sizeof result.text, "%llu ms", ms);
    else
        snprintf(result.text, sizeof result.text, "%llu.%u ms", ms,
                 (unsigned)(time_ns / 100000 % 10));
    return result;
}
