/* The kind pgbouncer. */
#include "sim/net/sql.h"

const struct kind bouncer_kind = {.name = "pgbouncer", .en = "", .ko = ""};
