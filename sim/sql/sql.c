/* The kinds postgres, mysql and mariadb. */
#include "sim/sql/sql.h"

static const struct operation operations[] = {{.message = SQL_SELECT},
                                              {.message = SQL_INSERT, .writes = true},
                                              {.message = SQL_UPDATE, .writes = true},
                                              {.message = SQL_BEGIN, .writes = true}};

const struct kind postgres_kind = {
    .name = "postgres", .en = "", .ko = "", .operations = operations};
const struct kind mysql_kind = {.name = "mysql", .en = "", .ko = ""};
const struct kind mariadb_kind = {.name = "mariadb", .en = "", .ko = ""};
