/* Compares a request's headers as Tomcat and Spring do.  See handshake.h. */
#include "sim/net/handshake.h"

#include <string.h>

#include "sim/engine/str.h"
#include "sim/engine/text.h"

static void head_append_with_port(struct text *text, const char *authority)
{
    text_add(text, authority);
    if (strchr(authority, ':') == NULL)
        text_add(text, ":80");
}

/* WebUtils.isSameOrigin compares the scheme, the host and the port. */
static bool head_is_same_origin(const struct request_head *head)
{
    static const char scheme[] = "http://";
    if (head->origin[0] == 0)
        return true;
    if (strncmp(head->origin, scheme, strlen(scheme)) != 0)
        return false;

    char origin[sizeof head->origin + 4];
    char host[sizeof head->host + 4];
    head_append_with_port(&TEXT(origin), head->origin + strlen(scheme));
    head_append_with_port(&TEXT(host), head->host);
    return strcmp(origin, host) == 0;
}

uint16_t request_head_flags(const struct request_head *head)
{
    uint16_t flags = 0;
    if (head->has_invalid_host)
        flags |= HEAD_INVALID_HOST;
    if (!text_same_key(head->upgrade, "websocket"))
        flags |= HEAD_NO_UPGRADE;
    if (!word_listed("upgrade", head->connection) && !word_listed("Upgrade", head->connection))
        flags |= HEAD_NO_CONNECTION;
    if (!head_is_same_origin(head))
        flags |= HEAD_CROSS_ORIGIN;
    if (head->lacks_key)
        flags |= HEAD_NO_KEY;
    if (head->lacks_version)
        flags |= HEAD_NO_VERSION;
    return flags;
}
