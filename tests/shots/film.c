/* Writes four moments of each question of a lesson as text with colours, at three sizes and in both
 * languages: FOLDER/LESSON.QUESTION-COLUMNSxROWS-LANGUAGE.film.  tests/shots/films draws them. */
#include "tests/unit/fixtures/lesson_film.h"

enum { SIZES = 3, TAKES = SIZES * LANGUAGES, KEPT_MOST = 12 };

static const int sizes[SIZES][2] = {{24, 80}, {40, 120}, {60, 200}};
/* Those of lab/tui/term/screen.c. */
static const char *const colours[STYLE_COUNT] = {
    [STYLE_PLAIN] = "0",          [STYLE_DIM] = "2",
    [STYLE_TITLE] = "1",          [STYLE_STRONG] = "1",
    [STYLE_SELECTED] = "7",       [STYLE_SAFE] = "38;5;64",
    [STYLE_RISK] = "38;5;136",    [STYLE_GONE] = "1;38;5;160",
    [STYLE_ACTION] = "38;5;31",   [STYLE_A] = "1;38;5;68",
    [STYLE_B] = "1;38;5;133",     [STYLE_MOVES] = "38;5;33",
    [STYLE_GUESS] = "1;38;5;135", [STYLE_GUESS_DIM] = "38;5;97"};

struct frame {
    char *takes[TAKES];
};

static const char *folder;
static struct frame asked, kept[KEPT_MOST]; /* of the run each `stride`th frame is kept */
static unsigned count, frames, stride = 1;

/* What is cut or covered gets a violet background. */
static char *text_of(const struct canvas *canvas)
{
    char *text = NULL;
    size_t bytes;
    FILE *to = open_memstream(&text, &bytes);
    assert_non_null(to);
    for (int i = 0; i < canvas->rows * canvas->columns; i++) {
        const struct cell *cell = &canvas->cells[i];
        if (!i || cell->style != cell[-1].style || cell->flaw != cell[-1].flaw)
            fprintf(to, "\033[0;%s%sm", colours[cell->style], cell->flaw ? ";48;5;201" : "");
        fprintf(to, "%s%s", cell->bytes, (i + 1) % canvas->columns ? "" : "\n");
    }
    fclose(to);
    return text;
}

static void take(struct lab *lab, struct frame *frame)
{
    for (int i = 0; i < TAKES; i++) {
        film_size(lab, sizes[i % SIZES][0], sizes[i % SIZES][1], (enum language)(i / SIZES));
        free(frame->takes[i]);
        frame->takes[i] = text_of(&lab->canvas);
    }
}

static void keep(struct lab *lab)
{
    if (frames++ % stride)
        return;
    take(lab, &kept[count++]);
    if (count < KEPT_MOST)
        return;
    for (unsigned i = 1; i < KEPT_MOST / 2; i++) {
        struct frame dropped = kept[i];
        kept[i] = kept[2 * i];
        kept[2 * i] = dropped;
    }
    count /= 2;
    stride *= 2;
}

static void write_films(struct lab *lab)
{
    static struct frame over;
    take(lab, &over);
    for (int i = 0; i < TAKES && count; i++) {
        char path[1024];
        snprintf(path, sizeof path, "%s/%02u.%u-%dx%d-%s.film", folder,
                 flow_of(&lab->model)->lesson->number, flow_first_question(&lab->model) + 1,
                 sizes[i % SIZES][1], sizes[i % SIZES][0], i / SIZES == LANGUAGE_KO ? "ko" : "en");
        FILE *to = fopen(path, "w");
        assert_non_null(to);
        fprintf(to, "%s\f%s\f%s\f%s", asked.takes[i], kept[count / 3].takes[i],
                kept[count * 2 / 3].takes[i], over.takes[i]);
        fclose(to);
    }
    count = frames = 0;
    stride = 1;
}

static void look(struct lab *lab, enum moment moment)
{
    if (moment == MOMENT_ASKED)
        take(lab, &asked);
    else if (moment == MOMENT_RUNS)
        keep(lab);
    else if (moment == MOMENT_OVER)
        write_films(lab);
}

int main(int count_of_words, char **words)
{
    setenv("OUTAGE_PROGRESS", "", 1); /* nobody's own is touched */
    folder = words[1];
    for (int i = 2; i < count_of_words; i++) {
        struct lab *lab = open_lab(LANGUAGE_EN);
        film_lesson(lab, lesson_numbered(lab, (uint32_t)strtoul(words[i], NULL, 10)), STEP_VARY,
                    look);
        close_lab(lab);
    }
    return 0;
}
