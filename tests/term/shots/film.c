/* Writes four moments of each question of a lesson as colored text: Guess, mid-run, the result and
 * Why. There is one file for each size and language,
 * FOLDER/LESSON.QUESTION-COLUMNSxROWS-LANGUAGE.film, which tests/term/shots/films draws.  The
 * number 0 has the tour's stops, and the number after the last possible question has Fix and At
 * work. An argument such as "persistence persistence=rdb p@30s" adds a frame of Explore to 00.0. */
#include "tests/unit/fixtures/explore_fixture.h"
#include "tests/unit/fixtures/lesson_film.h"

#include "lab/tui/term/palette.h"

enum { SIZES = 4, RENDERING_COUNT = SIZES * LANGUAGES, SAMPLED_FRAMES_MAX = 12, MAX_CHANGES = 16 };

static const int sizes[SIZES][2] = {{24, 80}, {40, 120}, {60, 200}, {33, 40}};

struct frame {
    char *renderings[RENDERING_COUNT];
};

static const char *folder;
static struct frame guess_frames[QUESTIONS_MAX + 1], result;
static struct frame kept[SAMPLED_FRAMES_MAX]; /* Every `stride`th frame of the run is kept. */
static unsigned count, frames, stride = 1;

/* Returns the canvas as colored text, in which truncated or overwritten cells get a violet
 * background. */
static char *text_of(const struct canvas *canvas)
{
    char *text = NULL;
    size_t bytes;
    FILE *to = open_memstream(&text, &bytes);
    assert_non_null(to);
    for (int i = 0; i < canvas->rows * canvas->columns; i++) {
        const struct cell *cell = &canvas->cells[i];
        struct pen pen = palette_pen((struct palette){THEME_DARK, 256}, cell);
        if (cell->width)
            fprintf(to, "\033[0;%s38;5;%d;48;5;%dm", pen.bold ? "1;" : "", pen.foreground,
                    cell->flaw ? 201 : pen.background);
        fprintf(to, "%s%s", cell->bytes, (i + 1) % canvas->columns ? "" : "\n");
    }
    fclose(to);
    return text;
}

static void capture_frame(struct lab *lab, struct frame *frame)
{
    for (int i = 0; i < RENDERING_COUNT; i++) {
        film_resize(lab, sizes[i % SIZES][0], sizes[i % SIZES][1], (enum language)(i / SIZES));
        free(frame->renderings[i]);
        frame->renderings[i] = text_of(&lab->canvas);
    }
}

static void sample_frame(struct lab *lab)
{
    if (frames++ % stride)
        return;
    capture_frame(lab, &kept[count++]);
    if (count < SAMPLED_FRAMES_MAX)
        return;
    for (unsigned i = 1; i < SAMPLED_FRAMES_MAX / 2; i++) {
        struct frame dropped = kept[i];
        kept[i] = kept[2 * i];
        kept[2 * i] = dropped;
    }
    count /= 2;
    stride *= 2;
}

static FILE *create_film_file(uint32_t lesson, uint32_t sheet, int rendering_index)
{
    char path[1024];
    const int *size = sizes[rendering_index % SIZES];
    snprintf(path, sizeof path, "%s/%02u.%u-%dx%d-%s.film", folder, lesson, sheet, size[1], size[0],
             rendering_index / SIZES == LANGUAGE_KO ? "ko" : "en");
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    return file;
}

static void write_film(struct lab *lab, uint32_t question, const struct frame *why_frame)
{
    for (int i = 0; i < RENDERING_COUNT; i++) {
        FILE *to = create_film_file(flow_of(&lab->model)->lesson->number, question + 1, i);
        fprintf(to, "%s\f%s\f%s\f%s", guess_frames[question].renderings[i],
                (count ? &kept[count * 2 / 3] : &result)->renderings[i], result.renderings[i],
                why_frame->renderings[i]);
        fclose(to);
    }
}

static void on_moment(struct lab *lab, enum moment moment)
{
    static struct frame why_frame;
    if (moment == MOMENT_QUESTION)
        capture_frame(lab, &guess_frames[flow_of(&lab->model)->question]);
    else if (moment == MOMENT_RUNNING)
        sample_frame(lab);
    else if (moment == MOMENT_RESULT)
        capture_frame(lab, &result);
    if (moment != MOMENT_PAGE || flow_of(&lab->model)->step != STEP_EXPLAIN)
        return;
    capture_frame(lab, &why_frame);
    for (uint32_t i = 0; i < flow_question_count(&lab->model); i++)
        if (flow_asks(&lab->model, i))
            write_film(lab, i, &why_frame);
    count = frames = 0;
    stride = 1;
}

/* The last sheet has Fix as it opens, after one option and after all of them, and At work. */
static void film_fix(struct lab *lab)
{
    static struct frame at_work_frame;
    capture_frame(lab, &guess_frames[QUESTIONS_MAX]);
    for (int option = '1'; option <= '9'; option++) {
        type(lab, (char[]){(char)option, 0});
        lab->model.message[0] = 0;
        if (option == '1')
            sample_frame(lab);
    }
    capture_frame(lab, &result);
    type(lab, "]");
    capture_frame(lab, &at_work_frame);
    write_film(lab, QUESTIONS_MAX, &at_work_frame);
    count = frames = 0;
}

static void write_frames(uint32_t lesson, const struct frame *sheet, unsigned frame_count)
{
    for (int i = 0; frame_count && i < RENDERING_COUNT; i++) {
        FILE *to = create_film_file(lesson, 0, i);
        for (unsigned k = 0; k < frame_count; k++)
            fprintf(to, "%s%s", k ? "\f" : "", sheet[k].renderings[i]);
        fclose(to);
    }
}

static void film_tour(uint32_t lesson)
{
    static struct frame stops[2 * EXPERIMENT_STOPS]; /* A challenge has two frames. */
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    unsigned stop_count = 0;
    for (page_open_lesson(lab, lesson); explore_is_shown(&lab->model); advance_tour(lab)) {
        assert_true(stop_count < 2 * EXPERIMENT_STOPS);
        wait_for_result(lab);
        capture_frame(lab, &stops[stop_count++]);
    }
    write_frames(lesson, stops, stop_count);
    close_lab(lab);
}

/* `words` has the experiment's name and its changes, and is split in place. */
static void film_experiment(char *words, struct frame *frame)
{
    const char *changes[MAX_CHANGES];
    struct explore_request request = {strtok(words, " "), .is_trusted = true, .arguments = changes};
    for (const char *word; (word = strtok(NULL, " ")) && request.argument_count < MAX_CHANGES;) {
        if (strncmp(word, "compare=", strlen("compare=")) == 0)
            request.compared_setting = word + strlen("compare=");
        else
            changes[request.argument_count++] = word;
    }
    struct lab *lab = page_open(LANGUAGE_EN, 120, 40);
    if (!explore_open_from_request(&lab->model, &request))
        fail_msg("%s", lab->model.message);
    wait_for_result(lab);
    capture_frame(lab, frame);
    close_lab(lab);
}

int main(int argc, char **words)
{
    static struct frame experiments[SAMPLED_FRAMES_MAX];
    unsigned experiment_count = 0;
    setenv("OUTAGE_PROGRESS", "", 1); /* Leave the user's progress untouched. */
    setenv("OUTAGE_DATA", OUTAGE_SOURCE_DIR, 0);
    folder = words[1];
    for (int i = 2; i < argc; i++) {
        uint32_t lesson = (uint32_t)strtoul(words[i], NULL, 10);
        if (!lesson) {
            assert_true(experiment_count < SAMPLED_FRAMES_MAX);
            film_experiment(words[i], &experiments[experiment_count++]);
            continue;
        }
        film_tour(lesson);
        if (getenv("OUTAGE_FILM_TOURS_ONLY"))
            continue;
        struct lab *lab = open_lab(LANGUAGE_EN);
        film_lesson(lab, lesson_numbered(lab, lesson), STEP_VARY, on_moment);
        film_fix(lab);
        close_lab(lab);
    }
    write_frames(0, experiments, experiment_count);
    return 0;
}
