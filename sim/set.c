/* The verbs that change what is there: set remove tell file. */
#include <string.h>

#include "sim/engine/need.h"
#include "sim/shell_tools/config_files.h"
#include "sim/shell_tools/tools.h"
#include "sim/kubernetes/fleet_metrics.h"
#include "sim/net/link.h"
#include "sim/net/pair.h"
#include "sim/net/sql.h"
#include "sim/net/tcp/tcp.h"
#include "sim/pairs.h"
#include "sim/parts.h"
#include "sim/sql/table.h"
#include "sim/route/route.h"
#include "sim/client/client_check.h"

/* set NAME.key=value: the first word holds both. */
static bool set_dotted(struct world *world, const struct command *command, struct error *error)
{
    const char *words = command_word(command, 1), *dot = strchr(words, '.');
    char owner[NAME_BYTES];
    struct command name;
    struct pairs pairs;
    text_add_bytes(&TEXT(owner), words, (size_t)(dot - words));
    if (strchr(owner, '~')) {
        command_of(&name, "set", owner, dot + 1, (const char *)NULL);
        uint32_t a, b;
        bool both;
        if (pair_of_machines(world, &name, 1, &a, &b, &both, error) < 0)
            return false;
        if (set_link(world, a, b, true, &name, 2, error))
            return true;
        error->word = 1;
        error->byte = (uint16_t)(error->byte + (dot + 1 - words));
        return false;
    }
    command_of(&name, owner, (const char *)NULL);
    uint32_t id = need_component(world, &name, 0, error);
    if (!id) {
        error->word = 1;
        return false;
    }
    memset(&pairs, 0, sizeof pairs);
    for (unsigned word = 1; word < command->count; word++) {
        const char *pair = word == 1 ? dot + 1 : command_word(command, word);
        if (!pair_read(world, component_kind(world, id), command, word, pair, &pairs, error)) {
            pairs_give(world, component_kind(world, id), &pairs);
            return false;
        }
    }
    pairs_preset(component_kind(world, id), &pairs);
    return set_component(world, id, command, 1, &pairs, error);
}

/* `set NAME key` or `set NAME key = value`: the second word is no machine but a parameter. */
static bool is_bare(const struct world *world, const struct command *command)
{
    uint32_t id = component_find(world, command_word(command, 1));
    const char *word = command_word(command, 2);
    return id && !strchr(word, '=') && !component_find(world, word) &&
           (command->count == 3 || parameter_find(component_kind(world, id), word) >= 0);
}

/* `set appendonly=yes`: true with the error that names a part which has such a setting. */
static bool whose(struct world *world, const char *words, struct error *error)
{
    char key[64], meant[64];
    text_add_bytes(&TEXT(key), words, strcspn(words, "="));
    uint32_t id = component_next(world, 0, KIND_NONE);
    while (id && (id == world->self || id == world->network ||
                  parameter_find(component_kind(world, id), key) < 0))
        id = component_next(world, id, KIND_NONE);
    if (!id)
        return false;
    text_printf(&TEXT(meant), "%s.%s", component_at(world, id)->name, words);
    error_set(error, ERROR_SET_WHOSE, 1, words, meant);
    return true;
}

bool act_set(struct world *world, const struct command *command, struct text *answer,
             struct error *error)
{
    static const char usage[] = "set NAME key=value ...";
    const char *words = command_word(command, 1), *dot = strchr(words, '.');
    struct pairs pairs;
    uint32_t a, b;
    bool both;
    (void)answer;
    if (!need_count(command, 2, COMMAND_WORDS, usage, error))
        return false;
    if (dot && strchr(words, '=') && dot < strchr(words, '='))
        return set_dotted(world, command, error);
    if (command->count == 2 && strchr(words, '=') && whose(world, words, error))
        return false;
    if (!need_count(command, 3, COMMAND_WORDS, usage, error))
        return false;
    if (strcmp(words, "network") == 0)
        return pairs_read(world, catalog[KIND_NETWORK], command, 2, &pairs, error) &&
               set_component(world, world->network, command, 2, &pairs, error);
    if (is_bare(world, command))
        return pair_missing(component_kind(world, component_find(world, words)), command, 2, error);
    if (!strchr(words, '~') && !component_find(world, words))
        return need_component(world, command, 1, error) != 0;
    int taken = strchr(words, '~') || !strchr(command_word(command, 2), '=')
                    ? pair_of_machines(world, command, 1, &a, &b, &both, error)
                    : 0;
    if (taken < 0)
        return false;
    if (taken > 0)
        return need_count(command, 2 + (unsigned)taken, COMMAND_WORDS, usage, error) &&
               set_link(world, a, b, both, command, 1 + (unsigned)taken, error);
    uint32_t id = need_component(world, command, 1, error);
    if (!id || !pairs_read(world, component_kind(world, id), command, 2, &pairs, error))
        return false;
    if (client_is_undecided(world, id))
        operation_fit(world, &pairs);
    return set_component(world, id, command, 2, &pairs, error);
}

/* --- remove and tell --- */

/* A machine goes: what it had open is gone without a word, and its links with it. */
static void machine_unlink(struct world *world, uint32_t machine)
{
    tcp_machine_lost(world, machine);
    for (uint32_t other = 0; (other = component_next(world, other, KIND_MACHINE)) != 0;) {
        uint32_t link = link_find(world, machine, other);
        if (link)
            component_remove(world, link);
    }
}

static const struct error_code still_used = {
    .message = {
        {"{1} still uses {0}; change or remove {1} first",
         "{1}에서 {0} 구성 요소를 사용 중입니다. 먼저 {1} 구성 요소를 수정하거나 제거하세요"}}};
static const struct error_code still_running = {
    .message = {{"requests are still running on route {0}; wait until they finish",
                 "{0} 라우트를 실행 중인 요청이 있습니다. 끝난 뒤에 제거하세요"}}};

bool act_remove(struct world *world, const struct command *command, struct text *answer,
                struct error *error)
{
    (void)answer;
    if (!need_count(command, 2, 2, "remove NAME", error))
        return false;
    uint32_t id = need_component(world, command, 1, error);
    if (!id)
        return false;
    if (id == world->self || id == world->network)
        return error_set(error, ERROR_NO_PROCESS, 1, command_word(command, 1));
    for (uint32_t other = 0; (other = component_next(world, other, KIND_NONE)) != 0;)
        if (other != id && component_at(world, other)->machine == id)
            return error_set(error, ERROR_MACHINE_IN_USE, 1, command_word(command, 1),
                             component_at(world, other)->name);
    uint32_t user = route_user(world, id);
    user = user != 0 ? user : table_user(world, id);
    if (user != 0)
        return error_set(error, user == id ? &still_running : &still_used, 1,
                         command_word(command, 1), component_at(world, user)->name);
    if (component_kind(world, id)->process)
        component_signal(world, id, SIGNAL_KILL);
    if (component_at(world, id)->kind == KIND_MACHINE)
        machine_unlink(world, id);
    trace(world, id, TRACE_REMOVED, 0, 0);
    fleet_retain_counters(world, id);
    component_remove(world, id);
    return true;
}

bool act_tell(struct world *world, const struct command *command, struct text *answer,
              struct error *error)
{
    struct command words;
    if (!need_count(command, 3, COMMAND_WORDS, "tell NAME WORDS...", error))
        return false;
    uint32_t id = need_component(world, command, 1, error);
    if (!id)
        return false;
    bool (*tell)(struct world *, uint32_t, const struct command *, struct text *, struct error *) =
        component_kind(world, id)->tell;
    if (component_at(world, id)->kind == KIND_MACHINE)
        tell = tools_tell; /* it needs kinds that stand above the machine */
    if (!tell)
        return error_set(error, ERROR_NO_TELL, 1, command_word(command, 1));
    const struct component *told = component_at(world, id);
    bool says_itself = sql_is_database(told->kind) && component_at(world, told->machine)->up;
    if (!told->up && !says_itself)
        return error_set(error, ERROR_NOT_UP, 1, command_word(command, 1));
    command_tail(&words, command, 2);
    if (tell(world, id, &words, answer, error)) {
        if (text_same_key(command_word(&words, 0), "stop") && words.count == 1)
            restart_note_manual_stop(world, id);
        return true;
    }
    error->word = (uint16_t)(error->word + 2);
    return false;
}

bool act_file(struct world *world, const struct command *command, struct text *answer,
              struct error *error)
{
    (void)answer;
    if (!need_count(command, 3, COMMAND_WORDS, "file HOST PATH \"LINE\" ...", error))
        return false;
    const uint32_t machine = need_machine(world, command, 1, error);
    if (!machine)
        return false;

    char contents[COMMAND_BYTES];
    struct text text = TEXT_CLEARED(contents);
    for (unsigned i = 3; i < command->count; i++) {
        config_files_unescape(&text, command_word(command, i));
        text_add_char(&text, '\n');
    }

    config_files_make_parent(world, machine, command_word(command, 2));
    if (config_files_save(world, machine, command_word(command, 2), &text, error))
        return true;
    error->word = 2;
    return false;
}
