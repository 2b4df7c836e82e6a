/* Adds clients to an imported world, which receives no traffic without one. */
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lab/tools/import/common/kinds.h"

/* Returns whether a user typed this command interactively. In a script, the shell leads the
 * process group, and a pipe means that another program reads the output. */
static bool is_interactive_import(const struct import *import)
{
    struct stat out;
    return import->error_count == 0 && strcmp(import->file, "-") != 0 && isatty(STDIN_FILENO) &&
           isatty(STDERR_FILENO) && getpgrp() == getpid() && fstat(STDOUT_FILENO, &out) == 0 &&
           !S_ISFIFO(out.st_mode) && !S_ISSOCK(out.st_mode);
}

/* Enter means yes, and end of input means no. */
static bool confirm_add_client(const struct import *import)
{
    char answer[16];
    fputs(tr(import->language, "Add a client? Without one, the system receives no traffic [Y/n] ",
             "클라이언트도 추가할까요? 클라이언트가 없으면 트래픽이 발생하지 않습니다 [Y/n] "),
          stderr);
    fflush(stderr);
    if (!fgets(answer, sizeof answer, stdin))
        return fputc('\n', stderr), false;
    size_t blanks = strspn(answer, " \t");
    return answer[blanks] != 'n' && answer[blanks] != 'N';
}

void import_client_as(struct import *import, const char *name, const char *machine,
                      const char *parameters)
{
    if (import->client_count++ == 0) {
        if (!import->with_client && is_interactive_import(import))
            import->with_client = confirm_add_client(import);
        if (!import->with_client)
            fputs(tr(import->language, "# To send traffic, uncomment these lines:\n",
                     "# 트래픽을 보내려면 아래 주석을 해제하세요.\n"),
                  import->world);
    }
    const char *comment_prefix = import->with_client ? "" : "#   ";
    fprintf(import->world, "%smachine %s\n%sadd client %s on %s %s%s\n", comment_prefix, machine,
            comment_prefix, name, machine, parameters, import->needs_replicas ? " start=10s" : "");
    if (import->needs_replicas)
        import_assume_setting(import, "start", "%s",
                              tr(import->language,
                                 "start=10s: users arrive once the Redis replicas have "
                                 "synchronized, because the app reads only from replicas.",
                                 "start=10s: 앱이 레플리카에서만 읽으므로 사용자는 Redis "
                                 "레플리카의 동기화가 끝난 뒤에 접속합니다."));
    if (!strstr(parameters, "op=http"))
        return;
    /* With the defaults, slow responses would fail in the client rather than in the system. */
    fprintf(import->world, "%sset %s connections=2000%s\n", comment_prefix, name,
            import->project ? " timeout=5s" : "");
    if (import->client_count == 1)
        import_assume_setting(
            import, "rate",
            tr(import->language,
               "rate=200/s: users send 200 requests a second and wait %d s for a response.",
               "rate=200/s: 사용자는 초당 200건을 요청하고 응답을 %d초까지 기다립니다."),
            import->project ? 5 : 1);
}

void import_client(struct import *import, const char *target)
{
    char settings[512];
    snprintf(settings, sizeof settings, "%s op=set rate=1000/s", target);
    import_client_as(import, "orders", "app-1", settings);
}
