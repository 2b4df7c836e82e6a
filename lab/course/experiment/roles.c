/* Expands the {ROLE} placeholders in labels and commands. See roles.h. */
#include "lab/course/experiment/roles.h"

#include <string.h>

#include "lab/course/lesson/lesson.h"

struct role_expansion {
    const struct experiment *experiment;
    uint32_t roles;
    enum language language;
};

static const struct experiment_role *find_role_holder(const struct role_expansion *expansion,
                                                      const char *name, size_t bytes)
{
    const struct experiment_role *holder = NULL;
    for (int i = 0; i < expansion->experiment->role_count; i++) {
        const struct experiment_role *role = &expansion->experiment->roles[i];
        if (strlen(role->name) != bytes || strncmp(role->name, name, bytes) != 0)
            continue;
        holder = role;
        if (bitset_contains(expansion->roles, i))
            break;
    }
    return holder;
}

static bool expand_role_label(void *user, const char *placeholder, struct text *to)
{
    const struct role_expansion *expansion = user;
    const struct experiment_role *role =
        find_role_holder(expansion, placeholder, strlen(placeholder));
    if (role)
        text_add(to, role->label.in[expansion->language]);
    return role != NULL;
}

static bool expand_role_target(void *user, const char *placeholder, struct text *to)
{
    const char *dot = strrchr(placeholder, '.');
    bool is_host = dot && strcmp(dot, ".host") == 0;
    const struct experiment_role *role = find_role_holder(
        user, placeholder, is_host ? (size_t)(dot - placeholder) : strlen(placeholder));
    if (!role || (is_host && !role->host))
        return false;
    text_add(to, is_host ? role->host : role->component);
    return true;
}

void roles_append_label(struct text *to, const struct experiment *experiment, uint32_t roles,
                        const struct words *label, enum language language)
{
    lesson_prose(to, label->in[language], expand_role_label,
                 &(struct role_expansion){experiment, roles, language});
}

void roles_append_commands(struct text *to, const struct experiment *experiment, uint32_t roles,
                           const char *line)
{
    lesson_prose(to, line, expand_role_target,
                 &(struct role_expansion){experiment, roles, LANGUAGE_EN});
}
