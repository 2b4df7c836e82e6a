/* Looks up parameters in parameter_classes.def. */
#include "lab/judge/cheats/parameter_class.h"

enum parameter_class parameter_class_of(const struct kind *kind, unsigned parameter)
{
    static const struct {
        enum parameter_class class;
        const char *kinds, *names;
    } rows[] = {
#define CLASS(class, kinds, names) {PARAMETER_##class, kinds, names},
#define SETTINGS(kinds, names)
#include "lab/judge/cheats/parameter_classes.def"
#undef CLASS
#undef SETTINGS
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
        if (list_has(rows[i].kinds, kind->name) &&
            list_has(rows[i].names, kind->parameters[parameter].name))
            return rows[i].class;
    return PARAMETER_SETTING;
}

bool parameter_class_is_simulated(enum parameter_class class)
{
    return class == PARAMETER_COST || class == PARAMETER_SPEED || class == PARAMETER_MODEL ||
           class == PARAMETER_DATA;
}
