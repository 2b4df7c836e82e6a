/* Handles the keys of the fault proxy's screen, and takes the snapshots that it is drawn from. */
#include "lab/tools/serve/screen/proxy/screen.h"

#include <string.h>

#include "lab/tools/serve/proxy/messages.h"

struct proxy_screen_state *proxy_screen_of(const struct model *model)
{
    return screen_state(model, fault_proxy_screens[0]);
}

static void take_proxy_snapshots(struct model *model)
{
    struct proxy_screen_state *proxy = proxy_screen_of(model);
    proxy->snapshot_ns = proxy->time_ns;
    for (uint32_t i = 0; i < proxy->count; i++)
        fault_proxy_snapshot(proxy->fault_proxy, i, &proxy->snapshots[i]);
    model->redraw = true;
}

void proxy_screen_show(struct model *model, struct proxy *fault_proxy)
{
    struct proxy_screen_state *proxy = proxy_screen_of(model);
    proxy->fault_proxy = fault_proxy;
    proxy->count = fault_proxy_endpoint_count(fault_proxy);
    proxy->start_ns = model->wall_ns();
    take_proxy_snapshots(model);
}

static void log_add(struct model *model, uint32_t target_index, bool is_detected, unsigned code)
{
    struct proxy_screen_state *proxy = proxy_screen_of(model);
    memmove(proxy->log + 1, proxy->log, (PROXY_LOG_ENTRIES - 1) * sizeof *proxy->log);
    proxy->log[0] = (struct proxy_screen_event){model->wall_ns() - proxy->start_ns, target_index,
                                                is_detected, code};
    proxy->log_count += proxy->log_count < PROXY_LOG_ENTRIES;
}

void proxy_screen_log_event(void *model, uint32_t target_index, enum proxy_event event)
{
    log_add(model, target_index, true, event);
}

static void press_fault(struct model *model, int state)
{
    struct proxy_screen_state *proxy = proxy_screen_of(model);
    if (!fault_proxy_set(proxy->fault_proxy, proxy->selected, (enum line_state)state))
        model_tell(model, "%s", proxy_port_taken_message(model->language));
    else if (proxy->snapshots[proxy->selected].state != (enum line_state)state)
        log_add(model, proxy->selected, false, (unsigned)state);
    take_proxy_snapshots(model);
}

static void press_delay(struct model *model, int delta)
{
    static const uint64_t steps_ms[] = {10,   20,   50,   100,   200,   500,
                                        1000, 2000, 5000, 10000, 30000, 60000};
    const uint32_t last = sizeof steps_ms / sizeof *steps_ms - 1;
    struct proxy_screen_state *proxy = proxy_screen_of(model);
    uint32_t at = 0;
    while (at < last && steps_ms[at] * FAULT_PROXY_MS < proxy->snapshots[proxy->selected].delay_ns)
        at++;
    fault_proxy_set_delay(proxy->fault_proxy, proxy->selected,
                          steps_ms[step_within(at, delta, last)] * FAULT_PROXY_MS);
    take_proxy_snapshots(model);
}

static void press_next(struct model *model)
{
    struct proxy_screen_state *proxy = proxy_screen_of(model);
    proxy->selected = (proxy->selected + 1) % proxy->count;
}

static bool has_several_targets(const struct model *model)
{
    return proxy_screen_of(model)->count > 1;
}

static bool is_open(const struct model *model)
{
    return proxy_screen_of(model)->fault_proxy != NULL;
}

static void time_passes(struct model *model, uint64_t)
{
    struct proxy_screen_state *proxy = proxy_screen_of(model);
    const uint64_t beat_ns = FAULT_PROXY_SECOND / BEATS_PER_SECOND;
    uint64_t before_ns = proxy->time_ns;
    /* `elapsed_ns` omits time during which the computer was busy, but the real app waits through
     * that too. */
    proxy->time_ns = model->wall_ns() - proxy->start_ns;
    model->redraw |= proxy->time_ns / beat_ns != before_ns / beat_ns;
    if (proxy->time_ns - proxy->snapshot_ns >= FAULT_PROXY_SECOND / DRAWS_PER_SECOND)
        take_proxy_snapshots(model);
}

#define FAULT(key, state, en, ko)                                                                  \
    {key, IN_HELP, {en, ko}, .step = press_fault, .by = (state), .group = KEYS_BREAK}

static const struct action keys[] = {
    FAULT("x", ENDPOINT_KILLED, "reset and refuse connections", "커넥션 리셋 및 접속 거절"),
    FAULT("z", ENDPOINT_FROZEN, "freeze the server", "서버 프리즈"),
    FAULT("n", ENDPOINT_PARTITIONED, "network partition", "네트워크 단절"),
    FAULT("d", ENDPOINT_SLOW, "delay responses", "응답 지연"),
    FAULT("f", ENDPOINT_DROPS_RESPONSES, "drop responses", "응답 드롭"),
    FAULT("r", ENDPOINT_HEALTHY, "recover", "복구"),
    {"Enter", UNLISTED, .step = press_fault, .by = ENDPOINT_HEALTHY},
    {"Tab", ON_LINE, {"next server", "다음 서버"}, .call = press_next, .here = has_several_targets},
    {"+", ON_LINE, {"more delay", "지연 늘리기"}, .step = press_delay, .by = 1, .second = '='},
    {"-", ON_LINE, {"less delay", "지연 줄이기"}, .step = press_delay, .by = -1},
    {0}};
static const struct listener listener = {.moves = is_open, .time = time_passes};

static const struct screen fault_proxy_screen = {.name = "through",
                                                 .bytes = sizeof(struct proxy_screen_state),
                                                 .back = TO_THE_SHELL,
                                                 .draw = view_fault_proxy,
                                                 .keys = keys,
                                                 .listener = &listener};

const struct screen *const fault_proxy_screens[] = {&fault_proxy_screen, NULL};
