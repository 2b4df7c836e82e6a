/* Opens the plug, and joins its screen to the terminal.  See run.h. */
#include "lab/screens/through/run.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/update.h"
#include "lab/cli/batch.h"
#include "lab/screens/through/screen.h"
#include "lab/tui/term/loop.h"
#include "lab/tui/term/screen.h"
#include "lab/tui/term/wall.h"
#include "lab/serve/proxy/words.h"
#include "lab/app/view/view.h"

struct run {
    struct through *through;
    bool plain;
    enum language language;
    struct model model;
    struct canvas canvas;
    struct loop *loop;
};

static void on_news(void *user, uint32_t line, enum line_news news)
{
    struct run *run = user;
    if (run->plain)
        printf("%s: %s\n", through_target(run->through, line)->name,
               line_news_words(news, run->language));
    else
        plug_news(&run->model, line, news);
}

static void on_key(void *user, const struct key *key)
{
    struct run *run = user;
    update_key(&run->model, key);
    if (run->model.quit)
        loop_stop(run->loop, 0);
}

static void on_frame(void *user, uint64_t elapsed_ns)
{
    update_time(&((struct run *)user)->model, elapsed_ns);
}

static void on_readable(void *user)
{
    through_turn(((struct run *)user)->through);
}

static void on_resized(void *user, int rows, int columns)
{
    struct run *run = user;
    if (canvas_resize(&run->canvas, rows, columns))
        update_size(&run->model, rows, columns);
}

static void on_draw(void *user)
{
    struct run *run = user;
    if (!run->model.redraw)
        return;
    run->model.scroll_most = view_render(&run->model, &run->canvas);
    if (run->model.clear)
        screen_redraw();
    run->model.redraw = run->model.clear = false;
    screen_show(&run->canvas);
}

static int run_model(struct run *run)
{
    int rows, columns;
    screen_size(&rows, &columns);
    if (!canvas_init(&run->canvas, rows, columns))
        return STATUS_WRONG;
    run->canvas.ascii = screen_is_ascii();
    model_init(&run->model, through_screens, run->language);
    run->model.wall_ns = wall_ns;
    update_size(&run->model, rows, columns);
    plug_show(&run->model, run->through);
    loop_watch_descriptor(run->loop, through_descriptor(run->through), on_readable);
    loop_want_frames(run->loop, true);
    int status = loop_run(run->loop);
    model_release(&run->model);
    canvas_release(&run->canvas);
    return status;
}

static int run_screen(struct run *run)
{
    char why[300];
    int status = STATUS_WRONG;
    run->loop = loop_open(&(struct loop_callbacks){
        .user = run, .key = on_key, .frame = on_frame, .resized = on_resized, .draw = on_draw});
    if (!run->loop)
        return status;
    enum screen_error error = screen_open(&(struct screen_options){.no_mouse = true});
    if (error == SCREEN_OPENED) {
        status = run_model(run);
        screen_close();
    } else {
        screen_error_text(error, run->language, why, sizeof why);
        fprintf(stderr, "outage: %s\n", why);
    }
    loop_close(run->loop);
    return status;
}

static void failure_print(uint16_t port, enum language language)
{
    if (!port)
        fprintf(stderr, "outage: --through: %s\n", strerror(errno));
    else
        fprintf(stderr,
                language == LANGUAGE_KO
                    ? "outage: 포트 %u을(를) 열 수 없습니다 (%s); 다른 --port를 써 주세요\n"
                    : "outage: cannot listen at port %u (%s); choose another --port\n",
                port, strerror(errno));
}

int through_run(const struct targets *targets, uint16_t port, bool plain, enum language language)
{
    struct run *run = calloc(1, sizeof *run);
    int status = STATUS_WRONG;
    uint16_t failed;
    if (!run)
        return status;
    run->plain = plain;
    run->language = language;
    run->through =
        through_open(targets, &(struct through_options){port, wall_ns, on_news, run}, &failed);
    if (run->through) {
        status = plain ? through_run_lines(run->through, language) : run_screen(run);
        through_close(run->through);
    } else {
        failure_print(failed, language);
    }
    free(run);
    return status;
}
