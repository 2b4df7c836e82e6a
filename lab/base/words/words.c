/* The words of the screens: look-up in the tables of words.def and of the verbs below. */
#include "lab/base/words/words.h"

#include <string.h>

#define WORD(id, en, ko) const struct words WORD_##id[1] = {{{en, ko}}};
#include "lab/base/words/words.def"
#undef WORD

const struct words WORDS_OF_STEP[] = {
    {{"brief", "상황"}},   {{"try", "해보기"}},  {{"predict", "예측"}}, {{"watch", "관찰"}},
    {{"explain", "설명"}}, {{"vary", "바꾸기"}}, {{"work", "실무"}},
};

const char *word_in(enum language language, const struct words *word)
{
    return word->in[language];
}

static const struct {
    const char *verb, *words[2];
} verb_words[] = {
    {"kill", {"kill the process", "프로세스 죽이기"}},
    {"stop", {"end it (SIGTERM)", "종료 (SIGTERM)"}},
    {"start", {"start", "켜기"}},
    {"restart", {"restart", "다시 켜기"}},
    {"pause", {"pause the process", "멈춰 세우기"}},
    {"resume", {"let it go on", "다시 움직이기"}},
    {"power-cut", {"pull the plug", "전원 뽑기"}},
    {"power-on", {"power on", "전원 넣기"}},
    {"destroy", {"destroy the machine", "서버 부수기"}},
    {"cut", {"cut the link", "연결 끊기"}},
    {"heal", {"heal the links", "연결 잇기"}},
    {"isolate", {"isolate it", "네트워크 격리"}},
    {"fill-disk", {"fill the disk", "디스크 채우기"}},
    {"free-disk", {"free the disk", "디스크 비우기"}},
    {"fail-disk", {"make the disk fail", "디스크 고장 내기"}},
    {"mend-disk", {"mend the disk", "디스크 고치기"}},
    {"bulk-write", {"write to the disk in bulk", "디스크에 대량 쓰기"}},
    {"sync-every", {"sync the disk often", "디스크에 자주 fsync"}},
    {"burn", {"burn the CPU", "CPU 부하 주기"}},
    {"leak", {"leak memory", "메모리 새게 하기"}},
    {"fail-answers", {"answer with errors", "오류로 응답하기"}},
    {"slow-answers", {"answer slowly", "느리게 응답하기"}},
    {"stall", {"stop reading", "읽기 멈추기"}},
    {"spike", {"a spike of traffic", "트래픽 급증"}},
    {"day", {"a day of traffic", "하루치 트래픽"}},
    {"rush", {"everybody at once", "한꺼번에 몰리기"}},
    {"crash-after", {"let it crash again and again", "계속 죽게 하기"}},
    {"mend", {"mend the crash", "크래시 고치기"}},
    {"long-transaction", {"leave a transaction open", "트랜잭션 열어 두기"}},
    {"alter-table", {"alter the table", "테이블 변경(ALTER)"}},
    {"lock-table", {"lock the table", "테이블 잠그기"}},
    {"drop-table", {"drop the table", "테이블 삭제(DROP)"}},
    {"add", {"add", "추가"}},
    {"remove", {"remove", "빼기"}},
    {"run", {"run", "진행"}},
    {"rewind", {"go back", "되감기"}},
    {"remove-file", {"remove a file", "파일 지우기"}},
    {"truncate-file", {"cut a file short", "파일 자르기"}},
    {"zero-file", {"zero a part of a file", "파일에 0 쓰기"}},
    {"flip-file", {"flip a byte of a file", "파일 한 바이트 바꾸기"}},
    {"forget", {"forget open connections", "열린 연결 잊기"}},
    {"drop-next", {"drop a packet", "패킷 버리기"}},
    {"promote", {"promote it", "승격하기"}},
    {"dump", {"write a dump", "덤프 뜨기"}},
    {"base-backup", {"take a base backup", "베이스 백업 뜨기"}},
    {"restore", {"restore", "복원하기"}},
    {"kill-backend", {"kill one backend", "백엔드 하나 죽이기"}},
};

const char *word_verb(enum language language, const char *verb)
{
    for (size_t i = 0; i < sizeof verb_words / sizeof *verb_words; i++)
        if (strcmp(verb_words[i].verb, verb) == 0)
            return verb_words[i].words[language == LANGUAGE_KO];
    return NULL;
}

static const struct {
    const char *unit, *one, *counter;
} counters[] = {
    {"orders", "order", "건"},
    {"writes", "write", "건"},
    {"requests", "request", "건"},
    {"messages", "message", "건"},
    {"people", "person", "명"},
    {"users", "user", "명"},
    {"customers", "customer", "명"},
    {"words", "word", "건"},
    {"connections", "connection", "개"},
    {"packets", "packet", "개"},
    {"keys", "key", "개"},
    {"deliveries", "delivery", "건"},
    {"queries", "query", "번"},
    {"reconnections", "reconnection", "번"},
    {"seconds", "second", "초"},
    {"s", "s", "초"},
};

const char *word_counted(enum language language, const char *unit, int64_t number)
{
    for (size_t i = 0; i < sizeof counters / sizeof *counters; i++)
        if (strcmp(counters[i].unit, unit) == 0 && (language == LANGUAGE_KO || number == 1))
            return language == LANGUAGE_KO ? counters[i].counter : counters[i].one;
    return unit;
}

const char *word_unit(enum language language, const char *unit)
{
    return word_counted(language, unit, 0);
}

static const struct {
    const char *name, *en, *ko;
} prices[] = {
    {"disk", "disk", "디스크"},
    {"latency", "latency", "지연 시간"},
    {"slowest", "slowest request", "가장 느린 요청"},
    {"delay", "delay", "지연"},
    {"machines", "machines", "서버"},
    {"memory", "memory", "메모리"},
    {"cpu", "cpu", "CPU"},
    {"bytes", "bytes", "바이트"},
    {"network", "network", "네트워크"},
    {"requests", "requests", "요청"},
    {"threads", "threads", "스레드"},
    {"connects", "connects", "연결 시도"},
    {"opened", "open connections", "열린 연결"},
    {"tw-app", "app TIME_WAITs", "앱 TIME_WAIT"},
    {"tw-web", "server TIME_WAITs", "서버 TIME_WAIT"},
};

const char *word_price(enum language language, const char *name)
{
    for (size_t i = 0; i < sizeof prices / sizeof *prices; i++)
        if (strcmp(prices[i].name, name) == 0)
            return language == LANGUAGE_KO ? prices[i].ko : prices[i].en;
    return name;
}

void word_amount(struct text *to, enum language language, int64_t number, const char *unit)
{
    text_add_grouped(to, (uint64_t)(number < 0 ? 0 : number));
    const char *word = word_counted(language, unit, number);
    text_add(to, language == LANGUAGE_EN || word == unit ? " " : "");
    text_add(to, word);
}
