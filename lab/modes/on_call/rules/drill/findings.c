/* Works out what a shell command in a drill could see, and adds that to the evidence. */
#include "lab/modes/on_call/rules/drill/state.h"

#include <string.h>

#include "sim/engine/component_log.h"
#include "sim/machine/machine.h"
#include "sim/net/tcp/tcp.h"
#include "sim/net/tcp/tcp_tell.h"
#include "sim/shell_tools/file_tree.h"
#include "sim/server/app/app.h"

/* Older log lines say nothing about the present state. */
#define EVIDENCE_RECENT_NS    (60 * SECOND_NS)
#define EVIDENCE_HIGH_PERCENT 85

/* --- Findings --------------------------------------------------------------------------------- */

static bool evidence_is_listening(struct world *world, uint32_t id)
{
    return component_at(world, id)->up && tcp_listens_at(world, id, app_listening_port(world, id));
}

static enum evidence_label evidence_judge_process(struct world *world, uint32_t id)
{
    const struct component *process = component_at(world, id);
    if (evidence_is_listening(world, id))
        return LABEL_RUNNING;
    if (process->up)
        return LABEL_NOT_LISTENING;
    if (process->restart.timer)
        return LABEL_RESTARTING;
    return LABEL_STOPPED;
}

static enum evidence_label evidence_judge_log(const struct world *world, uint32_t id)
{
    enum evidence_label label = LABEL_NO_ERRORS;
    struct log_line line;
    for (uint32_t i = 0; component_log_line(world, id, i, &line); i++) {
        const struct log_facts facts = component_log_facts(world, id, i);
        uint64_t written_ns = line.time_ns;
        if (line.again)
            written_ns = line.last_ns;
        if (facts.source >= LOG_SOURCE_SYSTEMD || written_ns + EVIDENCE_RECENT_NS < world->now_ns)
            continue;

        if (facts.severity >= SEVERITY_ERROR)
            return LABEL_HAS_ERRORS;
        if (facts.severity == SEVERITY_WARN)
            label = LABEL_HAS_WARNINGS;
    }
    return label;
}

static uint64_t evidence_read_host_metric(struct world *world, uint32_t machine, const char *metric)
{
    char name[2 * NAME_BYTES];
    struct metric_ref reference;
    struct value value;
    text_printf(&TEXT(name), "%s.%s", component_at(world, machine)->name, metric);
    if (!world_metric(world, name, &reference, &(struct error){0}) ||
        !world_read(world, reference, &value))
        return 0;
    return (uint64_t)value.number;
}

static enum evidence_label evidence_judge_disk(struct world *world, uint32_t machine,
                                               unsigned *percent)
{
    const uint64_t used = evidence_read_host_metric(world, machine, "disk_used");
    const uint64_t size = parameter_get(world, machine, MACHINE_DISK_SIZE);

    /* df rounds up too. */
    *percent = (unsigned)((100 * used + size - 1) / size);
    if (*percent >= EVIDENCE_HIGH_PERCENT)
        return LABEL_DISK_HIGH;
    return LABEL_DISK;
}

/* Returns LABEL_NOT_CHECKED if this kind of command does not judge the program. */
static enum evidence_label evidence_judge(struct world *world, uint32_t id, enum evidence_kind kind,
                                          unsigned *percent)
{
    const uint32_t machine = component_at(world, id)->machine;
    switch (kind) {
    case EVIDENCE_RESPONSE:
    case EVIDENCE_PORT:
    case EVIDENCE_QUERY:
        if (evidence_is_listening(world, id))
            return LABEL_RESPONDS;
        return LABEL_REFUSES;
    case EVIDENCE_PROCESS:
    case EVIDENCE_THREADS:
        return evidence_judge_process(world, id);
    case EVIDENCE_LOG:
        return evidence_judge_log(world, id);
    case EVIDENCE_DISK:
        return evidence_judge_disk(world, machine, percent);
    case EVIDENCE_KERNEL:
        if (evidence_read_host_metric(world, machine, "oom_kills"))
            return LABEL_WAS_KILLED;
        break;
    case EVIDENCE_CONFIG:
    case EVIDENCE_MEMORY:
    case EVIDENCE_USAGE:
        break;
    }
    return LABEL_NOT_CHECKED;
}

static void evidence_add(struct evidence *evidence, struct world *world, uint32_t id,
                         enum evidence_kind kind)
{
    struct evidence_program *program = evidence_need(evidence, id);
    if (!program)
        return;

    struct evidence_finding finding = {.kind = kind};
    finding.label = evidence_judge(world, id, kind, &finding.percent);
    program->seen_kinds |= 1u << kind;

    /* A healthy disk must not hide the errors that the log has shown. */
    const bool is_as_bad =
        evidence_get_tone(finding.label) >= evidence_get_tone(program->finding.label);
    if (finding.label != LABEL_NOT_CHECKED && (is_as_bad || kind == program->finding.kind))
        program->finding = finding;
}

static void evidence_add_for_host(struct evidence *evidence, struct world *world, uint32_t machine,
                                  enum evidence_kind kind)
{
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;)
        if (id != machine && component_at(world, id)->machine == machine &&
            component_kind(world, id)->process && component_at(world, id)->kind != KIND_CLIENT)
            evidence_add(evidence, world, id, kind);
}

/* --- What a command inspects ------------------------------------------------------------------ */

#define EVIDENCE_FIRST_ARGUMENT 3 /* It follows `tell HOST TOOL`. */

static const struct {
    const char *tools;
    enum evidence_kind kind;
} evidence_host_tools[] = {{"systemctl ps top pgrep jps ss netstat lsof", EVIDENCE_PROCESS},
                           {"free top vmstat", EVIDENCE_MEMORY},
                           {"df", EVIDENCE_DISK},
                           {"du", EVIDENCE_USAGE},
                           {"dmesg", EVIDENCE_KERNEL}};

static bool evidence_has_argument(const struct command *command, const char *list)
{
    for (unsigned i = EVIDENCE_FIRST_ARGUMENT; i < command->count; i++)
        if (word_listed(command_word(command, i), list))
            return true;
    return false;
}

/* Returns the machine that a host name, an address or a URL names, or 0. */
static uint32_t evidence_resolve_host(const struct world *world, uint32_t from, const char *word)
{
    char host[NAME_BYTES];
    evidence_append_probed_host(&TEXT_CLEARED(host), word);
    if (word_listed(host, "localhost 127.0.0.1"))
        return from;

    const uint32_t named = component_find(world, host);
    if (named)
        return component_at(world, named)->machine;

    for (uint32_t id = 0; (id = component_next(world, id, KIND_MACHINE)) != 0;) {
        char address[NAME_BYTES];
        text_add_ip(&TEXT_CLEARED(address), tcp_address(world, id));
        if (strcmp(address, host) == 0)
            return id;
    }
    return 0;
}

static void evidence_record_probe(struct evidence *evidence, struct world *world, uint32_t machine,
                                  const struct command *command, enum evidence_kind kind)
{
    for (unsigned i = EVIDENCE_FIRST_ARGUMENT; i < command->count; i++) {
        const uint32_t target = evidence_resolve_host(world, machine, command_word(command, i));
        if (target)
            evidence_add_for_host(evidence, world, target, kind);
    }
}

static void evidence_record_files(struct evidence *evidence, struct world *world, uint32_t machine,
                                  const struct command *command)
{
    const char *directory = "/root";
    for (unsigned i = EVIDENCE_FIRST_ARGUMENT; i < command->count; i++)
        if (strncmp(command_word(command, i), "--cwd=", strlen("--cwd=")) == 0)
            directory = command_word(command, i) + strlen("--cwd=");

    for (unsigned i = EVIDENCE_FIRST_ARGUMENT; i < command->count; i++) {
        const struct tree_entry file =
            file_tree_find((struct file_tree){world, machine}, directory, command_word(command, i));
        if (file.source == TREE_LOG || file.source == TREE_ACCESS_LOG)
            evidence_add(evidence, world, file.id, EVIDENCE_LOG);
        else if (file.source != TREE_NONE && file.source != TREE_DEBIAN &&
                 !tree_entry_is_directory(&file))
            evidence_add_for_host(evidence, world, machine, EVIDENCE_CONFIG);

        /* nginx logs the status of each response. */
        if (file.source == TREE_ACCESS_LOG)
            evidence_add(evidence, world, file.id, EVIDENCE_RESPONSE);
    }
}

static void evidence_record_host_tool(struct evidence *evidence, struct world *world,
                                      uint32_t machine, const struct command *command)
{
    const char *tool = command_word(command, 2);
    for (size_t i = 0; i < sizeof evidence_host_tools / sizeof *evidence_host_tools; i++)
        if (word_listed(tool, evidence_host_tools[i].tools))
            evidence_add_for_host(evidence, world, machine, evidence_host_tools[i].kind);

    if (strcmp(tool, "curl") == 0)
        evidence_record_probe(evidence, world, machine, command, EVIDENCE_RESPONSE);
    else if (word_listed(tool, "nc telnet"))
        evidence_record_probe(evidence, world, machine, command, EVIDENCE_PORT);
    else if (word_listed(tool, "cat tail grep"))
        evidence_record_files(evidence, world, machine, command);
    else if (strcmp(tool, "journalctl") == 0 && evidence_has_argument(command, "-k --dmesg"))
        evidence_add_for_host(evidence, world, machine, EVIDENCE_KERNEL);
    else if (strcmp(tool, "journalctl") == 0)
        evidence_add_for_host(evidence, world, machine, EVIDENCE_LOG);
}

void evidence_record(struct evidence *evidence, struct world *world, const struct command *command)
{
    const uint32_t id = component_find(world, command_word(command, 1));
    if (!id || strcmp(command_word(command, 0), "tell") != 0)
        return;

    if (component_at(world, id)->kind == KIND_MACHINE)
        evidence_record_host_tool(evidence, world, id, command);
    else if (component_at(world, id)->kind == KIND_SERVER)
        evidence_add(evidence, world, id, EVIDENCE_THREADS);
    else
        evidence_add(evidence, world, id, EVIDENCE_QUERY);
}
