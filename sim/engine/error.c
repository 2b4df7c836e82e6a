/* The simulator's errors, and how any error becomes a sentence. */
#include "sim/engine/error.h"

#include "sim/engine/controls.h"

#include <string.h>

static const struct error_term error_terms[] = {
#define WORDS(given, en, ko) {given, {{en, ko}}},
#include "sim/engine/error_messages.def"
#undef WORDS
    {0}};

#define ERROR(id, en, ko) const struct error_code ERROR_##id[1] = {{{{en, ko}}, NULL, 0}};
#define ERROR_WITH_TERMS(id, mask, en, ko)                                                         \
    const struct error_code ERROR_##id[1] = {{{{en, ko}}, error_terms, mask}};
#include "sim/engine/errors.def"
#undef ERROR_WITH_TERMS
#undef ERROR

const struct error_code *const sim_errors[] = {
#define ERROR(id, en, ko)                  ERROR_##id,
#define ERROR_WITH_TERMS(id, mask, en, ko) ERROR_##id,
#include "sim/engine/errors.def"
#undef ERROR_WITH_TERMS
#undef ERROR
    NULL};

bool error_fill(struct error *error, const struct error_code *id, uint16_t word,
                const char *const arguments[4])
{
    memset(error, 0, sizeof *error);
    error->id = id;
    error->word = word;
    for (unsigned i = 0; i < 4; i++) {
        struct text text = TEXT(error->arguments[i]);
        text_clear(&text);
        if (arguments[i])
            text_add(&text, arguments[i]);
    }
    return false;
}

/* error_set may have truncated the argument, so only the bytes that fit are compared. */
static const char *translate(const struct error_term *terms, const char *given,
                             enum language language)
{
    size_t max_bytes = sizeof((struct error *)0)->arguments[0] - 1;
    for (; given[0] && terms->given; terms++)
        if (strncmp(terms->given, given, max_bytes) == 0)
            return terms->words.in[language];
    return given;
}

const char *error_template(const struct error_code *id, enum language language)
{
    return id ? id->message.in[language] : "";
}

void error_add(struct text *text, const struct error *error, enum language language)
{
    const char *arguments[4];
    for (unsigned i = 0; i < 4; i++) {
        bool is_term = error->id && (error->id->term_mask >> i & 1);
        arguments[i] = is_term ? translate(error->id->terms, error->arguments[i], language)
                               : error->arguments[i];
    }
    size_t start = text->used;
    text_add_template(text, error_template(error->id, language), arguments);
    if (text->used > start)
        mask_controls(text->at + start);
}
