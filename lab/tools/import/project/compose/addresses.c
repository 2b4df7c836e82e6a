/*
 * Decides whether an address in a container's configuration can reach its target. An address is
 * called wrong only if no unread file, custom image or outside network could make it right.
 */
#include "lab/tools/import/project/compose/addresses.h"

#include <stdlib.h>
#include <string.h>

#include "lab/tools/import/project/compose/backends.h"
#include "lab/tools/import/project/compose/world.h"
#include "sim/engine/ascii.h"

bool host_is_loopback(const char *host)
{
    return strcmp(host, "localhost") == 0 || strncmp(host, "127.", 4) == 0;
}

bool is_template_word(const char *word)
{
    return strpbrk(word, "$`{%<") != NULL;
}

bool compose_runs_stock_image(const struct compose *compose, const struct compose_service *service)
{
    const char *image = service->image;
    image += strncmp(image, "docker.io/", 10) == 0 ? 10 : 0;
    return service->value && !service->unread_definition.file &&
           !compose_at(compose, service, "build") && compose_is_stock_image(image) &&
           (!strchr(image, '/') || import_has(image, "library/|bitnami/|bitnamilegacy/|valkey/"));
}

bool compose_is_own_container(const struct compose *compose, const struct compose_service *service,
                              const char *host)
{
    if (!host_is_loopback(host) || !service->value || service->unread_definition.file)
        return false;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *other = &compose->services[i];
        const char *mode = yaml_text(compose->yaml, compose_at(compose, other, "network_mode"));
        const char *owner = mode ? strchr(mode, ':') : NULL;
        if (other == service && mode && strcmp(mode, "bridge") != 0)
            return false;
        /* A sidecar with `network_mode: service:NAME` shares the loopback interface. */
        if (owner &&
            compose_find(compose, owner + 1, strlen(owner + 1)) == service - compose->services)
            return false;
    }
    return true;
}

/* --- Ports --- */

bool compose_is_wrong_port(const struct compose *compose, const struct compose_service *service,
                           unsigned long port)
{
    const char *key = service->type == PART_STORE ? "appendonly" : "max_connections";
    return port != 0 && service->port != 0 && port != service->port &&
           service->component_count > 0 && compose_runs_stock_image(compose, service) &&
           !service->unread_variables.file &&
           !facts_find_unknown(&compose->import->facts, service->names[0], key, NULL);
}

unsigned long compose_wrong_redis_port(const struct compose *compose, const char *address)
{
    const size_t bytes = strcspn(address, " \t");
    const int found = compose_find(compose, address, bytes);
    const unsigned long port = strtoul(address + bytes, NULL, 10);
    const bool is_redis = found >= 0 && compose->services[found].type == PART_STORE;
    if (is_redis && compose->services[found].container &&
        compose_find_redis_in(compose, &compose->services[found], port) >= 0)
        return 0;
    return is_redis && compose_is_wrong_port(compose, &compose->services[found], port) ? port : 0;
}

/* --- Proxies --- */

/* Containers of other projects can join a network that is external or has a fixed name. */
static bool has_shared_network(const struct compose *compose)
{
    const struct yaml *yaml = compose->yaml;
    for (uint32_t i = 0; i < compose->document_count; i++)
        for (yaml_value j =
                 yaml_first(yaml, yaml_at(yaml, compose->documents[i]->root, "networks"));
             j; j = yaml_next(yaml, j))
            if (yaml_at(yaml, j, "external") || yaml_at(yaml, j, "name"))
                return true;
    return false;
}

/* Compose names its containers PROJECT-SERVICE-NUMBER, and older versions use underscores. */
static bool is_container_name(const char *host, const struct compose_service *service)
{
    const size_t bytes = strlen(service->name);
    for (const char *at = host; (at = strpbrk(at, "-_")) != NULL; at++)
        if (strncmp(at + 1, service->name, bytes) == 0 && at[1 + bytes] == *at &&
            ascii_is_digit(at[2 + bytes]))
            return true;
    return false;
}

/* A proxy without any app in its files is meant to be combined with other files. */
static bool is_missing_service(const struct compose *compose, const struct compose_service *proxy,
                               const char *host)
{
    static const char *const other_names[] = {
        "extra_hosts", "external_links", "links", "network_mode", "dns", "dns_search"};
    bool has_backend = false;
    if (!proxy->value || !ascii_is_letter(host[0]) || strpbrk(host, ".@") || host_is_local(host) ||
        strcmp(host, "unix") == 0 || compose_find(compose, host, strlen(host)) >= 0 ||
        has_shared_network(compose))
        return false;
    for (size_t i = 0; i < sizeof other_names / sizeof *other_names; i++)
        if (compose_at(compose, proxy, other_names[i]))
            return false;
    for (uint32_t i = 0; i < compose->service_count; i++) {
        const struct compose_service *other = &compose->services[i];
        if (is_container_name(host, other))
            return false;
        has_backend |= other->value && (other->type == PART_SERVER || other->type == PART_STORE);
    }
    return has_backend;
}

bool compose_report_unreachable_backend(const struct compose *compose,
                                        const struct compose_service *proxy, const char *text,
                                        bool is_own_port)
{
    const struct address address = address_parse(text);
    if (is_template_word(text) || strchr(text, '@'))
        return false;
    /* A custom image may run the app in the same container. */
    if (!is_own_port && compose_runs_stock_image(compose, proxy) &&
        compose_is_own_container(compose, proxy, address.host)) {
        import_assume(
            compose->import,
            TR("%s cannot reach its backend %s, because that address is its own container. "
               "The model does not show these failures. Use the backend's service name.",
               "%s의 백엔드 주소(%s)는 자기 컨테이너이므로 접속할 수 없습니다. 이 실패는 "
               "모델에 나타나지 않습니다. 백엔드의 서비스 이름을 지정하세요."),
            proxy->name, text);
        return true;
    }
    if (!is_missing_service(compose, proxy, address.host))
        return false;
    import_assume(
        compose->import,
        TR("%s cannot reach its backend %s, because no service of these files has that "
           "name. The model does not show these failures.",
           "%s의 백엔드 주소(%s)와 이름이 같은 서비스가 파일에 없어 접속할 수 없습니다. 이 "
           "실패는 모델에 나타나지 않습니다."),
        proxy->name, text);
    return true;
}
