/* Implements `docker ps`, which lists the services that `docker stop` accepts. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "sim/shell_tools/programs.h"

/* Follows HumanDuration of docker/go-units, up to hours. */
static void docker_append_age(struct text *text, uint64_t age_ns)
{
    const uint64_t seconds = age_ns / SECOND_NS, hours = (seconds + 1800) / 3600;
    if (seconds == 0)
        text_add(text, "Less than a second");
    else if (seconds == 1)
        text_add(text, "1 second");
    else if (seconds < 60)
        text_printf(text, "%" PRIu64 " seconds", seconds);
    else if (seconds < 120)
        text_add(text, "About a minute");
    else if (seconds < 3600)
        text_printf(text, "%" PRIu64 " minutes", seconds / 60);
    else if (hours == 1)
        text_add(text, "About an hour");
    else
        text_printf(text, "%" PRIu64 " hours", hours);
}

static void docker_append_status(struct text *text, const struct world *world, uint32_t id)
{
    const struct component *service = component_at(world, id);
    if (service->life == 0) {
        text_add(text, "Created");
        return;
    }
    if (service->up) {
        text_add(text, "Up ");
        docker_append_age(text, world->now_ns - service->restart.started_ns);
        return;
    }

    /* A process that did not exit by itself got SIGKILL, which is reported as 128 + 9. */
    const unsigned status = service->restart.exited != 0 ? shell_exited(world, id) - 1u : 137;
    text_printf(text, "%s (%u) ", restart_is_waiting(world, id) ? "Restarting" : "Exited", status);
    docker_append_age(text, world->now_ns - service->stopped_ns);
    text_add(text, " ago");
}

enum {
    DOCKER_ID,
    DOCKER_IMAGE,
    DOCKER_COMMAND,
    DOCKER_CREATED,
    DOCKER_STATUS,
    DOCKER_PORTS,
    DOCKER_NAME,
    DOCKER_COLUMNS
};
struct docker_row {
    char cells[DOCKER_COLUMNS][NAME_BYTES];
};

static void docker_append_id(struct text *text, const struct job *job, uint32_t id)
{
    struct stream random = stream_of(0, job_name(job, id), "container");
    text_add_hex(text, stream_below(&random, UINT64_C(1) << 48), 12);
}

const char *docker_resolve_id(const struct job *job, const char *word)
{
    if (strlen(word) < 3 || component_find(job->world, word) != 0)
        return word;

    for (uint32_t id = 0; (id = component_next(job->world, id, KIND_NONE)) != 0;) {
        char digits[16];
        docker_append_id(&TEXT(digits), job, id);
        if (strncmp(digits, word, strlen(word)) == 0)
            return job_name(job, id);
    }
    return word;
}

/* Advances *id to the next listed service, and describes it. */
static bool docker_next_row(const struct job *job, bool lists_all, uint32_t *id,
                            struct docker_row *row)
{
    const struct world *world = job->world;
    while ((*id = component_next(world, *id, KIND_NONE)) != 0) {
        const struct component *service = component_at(world, *id);
        if (!component_kind(world, *id)->process || *id == service->machine ||
            (job->machine != 0 && service->machine != job->machine))
            continue;
        if (!lists_all && !service->up && !restart_is_waiting(world, *id))
            continue;

        *row = (struct docker_row){0};
        struct text created = TEXT(row->cells[DOCKER_CREATED]);
        docker_append_id(&TEXT(row->cells[DOCKER_ID]), job, *id);
        text_add(&TEXT(row->cells[DOCKER_IMAGE]), service->name);
        text_printf(&TEXT(row->cells[DOCKER_COMMAND]), "\"%s\"", shell_program_name(world, *id));
        docker_append_age(&created, world->now_ns - service->began_ns);
        text_add(&created, " ago");
        docker_append_status(&TEXT(row->cells[DOCKER_STATUS]), world, *id);
        if (service->up && component_port(world, *id) != 0)
            text_printf(&TEXT(row->cells[DOCKER_PORTS]), "%u/tcp", component_port(world, *id));
        text_add(&TEXT(row->cells[DOCKER_NAME]), service->name);
        return true;
    }
    return false;
}

static void docker_append_table(struct text *text, const struct job *job, bool lists_all)
{
    const struct docker_row header = {
        {"CONTAINER ID", "IMAGE", "COMMAND", "CREATED", "STATUS", "PORTS", "NAMES"}};
    size_t widths[DOCKER_NAME] = {10, 10, 10, 10, 10, 10};
    struct docker_row row = header;
    uint32_t id = 0;
    do {
        for (unsigned i = 0; i < DOCKER_NAME; i++)
            if (strlen(row.cells[i]) + 3 > widths[i])
                widths[i] = strlen(row.cells[i]) + 3;
    } while (docker_next_row(job, lists_all, &id, &row));

    row = header;
    do {
        for (unsigned i = 0; i < DOCKER_NAME; i++) {
            text_add(text, row.cells[i]);
            text_add_repeated(text, ' ', widths[i] - strlen(row.cells[i]));
        }
        text_printf(text, "%s\n", row.cells[DOCKER_NAME]);
    } while (docker_next_row(job, lists_all, &id, &row));
}

void run_docker_ps(struct job *job)
{
    bool lists_all = false, is_quiet = false;
    for (unsigned i = 1; i < job->words.count; i++) {
        const char *word = job_word(job, i);
        lists_all |= word_listed(word, "-a --all -aq -qa");
        is_quiet |= word_listed(word, "-q --quiet -aq -qa");
        if (word[0] == '-' && !word_listed(word, "-a --all -q --quiet -aq -qa")) {
            job_suggest(job, word, "docker ps [-a] [-q]");
            return;
        }
    }

    char output[8192];
    struct text text = TEXT_CLEARED(output);
    struct docker_row row;
    if (is_quiet) {
        for (uint32_t id = 0; docker_next_row(job, lists_all, &id, &row);)
            text_printf(&text, "%s\n", row.cells[DOCKER_ID]);
    } else {
        docker_append_table(&text, job, lists_all);
    }
    shell_filter(job->shell, &text);
    job_print(job, "{0}", output, NULL);
    job->shell->failed = false;
}
