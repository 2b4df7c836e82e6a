/* See config_inode.h. */
#include "sim/redis/config_inode.h"

#include "sim/machine/text_file.h"
#include "sim/redis/server_log.h"

struct file_attributes config_inode_attributes(const struct config_inode *inode)
{
    if (inode->attributes.format == DATA_TEXT)
        return inode->attributes;
    return (struct file_attributes){DATA_TEXT, 0, 0640, FILE_USER_REDIS, FILE_USER_REDIS};
}

const char *config_inode_error(const struct config_inode *inode, unsigned access)
{
    if (inode->is_missing)
        return "No such file or directory";
    if (!file_attributes_permit(config_inode_attributes(inode), FILE_USER_REDIS, access))
        return "Permission denied";
    return NULL;
}

bool config_inode_check(struct world *world, uint32_t id, const struct config_inode *inode,
                        const char *path)
{
    const char *error = config_inode_error(inode, FILE_READ);
    if (error != NULL)
        redis_log_warning(world, id, "Fatal error, can't open config file '%s': %s", path, error);
    return error == NULL;
}
