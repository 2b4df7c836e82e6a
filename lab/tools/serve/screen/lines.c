/*
 * Runs the loop of `outage serve --plain`: waits for apps, signals and input lines at the same
 * time, and prints the response to each line.
 */
#include "lab/tools/serve/screen/lines.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/app/open/open.h"
#include "lab/base/errors.h"
#include "lab/cli/batch.h"
#include "lab/session/language/commands.h"
#include "lab/app/plain/plain_say.h"
#include "lab/tools/serve/screen/screen.h"
#include "lab/tui/term/stdin_reader.h"
#include "lab/tui/term/wall_clock.h"

#define INPUT_LINE_BYTES 8192

struct service {
    struct model model;
    struct serve *serve;
    bool has_printed; /* The current command has printed output. */
    bool is_done;
    int status;
};

/* --- Output ----------------------------------------------------------------------------------- */

static void print_line(const char *message)
{
    size_t bytes = strlen(message);
    fputs(message, stdout);
    if (bytes == 0 || message[bytes - 1] != '\n')
        putchar('\n');
    fflush(stdout);
}

static void on_text(void *user, int variant, const char *message)
{
    struct service *service = user;
    const struct variant *source =
        variant < 0 ? NULL : session_variant(service->model.session, (uint32_t)variant);
    service->has_printed = true;
    if (source && source->name[0])
        printf("[%s]\n", source->name);
    print_line(message);
}

static void on_external_app_output(void *user, const struct external_app_output *output)
{
    const struct service *service = user;
    if (service->serve)
        serve_handle_output(service->serve, output);
}

static void on_serve_event(void *, const char *message)
{
    print_line(message);
}

static void print_serve_error(const struct service *service, const struct error *error)
{
    char line[2048];
    error_add(&TEXT_CLEARED(line), error, service->model.language);
    print_line(line);
}

/* --- Commands --------------------------------------------------------------------------------- */

static void run_line(struct service *service, char *line)
{
    struct model *model = &service->model;
    struct app_answer response;
    trim_input_line(line);
    if (line[0] == '\0')
        return;
    service->has_printed = false;
    app_answer(model, line, &response);
    /* Update the ports before printing the confirmation, so that its reader finds them up to
     * date. */
    serve_update_ports(service->serve);
    if (response.meaning == MEANS_LEAVE || response.meaning == MEANS_HOME) {
        service->is_done = true;
        service->status = response.meaning == MEANS_HOME ? SERVED_HOME : 0;
    } else if (response.meaning == MEANS_HELP) {
        plain_help(model, PLAIN_AT_COMMANDS | PLAIN_SERVING);
    } else if (response.meaning != MEANS_DONE || !service->has_printed ||
               lab_command_writes(line)) {
        plain_show(model, &response);
    }
    fflush(stdout);
}

static void run_event_loop(struct service *service)
{
    char line[INPUT_LINE_BYTES];
    struct stdin_reader reader = {.line = line, .size = sizeof line};
    stdin_reader_watch(&reader, serve_descriptor(service->serve), false);
    while (!service->is_done) {
        enum stdin_status status = stdin_read_line(&reader);
        if (status == STDIN_SIGNAL) {
            service->status = 128 + reader.signal;
            break;
        }
        service->is_done = status == STDIN_END;
        if (status == STDIN_LINE)
            run_line(service, line);
        if (!serve_turn(service->serve)) {
            print_serve_error(service, session_error(service->model.session));
            service->status = STATUS_WRONG;
            break;
        }
    }
    stdin_reader_unwatch(&reader, service->status == SERVED_HOME);
}

/* --- Startup ---------------------------------------------------------------------------------- */

static bool world_open_file(struct model *model, const char *path)
{
    struct error error;
    size_t bytes;
    char *script = batch_read(path, &bytes, model->language);
    if (!script)
        return false;
    bool sealed = bytes > strlen(SEALED) && memcmp(script, SEALED, strlen(SEALED)) == 0;
    bool opened = !sealed && model_open_script(model, path, script, bytes) &&
                  session_state(model->session) != SESSION_FAILED;
    free(script);
    if (sealed) {
        error_set(&error, ERROR_SEAL_RUN, 0, path);
        batch_error(path, NULL, &error, model->language);
    } else if (!opened) {
        fprintf(stderr, "%s\n", model->message);
    } else {
        model_show_first(model, screen_that_shows(model, SHOWS_WORLD));
        /* Line mode never asks for a guess. */
        model->ports_open = serving_of(model)->guessed = true;
    }
    return opened;
}

static int serve_world(struct service *service, const char *path, uint16_t port)
{
    char message[300];
    struct text text = TEXT(message);
    struct error error;
    if (!world_open_file(&service->model, path))
        return STATUS_WRONG;
    service->serve = serve_open(service->model.session,
                                &(struct serve_options){.port = port,
                                                        .date_ms = wall_ms(),
                                                        .wall_ns = wall_ns,
                                                        .news = on_serve_event,
                                                        .user = service,
                                                        .language = service->model.language},
                                &error);
    if (!service->serve) {
        text_clear(&text);
        error_add(&text, &error, service->model.language);
        fprintf(stderr, "outage: %s\n", message);
        return STATUS_WRONG;
    }
    for (uint32_t i = 0; serve_port(service->serve, i); i++) {
        text_clear(&text);
        serve_port_describe(service->serve, serve_port(service->serve, i), &text);
        print_line(message);
    }
    if (isatty(STDIN_FILENO))
        print_line(tr(service->model.language,
                      "Type a command, such as `power-cut redis-1`, `power-on redis-1` or `help`.",
                      "명령을 입력하세요. 예: `power-cut redis-1`, `power-on redis-1`, `help`"));
    run_event_loop(service);
    serve_close(service->serve);
    return service->status;
}

int serve_plain(const struct screen *const *screens, const struct serve_arguments *arguments,
                enum language language)
{
    static struct service service;
    struct model *model = &service.model;
    model_init(model, screens, language);
    model->host = &service;
    model->hear = on_external_app_output;
    model->say = on_text;
    batch_guard();
    int status = serve_world(&service, arguments->path, arguments->port);
    model_release(model);
    return status == SERVED_HOME ? status : batch_flush(status, language);
}
