/* Works out what a command could see of the components that it addressed. See inspections.h. */
#include "lab/modes/on_call/rules/play/on_call_state.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "sim/net/way.h"
#include "sim/sentinel/sentinel.h"

static_assert(SERVICE_MAP_COMPONENTS <= EVIDENCE_PROGRAMS_MAX, "the whole map can be recorded");

/* Returns NULL for a component that the picture lacks. */
static struct evidence_program *inspections_get(struct oncall *oncall, uint32_t id)
{
    if (!service_map_find_bit(&oncall->map, id))
        return NULL;
    return evidence_need(&oncall->evidence, id);
}

static void inspections_set_label(struct oncall *oncall, uint32_t id, enum evidence_label label)
{
    struct evidence_program *program = inspections_get(oncall, id);
    if (program)
        program->finding.label = label;
}

static void inspections_set_role(struct oncall *oncall, uint32_t id, enum inspection_role role)
{
    struct evidence_program *program = inspections_get(oncall, id);
    if (program)
        program->role = role;
}

static uint32_t inspections_get_host(const struct oncall *oncall, uint32_t id)
{
    return component_at(oncall_world(oncall), id)->machine;
}

static void inspections_record_host_up(struct oncall *oncall, uint32_t host)
{
    for (uint32_t i = 0; i < oncall->map.component_count; i++) {
        const uint32_t id = oncall->map.components[i];
        const enum evidence_label label = evidence_get(&oncall->evidence, id)->finding.label;
        if (inspections_get_host(oncall, id) == host &&
            (label == LABEL_NOT_CHECKED || label == LABEL_HOST_DOWN))
            inspections_set_label(oncall, id, LABEL_HOST_UP);
    }
}

static void inspections_record_process(struct oncall *oncall, uint32_t id)
{
    inspections_set_label(
        oncall, id, component_at(oncall_world(oncall), id)->up ? LABEL_RUNNING : LABEL_STOPPED);
}

void inspections_record_failure(struct oncall *oncall, uint32_t id, enum reachability_status status)
{
    static const enum evidence_label labels[] = {[REACHABILITY_NO_ROUTE] = LABEL_HOST_DOWN,
                                                 [REACHABILITY_TIMED_OUT] = LABEL_NO_REPLY,
                                                 [REACHABILITY_REFUSED] = LABEL_STOPPED,
                                                 [REACHABILITY_NO_RESPONSE] = LABEL_NO_REPLY};
    const bool affects_host = status == REACHABILITY_NO_ROUTE || status == REACHABILITY_TIMED_OUT;
    for (uint32_t i = 0; status != REACHABILITY_OK && i < oncall->map.component_count; i++) {
        const uint32_t other = oncall->map.components[i];
        if (other == id || (affects_host && inspections_get_host(oncall, other) ==
                                                inspections_get_host(oncall, id)))
            inspections_set_label(oncall, other, labels[status]);
    }
}

/* --- Roles ------------------------------------------------------------------------------------ */

static void inspections_record_role(struct oncall *oncall, uint32_t id)
{
    const struct world *world = oncall_world(oncall);
    const struct kind *kind = component_kind(world, id);
    if (kind->copy_of)
        inspections_set_role(oncall, id,
                             kind->copy_of(world, id) ? INSPECTION_REPLICA : INSPECTION_PRIMARY);
}

static void inspections_record_sentinel(struct oncall *oncall, uint32_t id, const char *subcommand)
{
    const struct world *world = oncall_world(oncall);
    if (text_same_key(subcommand, "FAILOVER")) {
        for (uint32_t i = 0; i < oncall->map.component_count; i++)
            if (component_at(world, oncall->map.components[i])->kind == KIND_STORE)
                inspections_set_role(oncall, oncall->map.components[i], INSPECTION_ROLE_UNKNOWN);
    } else if (text_same_key(subcommand, "GET-MASTER-ADDR-BY-NAME") ||
               text_same_key(subcommand, "MASTER") || text_same_key(subcommand, "MASTERS")) {
        inspections_set_role(oncall, sentinel_master(world, id), INSPECTION_PRIMARY);
    }
}

/* The admin command starts at the word `first`. */
static void inspections_record_admin_command(struct oncall *oncall, uint32_t id,
                                             const struct command *command, unsigned first)
{
    const char *name = command_word(command, first), *argument = command_word(command, first + 1);
    const bool has_replication =
        !*argument || text_same_key(argument, "replication") || text_same_key(argument, "all");
    inspections_record_process(oncall, id);
    if (component_at(oncall_world(oncall), id)->kind == KIND_SENTINEL)
        inspections_record_sentinel(oncall, id, argument);
    else if (text_same_key(name, "ROLE") || text_same_key(name, "REPLICAOF") ||
             text_same_key(name, "SLAVEOF") || (text_same_key(name, "INFO") && has_replication))
        inspections_record_role(oncall, id);
}

/* --- The tools of a host ---------------------------------------------------------------------- */

/* A probe sees its target through the network, which may be cut between just these two hosts. */
static void inspections_record_probe(struct oncall *oncall, uint32_t host,
                                     const struct command *command)
{
    const struct world *world = oncall_world(oncall);
    uint32_t id = 0;
    for (unsigned i = 3; i < command->count && !id; i++) {
        char name[NAME_BYTES];
        evidence_append_probed_host(&TEXT_CLEARED(name), command_word(command, i));
        id = component_find(world, name);
    }
    if (!id || !inspections_get_host(oncall, id))
        return;

    /* Only an HTTP request to a server shows more than that the host responds. */
    const unsigned kind = component_at(world, id)->kind;
    if (strcmp(command_word(command, 2), "curl") != 0 ||
        (kind != KIND_SERVER && kind != KIND_BALANCER))
        id = inspections_get_host(oncall, id);
    enum reachability_status status = reachability_check(world, id).status;
    const uint32_t other = inspections_get_host(oncall, id);
    if (status != REACHABILITY_NO_ROUTE &&
        (way_is_cut(world, host, other) || way_is_cut(world, other, host)))
        status = REACHABILITY_TIMED_OUT;

    inspections_record_failure(oncall, id, status);
    if (status == REACHABILITY_OK) {
        inspections_record_host_up(oncall, inspections_get_host(oncall, id));
        inspections_record_process(oncall, id);
    }
}

static void inspections_record_tool(struct oncall *oncall, uint32_t host,
                                    const struct command *command)
{
    const char *tool = command_word(command, 2);
    if (word_listed(tool, "curl ping nc")) {
        inspections_record_probe(oncall, host, command);
        return;
    }

    inspections_record_host_up(oncall, host);
    if (!word_listed(tool, "top ps systemctl jstack"))
        return;

    uint32_t named = 0;
    for (unsigned i = 3; i < command->count && !named; i++)
        named = component_find(oncall_world(oncall), command_word(command, i));
    for (uint32_t i = 0; i < oncall->map.component_count; i++) {
        const uint32_t id = oncall->map.components[i];
        if (inspections_get_host(oncall, id) == host && (!named || id == named))
            inspections_record_process(oncall, id);
    }
}

void inspections_record_command(struct oncall *oncall, const struct command *command)
{
    const char *verb = command_word(command, 0);
    const uint32_t id = rules_find_target(oncall_world(oncall), command);
    if (id && component_at(oncall_world(oncall), id)->kind == KIND_MACHINE) {
        if (strcmp(verb, "tell") == 0)
            inspections_record_tool(oncall, id, command);
        else if (strcmp(verb, "show") == 0)
            inspections_record_host_up(oncall, id);
        return;
    }
    if (!service_map_find_bit(&oncall->map, id))
        return;

    if (strcmp(verb, "tell") == 0) {
        inspections_record_admin_command(oncall, id, command, 2);
    } else if (strcmp(verb, "show") == 0) {
        inspections_record_process(oncall, id);
    } else if (strcmp(verb, "promote") == 0) {
        inspections_set_label(oncall, id, LABEL_RUNNING);
        inspections_set_role(oncall, id, INSPECTION_PRIMARY);
    } else if (word_listed(verb, "start restart")) {
        inspections_set_label(oncall, id, LABEL_STARTED);
    } else if (word_listed(verb, "stop kill")) {
        inspections_set_label(oncall, id, LABEL_STOPPED);
    }
}
