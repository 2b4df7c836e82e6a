/* What the user should know about the app now.  The screen and --plain use the same words. */
#include <string.h>

#include "lab/serve/serve.h"
#include "sim/machine/machine.h"
#include "sim/net/served.h"
#include "sim/redis/store.h"

/* English for one, English for several, Korean.  {0} is the count, {1} the seconds. */
static void counted_add(struct text *to, const char *const words[3], uint32_t count,
                        uint64_t seconds, enum language language)
{
    char numbers[2][32] = {"", ""};
    struct text first = TEXT(numbers[0]), second = TEXT(numbers[1]);
    if (count == 0)
        return;
    text_add_grouped(&first, count);
    text_add_grouped(&second, seconds);
    text_add_template(to, words[language == LANGUAGE_KO ? 2 : count > 1],
                      (const char *const[4]){numbers[0], numbers[1]});
}

static void deaf_add(struct text *to, const struct serve_deaf *deaf, enum language language)
{
    static const char *const words[][3] = {
        {"1 connection only listens", "{0} connections only listen", "구독만 하는 연결 {0}개"},
        {"1 connection waits in a command", "{0} connections wait in a command",
         "응답을 기다리는 연결 {0}개"},
        {" and 1 waits in a command", " and {0} wait in a command",
         "와 응답을 기다리는 연결 {0}개"},
        {"; it has not noticed the power cut.", "; they have not noticed the power cut.",
         "는 정전이 난 줄 모릅니다."},
        {" 1 will: its keepalive timer ends in {1} s.",
         " {0} will: their keepalive timers end within {1} s.",
         " {0}개는 keepalive로 알아챕니다(타이머 {1}초 남음)."},
        {" 1 has no keepalive and stays deaf.", " {0} have no keepalive and stay deaf.",
         " {0}개는 keepalive가 없어 계속 모릅니다."},
        {" The lab cannot see the app's socket of 1 (a container?).",
         " The lab cannot see the app's sockets of {0} (a container?).",
         " {0}개는 앱의 소켓이 보이지 않습니다(컨테이너?)."}};
    const uint32_t counts[] = {deaf->listen,
                               deaf->listen ? 0 : deaf->wait,
                               deaf->listen ? deaf->wait : 0,
                               deaf->listen + deaf->wait,
                               deaf->timed,
                               deaf->never,
                               deaf->unseen};
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
        counted_add(to, words[i], counts[i], (deaf->timer_ns + SECOND_NS - 1) / SECOND_NS,
                    language);
}

/* An app sends each store the same commands: the longest list is shown. */
static void missing_add(struct text *to, const struct world *world, enum language language)
{
    const char *names = "";
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (strlen(served_missed(world, id)) > strlen(names))
            names = served_missed(world, id);
    if (*names)
        text_add_template(to,
                          language == LANGUAGE_KO
                              ? "앱이 보낸 명령이 실제 Redis에는 있지만 이 연습실에는 없습니다: {0}"
                              : "Your app needs {0}; real Redis has that, this lab does not.",
                          (const char *const[4]){names});
}

static void password_add(struct text *to, const struct world *world, enum language language)
{
    uint32_t guest = guest_find(world);
    if (guest != 0 && guest_sent_password(world, guest))
        text_add(
            to,
            language == LANGUAGE_KO
                ? "이 Redis에는 비밀번호가 없습니다. 앱에서 빼거나 사용자 이름 default를 넣으세요."
                : "This Redis has no password. Remove your app's, or add the user name default.");
}

/* Without the log Redis touches its disk only when it saves. */
static void disk_add(struct text *to, const struct world *world, enum language language)
{
    static const char *const words[][2] = {
        {"The disk of {0} is full. With save \"\" and no log, Redis does not need it.",
         "{0}의 디스크가 찼습니다. save \"\"이고 로그도 없어 Redis는 디스크를 쓰지 않습니다."},
        {"The disk of {0} is full. Writes fail only after a save has failed (save \"{1}\"). Send "
         "BGSAVE to see it now.",
         "{0}의 디스크가 찼습니다. 쓰기는 저장(save \"{1}\")이 실패한 뒤에야 거절됩니다. BGSAVE를 "
         "보내면 바로 볼 수 있습니다."}};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        uint32_t machine = component_at(world, id)->machine;
        const struct machine_state *state = component_state(world, machine);
        const char *rules = parameter_text(world, id, STORE_SAVE);
        if (!state->disk_filled || parameter_get(world, id, STORE_APPENDONLY))
            continue;
        text_add_template(to, words[*rules != '\0'][language == LANGUAGE_KO],
                          (const char *const[4]){component_at(world, machine)->name, rules});
        return;
    }
}

void serve_note_add(struct text *to, enum serve_note note, const struct world *world,
                    const struct serve_deaf *deaf, enum language language)
{
    if (note == NOTE_DEAF)
        deaf_add(to, deaf, language);
    else if (note == NOTE_MISSING)
        missing_add(to, world, language);
    else if (note == NOTE_PASSWORD)
        password_add(to, world, language);
    else
        disk_add(to, world, language);
}
