/* Translates a valid nginx configuration into the parameters of a balancer. */
#ifndef SIM_BALANCER_NGINX_PARAMETERS_H
#define SIM_BALANCER_NGINX_PARAMETERS_H

#include "sim/engine/world.h"

struct nginx_conf;

/* Returns the machine that a name or an address means on the machine `from`, or 0. */
uint32_t nginx_parameters_find_machine(const struct world *world, uint32_t from, const char *host);
/* Returns the server at HOST:PORT, whether it is running or not, or 0. */
uint32_t nginx_parameters_find_server(const struct world *world, uint32_t from, const char *host,
                                      uint32_t port);
/* Returns false, and sets the configuration's error, if a balancer cannot represent it. */
bool nginx_parameters_check(const struct world *world, uint32_t id, struct nginx_conf *conf);
/* Sets every parameter that has a directive, so a removed directive returns to nginx's default. */
void nginx_parameters_apply(struct world *world, uint32_t id, const struct nginx_conf *conf);

/* Appends the IPv4 address of a host name, if it has one. */
void nginx_parameters_resolve(const struct world *world, uint32_t from, const char *host,
                              struct text *address);
/* Returns the bits of enum listen_address for a configuration. */
unsigned nginx_parameters_listen_addresses(const struct world *world, uint32_t id,
                                           const struct nginx_conf *conf);
/* Appends the address to which the simulated users connect. */
void nginx_parameters_user_address(const struct world *world, uint32_t id,
                                   const struct nginx_conf *conf, struct text *address);

#endif
