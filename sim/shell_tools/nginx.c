/* Implements the nginx command, with the messages of Debian's nginx 1.22.1. */
#include "sim/balancer/balancer_state.h"
#include "sim/balancer/nginx_files.h"
#include "sim/balancer/nginx_package.h"
#include "sim/shell_tools/internal.h"

/* Debian's output, without the compiler's flags, the temporary paths and the dynamic modules. */
static const char nginx_command_build[] =
    "built with OpenSSL 3.0.19 27 Jan 2026\nTLS SNI support enabled\n"
    "configure arguments: --prefix=/usr/share/nginx --conf-path=/etc/nginx/nginx.conf "
    "--http-log-path=/var/log/nginx/access.log --error-log-path=stderr "
    "--lock-path=/var/lock/nginx.lock --pid-path=/run/nginx.pid "
    "--modules-path=/usr/lib/nginx/modules --with-compat --with-debug --with-pcre-jit "
    "--with-http_ssl_module --with-http_stub_status_module --with-http_realip_module "
    "--with-http_auth_request_module --with-http_v2_module --with-http_dav_module "
    "--with-http_slice_module --with-threads --with-http_gunzip_module "
    "--with-http_gzip_static_module --with-http_sub_module\n";

/* Debian's build logs to standard error in the format of error.log. */
static void nginx_command_log(const struct shell_run *run, const char *severity, const char *line)
{
    const uint32_t pid = shell_login_pid(run->world, run->machine) + 2;
    shell_append_date(run->text, "%Y/%m/%d %H:%M:%S", run->world->now_ns);
    text_printf(run->text, " [%s] %u#%u: %s\n", severity, pid, pid, line);
}

static void nginx_command_notice(void *user, const char *level, const char *message)
{
    nginx_command_log(user, level, message);
}

static bool nginx_command_check(const struct shell_run *run, uint32_t id)
{
    char message[512];
    struct shell_run printer = *run;
    if (nginx_files_test(run->world, id, &TEXT(message), nginx_command_notice, &printer))
        return true;
    nginx_command_log(run, "emerg", message);
    error_exit(run->error, 1);
    return false;
}

static void nginx_command_test(const struct shell_run *run, uint32_t id,
                               const struct shell_options *options)
{
    if (!nginx_command_check(run, id)) {
        text_add(run->text, "nginx: configuration file " NGINX_MAIN_FILE " test failed\n");
        return;
    }

    if (!options->values['q'])
        text_add(run->text, "nginx: the configuration file " NGINX_MAIN_FILE " syntax is ok\n"
                            "nginx: configuration file " NGINX_MAIN_FILE " test is successful\n");
    if (options->values['T'])
        nginx_files_dump(run->world, id, run->text);
}

static const struct error_code nginx_command_absent = {
    .message = {{"this host has no nginx that proxies HTTP",
                 "이 호스트에는 HTTP를 프록시하는 nginx가 없습니다"}}};

/* The command reads the files itself before it signals the master process. */
static bool nginx_command_signal(const struct shell_run *run, uint32_t id, const char *signal)
{
    const struct component *nginx = component_at(run->world, id);
    if (nginx->paused)
        return error_set(run->error, ERROR_IS_PAUSED, 0, nginx->name);
    if (!nginx_command_check(run, id))
        return true;

    nginx_command_log(run, "notice", "signal process started");
    if (!nginx->up) {
        nginx_command_log(run, "error",
                          "open() \"/run/nginx.pid\" failed (2: No such file or directory)");
        return error_exit(run->error, 1);
    }

    if (str_equals(signal, "reload"))
        return nginx_files_reload(run->world, id, run->text);

    /* systemd is not involved, so `quit` waits for the last client without a time limit. */
    if (str_equals(signal, "quit"))
        reload_stop_gracefully(run->world, id, TIME_NEVER);
    else
        balancer_exit(run->world, id);
    balancer_settle(run->world, id);
    return true;
}

bool shell_nginx(const struct shell_run *run)
{
    uint32_t id = nginx_package_owner(run->world, run->machine);
    if (id == 0)
        return error_set(run->error, &nginx_command_absent, 0, NULL);

    struct shell_options options;
    if (!shell_parse_options(run->words, "tTqvVs:", "", &options) || options.operand_count != 0)
        return false;

    const bool shows_version = options.values['v'] || options.values['V'];
    if (shows_version)
        text_add(run->text, "nginx version: nginx/1.22.1\n");
    if (options.values['V'])
        text_add(run->text, nginx_command_build);
    if (options.values['t'] || options.values['T']) {
        nginx_command_test(run, id, &options);
        return true;
    }
    if (shows_version)
        return true;
    return options.values['s'] && key_listed(options.values['s'], "reload stop quit") &&
           nginx_command_signal(run, id, options.values['s']);
}
