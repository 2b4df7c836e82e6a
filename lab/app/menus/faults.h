/* Maps the fault keys to commands that act on the selected component. */
#ifndef LAB_APP_FAULTS_H
#define LAB_APP_FAULTS_H

#include "lab/app/model/actions.h"

/* The keys in the order of the fault bar: p, x, t, z, n, f and r. */
enum fault_key {
    FAULT_KEY_POWER,
    FAULT_KEY_KILL,
    FAULT_KEY_TERMINATE,
    FAULT_KEY_FREEZE,
    FAULT_KEY_PARTITION,
    FAULT_KEY_MORE,
    FAULT_KEY_RECOVER,
    FAULT_KEYS
};

const struct action *fault_key_get_action(enum fault_key key);
bool fault_key_applies(const struct model *model, enum fault_key key);
/* Runs the key's command through model_command, or explains why the key does not apply. */
void fault_key_press(struct model *model, int key);

/* The keys p, x, t, z, n, f and r, which act on the selected component. live_fault_bar draws
 * them. */
extern const struct action fault_keys[];
/* Binds Enter while `r` applies. It goes before the screen's own binding for Enter. */
extern const struct action recover_keys[];

bool diagram_has_selection(const struct model *model);

#endif
