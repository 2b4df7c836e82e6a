/* Reads the entries of a lesson or an experiment from YAML. See faq.h. */
#include <yaml.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "lab/base/files/file_system.h"
#include "lab/base/files/grow.h"
#include "lab/base/paths/content_paths.h"
#include "lab/base/words/words.h"
#include "lab/course/experiment/experiment.h"
#include "lab/course/faq/faq.h"
#include "lab/course/lesson/reading.h"

#define FAQ_LESSON_KEYS     "id, act, option, table, en, ko"
#define FAQ_EXPERIMENT_KEYS "id, tour, table, en, ko"
#define FAQ_TEXT_KEYS       "question, conclusion, fix, words"

struct faq_reader {
    struct faq *faq;
    const char *path, *lesson, *experiment;
    yaml_document_t document;
    struct error error; /* Only the first error is kept. */
};

static bool faq_fail(struct faq_reader *reader, yaml_mark_t mark, const struct error_code *id,
                     const char *first, const char *second)
{
    if (reader->error.id)
        return false;

    error_set(&reader->error, id, 0, first, second);
    reader->error.line = (uint32_t)mark.line + 1;
    reader->error.column = (uint32_t)mark.column + 1;
    return false;
}

static char *faq_copy_string(struct faq *faq, const char *string)
{
    faq->strings =
        array_grow(faq->strings, faq->string_count, &faq->string_capacity, sizeof *faq->strings);
    faq->strings[faq->string_count] = xstrdup(string);
    return faq->strings[faq->string_count++];
}

static const char *faq_get_scalar(const yaml_node_t *node)
{
    if (!node || node->type != YAML_SCALAR_NODE)
        return "";
    return (const char *)node->data.scalar.value;
}

static const yaml_node_t *faq_find_value(struct faq_reader *reader, const yaml_node_t *map,
                                         const char *key)
{
    const yaml_node_pair_t *pair = map->data.mapping.pairs.start;
    for (; pair < map->data.mapping.pairs.top; pair++)
        if (strcmp(faq_get_scalar(yaml_document_get_node(&reader->document, pair->key)), key) == 0)
            return yaml_document_get_node(&reader->document, pair->value);
    return NULL;
}

static bool faq_check_keys(struct faq_reader *reader, const yaml_node_t *map, const char *keys)
{
    if (map->type != YAML_MAPPING_NODE)
        return faq_fail(reader, map->start_mark, ERROR_FAQ_MAP, keys, NULL);

    const yaml_node_pair_t *pair = map->data.mapping.pairs.start;
    for (; pair < map->data.mapping.pairs.top; pair++) {
        const yaml_node_t *key = yaml_document_get_node(&reader->document, pair->key);
        const yaml_node_t *value = yaml_document_get_node(&reader->document, pair->value);
        const char *name = faq_get_scalar(key);
        if (!name[0] || !word_listed(name, keys))
            return faq_fail(reader, key->start_mark, ERROR_FAQ_KEY, name, keys);
        if (faq_find_value(reader, map, name) != value)
            return faq_fail(reader, key->start_mark, ERROR_YAML_TWICE, name, NULL);
    }
    return true;
}

static char *faq_read_optional(struct faq_reader *reader, const yaml_node_t *map, const char *key)
{
    const yaml_node_t *value = faq_find_value(reader, map, key);
    if (value && value->type != YAML_SCALAR_NODE)
        faq_fail(reader, value->start_mark, ERROR_FAQ_STRING, key, NULL);

    /* Every text is shown as one paragraph, also if it was written as a block. */
    char *text = faq_copy_string(reader->faq, faq_get_scalar(value));
    size_t length = 0;
    for (size_t i = 0; text[i]; i++) {
        if ((unsigned char)text[i] <= ' ')
            text[i] = ' ';
        else
            length = i + 1;
    }
    text[length] = '\0';
    return text;
}

static char *faq_read_required(struct faq_reader *reader, const yaml_node_t *map, const char *key)
{
    char *text = faq_read_optional(reader, map, key);
    if (!text[0])
        faq_fail(reader, map->start_mark, ERROR_FAQ_MISSING, key, NULL);
    return text;
}

static void faq_read_texts(struct faq_reader *reader, const yaml_node_t *map, const char *key,
                           enum language language, struct faq_entry *entry)
{
    const yaml_node_t *texts = faq_find_value(reader, map, key);
    if (!texts)
        faq_fail(reader, map->start_mark, ERROR_FAQ_MISSING, key, NULL);
    if (!texts || !faq_check_keys(reader, texts, FAQ_TEXT_KEYS))
        return;

    entry->question.in[language] = faq_read_required(reader, texts, "question");
    entry->conclusion.in[language] = faq_read_required(reader, texts, "conclusion");
    entry->fix.in[language] = faq_read_required(reader, texts, "fix");
    entry->words.in[language] = faq_read_optional(reader, texts, "words");
}

static void faq_read_table(struct faq_reader *reader, const yaml_node_t *map,
                           struct faq_entry *entry)
{
    char *name = faq_read_optional(reader, map, "table");
    char *slash = strchr(name, '/');

    entry->table_experiment = name;
    entry->table = "";
    if (slash && slash > name) {
        *slash = '\0';
        entry->table = slash + 1;
    } else if (name[0]) {
        faq_fail(reader, map->start_mark, ERROR_FAQ_TABLE, name, NULL);
    }
}

static void faq_read_entry(struct faq_reader *reader, const yaml_node_t *map)
{
    struct faq *faq = reader->faq;
    struct faq_entry entry = {.lesson = reader->lesson,
                              .experiment = reader->experiment,
                              .path = reader->path,
                              .line = (uint32_t)map->start_mark.line + 1};
    if (!faq_check_keys(reader, map, entry.lesson[0] ? FAQ_LESSON_KEYS : FAQ_EXPERIMENT_KEYS))
        return;

    entry.id = faq_read_required(reader, map, "id");
    if (strlen(entry.id) >= FAQ_ID_BYTES || entry.id[strspn(entry.id, LESSON_OPTION_NAME_CHARS)])
        faq_fail(reader, map->start_mark, ERROR_FAQ_ID, entry.id, NULL);
    if (faq_find(faq, faq_get_owner(&entry), entry.id))
        faq_fail(reader, map->start_mark, ERROR_FAQ_ID_TWICE, entry.id, NULL);

    entry.act = faq_read_optional(reader, map, "act");
    entry.option = faq_read_optional(reader, map, "option");
    entry.tour = faq_read_optional(reader, map, "tour");
    faq_read_table(reader, map, &entry);
    faq_read_texts(reader, map, "en", LANGUAGE_EN, &entry);
    faq_read_texts(reader, map, "ko", LANGUAGE_KO, &entry);

    faq->entries = array_grow(faq->entries, faq->count, &faq->capacity, sizeof *faq->entries);
    faq->entries[faq->count++] = entry;
}

static void faq_read_list(struct faq_reader *reader, const yaml_node_t *list)
{
    if (list->type != YAML_SEQUENCE_NODE) {
        faq_fail(reader, list->start_mark, ERROR_FAQ_LIST, NULL, NULL);
        return;
    }

    const yaml_node_item_t *item = list->data.sequence.items.start;
    for (; item < list->data.sequence.items.top && !reader->error.id; item++)
        faq_read_entry(reader, yaml_document_get_node(&reader->document, *item));
}

static void faq_parse(struct faq_reader *reader, const char *source)
{
    yaml_parser_t parser;
    if (!yaml_parser_initialize(&parser))
        abort();
    yaml_parser_set_input_string(&parser, (const unsigned char *)source, strlen(source));

    for (bool has_more = true; has_more;) {
        if (!yaml_parser_load(&parser, &reader->document)) {
            faq_fail(reader, parser.problem_mark, ERROR_YAML, parser.problem, NULL);
            break;
        }
        const yaml_node_t *root = yaml_document_get_root_node(&reader->document);
        has_more = root != NULL;
        if (root)
            faq_read_list(reader, root);
        yaml_document_delete(&reader->document);
    }
    yaml_parser_delete(&parser);
}

/* The file's name is relative to the folder of `sibling`. */
static bool faq_read_file(struct faq_reader *reader, const char *sibling, const char *name,
                          enum language language, struct text *error_text)
{
    const uint32_t earlier_count = reader->faq->count;
    const char *slash = strrchr(sibling, '/');
    char path[CONTENT_PATH_BYTES];
    text_printf(&TEXT(path), "%.*s%s", slash ? (int)(slash + 1 - sibling) : 0, sibling, name);
    if (file_type_of(path) == FILE_TYPE_MISSING)
        return true;

    struct error error = {0};
    char *source = reading_file(path, NULL, &error);
    if (!source) {
        error_add(error_text, &error, language);
        return false;
    }
    reader->path = faq_copy_string(reader->faq, path);
    faq_parse(reader, source);
    free(source);
    if (!reader->error.id)
        return true;

    reader->faq->count = earlier_count;
    language_error(error_text, path, NULL, &reader->error, language);
    return false;
}

bool faq_read_lesson(struct faq *faq, const struct lesson *lesson, enum language language,
                     struct text *error_text)
{
    struct faq_reader reader = {
        .faq = faq, .lesson = faq_copy_string(faq, lesson->id), .experiment = ""};
    return faq_read_file(&reader, lesson->world_path, "faq.yaml", language, error_text);
}

bool faq_read_experiment(struct faq *faq, const struct experiment *experiment,
                         enum language language, struct text *error_text)
{
    struct faq_reader reader = {
        .faq = faq, .lesson = "", .experiment = faq_copy_string(faq, experiment->name)};
    char name[CONTENT_PATH_BYTES];
    text_printf(&TEXT(name), "faq/%s.yaml", experiment->name);
    return faq_read_file(&reader, experiment->path, name, language, error_text);
}
