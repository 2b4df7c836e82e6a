/* Inlining hints, which keep the code path of a request small enough for the instruction cache. */
#ifndef SIM_ENGINE_HOT_H
#define SIM_ENGINE_HOT_H

/* Keeps a function out of line, so that it does not use up registers in a hot path. */
#define COLD __attribute__((noinline))
#define HOT  static inline __attribute__((always_inline))

#endif
