/* Where the compiler puts a function: the path of one request has to fit the instruction cache. */
#ifndef SIM_ENGINE_HOT_H
#define SIM_ENGINE_HOT_H

/* Kept out of the hot paths, whose registers it would take. */
#define COLD __attribute__((noinline))
#define HOT  static inline __attribute__((always_inline))

#endif
