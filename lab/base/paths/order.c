/*
 * Reads the `order` and `book` files, which arrange the items of a category by topic and by
 * chapter.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/input_file.h"
#include "lab/base/paths/content_paths.h"

static size_t order_file_max_bytes(const char *beginning)
{
    (void)beginning;
    return 65536;
}

/* Returns the index of the bundled item with this short name, searching from `first`. Returns
 * `count` if there is none. */
static uint32_t find_bundled_item(const struct content *items, uint32_t first, uint32_t count,
                                  const char *name)
{
    for (uint32_t i = first; i < count && !items[i].own; i++) {
        char word[CONTENT_PATH_BYTES];
        content_short_name(items[i].path, &TEXT_CLEARED(word));
        if (strcmp(word, name) == 0)
            return i;
    }
    return count;
}

struct ordering {
    struct content *items;
    uint32_t count, placed;
    struct topics *topics;
    char *heading; /* The current topic, until its first item is found. */
};

static void copy_name(char *to, size_t bytes, const char *name)
{
    name += strspn(name, " \t");
    size_t length = strcspn(name, "|");
    while (length && (name[length - 1] == ' ' || name[length - 1] == '\t'))
        length--;
    text_printf(&(struct text){.at = to, .bytes = bytes}, "%.*s", (int)length, name);
}

/* A heading with a single name uses it for both languages. */
static const char *korean_name(const char *heading)
{
    const char *bar = strchr(heading, '|');
    return bar ? bar + 1 : heading;
}

static void add_topic(struct topics *topics, const char *heading)
{
    if (topics->count == MAX_TOPICS)
        return;
    copy_name(topics->names[topics->count][LANGUAGE_EN], sizeof **topics->names, heading);
    copy_name(topics->names[topics->count][LANGUAGE_KO], sizeof **topics->names,
              korean_name(heading));
    topics->drills[topics->count][0] = 0;
    topics->experiments[topics->count++][0] = 0;
}

static void place_next(struct ordering *ordering, const char *id)
{
    struct content *items = ordering->items;
    uint32_t index = find_bundled_item(items, ordering->placed, ordering->count, id);
    const char *suffix = strrchr(id, '.');
    bool is_experiment = index == ordering->count && suffix && strcmp(suffix, ".explore") == 0;
    if (suffix && strcmp(suffix, ".drill") == 0 && !ordering->heading && ordering->topics->count) {
        struct text drills = TEXT(ordering->topics->drills[ordering->topics->count - 1]);
        drills.used = strlen(drills.at);
        text_printf(&drills, "%s%.*s", drills.used ? "," : "", (int)(suffix - id), id);
    }
    if (index == ordering->count && !is_experiment)
        return;
    if (ordering->heading)
        add_topic(ordering->topics, ordering->heading);
    ordering->heading = NULL;
    if (is_experiment) {
        struct topics *topics = ordering->topics;
        if (topics->count)
            text_printf(&TEXT(topics->experiments[topics->count - 1]), "%.*s", (int)(suffix - id),
                        id);
        return;
    }
    struct content next = items[index];
    next.topic = (uint8_t)ordering->topics->count;
    memmove(&items[ordering->placed + 1], &items[ordering->placed],
            (index - ordering->placed) * sizeof *items);
    items[ordering->placed++] = next;
}

static void read_line(struct ordering *ordering, char *line)
{
    char *rest = NULL;
    line[strcspn(line, "#")] = 0;
    char *colon = strrchr(line, ':');
    if (colon) {
        *colon = 0;
        ordering->heading = line;
        line = colon + 1;
    }
    for (char *id = strtok_r(line, " \t\r", &rest); id; id = strtok_r(NULL, " \t\r", &rest))
        place_next(ordering, id);
}

/* Returns NULL if the bundled folder has no such file. The caller frees the text. */
static char *read_index(enum shelf category, const char *name)
{
    char folder[CONTENT_PATH_BYTES], path[CONTENT_PATH_BYTES + sizeof "/order"];
    size_t bytes;
    if (!content_paths_home(category, folder))
        return NULL;
    snprintf(path, sizeof path, "%s/%s", folder, name);
    return input_file_read(path, order_file_max_bytes, &bytes);
}

uint32_t content_paths_order(enum shelf category, struct content *items, uint32_t count,
                             struct topics *topics)
{
    char *order = read_index(category, "order"), *rest = order;
    struct topics unused;
    struct ordering ordering = {
        .items = items, .count = count, .topics = topics ? topics : &unused};
    ordering.topics->count = 0;
    while (rest)
        read_line(&ordering, strsep(&rest, "\r\n"));
    free(order);
    return ordering.placed;
}

static void add_chapter_lesson(struct chapter *chapter, uint32_t lesson)
{
    for (uint32_t i = 0; i < chapter->count; i++)
        if (chapter->lessons[i] == lesson)
            return;
    if (chapter->count < MAX_CHAPTER_LESSONS)
        chapter->lessons[chapter->count++] = lesson;
}

/* Returns false if the book has no room for the chapter that this line starts. */
static bool read_book_line(struct book *book, char *line, const struct content *lessons,
                           uint32_t count)
{
    static const char title[] = "title ";
    char *rest = NULL, *name = NULL;
    line[strcspn(line, "#")] = 0;
    if (strncmp(line, title, strlen(title)) == 0) {
        line += strlen(title);
        copy_name(book->title[LANGUAGE_EN], sizeof *book->title, line);
        copy_name(book->title[LANGUAGE_KO], sizeof *book->title, korean_name(line));
        return true;
    }
    char *colon = strrchr(line, ':');
    if (colon && book->count == MAX_CHAPTERS)
        return false;
    if (colon) {
        struct chapter *chapter = &book->chapters[book->count++];
        *colon = 0;
        chapter->number = (uint32_t)strtoul(line, &name, 10);
        if (name == line) /* A chapter without a number follows the previous one. */
            chapter->number = book->count > 1 ? chapter[-1].number + 1 : 1;
        copy_name(chapter->name[LANGUAGE_EN], sizeof *chapter->name, name);
        copy_name(chapter->name[LANGUAGE_KO], sizeof *chapter->name, korean_name(name));
        line = colon + 1;
    }
    for (char *id = strtok_r(line, " \t", &rest); id; id = strtok_r(NULL, " \t", &rest)) {
        uint32_t lesson = find_bundled_item(lessons, 0, count, id);
        if (book->count && lesson < count)
            add_chapter_lesson(&book->chapters[book->count - 1], lesson);
    }
    return true;
}

void content_paths_book(const struct content *lessons, uint32_t count, struct book *book)
{
    char *text = read_index(SHELF_LESSONS, "book"), *rest = text;
    memset(book, 0, sizeof *book);
    while (rest && read_book_line(book, strsep(&rest, "\r\n"), lessons, count))
        continue;
    free(text);
}
