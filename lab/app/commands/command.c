/* Offers a command to the screens, runs it in the session and shows its output. */
#include "lab/app/commands/command.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/model/screens.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/app/snapshot/variant_snapshots.h"
#include "lab/session/language/script.h"

/* Variants that the file defines belong to the lesson, so a command that closes them is refused. */
static bool refuse_closing_lesson_variants(struct model *model, const char *line)
{
    bool closes = line_is_command(line, "keep") || line_is_command(line, "end") ||
                  line_is_command(line, "unfork");
    if (!closes || !model->guide || !session_fork_of_file(model->session))
        return false;
    model_tell(model, "%s",
               tr(model->language, "This lesson compares A and B, so you cannot close either one.",
                  "두 변형을 비교하는 강의이므로 어느 쪽도 닫을 수 없습니다."));
    return true;
}

static bool listener_refuses_command(struct model *model, const char *line)
{
    const struct listener *listener;
    for (unsigned at = 0; (listener = listener_next(model, &at)) != NULL;)
        if (listener->rejects_command && listener->rejects_command(model, line))
            return true;
    return false;
}

static bool listener_handles_command(struct model *model, const char *line)
{
    const struct listener *listener;
    for (unsigned at = 0; (listener = listener_next(model, &at)) != NULL;)
        if (listener->intercept_command && listener->intercept_command(model, line))
            return true;
    return false;
}

bool model_command(struct model *model, const char *line)
{
    struct error error = {0};
    struct command command;
    model->message[0] = model->answer[0] = 0;
    model->wrong = 0;
    if (refuse_closing_lesson_variants(model, line) || listener_refuses_command(model, line))
        return false;
    uint64_t before_ns = session_now(model->session);
    if (listener_handles_command(model, line)) {
        snprintf(model->last_command, sizeof model->last_command, "%s", line);
        return true;
    }
    bool was_forked = session_forked(model->session);
    model->drive.typing = true;
    bool ok = session_line(model->session, line, &error);
    model->drive.typing = false;
    if (ok) {
        snprintf(model->last_command, sizeof model->last_command, "%s", line);
        NOTIFY_LISTENERS(model, after_command, model, line);
    }
    if (!ok && error.id) {
        bool split = language_split(&command, line, 0, &(struct error){0});
        model->wrong = language_column(split ? &command : NULL, &error);
        error_add(&TEXT(model->message), &error, model->language);
    }
    if (ok && strchr(model->answer, '\n') && strchr(model->answer, '\n')[1])
        model->overlay = OVERLAY_ANSWER;
    else if (ok && model->answer[0])
        model_tell(model, "%.*s", (int)strcspn(model->answer, "\n"), model->answer);
    model->scroll = 0;
    twins_follow(model);
    drive_moved(model, before_ns);
    if (ok && !was_forked && session_forked(model->session) &&
        session_variants(model->session) == 1)
        model_tell(model, "%s",
                   tr(model->language,
                      "There is only one variant so far. Enter `variant a` to compare it with the "
                      "unchanged system.",
                      "변형이 아직 하나뿐입니다. `variant a`를 입력하면 변경 전 시스템과 비교할 수 "
                      "있습니다."));
    if (ok && session_run_end(model->session) != TIME_NEVER)
        drive_rush(model, TIME_NEVER);
    model_look(model);
    return ok;
}
