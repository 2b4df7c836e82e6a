/*
 * The request headers that decide a WebSocket handshake.
 *
 * curl and nginx's configuration work on their text.  A simulated message carries only flags for
 * what is wrong with them, so a message without these flags is a browser's correct request.
 */
#ifndef SIM_NET_HANDSHAKE_H
#define SIM_NET_HANDSHAKE_H

#include <stdint.h>

/* Any request may have this flag.  It shares its bit with HTTP_FLAG_LAST of a response. */
#define HEAD_INVALID_HOST 16u
/* Any request may have this flag, too.  It shares its bit with HTTP_FLAG_SESSION of a response. */
#define HEAD_UNKNOWN_PATH 64u
/* Only WS_UPGRADE has these, because other requests keep their cookie in the same bits. */
#define HEAD_PAGE_PATH     256u /* The handshake asks for an ordinary page. */
#define HEAD_NO_VERSION    512u
#define HEAD_NO_KEY        2048u
#define HEAD_NO_UPGRADE    8192u
#define HEAD_NO_CONNECTION 16384u
#define HEAD_CROSS_ORIGIN  32768u

/* An absent header is an empty string. */
struct request_head {
    char host[128], origin[128], upgrade[64], connection[64];
    bool has_invalid_host; /* Host is repeated or malformed, or an HTTP/1.1 request lacks it. */
    bool lacks_key, lacks_version; /* Sec-WebSocket-Key, and Sec-WebSocket-Version: 13. */
};

/* Returns the HEAD_ flags that the request has as a handshake. */
uint16_t request_head_flags(const struct request_head *head);

#endif
