/* Reads Lettuce's SocketOptions and ClusterTopologyRefreshOptions from an app's code. */
#include "lab/tools/import/project/spring/lettuce.h"

#include <stdlib.h>
#include <string.h>

/* Spring Boot 4.1 has Lettuce 7, which turns on keepalive and adaptive refresh by default. */
static bool has_lettuce_7(const struct compose_service *service)
{
    return service->spring->version >= 401;
}

static void cite_boot_version_default(struct compose *compose,
                                      const struct compose_service *service, const char *parameter,
                                      const char *text)
{
    const struct spring *spring = service->spring;
    import_fact(compose->import, parameter, NULL,
                (struct source_line){spring->version_file, spring->version_line}, "%s", text)
        ->basis = BASIS_DEFAULT;
}

/* Converts a Java literal such as `3)` or `Duration.ofSeconds(15))` to a parameter value. */
static bool parse_java_literal(const char *argument, struct text *value)
{
    static const char *const units[][2] = {
        {"Millis", "ms"}, {"Seconds", "s"}, {"Minutes", "min"}, {"Hours", "h"}};
    char digits[16], unit[16], end = 0;
    if (sscanf(argument, " %9[0-9] %c", digits, &end) == 2 && end == ')') {
        text_add(value, digits);
        return true;
    }
    if (sscanf(argument, " Duration.of%15[a-zA-Z]( %9[0-9]%c", unit, digits, &end) != 3 ||
        (end != ')' && end != 'L'))
        return false;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++)
        if (strcmp(unit, units[i][0]) == 0) {
            text_printf(value, "%s%s", digits, units[i][1]);
            return true;
        }
    return false;
}

/* Sets the parameter to the argument of the first call to `setter` in `code`. */
static void import_setter_argument(struct compose *compose, struct component_settings *settings,
                                   const char *code, struct source_line source, const char *setter,
                                   const char *parameter)
{
    const char *call = strstr(code, setter);
    char value[32];
    if (call && !(parse_java_literal(call + strlen(setter), &TEXT_CLEARED(value)) &&
                  component_settings_try(settings, parameter, value)))
        import_assume_setting(
            compose->import, parameter,
            TR("%s=: the value that %s sets was not read, so the model uses the default.",
               "%s=: %s에서 설정하는 값을 읽지 못해 기본값을 사용합니다."),
            parameter, import_short_path(compose->import, source.file));
}

static void apply_keepalive_defaults(const struct compose_service *service,
                                     struct component_settings *settings)
{
    component_settings_try(settings, "so_keepalive", "yes");
    if (!has_lettuce_7(service))
        return;
    component_settings_try(settings, "tcp_keepidle", "13s");
    component_settings_try(settings, "tcp_keepintvl", "13s");
    component_settings_try(settings, "tcp_keepcnt", "3");
}

void lettuce_import_keepalive(struct compose *compose, const struct compose_service *service,
                              struct component_settings *settings)
{
    const struct source_line source = spring_feature(service, FEATURE_KEEPALIVE);
    char *code = source.file ? source_code_read(source.file) : NULL;
    const char *options = code ? strstr(code, "KeepAliveOptions") : NULL;
    if (options) {
        if (strstr(options, ".enable()") || strstr(options, ".enable(true") ||
            (has_lettuce_7(service) && !strstr(options, ".enable(false") &&
             !strstr(options, ".disable("))) {
            apply_keepalive_defaults(service, settings);
            import_setter_argument(compose, settings, options, source, ".idle(", "tcp_keepidle");
            import_setter_argument(compose, settings, options, source, ".interval(",
                                   "tcp_keepintvl");
            import_setter_argument(compose, settings, options, source, ".count(", "tcp_keepcnt");
            import_fact(compose->import, "so_keepalive", NULL, source, "KeepAliveOptions");
        }
    } else if (code && strstr(code, ".keepAlive(true")) {
        /* This form leaves the timing to the kernel, even in Lettuce 7. */
        component_settings_try(settings, "so_keepalive", "yes");
        import_fact(compose->import, "so_keepalive", NULL, source, "keepAlive(true)");
    } else if (has_lettuce_7(service) && !(code && strstr(code, ".keepAlive(false"))) {
        apply_keepalive_defaults(service, settings);
        cite_boot_version_default(compose, service, "so_keepalive",
                                  TR("Lettuce uses TCP keepalive by default since Spring Boot 4.1",
                                     "Spring Boot 4.1부터 Lettuce는 기본으로 TCP keepalive 사용"));
    }
    free(code);
}

void lettuce_import_adaptive_refresh(struct compose *compose, const struct compose_service *service,
                                     struct component_settings *settings)
{
    const struct source_line source = spring_feature(service, FEATURE_ADAPTIVE_REFRESH);
    char *code = source.file ? source_code_read(source.file) : NULL;
    const bool is_enabled_in_code = code && (strstr(code, "enableAllAdaptiveRefreshTriggers") ||
                                             strstr(code, "enableAdaptiveRefreshTrigger"));
    const bool is_default =
        has_lettuce_7(service) && !(code && strstr(code, "disableAllAdaptiveRefreshTriggers"));
    if (is_default && !is_enabled_in_code)
        cite_boot_version_default(compose, service, "cluster.refresh.adaptive",
                                  TR("adaptive refresh is the default since Spring Boot 4.1",
                                     "Spring Boot 4.1부터 적응형 갱신이 기본값"));
    if (is_default || is_enabled_in_code) {
        component_settings_try(settings, "cluster.refresh.adaptive", "yes");
        if (has_lettuce_7(service))
            component_settings_try(settings, "adaptiveRefreshTriggersTimeout", "5s");
        if (code)
            import_setter_argument(compose, settings, code, source,
                                   ".adaptiveRefreshTriggersTimeout(",
                                   "adaptiveRefreshTriggersTimeout");
    }
    free(code);
}
