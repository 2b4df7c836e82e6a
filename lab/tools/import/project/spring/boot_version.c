/* Reads the version of Spring Boot from Gradle and Maven files. */
#include <stdlib.h>
#include <string.h>

#include "lab/base/files/alloc.h"
#include "lab/tools/import/project/spring/boot.h"
#include "sim/engine/ascii.h"

#define BUILD_FILES                                                                                \
    "build.gradle build.gradle.kts pom.xml gradle.properties gradle/libs.versions.toml "           \
    "settings.gradle settings.gradle.kts buildSrc/build.gradle buildSrc/build.gradle.kts "         \
    "build-logic/build.gradle build-logic/build.gradle.kts buildSrc/src/main/kotlin/Versions.kt "  \
    "buildSrc/src/main/kotlin/Version.kt buildSrc/src/main/kotlin/Dependencies.kt"
/* Build files declare the version in many ways, but only a few names can precede the number. */
#define COORDINATES                                                                                \
    "orgspringframeworkbootversion|springbootgradleplugin|springbootdependencies|"                 \
    "springbootgradlepluginversion|springbootdependenciesversion|"                                 \
    "springbootstarterparentartifactidversion|springbootdependenciesartifactidversion|"            \
    "springbootmavenpluginartifactidversion"
#define COMMON_VARIABLES "springbootversion|springboot"
#define VARIABLE_BYTES   64

struct version_search {
    /* The variable to look for, or "" to look for Spring Boot's own names. */
    char variable_name[VARIABLE_BYTES];
    /* The first variable found in place of a version number after Spring Boot's coordinates. */
    char referenced_name[VARIABLE_BYTES];
};

static bool is_name_char(char c)
{
    return ascii_is_alnum(c) || c == '-' || c == '_' || c == '.';
}

/* Returns 100 * major + minor, or 0 unless the text starts with a version. */
static uint32_t parse_major_minor_version(const char *text)
{
    if (*text < '1' || *text > '9' || text[1] != '.' || !ascii_is_digit(text[2]))
        return 0;
    return 100 * (uint32_t)(*text - '0') + (uint32_t)(strtoul(text + 2, NULL, 10) % 100);
}

/* Reads the name in `${name}`, `$name`, `Versions.NAME`, `.ref = "name"` or `property("name")`. */
static void parse_variable_reference(const char *at, char name[VARIABLE_BYTES])
{
    static const char *const wrappers[] = {".ref",   "project.",  "rootProject.", "property(",
                                           "extra[", "Versions.", "Version.",     "Dependencies."};
    for (size_t i = 0; i < sizeof wrappers / sizeof *wrappers; i++) {
        at += strspn(at, " \t=:>(\"'${");
        at += strncmp(at, wrappers[i], strlen(wrappers[i])) == 0 ? strlen(wrappers[i]) : 0;
    }
    at += strspn(at, " \t=:>(\"'${");
    if (!ascii_is_letter(*at) || sscanf(at, "%63[a-zA-Z0-9_.-]", name) != 1)
        name[0] = 0;
}

/* If one of Spring Boot's names starts at `at`, returns the position of the version number after
 * it. Otherwise returns NULL. */
static const char *find_version_after_boot_name(struct version_search *search, const char *at)
{
    char letters[64], reference[VARIABLE_BYTES] = "";
    struct text text = TEXT_CLEARED(letters);
    for (; *at && !ascii_is_digit(*at) && !text.cut; at++) {
        if (!ascii_is_letter(*at))
            continue;
        text_add_char(&text, *at);
        if (!ascii_is_alnum(at[1]) && import_has_word(letters, COORDINATES))
            parse_variable_reference(at + 1, reference);
    }
    if (parse_major_minor_version(at) != 0 &&
        import_has_word(letters, COORDINATES "|" COMMON_VARIABLES))
        return at;
    if (!search->referenced_name[0])
        memcpy(search->referenced_name, reference, sizeof reference);
    return NULL;
}

/* If a definition of the variable starts at `at`, returns the position of its version number.
 * Otherwise returns NULL. */
static const char *find_version_in_variable(const char *at, const char *name)
{
    if (strncmp(at, name, strlen(name)) != 0 || is_name_char(at[strlen(name)]))
        return NULL;
    at += strlen(name);
    at += strncmp(at, " by extra", 9) == 0 ? 9 : 0;
    at += strspn(at, " \t=:>,(]\"'");
    return parse_major_minor_version(at) != 0 ? at : NULL;
}

/* Returns the position of the version in the text, or NULL. */
static const char *find_version_in_text(struct version_search *search, const char *text)
{
    for (const char *at = text; *at; at++) {
        const bool is_url = at > text && at[-1] == ':';
        const char *end = strncmp(at, "<!--", 4) == 0                            ? strstr(at, "-->")
                          : (strncmp(at, "//", 2) == 0 && !is_url) || *at == '#' ? strchr(at, '\n')
                                                                                 : NULL;
        /* A name such as mybatis-spring-boot.version belongs to another library. */
        const bool starts_name = at == text || !is_name_char(at[-1]) ||
                                 (at - text >= 4 && strncmp(at - 4, "ext.", 4) == 0);
        const char *number = !starts_name ? NULL
                             : search->variable_name[0]
                                 ? find_version_in_variable(at, search->variable_name)
                             : strchr("sSo", *at) ? find_version_after_boot_name(search, at)
                                                  : NULL;
        if (number)
            return number;
        at = end ? end : at;
    }
    return NULL;
}

/* Searches the build files of this folder, and then those of each folder above it. */
static void find_version_in_build_files(struct compose *compose, struct spring *spring,
                                        const char *folder, struct version_search *search)
{
    const struct project *project = compose->import->project;
    char *parent = xstrdup(folder), name[64];
    for (size_t bytes = strlen(parent);;) {
        const char *names = BUILD_FILES;
        while (spring->version == 0 && text_list_next(&names, name, sizeof name)) {
            char *path = path_join(parent, name);
            char *text = import_is_file(compose->import, path) ? project_read(path) : NULL;
            const char *number = text ? find_version_in_text(search, text) : NULL;
            if (number) {
                spring->version = parse_major_minor_version(number);
                spring->version_line = import_line_number(text, number);
                spring->version_file = path;
            } else {
                free(path);
            }
            free(text);
        }
        if (!project || bytes <= strlen(project->prefix))
            break;
        parent[bytes - 1] = 0;
        bytes = (size_t)(path_base(parent) - parent);
        parent[bytes] = 0;
    }
    free(parent);
}

void boot_version_find(struct compose *compose, struct spring *spring, const char *folder)
{
    struct version_search search = {"", ""};
    find_version_in_build_files(compose, spring, folder, &search);
    if (spring->version != 0 || !search.referenced_name[0])
        return;
    memcpy(search.variable_name, search.referenced_name, sizeof search.variable_name);
    find_version_in_build_files(compose, spring, folder, &search);
}
