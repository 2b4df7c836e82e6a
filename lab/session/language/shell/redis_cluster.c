/* Runs `redis-cli --cluster` as a host tool, and asks and waits where the real program does. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "sim/redis/cluster_view.h"
#include "sim/shell_tools/cluster_cli.h"

/* The real redis-cli waits indefinitely, but starts to warn after this time. */
#define JOIN_TIMEOUT_NS (20 * SECOND_NS)

static void resume_cluster_tool(struct job *job)
{
    if (!command_append(&job->words, "--resume", false)) {
        job_reject(job, "The line is too long", "명령이 너무 깁니다", NULL, NULL);
        return;
    }
    run_probe(job);
    if (job->shell->action == SHELL_EXECUTE)
        job->shell->output[0] = '\0'; /* The first part has already named the host. */
}

static void create_if_confirmed(struct job *job)
{
    if (job->input != NULL && strncmp(job->input, "yes", 3) == 0)
        resume_cluster_tool(job);
    else
        job_print(job, "", NULL, NULL);
}

static bool have_nodes_joined(const struct world *world, uint32_t)
{
    return !cluster_is_gossiping(world);
}

static void wait_for_cluster_join(struct job *job)
{
    job_wait(job, have_nodes_joined, 0, JOIN_TIMEOUT_NS, resume_cluster_tool);
    job_print(job, "", NULL, NULL);
}

static bool reject_cluster_subcommand(struct job *job, const char *subcommand)
{
    static const char *const alternatives[][2] = {
        {"fix import", "check HOST:6379"},
        {"backup", "call HOST:6379 BGSAVE"},
        {"set-timeout", "call HOST:6379 CONFIG SET cluster-node-timeout MS"}};
    if (word_listed(subcommand, "reshard rebalance")) {
        job_reject(
            job, "Resharding is not simulated, so slots stay in their shard. To add a replica: {0}",
            "리샤딩은 시뮬레이션하지 않아 슬롯을 옮길 수 없습니다. 레플리카를 추가하는 명령: {0}",
            "redis-cli --cluster add-node NEW:6379 HOST:6379 --cluster-slave", NULL);
        return true;
    }
    for (size_t i = 0; i < sizeof alternatives / sizeof *alternatives; i++)
        if (word_listed(subcommand, alternatives[i][0])) {
            job_reject(job,
                       "`--cluster {0}` is not simulated. The nearest command is `redis-cli "
                       "--cluster {1}`",
                       "`--cluster {0}` 명령은 지원하지 않습니다. 가장 가까운 명령: `redis-cli "
                       "--cluster {1}`",
                       subcommand, alternatives[i][1]);
            return true;
        }
    return false;
}

void run_redis_cluster(struct job *job)
{
    struct cluster_cli_options options;
    if (!cluster_cli_parse(&job->words, &options)) {
        run_redis_cli(job);
        return;
    }
    if (reject_cluster_subcommand(job, options.subcommand))
        return;
    if (strcmp(options.subcommand, "create") == 0 && !options.yes)
        job_ask(job,
                "Can I set the above configuration? (type 'yes' to accept): ", create_if_confirmed);
    else if (strcmp(options.subcommand, "add-node") == 0 && options.as_replica)
        job_wait(job, NULL, 0, SECOND_NS, wait_for_cluster_join);
    run_probe(job);
}
