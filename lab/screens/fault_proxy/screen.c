/* Handles the keys of the fault proxy's screen, and takes the snapshots that it is drawn from. */
#include "lab/screens/fault_proxy/screen.h"

#include <string.h>

#include "lab/serve/proxy/messages.h"

struct plug_state *plug_of(const struct model *model)
{
    return screen_state(model, through_screens[0]);
}

static void plug_look(struct model *model)
{
    struct plug_state *plug = plug_of(model);
    plug->looked_ns = plug->time_ns;
    for (uint32_t i = 0; i < plug->count; i++)
        through_look(plug->through, i, &plug->looks[i]);
    model->redraw = true;
}

void plug_show(struct model *model, struct through *through)
{
    struct plug_state *plug = plug_of(model);
    plug->through = through;
    plug->count = through_lines(through);
    plug->began_ns = model->wall_ns();
    plug_look(model);
}

static void log_add(struct model *model, uint32_t line, bool found, unsigned what)
{
    struct plug_state *plug = plug_of(model);
    memmove(plug->log + 1, plug->log, (PLUG_LOG - 1) * sizeof *plug->log);
    plug->log[0] = (struct plug_event){model->wall_ns() - plug->began_ns, line, found, what};
    plug->logged += plug->logged < PLUG_LOG;
}

void plug_news(void *model, uint32_t line, enum line_news news)
{
    log_add(model, line, true, news);
}

static void press_fault(struct model *model, int state)
{
    struct plug_state *plug = plug_of(model);
    if (!through_set(plug->through, plug->chosen, (enum line_state)state))
        model_tell(model, "%s", line_port_taken_words(model->language));
    else if (plug->looks[plug->chosen].state != (enum line_state)state)
        log_add(model, plug->chosen, false, (unsigned)state);
    plug_look(model);
}

static void press_delay(struct model *model, int by)
{
    static const uint64_t steps_ms[] = {10,   20,   50,   100,   200,   500,
                                        1000, 2000, 5000, 10000, 30000, 60000};
    const uint32_t last = sizeof steps_ms / sizeof *steps_ms - 1;
    struct plug_state *plug = plug_of(model);
    uint32_t at = 0;
    while (at < last && steps_ms[at] * THROUGH_MS < plug->looks[plug->chosen].delay_ns)
        at++;
    through_set_delay(plug->through, plug->chosen,
                      steps_ms[step_within(at, by, last)] * THROUGH_MS);
    plug_look(model);
}

static void press_next(struct model *model)
{
    struct plug_state *plug = plug_of(model);
    plug->chosen = (plug->chosen + 1) % plug->count;
}

static bool has_several(const struct model *model)
{
    return plug_of(model)->count > 1;
}

static bool is_open(const struct model *model)
{
    return plug_of(model)->through != NULL;
}

static void time_passes(struct model *model, uint64_t elapsed_ns)
{
    struct plug_state *plug = plug_of(model);
    const uint64_t beat_ns = THROUGH_SECOND / BEATS_PER_SECOND;
    uint64_t before_ns = plug->time_ns;
    /* This omits time during which the computer was busy, but the real app waits through that
     * too. */
    (void)elapsed_ns;
    plug->time_ns = model->wall_ns() - plug->began_ns;
    model->redraw |= plug->time_ns / beat_ns != before_ns / beat_ns;
    if (plug->time_ns - plug->looked_ns >= THROUGH_SECOND / DRAWS_PER_SECOND)
        plug_look(model);
}

#define FAULT(key, state, en, ko)                                                                  \
    {                                                                                              \
        key, IN_HELP, {en, ko}, .step = press_fault, .by = (state), .group = KEYS_BREAK            \
    }

static const struct action keys[] = {
    FAULT("x", LINE_KILLED, "reset and refuse connections", "커넥션 리셋 및 접속 거절"),
    FAULT("z", LINE_FROZEN, "freeze the server", "서버 프리즈"),
    FAULT("n", LINE_CUT, "network partition", "네트워크 단절"),
    FAULT("d", LINE_SLOW, "delay responses", "응답 지연"),
    FAULT("f", LINE_LOSES, "drop responses", "응답 드롭"),
    FAULT("r", LINE_WELL, "recover", "복구"),
    {"Enter", UNLISTED, .step = press_fault, .by = LINE_WELL},
    {"Tab", ON_LINE, {"next server", "다음 서버"}, .call = press_next, .here = has_several},
    {"+", ON_LINE, {"more delay", "지연 늘리기"}, .step = press_delay, .by = 1, .second = '='},
    {"-", ON_LINE, {"less delay", "지연 줄이기"}, .step = press_delay, .by = -1},
    {0}};
static const struct listener listener = {.moves = is_open, .time = time_passes};

static const struct screen through_screen = {.name = "through",
                                             .bytes = sizeof(struct plug_state),
                                             .back = TO_THE_SHELL,
                                             .draw = view_through,
                                             .keys = keys,
                                             .listener = &listener};

const struct screen *const through_screens[] = {&through_screen, NULL};
