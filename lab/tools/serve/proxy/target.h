/*
 * Declares the servers that `serve --through` proxies, which must run on this computer. Parsing a
 * target performs no name lookup and opens no socket.
 */
#ifndef LAB_TOOLS_SERVE_PROXY_TARGET_H
#define LAB_TOOLS_SERVE_PROXY_TARGET_H

#include "lab/tui/term/sockets_streams.h"
#include "sim/engine/error.h"

#define TARGETS_MAX       8u
#define TARGET_NAME_BYTES 17

struct target {
    char name[TARGET_NAME_BYTES];
    char address_text[24];   /* For example "127.0.0.1:5432". */
    struct loopback address; /* 127.0.0.1 for `localhost`. */
    bool is_localhost;       /* Set for `localhost`: try ::1 if 127.0.0.1 refuses. */
};

struct targets {
    struct target items[TARGETS_MAX];
    uint32_t count;
};

enum target_error {
    TARGET_OK,
    TARGET_BAD_FORM,
    TARGET_BAD_NAME,
    TARGET_BAD_PORT,
    TARGET_NOT_LOCAL,
    TARGET_DUPLICATE_NAME,
    TARGET_TOO_MANY,
    TARGET_OWN_PORT,
    TARGET_NO_PORTS,
    TARGET_WITH_FILE
};

/* Parses NAME=HOST:PORT and adds it to the targets. */
enum target_error targets_add(struct targets *targets, const char *text);
/* Checks that the proxy can listen on `first` and the following ports. With 0, the proxy chooses
 * its own ports. */
enum target_error targets_check_ports(const struct targets *targets, uint16_t first);
bool targets_have_port(const struct targets *targets, uint32_t port);
const char *target_error_message(enum target_error error, enum language language);

#endif
