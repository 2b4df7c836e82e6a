/* Chooses advice that fits the programs of the job's host. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "sim/balancer/balancer.h"
#include "sim/server/app/app.h"
#include "sim/shell_tools/programs.h"

/* The user's workstation stands for every host. */
static uint32_t advice_next_process(const struct job *job, uint32_t id)
{
    while ((id = component_next(job->world, id, KIND_NONE)) != 0) {
        const struct component *process = component_at(job->world, id);
        if (component_kind(job->world, id)->process && process->kind != KIND_MACHINE &&
            (!job->machine || process->machine == job->machine))
            break;
    }
    return id;
}

uint32_t job_find_kind(const struct job *job, const char *kinds)
{
    uint32_t id = 0;
    while ((id = advice_next_process(job, id)) != 0 &&
           !word_listed(component_kind(job->world, id)->name, kinds))
        continue;
    return id;
}

const char *job_main_unit(const struct job *job)
{
    const uint32_t id = job->machine ? advice_next_process(job, 0) : 0;
    return id ? service_unit_name(job->world, id) : "NAME";
}

bool job_append_setting_advice(const struct job *job, uint32_t id, struct text *text)
{
    id = id ? id : advice_next_process(job, 0);
    const unsigned kind = id ? component_at(job->world, id)->kind : KIND_NONE;
    char paths[400];
    if (kind == KIND_STORE) {
        text_add(text, "redis-cli CONFIG SET");
    } else if (!job->shell->rejects_lab_commands) {
        text_printf(text, "set %s key=value", id && job->machine ? job_name(job, id) : "NAME");
    } else if (kind == KIND_SENTINEL) {
        text_add(text, "redis-cli -p 26379 SENTINEL SET");
    } else if (kind == KIND_MYSQL || kind == KIND_MARIADB) {
        text_add(text, "mysql -e 'SET GLOBAL NAME = VALUE'");
    } else if (kind == KIND_BALANCER && balancer_is_nginx(job->world, id)) {
        text_add(text, "nano /etc/nginx/nginx.conf; systemctl reload nginx");
    } else if (id && app_has_files(job->world, id)) {
        app_append_paths(&TEXT_CLEARED(paths), job->world, id);
        text_printf(text, "nano FILE; systemctl restart %s (FILE: %s)",
                    service_unit_name(job->world, id), paths);
    } else {
        return false;
    }
    return true;
}

void job_append_own_programs(const struct job *job, struct text *text)
{
    bool has_nginx = false, has_java = false;
    for (uint32_t id = 0; (id = advice_next_process(job, id)) != 0;) {
        has_nginx = has_nginx || balancer_is_nginx(job->world, id);
        has_java = has_java || shell_is_java_app(job->world, id);
    }

    text_add(text, has_nginx ? "nginx, " : "");
    text_add(text, has_java ? "jps, jstack, jcmd, " : "");
    text_add(text, job_find_kind(job, "store sentinel") ? "redis-cli, " : "");
    text_add(text, job_find_kind(job, "mysql mariadb") ? "mysql, " : "");
    text_add(text, job_find_kind(job, "postgres pgbouncer") ? "psql, " : "");
}

void append_program_list(struct text *text, const char *own_programs, enum language language)
{
    text_add(text, tr(language, "Commands on this host: ", "이 호스트에서 쓸 수 있는 명령: "));
    text_add(text, own_programs);
    text_add(text, "systemctl, journalctl, tail, grep, cat, nano, vi, sed, ls, find, cp, scp, mv, "
                   "rm, chown, ps, top, free, df, du, dmesg, kill, ss, lsof, curl, nc, ping, ssh");
}

void job_append_program_list(const struct job *job, struct text *text)
{
    char own_programs[sizeof job->shell->login_programs];
    job_append_own_programs(job, &TEXT_CLEARED(own_programs));
    append_program_list(text, own_programs, job->language);
}
