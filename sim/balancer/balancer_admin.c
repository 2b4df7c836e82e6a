/*
 * `tell BALANCER WORDS`: HAProxy's runtime API, as far as it is about servers, and nginx's reload.
 */
#include <string.h>

#include "sim/balancer/balancer_state.h"
#include "sim/balancer/nginx_files.h"
#include "sim/engine/str.h"

#define FRONTEND_NAME "front" /* of the only one there is */
#define BACKEND_NAME  "back"

static const char *status_of(const struct backend *backend)
{
    if (backend->admin == BACKEND_MAINT || backend->is_listed_down)
        return "MAINT";
    if (backend->admin == BACKEND_DRAIN)
        return "DRAIN";
    return backend->up ? "UP" : "DOWN";
}

static void column(struct text *text, uint64_t number)
{
    text_printf(text, "%" PRIu64 ",", number);
}

/* Columns of HAProxy's CSV under their names; those without a model here are left out. */
static void show_stat(const struct world *world, const struct balancer *b, struct text *text)
{
    text_add(text,
             "# pxname,svname,scur,stot,eresp,status,weight,chkfail,chkdown,lastchg,downtime\n");
    text_add(text, "front,FRONTEND,");
    column(text, b->connections);
    column(text, b->requests);
    text_add(text, ",OPEN,,,,,\n");
    for (uint32_t i = 0; i < b->backend_count; i++) {
        const struct backend *backend = &b->backends[i];
        if (backend->component == 0)
            continue;
        text_printf(text, BACKEND_NAME ",%s,", component_at(world, backend->component)->name);
        column(text, backend->current);
        column(text, backend->total);
        column(text, backend->errors);
        text_printf(text, "%s,", status_of(backend));
        column(text, backend->weight);
        column(text, backend->failures);
        column(text, backend->downs);
        column(text, (world->now_ns - backend->changed_ns) / SECOND_NS);
        uint64_t open_ns = backend->up ? 0 : world->now_ns - backend->changed_ns;
        text_add_u64(text, (backend->down_ns + open_ns) / SECOND_NS);
        text_add_char(text, '\n');
    }
}

/* Version 1 of the format, with all its columns. */
static void server_state(const struct world *world, uint32_t id, uint32_t place, struct text *text)
{
    static const unsigned admins[] = {
        [BACKEND_READY] = 0, [BACKEND_DRAIN] = 8, [BACKEND_MAINT] = 1};
    const struct backend *backend = &balancer_of(world, id)->backends[place];
    uint64_t rise = parameter_get(world, id, BALANCER_RISE);
    uint64_t fall = parameter_get(world, id, BALANCER_FALL);
    bool checks = parameter_get(world, id, BALANCER_CHECK) != 0;
    bool passed = backend->status == CHECK_L4OK || backend->status == CHECK_L7OKD;
    const uint64_t columns[] = {backend->up && backend->admin != BACKEND_MAINT ? 2 : 0,
                                admins[backend->admin],
                                backend->weight,
                                backend->weight,
                                (world->now_ns - backend->changed_ns) / SECOND_NS,
                                backend->status == 0 ? 1 : backend->status, /* HCHK_STATUS_INI */
                                backend->status == 0 ? 0
                                : passed             ? 3
                                                     : 2,
                                backend->up ? rise + fall - 1 - backend->in_a_row
                                            : backend->in_a_row,
                                checks ? 6 : 0,
                                0,
                                0,
                                0};
    text_printf(text, "3 " BACKEND_NAME " %u %s ", place + 1,
                component_at(world, backend->component)->name);
    text_add_ip(text, tcp_address(world, component_at(world, backend->component)->machine));
    for (unsigned i = 0; i < sizeof columns / sizeof *columns; i++)
        text_printf(text, " %" PRIu64, columns[i]);
    text_printf(text, " - %u - 0 0 - - 0\n", component_port(world, backend->component));
}

static void show_servers_state(const struct world *world, uint32_t id, struct text *text)
{
    const struct balancer *b = balancer_of(world, id);
    text_add(text,
             "1\n# be_id be_name srv_id srv_name srv_addr srv_op_state srv_admin_state srv_uweight "
             "srv_iweight srv_time_since_last_change srv_check_status srv_check_result "
             "srv_check_health srv_check_state srv_agent_state bk_f_forced_id srv_f_forced_id "
             "srv_fqdn srv_port srvrecord srv_use_ssl srv_check_port srv_check_addr srv_agent_addr "
             "srv_agent_port\n");
    for (uint32_t i = 0; i < b->backend_count; i++)
        if (b->backends[i].component != 0)
            server_state(world, id, i, text);
}

static void info_row(struct text *text, const char *name, uint64_t number)
{
    text_printf(text, "%s: %" PRIu64 "\n", name, number);
}

/* Its rows that have a model here. */
static void show_info(const struct world *world, uint32_t id, struct text *text)
{
    const struct balancer *b = balancer_of(world, id);
    uint64_t up_s = (world->now_ns - b->started_ns) / SECOND_NS;
    text_add(text, "Name: HAProxy\nVersion: 2.6.12\nUptime: ");
    text_printf(text, "%" PRIu64 "d %" PRIu64 "h%02" PRIu64 "m%02" PRIu64 "s\n", up_s / 86400,
                up_s / 3600 % 24, up_s / 60 % 60, up_s % 60);
    info_row(text, "Uptime_sec", up_s);
    info_row(text, "Maxconn", parameter_get(world, id, BALANCER_MAXCONN));
    info_row(text, "CurrConns", b->connections);
    info_row(text, "CumReq", b->requests);
    text_printf(text, "node: %s\n", component_at(world, component_at(world, id)->machine)->name);
}

/* "back/app-1", or app-1 alone. */
static struct backend *named(const struct world *world, struct balancer *b, const char *word)
{
    const char *slash = strchr(word, '/');
    uint32_t place = backend_find(world, b, slash ? slash + 1 : word);
    return place ? &b->backends[place - 1] : NULL;
}

static bool administrate(struct world *world, uint32_t id, const char *name,
                         enum backend_admin admin, struct text *answer)
{
    struct backend *backend = named(world, balancer_of(world, id), name);
    if (!backend) {
        text_add(answer, "No such server.");
        return true;
    }
    if (backend->admin != BACKEND_READY && admin == BACKEND_READY)
        backend_join(balancer_of(world, id), backend);
    enum backend_admin before = (enum backend_admin)backend->admin;
    backend->admin = (uint16_t)admin;
    balancer_log_admin(world, id, backend, before);
    trace(world, id, TRACE_BACKEND_ADMIN, backend->component, admin);
    if (admin == BACKEND_READY)
        front_queue_moves(world, id);
    else
        front_queue_leaves(world, id, (uint32_t)(backend - balancer_of(world, id)->backends) + 1);
    return true;
}

static bool set_server(struct world *world, uint32_t id, const struct command *words,
                       struct text *answer)
{
    static const char *const states[] = {"ready", "drain", "maint"};
    for (unsigned i = 0; i < sizeof states / sizeof *states; i++)
        if (words->count == 5 && text_same_key(command_word(words, 3), "state") &&
            text_same_key(command_word(words, 4), states[i]))
            return administrate(world, id, command_word(words, 2), (enum backend_admin)i, answer);
    text_add(answer, "'set server <srv> state' expects 'ready', 'drain' and 'maint'.");
    return true;
}

/* False: it is no whole number, or none that fits. */
static bool number_read(const char *words, uint64_t *number)
{
    const char *end = str_read_number(words, 10000000, number);
    return end != NULL && *end == 0;
}

/* Of the frontend: how many clients it accepts; more wait in the kernel.  Of a server: how many
 * requests it gets at once; more wait here. */
static void set_maxconn(struct world *world, uint32_t id, const struct command *words,
                        struct text *answer)
{
    bool frontend = text_same_key(command_word(words, 2), "frontend");
    uint64_t number;
    if (words->count != 5 || (!frontend && !text_same_key(command_word(words, 2), "server"))) {
        text_add(answer, "'set maxconn' only supports 'frontend' and 'server'.");
        return;
    }
    if (!number_read(command_word(words, 4), &number)) {
        text_add(answer, "Integer value expected.");
        return;
    }
    struct backend *backend =
        frontend ? NULL : named(world, balancer_of(world, id), command_word(words, 3));
    if (frontend && !text_same_key(command_word(words, 3), FRONTEND_NAME))
        text_add(answer, "No such frontend.");
    else if (frontend)
        parameter_put(world, id, BALANCER_MAXCONN, number);
    else if (backend == NULL)
        text_add(answer, "No such server.");
    else
        backend->maxconn = number;
    front_queue_moves(world, id);
}

static bool balancer_shows(const struct world *world, uint32_t id, const struct command *words,
                           struct text *answer)
{
    const char *what = command_word(words, 1);
    if (!text_same_key(command_word(words, 0), "show"))
        return false;
    if (text_same_key(what, "stat") && words->count == 2)
        show_stat(world, balancer_of(world, id), answer);
    else if (text_same_key(what, "info") && words->count == 2)
        show_info(world, id, answer);
    else if (text_same_key(what, "servers") && words->count >= 3 &&
             text_same_key(command_word(words, 2), "state"))
        show_servers_state(world, id, answer);
    else
        return false;
    return true;
}

bool balancer_tell(struct world *world, uint32_t id, const struct command *words,
                   struct text *answer, struct error *error)
{
    const char *first = command_word(words, 0), *second = command_word(words, 1);
    bool server = text_same_key(second, "server");
    if (!component_at(world, id)->up)
        return error_set(error, ERROR_NOT_UP, 0, component_at(world, id)->name);
    const bool is_signal = words->count == 2 && text_same_key(second, "SIGHUP");
    if (text_same_key(first, "reload") && (words->count == 1 || is_signal) &&
        balancer_is_nginx(world, id)) {
        if (component_at(world, id)->paused)
            return error_set(error, ERROR_IS_PAUSED, 0, component_at(world, id)->name);
        /* The sender of a signal gets no result, so an error appears only in error.log. */
        if (is_signal) {
            nginx_files_reload(world, id, &TEXT((char[1]){0}));
            return true;
        }
        return nginx_files_reload(world, id, answer) || error_exit(error, 1);
    }
    if (balancer_shows(world, id, words, answer))
        return true;
    if (text_same_key(first, "set") && text_same_key(second, "maxconn"))
        set_maxconn(world, id, words, answer);
    else if (text_same_key(first, "set") && server)
        set_server(world, id, words, answer);
    else if (text_same_key(first, "disable") && words->count == (server ? 3 : 2))
        administrate(world, id, command_word(words, server ? 2 : 1), BACKEND_MAINT, answer);
    else if (text_same_key(first, "enable") && words->count == (server ? 3 : 2))
        administrate(world, id, command_word(words, server ? 2 : 1), BACKEND_READY, answer);
    else
        text_add(answer, "Unknown command. Try: show stat, show servers state, show info, disable "
                         "server <srv>, enable server <srv>, set server <srv> state "
                         "ready|drain|maint, set maxconn frontend|server <name> <number>");
    balancer_settle(world, id);
    return true;
}
