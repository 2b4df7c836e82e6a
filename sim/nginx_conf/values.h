/* Parses the arguments of nginx's directives.  An invalid number leaves the result unchanged. */
#ifndef SIM_NGINX_CONF_VALUES_H
#define SIM_NGINX_CONF_VALUES_H

#include "sim/nginx_conf/nginx_conf.h"
#include "sim/engine/str.h"

/* nginx's timers in milliseconds accept no months or years, and those in seconds no `ms`. */
enum nginx_time_units { NGINX_ANY_UNITS, NGINX_MILLISECONDS, NGINX_SECONDS };

struct nginx_address {
    char host[NGINX_NAME];
    uint32_t port; /* 80 by default. */
    bool has_port;
};

bool nginx_same_name(const char *a, const char *b);

bool nginx_parse_number(const char *text, uint64_t *number);
bool nginx_is_size(const char *text);
bool nginx_parse_time(const char *text, enum nginx_time_units units, uint64_t *ns);
/* These return NULL, or nginx's description of the error. */
const char *nginx_parse_address(const char *text, struct nginx_address *address);
const char *nginx_parse_listen(const char *text, struct nginx_address *address);
bool nginx_is_numeric_host(const char *host);
bool nginx_is_default_listen(const struct nginx_directive *listen);
/* Applies a parameter such as weight=2.  Returns false if it is invalid. */
bool nginx_parse_server_parameter(const char *word, enum nginx_time_units units,
                                  struct nginx_server *server);
/* Reads $name or ${name} in lower case, and returns the text after it, or NULL without the }. */
const char *nginx_parse_variable(const char *dollar, char name[NGINX_NAME]);

enum nginx_match { NGINX_PREFIX, NGINX_EXACT, NGINX_REGEX, NGINX_NAMED, NGINX_BAD_MODIFIER };
enum nginx_match nginx_parse_location(const struct nginx_directive *location, const char **path);

#endif
