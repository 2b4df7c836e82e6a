/* Records the commands of apps that only a real Redis supports. See unsupported.h. */
#include "sim/redis/commands/unsupported.h"

#include <string.h>

#include "sim/net/external_ports.h"
#include "sim/redis/real_names.h"

void unsupported_command_record(struct world *world, uint32_t id, const struct string *argv,
                                uint32_t argc)
{
    char name[48] = "";
    struct text text = TEXT(name);
    for (uint32_t i = 0; i < argc; i++) {
        text_add(&text, i > 0 ? "|" : "");
        text_add_bytes(&text, argv[i].at, argv[i].bytes);
    }
    if (text.cut || strlen(name) != text.used || !redis_has_command(name))
        return;
    for (char *c = name; *c != '\0'; c++)
        *c = (char)(*c == '|' ? ' ' : *c >= 'a' && *c <= 'z' ? *c - 'a' + 'A' : *c);
    external_ports_note_unsupported(world, id, name);
}
