/* What a client keeps of its visitors (users.h). */
#ifndef SIM_CLIENT_USERS_STATE_H
#define SIM_CLIENT_USERS_STATE_H

#include "sim/engine/row_list.h"
#include "sim/engine/world.h"

/* What a visitor keeps from connection to connection. */
struct browser {
    uint32_t cookie; /* of a balancer */
    uint32_t login;  /* of the session cookie; 0 none */
};

struct people {
    struct vector persons; /* struct person: those that have asked so far */
    struct row_list resting, stirred;
    uint32_t count;   /* that its requests are of; 0: of nobody in particular */
    uint32_t turn;    /* when none rests */
    uint32_t opening; /* whose connection is being opened */
    uint32_t block;   /* of its addresses, from 1; 0: it has none yet */
};

#endif
