/* Implements the options and subcommands of `redis-cli --cluster` (redis-cli 7.0.15). */
#include "sim/engine/command_append.h"
#include "sim/shell_tools/cluster_manager.h"

/* Returns the number of words that the option takes, including itself. */
static unsigned parse_cluster_option(const char *word, const char *value,
                                     struct cluster_cli_options *options)
{
    const struct {
        const char *name;
        bool *is_set;
    } flags[] = {{"--cluster-yes", &options->yes},
                 {"--cluster-slave", &options->as_replica},
                 {"--cluster-only-masters", &options->only_masters},
                 {"--cluster-only-replicas", &options->only_replicas},
                 {"--resume", &options->resumes}};
    for (size_t i = 0; i < sizeof flags / sizeof *flags; i++)
        if (str_equals(word, flags[i].name)) {
            *flags[i].is_set = true;
            return 1;
        }
    if (str_equals(word, "--cluster")) {
        options->subcommand = value != NULL ? value : "help";
    } else if (value != NULL && str_equals(word, "--cluster-master-id")) {
        options->master_id = value;
    } else if (value != NULL && str_equals(word, "--cluster-replicas")) {
        if (!shell_parse_number(value, UINT16_MAX, &options->replicas))
            options->replicas = 0; /* redis-cli uses atoi(3). */
    } else if (!key_listed(word, "-h -p -a")) {
        if (options->unknown_option == NULL &&
            !key_listed(word, "-c --raw --no-raw --no-auth-warning --verbose"))
            options->unknown_option = word;
        return 1;
    }
    return 2;
}

bool cluster_cli_parse(const struct command *words, struct cluster_cli_options *options)
{
    *options = (struct cluster_cli_options){0};
    if (!str_equals(command_word(words, 0), "redis-cli"))
        return false;
    for (unsigned i = 1; i < words->count;) {
        const char *word = command_word(words, i);
        if (word[0] == '-') {
            i += parse_cluster_option(
                word, i + 1 < words->count ? command_word(words, i + 1) : NULL, options);
            continue;
        }
        if (options->subcommand == NULL)
            break;
        if (options->count == 0)
            options->first = i;
        /* redis-cli ignores all but the first group of operands. */
        options->count += i == options->first + options->count;
        i++;
    }
    return options->subcommand != NULL;
}

/* --- Finding nodes ---------------------------------------------------------------------------- */

static const struct manager_node *find_loaded_node(const struct cluster_manager *manager,
                                                   const char *name)
{
    for (unsigned i = 0; i < manager->count; i++)
        if (text_same_letters(name, cluster_node_id(manager->world, manager->nodes[i].id).string))
            return &manager->nodes[i];
    return NULL;
}

/* Returns the first node if no master other than `excluded` can be reached. */
static const struct manager_node *master_with_fewest_replicas(const struct cluster_manager *manager,
                                                              uint32_t excluded)
{
    const struct manager_node *best = &manager->nodes[0];
    unsigned fewest = REDIS_CLUSTER_NODES_MAX;
    for (unsigned i = 0; i < manager->count; i++) {
        const struct manager_node *node = &manager->nodes[i];
        unsigned replicas = manager_count_replicas(manager, node);
        if (node->id != excluded && manager_master_name(manager, node) == 0 && replicas < fewest) {
            best = node;
            fewest = replicas;
        }
    }
    return best;
}

/* Sends CLUSTER REPLICATE or CLUSTER FORGET with the ID of `subject`. */
static bool send_node_command(const struct cluster_manager *manager,
                              const struct manager_node *node, cluster_node_command *command,
                              const struct manager_node *subject)
{
    uint64_t name = manager_self(manager, subject)->name;
    uint32_t index = cluster_find_node(manager->world, cluster_of(manager->world, node->id), name);
    const char *error = index != 0 ? command(manager->world, node->id, index) : "ERR Unknown node ";
    if (error != NULL)
        text_printf(manager->text, "Node %s replied with error:\n%s%s\n",
                    manager_address(manager, node).string, error, index == 0 ? REPL_ID(name) : "");
    return error == NULL;
}

/* --- add-node --------------------------------------------------------------------------------- */

static const struct manager_node *choose_new_master(const struct cluster_manager *manager,
                                                    uint32_t added)
{
    const char *name = manager->options->master_id;
    const struct manager_node *master = name != NULL ? find_loaded_node(manager, name)
                                                     : master_with_fewest_replicas(manager, added);
    if (master == NULL)
        text_printf(manager->text, "[ERR] No such master ID %s\n", name);
    else if (name == NULL && !manager->options->resumes)
        text_printf(manager->text, "Automatically selected master %s\n",
                    manager_address(manager, master).string);
    return master;
}

static bool configure_added_replica(struct cluster_manager *manager, const char *added,
                                    const char *existing)
{
    char messages[200];
    struct text quiet = TEXT_CLEARED(messages);
    manager->text = &quiet; /* The first part has already reported the unreachable nodes. */
    bool is_loaded = manager_load(manager, existing);
    manager->text = manager->run->text;
    text_printf(manager->text, "\n%s", is_loaded ? "" : messages);
    const struct manager_node node = {manager_connect(manager, added), added};
    if (!is_loaded || node.id == 0 || !is_cluster_node(manager->world, node.id))
        return false;
    const struct manager_node *master = choose_new_master(manager, node.id);
    if (master == NULL)
        return false;
    text_printf(manager->text, ">>> Configure node as replica of %s.\n",
                manager_address(manager, master).string);
    if (!send_node_command(manager, &node, cluster_replicate, master))
        return false;
    text_add(manager->text, "[OK] New node added correctly.\n");
    return true;
}

static bool manager_add_node(struct cluster_manager *manager)
{
    const char *added = manager_operand(manager, 0), *existing = manager_operand(manager, 1);
    struct text *text = manager->text;
    bool as_replica = manager->options->as_replica;
    if (!manager_require_port(manager, existing) || !manager_require_port(manager, added))
        return false;
    if (manager->options->resumes)
        return configure_added_replica(manager, added, existing);
    text_printf(text, ">>> Adding node %s to cluster %s\n", added, existing);
    if (!manager_load(manager, existing) || !manager_check(manager) ||
        (as_replica && choose_new_master(manager, 0) == NULL))
        return false;
    const struct manager_node node = {manager_connect(manager, added), added};
    if (node.id == 0)
        text_printf(text, "[ERR] Sorry, can't connect to node %s\n", added);
    if (node.id == 0 || !manager_require_empty(manager, &node))
        return false;
    if (!as_replica)
        text_printf(text,
                    ">>> Getting functions from cluster\n"
                    ">>> Send FUNCTION LIST to %s to verify there is no functions in it\n"
                    ">>> Send FUNCTION RESTORE to %s\n",
                    added, added);
    text_printf(text, ">>> Send CLUSTER MEET to node %s to make it join the cluster.\n%s\n", added,
                as_replica ? "Waiting for the cluster to join" : "[OK] New node added correctly.");
    uint32_t peer = manager->nodes[0].id;
    cluster_handshake_start(manager->world, node.id, peer, cluster_address_of(manager->world, peer),
                            true);
    return true;
}

/* --- The other subcommands -------------------------------------------------------------------- */

static bool manager_delete_node(struct cluster_manager *manager)
{
    const char *address = manager_operand(manager, 0), *name = manager_operand(manager, 1);
    struct text *text = manager->text;
    if (!manager_require_port(manager, address))
        return false;
    text_printf(text, ">>> Removing node %s from cluster %s\n", name, address);
    if (!manager_load(manager, address))
        return false;
    const struct manager_node *deleted = find_loaded_node(manager, name);
    if (deleted == NULL) {
        text_printf(text, "[ERR] No such node ID %s\n", name);
        return false;
    }
    if (manager_self(manager, deleted)->slot_count != 0) {
        text_printf(text, "[ERR] Node %s is not empty! Reshard data away and try again.\n",
                    manager_address(manager, deleted).string);
        return false;
    }
    text_add(text, ">>> Sending CLUSTER FORGET messages to the cluster...\n");
    const struct manager_node *master = master_with_fewest_replicas(manager, deleted->id);
    for (unsigned i = 0; i < manager->count; i++) {
        const struct manager_node *node = &manager->nodes[i];
        if (manager_master_name(manager, node) == manager_self(manager, deleted)->name) {
            text_printf(text, ">>> %s as replica of %s\n", manager_address(manager, node).string,
                        manager_address(manager, master).string);
            if (!send_node_command(manager, node, cluster_replicate, master))
                return false;
        }
        if (node != deleted && !send_node_command(manager, node, cluster_forget, deleted))
            return false;
    }
    text_add(text, ">>> Sending CLUSTER RESET SOFT to the deleted node.\n");
    cluster_reset(manager->world, deleted->id, false);
    return true;
}

static bool manager_call(struct cluster_manager *manager)
{
    const struct cluster_cli_options *options = manager->options;
    struct command args;
    struct error error;
    if (!manager_load(manager, manager_operand(manager, 0)))
        return false;
    command_of(&args, "--raw", NULL);
    text_add(manager->text, ">>> Calling");
    /* The words fit, because they are part of a longer command. */
    for (unsigned i = 1; i < options->count; i++) {
        const char *word = manager_operand(manager, i);
        command_append(&args, word, false);
        text_printf(manager->text, " %s", word);
    }
    text_add_char(manager->text, '\n');
    for (unsigned i = 0; i < manager->count; i++) {
        const struct manager_node *node = &manager->nodes[i];
        if (manager_master_name(manager, node) != 0 ? options->only_masters
                                                    : options->only_replicas)
            continue;
        text_printf(manager->text, "%s: ", manager_address(manager, node).string);
        size_t start = manager->text->used;
        admin_tell(manager->world, node->id, &args, manager->text, &error);
        if (manager->text->used == start)
            text_add(manager->text, store_is_up(manager->world, node->id) ? "\n" : "Failed!\n");
    }
    return true;
}

/* Implements info and check, which also accept the host and the port as two words. */
static bool manager_report(struct cluster_manager *manager)
{
    SAY(&TEXT(manager->address), manager->options->count > 1 ? "{}:{}" : "{}",
        W(manager_operand(manager, 0)), W(manager_operand(manager, 1)));
    if (!manager_load(manager, manager->address))
        return false;
    manager_print_info(manager);
    return str_equals(manager->options->subcommand, "info") || manager_check(manager);
}

#define MORE_USAGE "\n                 "
static const struct {
    const char *name;
    unsigned min_operands, max_operands;
    bool (*run)(struct cluster_manager *manager);
    const char *usage;
} cluster_subcommands[] = {
    {"create", 2, COMMAND_WORDS, manager_create,
     "host1:port1 ... hostN:portN" MORE_USAGE "--cluster-replicas <arg>"},
    {"check", 1, COMMAND_WORDS, manager_report, "<host:port> or <host> <port>"},
    {"info", 1, COMMAND_WORDS, manager_report, "<host:port> or <host> <port>"},
    {"add-node", 2, 2, manager_add_node,
     "new_host:new_port existing_host:existing_port" MORE_USAGE "--cluster-slave" MORE_USAGE
     "--cluster-master-id <arg>"},
    {"del-node", 2, 2, manager_delete_node, "host:port node_id"},
    {"call", 2, COMMAND_WORDS, manager_call, "host:port command arg arg .. arg"},
};

static bool run_cluster_subcommand(struct cluster_manager *manager)
{
    const struct cluster_cli_options *options = manager->options;
    bool is_help = str_equals(options->subcommand, "help");
    if (options->unknown_option != NULL) {
        text_printf(manager->text, "Unrecognized option or bad number of args for: '%s'\n",
                    options->unknown_option);
        return false;
    }
    if (is_help)
        text_add(manager->text, "Cluster Manager Commands:\n");
    for (size_t i = 0; i < sizeof cluster_subcommands / sizeof *cluster_subcommands; i++) {
        if (is_help)
            SAY(manager->text, "  {-15}{}\n", W(cluster_subcommands[i].name),
                W(cluster_subcommands[i].usage));
        if (!str_equals(options->subcommand, cluster_subcommands[i].name))
            continue;
        if (options->count >= cluster_subcommands[i].min_operands &&
            options->count <= cluster_subcommands[i].max_operands)
            return cluster_subcommands[i].run(manager);
        text_add(manager->text,
                 "[ERR] Wrong number of arguments for specified --cluster sub command\n");
        return false;
    }
    if (!is_help)
        text_add(manager->text, "Unknown --cluster subcommand\n");
    return false;
}

bool cluster_cli_run(const struct shell_run *run, const struct cluster_cli_options *options)
{
    struct cluster_manager manager = {
        .run = run, .options = options, .world = run->world, .text = run->text};
    run->error->id = ERROR_NONE;
    if (!run_cluster_subcommand(&manager))
        run->error->exit_status = 1;
    return run->error->id == ERROR_NONE;
}
