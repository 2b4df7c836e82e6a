/* Collects and stores the context of a meeting's question. See recap.h. */
#include "lab/course/lesson/recap.h"

#include <string.h>

#include "lab/course/lesson/annotations.h"
#include "lab/session/language/language.h"

#define RECAP_TOPIC "meeting-recap"

struct recap_filler {
    lesson_fill *fill;
    void *user;
    bool failed;
};

static bool fill_or_fail(void *user, const char *metric, struct text *to)
{
    struct recap_filler *filler = user;
    bool filled = filler->fill && filler->fill(filler->user, metric, to);
    /* Braces without a metric belong to the text, as in a Redis hash tag. */
    filler->failed = filler->failed || (!filled && strchr(metric, '.'));
    return filled;
}

void recap_append_prose(struct text *to, const char *prose)
{
    for (const char *at = prose; *at; at++)
        if (*at != '\x01' && *at != '\x02')
            text_add_char(to, (char)(*at == '\x03' || *at == '\x04' ? '`' : *at));
}

void recap_add_choice(struct recap *recap, const char *label, const char *result)
{
    char line[RECAP_BYTES];
    struct text text = TEXT_CLEARED(line);
    recap_append_prose(&text, label);
    if (result[0]) {
        text_add(&text, " → ");
        recap_append_prose(&text, result);
    }
    for (char *end = strchr(line, '\n'); end; end = strchr(end, '\n'))
        *end = ' ';
    text_add_char(&text, '\n');

    char *lines = recap->parts[RECAP_CHOSEN];
    for (const char *at = strstr(lines, line); at; at = strstr(at + 1, line))
        if (at == lines || at[-1] == '\n')
            return;

    const size_t used = strlen(lines);
    if (!text.cut && used + text.used < RECAP_BYTES)
        memcpy(lines + used, line, text.used + 1);
}

static void set_part(struct recap *recap, enum recap_part part, const char *prose,
                     struct recap_filler filler)
{
    char filled[RECAP_BYTES] = "";
    struct text to = TEXT_CLEARED(recap->parts[part]);
    lesson_prose(&TEXT(filled), prose, fill_or_fail, &filler);
    if (!filler.failed)
        recap_append_prose(&to, filled);
    language_clean(&to, 0);
}

static const struct block *next_block(const struct lesson_text *text, enum lesson_step step,
                                      uint32_t act, enum block_kind kind, const struct block *after)
{
    uint32_t part = lesson_act_part(text, step, act);
    for (size_t i = after ? (size_t)(after - text->blocks[step]) + 1 : 0;
         i < text->block_count[step]; i++)
        if (text->blocks[step][i].kind == kind && text->blocks[step][i].part == part)
            return &text->blocks[step][i];
    return NULL;
}

/* The glossary's definition is preferred, because the sentence may refer to the ones before it. */
static void add_definition(struct text *to, const struct lesson_text *text, const char *sentence,
                           size_t bytes)
{
    char bold[RECAP_BYTES] = "";
    const char *start = (const char *)memchr(sentence, '\x01', bytes) + 1;
    const struct annotation *term = NULL;
    lesson_plain(&TEXT(bold), start, start + strcspn(start, "\x02"));
    for (uint32_t i = 0; (term = lesson_annotation(text, ANNOTATION_TERM, STEP_WORK, 0, i)); i++) {
        if (term->detail && text_same_key(term->text, bold)) {
            text_printf(to, "%s: %s", term->text, term->detail);
            return;
        }
    }
    text_printf(to, "%s: %.*s", bold, (int)bytes, sentence);
}

/* The cause is the first sentence, and the term is the first bold text after it. */
static void read_explanation(const struct lesson_text *text, uint32_t act, struct text *cause,
                             struct text *term)
{
    const struct block *block = NULL;
    while (!term->used && (block = next_block(text, STEP_EXPLAIN, act, BLOCK_PARAGRAPH, block))) {
        for (const char *at = block->words; !term->used && *(at += strspn(at, " \n"));) {
            size_t bytes = lesson_sentence_length(at);
            if (!cause->used)
                text_add_bytes(cause, at, bytes);
            else if (memchr(at, '\x01', bytes))
                add_definition(term, text, at, bytes);
            at += bytes;
        }
    }
}

const char *recap_closing_prompt(enum language language)
{
    return tr(language, "What will you check or change in your own service?",
              "우리 서비스에서 무엇을 확인하거나 바꾸시겠습니까?");
}

void recap_from_lesson(struct recap *recap, const struct lesson_text *text, uint32_t act,
                       lesson_fill *fill, void *user)
{
    const struct recap_filler filler = {fill, user, false};
    struct recap raw = {0};
    lesson_facts(&TEXT(raw.parts[RECAP_SCENARIO]), text, STEP_PREDICT, act);
    read_explanation(text, act, &TEXT(raw.parts[RECAP_CAUSE]), &TEXT(raw.parts[RECAP_TERM]));
    for (enum recap_part part = 0; part < RECAP_CHOSEN; part++)
        set_part(recap, part, raw.parts[part], filler);
}

static struct saved_result part_key(const struct saved_attempt *attempt, enum language language,
                                    enum recap_part part)
{
    static const char *const names[RECAP_PARTS] = {"scenario", "cause",  "term",    "observed",
                                                   "next",     "chosen", "feedback"};
    struct saved_result key = {.topic = RECAP_TOPIC, .started_ms = attempt->started_ms};
    memcpy(key.subject, attempt->lesson, sizeof key.subject);
    text_printf(&TEXT(key.name), "%s/%s", names[part], tr(language, "en", "ko"));
    return key;
}

bool recap_store(struct progress *progress, const struct saved_attempt *attempt,
                 enum language language, const struct recap *recap, uint64_t now_ms)
{
    bool stored = true;
    for (enum recap_part part = 0; stored && part < RECAP_PARTS; part++) {
        const struct saved_result key = part_key(attempt, language, part);
        stored = progress_result_text(progress, &key, recap->parts[part], now_ms);
    }
    return stored;
}

bool recap_load(struct progress *progress, const struct saved_attempt *attempt,
                enum language language, struct recap *recap)
{
    bool found = false;
    for (enum recap_part part = 0; part < RECAP_PARTS; part++) {
        struct saved_result key = part_key(attempt, language, part);
        if (progress_result_find(progress, &key, recap->parts[part], RECAP_BYTES))
            found = true;
    }
    return found;
}
