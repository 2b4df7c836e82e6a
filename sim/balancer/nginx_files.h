/*
 * Reads /etc/nginx for `nginx -t`, a start and a reload.  A function that returns false has changed
 * no setting, and appends "MESSAGE in FILE:LINE" to `message`.
 */
#ifndef SIM_BALANCER_NGINX_FILES_H
#define SIM_BALANCER_NGINX_FILES_H

#include "sim/engine/world.h"

/* Receives a message that does not stop nginx, with its level in error.log. */
typedef void nginx_files_notice(void *user, const char *level, const char *message);

/* `notice` may be NULL. */
bool nginx_files_test(const struct world *world, uint32_t id, struct text *message,
                      nginx_files_notice *notice, void *user);
struct nginx_word_visitor;
void nginx_files_visit_words(const struct world *world, uint32_t id,
                             const struct nginx_word_visitor *visitor);
/* Appends each file of a valid configuration, as `nginx -T` does. */
void nginx_files_dump(const struct world *world, uint32_t id, struct text *text);
/* Loads the files into a starting balancer.  If they are invalid, it logs why and exits. */
bool nginx_files_start(struct world *world, uint32_t id);
/* Restricts the open port to the addresses that the loaded files name. */
void nginx_files_bind(struct world *world, uint32_t id);
/* Returns whether the component is an nginx whose last start ended that way. */
bool nginx_files_failed_start(const struct world *world, uint32_t id);
/* Loads the files into a running nginx, and replaces its workers.  It logs an error too.  If the
 * new addresses cannot be bound, it only logs that, because the master fails after the signal. */
bool nginx_files_reload(struct world *world, uint32_t id, struct text *message);
/* Frees the loaded configuration, so that the parameters alone decide what is forwarded. */
void nginx_files_unload(struct world *world, uint32_t id);

/* Returns whether the files differ from the loaded ones in more than comments and spacing. */
bool nginx_files_need_reload(const struct world *world, uint32_t id);

/* Why a request for / would fail if nginx started with the files now. */
enum nginx_files_problem {
    NGINX_FILES_USABLE,
    NGINX_FILES_INVALID,
    NGINX_FILES_UNSUPPORTED, /* Real nginx may accept the files. */
    NGINX_FILES_NO_LOCATION,
    NGINX_FILES_BAD_HOST,
    NGINX_FILES_NO_UPSTREAM, /* Each server is marked down, or is not listening. */
    NGINX_FILES_BAD_PATH,    /* The URI in proxy_pass turns / into a path that the app lacks. */
    NGINX_FILES_LOOPBACK,
    NGINX_FILES_BIND /* A start would work, but the running nginx cannot load these addresses. */
};
enum nginx_files_problem nginx_files_find_problem(const struct world *world, uint32_t id);

#endif
