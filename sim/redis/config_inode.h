/* What the file system knows about redis.conf or sentinel.conf, apart from its text. */
#ifndef SIM_REDIS_CONFIG_INODE_H
#define SIM_REDIS_CONFIG_INODE_H

#include "sim/machine/machine.h"

/* Zeros describe the file that the package installs. */
struct config_inode {
    struct file_attributes attributes;
    uint64_t is_missing;
};

struct file_attributes config_inode_attributes(const struct config_inode *inode);
/* Returns why the user redis cannot open the file with this enum file_access, or NULL. */
const char *config_inode_error(const struct config_inode *inode, unsigned access);
/* Returns false, and logs why, if a starting process cannot read the file. */
bool config_inode_check(struct world *world, uint32_t id, const struct config_inode *inode,
                        const char *path);

#endif
