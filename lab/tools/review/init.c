/*
 * Writes the template for outage.lab, which lists the assumed settings with their current values.
 */
#include <string.h>

#include "lab/session/language/script.h"
#include "lab/tools/import/common/server_defaults.h"
#include "lab/tools/review/report.h"
#include "lab/tools/review/search.h"

struct topic {
    enum kind_id kind;
    const char *keys;   /* A command is written if the first key has a value. */
    bool shows_default; /* It is also written with the first key's default. */
    struct words comment;
};

static const struct topic topics[] = {
    {KIND_SERVER,
     "service",
     true,
     {{"This is the CPU time per request.", "요청 하나의 CPU 시간입니다."}}},
    {KIND_CLIENT, "rate", false, {{"The load.", "부하입니다."}}},
    {KIND_MACHINE,
     "cores",
     true,
     {{"This is the number of CPU cores per host.", "호스트별 CPU 코어 수입니다."}}},
    {KIND_SERVER,
     "calls calls_op calls_timeout cache_timeout redis_timeout",
     false,
     {{"Each request makes these calls. All lists use the same order.",
       "요청 하나가 호출하는 대상입니다. 모든 목록은 같은 순서를 따릅니다."}}}};

/* Returns the name of the component if the line declares one of this kind, or else NULL. */
static const char *declared_name(const struct script_line *line, enum kind_id kind)
{
    if (kind == KIND_MACHINE)
        return script_line_is_plain(line, "machine") ? command_word(&line->command, 1) : NULL;
    return script_line_is_plain(line, "add") &&
                   command_word_is(&line->command, 1, catalog[kind]->name)
               ? command_word(&line->command, 2)
               : NULL;
}

/* Appends ` key=value` from the component's declaration or its last `set`, if either has it. The
 * value comes from the script rather than the world, so that it appears as the user wrote it. */
static bool setting_add(struct text *text, const struct script_line *declaration,
                        struct script_cursor rest, const char *name, const char *key)
{
    struct script_line line;
    struct command last = declaration->command;
    while (script_next(&rest, &line))
        if (script_line_is_plain(&line, "set") && command_word_is(&line.command, 1, name) &&
            command_value_of(&line.command, key))
            last = line.command;
    const char *value = command_value_of(&last, key);
    if (value)
        text_printf(text, strchr(value, ' ') ? " %s=\"%s\"" : " %s=%s", key, value);
    return value != NULL;
}

static void default_add(struct text *text, const struct script_line *declaration, enum kind_id kind,
                        const char *key)
{
    text_printf(text, " %s=", key);
    if (kind == KIND_SERVER)
        server_defaults_append(text, command_value_of(&declaration->command, "stack"), key);
    else
        text_add_u64(text, server_defaults_get_host(key));
}

/* Returns true if the component is the user's own. That excludes the client that the review adds
 * after outage.lab, and hosts that have only clients or simulated infrastructure. */
static bool is_user_component(const struct review *review, const struct topic *topic,
                              const char *name)
{
    if (review->search->has_unrelated && strcmp(name, UNRELATED) == 0)
        return false;
    if (topic->kind != KIND_MACHINE)
        return !facts_find(&review->facts, name, FACT_PLUMBING, NULL);
    for (uint32_t i = 0; i < review->component_count; i++) {
        const struct review_component *component = &review->components[i];
        if (strcmp(component->host, name) == 0 &&
            strcmp(component->kind, catalog[KIND_CLIENT]->name) != 0 &&
            !facts_find(&review->facts, component->name, FACT_PLUMBING, NULL))
            return true;
    }
    return false;
}

static void topic_write(const struct review *review, const struct topic *topic, FILE *out)
{
    struct script_cursor cursor = {.rest = review->world};
    struct script_line line;
    unsigned count = 0;
    while (script_next(&cursor, &line)) {
        char key[NAME_BYTES], settings[4096];
        struct text text = TEXT_CLEARED(settings);
        const char *keys = topic->keys, *name = declared_name(&line, topic->kind);
        if (!name)
            continue;
        text_list_next(&keys, key, sizeof key);
        if (!setting_add(&text, &line, cursor, name, key) && topic->shows_default)
            default_add(&text, &line, topic->kind, key);
        if (text.used == 0 || !is_user_component(review, topic, name))
            continue;
        while (text_list_next(&keys, key, sizeof key))
            setting_add(&text, &line, cursor, name, key);
        if (count++ == 0)
            fprintf(out, "\n# %s\n", topic->comment.in[review->options.language]);
        fprintf(out, "# set %s%s\n", name, settings);
    }
}

void review_write_corrections(const struct review *review, FILE *out)
{
    enum language language = review->options.language;
    fputs(tr(language,
             "# outage review applies these commands after it has read the project.\n"
             "# Uncomment a command and replace the assumed value with your own.\n",
             "# outage review는 프로젝트를 읽은 뒤 이 파일의 명령을 적용합니다.\n"
             "# 주석을 해제하고 가정한 값을 실제 값으로 바꾸세요.\n"),
          out);
    for (size_t i = 0; i < sizeof topics / sizeof *topics; i++)
        topic_write(review, &topics[i], out);
    for (uint32_t i = 0; i < review->facts.count; i++) {
        const struct fact *fact = &review->facts.rows[i];
        if (strcmp(fact->key, FACT_CORRECTION) != 0)
            continue;
        fputc('\n', out);
        if (fact->file)
            fprintf(out,
                    tr(language, "# From %s:%u. Uncomment this if your code uses it.\n",
                       "# %s:%u의 설정입니다. 코드에서 사용한다면 주석을 해제하세요.\n"),
                    fact->file, fact->line);
        fprintf(out, "# %s\n", fact->text);
    }
}
