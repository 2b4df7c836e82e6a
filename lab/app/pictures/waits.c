/* `view: waits`: what a monitor waits for, one thing after the other, until the phone rings.
 * `view: resolved`: what it sees of a part, and the messages on the phone. */
#include <string.h>

#include "lab/app/pictures/lineup.h"

enum { WAIT_SCRAPE, WAIT_RULE, WAIT_FOR, WAIT_GROUP, WAITS };
#define RINGS_NS (20 * SECOND_NS) /* then a call is one that came */

struct watched {
    const struct part *monitor, *part; /* the first that is dead; else one that is asked */
    const struct look_alert *alert;
    bool dead;
    const struct news *last, *earlier; /* messages on the phone; NULL none */
};

/* The part whose metric the rule names first, else the one that users ask. */
static const struct part *ruled_part(const struct look *look, const struct look_alert *alert)
{
    const struct part *named = look_part_of(look, alert->expression), *user = look_user(look);
    return named ? named : user ? look_part_id(look, user->to) : NULL;
}

static bool watched_take(const struct stage *stage, unsigned side, struct watched *watched)
{
    const struct look *look = stage->looks[side];
    const struct model *model = stage->model;
    *watched = (struct watched){.monitor = lineup_part(look, KIND_MONITOR),
                                .part = ruled_part(look, &look->waits.alert),
                                .alert = &look->waits.alert};
    for (uint32_t i = 0; i < look->part_count && !watched->dead; i++) {
        const struct part *part = &look->parts[i];
        watched->dead = catalog[part->kind]->process && part != watched->monitor &&
                        stage_is_dead(stage, side, part);
        watched->part = watched->dead ? part : watched->part;
    }
    for (uint32_t i = 0; i < model->news_count; i++) {
        const struct news *news = &model->news[i];
        if ((news->what == TRACE_PAGED || news->what == TRACE_RESOLVED) &&
            stage_has_news(stage, side, news)) {
            watched->earlier = watched->last;
            watched->last = news;
        }
    }
    return watched->monitor && watched->part && watched->alert->name[0];
}

/* What the monitor does after a fault would answer an open question. */
static bool is_secret(const struct stage *stage, unsigned side, const struct watched *watched)
{
    return watched->alert->hidden && (stage->before[side] || watched->dead);
}

/* --- the part and the phone ------------------------------------------------------------------- */

static struct lineup_link part_link(struct stage *stage, unsigned side,
                                    const struct watched *watched)
{
    struct lineup_link link = {.frame = {.tank = lineup_tank(stage, side, watched->part)},
                               .columns = {13, 0, 1},
                               .rank = 1};
    if (!watched->dead)
        link.frame.tank.lines[0] =
            (struct phrase){tr(stage->model->language, "runs", "정상"), STYLE_SAFE};
    return link;
}

static const char *message_words(struct stage *stage, const struct news *news)
{
    return stage_print(stage,
                       news->what == TRACE_PAGED
                           ? tr(stage->model->language, "%d s: called", "%d초: 호출")
                           : tr(stage->model->language, "%d s: resolved", "%d초: 해결됨"),
                       (int)(news->time_ns / SECOND_NS));
}

static struct lineup_link phone_link(struct stage *stage, unsigned side,
                                     const struct watched *watched, struct bell *bell)
{
    const struct news *last = watched->last;
    struct lineup_link link = {
        .frame = {{.title = tr(stage->model->language, "phone", "전화")}, NULL, bell},
        .columns = {12, 0, 2}};
    struct tank *tank = &link.frame.tank;
    if (is_secret(stage, side, watched)) {
        *tank = (struct tank){.title = tank->title, .fill = FILL_HIDDEN, .amount = 1, .most = 1};
        return link;
    }
    if (!last) {
        tank->lines[0] = (struct phrase){tr(stage->model->language, "silent", "조용함"),
                                         watched->dead ? STYLE_RISK : STYLE_DIM};
        return link;
    }
    bool rings = last->what == TRACE_PAGED;
    if (rings && stage->looks[side]->now_ns - last->time_ns > RINGS_NS) {
        tank->lines[0] = (struct phrase){message_words(stage, last), STYLE_PLAIN};
        if (watched->alert->hidden)
            tank->lines[1] =
                (struct phrase){tr(stage->model->language, "next: ?", "다음: ?"), STYLE_GUESS};
        return link;
    }
    *bell = (struct bell){{rings ? tr(stage->model->language, "RINGS", "울립니다")
                                 : tr(stage->model->language, "RESOLVED", "해결됨"),
                           rings ? STYLE_GONE : STYLE_SAFE},
                          rings,
                          stage->beat};
    tank->frame = bell->word.style;
    if (watched->earlier)
        tank->lines[0] = (struct phrase){message_words(stage, watched->earlier), STYLE_DIM};
    link.frame.draw = bell_draw;
    link.columns = (struct share){19, 0, 6};
    link.wire = (struct wire){.flows = true, .beat = stage->beat};
    return link;
}

/* --- the four waits --------------------------------------------------------------------------- */

/* When each wait began, and when the last one ended; TIME_NEVER: not yet. */
static void times_take(const struct watched *watched, uint64_t at_ns[WAITS + 1])
{
    const struct alert_view *view = &watched->alert->view;
    at_ns[WAIT_SCRAPE] = watched->dead ? watched->part->stopped_ns : TIME_NEVER;
    at_ns[WAIT_RULE] = watched->alert->down_ns;
    at_ns[WAIT_FOR] = view->holds_ns;
    at_ns[WAIT_GROUP] = view->state == ALERT_FIRING ? view->since_ns : TIME_NEVER;
    bool called = view->state == ALERT_FIRING && view->last_page_ns >= view->since_ns;
    at_ns[WAITS] = !called                                 ? TIME_NEVER
                   : view->first_page_ns >= view->since_ns ? view->first_page_ns
                                                           : view->last_page_ns;
    for (int i = WAITS; i-- > 0;) /* a rule may hold without a dead part: that wait took no time */
        at_ns[i] = at_ns[i] < at_ns[i + 1] ? at_ns[i] : at_ns[i + 1];
}

struct four {
    struct piece pieces[WAITS];
    struct lane rows[WAITS];
    struct lanes lanes;
};

static void four_take(struct stage *stage, unsigned side, const struct watched *watched,
                      struct four *four)
{
    static const char *const names[WAITS][2] = {{"a scrape to fail", "수집 실패"},
                                                {"its rule check", "규칙 평가"},
                                                {"for: still down?", "for: 계속 죽었나"},
                                                {"group_wait: more?", "group_wait: 더?"}};
    uint64_t at_ns[WAITS + 1], now_ns = stage->looks[side]->now_ns;
    int64_t most = stage_setting(stage, side, watched->monitor, "group_wait");
    most = most > (int64_t)watched->alert->for_ns ? most : (int64_t)watched->alert->for_ns;
    times_take(watched, at_ns);
    for (int i = 0; i < WAITS; i++) {
        bool begun = at_ns[i] <= now_ns, over = at_ns[i + 1] <= now_ns;
        int64_t took_ns = !begun ? 0 : (int64_t)((over ? at_ns[i + 1] : now_ns) - at_ns[i]);
        enum style style = over ? STYLE_PLAIN : begun ? STYLE_RISK : STYLE_DIM;
        four->pieces[i] = (struct piece){took_ns, over ? FILL_OVER : FILL_WAITS, NULL};
        four->rows[i] =
            (struct lane){.label = {tr(stage->model->language, names[i][0], names[i][1]), style}};
        if (begun)
            four->rows[i].words =
                lineup_says(stage, style, "%2s s", "%2s초",
                            (took_ns + (over ? (int64_t)SECOND_NS / 2 : 0)) / (int64_t)SECOND_NS);
        most = took_ns > most ? took_ns : most;
    }
    for (int i = 0; i < WAITS; i++)
        four->rows[i].band = (struct band){&four->pieces[i], 1, most, 0};
    four->lanes = (struct lanes){.rows = four->rows, .count = WAITS, .words_columns = 4};
}

static struct lineup_link monitor_link(struct stage *stage, unsigned side,
                                       const struct watched *watched)
{
    struct lineup_link link = {
        .wire = {.flows = !watched->dead && !stage_is_dead(stage, side, watched->monitor),
                 .fails = watched->dead,
                 .beat = stage->beat},
        .frame = {.tank = lineup_tank(stage, side, watched->monitor)},
        .columns = {31, 40, 4}};
    link.frame.tank.title = tr(stage->model->language, "the monitor", "모니터");
    return link;
}

static struct phrase rule_words(const struct look_alert *alert)
{
    return (struct phrase){alert->expression, STYLE_DIM};
}

/* Before the guess: how it is set up, and after a fault question marks. */
static void secret_take(struct stage *stage, unsigned side, const struct watched *watched,
                        struct tank *tank)
{
    tank->lines[0] = lineup_says(stage, STYLE_PLAIN, "scrapes every %s s", "%s초마다 지표 수집",
                                 stage_setting(stage, side, watched->monitor, "scrape_interval") /
                                     (int64_t)SECOND_NS);
    tank->lines[1] =
        (struct phrase){stage_print(stage, tr(stage->model->language, "calls if %s", "조건: %s"),
                                    watched->alert->expression),
                        STYLE_PLAIN};
    tank->lines[2] = (struct phrase){
        tr(stage->model->language, "how long does it wait?", "얼마나 기다릴까?"), STYLE_GUESS};
    tank->fill = FILL_HIDDEN;
    tank->most = is_secret(stage, side, watched);
}

static void draw_waits(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct watched watched;
    struct four four;
    struct bell bell;
    if (!watched_take(stage, side, &watched)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    struct lineup_link links[] = {part_link(stage, side, &watched),
                                  monitor_link(stage, side, &watched),
                                  phone_link(stage, side, &watched, &bell)};
    struct framed *monitor = &links[1].frame;
    if (links[2].frame.draw) /* the phone takes what the bars can spare */
        links[1].columns.wish = 0;
    if (!lineup_is_dead(&monitor->tank) && watched.alert->hidden) {
        secret_take(stage, side, &watched, &monitor->tank);
    } else if (!lineup_is_dead(&monitor->tank)) {
        four_take(stage, side, &watched, &four);
        *monitor = (struct framed){
            {.title = tr(stage->model->language, "the monitor waits for", "모니터의 네 가지 대기")},
            lanes_draw,
            &four.lanes};
    }
    lineup_draw(canvas, &(struct lineup){links, 3});
}

static bool count_waits(struct stage *stage, unsigned side, struct tally *tally)
{
    struct watched watched;
    if (!watched_take(stage, side, &watched) || stage->now.question->form != QUESTION_NUMBER)
        return false;
    const struct part *user = stage_user(stage, side);
    int64_t dark = look_number(stage->looks[side], user, "dark") / (int64_t)SECOND_NS;
    *tally = (struct tally){
        true, dark, dark ? FILL_GONE : FILL_MOVES,
        watched.last ? tr(stage->model->language, "without service, then THE PHONE RINGS",
                          "만에 전화가 울립니다")
        : dark       ? tr(stage->model->language, "without service, and no call yet",
                          "동안 장애, 전화는 아직")
               : tr(stage->model->language, "without service so far", "아직 장애 없음")};
    return user != NULL;
}

/* --- what it sees ----------------------------------------------------------------------------- */

static void sees_take(struct stage *stage, unsigned side, const struct watched *watched,
                      struct tank *tank)
{
    const struct alert_view *view = &watched->alert->view;
    tank->lines[2] = rule_words(watched->alert);
    if (is_secret(stage, side, watched)) {
        tank->fill = FILL_HIDDEN;
        tank->most = 1;
        return;
    }
    tank->lines[0] = view->known
                         ? lineup_says(stage, STYLE_STRONG, "last value: %s", "마지막 값: %s",
                                       view->thousandths / 1000)
                         : (struct phrase){tr(stage->model->language, "has no value", "값이 없음"),
                                           watched->dead ? STYLE_GONE : STYLE_DIM};
    tank->lines[1] =
        view->state == ALERT_FIRING
            ? (struct phrase){tr(stage->model->language, "the alert fires", "조건에 맞음: 경보 중"),
                              STYLE_RISK}
        : view->state == ALERT_PENDING
            ? (struct phrase){tr(stage->model->language, "the alert is pending",
                                 "조건에 맞음: 대기 중"),
                              STYLE_RISK}
            : (struct phrase){
                  tr(stage->model->language, "so the rule does not hold", "그래서 조건에 안 맞음"),
                  STYLE_SAFE};
}

static void draw_resolved(struct stage *stage, unsigned side, struct canvas *canvas)
{
    struct watched watched;
    struct bell bell;
    if (!watched_take(stage, side, &watched)) {
        picture_parts.draw(stage, side, canvas);
        return;
    }
    struct lineup_link links[] = {part_link(stage, side, &watched),
                                  monitor_link(stage, side, &watched),
                                  phone_link(stage, side, &watched, &bell)};
    if (!lineup_is_dead(&links[1].frame.tank))
        sees_take(stage, side, &watched, &links[1].frame.tank);
    links[1].columns = (struct share){33, 0, 2};
    links[2].columns = (struct share){19, 0, 2};
    lineup_draw(canvas, &(struct lineup){links, 3});
}

static bool count_resolved(struct stage *stage, unsigned side, struct tally *tally)
{
    struct watched watched;
    if (!watched_take(stage, side, &watched) || stage->now.question->form == QUESTION_NUMBER)
        return false;
    int64_t firing = look_number(stage->looks[side], watched.monitor, "firing");
    const char *words = firing == 1 ? tr(stage->model->language, "alert fires", "개 경보 발생 중")
                                    : tr(stage->model->language, "alerts fire", "개 경보 발생 중");
    if (watched.dead)
        words = stage_print(
            stage, tr(stage->model->language, "%s, and %s is dead", "%s, %s 서버는 죽어 있음"),
            words, watched.part->name);
    *tally = (struct tally){true, firing,
                            firing         ? FILL_WAITS
                            : watched.dead ? FILL_GONE
                                           : FILL_SAFE,
                            words};
    return true;
}

const struct picture picture_waits = {.name = "waits", .draw = draw_waits, .count = count_waits};
const struct picture picture_resolved = {
    .name = "resolved", .draw = draw_resolved, .count = count_resolved};
