/* Opens a link's run, and replays it up to the time at which it was shared. */
#include "lab/app/open/linked_run.h"

#include <stdlib.h>
#include <string.h>

#include "lab/app/clock/drive.h"
#include "lab/app/commands/command.h"
#include "lab/app/model/screens.h"
#include "lab/app/clock/task.h"
#include "lab/app/open/open.h"
#include "lab/app/snapshot/snapshot.h"
#include "lab/session/language/script.h"
#include "lab/session/link.h"
#include "lab/app/messenger/share_text.h"
#include "lab/session/share/values.h"
#include "lab/session/stops.h"
#include "lab/tui/term/host.h"

bool linked_run_open(struct model *model, const struct address *address)
{
    enum link_verdict verdict;
    char *script = link_unpack(address->run, address->run_bytes, &verdict);
    bool opened = script && model_open_script(model, LINK_FILE, script, strlen(script));
    if (!script)
        model_tell(model, "%s", link_error_message(verdict, model->language));
    free(script);
    if (opened && session_state(model->session) == SESSION_FAILED) {
        model_close_session(model);
        return false;
    }
    return opened;
}

static void show_message_with_time(struct model *model, const char *en, const char *ko,
                                   uint64_t time_ns)
{
    char time_text[32];
    struct text message = TEXT(model->message);
    clock_add(&TEXT(time_text), time_ns, 1);
    text_clear(&message);
    TEXT_TEMPLATE(&message, model->language == LANGUAGE_KO ? ko : en, time_text);
    model->redraw = true;
}

static bool follow_step(struct model *model, void *)
{
    uint64_t end_ns = session_shared_end(model->session);
    if (model->drive.since_look_ns >= SECOND_NS / DRAWS_PER_SECOND)
        model_look(model);
    show_message_with_time(model, "Replaying the shared run up to {0}...",
                           "실행 기록을 {0}까지 재생하는 중...", end_ns);
    return !session_approach(model->session, end_ns, TASK_EVENTS);
}

static bool has_failed(const struct session *session)
{
    return session_state(session) == SESSION_FAILED || session_state(session) == SESSION_OVER;
}

static void follow_end(struct model *model, void *, enum task_outcome outcome)
{
    struct session *session = model->session;
    struct text error_text = TEXT(model->message);
    if (outcome == TASK_DROPPED)
        return;
    if (outcome == TASK_DONE && !has_failed(session))
        session_finish(session, session_shared_end(session));
    model->answer[0] = 0;
    if (has_failed(session))
        language_error(&error_text, NULL, session_failed_command(session), session_error(session),
                       model->language);
    else if (session_older(session))
        model_warn_older_run(model);
    else if (outcome == TASK_DONE)
        show_message_with_time(model, "This run was shared at {0}. Press Space to continue it.",
                               "{0}에 공유된 실행 기록입니다. Space를 누르면 이어서 실행합니다.",
                               session_now(session));
    drive_play(model, false);
}

void linked_run_replay(struct model *model)
{
    static const struct long_task task = {.step = follow_step, .end = follow_end};
    model_show_first(model, screen_that_shows(model, SHOWS_WORLD));
    if (session_stop_count(model->session))
        model_start_system(model);
    else
        task_begin(model, &task, NULL);
}

struct shared_link {
    char url[LINK_MAX_CHARS + 1]; /* The last one that `share` made, or "". */
};

static struct shared_link *shared_link_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct shared_link)};
    return model_state(model, &type);
}

void linked_run_remember(void *model, const char *url)
{
    text_add(&TEXT(shared_link_of(model)->url), url);
}

const char *linked_run_in_answer(const struct model *model)
{
    if (share_text_visible_link(model))
        return share_text_visible_link(model);
    const char *url = shared_link_of(model)->url;
    return url[0] && line_is_command(model->last_command, "share") ? strstr(model->answer, url)
                                                                   : NULL;
}

bool linked_run_share_script(struct model *model, const char *script, const char *intro)
{
    char address[LINK_MAX_CHARS + 1] = "", link[LINK_MAX_CHARS + 1];
    struct text link_text = TEXT_CLEARED(link);
    if (link_check(script) != LINK_VALID)
        return false;

    char *packed = link_pack(script, strlen(script));
    text_printf(&TEXT(address), "run=%s", packed);
    free(packed);
    share_text_append_link(&link_text, address);
    if (!link_text.cut)
        share_text_link(model, intro, address);
    return !link_text.cut;
}

/* Without a web page, the link is a command that opens the run in a terminal. */
static void copy_command(struct model *model)
{
    char sentences[600];
    struct text text = TEXT_CLEARED(sentences);
    session_append_values_note(&text, model->session, true);
    text_add(&text, text.used > 0 ? " " : "");
    text_add(&text, tr(model->language, "This command replays your run up to the current time.",
                       "이 명령으로 현재 시점까지의 실행 과정을 재현할 수 있습니다."));

    struct text script = {malloc(LINK_RUN_MAX_BYTES), LINK_RUN_MAX_BYTES, 0, false};
    if (!script.at || !session_append_link_lines(&script, model->session) || script.cut ||
        !linked_run_share_script(model, script.at, sentences))
        model_tell(model, "%s",
                   tr(model->language,
                      "This run does not fit in a link. Save it with :share FILE instead.",
                      "실행 기록이 링크에 담기지 않습니다. :share FILE로 파일에 저장하세요."));
    free(script.at);
}

void linked_run_copy(struct model *model)
{
    char link[LINK_MAX_CHARS + 1];
    if (!link_page()) {
        copy_command(model);
    } else if (model_command(model, "share") && linked_run_in_answer(model)) {
        const char *start = linked_run_in_answer(model);
        text_add_bytes(&TEXT(link), start, strcspn(start, "\n"));
        host_copy(link);
    }
}
