/*
 * Draws the Connect card, with connection snippets for common Redis clients, and handles its keys.
 */
#include "lab/tools/serve/screen/connection_help.h"

#include <stdio.h>

#include "lab/app/commands/command.h"
#include "lab/tui/term/host.h"
#include "lab/tools/serve/serve.h"
#include "sim/net/external_ports.h"

#define SNIPPETS      4
#define SNIPPET_BYTES 96
#define LABEL_COLUMNS 14

static const char *const clients[SNIPPETS] = {"Shell", "Spring Boot", "Node", "Python"};

static void format_connect_snippet(char to[SNIPPET_BYTES], const struct part *component,
                                   unsigned port, unsigned index)
{
    static const char *const affixes[2][SNIPPETS][2] = {
        {{"redis-cli -p ", ""},
         {"spring.data.redis.port=", ""},
         {"createClient({ url: 'redis://127.0.0.1:", "' })"},
         {"redis.Redis(port=", ")"}},
        {{"redis-cli -p ", " SENTINEL masters"},
         {"spring.data.redis.sentinel.nodes=127.0.0.1:", ""},
         {"sentinels: [{ host: '127.0.0.1', port: ", " }]"},
         {"redis.Sentinel([('127.0.0.1', ", ")])"}}};
    const char *const *text = affixes[component->kind == KIND_SENTINEL][index];
    snprintf(to, SNIPPET_BYTES, "%s%u%s", text[0], port, text[1]);
}

bool connect_applies(const struct model *model, const struct part *component)
{
    return component && (component->kind == KIND_STORE || component->kind == KIND_SENTINEL) &&
           model->hear && !serve_unavailable_reason(model->language);
}

unsigned connect_port(const struct model *model, const struct part *component)
{
    return component && model->ports_open ? external_ports_port(model_world(model), component->id)
                                          : 0;
}

static void draw_port_offer(struct canvas *canvas, struct rect inside, enum language language,
                            bool running)
{
    bool padded = inside.rows >= 7;
    inside.row += padded;
    int rows = ui_paragraph(
        canvas, inside, 0, STYLE_TEXT,
        tr(language,
           "Your own app or redis-cli can connect to this simulation through a port on 127.0.0.1.",
           "127.0.0.1에 포트를 열면 내 앱이나 redis-cli로 이 시뮬레이션에 접속할 수 있습니다."));
    ui_button(canvas, inside.row + rows + 1 + padded, inside.column,
              &(struct ui_button){"Enter", tr(language, "Open a port", "포트 열기"),
                                  .primary = running, .padded = padded});
}

void connect_draw(struct canvas *canvas, struct rect area, const struct model *model,
                  const struct part *component)
{
    enum language language = model->language;
    unsigned port = connect_port(model, component);
    struct ui_frame frame = {.title = tr(language, "Connect", "접속 방법")};
    if (port) {
        frame.tag = tr(language, "point your app at this port", "앱을 이 포트에 연결하세요");
        frame.legend = tr(language, UI_YOU("1-4") " copy a line", UI_YOU("1-4") " 해당 줄 복사");
    }
    area.rows = ui_min(area.rows, CONNECT_ROWS);
    struct rect inside = ui_frame(canvas, area, canvas->large ? 3 : 1, &frame);
    if (!port) {
        draw_port_offer(canvas, inside, language, component && component->up && !component->paused);
        return;
    }
    int pitch = inside.rows >= 2 * SNIPPETS - 1 ? 2 : 1;
    int row = inside.row + (inside.rows - pitch * (SNIPPETS - 1) - 1) / 2;
    for (unsigned i = 0; i < SNIPPETS; i++, row += pitch) {
        char line[SNIPPET_BYTES], digit[] = {(char)('1' + i), 0};
        int end = inside.column + inside.columns;
        format_connect_snippet(line, component, port, i);
        ui_printf(canvas, row, inside.column, end, STYLE_MUTED, UI_YOU("%s") "  %s", digit,
                  clients[i]);
        ui_text(canvas, row, inside.column + 3 + LABEL_COLUMNS, end, STYLE_CODE, line);
        canvas_spot(canvas, row, inside.column, 1, inside.columns, spot_key(digit));
    }
}

static const struct part *selected_component(const struct model *model)
{
    return look_part(&model->look, model->selected);
}

static bool has_port(const struct model *model)
{
    return connect_port(model, selected_component(model)) != 0;
}

static bool can_open(const struct model *model)
{
    return !model->ports_open && connect_applies(model, selected_component(model));
}

static bool copy_line(struct model *model, const struct key *key)
{
    char line[SNIPPET_BYTES];
    format_connect_snippet(line, selected_component(model),
                           connect_port(model, selected_component(model)), key->letter - '1');
    host_copy(line);
    model_tell(model, tr(model->language, "Copied: %s", "복사했습니다: %s"), line);
    return true;
}

static void open_ports(struct model *model)
{
    model_command(model, "serve");
}

static void show_app(struct model *model)
{
    screen_enter(model, "served", 0);
}

const struct action connect_copy_keys[] = {
    {"1-4", IN_HELP, {"copy a line", "해당 줄 복사"}, .act = copy_line, .here = has_port}, {0}};

const struct action connect_keys[] = {
    {"Enter", IN_HELP, {"open a port", "포트 열기"}, .call = open_ports, .here = can_open},
    {"Enter", ON_LINE, {"show your app", "내 앱 보기"}, .call = show_app, .here = has_port},
    {.also = connect_copy_keys},
    {0}};
