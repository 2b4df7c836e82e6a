/* Opens the fault proxy and runs it on a screen or in plain line mode. */
#include "lab/tools/serve/screen/proxy/run.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/app/open/open.h"
#include "lab/app/view/screen_loop.h"
#include "lab/cli/batch.h"
#include "lab/tools/serve/proxy/commands.h"
#include "lab/tools/serve/proxy/messages.h"
#include "lab/tools/serve/screen/proxy/screen.h"
#include "lab/tui/term/stdin_reader.h"
#include "lab/tui/term/wall_clock.h"

struct run {
    struct proxy *proxy;
    bool plain;
    enum language language;
    struct screen_loop screen;
};

static void on_proxy_event(void *user, uint32_t target_index, enum proxy_event event)
{
    struct run *run = user;
    if (run->plain)
        printf("%s: %s\n", fault_proxy_target(run->proxy, target_index)->name,
               proxy_event_message(event, run->language));
    else
        proxy_screen_log_event(&run->screen.model, target_index, event);
}

static void on_readable(void *user)
{
    struct screen_loop *screen = user;
    fault_proxy_poll(proxy_screen_of(&screen->model)->fault_proxy);
}

static int run_screen(struct run *run, const struct lab_options *options)
{
    int status = STATUS_WRONG;
    model_init(&run->screen.model, fault_proxy_screens, run->language);
    run->screen.model.wall_ns = wall_ns;
    if (screen_loop_open(&run->screen, (struct screen_options){.ascii = options->ascii,
                                                               .no_mouse = options->no_mouse})) {
        proxy_screen_show(&run->screen.model, run->proxy);
        loop_watch_descriptor(run->screen.loop, fault_proxy_descriptor(run->proxy), on_readable);
        status = screen_loop_run(&run->screen);
    }
    model_release(&run->screen.model);
    return status;
}

static int run_proxy_plain(struct proxy *proxy, enum language language)
{
    char line[256];
    struct stdin_reader reader = {.line = line, .size = sizeof line, .skip_long = true};
    enum stdin_status status;
    stdin_reader_watch(&reader, fault_proxy_descriptor(proxy), true);
    proxy_print_addresses(proxy, language, stdout);
    if (isatty(STDIN_FILENO))
        puts(tr(language, "Type cut, freeze, slow, lose, kill, mend, status, help or quit.",
                "명령: cut, freeze, slow, lose, kill, mend, status, help, quit"));
    while ((status = stdin_read_line(&reader)) != STDIN_END && status != STDIN_SIGNAL) {
        fault_proxy_poll(proxy);
        if (status == STDIN_TOO_LONG)
            puts(tr(language, "The command is too long.", "명령이 너무 깁니다."));
        else if (status == STDIN_LINE && !proxy_run_command(proxy, line, language, stdout))
            break;
    }
    stdin_reader_unwatch(&reader, false);
    return status == STDIN_SIGNAL ? 128 + reader.signal : batch_flush(0, language);
}

static void failure_print(uint16_t port, enum language language)
{
    if (!port)
        fprintf(stderr, "outage: --through: %s\n", strerror(errno));
    else
        fprintf(stderr,
                tr(language, "outage: cannot listen on port %u (%s); choose another --port\n",
                   "outage: %u번 포트를 열 수 없습니다(%s). 다른 --port를 지정하세요\n"),
                port, strerror(errno));
}

int fault_proxy_run(const struct targets *targets, uint16_t port, const struct lab_options *options)
{
    struct run *run = calloc(1, sizeof *run);
    int status = STATUS_WRONG;
    const bool plain = options->plain;
    const enum language language = options->language;
    uint16_t failed_port;
    if (!run)
        return status;
    run->plain = plain;
    run->language = language;
    run->proxy = fault_proxy_open(
        targets, &(struct fault_proxy_options){port, wall_ns, on_proxy_event, run}, &failed_port);
    if (run->proxy) {
        status = plain ? run_proxy_plain(run->proxy, language) : run_screen(run, options);
        fault_proxy_close(run->proxy);
    } else {
        failure_print(failed_port, language);
    }
    free(run);
    return status;
}
