/*
 * The files in /etc/nginx: those of Debian's package, and a site for the machine's nginx.
 *
 * They are generated from the balancer's parameters until a command needs to change or copy one.
 * That command stores all of them on the disk, and from then on the files decide the parameters.
 */
#ifndef SIM_BALANCER_NGINX_PACKAGE_H
#define SIM_BALANCER_NGINX_PACKAGE_H

#include "sim/machine/text_file.h"

#define NGINX_DIRECTORY  "/etc/nginx"
#define NGINX_MAIN_FILE  NGINX_DIRECTORY "/nginx.conf"
#define NGINX_PATH_BYTES 256u

struct nginx_package_file {
    const char *path;
    enum data_format format;
    /* Appends the text for a balancer.  A link's text is its target. */
    void (*generate)(struct text *text, const struct world *world, uint32_t id);
};
extern const struct nginx_package_file nginx_package_files[]; /* A NULL path ends it. */

/* Returns the machine's first nginx with mode=http, which reads /etc/nginx, or 0. */
uint32_t nginx_package_owner(const struct world *world, uint32_t machine);
bool nginx_package_is_stored(const struct world *world, uint32_t machine);
bool nginx_package_is_generated(const struct world *world, uint32_t machine);
/* Stores the generated files, if there are any.  A disk error changes nothing. */
enum file_error nginx_package_store(struct world *world, uint32_t machine);
/* Appends the target of a stored or generated link.  Returns false if there is none at the path. */
bool nginx_package_read_link(const struct world *world, uint32_t machine, const char *path,
                             struct text *text);
/* Replaces the text with the path to which links lead.  In a loop, that is one of the links. */
void nginx_package_follow(const struct world *world, uint32_t machine, const char *path,
                          struct text *text);
/* Appends a text file, following links.  Returns false if there is none at the path. */
bool nginx_package_read(const struct world *world, uint32_t machine, const char *path,
                        struct text *text);
/* Returns the line that stands for a policy in the generated site, or "". */
const char *nginx_package_policy_line(uint64_t policy);

#endif
