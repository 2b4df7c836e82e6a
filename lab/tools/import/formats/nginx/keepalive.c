/*
 * Reports whether nginx reuses its backend connections.  That needs both a connection cache in the
 * upstream block and requests that let the backend keep the connection open.  Both are defaults
 * since 1.29.7, but a proxy_pass without an upstream block never has a cache.
 */
#include <stdlib.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/tools/import/formats/nginx/nginx.h"
#include "sim/engine/ascii.h"
#include "sim/engine/minmax.h"

void nginx_version_read(struct nginx_site *site, const char *image)
{
    static const unsigned long first_with_keepalive[] = {1, 29, 7};
    const char *name = strrchr(image, '/') ? strrchr(image, '/') + 1 : image;
    const char *at = name + strcspn(name, ":@");
    /* A tag such as `alpine`, `1` or `1.29` stands for the newest release that it matches. */
    site->file.conf.has_default_keepalive = !import_has(name, "openresty");
    if (strncmp(at, ":1.", 3) != 0)
        return;
    site->is_version_known = site->file.conf.has_default_keepalive = true;
    for (size_t i = 0; i < 3 && (*at == ':' || *at == '.') && ascii_is_digit(at[1]); i++) {
        char *end;
        const unsigned long number = strtoul(at + 1, &end, 10);
        if (number != first_with_keepalive[i]) {
            site->file.conf.has_default_keepalive = number > first_with_keepalive[i];
            return;
        }
        at = end;
    }
}

static const char *reason_for_no_reuse(const struct nginx_site *site,
                                       const struct nginx_route *route)
{
    const enum language language = site->file.import->language;
    if (!route->settings.upstream)
        return tr(language, "there is no upstream block", "upstream 블록이 없어");
    const struct nginx_directive *keepalive =
        nginx_conf_next(&site->file.conf, route->settings.upstream, NULL, "keepalive");
    if (route->settings.keepalive == 0 && strtoul(nginx_directive_word(keepalive, 1), NULL, 10) > 0)
        return tr(language, "the balancing method comes after keepalive, which disables it",
                  "keepalive 뒤에 적은 분산 방식이 keepalive를 무효화하므로");
    if (route->settings.keepalive == 0)
        return tr(language, "the upstream block does not enable keepalive",
                  "upstream 블록에 keepalive가 켜져 있지 않아");
    if (strcmp(route->settings.pass->words[0], "proxy_pass") == 0)
        return tr(language, "nginx sends HTTP/1.0 or Connection: close",
                  "nginx가 HTTP/1.0이나 Connection: close로 요청하므로");
    return tr(language, "the backend closes it after the response",
              "백엔드가 응답 후 커넥션을 닫으므로");
}

static struct nginx_settings settings_for_app(struct nginx_settings settings,
                                              const struct nginx_app *app)
{
    if (app->is_spring)
        nginx_settings_assume_chunked(&settings);
    return settings;
}

void nginx_keepalive_explain(FILE *to, const struct nginx_site *site,
                             const struct nginx_route *route, const struct nginx_app *app,
                             const char *balancer)
{
    struct import *import = site->file.import;
    if (route->settings.is_stream)
        return;
    const enum nginx_reuse reuse = settings_for_app(route->settings, app).reuse;
    if (reuse != NGINX_REUSED)
        fprintf(to,
                tr(import->language, "# %s: each request opens a backend connection, because %s\n",
                   "# %s: %s 요청마다 백엔드 커넥션을 새로 엽니다.\n"),
                balancer, reason_for_no_reuse(site, route));

    struct nginx_conf other_version = site->file.conf;
    struct nginx_settings other;
    other_version.has_default_keepalive = !other_version.has_default_keepalive;
    nginx_conf_settings(&other_version, route->settings.pass, &other);
    if (site->is_version_known || settings_for_app(other, app).reuse == reuse)
        return;
    import_assume_setting(
        import, "keepalive",
        tr(import->language,
           "keepalive=: the files name no nginx version, so backend connections follow the "
           "defaults %s.",
           "keepalive=: 파일에 nginx 버전이 없어 백엔드 커넥션에 %s 버전의 기본값을 적용합니다."),
        site->file.conf.has_default_keepalive
            ? tr(import->language, "since 1.29.7", "1.29.7 이상")
            : tr(import->language, "before 1.29.7", "1.29.7 미만"));
}

void nginx_write_keepalive(FILE *to, const struct nginx_route *route, const struct nginx_app *app)
{
    if (route->settings.is_stream)
        return;
    const struct nginx_settings *settings = &route->settings;
    switch (settings_for_app(*settings, app).reuse) {
    case NGINX_REUSED:
        fputs(" keepalive=yes", to);
        plan_write_setting(to, "keepalive_timeout", max_u64(settings->keepalive_ns, MS_NS),
                           UNIT_DURATION);
        plan_write_setting(to, "keepalive_requests",
                           min_u64(max_u64(settings->keepalive_requests, 1), NGINX_MAX_COUNT),
                           UNIT_COUNT);
        plan_write_setting(to, "keepalive_connections",
                           min_u64(settings->keepalive, NGINX_MAX_COUNT), UNIT_COUNT);
        break;
    case NGINX_CLOSED_BY_SERVER:
        break;
    case NGINX_CLOSED_BY_NGINX:
        fputs(" close=balancer", to);
        break;
    }
}
