/* The glue of model, loop and screen. */
#include "lab/lab.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lab/open.h"
#include "lab/screens.h"
#include "lab/screens/served/lines.h"
#include "lab/screens/served/serving.h"
#include "lab/screens/through/run.h"
#include "lab/tui/term/host.h"
#include "lab/tui/term/wall.h"
#include "lab/app/building.h"
#include "lab/app/drive.h"
#include "lab/screens/lesson/save.h"
#include "lab/screens/on_call/on_call.h"
#include "lab/course/brief/brief.h"
#include "lab/base/paths/places.h"
#include "lab/app/plain/plain.h"
#include "lab/serve/serve.h"
#include "lab/session/link.h"
#include "lab/screens/lesson/reload.h"
#include "lab/app/linked.h"
#include "lab/app/mouse.h"
#include "lab/app/paste.h"
#include "lab/app/update.h"
#include "lab/app/task.h"
#include "lab/tui/term/loop.h"
#include "lab/tui/term/screen.h"
#include "lab/app/view/view.h"
#include "lab/app/for_chat.h"

#define FRAME_WORK_NS (20 * MS_NS) /* of a frame's 33 ms: keys never wait longer */

struct app {
    struct serve *serve; /* ports for apps outside; NULL none */
    uint16_t port;       /* that the first of them is to have */
    struct model model;
    struct canvas canvas;
    struct loop *loop;
    char link[LINK_MOST + 1]; /* the last one of `share`: in the shell it is copied in one piece */
};

/* --- apps outside -------------------------------------------------------------------------------
 */

static void on_hears(void *user, const struct guest_output *output)
{
    struct app *app = user;
    if (app->serve)
        serve_hears(app->serve, output);
}

static void on_stop_serving(void *user)
{
    struct app *app = user;
    loop_watch_descriptor(app->loop, -1, NULL);
    serve_close(app->serve);
    app->serve = NULL;
    app->model.ports_open = false;
}

static void on_served(void *user)
{
    struct app *app = user;
    if (app->serve && !serve_turn(app->serve))
        on_stop_serving(app);
    serving_of(&app->model)->deaf = app->serve ? serve_deaf(app->serve) : (struct serve_deaf){0};
}

static void on_news(void *user, const char *words)
{
    struct app *app = user;
    model_tell(&app->model, "%s", words);
    app->model.redraw = true;
}

/* Somebody asked for ports; a world or a lesson cannot. */
static void serve_begin(struct app *app)
{
    struct error error;
    struct model *model = &app->model;
    const struct serve_options options = {.port = app->port,
                                          .shows_notes = true,
                                          .date_ms = wall_ms(),
                                          .wall_ns = wall_ns,
                                          .news = on_news,
                                          .user = app,
                                          .language = model->language};
    serving_of(model)->wanted = false;
    app->serve = serve_open(model->session, &options, &error);
    if (!app->serve) {
        struct text text = TEXT(model->message);
        text_clear(&text);
        error_add(&text, &error, model->language);
        return;
    }
    serving_begin(model);
    loop_watch_descriptor(app->loop, serve_descriptor(app->serve), on_served);
}

static void serve_follow(struct app *app)
{
    if (serving_of(&app->model)->wanted && app->model.session && !app->serve)
        serve_begin(app);
    if (!app->serve)
        return;
    serve_stand(app->serve, !app->model.drive.playing);
    on_served(app);
}

/* --- the loop -----------------------------------------------------------------------------------
 */

static void link_keep(struct app *app)
{
    const char *link = linked_in_answer(&app->model);
    if (link)
        snprintf(app->link, sizeof app->link, "%.*s", (int)strcspn(link, "\n"), link);
}

static void after(struct app *app)
{
    paste_go_on(&app->model);
    link_keep(app);
    serve_follow(app);
    if (app->model.quit)
        loop_stop(app->loop, 0);
    loop_want_frames(app->loop, update_wants_frames(&app->model));
    loop_want_ticks(app->loop, update_wants_ticks(&app->model));
}

static void render(struct app *app)
{
    app->model.scroll_most = view_render(&app->model, &app->canvas);
}

static void on_key(void *user, const struct key *key)
{
    struct app *app = user;
    if (app->model.redraw) /* a key acts on what the one before it led to, shown or not */
        render(app);
    mouse_or_key(&app->model, &app->canvas, key);
    if (host_is_page() && !app->model.asking && !task_is_on(&app->model))
        host_unsaved(building_is_unsaved(&app->model));
    after(app);
}

static void on_frame(void *user, uint64_t elapsed_ns)
{
    struct app *app = user;
    uint64_t end_ns = wall_ns() + (task_is_on(&app->model) ? TASK_SLICE_NS : FRAME_WORK_NS);
    update_time(&app->model, elapsed_ns);
    while (update_work(&app->model) && wall_ns() < end_ns)
        ;
    after(app);
}

static void on_tick(void *user)
{
    struct app *app = user;
    TELL_LISTENERS(&app->model, tick, &app->model);
}

/* Ctrl-C: on call it ends the command that is under way, as in a shell; else the lab. */
static void on_interrupted(void *user)
{
    struct app *app = user;
    if (!(model_place(&app->model)->shows & SHOWS_SHELL)) {
        loop_stop(app->loop, 130);
        return;
    }
    update_key(&app->model,
               &(struct key){.code = KEY_CODE_CONTROL, .letter = 'c', .control = true});
    after(app);
}

static void on_file(void *user, const char *path)
{
    struct app *app = user;
    reload_file(&app->model, path);
    after(app);
}

/* A lesson that is saved in an editor beside the lab shows itself anew. */
static void watch_lessons(struct app *app)
{
    char path[4096];
    for (uint32_t i = 0; reload_watched(&app->model, i, path, sizeof path); i++)
        loop_watch_file(app->loop, path);
}

static void on_resized(void *user, int rows, int columns)
{
    struct app *app = user;
    if (canvas_resize(&app->canvas, rows, columns))
        update_size(&app->model, rows, columns);
}

static void on_draw(void *user)
{
    struct app *app = user;
    if (!app->model.redraw)
        return;
    app->model.redraw = false;
    render(app);
    if (app->model.clear)
        screen_redraw();
    app->model.clear = false;
    host_mouse(for_chat_is_shown(&app->model));
    screen_show(&app->canvas);
}

/* The lab is busy for a while: what is typed meanwhile was meant for the screen that was seen, not
 * for what comes after it. */
static void on_busy(void *user)
{
    struct app *app = user;
    on_draw(user);
    loop_drop_keys(app->loop);
}

/* An incident or a brief as lines has a program of its own.  False: the word names none. */
static bool call_as_lines(const struct lab_options *options, int *status)
{
    char *path = options->plain && options->file ? open_path_of(options->file) : NULL;
    char *words[] = {"on-call", path, "--plain", NULL};
    bool incident = path && incident_is_folder(path), brief = path && brief_is_folder(path);
    if (incident)
        *status = on_call_command(3, words, options->language);
    else if (brief)
        *status = brief_command(3, words, options->language);
    free(path);
    return incident || brief;
}

static bool is_set(const char *variable)
{
    const char *value = getenv(variable);
    return value && value[0];
}

static void on_ended(void *user)
{
    struct app *app = user;
    if (app->serve)
        on_stop_serving(app);
    app->model.stop_serving = NULL;
    bool unsaved = building_rescue(&app->model); /* before a closed terminal can end the program */
    screen_close();
    loop_close(app->loop);
    if (app->link[0])
        printf("%s\n", app->link);
    if (unsaved)
        fprintf(stderr, "outage: %s\n", app->model.message);
}

static int run_screen(struct app *app, const struct lab_options *told)
{
    struct loop_callbacks callbacks = {.user = app,
                                       .key = on_key,
                                       .frame = on_frame,
                                       .tick = on_tick,
                                       .resized = on_resized,
                                       .file_changed = on_file,
                                       .interrupted = on_interrupted,
                                       .draw = on_draw,
                                       .ended = on_ended};
    struct screen_options options = {.ascii = told->ascii,
                                     .no_mouse = told->no_mouse || is_set("OUTAGE_NO_MOUSE")};
    char why[300];
    app->loop = loop_open(&callbacks);
    if (!app->loop)
        return 2;
    enum screen_error error = screen_open(&options);
    if (error != SCREEN_OPENED) {
        screen_error_text(error, told->language, why, sizeof why);
        fprintf(stderr, "outage: %s\n", why);
        loop_close(app->loop);
        return 2;
    }
    int rows, columns;
    screen_size(&rows, &columns);
    int status = 2;
    if (canvas_init(&app->canvas, rows, columns)) {
        app->canvas.ascii = screen_is_ascii();
        app->model.mouse = screen_has_mouse();
        update_size(&app->model, rows, columns);
        app->model.draw = on_busy;
        app->model.host = app;
        app->model.hear = on_hears;
        app->model.stop_serving = on_stop_serving;
        serving_of(&app->model)->wanted = told->serves;
        app->port = told->port;
        after(app);
        watch_lessons(app);
        status = loop_run(app->loop);
        canvas_release(&app->canvas);
    }
    on_ended(app);
    return status;
}

/* On a screen a wrong address leads home, where the message is read. */
static bool open_first(struct model *model, const struct lab_options *options,
                       const struct address *address, bool language_told)
{
    bool home = !options->on_call &&
                (address ? !address->run && !address->meets && !address->name[0] && !address->embed
                         : !options->file);
    model->slices = !options->plain;
    if (home && !language_told && !options->plain)
        home_ask_language(model);
    if (home)
        return true;
    if (options->on_call)
        return on_call_open(model, options->on_call);
    return address ? open_address(model, address) || !options->plain
                   : open_word(model, options->file);
}

static int lab_run(const struct lab_options *options, const struct address *address)
{
    int status = 2;
    if (call_as_lines(options, &status))
        return status;
    struct app *app = calloc(1, sizeof *app);
    if (!app)
        return 2;
    model_init(&app->model, screens, options->language);
    app->model.wall_ns = wall_ns;
    struct progress *progress = address && address->embed ? NULL : progress_open(NULL, wall_ms());
    enum language chosen;
    bool told = options->language_told;
    if (!told && progress && progress_language(progress, &chosen)) {
        app->model.language = chosen;
        told = true;
    }
    if (progress)
        save_open(&app->model, progress, wall_ms);
    if (!open_first(&app->model, options, address, told))
        fprintf(stderr, "outage: %s\n", app->model.message);
    else
        status = options->plain ? plain_run(&app->model) : run_screen(app, options);
    model_release(&app->model);
    progress_close(progress);
    free(app);
    return status;
}

int lab_main(const struct lab_options *options)
{
    struct lab_options told = *options;
    struct address address;
    if (!options->file || !address_is(options->file))
        return lab_run(options, NULL);
    address_read(options->file, &address);
    address.embed = address.embed && !options->plain; /* lines have no picture */
    told.language = address.language_told ? address.language : told.language;
    told.language_told = told.language_told || address.language_told;
    return lab_run(&told, &address);
}

int lab_serve_command(int argc, char **argv, enum language language)
{
    static struct serve_asked asked;
    int status = serve_read(argc, argv, language, &asked);
    if (status)
        return status;
    bool plain = asked.plain || !isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO);
    if (asked.through.count)
        return through_run(&asked.through, asked.port, plain, language);
    if (plain) {
        const struct lab_options home = {
            .plain = true, .language = language, .language_told = true};
        status = served_lines(screens, &asked, language);
        return status == SERVED_HOME ? lab_main(&home) : status;
    }
    return lab_main(&(struct lab_options){.file = asked.path,
                                          .language = language,
                                          .language_told = true,
                                          .serves = true,
                                          .port = asked.port});
}
