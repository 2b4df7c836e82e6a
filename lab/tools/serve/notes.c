/*
 * Builds the notes that tell the user about the app's current state. The screen and --plain use the
 * same text.
 */
#include <string.h>

#include "lab/cli/manual.h"
#include "lab/tools/serve/serve.h"
#include "sim/machine/machine.h"
#include "sim/net/external_ports.h"
#include "sim/redis/store.h"

/* `templates` holds the English singular, English plural and Korean templates. {0} is the count
 * and {1} the seconds. */
static void append_count_sentence(struct text *to, const char *const templates[3], uint32_t count,
                                  uint64_t seconds, enum language language)
{
    if (count != 0)
        TEXT_TEMPLATE(to, templates[language == LANGUAGE_KO ? 2 : count > 1], GROUPED(count),
                      GROUPED(seconds));
}

static void append_half_open_note(struct text *to, const struct serve_half_open *half_open,
                                  enum language language)
{
    static const char *const templates[][3] = {
        {"1 idle connection has been half-open since the power cut.",
         "{0} idle connections have been half-open since the power cut.",
         "정전 이후 유휴 커넥션 {0}개가 half-open 상태입니다."},
        {" 1 is a subscriber.", " {0} are subscribers.", " {0}개는 구독 중입니다."},
        {" 1 is waiting on a blocking command.", " {0} are waiting on a blocking command.",
         " {0}개는 블로킹 명령으로 대기 중입니다."},
        {" TCP keepalive will probe 1 in {1} s.", " TCP keepalive will probe {0} within {1} s.",
         " {0}개는 {1}초 안에 TCP keepalive 프로브를 보냅니다."},
        {" 1 has no keepalive and will hang unless the app pings.",
         " {0} have no keepalive and will hang unless the app pings.",
         " {0}개는 keepalive가 없어, 앱이 PING을 보내지 않으면 계속 멈춰 있습니다."},
        {" 1 socket cannot be inspected, as in a container or on macOS.",
         " {0} sockets cannot be inspected, as in a container or on macOS.",
         " {0}개는 소켓을 확인할 수 없습니다(컨테이너 내부 또는 macOS)."}};
    const uint32_t counts[] = {half_open->subscribers + half_open->blocked,
                               half_open->subscribers,
                               half_open->blocked,
                               half_open->keepalive_on,
                               half_open->keepalive_off,
                               half_open->keepalive_unknown};
    for (size_t i = 0; i < sizeof counts / sizeof *counts; i++)
        append_count_sentence(to, templates[i], counts[i],
                              (half_open->timer_ns + SECOND_NS - 1) / SECOND_NS, language);
}

/* Lists the unsupported commands. An app sends the same commands to every Redis server, so only
 * the longest list is shown. */
static void append_unsupported_commands_note(struct text *to, const struct world *world,
                                             enum language language)
{
    const char *names = "";
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;)
        if (strlen(external_ports_unsupported_commands(world, id)) > strlen(names))
            names = external_ports_unsupported_commands(world, id);
    if (*names)
        TEXT_TEMPLATE(to,
                      tr(language, "Your app sent Redis commands that are not simulated: {0}",
                         "앱이 보낸 Redis 명령 중 시뮬레이터가 지원하지 않는 명령이 있습니다: {0}"),
                      names);
}

static void append_password_note(struct text *to, const struct world *world, enum language language)
{
    uint32_t app = external_app_find(world);
    if (app != 0 && external_app_sent_password(world, app))
        text_add(to, tr(language,
                        "This Redis has no password. Remove the password from your app, or set the "
                        "username to default.",
                        "이 Redis에는 비밀번호가 없습니다. 앱 설정에서 비밀번호를 지우거나 "
                        "사용자 이름을 default로 지정하세요."));
}

/* Explains why a full disk has no effect yet: without the AOF, Redis writes to disk only for a
 * snapshot. */
static void append_disk_full_note(struct text *to, const struct world *world,
                                  enum language language)
{
    static const char *const templates[][2] = {
        {"The disk on {0} is full, but Redis is unaffected because persistence is off.",
         "{0}의 디스크가 가득 찼지만 영속화가 꺼져 있어 Redis에는 영향이 없습니다."},
        {"The disk on {0} is full. Redis rejects writes only after a snapshot fails (save "
         "\"{1}\"). "
         "Send BGSAVE to trigger one now.",
         "{0}의 디스크가 가득 찼습니다. Redis는 스냅샷(save \"{1}\")이 실패한 뒤부터 쓰기를 "
         "거절합니다. 지금 스냅샷을 시도하려면 BGSAVE를 보내세요."}};
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        uint32_t machine = component_at(world, id)->machine;
        const struct machine_state *state = component_state(world, machine);
        const char *rules = parameter_text(world, id, STORE_SAVE);
        if (!state->disk_filled || parameter_get(world, id, STORE_APPENDONLY))
            continue;
        TEXT_TEMPLATE(to, templates[*rules != '\0'][language == LANGUAGE_KO],
                      component_at(world, machine)->name, rules);
        return;
    }
}

void serve_append_note(struct text *to, enum serve_note note, const struct world *world,
                       const struct serve_half_open *half_open, enum language language)
{
    if (note == NOTE_HALF_OPEN)
        append_half_open_note(to, half_open, language);
    else if (note == NOTE_UNSUPPORTED)
        append_unsupported_commands_note(to, world, language);
    else if (note == NOTE_PASSWORD)
        append_password_note(to, world, language);
    else
        append_disk_full_note(to, world, language);
}

const char *serve_unavailable_reason(enum language language)
{
    return manual_offers_serve() ? NULL : manual_no_serve_message(language);
}
