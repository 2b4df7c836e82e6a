/* TLS at the server: the handshake of a channel. */
#include "sim/net/tls_server.h"
#include "sim/server/server_state.h"

bool secure_message(struct world *world, uint32_t id, uint32_t channel,
                    const struct message *message)
{
    struct channel *s = channel_at(world, server_of(world, id), channel);
    struct tls_side side = {
        .version = s->tls, .resumed = s->resumed != 0, .secure = s->state != CHANNEL_SECURING};
    if (!tls_side_receive(world, s->socket, id,
                          (enum http_version)parameter_get(world, id, SERVER_HTTP), &side, message))
        return false;
    s->tls = side.version;
    s->resumed = side.resumed;
    if (side.secure)
        s->state = CHANNEL_OPEN;
    return true;
}
