/* Reads the worlds of the list, and builds the selected one for its preview. */
#include <stdlib.h>
#include <string.h>

#include "lab/app/open/open.h"
#include "lab/base/files/file_system.h"
#include "lab/base/paths/places.h"
#include "lab/base/words/words.h"
#include "lab/screens/sandbox/screen.h"
#include "lab/session/language/text_file.h"
#include "lab/session/language/script.h"

static void read_titles(struct sandbox_world *world)
{
    char line[512], *title = world->title[LANGUAGE_EN], *korean = world->title[LANGUAGE_KO];
    FILE *file = file_open_read(world->path);
    text_add(&TEXT(world->title[LANGUAGE_EN]), world->name);
    while (file && fgets(line, sizeof line, file)) {
        line[strcspn(line, "\n")] = 0;
        struct script_line parsed;
        script_parse_line(&parsed, line);
        if (strncmp(line, TITLE_KO, strlen(TITLE_KO)) == 0)
            text_add(&TEXT(world->title[LANGUAGE_KO]), line + strlen(TITLE_KO));
        else if (script_line_is_plain(&parsed, "world") && parsed.command.count > 1)
            text_add(&TEXT(world->title[LANGUAGE_EN]), command_word(&parsed.command, 1));
        world->parts += script_line_is_plain(&parsed, "add");
    }
    if (file)
        fclose(file);
    if (!korean[0])
        memcpy(korean, title, sizeof world->title[0]);
}

void sandbox_read(struct sandbox *sandbox)
{
    uint32_t count;
    struct content *places = places_list(SHELF_WORLDS, &count);
    places_order(SHELF_WORLDS, places, count, &sandbox->topics);
    sandbox->worlds[0] = (struct sandbox_world){.title = {"Start from scratch", "처음부터 만들기"}};
    sandbox->count = SANDBOX_FIRST_FILE;
    for (uint32_t i = 0; i < count && sandbox->count < SANDBOX_MAX; i++) {
        struct sandbox_world *world = &sandbox->worlds[sandbox->count++];
        *world = (struct sandbox_world){.own = places[i].own, .topic = places[i].topic};
        text_add(&TEXT(world->name), strrchr(places[i].path, '/') + 1);
        text_add(&TEXT(world->path), places[i].path);
        read_titles(world);
    }
    places_free(places, count);
    if (sandbox->cursor >= sandbox->count)
        sandbox->cursor = 0;
}

const char *sandbox_topic(const struct sandbox *sandbox, uint32_t index, enum language language)
{
    const struct sandbox_world *world = &sandbox->worlds[index];
    if (index < SANDBOX_FIRST_FILE)
        return "";
    if (world->topic)
        return sandbox->topics.names[world->topic - 1][language];
    return world->own ? tr(language, "Your systems", "내 시스템") : tr(language, "Other", "기타");
}

bool sandbox_starts_topic(const struct sandbox *sandbox, uint32_t index)
{
    const struct sandbox_world *world = &sandbox->worlds[index];
    return index == SANDBOX_FIRST_FILE ||
           (index > SANDBOX_FIRST_FILE &&
            (world->topic != world[-1].topic || world->own != world[-1].own));
}

bool sandbox_open(struct model *model, uint32_t index)
{
    static const char empty[] = TITLE_KO "내 시스템\nworld \"My system\"\n";
    if (index >= SANDBOX_FIRST_FILE)
        return index < sandbox_of(model)->count &&
               model_open_file(model, sandbox_of(model)->worlds[index].path);
    if (!model_open_script(model, "", empty, sizeof empty - 1))
        return false;
    model_show_first(model, screen_that_shows(model, SHOWS_WORLD));
    return true;
}

/* Selecting a row must be quick and must not write files, so only the structure is built. */
static bool is_not_structure(void *user, const struct command *command)
{
    (void)user;
    return !word_listed(command_word(command, 0), "machine add set link cluster network route");
}

void sandbox_step(struct model *model, int by)
{
    struct sandbox *sandbox = sandbox_of(model);
    const struct session_options options = {.leaves_out = is_not_structure};
    struct error error;
    size_t bytes = 0;
    sandbox->cursor = step_within(sandbox->cursor, by, sandbox->count - 1);
    sandbox->preview.part_count = 0;
    char *script = sandbox->cursor < SANDBOX_FIRST_FILE
                       ? NULL
                       : text_file_read(sandbox->worlds[sandbox->cursor].path, &bytes, &error);
    struct session *session = script ? session_open(script, bytes, &options, &error) : NULL;
    if (session) {
        session_build(session);
        look_take(&sandbox->preview, session_variant(session, 0)->world, NULL, NULL);
        session_close(session);
    }
    free(script);
}
