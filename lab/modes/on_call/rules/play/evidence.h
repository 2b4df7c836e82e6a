/*
 * Records what a learner's commands have shown about each program of an incident.
 *
 * A finding is what a command could see when it ran, so it may be out of date. inspections.c reads
 * the commands of the advanced incidents, and drill/findings.c those of a drill's shell.
 */
#ifndef LAB_MODES_ON_CALL_RULES_PLAY_EVIDENCE_H
#define LAB_MODES_ON_CALL_RULES_PLAY_EVIDENCE_H

#include "lab/base/words/words.h"
#include "lab/modes/on_call/rules/picture.h"
#include "sim/sim.h"

#define EVIDENCE_PROGRAMS_MAX 64 /* Further programs are not recorded. */
/* A condition names a kind as in `seen.log:chat`. The order is that of the enum. */
#define EVIDENCE_KIND_NAMES                                                                        \
    "response|log|process|threads|port|query|config|memory|disk|usage|kernel"

enum evidence_kind {
    EVIDENCE_RESPONSE,
    EVIDENCE_LOG,
    EVIDENCE_PROCESS,
    EVIDENCE_THREADS,
    EVIDENCE_PORT,
    EVIDENCE_QUERY,
    EVIDENCE_CONFIG,
    /* The remaining kinds describe the program's host. */
    EVIDENCE_MEMORY,
    EVIDENCE_DISK,
    EVIDENCE_USAGE,
    EVIDENCE_KERNEL
};

enum evidence_label {
    LABEL_NOT_CHECKED,
    LABEL_HOST_UP, /* A command has looked at its host or its log, but not at the process. */
    LABEL_HOST_DOWN,
    LABEL_RUNNING,
    LABEL_STARTED, /* The learner has started it, and has not looked since. */
    LABEL_NOT_LISTENING,
    LABEL_RESTARTING,
    LABEL_STOPPED,
    LABEL_RESPONDS,
    LABEL_REFUSES,
    LABEL_NO_REPLY,
    LABEL_NO_ERRORS,
    LABEL_HAS_WARNINGS,
    LABEL_HAS_ERRORS,
    LABEL_DISK,
    LABEL_DISK_HIGH,
    LABEL_WAS_KILLED
};

struct evidence_finding {
    enum evidence_label label;
    enum evidence_kind kind; /* Of the drill's command that has found it. */
    unsigned percent;        /* For the labels of a disk. */
};

enum inspection_role {
    INSPECTION_AS_DESIGNED,
    INSPECTION_ROLE_UNKNOWN, /* The learner has requested a failover. */
    INSPECTION_PRIMARY,
    INSPECTION_REPLICA
};

struct evidence {
    struct evidence_program {
        uint32_t id;         /* 0 ends the list. */
        unsigned seen_kinds; /* One bit for each enum evidence_kind. */
        struct evidence_finding finding;
        enum inspection_role role;
    } programs[EVIDENCE_PROGRAMS_MAX];
};

/* Returns an empty entry for a program about which nothing is known. */
const struct evidence_program *evidence_get(const struct evidence *evidence, uint32_t id);
/* Returns the program's entry, which is added if necessary, or NULL if the record is full. */
struct evidence_program *evidence_need(struct evidence *evidence, uint32_t id);
/* A change outdates the findings on its host, or on every host if `machine` is 0. */
void evidence_forget_findings(struct evidence *evidence, const struct world *world,
                              uint32_t machine);
bool evidence_has_seen(const struct evidence *evidence, uint32_t id, enum evidence_kind kind);

enum incident_tone evidence_get_tone(enum evidence_label label);
/* Appends a few words such as "has errors" or "not checked", and returns their tone. */
enum incident_tone evidence_append_finding(struct text *to, const struct evidence *evidence,
                                           uint32_t id, enum language language);
/* Appends the host that a probe's argument names, such as "api-1" for "http://api-1:80/health". */
void evidence_append_probed_host(struct text *to, const char *argument);

#endif
