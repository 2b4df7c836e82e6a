/*
 * Defines the two languages of all user-facing text.
 *
 * Code uses tr(), and tables use struct words. Both keep English and Korean side by side,
 * because one process can show both languages (the key L, `outage check`).
 */
#ifndef SIM_ENGINE_LANGUAGE_H
#define SIM_ENGINE_LANGUAGE_H

enum language { LANGUAGE_EN, LANGUAGE_KO };
#define LANGUAGES 2

/* This is a macro so that the compiler checks both strings when the result is a printf format. */
#define tr(language, en, ko) ((language) == LANGUAGE_KO ? (ko) : (en))

struct words {
    const char *in[LANGUAGES];
};

#endif
