/*
 * Checks what a design must not change: the clients, their hosts, the network and the seed. It
 * compares the built worlds rather than their scripts, so it does not matter how a setting was
 * made.
 */
#include "lab/modes/brief/rules/internal.h"

#include <stdio.h>
#include <stdlib.h>

#include "lab/base/files/alloc.h"
#include "lab/base/paths/content_paths.h"

static const char *name_of(const struct world *world, uint32_t id)
{
    return component_at(world, id)->name;
}

bool design_is_given(const struct brief *brief, const struct world *world, uint32_t id)
{
    uint32_t machine = component_at(world, id)->machine;
    for (uint32_t process = 0; (process = component_next(world, process, KIND_NONE)) != 0;)
        if (component_is_process(world, process) &&
            brief_provides(brief, name_of(world, process)) &&
            (process == id || (component_at(world, process)->machine == id && machine == id)))
            return true;
    return false;
}

bool brief_allows_setting(const struct brief *brief, const char *component, const char *key)
{
    char word[2 * NAME_BYTES];
    size_t bytes = strlen(component);
    for (const char *list = brief->editable_settings; text_list_next(&list, word, sizeof word);)
        if (text_same_key(word, key) ||
            (strncmp(word, component, bytes) == 0 && word[bytes] == '.' &&
             text_same_key(word + bytes + 1, key)))
            return true;
    return false;
}

bool design_preset(const struct world *world, uint32_t id, unsigned parameter, uint64_t *value)
{
    for (const struct preset *row = component_kind(world, id)->presets; row && row->choice; row++)
        if (row->sets == parameter && parameter_get(world, id, row->parameter) == row->choice) {
            *value = row->value;
            return true;
        }
    return false;
}

const char *design_format_setting(char to[SETTING_BYTES], const struct world *world, uint32_t id,
                                  unsigned parameter)
{
    struct text text = {to, SETTING_BYTES, 0, false};
    text_clear(&text);
    const struct component *component = component_at(world, id);
    const struct kind *kind = component_kind(world, id);
    /* For a client, use the configured values, because a running client has replaced
     * connections=auto with a number that depends on its op. */
    const uint64_t *values =
        arena_at(&world->region, kind->role == ROLE_USER ? component->file : component->running);
    parameter_add(&text, world, &kind->parameters[parameter], values[parameter]);
    return to;
}

bool design_report_mismatch(const struct world_comparison *comparison, uint32_t id,
                            unsigned parameter, const char *given)
{
    char found[SETTING_BYTES];
    design_format_setting(found, comparison->design, id, parameter);
    return WRITE_MESSAGE(comparison->writer,
                         "the brief requires {0}.{1} to be {2}, but the design sets it to {3}",
                         "{0}.{1} 값은 과제에서 정한 조건입니다: {2} (이 설계에서는 {3})",
                         name_of(comparison->design, id),
                         component_kind(comparison->design, id)->parameters[parameter].name,
                         given[0] ? given : "\"\"", found[0] ? found : "\"\"");
}

/* Returns whether a setting only follows from a choice that the learner made. For example,
 * op=produce sets its own timeout. */
static bool is_implied_by_preset(const struct world_comparison *comparison, uint32_t given,
                                 uint32_t id, unsigned parameter)
{
    uint64_t preset;
    if (design_preset(comparison->design, id, parameter, &preset))
        return preset == parameter_get(comparison->design, id, parameter) &&
               !parameter_is_written(comparison->given, given, parameter);
    return false;
}

static bool has_same_settings(const struct world_comparison *comparison, uint32_t given,
                              uint32_t id)
{
    const struct kind *kind = component_kind(comparison->given, given);
    const char *name = name_of(comparison->given, given);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        char required[SETTING_BYTES], actual[SETTING_BYTES], qualified_key[2 * NAME_BYTES];
        const char *key = kind->parameters[i].name;
        snprintf(qualified_key, sizeof qualified_key, "%s.%s", name, key);
        bool is_adjustable = kind->role == ROLE_USER
                                 ? brief_allows_setting(comparison->brief, name, key) ||
                                       is_implied_by_preset(comparison, given, id, i)
                                 : word_listed(qualified_key, comparison->brief->editable_settings);
        design_format_setting(required, comparison->given, given, i);
        if (!is_adjustable &&
            strcmp(required, design_format_setting(actual, comparison->design, id, i)) != 0)
            return design_report_mismatch(comparison, id, i, required);
    }
    return true;
}

static bool client_sends_writes(const struct world *world, uint32_t id)
{
    char op[SETTING_BYTES];
    const struct kind *kind = component_kind(world, id);
    if (kind->role != ROLE_USER)
        return false;
    design_format_setting(op, world, id, (unsigned)parameter_find(kind, "op"));
    return (kind->asks(world, id) & ASKS_WRITES) && strcmp(op, "del") != 0;
}

static bool report_removed_component(const struct world_comparison *comparison, const char *name)
{
    return WRITE_MESSAGE(comparison->writer, "{0} is part of the brief and cannot be removed",
                         "{0}: 과제에 포함된 구성 요소이므로 삭제할 수 없습니다", name);
}

static bool check_component_kept(const struct world_comparison *comparison, uint32_t given)
{
    const struct component *original = component_at(comparison->given, given);
    uint32_t id = component_find(comparison->design, original->name);
    if (!id || component_at(comparison->design, id)->kind != original->kind)
        return report_removed_component(comparison, original->name);
    if (!has_same_settings(comparison, given, id))
        return false;
    if (client_sends_writes(comparison->given, given) &&
        !client_sends_writes(comparison->design, id))
        return WRITE_MESSAGE(
            comparison->writer, "the brief requires {0} to send writes; choose a write operation",
            "{0}: 이 과제에서는 쓰기 요청을 보내야 합니다. 쓰기 op를 선택하세요", original->name);
    return !original->machine || has_same_settings(comparison, original->machine,
                                                   component_at(comparison->design, id)->machine);
}

/* Returns whether the design may contain this component or link. */
static bool is_allowed_in_design(const struct world_comparison *comparison, uint32_t id)
{
    const struct component *component = component_at(comparison->design, id);
    if (component->kind == KIND_LINK && !component_find(comparison->given, component->name))
        return WRITE_MESSAGE(
            comparison->writer, "the network is fixed by the brief, so you cannot add link {0}",
            "네트워크는 과제에서 정한 조건입니다. {0} 링크는 추가할 수 없습니다", component->name);
    if (!component_is_process(comparison->design, id) ||
        brief_provides(comparison->brief, component->name))
        return true;
    if (component_kind(comparison->design, id)->role == ROLE_USER)
        return WRITE_MESSAGE(
            comparison->writer, "the clients are fixed by the brief, so you cannot add {0}",
            "클라이언트는 과제에서 정한 조건입니다. {0} 클라이언트는 추가할 수 없습니다",
            component->name);
    return !design_is_given(comparison->brief, comparison->design, component->machine) ||
           WRITE_MESSAGE(
               comparison->writer,
               "host {1} is reserved by the brief; put {0} on a host that you pay for",
               "{1} 호스트는 과제 전용입니다. {0} 구성 요소는 요금이 부과되는 호스트에 배치하세요",
               component->name, name_of(comparison->design, component->machine));
}

/* Checks that the design keeps every component of world.lab that a trial names. Otherwise, the
 * trial would not affect the design. */
static bool has_trial_targets(const struct world_comparison *comparison)
{
    char word[2 * NAME_BYTES];
    for (uint32_t i = 0; i < comparison->brief->trial_count; i++)
        for (const char *at = comparison->brief->trials[i].commands; *at; at += *at != 0) {
            size_t bytes = strcspn(at, " \n");
            bool is_verb = at == comparison->brief->trials[i].commands || at[-1] == '\n';
            snprintf(word, sizeof word, "%.*s", (int)bytes, at);
            if (!is_verb && !verb_find(word) && component_find(comparison->given, word) &&
                !component_find(comparison->design, word))
                return report_removed_component(comparison, word);
            at += bytes;
        }
    return true;
}

static bool compare_worlds(const struct world_comparison *comparison, bool seeded)
{
    const struct world *given = comparison->given, *design = comparison->design;
    char required[24], actual[24];
    snprintf(required, sizeof required, "%llu", (unsigned long long)given->seed);
    snprintf(actual, sizeof actual, "%llu", (unsigned long long)design->seed);
    for (uint32_t id = 0; (id = component_next(given, id, KIND_NONE)) != 0;) {
        bool is_provided = component_is_process(given, id) &&
                           brief_provides(comparison->brief, name_of(given, id));
        if ((is_provided || component_at(given, id)->kind == KIND_LINK) &&
            !check_component_kept(comparison, id))
            return false;
    }
    if (seeded && given->seed != design->seed)
        return WRITE_MESSAGE(
            comparison->writer, "the brief requires seed {0}, but the design uses seed {1}",
            "seed 값은 과제에서 정한 조건입니다: {0} (이 설계에서는 {1})", required, actual);
    for (uint32_t id = 0; (id = component_next(design, id, KIND_NONE)) != 0;)
        if (!is_allowed_in_design(comparison, id))
            return false;
    return has_same_settings(comparison, given->network, design->network) &&
           has_trial_targets(comparison) && design_check_performance(comparison);
}

bool design_validate(struct design *design, const struct brief *brief, const char *text,
                     const struct message_writer *writer)
{
    char path[CONTENT_PATH_BYTES];
    struct design given;
    const struct message_writer world_writer = {writer->to, writer->language, path};
    snprintf(path, sizeof path, "%s/world.lab", brief->folder);
    *design = (struct design){0};
    bool admitted =
        design_open(&given, brief, brief->world, true, &world_writer) &&
        design_open(design, brief, text, false, writer) &&
        compare_worlds(&(struct world_comparison){brief, given.world, design->world, writer},
                       design->has_seed);
    design->seed = admitted ? given.world->seed : 0;
    design_close(&given);
    return admitted;
}

bool brief_allows(const struct brief *brief, const char *text, enum language language,
                  struct text *error_text)
{
    struct design design;
    bool allowed =
        design_validate(&design, brief, text, &(struct message_writer){error_text, language, NULL});
    design_close(&design);
    return allowed;
}

bool brief_builds(const struct brief *brief, const char *text, enum language language,
                  struct text *error_text)
{
    struct design design;
    const bool builds = design_open(&design, brief, text, false,
                                    &(struct message_writer){error_text, language, NULL});
    design_close(&design);
    return builds;
}

bool brief_allows_change(const struct brief *brief, const char *before, const char *after,
                         enum language language, struct text *error_text)
{
    char ignored[1] = "";
    if (brief_allows(brief, after, language, error_text))
        return true;

    return !brief_allows(brief, before, language, &TEXT(ignored)) &&
           brief_builds(brief, after, language, &TEXT(ignored));
}
