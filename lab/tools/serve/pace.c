/* Keeps simulated time in step with the wall clock. See pace.h. */
#include "lab/tools/serve/pace.h"

#define SPEED_WINDOW_NS UINT64_C(1000000000)

void pace_begin(struct pace *pace, uint64_t wall_ns, uint64_t world_ns)
{
    *pace = (struct pace){.wall_ns = wall_ns,
                          .world_ns = world_ns,
                          .latest_wall_ns = wall_ns,
                          .since_wall_ns = wall_ns,
                          .since_world_ns = world_ns,
                          .speed = 100};
}

static void speed_measure(struct pace *pace, uint64_t wall_ns, uint64_t world_ns)
{
    uint64_t elapsed_ns = wall_ns - pace->since_wall_ns;
    if (elapsed_ns < SPEED_WINDOW_NS)
        return;
    pace->speed = world_ns < pace->since_world_ns
                      ? 0
                      : (uint32_t)((world_ns - pace->since_world_ns) / (elapsed_ns / 100));
    pace->since_wall_ns = wall_ns;
    pace->since_world_ns = world_ns;
}

uint64_t pace_due_ns(struct pace *pace, uint64_t wall_ns)
{
    if (wall_ns > pace->latest_wall_ns + PACE_MAX_GAP_NS)
        pace->wall_ns += wall_ns - pace->latest_wall_ns - PACE_MAX_GAP_NS;
    if (wall_ns > pace->latest_wall_ns)
        pace->latest_wall_ns = wall_ns;
    uint64_t world_ns = pace->world_ns + (pace->latest_wall_ns - pace->wall_ns);
    speed_measure(pace, pace->latest_wall_ns, world_ns);
    return world_ns;
}

void pace_fell_behind(struct pace *pace, uint64_t world_ns)
{
    pace->wall_ns = pace->latest_wall_ns;
    pace->world_ns = world_ns;
}

uint64_t pace_wall_ns(const struct pace *pace, uint64_t world_ns)
{
    return world_ns < pace->world_ns ? pace->wall_ns : pace->wall_ns + (world_ns - pace->world_ns);
}

uint32_t pace_speed(const struct pace *pace)
{
    return pace->speed;
}
