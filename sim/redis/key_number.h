/*
 * How keys are numbered, the same in all stores: the family is in the highest bits.
 */
#ifndef SIM_LEDGER_KEY_NUMBER_H
#define SIM_LEDGER_KEY_NUMBER_H

#define KEY_FAMILY_SHIFT 30u
#define KEY_NUMBER_MASK  ((1u << KEY_FAMILY_SHIFT) - 1)
#define KEY_NUMBERED_MAX (1u << 26) /* k:N and key:N beyond it count as other names */

enum key_family { FAMILY_K, FAMILY_KEY, FAMILY_NAMED, FAMILY_COUNT };

#endif
