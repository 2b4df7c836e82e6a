/* Lets a program continue after a lab command, after a wait, or after the user's answer. */
#include "lab/session/language/shell/internal.h"

#include <stdio.h>
#include <string.h>

void job_then(struct job *job, job_step *next)
{
    struct shell_step *step = &job->shell->step;
    *step = (struct shell_step){.run = next, .words = job->words, .machine = job->machine};
    step->has_input = job->input != NULL;
    if (job->input)
        snprintf(step->input, sizeof step->input, "%.*s", (int)strcspn(job->input, "\n"),
                 job->input);
}

void job_wait(struct job *job, shell_condition *is_done, uint32_t id, uint64_t timeout_ns,
              job_step *next)
{
    job_then(job, next);
    job->shell->step.is_done = is_done;
    job->shell->step.subject = id;
    job->shell->step.timeout_ns = timeout_ns;
}

void job_ask(struct job *job, const char *question, job_step *next)
{
    job_then(job, next);
    job->shell->step.question = job->input ? NULL : question;
}

/* A rewind or a scheduled command may remove a component while a program waits. */
static bool step_can_run(const struct shell_step *step, const struct world *world)
{
    bool has_machine = !step->machine, has_subject = !step->subject;
    for (uint32_t id = 0; (id = component_next(world, id, KIND_NONE)) != 0;) {
        has_machine |= id == step->machine && component_at(world, id)->kind == KIND_MACHINE;
        has_subject |= id == step->subject;
    }
    return has_machine && has_subject;
}

bool step_is_pending(const struct shell *shell)
{
    return shell->step.run && !shell->failed && !shell->exit_status &&
           shell->action != SHELL_REJECT;
}

void step_resume(struct job *job, const char *answer)
{
    const struct shell_step step = job->shell->step;
    struct job resumed = *job;
    shell_cancel_step(job->shell);
    resumed.words = step.words;
    resumed.machine = step.machine;
    resumed.subject = step.subject;
    if (step.question)
        resumed.input = answer;
    else if (step.has_input)
        resumed.input = step.input;
    if (step_can_run(&step, job->world)) {
        step.run(&resumed);
        return;
    }
    job_print(job, "Terminated", NULL, NULL);
    shell_cancel_epilogue(job->shell);
}

bool shell_is_blocked(struct shell *shell, const struct world *world)
{
    struct shell_step *step = &shell->step;
    if (!step->timeout_ns || shell->failed || shell->action == SHELL_REJECT)
        return false;
    if (!step->deadline_ns)
        step->deadline_ns = world->now_ns + step->timeout_ns;

    const uint64_t began_ns = step->deadline_ns - step->timeout_ns;
    if (shell->kill_at_ns && world->now_ns >= shell->kill_at_ns) {
        shell_cancel_step(shell);
        shell->failed = true;
    } else if (world->now_ns >= step->deadline_ns || !step_can_run(step, world) ||
               (step->is_done && step->is_done(world, step->subject))) {
        step->timeout_ns = 0;
    }

    if (!step->timeout_ns && world->now_ns > began_ns)
        shell->timer.elapsed_ns += world->now_ns - began_ns;
    return step->timeout_ns != 0;
}

bool shell_is_asking(const struct shell *shell)
{
    if (step_is_pending(shell))
        return shell->step.question != NULL;
    return shell_is_editing(shell);
}

const char *shell_prompt(const struct shell *shell)
{
    if (shell->reader.is_incomplete)
        return "> ";
    if (shell_is_editing(shell))
        return SHELL_EDITOR_PROMPT;
    if (shell_is_asking(shell))
        return shell->step.question;
    if (shell->mysql.server[0])
        return shell->mysql.statement[0] ? "    -> " : "mysql> ";
    return shell->redis.prompt;
}

void shell_cancel_step(struct shell *shell)
{
    shell->step = (struct shell_step){0};
}

void shell_discard_input(struct shell *shell)
{
    memset(&shell->reader, 0, sizeof shell->reader);
}

void shell_interrupt(struct shell *shell)
{
    shell->remote_machine = 0;
    shell->editor.is_open = false;
    shell_cancel_step(shell);
    shell_cancel_epilogue(shell);
    shell->redis = (struct redis_connection){0};
    shell->mysql = (struct mysql_connection){0};
    shell->rest[0] = 0;
}
