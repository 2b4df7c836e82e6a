/*
 * Writes the imported Redis settings as parameters of `add store`, and reports why each remaining
 * line was left out.
 */
#include <stdio.h>
#include <string.h>

#include "lab/tools/import/formats/redis/settings_internal.h"

static const struct {
    const char *en, *ko;
} omission_reasons[] = {
#define ABOUT(id, en, ko) {en, ko},
#include "lab/tools/import/formats/redis/directives.def"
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
                                   struct source_line fallback)
{
    const struct setting *setting = &settings->rows[parameter_find(&store_kind, name)];
    const struct entry *entry = setting->lines > 0 ? &settings->entries[setting->last] : NULL;
    return entry && entry->file > 0
               ? (struct source_line){settings->files[entry->file], entry->line}
               : fallback;
}

void settings_print(const struct settings *settings)
{
    for (int row = 0; row < STORE_PARAMETERS; row++) {
        const struct setting *setting = non_default_setting(settings, row);
        const struct parameter *parameter = &store_parameters[row];
        if (setting)
            fprintf(settings->import->world, parameter->unit == UNIT_TEXT ? " %s=\"%s\"" : " %s=%s",
                    parameter->name, setting->value);
    }
}

/* --- Reasons for leaving a line out ----------------------------------------------------------- */

static void append_omission_reason(struct text *text, const struct settings *settings,
                                   const struct entry *entry)
{
    enum language language = settings->import->language;
    if (entry->outcome == LINE_IS_DEFAULT) {
        text_add(text, tr(language, "same as the default", "기본값과 같음"));
    } else if (entry->outcome == LINE_REPLACED) {
        const struct entry *replacement = &settings->entries[entry->replaced_by];
        if (replacement->file == entry->file)
            text_printf(text, tr(language, "line %u replaces it", "%u번째 줄의 값을 사용함"),
                        replacement->line);
        else if (language == LANGUAGE_KO)
            text_printf(text, "%s %u번째 줄의 값을 사용함", settings->files[replacement->file],
                        replacement->line);
        else
            text_printf(text, "line %u of %s replaces it", replacement->line,
                        settings->files[replacement->file]);
    } else if (entry->outcome == LINE_NOT_SIMULATED) {
        text_add(text, tr(language, omission_reasons[entry->omission].en,
                          omission_reasons[entry->omission].ko));
    } else if (entry->outcome == LINE_PLACEHOLDER) {
        text_add(text, tr(language, "a template variable, so the default is used",
                          "템플릿 변수이므로 기본값을 사용함"));
    } else if (entry->outcome == LINE_FILE_MISSING &&
               strcmp(settings->files[entry->file], "-") == 0) {
        text_printf(text,
                    tr(language, "`%s` is not in the current folder, so its settings are missing",
                       "`%s` 파일이 현재 폴더에 없어 해당 설정을 가져오지 못했습니다"),
                    entry->detail);
    } else if (entry->outcome == LINE_FILE_MISSING) {
        text_printf(text,
                    tr(language,
                       "`%s` was not found next to this file, so its settings are missing",
                       "`%s` 파일이 같은 폴더에 없어 해당 설정을 가져오지 못했습니다"),
                    entry->detail);
    } else {
        text_add(text, tr(language, "unknown to Redis 7.0", "Redis 7.0에 없는 설정"));
        if (entry->detail)
            text_printf(text, tr(language, "; did you mean `%s`?", ". 혹시 `%s`인가요?"),
                        entry->detail);
    }
}

void settings_report_skipped(const struct settings *settings)
{
    struct import *import = settings->import;
    const char *file = import->file;
    uint32_t omitted = 0;
    for (uint32_t i = 0; i < settings->count; i++) {
        char reason[400];
        const struct entry *entry = &settings->entries[i];
        if (entry->outcome == LINE_IMPORTED || entry->outcome == LINE_INCLUDED)
            continue;
        if (settings->is_complete_dump && entry->outcome != LINE_CLAMPED &&
            entry->outcome != LINE_UNKNOWN_NAME) {
            omitted++;
            continue;
        }
        import->file = settings->files[entry->file];
        if (entry->outcome == LINE_CLAMPED) {
            text_printf(&TEXT(reason),
                        tr(import->language,
                           "%s is not supported; %s is the nearest supported value",
                           "%s: 지원하지 않는 값이므로 가장 가까운 %s 값을 사용함"),
                        settings->rows[entry->row].original, settings->rows[entry->row].value);
            import_note_changed_line(import, entry->line, entry->name, reason);
            continue;
        }
        append_omission_reason(&TEXT(reason), settings, entry);
        import_skip_line(import, entry->line, entry->name, reason);
    }
    import->file = file;
    if (omitted > 0)
        fprintf(import->world,
                tr(import->language,
                   "# Other settings that are at their default or not simulated: %u\n",
                   "# 그 밖의 설정 %u개는 기본값이거나 시뮬레이션하지 않습니다.\n"),
                omitted);
}
