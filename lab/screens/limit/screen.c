/* The key m and the line `limit` open this screen; its keys, and the field for a guess. */
#include "lab/screens/limit/screen.h"

#include <string.h>

#include "lab/app/chat_step.h"
#include "lab/base/paste/answers.h"
#include "lab/app/drive.h"
#include "lab/app/guide.h"
#include "lab/app/keys.h"
#include "lab/screens/limit/findings.h"

/* --- opening and leaving ---------------------------------------------------------------------- */

/* A lesson has asked all its questions when it comes to Vary. */
static bool gives_nothing_away(const struct model *model)
{
    return model->session && !session_hides(model->session) &&
           (!model->guide || (!guide_asks(model) && model->screen == screen_named(model, "vary")));
}

static bool has_load(const struct model *model)
{
    return look_user(&model->look) && !model->ports_open;
}

/* NULL: it can be searched. */
static const char *refusal(const struct model *model)
{
    if (!gives_nothing_away(model))
        return tr(model->language,
                  "That would give an answer away. The limit can be found in Vary.",
                  "답이 미리 드러납니다. 한계는 바꾸기 단계에서 찾을 수 있습니다.");
    if (model->ports_open)
        return tr(model->language,
                  "Your app would have to wait. Use `outage limit FILE` in another shell.",
                  "연결된 앱이 기다려야 합니다. 다른 셸에서 `outage limit FILE`을 쓰세요.");
    if (!look_user(&model->look))
        return tr(model->language,
                  "This world has no client, so no load can rise. Add users with a, or: add "
                  "client users on MACHINE to=PART",
                  "클라이언트가 없어 부하를 올릴 수 없습니다. a로 사용자를 추가하세요. 명령: "
                  "add client users on MACHINE to=PART");
    return NULL;
}

static void ask(struct model *model)
{
    model->asking = FIELD_LOAD;
    field_clear(&model->field);
}

static bool enter(struct model *model)
{
    const char *why = refusal(model);
    if (why)
        model_tell(model, "%s", why);
    if (why || !walk_open(model))
        return false;
    walk_of(model)->was_playing = model->drive.playing;
    drive_play(model, false);
    model_look(model);
    model_show(model, PLACE_LIMIT);
    memcpy(walk_of(model)->selected, model->selected, sizeof model->selected);
    if (model->slices)
        model->selected[0] = 0;
    return true;
}

static void press_limit(struct model *model)
{
    if (enter(model))
        ask(model);
}

static void leave(struct model *model)
{
    keys_leave_field(model);
    walk_close(model);
    memcpy(model->selected, walk_of(model)->selected, sizeof model->selected);
    model_back(model);
    if (walk_of(model)->was_playing)
        drive_play(model, true);
}

/* --- guesses ---------------------------------------------------------------------------------- */

static bool guesses_add(struct model *model, struct bets *bets, const char *words)
{
    enum bets_read read = bets_add(bets, words);
    if (read == BETS_TOO_MANY)
        model_tell(model,
                   tr(model->language, "Up to %d people can guess.", "예측은 %d명까지 합니다."),
                   BETS_MOST);
    else if (read == BETS_NO_NUMBER)
        model_tell(model, "%s",
                   tr(model->language,
                      "Write a number above 0: 4000, 40k, or with names: Ann 4k, Bo 9k",
                      "0보다 큰 숫자를 쓰세요: 4000, 4만, 또는 이름과 함께: 민수 4천, 현우 6만"));
    return read == BETS_READ;
}

static void next_person(struct model *model)
{
    if (!model->field.used)
        model_tell(model, "%s",
                   tr(model->language, "Type a guess first.", "예측을 먼저 입력하세요."));
    else if (guesses_add(model, &walk_of(model)->bets, model->field.text))
        ask(model);
}

static void begin(struct model *model)
{
    if (!guesses_add(model, &walk_of(model)->bets, model->field.text))
        return;
    keys_leave_field(model);
    walk_of(model)->begun = true;
}

static const char *begin_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return model->field.used || walk_of(model)->bets.count
               ? NULL
               : tr(model->language, "search without a guess", "예측 없이 찾기");
}

static const struct action guess_keys[] = {
    {"Enter", ON_LINE, {"search", "찾기"}, .call = begin, .says = begin_words},
    {"Tab", ON_LINE, {"next person", "다음 사람"}, .call = next_person},
    {"Esc", ON_LINE, {"back", "돌아가기"}, .call = leave},
    {0}};

static bool reads_load(void *user, const char *words)
{
    int64_t number;
    (void)user;
    return bets_number(words, &number);
}

static bool name_first(const struct model *model, struct chat_line *line, struct text *why)
{
    (void)model, (void)why;
    chat_name_first(line, reads_load, NULL);
    return true;
}

static bool understands(const struct model *model, struct chat_said *said)
{
    int64_t number;
    bool read =
        chat_answer(said->text, reads_load, NULL, said->value) && bets_number(said->value, &number);
    if (read)
        word_amount(&TEXT(said->shown), model->language, number, "");
    else
        text_add(&TEXT(said->shown), tr(model->language, "no guess", "예측이 아님"));
    return read;
}

static void take_chat(struct model *model, const struct chat_said *said, uint32_t count)
{
    int64_t number;
    for (uint32_t i = 0; i < count; i++)
        if (bets_number(said[i].value, &number) &&
            !bets_put(&walk_of(model)->bets, said[i].name, number))
            model_tell(model,
                       tr(model->language, "Up to %d people can guess.", "예측은 %d명까지 합니다."),
                       BETS_MOST);
}

static const struct chat_reader reader = {
    .unwrap = name_first, .understands = understands, .take = take_chat};

const struct screen limit_guess_field = {
    .chat = &reader, .keys = guess_keys, .stands = FIELD_IN_PROMPT, .label = {"guess", "예측"}};

/* `limit`, or `limit 4k, 60k` with the guesses. */
static bool takes_line(struct model *model, const char *line)
{
    struct bets bets = {0};
    if (strncmp(line, "limit", 5) != 0 || (line[5] && line[5] != ' '))
        return false;
    if (!guesses_add(model, &bets, line + 5) || !enter(model))
        return true;
    struct walk *walk = walk_of(model);
    if (bets.count)
        walk->bets = bets;
    walk->begun = bets.count || !model->slices;
    if (!walk->begun)
        ask(model);
    else if (!model->slices)
        walk_finish(model);
    return true;
}

/* --- the answer ------------------------------------------------------------------------------- */

static bool has_broken(const struct model *model)
{
    const struct walk *walk = walk_of(model);
    return walk_limit(walk) > 0;
}

static void show_other(struct model *model)
{
    walk_of(model)->breaks = !walk_of(model)->breaks;
}

static const char *other_words(const struct model *model, uint32_t scroll_most)
{
    (void)scroll_most;
    return walk_of(model)->breaks ? tr(model->language, "the answer", "결과 보기") : NULL;
}

static bool has_wall(const struct model *model)
{
    return walk_wall(walk_of(model)) != NULL;
}

/* People who guessed guess again. */
static void move_wall(struct model *model)
{
    struct walk *walk = walk_of(model);
    bool guessed = walk->bets.count > 0;
    if (!walk_on(model))
        return;
    walk->begun = !guessed;
    if (guessed)
        ask(model);
}

static bool has_moved(const struct model *model)
{
    return walk_of(model)->moved.count > 0;
}

static void keep(struct model *model)
{
    if (!walk_keep(model))
        return;
    leave(model);
    model_tell(model, "%s",
               tr(model->language, "Your world has the new settings now.",
                  "바꾼 설정을 내 세계에 적용했습니다."));
}

static void tell(const struct model *model, struct text *to)
{
    static struct stage stage; /* large */
    stage_take(&stage, model);
    findings_tell(&stage, walk_of(model), to);
}

/* It takes q before the row of all screens does, which would not end the search. */
static bool press_back(struct model *model, const struct key *key)
{
    (void)key;
    leave(model);
    return true;
}

static const struct action keys[] = {
    {"1", ON_LINE, {"move the wall", "병목 풀기"}, .call = move_wall, .here = has_wall},
    {"2", ON_LINE, {"keep it", "내 세계에 적용"}, .call = keep, .here = has_moved},
    {"Enter",
     ON_LINE,
     {"see it break", "무너질 때 보기"},
     .call = show_other,
     .here = has_broken,
     .says = other_words},
    {"Esc", ON_LINE, {"back", "돌아가기"}, .act = press_back, .second = 'q'},
    {0}};
static const struct action offers[] = {{"m",
                                        IF_ROOM,
                                        {"how much?", "한계 찾기"},
                                        .call = press_limit,
                                        .on = SHOWS_PARTS | SHOWS_CLOCK,
                                        .here = gives_nothing_away,
                                        .useful = has_load},
                                       {0}};
static const struct listener listener = {.closed = walk_forget,
                                         .takes = takes_line,
                                         .moves = walk_moves,
                                         .time = walk_time,
                                         .work = walk_work};

const struct screen limit_screen = {
    .name = "limit",
    .help = {"The load rises until a goal breaks: o held, x broke",
             "목표가 깨질 때까지 부하를 올립니다: o 버팀, x 무너짐"},
    .bytes = sizeof(struct walk),
    .shows = SHOWS_WORK,
    .back = TO_BELOW,
    .draw = view_limit,
    .keys = keys,
    .offers = offers,
    .listener = &listener,
    .tell = tell};
