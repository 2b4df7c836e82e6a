/* Writes a run of a drill as JSON, with which another program can repeat it on real servers. */
#include "lab/modes/on_call/rules/drill/record.h"

#include "lab/base/files/alloc.h"
#include "lab/modes/on_call/rules/drill/state.h"

bool drill_has_variant(const struct drill *drill, const char *variant)
{
    return drill_find_rule(drill, DRILL_VARIANT, variant) != NULL;
}

bool drill_variant_line(const struct drill *drill, const char *variant, uint32_t index,
                        struct text *line)
{
    const struct drill_rule *rule = drill_find_rule(drill, DRILL_VARIANT, variant);
    text_clear(line);
    for (uint32_t number = 0; rule && (++rule)->kind > DRILL_VARIANT;)
        if (rule->kind == DRILL_SHELL && number++ == index) {
            drill_expand(drill, line, drill_word(rule, 1));
            return true;
        }
    return false;
}

void drill_write_variants(struct json *json, const struct drill *drill)
{
    json_open(json, "variants", '[');
    for (const struct drill_rule *rule = drill->rules; rule->kind; rule++) {
        if (rule->kind != DRILL_VARIANT)
            continue;
        json_open(json, NULL, '{');
        json_string(json, "name", rule->name);
        json_bool(json, "passes", rule->has_option);
        json_open(json, "mistakes", '[');
        for (unsigned i = 3; i < rule->words->count; i++)
            json_string(json, NULL, drill_word(rule, i));
        json_close(json, ']');
        json_close(json, '}');
    }
    json_close(json, ']');
}

static const struct drill_recorded_kind {
    uint32_t kind;
    const char *member;
    bool has_metrics_when_down;
    const char *metrics[7]; /* NULL ends the list. */
} drill_recorded_kinds[] = {
    {KIND_STORE, "servers", false, {"role", "keys"}},
    {KIND_SERVER, "apps", true, {"requests", "accepted"}},
    {KIND_CLIENT,
     "clients",
     true,
     {"acked", "failed", "done_twice", "connections", "connected_max", "disconnects"}},
};

static void drill_write_components(struct json *json, const struct drill *drill,
                                   const struct drill_recorded_kind *recorded)
{
    const struct world *world = drill_world(drill);
    json_open(json, recorded->member, '[');
    for (uint32_t id = 0; (id = component_next(world, id, recorded->kind)) != 0;) {
        const struct component *component = component_at(world, id);
        json_open(json, NULL, '{');
        json_string(json, "name", component->name);
        json_string(json, "host", component_at(world, component->machine)->name);
        json_bool(json, "up", component->up);

        const bool has_metrics = component->up || recorded->has_metrics_when_down;
        for (const char *const *metric = recorded->metrics; *metric; metric++) {
            char name[2 * NAME_BYTES];
            struct value value;
            text_printf(&TEXT(name), "%s.%s", component->name, *metric);
            if (has_metrics && session_figure(drill_session(drill), name, &value))
                json_value(json, *metric, &value);
            else
                json_null(json, *metric);
        }
        json_close(json, '}');
    }
    json_close(json, ']');
}

static void drill_write_servers(struct json *json, const struct drill *drill)
{
    for (size_t i = 0; i < sizeof drill_recorded_kinds / sizeof *drill_recorded_kinds; i++)
        drill_write_components(json, drill, &drill_recorded_kinds[i]);
}

static void drill_write_output(struct json *json, const struct oncall *console, uint32_t first)
{
    size_t bytes = 1;
    for (uint32_t i = first; i < oncall_entry_count(console); i++)
        bytes += strlen(oncall_entry(console, i).text) + 1;
    struct text output = {xcalloc(bytes, 1), bytes, 0, false};
    for (uint32_t i = first; i < oncall_entry_count(console); i++) {
        struct oncall_entry entry = oncall_entry(console, i);
        if (entry.kind == ONCALL_OUTPUT || entry.kind == ONCALL_REJECTED)
            text_printf(&output, "%s\n", entry.text);
    }
    json_string(json, "output", output.at);
    free(output.at);
}

/* Writes the seconds since the login, as a member that is not the first of its object. */
static void drill_write_time(struct json *json, const char *name, const struct drill *drill,
                             uint64_t time_ns)
{
    uint64_t tenths = (time_ns - drill->login_ns) / (SECOND_NS / 10);
    fprintf(json->file, ",\"%s\":%" PRIu64 ".%" PRIu64, name, tenths / 10, tenths % 10);
}

static void drill_write_traffic(struct json *json, const struct drill *drill)
{
    if (!drill->traffic)
        return;

    json_open(json, "traffic", '{');
    for (enum drill_total total = 0; total < DRILL_DOWNTIME; total++)
        json_u64(json, drill_total_types[total].name, (uint64_t)drill_get_total(drill, total));
    const uint64_t ms = (uint64_t)drill_get_total(drill, DRILL_DOWNTIME) / MS_NS;
    fprintf(json->file, ",\"downtime\":%" PRIu64 ".%03" PRIu64, ms / 1000, ms % 1000);
    json_close(json, '}');
}

/* Writes all lines of the last command, as bash would need them. */
static void drill_write_command(struct json *json, const struct drill *drill, uint32_t last_entry)
{
    char buffer[2 * HERE_DOCUMENT_BYTES];
    struct text lines = TEXT_CLEARED(buffer);
    for (uint32_t i = drill->line.first_entry; i <= last_entry; i++) {
        const struct oncall_entry entry = oncall_entry(drill->console, i);
        if (entry.kind == ONCALL_TYPED)
            text_printf(&lines, "%s%s", entry.text, i < last_entry ? "\n" : "");
    }
    json_string(json, "line", buffer);
}

void drill_record_line(struct json *json, struct drill *drill, const char *line)
{
    uint32_t first_entry = oncall_entry_count(drill->console), first_action = drill->record_count;
    drill_submit_line(drill, line);
    drill_advance_until_ready(drill);
    if (drill_shell(drill)->reader.is_incomplete)
        return;

    struct oncall_entry typed = oncall_entry(drill->console, drill->line.first_entry);
    json_open(json, NULL, '{');
    json_string(json, "type", "line");
    drill_write_time(json, "time", drill, typed.at_ns);
    drill_write_time(json, "end", drill, drill_now(drill));
    drill_write_command(json, drill, first_entry);
    json_string(json, "host", typed.host);
    json_string(json, "prompt", typed.prompt);
    drill_write_output(json, drill->console, first_entry);
    json_bool(json, "refused", drill->line.is_refused);
    json_bool(json, "failed", drill->line.is_refused || drill->line.failed);
    json_bool(json, "builtin", !drill->line.uses_shell);
    json_string(json, "state", drill->advice.name);
    drill_write_servers(json, drill);
    drill_write_traffic(json, drill);
    json_close(json, '}');
    for (uint32_t i = first_action; i < drill->record_count; i++) {
        const struct drill_action_record *record = &drill->records[i];
        json_open(json, NULL, '{');
        json_string(json, "type", "action");
        drill_write_time(json, "time", drill, record->time_ns);
        json_string(json, "event", record->event);
        json_string(json, "command", record->command);
        json_bool(json, "failed", record->failed);
        json_close(json, '}');
    }
}

void drill_write_result(struct json *json, const struct drill *drill)
{
    char digest[20];
    json_open(json, "steps", '[');
    for (uint32_t i = 0; i < drill_step_count(drill); i++) {
        json_open(json, NULL, '{');
        json_string(json, "title", drill_step(drill, i).title);
        json_bool(json, "done", drill_step(drill, i).is_done);
        json_close(json, '}');
    }
    json_close(json, ']');
    json_string(json, "verdict", drill_verdict(drill) == DRILL_PASSED ? "passed" : "failed");
    drill_write_traffic(json, drill);
    json_open(json, "remarks", '[');
    for (uint32_t i = 0; i < drill->rule_count; i++)
        if (drill->rules[i].kind == DRILL_REMARK && drill->progress.done[i])
            json_string(json, NULL, drill->rules[i].name);
    json_close(json, ']');
    text_add_hex(&TEXT(digest), session_digest(drill_session(drill)), 16);
    json_string(json, "digest", digest);
    if (drill->progress.failure)
        json_string(json, "failure", drill->progress.failure);
    const struct drill_rule *reason = drill_find_reason(drill, drill->progress.failure);
    if (reason)
        json_string(json, "reason", reason->name);
    if (drill_verdict(drill) != DRILL_PASSED ||
        drill_get_behavior(drill)->ending != DRILL_ENDING_RUNBOOK)
        return;

    struct advice runbook = drill_make_runbook(drill);
    json_open(json, "runbook", '{');
    advice_write_json(json, &runbook, drill->console->options.language);
    json_close(json, '}');
    advice_release(&runbook);
}
