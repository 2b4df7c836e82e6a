/* A browser has no ports, so serve_open fails, and the other functions are never reached. */
#include "lab/tools/serve/serve.h"

#include <errno.h>
#include <string.h>

#include "lab/base/errors.h"

struct serve *serve_open(struct session *session, const struct serve_options *options,
                         struct error *error)
{
    (void)session, (void)options;
    error_set(error, ERROR_NO_SOCKETS, 0, strerror(ENOSYS));
    return NULL;
}

void serve_close(struct serve *serve)
{
    (void)serve;
}

void serve_handle_output(struct serve *serve, const struct external_app_output *output)
{
    (void)serve, (void)output;
}

int serve_descriptor(const struct serve *serve)
{
    (void)serve;
    return -1;
}

bool serve_turn(struct serve *serve)
{
    (void)serve;
    return false;
}

void serve_set_paused(struct serve *serve, bool paused)
{
    (void)serve, (void)paused;
}

struct serve_half_open serve_half_open(const struct serve *serve)
{
    (void)serve;
    return (struct serve_half_open){0};
}
