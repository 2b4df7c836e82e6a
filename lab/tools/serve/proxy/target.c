/* Reads NAME=HOST:PORT, and refuses every host but this computer.  See target.h. */
#include "lab/tools/serve/proxy/target.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define TARGET_NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* Reads a decimal number up to `max` and returns the text after it, or NULL. A leading zero is
 * rejected, because other programs read 010 as octal. */
static const char *number_read(const char *at, uint32_t max, uint32_t *number)
{
    size_t digits = strspn(at, "0123456789");
    if (digits == 0 || digits > 5 || (digits > 1 && at[0] == '0'))
        return NULL;
    *number = 0;
    for (size_t i = 0; i < digits; i++)
        *number = *number * 10 + (uint32_t)(at[i] - '0');
    return *number <= max ? at + digits : NULL;
}

static bool host_read(const char *host, const char *end, struct target *target)
{
    size_t bytes = (size_t)(end - host);
    target->is_localhost = bytes == 9 && strncasecmp(host, "localhost", bytes) == 0;
    target->address.is_ipv6 = (bytes == 5 && memcmp(host, "[::1]", bytes) == 0) ||
                              (bytes == 3 && memcmp(host, "::1", bytes) == 0);
    target->address.host = 1;
    if (target->is_localhost || target->address.is_ipv6)
        return true;
    if (strncmp(host, "127", 3) != 0)
        return false;
    target->address.host = 0;
    host += 3;
    for (int i = 0; i < 3; i++) {
        uint32_t number;
        host = *host == '.' ? number_read(host + 1, UINT8_MAX, &number) : NULL;
        if (!host)
            return false;
        target->address.host = target->address.host << 8 | number;
    }
    return host == end;
}

enum target_error targets_add(struct targets *targets, const char *text)
{
    struct target target = {0};
    const char *equals = strchr(text, '='), *colon = strrchr(text, ':');
    uint32_t port;
    if (!equals || !colon || colon < equals)
        return TARGET_BAD_FORM;
    size_t bytes = (size_t)(equals - text);
    if (bytes == 0 || bytes >= sizeof target.name || strspn(text, TARGET_NAME_CHARACTERS) != bytes)
        return TARGET_BAD_NAME;
    if (!host_read(equals + 1, colon, &target))
        return TARGET_NOT_LOCAL;
    const char *end = number_read(colon + 1, UINT16_MAX, &port);
    if (!end || *end || port == 0)
        return TARGET_BAD_PORT;
    target.address.port = (uint16_t)port;
    memcpy(target.name, text, bytes);
    snprintf(target.address_text, sizeof target.address_text, "%.23s", equals + 1);
    for (uint32_t i = 0; i < targets->count; i++)
        if (strcmp(targets->items[i].name, target.name) == 0)
            return TARGET_DUPLICATE_NAME;
    if (targets->count == TARGETS_MAX)
        return TARGET_TOO_MANY;
    targets->items[targets->count++] = target;
    return TARGET_OK;
}

bool targets_have_port(const struct targets *targets, uint32_t port)
{
    for (uint32_t i = 0; i < targets->count; i++)
        if (targets->items[i].address.port == port)
            return true;
    return false;
}

enum target_error targets_check_ports(const struct targets *targets, uint16_t first)
{
    for (uint32_t port = first; first && port < first + targets->count; port++) {
        if (port > UINT16_MAX)
            return TARGET_NO_PORTS;
        if (targets_have_port(targets, port))
            return TARGET_OWN_PORT;
    }
    return TARGET_OK;
}

const char *target_error_message(enum target_error error, enum language language)
{
    static const char *const messages[][2] = {
        [TARGET_OK] = {"", ""},
        [TARGET_BAD_FORM] = {"expected NAME=HOST:PORT, such as db=127.0.0.1:5432",
                             "db=127.0.0.1:5432처럼 NAME=HOST:PORT 형식으로 입력하세요"},
        [TARGET_BAD_NAME] = {"a name must consist of 1 to 16 letters, digits, - or _",
                             "이름은 영문자, 숫자, -, _로 이루어진 1~16자여야 합니다"},
        [TARGET_BAD_PORT] = {"the server's port must be between 1 and 65535",
                             "서버 포트는 1~65535 범위여야 합니다"},
        [TARGET_NOT_LOCAL] =
            {"the server must run on this computer; use 127.x.x.x, [::1] or localhost",
             "이 컴퓨터에서 실행 중인 서버만 지정할 수 있습니다(127.x.x.x, [::1], localhost)"},
        [TARGET_DUPLICATE_NAME] = {"each server needs a unique name",
                                   "서버 이름은 중복될 수 없습니다"},
        [TARGET_TOO_MANY] = {"at most 8 servers are supported",
                             "서버는 최대 8개까지 지정할 수 있습니다"},
        [TARGET_OWN_PORT] = {"the proxy would listen on a server's own port; choose another --port",
                             "프록시 포트가 서버 포트와 겹칩니다. --port로 다른 포트를 지정하세요"},
        [TARGET_NO_PORTS] = {"the proxy's ports would exceed 65535; choose a lower --port",
                             "프록시 포트가 65535를 넘습니다. --port에 더 작은 값을 지정하세요"},
        [TARGET_WITH_FILE] = {"this option cannot be combined with a world file",
                              "이 옵션은 시나리오 파일과 함께 쓸 수 없습니다"}};
    return messages[error][language == LANGUAGE_KO];
}
