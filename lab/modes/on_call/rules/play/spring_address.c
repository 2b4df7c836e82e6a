/*
 * Translates Spring's properties for the address of Redis. The setting that they stand for depends
 * on how the component uses Redis, so they cannot be plain aliases.
 */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "sim/net/tcp/tcp.h"

/* Appends the component of this kind that a name, a host or an IP address stands for. An unknown
 * address is kept, so that `set` reports it. */
static void spring_address_add_component(struct text *to, const struct world *world,
                                         enum kind_id kind, const char *address)
{
    char host[NAME_BYTES] = "", ip[NAME_BYTES];
    const char *name = host;
    text_add_bytes(&TEXT(host), address, strcspn(address, ":"));
    for (uint32_t id = 0; name == host && (id = component_next(world, id, kind)) != 0;) {
        uint32_t machine = component_at(world, id)->machine, number = tcp_address(world, machine);
        text_printf(&TEXT(ip), "%u.%u.%u.%u", number >> 24, number >> 16 & 255, number >> 8 & 255,
                    number & 255);
        if (strcmp(host, ip) == 0 || strcmp(host, component_at(world, machine)->name) == 0)
            name = component_at(world, id)->name;
    }
    text_add(to, name);
}

/* Returns the setting that has the component's Redis, or NULL if there is no single one. */
static const char *spring_address_setting(const struct world *world, uint32_t id)
{
    static const char *const settings[] = {"calls", "to", "cache", "sessions"};
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        uint32_t target = component_find(world, parameter_text_by_name(world, id, settings[i]));
        if (target && component_at(world, target)->kind == KIND_STORE)
            return settings[i];
    }
    if (!*parameter_text_by_name(world, id, "via"))
        return NULL;
    return component_at(world, id)->kind == KIND_CLIENT ? "to" : "calls";
}

/* Appends the lab's form of `KEY=VALUE`. Returns false if the key is not one of the properties. */
static bool spring_address_add_pair(struct text *to, const struct world *world, const char *setting,
                                    const char *pair)
{
    char key[64] = "", address[2 * NAME_BYTES];
    const char *value = strchr(pair, '=');
    if (!value)
        return false;
    text_add_bytes(&TEXT(key), pair, (size_t)(value++ - pair));
    bool is_sentinel =
        word_listed(key, "spring.data.redis.sentinel.nodes spring.redis.sentinel.nodes");
    if (!is_sentinel && !word_listed(key, "spring.data.redis.host spring.redis.host"))
        return false;
    text_printf(to, "%s=", is_sentinel && word_listed(setting, "calls to") ? "via" : setting);
    for (unsigned i = 0; text_list_next(&value, address, sizeof address); i++) {
        text_add(to, i ? "," : "");
        spring_address_add_component(to, world, is_sentinel ? KIND_SENTINEL : KIND_STORE, address);
    }
    return true;
}

void spring_address_translate(const struct world *world, struct command *command)
{
    uint32_t id = component_find(world, command_word(command, 1));
    if (!id || strcmp(command_word(command, 0), "set") != 0)
        return;
    const char *setting = spring_address_setting(world, id);
    for (unsigned i = 2; setting && i < command->count; i++) {
        char pair[LINE_MAX_BYTES];
        struct text text = TEXT_CLEARED(pair);
        if (!spring_address_add_pair(&text, world, setting, command_word(command, i)) ||
            command->used + text.used >= COMMAND_BYTES)
            continue;
        memcpy(command->bytes + command->used, pair, text.used + 1);
        command->words[i].start = command->used;
        command->used = (uint16_t)(command->used + text.used + 1);
    }
}
