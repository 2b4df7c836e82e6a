/* Requires a decision for every parameter, so that a new simulated cost cannot become a cheat. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "lab/base/words/words.h"
#include "lab/judge/cheats/parameter_class.h"

static const struct {
    enum parameter_class class;
    const char *kinds, *names;
} class_rows[] = {
#define CLASS(class, kinds, names) {PARAMETER_##class, kinds, names},
#define SETTINGS(kinds, names)     {PARAMETER_SETTING, kinds, names},
#include "lab/judge/cheats/parameter_classes.def"
};

static unsigned count_rows(const struct kind *kind, unsigned parameter)
{
    unsigned count = 0;
    for (size_t i = 0; i < sizeof class_rows / sizeof *class_rows; i++)
        if (word_listed(kind->name, class_rows[i].kinds) &&
            word_listed(kind->parameters[parameter].name, class_rows[i].names)) {
            assert_int_equal(parameter_class_of(kind, parameter), class_rows[i].class);
            count++;
        }
    return count;
}

static void every_parameter_has_exactly_one_class(void **)
{
    unsigned wrong = 0;
    for (unsigned id = KIND_NONE + 1; id < KIND_COUNT; id++)
        for (unsigned i = 0; i < catalog[id]->parameter_count; i++)
            if (count_rows(catalog[id], i) != 1) {
                print_error(
                    "%s.%s needs exactly one row in lab/judge/cheats/parameter_classes.def\n",
                    catalog[id]->name, catalog[id]->parameters[i].name);
                wrong++;
            }
    assert_int_equal(wrong, 0);
}

static bool parameter_exists(const char *kind, const char *name)
{
    for (unsigned id = KIND_NONE + 1; id < KIND_COUNT; id++)
        if (strcmp(catalog[id]->name, kind) == 0)
            return parameter_find(catalog[id], name) >= 0;
    return false;
}

static void every_classified_parameter_exists(void **)
{
    char kind[NAME_BYTES], name[100];
    for (size_t i = 0; i < sizeof class_rows / sizeof *class_rows; i++)
        for (const char *kinds = class_rows[i].kinds; text_list_next(&kinds, kind, sizeof kind);)
            for (const char *names = class_rows[i].names;
                 text_list_next(&names, name, sizeof name);)
                if (!parameter_exists(kind, name))
                    fail_msg("%s has no parameter %s", kind, name);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_parameter_has_exactly_one_class),
                                       cmocka_unit_test(every_classified_parameter_exists)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
