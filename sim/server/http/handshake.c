/* See handshake.h. */
#include "sim/server/http/handshake.h"

#include <string.h>

#include "sim/server/server_state.h"
#include "sim/server/spring_log.h"

/* Tomcat's page also has a style sheet. */
static const char tomcat_bad_request[] =
    "<!doctype html><html lang=\"en\"><head><title>HTTP Status 400 – Bad Request</title></head>"
    "<body><h1>HTTP Status 400 – Bad Request</h1></body></html>";

/* Tomcat parses the request, OriginHandshakeInterceptor runs next, and the handler runs last. */
struct handshake_verdict handshake_judge(const struct world *world, uint32_t id, uint16_t flags)
{
    if ((flags & HEAD_INVALID_HOST) != 0)
        return (struct handshake_verdict){400, tomcat_bad_request, NULL};
    if ((flags & HEAD_UNKNOWN_PATH) != 0)
        return (struct handshake_verdict){404, "", NULL};
    if ((flags & HEAD_PAGE_PATH) != 0)
        return (struct handshake_verdict){200, "", NULL};
    if (parameter_get(world, id, SERVER_WEBSOCKET) == 0)
        return (struct handshake_verdict){400, "", NULL};
    if ((flags & HEAD_CROSS_ORIGIN) != 0 &&
        parameter_get(world, id, SERVER_ALLOWED_ORIGINS) == ORIGINS_SAME)
        return (struct handshake_verdict){403, "", NULL};
    if ((flags & HEAD_NO_UPGRADE) != 0)
        return (struct handshake_verdict){400, "Can \"Upgrade\" only to \"WebSocket\".",
                                          "Handshake failed due to invalid Upgrade header: null"};
    if ((flags & HEAD_NO_CONNECTION) != 0)
        return (struct handshake_verdict){
            400, "\"Connection\" must be \"upgrade\".",
            "Handshake failed due to invalid Connection header[close]"};
    if ((flags & HEAD_NO_KEY) != 0)
        return (struct handshake_verdict){400, "", NULL};
    if ((flags & HEAD_NO_VERSION) != 0)
        return (struct handshake_verdict){426, "", NULL};
    return (struct handshake_verdict){101, "", NULL};
}

uint32_t handshake_respond(struct world *world, uint32_t id, uint16_t flags)
{
    const struct handshake_verdict verdict = handshake_judge(world, id, flags);
    handshake_log(world, id, &verdict);
    return verdict.status;
}

/* Spring Boot 3.5.6 logs this at ERROR, whereas 3.5.16 does so only at DEBUG. */
void handshake_log(struct world *world, uint32_t id, const struct handshake_verdict *verdict)
{
    if (verdict->error != NULL && server_stack_is_tomcat(parameter_get(world, id, SERVER_STACK)))
        spring_log(world, id, SEVERITY_ERROR, "o.s.w.s.s.s.DefaultHandshakeHandler", "\"%s\"",
                   verdict->error);
}

bool handshake_is_endpoint(const struct world *world, uint32_t id, const char *path)
{
    const char *endpoint = parameter_text(world, id, SERVER_WS_PATH);
    const size_t bytes = strcspn(path, "?");
    return parameter_get(world, id, SERVER_WEBSOCKET) != 0 && strlen(endpoint) == bytes &&
           strncmp(path, endpoint, bytes) == 0;
}
