/* Reports what is wrong with a configuration. */
#include "sim/nginx_conf/reader.h"

struct nginx_problem nginx_problem_at(enum nginx_problem_kind kind,
                                      const struct nginx_directive *directive)
{
    return (struct nginx_problem){.kind = kind,
                                  .file = directive->file,
                                  .line = directive->last_line,
                                  .directive = directive};
}

bool nginx_report(struct nginx_conf *conf, struct nginx_problem problem, const char *format, ...)
{
    if (conf->error.kind != NGINX_VALID || (conf->warn && problem.kind == NGINX_UNSUPPORTED))
        return false;

    va_list list;
    va_start(list, format);
    text_vprintf(&TEXT(problem.message), format, list);
    va_end(list);

    if (!conf->warn || (problem.kind != NGINX_INVALID && problem.kind != NGINX_UNKNOWN))
        conf->error = problem;
    else if (conf->warning_count++ < NGINX_MAX_WARNINGS)
        conf->warn(conf->user, &problem);
    return false;
}

void nginx_notify(struct nginx_conf *conf, struct nginx_problem problem, const char *format, ...)
{
    if (!conf->notice || conf->error.kind != NGINX_VALID)
        return;

    va_list list;
    va_start(list, format);
    text_vprintf(&TEXT(problem.message), format, list);
    va_end(list);
    conf->notice(conf->user, &problem);
}

bool nginx_report_unsupported(struct nginx_conf *conf, const struct nginx_directive *directive,
                              const char *word, const char *noun)
{
    return nginx_report(conf, nginx_problem_at(NGINX_UNSUPPORTED, directive),
                        "\"%.100s\" %s is unsupported by the simulated nginx", word, noun);
}

void nginx_problem_format(struct text *text, const struct nginx_problem *problem)
{
    text_add(text, problem->message);
    if (problem->file)
        text_printf(text, " in %s:%u", problem->file, problem->line);
}
