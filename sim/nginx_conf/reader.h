/* What the files of the reader share. */
#ifndef SIM_NGINX_CONF_READER_H
#define SIM_NGINX_CONF_READER_H

#include "sim/nginx_conf/values.h"

#define NGINX_MAX_WARNINGS 20u

/* These record the error, or warn if reading is lenient.  They always return false. */
bool nginx_report(struct nginx_conf *conf, struct nginx_problem problem, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
#define NGINX_REFUSE(conf, directive, ...)                                                         \
    nginx_report(conf, nginx_problem_at(NGINX_INVALID, directive), __VA_ARGS__)
bool nginx_report_unsupported(struct nginx_conf *conf, const struct nginx_directive *directive,
                              const char *word, const char *noun);
/* Reports something that does not stop nginx. */
void nginx_notify(struct nginx_conf *conf, struct nginx_problem problem, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
struct nginx_problem nginx_problem_at(enum nginx_problem_kind kind,
                                      const struct nginx_directive *directive);

/* Adds the last directive to the index of names. */
void nginx_conf_index_last(struct nginx_conf *conf);
/* Like nginx_conf_next, but searches all blocks. */
const struct nginx_directive *nginx_conf_next_anywhere(const struct nginx_conf *conf,
                                                       const struct nginx_directive *previous,
                                                       const char *name);
const struct nginx_directive *nginx_conf_upstream(const struct nginx_conf *conf, const char *name);
/* Returns the map that defines a variable, whose name has no $. */
const struct nginx_directive *nginx_conf_map(const struct nginx_conf *conf, const char *name);
void nginx_conf_target(const struct nginx_conf *conf, const struct nginx_directive *pass,
                       char target[NGINX_NAME]);
bool nginx_is_in_stream(const struct nginx_directive *directive);
/* Appends the Host header in lower case, without its port. */
void nginx_request_host(const struct nginx_request *request, struct text *text);
/* Whether an enclosing block may supply the directive.  This is true outside the table. */
bool nginx_is_inherited(const char *name);
/* Whether nginx has a directive with this name outside the table. */
bool nginx_is_other_directive(const char *name);
bool nginx_is_builtin_variable(const char *name);
bool nginx_is_fixed_variable(const char *name); /* A map cannot redefine it. */
bool nginx_is_evaluated_variable(const char *name);

/* A check returns false after it has reported a problem. */
typedef bool nginx_directive_check(struct nginx_conf *conf,
                                   const struct nginx_directive *directive);
nginx_directive_check nginx_check_listen, nginx_check_server_name, nginx_check_location,
    nginx_check_upstream, nginx_check_upstream_server, nginx_check_proxy_pass,
    nginx_check_proxy_redirect, nginx_check_map, nginx_check_map_entry, nginx_check_variable_syntax,
    nginx_check_method;
uint32_t nginx_count_listening_sockets(const struct nginx_conf *conf);
void nginx_warn_of_server_names(struct nginx_conf *conf);
/* Checks the names that nginx resolves at the end of the http block, up to index `end`. */
void nginx_check_references(struct nginx_conf *conf, uint32_t end);

#endif
