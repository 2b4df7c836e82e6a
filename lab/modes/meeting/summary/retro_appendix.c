/*
 * Writes what follows a lesson's questions in the meeting notes: the chart, notes, commands and the
 * replay.
 */
#include <string.h>
#include <unistd.h>

#include "lab/base/words/markdown.h"
#include "lab/course/experiment/topic_lesson.h"
#include "lab/modes/meeting/summary/comparisons.h"
#include "lab/modes/meeting/summary/retro.h"

void retro_heading(const struct retro *retro, enum retro_word word)
{
    fprintf(retro->file, "### %s\n\n", retro_say(retro->language, word));
}

void retro_notes_write(const struct retro *retro, const struct saved_note *notes, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        fputs("- ", retro->file);
        markdown_write(retro->file, notes[i].words, MARKDOWN_BLOCK);
        putc('\n', retro->file);
    }
    putc('\n', retro->file);
}

static void write_figure_notes(const struct retro *retro, const struct retro_lesson *page)
{
    if (!page->note_count)
        return;
    retro_heading(retro, RETRO_FIGURES);
    retro_notes_write(retro, page->notes, page->note_count);
}

static void write_comparisons(const struct retro *retro, const struct retro_lesson *page)
{
    struct comparison comparison;
    for (uint32_t i = 0;
         i < COMPARISONS_MAX && comparison_load(retro->progress, &page->attempt, i, &comparison);
         i++) {
        if (i == 0)
            retro_heading(retro, RETRO_COMPARISONS);
        retro_write_block(retro->file, "", comparison.heading[retro->language], MARKDOWN_BLOCK);
        retro_write_fence(retro->file, "text", comparison.table[retro->language]);
        if (comparison.is_url)
            retro_write_block(retro->file, "", comparison.link, MARKDOWN_URL);
        else
            retro_write_fence(retro->file, "sh", comparison.link);
    }
}

/* Embeds the run's chart, if its file was written. */
static void write_run_chart(const struct retro *retro, const struct retro_lesson *page)
{
    char path[4096];
    char name[4096];
    if (!page->has_run || !retro->path)
        return;
    retro_chart_name(retro, &page->attempt, true, path, sizeof path);
    retro_chart_name(retro, &page->attempt, false, name, sizeof name);
    if (access(path, R_OK) == 0)
        retro_picture(
            retro->file,
            page->lesson ? page->lesson->text[retro->language].title : page->attempt.lesson, name);
}

static void write_tour_link(const struct retro *retro, const struct lesson *topic)
{
    char address[4096];
    text_printf(&TEXT(address), "#explore=%s&step=try&tour=%s", topic_lesson_get_experiment(topic),
                topic_lesson_get_tour(topic));
    retro_write_link(retro, address);
}

void retro_replay_write(const struct retro *retro, const struct retro_lesson *page)
{
    char buffer[4096];
    bool has_file = page->has_run && retro->path;
    if (!has_file && !page->lesson)
        return;
    fprintf(retro->file, "- %s: ", retro_say(retro->language, RETRO_REPLAY));
    if (lesson_is_topic(page->lesson)) {
        write_tour_link(retro, page->lesson);
    } else if (has_file) {
        retro_run_name(retro, &page->attempt, false, buffer, sizeof buffer);
        retro_write_command(retro->file, buffer, "");
    } else if (retro->site) {
        text_printf(&TEXT(buffer), "#%s", page->lesson->id);
        retro_write_link(retro, buffer);
    } else {
        text_printf(&TEXT(buffer), " # seed %" PRIu64, page->attempt.seed);
        retro_write_command(retro->file, page->lesson->id, buffer);
    }
}

void retro_appendix_write(const struct retro *retro, const struct retro_lesson *page)
{
    write_run_chart(retro, page);
    write_comparisons(retro, page);
    write_figure_notes(retro, page);
}
