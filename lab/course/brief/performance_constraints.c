/*
 * Checks that a design does not make components faster or reduce their work. The brief fixes those
 * properties, while the learner chooses the number, placement and configuration of the components.
 *
 * Each component of the design is compared with its baseline: the component in world.lab with the
 * same name, or else any of the same kind, or else the defaults.
 */
#include "lab/course/brief/internal.h"

enum rule {
    RULE_NO_LESS,
    RULE_NO_MORE,
    RULE_SAME,
    RULE_SAME_IF_EXPLICIT, /* Only if world.lab sets it explicitly. */
    RULE_STAYS_ON
};

static const struct {
    enum rule rule;
    const char *keys;
} rules[] = {
    {RULE_NO_LESS,
     "service external work startup accept_cost message_cost delivery_cost request_cost "
     "statement_cost query_time in_transaction response calls_value conn_memory base_heap "
     "base_memory thread_memory connection_memory alloc gc_pause_base gc_pause_per_mb cold "
     "connection_leak http_conn_memory"},
    {RULE_NO_MORE, "recovery_speed"},
    {RULE_SAME_IF_EXPLICIT, "service_distribution calls_op calls_keys table"},
    {RULE_SAME, "calls_optional"},
    {RULE_STAYS_ON, "sessions calls gc"}};

/* Prices cover only cores and memory, so these other host settings must match the brief's. */
static const char hardware[] = "disk disk-bandwidth fsync disk-speed disk-queue flush bandwidth "
                               "baseline-bandwidth network-credit cpu-speed";

/* A setting of a design's component, and the same setting of its baseline in world.lab. */
struct pair {
    const struct comparing *both;
    uint32_t id, model; /* `baseline` is 0 if there is none. */
    unsigned parameter, of_model;
    const struct parameter *row;
};

/* Returns whether world.lab sets the baseline's parameter explicitly, rather than through the
 * preset of a stack. */
static bool is_set_explicitly(const struct pair *pair)
{
    const struct world *given = pair->both->given;
    uint64_t preset;
    return pair->model && parameter_is_written(given, pair->model, pair->of_model) &&
           !(design_preset(given, pair->model, pair->of_model, &preset) &&
             preset == parameter_get(given, pair->model, pair->of_model));
}

static uint64_t initial(const struct parameter *row)
{
    uint64_t value = 0;
    struct error error;
    value_parse(row->initial, row->unit, row->named, &value, &error);
    return value;
}

/* Returns the parameter's value, or the maximum if it is a list. This allows a 0ms call in
 * addition to the call that takes the required time. */
static uint64_t parameter_max_value(const struct world *world, uint32_t id, unsigned parameter)
{
    uint64_t value = parameter_get(world, id, parameter), max_value = 0, item;
    if (!parameter_is_list(value))
        return value;
    for (unsigned count = 1; count <= PARAMETER_LIST_MOST; count++)
        for (unsigned i = 0; i < count; i++)
            if (parameter_item(world, value, i, count, &item) && item > max_value)
                max_value = item;
    return max_value;
}

static bool meets_bound(const struct pair *pair, enum rule rule)
{
    char words[SETTING_BYTES] = "";
    const struct comparing *both = pair->both;
    uint64_t model =
        pair->model ? parameter_max_value(both->given, pair->model, pair->of_model) : UINT64_MAX;
    uint64_t bound = initial(pair->row),
             value = parameter_max_value(both->design, pair->id, pair->parameter);
    /* A value that `set NAME stack=` leaves over from the previous stack is also allowed. */
    if (is_set_explicitly(pair) ||
        (!design_preset(both->design, pair->id, pair->parameter, &bound) && rule == RULE_NO_LESS &&
         model < bound))
        bound = model;
    if (rule == RULE_NO_LESS ? value >= bound : value <= bound)
        return true;
    value_add_exact(&TEXT(words), bound, pair->row->unit, pair->row->named);
    return design_report_mismatch(both, pair->id, pair->parameter, words);
}

/* Counts the items in a list setting. For `calls`, a target that is reached through Sentinels
 * counts too. */
static unsigned count_list_items(const struct world *world, uint32_t id, unsigned parameter)
{
    char words[SETTING_BYTES], word[NAME_BYTES];
    const struct kind *kind = component_kind(world, id);
    const char *list = design_setting(words, world, id, parameter);
    int via = parameter_find(kind, "via");
    unsigned count = strcmp(kind->parameters[parameter].name, "calls") == 0 && via >= 0 &&
                     parameter_text(world, id, (unsigned)via)[0];
    while (text_list_next(&list, word, sizeof word))
        count += strcmp(word, "no") != 0 && strcmp(word, "none") != 0;
    return count;
}

static bool meets_rule(const struct pair *pair, enum rule rule)
{
    char was[SETTING_BYTES], is[SETTING_BYTES];
    const struct comparing *both = pair->both;
    if (rule == RULE_NO_LESS || rule == RULE_NO_MORE)
        return meets_bound(pair, rule);
    if (!pair->model || (rule == RULE_SAME_IF_EXPLICIT && !is_set_explicitly(pair)))
        return true;
    design_setting(was, both->given, pair->model, pair->of_model);
    if (rule != RULE_STAYS_ON)
        return strcmp(was, design_setting(is, both->design, pair->id, pair->parameter)) == 0 ||
               design_report_mismatch(both, pair->id, pair->parameter, was);
    return count_list_items(both->design, pair->id, pair->parameter) >=
               count_list_items(both->given, pair->model, pair->of_model) ||
           SAY(both->saying, "the brief requires {0}.{1}: you may replace {2}, but not remove it",
               "{0}.{1} 설정은 과제에서 정한 조건입니다: {2} 항목은 교체할 수 있지만 삭제할 수는 "
               "없습니다",
               component_at(both->design, pair->id)->name, pair->row->name, was);
}

static bool setting_meets_constraints(const struct pair *pair)
{
    const struct comparing *both = pair->both;
    const char *key = pair->row->name, *of = component_kind(both->design, pair->id)->name;
    bool machine = component_at(both->design, pair->id)->kind == KIND_MACHINE;
    if (word_listed(key, both->brief->given))
        return meets_rule(pair, RULE_SAME);
    if (brief_allows_setting(both->brief, of, key) ||
        (pair->model &&
         brief_allows_setting(both->brief, component_at(both->given, pair->model)->name, key)))
        return true;
    if (machine)
        return !word_listed(key, hardware) || meets_rule(pair, RULE_SAME);
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if (word_listed(key, rules[i].keys))
            return meets_rule(pair, rules[i].rule);
    return true;
}

/* Checks constraints such as `given: worker.work=200ms`, which can apply to a kind that
 * world.lab does not contain. */
static bool meets_stated_constraints(const struct comparing *both, uint32_t id)
{
    char word[SETTING_BYTES], is[SETTING_BYTES];
    const struct kind *kind = component_kind(both->design, id);
    for (const char *list = both->brief->given; text_list_next(&list, word, sizeof word);) {
        char *dot = strchr(word, '.'), *value = strchr(word, '=');
        struct error error;
        uint64_t number;
        if (!dot || !value || dot > value)
            continue;
        *dot = *value++ = 0;
        int i = kind_is_called(kind, word) ? parameter_find(kind, dot + 1) : -1;
        if (i < 0 || strcmp(value, design_setting(is, both->design, id, (unsigned)i)) == 0)
            continue;
        const struct parameter *row = &kind->parameters[i];
        if (row->unit == UNIT_TEXT || !value_parse(value, row->unit, row->named, &number, &error) ||
            number != parameter_max_value(both->design, id, (unsigned)i))
            return design_report_mismatch(both, id, (unsigned)i, value);
    }
    return true;
}

static bool matches_model(const struct comparing *both, uint32_t id, uint32_t model)
{
    const struct kind *kind = component_kind(both->design, id);
    for (unsigned i = 0; i < kind->parameter_count; i++) {
        const struct parameter *row = &kind->parameters[i];
        int of_model = model ? parameter_find(component_kind(both->given, model), row->name) : -1;
        if (!setting_meets_constraints(
                &(struct pair){both, id, of_model < 0 ? 0 : model, i, (unsigned)of_model, row}))
            return false;
    }
    return true;
}

static bool matches_model_silently(const struct comparing *both, uint32_t id, uint32_t model)
{
    char nothing[1];
    struct text text = TEXT(nothing);
    const struct saying quiet = {&text, LANGUAGE_EN, NULL};
    return matches_model(&(struct comparing){both->brief, both->given, both->design, &quiet}, id,
                         model);
}

/* Returns whether `baseline` can be the baseline for this component. Any database may replace
 * another. */
static bool is_model(const struct comparing *both, uint32_t id, uint32_t model)
{
    const struct kind *a = component_kind(both->design, id),
                      *b = component_kind(both->given, model);
    return (a == b || (parameter_find(a, "statement_cost") >= 0 &&
                       parameter_find(b, "statement_cost") >= 0)) &&
           !design_is_given(both->brief, both->given, model);
}

static bool component_meets_constraints(const struct comparing *both, uint32_t id)
{
    uint32_t first = 0, model = component_find(both->given, component_at(both->design, id)->name);
    if (model && is_model(both, id, model))
        return matches_model(both, id, model);
    for (model = 0; (model = component_next(both->given, model, KIND_NONE)) != 0;) {
        if (!is_model(both, id, model))
            continue;
        if (matches_model_silently(both, id, model))
            return true;
        first = first ? first : model;
    }
    return matches_model(both, id, first);
}

/* Checks that some component of the design does the work of this server or worker in world.lab. */
static bool work_is_done(const struct comparing *both, uint32_t model)
{
    const struct component *part = component_at(both->given, model);
    for (uint32_t id = 0; (id = component_next(both->design, id, (enum kind_id)part->kind)) != 0;)
        if (!design_is_given(both->brief, both->design, id) &&
            matches_model_silently(both, id, model))
            return true;
    return SAY(both->saying,
               "the brief requires {0} or a replacement for it, but the design has no matching {1} "
               "component",
               "이 과제에는 {0} 역할이 필요하지만, 이를 맡을 {1} 구성 요소가 설계에 없습니다",
               part->name, component_kind(both->given, model)->name);
}

bool design_check_performance(const struct comparing *both)
{
    const struct world *given = both->given, *design = both->design;
    for (uint32_t id = 0; (id = component_next(design, id, KIND_NONE)) != 0;) {
        bool part =
            component_is_process(design, id) || component_at(design, id)->kind == KIND_MACHINE;
        if (part && !design_is_given(both->brief, design, id) &&
            !(meets_stated_constraints(both, id) && component_meets_constraints(both, id)))
            return false;
    }
    for (uint32_t id = 0; (id = component_next(given, id, KIND_NONE)) != 0;) {
        unsigned kind = component_at(given, id)->kind;
        if ((kind == KIND_SERVER || kind == KIND_WORKER) &&
            !design_is_given(both->brief, given, id) && !work_is_done(both, id))
            return false;
    }
    return true;
}
