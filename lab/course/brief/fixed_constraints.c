/*
 * Checks what a design must not change: the clients, their hosts, the network and the seed. It
 * compares the built worlds rather than their scripts, so it does not matter how a setting was
 * made.
 */
#include "lab/course/brief/internal.h"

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
    for (uint32_t part = 0; (part = component_next(world, part, KIND_NONE)) != 0;)
        if (component_is_process(world, part) && brief_provides(brief, name_of(world, part)) &&
            (part == id || (component_at(world, part)->machine == id && machine == id)))
            return true;
    return false;
}

bool brief_allows_setting(const struct brief *brief, const char *part, const char *key)
{
    char word[2 * NAME_BYTES];
    size_t bytes = strlen(part);
    for (const char *list = brief->yours; text_list_next(&list, word, sizeof word);)
        if (text_same_key(word, key) || (strncmp(word, part, bytes) == 0 && word[bytes] == '.' &&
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

const char *design_setting(char to[SETTING_BYTES], const struct world *world, uint32_t id,
                           unsigned parameter)
{
    struct text text = {to, SETTING_BYTES, 0, false};
    text_clear(&text);
    const struct component *part = component_at(world, id);
    const struct kind *kind = component_kind(world, id);
    /* For a client, use the configured values, because a running client has replaced
     * connections=auto with a number that depends on its op. */
    const uint64_t *values =
        arena_at(&world->region, kind->role == ROLE_USER ? part->file : part->running);
    parameter_add(&text, world, &kind->parameters[parameter], values[parameter]);
    return to;
}

bool design_report_mismatch(const struct comparing *both, uint32_t id, unsigned parameter,
                            const char *given)
{
    char found[SETTING_BYTES];
    design_setting(found, both->design, id, parameter);
    return SAY(both->saying, "the brief requires {0}.{1} to be {2}, but the design sets it to {3}",
               "{0}.{1} 값은 과제에서 정한 조건입니다: {2} (이 설계에서는 {3})",
               name_of(both->design, id),
               component_kind(both->design, id)->parameters[parameter].name,
               given[0] ? given : "\"\"", found[0] ? found : "\"\"");
}

/* Returns whether a setting only follows from a choice that the learner made. For example,
 * op=produce sets its own timeout. */
static bool is_implied_by_preset(const struct comparing *both, uint32_t given, uint32_t id,
                                 unsigned parameter)
{
    uint64_t preset;
    if (design_preset(both->design, id, parameter, &preset))
        return preset == parameter_get(both->design, id, parameter) &&
               !parameter_is_written(both->given, given, parameter);
    return false;
}

static bool has_same_settings(const struct comparing *both, uint32_t given, uint32_t id)
{
    const struct kind *kind = component_kind(both->given, given);
    const char *name = name_of(both->given, given);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        char was[SETTING_BYTES], is[SETTING_BYTES], whole[2 * NAME_BYTES];
        const char *key = kind->parameters[i].name;
        snprintf(whole, sizeof whole, "%s.%s", name, key);
        bool is_adjustable = kind->role == ROLE_USER
                                 ? brief_allows_setting(both->brief, name, key) ||
                                       is_implied_by_preset(both, given, id, i)
                                 : word_listed(whole, both->brief->yours);
        design_setting(was, both->given, given, i);
        if (!is_adjustable && strcmp(was, design_setting(is, both->design, id, i)) != 0)
            return design_report_mismatch(both, id, i, was);
    }
    return true;
}

static bool client_sends_writes(const struct world *world, uint32_t id)
{
    char op[SETTING_BYTES];
    const struct kind *kind = component_kind(world, id);
    if (kind->role != ROLE_USER)
        return false;
    design_setting(op, world, id, (unsigned)parameter_find(kind, "op"));
    return (kind->asks(world, id) & ASKS_WRITES) && strcmp(op, "del") != 0;
}

static bool report_removed_component(const struct comparing *both, const char *name)
{
    return SAY(both->saying, "{0} is part of the brief and cannot be removed",
               "{0}: 과제에 포함된 구성 요소이므로 삭제할 수 없습니다", name);
}

static bool check_component_kept(const struct comparing *both, uint32_t given)
{
    const struct component *was = component_at(both->given, given);
    uint32_t id = component_find(both->design, was->name);
    if (!id || component_at(both->design, id)->kind != was->kind)
        return report_removed_component(both, was->name);
    if (!has_same_settings(both, given, id))
        return false;
    if (client_sends_writes(both->given, given) && !client_sends_writes(both->design, id))
        return SAY(both->saying, "the brief requires {0} to send writes; choose a write operation",
                   "{0}: 이 과제에서는 쓰기 요청을 보내야 합니다. 쓰기 op를 선택하세요", was->name);
    return !was->machine ||
           has_same_settings(both, was->machine, component_at(both->design, id)->machine);
}

/* Returns whether the design may contain this component or link. */
static bool is_allowed_in_design(const struct comparing *both, uint32_t id)
{
    const struct component *part = component_at(both->design, id);
    if (part->kind == KIND_LINK && !component_find(both->given, part->name))
        return SAY(both->saying, "the network is fixed by the brief, so you cannot add link {0}",
                   "네트워크는 과제에서 정한 조건입니다. {0} 링크는 추가할 수 없습니다",
                   part->name);
    if (!component_is_process(both->design, id) || brief_provides(both->brief, part->name))
        return true;
    if (component_kind(both->design, id)->role == ROLE_USER)
        return SAY(both->saying, "the clients are fixed by the brief, so you cannot add {0}",
                   "클라이언트는 과제에서 정한 조건입니다. {0} 클라이언트는 추가할 수 없습니다",
                   part->name);
    return !design_is_given(both->brief, both->design, part->machine) ||
           SAY(both->saying,
               "host {1} is reserved by the brief; put {0} on a host that you pay for",
               "{1} 호스트는 과제 전용입니다. {0} 구성 요소는 요금이 부과되는 호스트에 배치하세요",
               part->name, name_of(both->design, part->machine));
}

/* Checks that the design keeps every component of world.lab that a trial names. Otherwise, the
 * trial would not affect the design. */
static bool has_trial_targets(const struct comparing *both)
{
    char word[2 * NAME_BYTES];
    for (uint32_t i = 0; i < both->brief->trial_count; i++)
        for (const char *at = both->brief->trials[i].lines; *at; at += *at != 0) {
            size_t bytes = strcspn(at, " \n");
            bool verb = at == both->brief->trials[i].lines || at[-1] == '\n';
            snprintf(word, sizeof word, "%.*s", (int)bytes, at);
            if (!verb && !verb_find(word) && component_find(both->given, word) &&
                !component_find(both->design, word))
                return report_removed_component(both, word);
            at += bytes;
        }
    return true;
}

static bool worlds_compare(const struct comparing *both, bool seeded)
{
    const struct world *given = both->given, *design = both->design;
    char was[24], is[24];
    snprintf(was, sizeof was, "%llu", (unsigned long long)given->seed);
    snprintf(is, sizeof is, "%llu", (unsigned long long)design->seed);
    for (uint32_t id = 0; (id = component_next(given, id, KIND_NONE)) != 0;) {
        bool part =
            component_is_process(given, id) && brief_provides(both->brief, name_of(given, id));
        if ((part || component_at(given, id)->kind == KIND_LINK) && !check_component_kept(both, id))
            return false;
    }
    if (seeded && given->seed != design->seed)
        return SAY(both->saying, "the brief requires seed {0}, but the design uses seed {1}",
                   "seed 값은 과제에서 정한 조건입니다: {0} (이 설계에서는 {1})", was, is);
    for (uint32_t id = 0; (id = component_next(design, id, KIND_NONE)) != 0;)
        if (!is_allowed_in_design(both, id))
            return false;
    return has_same_settings(both, given->network, design->network) && has_trial_targets(both) &&
           design_check_performance(both);
}

/* Designs that were saved before permessage-deflate existed do not mention it, so their clients
 * inherit the brief's setting instead of being rejected. */
static bool design_inherit_compression(struct design *design, const struct brief *brief,
                                       const struct world *given, const struct saying *saying)
{
    for (uint32_t client = 0; (client = component_next(given, client, KIND_CLIENT)) != 0;) {
        const char *name = name_of(given, client);
        unsigned offer =
            (unsigned)parameter_find(component_kind(given, client), "permessage-deflate");
        uint32_t id = component_find(design->world, name);
        if (!parameter_get(given, client, offer) || !id ||
            component_at(design->world, id)->kind != KIND_CLIENT ||
            parameter_is_written(design->world, id, offer))
            continue;
        size_t bytes = strlen(design->script) + NAME_BYTES + sizeof "set  permessage-deflate=yes";
        char *script = xcalloc(bytes, 1);
        snprintf(script, bytes, "%sset %s permessage-deflate=yes", design->script, name);
        uint32_t left_out = design->left_out;
        design_close(design);
        bool is_open = design_open(design, brief, script, false, saying);
        design->left_out = left_out;
        free(script);
        if (!is_open)
            return false;
    }
    return true;
}

bool design_admit(struct design *design, const struct brief *brief, const char *text,
                  const struct saying *saying)
{
    char path[CONTENT_PATH_BYTES];
    struct design given;
    const struct saying of_world = {saying->to, saying->language, path};
    snprintf(path, sizeof path, "%s/world.lab", brief->folder);
    *design = (struct design){0};
    bool admitted = design_open(&given, brief, brief->world, true, &of_world) &&
                    design_open(design, brief, text, false, saying) &&
                    design_inherit_compression(design, brief, given.world, saying) &&
                    worlds_compare(&(struct comparing){brief, given.world, design->world, saying},
                                   design->seeded);
    design->seed = admitted ? given.world->seed : 0;
    design_close(&given);
    return admitted;
}

bool brief_allows(const struct brief *brief, const char *text, enum language language,
                  struct text *why)
{
    struct design design;
    bool allowed = design_admit(&design, brief, text, &(struct saying){why, language, NULL});
    design_close(&design);
    return allowed;
}
