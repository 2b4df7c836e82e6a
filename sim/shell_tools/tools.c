/* Dispatches a command to the shell tool that its first word names. */
#include "sim/shell_tools/tools.h"

#include "sim/shell_tools/cluster_cli.h"
#include "sim/shell_tools/internal.h"

static const struct {
    const char *name, *arguments;
    bool (*run)(const struct shell_run *run);
} tools[] = {
#define TOOL(name, function, arguments, ...) {name, arguments, shell_##function},
#include "sim/machine/tools.def"
#undef TOOL
};

static bool has_argument(const struct command *args, const char *word)
{
    for (unsigned i = 1; i < args->count; i++)
        if (str_equals(command_word(args, i), word))
            return true;
    return false;
}

/* Takes the shell's working directory and user off the end of the arguments. */
static void take_environment(struct shell_run *run, struct command *args)
{
    for (uint8_t user; args->count > 1; args->count--) {
        const char *word = command_word(args, args->count - 1u);
        if (strncmp(word, "--cwd=/", 7) == 0)
            run->directory = word + 6;
        else if (strncmp(word, "--as=", 5) == 0 && shell_parse_user(word + 5, false, &user))
            run->user = (enum file_user)user;
        else
            return;
    }
}

bool tools_tell(struct world *world, uint32_t machine, const struct command *args,
                struct text *output, struct error *error)
{
    struct command words = *args;
    struct shell_run run = {world, machine, &words, output, error, "/root", FILE_USER_ROOT};
    const char *name = command_word(args, 0);
    struct cluster_cli_options options;
    if (cluster_cli_parse(args, &options))
        return cluster_cli_run(&run, &options);
    const bool is_download = str_equals(name, "redis-cli") && has_argument(args, "--rdb");
    if (is_download ||
        key_listed(
            name, "ls du cat tail grep cp scp mv rm ln unlink mkdir touch chown chmod install diff "
                  "md5sum sha1sum sha256sum redis-check-rdb redis-check-aof"))
        take_environment(&run, &words);
    for (size_t i = 0; i < sizeof tools / sizeof *tools; i++) {
        if (!str_equals(name, tools[i].name))
            continue;
        error->id = ERROR_NONE;
        if (is_download ? shell_redis_rdb(&run) : tools[i].run(&run))
            return true;
        if (error->id != ERROR_NONE)
            return false;
        return error_set(error, ERROR_TOOL_WORDS, 0, name, tools[i].arguments);
    }
    return error_set(error, ERROR_UNKNOWN_TOOL, 0, name);
}
