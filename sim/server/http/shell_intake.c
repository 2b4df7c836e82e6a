/* See shell_intake.h. */
#include "sim/server/http/shell_intake.h"

#include <string.h>

#include "sim/route/process_routes.h"
#include "sim/server/http/handshake.h"
#include "sim/server/server_state.h"

/* The path /issue requests the route `issue`. Returns 0 if there is no such route. */
static uint32_t route_of_path(const struct world *world, const char *path)
{
    char name[NAME_BYTES];
    text_add_bytes(&TEXT(name), path + 1, strcspn(path + 1, "/?"));
    const uint32_t id = component_find(world, name);
    return id != 0 && component_at(world, id)->kind == KIND_ROUTE ? id : 0;
}

static bool path_is_known(const struct world *world, const char *path)
{
    return strcspn(path + 1, "?") == 0 || route_of_path(world, path) != 0 ||
           strstr(path, "health") != NULL;
}

/* A server without routes, or with `calls=`, responds to every path, unless a proxy has turned one
 * of the app's own paths into another. */
static bool path_is_missing(const struct world *world, uint32_t id, const char *typed,
                            const char *received)
{
    if (path_is_known(world, received))
        return false;

    const char *ws_path = parameter_text(world, id, SERVER_WS_PATH);
    if (strcmp(typed, received) != 0 &&
        (path_is_known(world, typed) || strncmp(typed, ws_path, strlen(ws_path)) == 0))
        return true;

    uint32_t routes[ROUTES_MAX];
    return routes_served(world, id, routes) != 0 &&
           parameter_text_by_name(world, id, "calls")[0] == 0;
}

struct message shell_intake_resolve(const struct world *world, uint32_t id,
                                    struct shell_request *request, const struct message *message)
{
    const struct request_text *text = &request->forwarded;
    const uint32_t route = route_of_path(world, text->path);
    struct message resolved = *message;
    request->responder = id;
    request->is_handshake = request->session_failed = false;

    /* A route may have the endpoint's name, and then it still gets the plain requests. */
    if (text->head.has_invalid_host) {
        resolved.flags |= HEAD_INVALID_HOST;
    } else if (handshake_is_endpoint(world, id, text->path) &&
               (route == 0 || text->head.upgrade[0] != 0)) {
        resolved = ws_upgrade_request(request->visitor, false);
        resolved.flags = request_head_flags(&text->head) | (message->flags & HTTP_FLAG_CLOSE);
        request->is_handshake = true;
    } else if (route != 0) {
        http_set_request(&resolved, message->http.request, route);
    } else if (strstr(text->path, "health") != NULL) {
        resolved.flags |= http_path_flags(text->path);
    } else if (path_is_missing(world, id, request->typed.path, text->path)) {
        resolved.flags |= HEAD_UNKNOWN_PATH;
    }
    return resolved;
}
