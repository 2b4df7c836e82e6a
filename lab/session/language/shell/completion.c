/* Tab completion for programs, their arguments and the redis-cli prompt. */
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/shell/paths.h"
#include "sim/balancer/balancer.h"
#include "sim/redis/cluster_view.h"
#include "sim/shell_tools/programs.h"

struct shell_completion {
    const struct shell *shell;
    const struct language_names *names;
    struct command words; /* The complete words of the line's last command. */
    const char *prefix;   /* The word that is being typed. */
    const char *host;     /* Where that command runs, or "". */
    language_candidate *candidate;
    void *user;
};

static void offer_if_prefix(void *user, const char *word, const char *help)
{
    const struct shell_completion *completion = user;
    if (strncmp(word, completion->prefix, strlen(completion->prefix)) == 0)
        completion->candidate(completion->user, word, help);
}

static void offer_words(struct shell_completion *completion, const char *list)
{
    char word[40];
    while (text_list_next(&list, word, sizeof word))
        offer_if_prefix(completion, word, "");
}

/* Completes `VERB NAME`, followed by the words from `from` on, as a lab command. */
static void offer_as_lab_command(const struct shell_completion *completion, const char *verb,
                                 const char *name, unsigned from)
{
    char line[COMMAND_BYTES];
    struct text text = TEXT(line);
    text_printf(&text, "%s %s%s", verb, name, *name ? " " : "");
    for (unsigned i = from; i < completion->words.count; i++)
        text_printf(&text, "%s ", command_word(&completion->words, i));
    text_add(&text, completion->prefix);
    language_complete(completion->names, line, completion->candidate, completion->user);
}

static void offer_hosts(struct shell_completion *completion, const char *suffix)
{
    const struct world *world = completion->names->world;
    char word[NAME_BYTES + 8];
    if (!*suffix && !completion->shell->rejects_lab_commands) {
        offer_as_lab_command(completion, "show", "", COMMAND_WORDS);
        return;
    }
    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        text_printf(&TEXT(word), "%s%s", component_at(world, id)->name, suffix);
        offer_if_prefix(completion, word, "");
    }
}

static const char *word_from_end(const struct shell_completion *completion, unsigned count)
{
    return command_word(&completion->words, completion->words.count - count);
}

static bool offer_node_ids(struct shell_completion *completion)
{
    char word[48];
    text_add_lower(&TEXT_CLEARED(word), word_from_end(completion, 1));
    bool follows_subcommand =
        text_same_key(word_from_end(completion, 2), "cluster") &&
        word_listed(word, "forget replicate replicas slaves count-failure-reports");
    if (!follows_subcommand && strcmp(word, "--cluster-master-id") != 0 &&
        strcmp(word_from_end(completion, 2), "del-node") != 0)
        return false;
    for (uint32_t cursor = 0; cluster_next_node_id(completion->names->world, &cursor, &TEXT(word));)
        offer_if_prefix(completion, word, "");
    return true;
}

/* All servers of one kind have the same commands, so the first one stands for the others. */
static void offer_redis_commands(struct shell_completion *completion, const char *host,
                                 bool is_sentinel, unsigned from)
{
    const struct world *world = completion->names->world;
    uint32_t id = component_find(world, host);
    if (!id || is_sentinel || component_at(world, id)->kind == KIND_MACHINE)
        id = component_next(world, 0, is_sentinel ? KIND_SENTINEL : KIND_STORE);
    if (id && !offer_node_ids(completion))
        offer_as_lab_command(completion, "tell", component_at(world, id)->name, from);
}

/* `at` is the index of the word after --cluster. */
static void offer_cluster_arguments(struct shell_completion *completion, unsigned at)
{
    if (at == completion->words.count)
        offer_words(completion, "create add-node del-node check info call help");
    else if (completion->prefix[0] == '-')
        offer_words(completion,
                    "--cluster-replicas --cluster-slave --cluster-master-id --cluster-yes");
    else if (command_word_is(&completion->words, at, "call") && completion->words.count > at + 1)
        offer_redis_commands(completion, "", false, at + 2);
    else if (!offer_node_ids(completion) &&
             strcmp(word_from_end(completion, 1), "--cluster-replicas") != 0)
        offer_hosts(completion, ":6379");
}

static void offer_redis_cli_arguments(struct shell_completion *completion)
{
    const struct command *words = &completion->words;
    const char *host = "", *port = "";
    unsigned at = 1;
    for (; command_word(words, at)[0] == '-'; at++) {
        const char *option = command_word(words, at);
        if (strcmp(option, "--cluster") == 0) {
            offer_cluster_arguments(completion, at + 1);
            return;
        }
        at += word_listed(option, "-h -p -n -a --pattern --rdb");
        if (strcmp(option, "-h") == 0)
            host = command_word(words, at);
        else if (strcmp(option, "-p") == 0)
            port = command_word(words, at);
    }
    if (strcmp(word_from_end(completion, 1), "-h") == 0)
        offer_hosts(completion, "");
    else if (strcmp(word_from_end(completion, 1), "-p") == 0)
        offer_words(completion, "6379 26379");
    else if (at == words->count && completion->prefix[0] == '-')
        offer_words(completion, "-h -p -n -c --cluster --rdb --raw --scan --bigkeys --latency");
    else if (at <= words->count)
        offer_redis_commands(completion, host, strcmp(port, "26379") == 0, at);
}

static void offer_units(struct shell_completion *completion)
{
    const struct world *world = completion->names->world;
    uint32_t machine = component_find(world, completion->host);
    for (uint32_t id = 0; machine && (id = component_next(world, id, KIND_NONE)) != 0;) {
        const struct component *service = component_at(world, id);
        if (service->machine == machine &&
            (service->kind == KIND_STORE || service->kind == KIND_SENTINEL ||
             balancer_is_nginx(world, id)))
            offer_if_prefix(completion, shell_program_name(world, id), "");
    }
    if (!completion->shell->rejects_lab_commands)
        offer_hosts(completion, "");
}

static void offer_paths(const struct shell_completion *completion)
{
    struct shell shell = *completion->shell;
    if (strcmp(shell.host, completion->host) != 0)
        shell_login(&shell, completion->host);
    path_complete(&shell, completion->names->world, completion->prefix, completion->candidate,
                  completion->user);
}

static bool offer_program_arguments(struct shell_completion *completion)
{
    const char *name = command_word(&completion->words, 0);
    unsigned count = completion->words.count;
    if (strcmp(name, "redis-cli") == 0)
        offer_redis_cli_arguments(completion);
    else if (strcmp(name, count == 1 ? "systemctl" : "service") == 0)
        offer_words(completion, "status start stop restart");
    else if (word_listed(name, "docker kubectl") && count == 1)
        offer_words(completion, "logs");
    else if (word_listed(name, "systemctl service journalctl pkill killall pidof"))
        offer_units(completion);
    else if (strcmp(name, "chown") == 0 && count == 1)
        offer_words(completion, "redis:redis");
    else if (completion->host[0] && completion->prefix[0] != '-' &&
             (filter_is_known(name) || word_listed(word_from_end(completion, 1), "> >>") ||
              word_listed(name,
                          "ls cd du find cp scp mv rm ln unlink rmdir mkdir chown chmod tee")))
        offer_paths(completion);
    else if (program_find(name) && !verb_find(name))
        offer_hosts(completion, "");
    else if (completion->host[0] && shell_has_program(name) && !verb_find(name))
        offer_as_lab_command(completion, "tell", completion->host, 0);
    else
        return completion->shell->rejects_lab_commands;
    return true;
}

/* Removes `sudo`, `do` and `ssh HOST` from the start of `words`, which must outlive the result. */
static void skip_command_prefixes(struct shell_completion *completion, const struct command *words)
{
    unsigned at = 0;
    for (;; at++) {
        if (command_word_is(words, at, "ssh") && at + 1 < words->count)
            completion->host = command_word(words, ++at);
        else if (!word_listed(command_word(words, at), "sudo do"))
            break;
    }
    command_tail(&completion->words, words, at);
}

bool shell_complete(const struct shell *shell, const struct language_names *names, const char *line,
                    language_candidate *candidate, void *user)
{
    char head[COMMAND_BYTES];
    struct command words;
    line += strspn(line, " ");
    const char *prefix = strrchr(line, ' ') ? strrchr(line, ' ') + 1 : line;
    struct shell_completion completion = {shell, names, {0}, prefix, shell->host, candidate, user};
    bool is_piped = false;
    text_add_bytes(&TEXT_CLEARED(head), line, (size_t)(prefix - line));
    const char *rest = shell_split(&words, head);
    for (; rest && *rest; rest = shell_split(&words, rest + strspn(rest, "|;&")))
        is_piped = rest[0] == '|' && rest[1] != '|';
    if (!rest)
        return shell->rejects_lab_commands;
    skip_command_prefixes(&completion, &words);
    if (shell_is_asking(shell)) {
        offer_words(&completion, "yes no");
    } else if (shell->mysql.server[0]) {
        offer_words(&completion, prefix == line ? "SHOW SELECT KILL exit"
                                                : "PROCESSLIST; information_schema.innodb_trx; "
                                                  "sys.innodb_lock_waits\\G");
    } else if (shell_in_redis_cli(shell)) {
        offer_redis_commands(&completion, shell->redis.host, shell->redis.port == 26379, 0);
        offer_words(&completion, prefix == line ? "exit" : "");
    } else if (completion.words.count) {
        return offer_program_arguments(&completion);
    } else if (is_piped) {
        offer_words(&completion, "grep head tail wc sort uniq cut awk sed tee");
    } else {
        if (*prefix || completion.host[0])
            programs_offer(names->language, completion.host[0] != 0, offer_if_prefix, &completion);
        return prefix != line || shell->rejects_lab_commands;
    }
    return true;
}
