/* A browser has no ports, so serve_open fails, and the other functions are never reached. */
#include "lab/tools/serve/serve.h"

#include <errno.h>
#include <string.h>

#include "lab/base/errors.h"

struct serve *serve_open(struct session *, const struct serve_options *, struct error *error)
{
    error_set(error, ERROR_NO_SOCKETS, 0, strerror(ENOSYS));
    return NULL;
}

void serve_close(struct serve *)
{
}

void serve_handle_output(struct serve *, const struct external_app_output *)
{
}

int serve_descriptor(const struct serve *)
{
    return -1;
}

bool serve_turn(struct serve *)
{
    return false;
}

void serve_set_paused(struct serve *, bool)
{
}

struct serve_half_open serve_half_open(const struct serve *)
{
    return (struct serve_half_open){0};
}
