/* Shows and copies links and lines for a chat.  See share_text.h. */
#include "lab/app/messenger/share_text.h"

#include <stdio.h>
#include <string.h>

#include "lab/app/model/screens.h"
#include "lab/session/link.h"
#include "lab/tui/term/host.h"

#define NAME_TOPIC "chat-name"

enum { LINK, LINE, SETTINGS };
static const char *const titles[][2] = {[SETTINGS] = {"Settings and notes", "설정과 참고 사항"},
                                        [LINK] = {"Link to paste in chat", "채팅창에 보낼 링크"},
                                        [LINE] = {"Text to paste in chat", "채팅에 보낼 내용"}};

struct shown_link {
    size_t at; /* Where the link starts in the model's answer. */
};

static struct shown_link *shown_link_of(const struct model *model)
{
    static const struct state_type type = {sizeof(struct shown_link)};
    return model_state(model, &type);
}

const char *share_text_copied(const struct model *model)
{
    if (host_is_page())
        return tr(model->language, "Copied. Paste it into the chat.",
                  "복사했습니다. 채팅창에 붙여 넣으세요.");
    return tr(model->language, "Copied. If your terminal blocks copying, select the text manually.",
              "복사했습니다. 복사가 되지 않았다면 마우스로 선택하세요.");
}

static struct text answer_begin(struct model *model, int what, const char *words)
{
    struct text answer = TEXT(model->answer);
    text_printf(&answer, "%s\n\n%s\n\n", words, share_text_copied(model));
    snprintf(model->last_command, sizeof model->last_command, "%s",
             titles[what][model->language == LANGUAGE_KO]);
    model->overlay = OVERLAY_ANSWER;
    model->scroll = 0;
    return answer;
}

bool share_text_append_link(struct text *to, const char *address)
{
    const char *page = link_page();
    if (page)
        text_add_bytes(to, page, strcspn(page, "#"));
    TEXT_TEMPLATE(to, page ? "#{0}&v={1}" : "outage '#{0}&v={1}'", address, OUTAGE_VERSION);
    return page && !link_is_page_local();
}

static void show_and_copy_link(struct model *model, const char *words, const char *address,
                               bool is_invitation)
{
    struct text answer = answer_begin(model, LINK, words);
    const char *copied = answer.at + answer.used;
    /* Recipients get only the copied text, so it must include the instructions. */
    if (is_invitation && link_is_page_local())
        text_add(&answer,
                 tr(model->language,
                    "Open outage.html (I will send the file if you do not have it), and paste "
                    "this message on its home screen.\n\n",
                    "outage.html을 열고(없으면 파일을 보내 드릴게요) 홈 화면에 이 메시지를 붙여 "
                    "넣으세요.\n\n"));
    shown_link_of(model)->at = answer.used;
    share_text_append_link(&answer, address);
    host_copy(copied);
}

void share_text_link(struct model *model, const char *words, const char *address)
{
    show_and_copy_link(model, words, address, false);
}

void share_text_invitation(struct model *model, const char *words, const char *address)
{
    show_and_copy_link(model, words, address, true);
}

void share_text_line(struct model *model, const char *words, const char *line)
{
    struct text answer = answer_begin(model, LINE, words);
    text_printf(&answer, "%s\n\n", line);
    host_copy(line);
}

void share_text_markdown(struct model *model, const char *table)
{
    share_text_line(
        model,
        tr(model->language, "This is the table as Markdown.", "표를 Markdown으로 옮겼습니다."),
        table);
}

void share_text_settings(struct model *model, const char *settings, const char *notes)
{
    answer_begin(model, SETTINGS, "");
    struct text answer = TEXT_CLEARED(model->answer);
    if (settings[0]) {
        text_add(&answer, tr(model->language, "These settings have been copied.\n\n",
                             "아래 설정을 복사했습니다.\n\n"));
        host_copy(settings);
    }
    text_add(&answer, notes);
}

static bool is_share_text_shown(const struct model *model, int what)
{
    return model->overlay == OVERLAY_ANSWER && (strcmp(model->last_command, titles[what][0]) == 0 ||
                                                strcmp(model->last_command, titles[what][1]) == 0);
}

bool share_text_is_shown(const struct model *model)
{
    return is_share_text_shown(model, LINK) || is_share_text_shown(model, LINE) ||
           is_share_text_shown(model, SETTINGS) ||
           (!model->asking && strcmp(model->screen->name, SHARE_TEXT_SCREEN) == 0);
}

const char *share_text_link_shown(const struct model *model)
{
    return is_share_text_shown(model, LINK) ? model->answer + shown_link_of(model)->at : NULL;
}

void share_text_name_offer(struct model *model)
{
    struct saved_result kept;
    bool known = model->progress && progress_results(model->progress, NAME_TOPIC, NULL, &kept, 1);
    field_set(&model->field, known ? kept.words : "");
}

bool share_text_name_take(struct model *model, char name[LINE_NAME_BYTES])
{
    struct saved_result kept = {.topic = NAME_TOPIC, .subject = "own", .name = "name"};
    const char *words = model->field.text + strspn(model->field.text, " ");
    size_t bytes = strlen(words);
    while (bytes && words[bytes - 1] == ' ')
        bytes--;
    if (!bytes || bytes >= LINE_NAME_BYTES) {
        model_tell(model, "%s",
                   bytes ? tr(model->language, "Type a shorter name.", "더 짧은 이름을 쓰세요.")
                         : tr(model->language, "Type your name first.", "이름을 먼저 쓰세요."));
        return false;
    }
    snprintf(name, LINE_NAME_BYTES, "%.*s", (int)bytes, words);
    memcpy(kept.words, name, bytes);
    if (model->progress && model->wall_ms)
        progress_result(model->progress, &kept, model->wall_ms());
    field_clear(&model->field);
    return true;
}
