/*
 * Records what the execution orders of a search have exercised, to tell a safe race from an
 * untested one.
 */
#ifndef LAB_COURSE_EXPERIMENT_RACES_COVERAGE_H
#define LAB_COURSE_EXPERIMENT_RACES_COVERAGE_H

#include "lab/course/experiment/races/verdict.h"
#include "sim/route/definition.h"

/* A zeroed struct is empty. */
struct race_coverage {
    struct race_scope scope;
    struct request_coverage {
        /* The request's own route and those that it reaches, by their `slot`. */
        struct route_coverage {
            char name[NAME_BYTES]; /* It is empty until the route has run. */
            /* These have a bit for each line. */
            uint32_t lines, started_lines, writes, effective_writes;
            uint32_t conditional_writes; /* The writes that may rightly match no row. */
        } routes[ROUTES_MAX];
        bool has_started, has_ended_as_intended;
        struct race_gap failure;
    } requests[RACE_SIDES];
    bool has_success, has_conflict, has_effective_conflict, has_per_request_terms,
        has_two_processes;
    struct race_gap local_lock;
};

void coverage_record_event(struct race_coverage *coverage, const struct race_run *run,
                           const struct request_event *event);
/* The order must have its outcome. */
void coverage_record_order(struct race_coverage *coverage, const struct race_run *run);
/* Completes `scope` with the gaps that show only after the last order. */
void coverage_finish(struct race_coverage *coverage, const struct race *race, bool is_complete);

#endif
