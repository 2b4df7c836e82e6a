/* Finds modules by their src/main folders, and combines them into apps. */
#include "lab/tools/import/project/spring/modules.h"

#include <fnmatch.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/plan.h"
#include "sim/engine/str.h"

#define MODULES_MAX 500U

bool spring_is_config_name(const char *name)
{
    return str_match_prefix(name, "application|bootstrap") > 0 &&
           (fnmatch("*.y*ml", name, 0) == 0 || fnmatch("*.properties", name, 0) == 0);
}

/* Overwrites the comments and imports of a build file with spaces, which preserves its line
 * numbers. */
static void comments_blank(char *text)
{
    bool in_block = false;
    for (char *line = text, *end; *line; line = end + (*end != 0)) {
        char *code = line + strspn(line, " \t");
        end = line + strcspn(line, "\n");
        in_block = in_block || str_match_prefix(code, "/*|<!--") > 0;
        bool is_blanked = in_block || str_match_prefix(code, "//|import ") > 0;
        size_t bytes = (size_t)(end - line);
        in_block = in_block && !memmem(line, bytes, "*/", 2) && !memmem(line, bytes, "-->", 3);
        if (is_blanked)
            memset(line, ' ', bytes);
    }
}

static char *build_read(const struct project *project, const char *folder)
{
    static const char *const names[] = {"build.gradle", "build.gradle.kts", "pom.xml"};
    char *text = NULL;
    for (size_t i = 0; i < sizeof names / sizeof *names && !text; i++) {
        char *path = path_join(folder, names[i]);
        text = project_has(project, path) ? project_read(path) : NULL;
        free(path);
    }
    if (!text)
        return xstrdup("");
    comments_blank(text);
    return text;
}

/* Appends the blocks of a parent Gradle file that configure this module. */
static void parent_blocks_write(FILE *out, const char *parent_build, const char *name)
{
    char single_quoted[80], double_quoted[80];
    snprintf(single_quoted, sizeof single_quoted, ":%s')", name);
    snprintf(double_quoted, sizeof double_quoted, ":%s\")", name);
    const char *line;
    bool is_module_block = false;
    for (size_t bytes; (line = import_line(&parent_build, &bytes)) != NULL;) {
        if (line[0] == '}')
            is_module_block = false;
        if (is_module_block)
            fprintf(out, "%.*s\n", (int)bytes, line);
        is_module_block |= str_match_prefix(line, "subprojects|allprojects") > 0 ||
                           (strncmp(line, "project(", 8) == 0 &&
                            (memmem(line, bytes, single_quoted, strlen(single_quoted)) ||
                             memmem(line, bytes, double_quoted, strlen(double_quoted))));
    }
}

/* Appends the convention plugins of buildSrc in this folder that the build file applies. */
static void conventions_write(FILE *out, const struct project *project, const char *folder,
                              const char *build)
{
    enum { PLUGINS_MAX = 16 };
    const char *at = build;
    for (unsigned count = 0; count < PLUGINS_MAX && (at = strstr(at, " id")) != NULL;
         count++, at++) {
        char plugin[64], name[128];
        if (sscanf(at, " id%*[ (\"']%63[a-zA-Z0-9_.-]", plugin) != 1)
            continue;
        for (unsigned is_kotlin = 0; is_kotlin < 2; is_kotlin++) {
            snprintf(name, sizeof name, "buildSrc/src/main/%s/%s.gradle%s",
                     is_kotlin ? "kotlin" : "groovy", plugin, is_kotlin ? ".kts" : "");
            char *path = path_join(folder, name);
            char *text = path_is_below(project->root, path) ? project_read(path) : NULL;
            if (text) {
                comments_blank(text);
                fprintf(out, "%s\n", text);
            }
            free(text);
            free(path);
        }
    }
}

/* Blanks out the blocks of a root build file that configure other modules. */
static void other_blocks_blank(char *build)
{
    for (char *at = build; (at = strstr(at, "\nproject(")) != NULL;) {
        char *end = strstr(at, "\n}");
        if (!end)
            return;
        memset(at, ' ', (size_t)(end - at));
        at = end;
    }
}

static char *build_collect(const struct project *project, const struct spring_module *module)
{
    char *folder = xstrdup(module->folder), *module_build = build_read(project, folder), *combined;
    size_t bytes;
    FILE *out = or_abort(open_memstream(&combined, &bytes));
    other_blocks_blank(module_build);
    fprintf(out, "%s%s", module_build, module_build[0] ? "\n" : "");
    for (size_t end = strlen(folder); project->root && end > strlen(project->prefix);) {
        folder[end - 1] = 0;
        end = (size_t)(path_base(folder) - folder);
        folder[end] = 0;
        char *parent_build = build_read(project, folder);
        parent_blocks_write(out, parent_build, module->name);
        conventions_write(out, project, folder, module_build);
        free(parent_build);
    }
    if (fclose(out) != 0)
        abort();
    free(module_build);
    free(folder);
    return combined;
}

static bool is_android(const struct spring_module *module)
{
    return import_has(module->build, "com.android|android {|android.application|android.library");
}

static void module_read(struct spring_modules *modules, struct spring_module *module)
{
    size_t bytes;
    FILE *http_lines = or_abort(open_memstream(&module->http_lines, &bytes));
    bool has_main = false;
    module->build = build_collect(modules->project, module);
    for (uint32_t i = module->first; i < module->first + module->count; i++) {
        const char *path = modules->project->paths[i], *name = path_base(path);
        if (spring_is_config_name(name) && (!module->config || name[11] == '.'))
            module->config = path;
        if (fnmatch("*.java", name, 0) != 0 && fnmatch("*.kt", name, 0) != 0)
            continue;
        module->has_main_class_name |= import_has(name, "Application.java|Application.kt|App.java");
        module->has_sources = true;
        modules->source_count++;
        features_read(&module->mentions, &modules->index, (uint32_t)(module - modules->rows), path,
                      http_lines);
    }
    if (fclose(http_lines) != 0)
        abort();
    for (uint32_t i = 0; i < module->mentions.count; i++) {
        has_main |= module->mentions.rows[i].feature == FEATURE_APPLICATION;
        module->starts_spring |= module->mentions.rows[i].feature == FEATURE_MAIN;
    }
    module->is_app = (has_main || module->has_main_class_name || module->starts_spring) &&
                     (module->config || import_has(module->build, "spring")) && !is_android(module);
}

static void module_add(struct spring_modules *modules, uint32_t first, size_t folder_bytes)
{
    const struct project *project = modules->project;
    struct spring_module *module = ARRAY_PUSH(modules->rows, modules->count);
    module->first = first;
    module->folder = xstrndup(project->paths[first], folder_bytes);
    if (folder_bytes <= strlen(project->prefix))
        return;
    module->folder[folder_bytes - 1] = 0;
    snprintf(module->name, sizeof module->name, "%s", path_base(module->folder));
    module->folder[folder_bytes - 1] = '/';
}

/* Decides which modules are apps. A library can have a class such as JobApplication, so code
 * that starts Spring is the better evidence. If no app has a class with such a name, each
 * configuration file marks an app. */
static void apps_choose(struct spring_modules *modules)
{
    struct spring_module *end = modules->rows + modules->count;
    bool starts_spring = false, has_convention = false;
    for (const struct spring_module *module = modules->rows; module < end; module++) {
        starts_spring |= module->is_app && module->starts_spring;
        has_convention |= module->is_app && module->has_main_class_name;
    }
    for (struct spring_module *row = modules->rows; row < end; row++) {
        row->is_app = row->config ? row->is_app || !has_convention
                                  : row->is_app && (row->starts_spring || !starts_spring);
        modules->app_count += row->is_app;
    }
}

void spring_modules_find(struct spring_modules *modules, const struct project *project)
{
    *modules = (struct spring_modules){.project = project};
    /* The paths are sorted, so the files below one src/main are adjacent. */
    for (uint32_t i = 0; i < project->count; i++) {
        const char *path = project->paths[i],
                   *main = strstr(path + strlen(project->prefix), "src/main/");
        struct spring_module *last = modules->count > 0 ? &modules->rows[modules->count - 1] : NULL;
        if (!main || (main > path && main[-1] != '/'))
            continue;
        size_t bytes = (size_t)(main - path);
        if (last && strlen(last->folder) == bytes && strncmp(last->folder, path, bytes) == 0) {
            last->count = i + 1 - last->first;
        } else if (modules->count < MODULES_MAX) {
            module_add(modules, i, bytes);
            modules->rows[modules->count - 1].count = 1;
        } else {
            modules->is_truncated = true;
        }
    }
    for (uint32_t i = 0; i < modules->count; i++)
        module_read(modules, &modules->rows[i]);
    source_index_finish(&modules->index);
    if (modules->count > 0)
        apps_choose(modules);
}

void spring_modules_free(struct spring_modules *modules)
{
    for (uint32_t i = 0; i < modules->count; i++) {
        free(modules->rows[i].folder);
        free(modules->rows[i].build);
        free(modules->rows[i].http_lines);
        mentions_free(&modules->rows[i].mentions);
    }
    free(modules->rows);
    source_index_free(&modules->index);
}

/* Gradle writes project(":storage:db-core"), projects.storage.dbCore or a constant such as
 * project(Modules.DB_CORE).  Maven writes <artifactId>db-core</artifactId>. */
static bool references_module(const char *build, const char *name)
{
    size_t bytes = strlen(name);
    for (const char *at = build; bytes > 0 && (at = strstr(at, name)) != NULL; at++)
        if (at > build &&
            (at[-1] == '>' ? strncmp(at + bytes, "</artifactId>", 13) == 0
                           : strchr(":.", at[-1]) && at[bytes] && strchr("'\")", at[bytes])))
            return true;
    for (const char *at = build; bytes > 0 && (at = strstr(at, "project")) != NULL; at++) {
        char path[128];
        if ((sscanf(at, "projects.%127[a-zA-Z0-9_.]", path) == 1 ||
             sscanf(at, "project(%127[a-zA-Z0-9_.]", path) == 1) &&
            text_same_letters(strrchr(path, '.') ? strrchr(path, '.') + 1 : path, name))
            return true;
    }
    return false;
}

void spring_app_collect(struct spring_app *app, const struct spring_modules *modules,
                        const struct spring_module *main_module)
{
    bool *is_added = xcalloc(modules->count, sizeof *is_added);
    *app = (struct spring_app){
        .modules = (const struct spring_module **)xcalloc(modules->count, sizeof(void *)),
        .count = 1};
    app->modules[0] = main_module;
    is_added[main_module - modules->rows] = true;
    for (uint32_t next = 0; next < app->count; next++) {
        const struct spring_module *module = app->modules[next];
        for (uint32_t i = 0; i < modules->count; i++) {
            const struct spring_module *other = &modules->rows[i];
            if (!is_added[i] &&
                ((modules->app_count == 1 && !other->is_app && !is_android(other)) ||
                 (!other->name[0] && strstr(module->build, " rootProject\n")) ||
                 references_module(module->build, other->name))) {
                is_added[i] = true;
                app->modules[app->count++] = other;
            }
        }
        app->has_sources = app->has_sources || module->has_sources;
    }
    free(is_added);
}

void spring_app_activate(struct spring_app *app, const struct properties *properties)
{
    struct mentions *active = &app->mentions;
    for (uint32_t m = 0; m < app->count; m++) {
        const struct mentions *module_mentions = &app->modules[m]->mentions;
        struct source_line best[FEATURE_COUNT] = {0};
        for (const struct mention *mention = module_mentions->rows;
             mention && mention < module_mentions->rows + module_mentions->count; mention++) {
            if (!properties_condition_matches(properties, mention->profile))
                continue;
            *ARRAY_PUSH(active->rows, active->count) = *mention;
            if (spring_is_better_evidence(mention->source.file, best[mention->feature].file))
                best[mention->feature] = mention->source;
        }
        for (unsigned i = 0; i < FEATURE_COUNT; i++)
            app->features[i] = app->features[i].file ? app->features[i] : best[i];
    }
}

bool spring_app_depends_on(const struct spring_app *app, const char *words)
{
    for (uint32_t i = 0; i < app->count; i++)
        if (import_has(app->modules[i]->build, words))
            return true;
    return false;
}
