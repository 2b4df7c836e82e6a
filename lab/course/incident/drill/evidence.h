/* Records what a learner's commands have shown about each program of an incident. */
#ifndef LAB_COURSE_INCIDENT_DRILL_EVIDENCE_H
#define LAB_COURSE_INCIDENT_DRILL_EVIDENCE_H

#include "lab/base/words/words.h"
#include "lab/course/incident/picture.h"
#include "sim/sim.h"

#define EVIDENCE_PROGRAMS_MAX 16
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

/* The state that a command could see when it ran. */
struct evidence_finding {
    enum incident_tone tone;
    enum evidence_kind kind;
    const struct words *format; /* It may have a %u for `percent`. */
    unsigned percent;
};

struct evidence {
    struct evidence_program {
        uint32_t id;
        unsigned seen_kinds; /* One bit for each enum evidence_kind. */
        struct evidence_finding finding;
    } programs[EVIDENCE_PROGRAMS_MAX];
};

/* Call this after the lab command has run. A command that inspects nothing is ignored. */
void evidence_record(struct evidence *evidence, struct world *world, const struct command *command);
/* A change outdates the findings on its host, or on every host if `machine` is 0. */
void evidence_forget_findings(struct evidence *evidence, const struct world *world,
                              uint32_t machine);
bool evidence_has_seen(const struct evidence *evidence, uint32_t id, enum evidence_kind kind);
/* Appends a few words such as "has errors" or "not checked", and returns their tone. */
enum incident_tone evidence_append_finding(struct text *to, const struct evidence *evidence,
                                           uint32_t id, enum language language);

#endif
