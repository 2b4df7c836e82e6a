/* The state that a client keeps for its simulated users (users.h). */
#ifndef SIM_CLIENT_USERS_STATE_H
#define SIM_CLIENT_USERS_STATE_H

#include "sim/engine/random.h"
#include "sim/engine/row_list.h"
#include "sim/engine/world.h"

/* The cookies that a user keeps across connections. */
struct browser {
    uint32_t cookie; /* the load balancer's cookie */
    uint32_t login;  /* the session cookie's login, or 0 */
};

struct people {
    struct vector persons; /* struct client_user, for the users who have sent a request so far */
    struct vector idle;    /* uint32_t, the users without a request in progress, in no order */
    struct stream order;   /* draws the sender of each request */
    struct row_list stirred;
    uint32_t count;         /* number of users, or 0 if requests are not assigned to users */
    uint32_t opening;       /* the user whose connection is being opened */
    uint32_t address_block; /* its address block, from 1, or 0 if none is assigned yet */
};

#endif
