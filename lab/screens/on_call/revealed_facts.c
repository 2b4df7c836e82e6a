/*
 * Collects and draws the facts that commands have revealed about each component. They are extracted
 * only from text that has been on the screen, so they cannot reveal more than the engineer knows.
 */
#include "lab/screens/on_call/draw.h"

#include <string.h>

#include "lab/course/incident/play/service_map.h"

#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

int known_component_index(const struct on_call *call, const char *name)
{
    for (uint32_t i = 0; i < call->component_count; i++)
        if (strcmp(call->components[i].name, name) == 0)
            return (int)i;
    return -1;
}

static void collect_component_names(struct on_call *call, const char *text)
{
    for (size_t length; *text; text += length ? length : 1) {
        char name[NAME_BYTES] = "";
        length = strspn(text, NAME_LETTERS);
        text_add_bytes(&TEXT(name), text, length);
        if (length && call->component_count < KNOWN_COMPONENTS_MAX &&
            known_component_index(call, name) < 0 && oncall_has_component(call->oncall, name)) {
            call->components[call->component_count] = (struct known_component){0};
            memcpy(call->components[call->component_count++].name, name, sizeof name);
        }
    }
}

static unsigned occurrences(const char *text, const char *word)
{
    unsigned count = 0;
    for (; (text = strstr(text, word)) != NULL; text++)
        count++;
    return count;
}

/* `show` prints "lb-1  balancer  on host-1", and then the settings. */
static void parse_show_output(struct known_component *component, const char *output)
{
    static const char *const settings[] = {"\n  to ", "\n  calls ", "\n  replicaof ", "\n  from "};
    const char *kind = output + strlen(component->name) + 2;
    int length = (int)strspn(kind, NAME_LETTERS);
    const char *host = strncmp(kind + length, "  on ", 5) == 0 ? kind + length + 5 : "";
    text_printf(&TEXT(component->kind), "%.*s%s%.*s", length, kind, *host ? ", " : "",
                (int)strcspn(host, "\n"), host);
    for (size_t i = sizeof settings / sizeof *settings; i-- > 0;) {
        const char *value = strstr(output, settings[i]);
        if (!value)
            continue;
        value += strlen(settings[i]) + strspn(value + strlen(settings[i]), " ");
        text_printf(&TEXT(component->upstream), "%.*s", (int)strcspn(value, "\n"), value);
        text_printf(&TEXT(component->facts[0]), UI_CODE("%s") "%s", settings[i] + 3,
                    component->upstream);
    }
}

/* Extracts facts from a command's output. Most facts quote the output verbatim. */
static void extract_output_facts(struct known_component *component,
                                 const struct oncall_entry *entry, enum language language)
{
    static const char *const quoted[] = {"role:", "connected_slaves:", "master_link_status:"};
    const char *output = entry->text, *after_name = output + strlen(component->name);
    bool starts_with_name = strncmp(output, component->name, strlen(component->name)) == 0;
    struct known_component latest = {0};
    unsigned fact_count = 0, syncing = occurrences(output, "state=send_bulk");
    component->inspected_ns = entry->at_ns;
    memcpy(latest.name, component->name, sizeof latest.name);
    for (size_t i = 0; i < sizeof quoted / sizeof *quoted; i++) {
        const char *line = strstr(output, quoted[i]);
        bool replica = strstr(output, "role:slave") != NULL;
        if (!line || fact_count == 2 || (i == 1 && replica))
            continue;
        text_printf(&TEXT(latest.facts[fact_count]), "%.*s", (int)strcspn(line, "\r\n"), line);
        fact_count++;
    }
    if (syncing) {
        text_printf(&TEXT(latest.facts[1]),
                    tr(language, "replicas syncing: %u", "동기화 중 레플리카 %u대"), syncing);
    } else if (starts_with_name && *after_name == '.') {
        const char *value = after_name + strcspn(after_name, " "), *end = strstr(value, " (");
        text_printf(&TEXT(latest.facts[0]), UI_CODE("%.*s"), (int)(value - after_name - 1),
                    after_name + 1);
        value += strspn(value, " ");
        text_printf(&TEXT(latest.facts[1]), "%.*s",
                    (int)(end > value && end < value + strcspn(value, "\n") ? (size_t)(end - value)
                                                                            : strcspn(value, "\n")),
                    value);
    } else if (starts_with_name && strncmp(after_name, "  ", 2) == 0) {
        parse_show_output(&latest, output);
        memcpy(component->kind, latest.kind, sizeof latest.kind);
        memcpy(component->upstream, latest.upstream, sizeof latest.upstream);
    }
    /* The box shows a single timestamp, so all its facts come from the latest output. */
    memcpy(component->facts, latest.facts, sizeof latest.facts);
    component->is_unresponsive = entry->unreachable;
}

void known_components_update(struct on_call *call, uint32_t first, enum language language)
{
    if (first == 0) {
        char overview[8192] = "";
        struct text text = TEXT(overview);
        struct oncall_alert alert;
        struct oncall_graph graphs[ONCALL_GRAPHS];
        call->component_count = 0;
        if (oncall_page(call->oncall, &alert))
            collect_component_names(call, alert.condition);
        if (call->component_count) {
            text_printf(&TEXT(call->components[0].facts[0]), UI_BAD("%s"), alert.name);
            call->components[0].inspected_ns = oncall_paged_ns(call->oncall);
        }
        oncall_section_add(call->oncall, &text, INCIDENT_SERVICE);
        oncall_service_names_add(call->oncall, &text);
        for (uint32_t i = 0, count = oncall_graphs(call->oncall, graphs); i < count; i++)
            text_printf(&text, " %s", graphs[i].title);
        collect_component_names(call, overview);
    }
    for (uint32_t i = first; i < oncall_entry_count(call->oncall); i++) {
        struct oncall_entry entry = oncall_entry(call->oncall, i);
        if (entry.kind != ONCALL_OUTPUT && entry.kind != ONCALL_HINT)
            continue;
        /* Output gets the timestamp of its command, which is the time that the timeline lists. */
        for (uint32_t k = i; entry.kind == ONCALL_OUTPUT && k-- > 0;)
            if (oncall_entry(call->oncall, k).kind == ONCALL_TYPED) {
                entry.at_ns = oncall_entry(call->oncall, k).at_ns;
                break;
            }
        collect_component_names(call, entry.subject);
        collect_component_names(call, entry.text);
        if (known_component_index(call, entry.subject) >= 0)
            extract_output_facts(&call->components[known_component_index(call, entry.subject)],
                                 &entry, language);
    }
}

void links_add(const struct on_call *call, struct canvas *canvas, struct rect area)
{
    for (int row = area.row; row < ui_min(canvas->rows, area.row + area.rows); row++)
        for (int column = area.column; column < area.column + area.columns; column++) {
            char word[NAME_BYTES];
            struct cell *cell = &canvas->cells[row * canvas->columns + column];
            canvas_name_at(canvas, row, column, word, sizeof word);
            int length = (int)strlen(word), index = length ? known_component_index(call, word) : -1;
            int link = index >= 0 ? LINK_COMPONENT + index : 0;
            for (int i = 0; length && cell->style == STYLE_CODE && oncall_commands[i].name; i++)
                link = strcmp(word, oncall_commands[i].name) == 0 ? LINK_COMMAND + i : link;
            if (link)
                canvas_spot(canvas, row, column, 1, length, spot_row(link));
            column += ui_max(0, length - 1);
        }
}

/* Returns the number of rows that the box takes. It draws nothing without a canvas. */
static int box_draw(const struct model *model, struct canvas *canvas, struct rect area,
                    uint32_t index)
{
    const struct on_call *call = on_call_of(model);
    const struct known_component *component = &call->components[index];
    const char *lines[] = {component->is_unresponsive
                               ? tr(model->language, UI_WARN("no response"), UI_WARN("응답 없음"))
                               : "",
                           component->kind, component->facts[0], component->facts[1]};
    char time[32];
    area.rows = 2;
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        if (canvas && *lines[i])
            ui_text_ellipsis(canvas, area.row + area.rows - 1, area.column + 2,
                             area.column + area.columns - 2, STYLE_MUTED, lines[i]);
        area.rows += *lines[i] != 0;
    }
    if (canvas && area.rows == 2)
        ui_text(canvas, area.row + 1, area.column + 2, 0, STYLE_MUTED,
                tr(model->language, "see the console", "콘솔 출력 참고"));
    area.rows = ui_max(3, area.rows);
    char clock[24] = "";
    clock_add(&TEXT(clock), component->inspected_ns, 0);
    text_printf(&TEXT(time), tr(model->language, "as of %s", "%s 기준"), clock);
    if (canvas) {
        ui_frame(canvas, area, 1, &(struct ui_frame){.title = component->name, .tag = time});
        canvas_spot(canvas, area.row, area.column, area.rows, area.columns,
                    spot_row(LINK_COMPONENT + (int)index));
    }
    return area.rows;
}

/* Draws the most recent boxes that fit, in the order in which their names appeared. Returns the
 * next row. */
static int latest_boxes_draw(const struct model *model, struct canvas *canvas, struct rect area,
                             bool shown[KNOWN_COMPONENTS_MAX])
{
    const struct on_call *call = on_call_of(model);
    for (int rows = 0;;) {
        uint32_t latest = KNOWN_COMPONENTS_MAX;
        for (uint32_t i = 0; i < call->component_count; i++)
            if (!shown[i] &&
                call->components[i].inspected_ns >
                    (latest < KNOWN_COMPONENTS_MAX ? call->components[latest].inspected_ns : 0))
                latest = i;
        if (latest == KNOWN_COMPONENTS_MAX ||
            (rows += box_draw(model, NULL, area, latest) + 1) > area.rows)
            break;
        shown[latest] = true;
    }
    const char *upstream = "";
    for (uint32_t i = 0; i < call->component_count; i++) {
        if (!shown[i])
            continue;
        if (strcmp(upstream, call->components[i].name) == 0)
            ui_center(canvas, area.row - 1, area.column, area.columns, STYLE_LINE, "▼");
        area.row += box_draw(model, canvas, area, i) + 1;
        upstream = call->components[i].upstream;
    }
    return area.row;
}

void known_components_draw(const struct model *model, struct canvas *canvas, struct rect area)
{
    const struct on_call *call = on_call_of(model);
    const struct lesson_text *text = &oncall_incident(call->oncall)->text[model->language];
    uint32_t blocks = text->block_count[INCIDENT_SERVICE];
    const char *baseline = blocks ? text->blocks[INCIDENT_SERVICE][blocks - 1].words : "";
    bool shown[KNOWN_COMPONENTS_MAX] = {false};
    char names[KNOWN_COMPONENTS_MAX * (NAME_BYTES + 4)] = "";
    struct text list = TEXT(names);
    int end = area.row + area.rows;
    ui_heading(canvas, area.row, area.column, area.columns,
               tr(model->language, "What you know", "파악한 내용"), NULL);
    int row = latest_boxes_draw(
        model, canvas, (struct rect){area.row + 2, area.column, area.rows - 5, area.columns},
        shown);
    for (uint32_t i = 0; i < call->component_count; i++)
        if (!shown[i])
            text_printf(&list, "%s " UI_CODE("%s"),
                        list.used ? "" : tr(model->language, "Click to inspect:", "클릭해서 조회:"),
                        call->components[i].name);
    struct rect rest = {row, area.column, ui_min(end - row, ui_paragraph_rows(area.columns, names)),
                        area.columns};
    ui_paragraph(canvas, rest, 0, STYLE_MUTED, names);
    links_add(call, canvas, rest);
    row += rest.rows + (rest.rows > 0);
    if (row + ui_paragraph_rows(area.columns, baseline) <= end)
        ui_paragraph(canvas, (struct rect){row, area.column, end - row, area.columns}, 0,
                     STYLE_MUTED, baseline);
}
