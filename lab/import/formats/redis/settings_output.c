/*
 * Writes the imported Redis settings as parameters of `add store`, and reports why each remaining
 * line was left out.
 */
#include <stdio.h>
#include <string.h>

#include "lab/import/formats/redis/settings_internal.h"

static const struct {
    const char *en, *ko;
} omission_reasons[] = {
#define ABOUT(id, en, ko) {en, ko},
#include "lab/import/formats/redis/directives.def"
};

static const struct setting *non_default_setting(const struct settings *settings, int row)
{
    const struct setting *setting = row < 0 ? NULL : &settings->rows[row];
    return setting && setting->lines > 0 && !setting->is_default ? setting : NULL;
}

bool settings_has(const struct settings *settings, const char *name)
{
    return non_default_setting(settings, parameter_find(&store_kind, name)) != NULL;
}

struct source_line settings_source(const struct settings *settings, const char *name,
                                   struct source_line otherwise)
{
    const struct setting *setting = &settings->rows[parameter_find(&store_kind, name)];
    const struct entry *entry = setting->lines > 0 ? &settings->entries[setting->last] : NULL;
    return entry && entry->file > 0
               ? (struct source_line){settings->files[entry->file], entry->line}
               : otherwise;
}

void settings_print(const struct settings *settings)
{
    for (int row = 0; row < STORE_PARAMETERS; row++) {
        const struct setting *setting = non_default_setting(settings, row);
        const struct parameter *parameter = &store_parameters[row];
        if (setting)
            fprintf(settings->import->world, parameter->unit == UNIT_TEXT ? " %s=\"%s\"" : " %s=%s",
                    parameter->name, setting->words);
    }
}

/* --- Reasons for leaving a line out ----------------------------------------------------------- */

static void append_omission_reason(struct text *text, const struct settings *settings,
                                   const struct entry *entry)
{
    enum language language = settings->import->language;
    if (entry->fate == FATE_DEFAULT) {
        text_add(text, tr(language, "same as the default", "기본값과 같음"));
    } else if (entry->fate == FATE_REPLACED) {
        const struct entry *by = &settings->entries[entry->by];
        if (by->file == entry->file)
            text_printf(text, tr(language, "line %u replaces it", "%u번째 줄의 값을 사용함"),
                        by->line);
        else if (language == LANGUAGE_KO)
            text_printf(text, "%s %u번째 줄의 값을 사용함", settings->files[by->file], by->line);
        else
            text_printf(text, "line %u of %s replaces it", by->line, settings->files[by->file]);
    } else if (entry->fate == FATE_ABOUT) {
        text_add(text, tr(language, omission_reasons[entry->about].en,
                          omission_reasons[entry->about].ko));
    } else if (entry->fate == FATE_PLACEHOLDER) {
        text_add(text, tr(language, "a template variable, so the default is used",
                          "템플릿 변수이므로 기본값을 사용함"));
    } else if (entry->fate == FATE_MISSING && strcmp(settings->files[entry->file], "-") == 0) {
        text_printf(text,
                    tr(language, "`%s` is not in the current folder, so its settings are missing",
                       "`%s` 파일이 현재 폴더에 없어 해당 설정을 가져오지 못했습니다"),
                    entry->other);
    } else if (entry->fate == FATE_MISSING) {
        text_printf(text,
                    tr(language,
                       "`%s` was not found next to this file, so its settings are missing",
                       "`%s` 파일이 같은 폴더에 없어 해당 설정을 가져오지 못했습니다"),
                    entry->other);
    } else {
        text_add(text, tr(language, "unknown to Redis 7.0", "Redis 7.0에 없는 설정"));
        if (entry->other)
            text_printf(text, tr(language, "; did you mean `%s`?", ". 혹시 `%s`인가요?"),
                        entry->other);
    }
}

void settings_report_skipped(const struct settings *settings)
{
    struct import *import = settings->import;
    const char *file = import->file;
    uint32_t others = 0;
    for (uint32_t i = 0; i < settings->count; i++) {
        char words[400];
        const struct entry *entry = &settings->entries[i];
        if (entry->fate == FATE_TAKEN || entry->fate == FATE_READ)
            continue;
        if (settings->are_all && entry->fate != FATE_NEAREST && entry->fate != FATE_UNKNOWN) {
            others++;
            continue;
        }
        import->file = settings->files[entry->file];
        if (entry->fate == FATE_NEAREST) {
            text_printf(&TEXT(words),
                        tr(import->language,
                           "%s is not supported; %s is the nearest supported value",
                           "%s: 지원하지 않는 값이므로 가장 가까운 %s 값을 사용함"),
                        settings->rows[entry->row].typed, settings->rows[entry->row].words);
            import_changed(import, entry->line, entry->name, words);
            continue;
        }
        append_omission_reason(&TEXT(words), settings, entry);
        import_skip_line(import, entry->line, entry->name, words);
    }
    import->file = file;
    if (others > 0)
        fprintf(import->world,
                tr(import->language,
                   "# Other settings that are at their default or not simulated: %u\n",
                   "# 그 밖의 설정 %u개는 기본값이거나 시뮬레이션하지 않습니다.\n"),
                others);
}
