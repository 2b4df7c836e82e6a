/* Finds where a mistyped name ends and its value begins. */
#include "lab/base/words/secrets.h"

#include <string.h>
#include <strings.h>

#include "lab/base/words/words.h"

/* Returns the length without the value.  `separator` gets the size of the `=` or `:` before it. */
static size_t find_value_start(const char *name, size_t *separator)
{
    /* The space after these names may be missing altogether. */
    static const char *const secrets[] = {"requirepass", "masterauth", "auth-pass",
                                          "sentinel-pass"};
    const char *at = name;
    *separator = 0;
    for (; *at && pasted_space_bytes(at) == 0; at++) {
        if (*at == '=' || (*at == ':' && at[1] && at[1] != ' ')) {
            *separator = 1;
            break;
        }
        for (size_t i = 0; i < sizeof secrets / sizeof *secrets; i++) {
            size_t bytes = strlen(secrets[i]);
            if (strncasecmp(at, secrets[i], bytes) == 0 && !strchr(" =:", at[bytes]))
                return (size_t)(at - name) + bytes;
        }
    }
    return (size_t)(at - name);
}

void name_without_value_append(struct text *text, const char *name)
{
    size_t separator, bytes = find_value_start(name, &separator);
    text_add_bytes(text, name, bytes + separator);
    text_add(text, name[bytes + separator] ? "..." : "");
}

size_t name_length(const char *name)
{
    size_t separator, bytes = find_value_start(name, &separator), word = strcspn(name, " \t");
    return word < bytes ? word : bytes;
}
