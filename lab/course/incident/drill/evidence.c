/* See evidence.h. */
#include "lab/course/incident/drill/evidence.h"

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

enum evidence_label {
    LABEL_NOT_CHECKED,
    LABEL_RUNNING,
    LABEL_NOT_LISTENING,
    LABEL_RESTARTING,
    LABEL_STOPPED,
    LABEL_RESPONDS,
    LABEL_REFUSES,
    LABEL_NO_ERRORS,
    LABEL_HAS_WARNINGS,
    LABEL_HAS_ERRORS,
    LABEL_DISK,
    LABEL_WAS_KILLED
};

static const struct {
    enum incident_tone tone;
    struct words format;
} evidence_labels[] = {
    [LABEL_NOT_CHECKED] = {INCIDENT_TONE_UNKNOWN, {{"not checked", "확인 전"}}},
    [LABEL_RUNNING] = {INCIDENT_TONE_NORMAL, {{"running", "실행 중"}}},
    [LABEL_NOT_LISTENING] = {INCIDENT_TONE_WARNING, {{"not ready", "준비 안 됨"}}},
    [LABEL_RESTARTING] = {INCIDENT_TONE_BAD, {{"restarting", "재시작 대기"}}},
    [LABEL_STOPPED] = {INCIDENT_TONE_BAD, {{"stopped", "중지됨"}}},
    [LABEL_RESPONDS] = {INCIDENT_TONE_NORMAL, {{"responds", "응답함"}}},
    [LABEL_REFUSES] = {INCIDENT_TONE_BAD, {{"port closed", "포트 닫힘"}}},
    [LABEL_NO_ERRORS] = {INCIDENT_TONE_NORMAL, {{"no new errors", "새 에러 없음"}}},
    [LABEL_HAS_WARNINGS] = {INCIDENT_TONE_WARNING, {{"has warnings", "경고 로그"}}},
    [LABEL_HAS_ERRORS] = {INCIDENT_TONE_WARNING, {{"has errors", "에러 로그"}}},
    [LABEL_DISK] = {INCIDENT_TONE_NORMAL, {{"disk %u%% used", "디스크 %u%%"}}},
    [LABEL_WAS_KILLED] = {INCIDENT_TONE_BAD, {{"OOM kill", "OOM 강제 종료"}}}};

static struct evidence_finding evidence_make_finding(enum evidence_label label)
{
    return (struct evidence_finding){.tone = evidence_labels[label].tone,
                                     .format = &evidence_labels[label].format};
}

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

static struct evidence_finding evidence_judge_disk(struct world *world, uint32_t machine)
{
    struct evidence_finding finding = evidence_make_finding(LABEL_DISK);
    const uint64_t used = evidence_read_host_metric(world, machine, "disk_used");
    const uint64_t size = parameter_get(world, machine, MACHINE_DISK_SIZE);

    /* df rounds up too. */
    finding.percent = (unsigned)((100 * used + size - 1) / size);
    if (finding.percent >= EVIDENCE_HIGH_PERCENT)
        finding.tone = INCIDENT_TONE_WARNING;
    return finding;
}

/* Returns a finding without a tone if this kind of command does not judge the program. */
static struct evidence_finding evidence_judge(struct world *world, uint32_t id,
                                              enum evidence_kind kind)
{
    const uint32_t machine = component_at(world, id)->machine;
    switch (kind) {
    case EVIDENCE_RESPONSE:
    case EVIDENCE_PORT:
    case EVIDENCE_QUERY:
        if (evidence_is_listening(world, id))
            return evidence_make_finding(LABEL_RESPONDS);
        return evidence_make_finding(LABEL_REFUSES);
    case EVIDENCE_PROCESS:
    case EVIDENCE_THREADS:
        return evidence_make_finding(evidence_judge_process(world, id));
    case EVIDENCE_LOG:
        return evidence_make_finding(evidence_judge_log(world, id));
    case EVIDENCE_DISK:
        return evidence_judge_disk(world, machine);
    case EVIDENCE_KERNEL:
        if (evidence_read_host_metric(world, machine, "oom_kills"))
            return evidence_make_finding(LABEL_WAS_KILLED);
        break;
    case EVIDENCE_CONFIG:
    case EVIDENCE_MEMORY:
    case EVIDENCE_USAGE:
        break;
    }
    return evidence_make_finding(LABEL_NOT_CHECKED);
}

/* --- The record ------------------------------------------------------------------------------- */

/* Returns the program's entry or the first free one, or else EVIDENCE_PROGRAMS_MAX. */
static size_t evidence_find_index(const struct evidence *evidence, uint32_t id)
{
    size_t index = 0;
    while (index < EVIDENCE_PROGRAMS_MAX && evidence->programs[index].id &&
           evidence->programs[index].id != id)
        index++;
    return index;
}

static void evidence_add(struct evidence *evidence, struct world *world, uint32_t id,
                         enum evidence_kind kind)
{
    const size_t index = evidence_find_index(evidence, id);
    if (index == EVIDENCE_PROGRAMS_MAX)
        return;

    struct evidence_program *program = &evidence->programs[index];
    program->id = id;
    program->seen_kinds |= 1u << kind;

    /* A healthy disk must not hide the errors that the log has shown. */
    struct evidence_finding finding = evidence_judge(world, id, kind);
    finding.kind = kind;
    if (finding.tone && (finding.tone >= program->finding.tone || kind == program->finding.kind))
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

void evidence_forget_findings(struct evidence *evidence, const struct world *world,
                              uint32_t machine)
{
    for (size_t i = 0; i < EVIDENCE_PROGRAMS_MAX && evidence->programs[i].id; i++)
        if (!machine || component_at(world, evidence->programs[i].id)->machine == machine)
            evidence->programs[i].finding = (struct evidence_finding){0};
}

bool evidence_has_seen(const struct evidence *evidence, uint32_t id, enum evidence_kind kind)
{
    const size_t index = evidence_find_index(evidence, id);
    return index < EVIDENCE_PROGRAMS_MAX && (evidence->programs[index].seen_kinds >> kind & 1);
}

enum incident_tone evidence_append_finding(struct text *to, const struct evidence *evidence,
                                           uint32_t id, enum language language)
{
    const size_t index = evidence_find_index(evidence, id);
    struct evidence_finding finding = evidence_make_finding(LABEL_NOT_CHECKED);
    if (index < EVIDENCE_PROGRAMS_MAX && evidence->programs[index].finding.tone)
        finding = evidence->programs[index].finding;

    text_printf(to, finding.format->in[language], finding.percent);
    return finding.tone;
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
    const char *scheme_end = strstr(word, "://");
    if (scheme_end)
        word = scheme_end + strlen("://");
    text_add_bytes(&TEXT_CLEARED(host), word, strcspn(word, ":/"));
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
