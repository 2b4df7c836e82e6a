/* The list of sandbox worlds: reading the folder, choosing. */
#include "lab/screens/sandbox/worlds.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lab/app/screens.h"
#include "lab/editor/plan.h"
#include "lab/base/paths/places.h"
#include "lab/screens/sandbox/screen.h"

static void take(char *to, size_t bytes, const char *words)
{
    struct text text = {to, bytes, 0, false};
    text_clear(&text);
    text_add(&text, words);
}

/* What stands in quotes. */
static void take_title(char *to, size_t bytes, char *line)
{
    char *from = strchr(line, '"'), *end = from ? strchr(from + 1, '"') : NULL;
    if (!end)
        return;
    *end = 0;
    take(to, bytes, from + 1);
}

/* A part that a line adds, also in a shared run; false: it is another line. */
static bool take_part(struct sandbox_part *part, const char *line)
{
    struct command whole, add;
    struct error error;
    if ((strncmp(line, "add ", 4) != 0 && strncmp(line, "act ", 4) != 0) ||
        !language_split(&whole, line, 0, &error))
        return false;
    command_tail(&add, &whole, line[1] == 'c' && whole.count > 3 ? 3 : 0);
    *part = (struct sandbox_part){0};
    take(part->name, sizeof part->name, command_word(&add, 2));
    for (unsigned kind = 1; kind < KIND_COUNT; kind++)
        if (kind_is_called(catalog[kind], command_word(&add, 1)))
            part->kind = (uint16_t)kind;
    for (const char *const *key = naming_keys; *key && !part->asks[0]; key++)
        for (unsigned i = 5; i < add.count; i++) {
            const char *word = command_word(&add, i);
            size_t bytes = strlen(*key);
            if (strncmp(word, *key, bytes) == 0 && word[bytes] == '=' &&
                strcmp(*key, "sessions") != 0)
                take(part->asks, sizeof part->asks, word + bytes + 1);
        }
    return strcmp(command_word(&add, 0), "add") == 0;
}

/* Its titles and how many parts it has; `shown`, if any, gets the first of them. */
static void take_titles(struct sandbox_world *world, struct sandbox_part *shown)
{
    struct sandbox_part part;
    world->parts = 0;
    char line[512];
    FILE *file = fopen(world->path, "r");
    while (file && fgets(line, sizeof line, file)) {
        line[strcspn(line, "\n")] = 0;
        if (strncmp(line, TITLE_KO, strlen(TITLE_KO)) == 0)
            take(world->title[LANGUAGE_KO], sizeof world->title[0], line + strlen(TITLE_KO));
        else if (strcmp(line, "# Listed last.") == 0)
            world->last = true;
        else if (strncmp(line, "world ", 6) == 0)
            take_title(world->title[LANGUAGE_EN], sizeof world->title[0], line);
        if (!take_part(&part, line))
            continue;
        if (shown && world->parts < SANDBOX_PARTS)
            shown[world->parts] = part;
        world->parts++;
    }
    if (file)
        fclose(file);
    if (!world->title[LANGUAGE_EN][0])
        take(world->title[LANGUAGE_EN], sizeof world->title[0], world->name);
    if (!world->title[LANGUAGE_KO][0])
        memcpy(world->title[LANGUAGE_KO], world->title[LANGUAGE_EN], sizeof world->title[0]);
}

/* In a world of one part nothing happens until an app comes from outside. */
static uint32_t place_of(const struct sandbox_world *world)
{
    if (world->last) /* the others keep their digits */
        return UINT32_MAX;
    return world->parts > 1 ? world->parts : UINT32_MAX - 1;
}

/* The simplest first: with it one begins.  The user's own come after the program's. */
static int by_parts(const void *a, const void *b)
{
    const struct sandbox_world *x = a, *y = b;
    if (x->own != y->own)
        return x->own ? 1 : -1;
    if (place_of(x) != place_of(y))
        return place_of(x) < place_of(y) ? -1 : 1;
    return strcmp(x->name, y->name);
}

void sandbox_read(struct sandbox *sandbox)
{
    uint32_t count;
    struct content *places = places_list(SHELF_WORLDS, &count);
    sandbox->worlds[0] = (struct sandbox_world){
        .title = {[LANGUAGE_EN] = "An empty world", [LANGUAGE_KO] = "빈 세계"}};
    sandbox->count = SANDBOX_FIRST_FILE;
    for (uint32_t i = 0; i < count && sandbox->count < SANDBOX_MAX; i++) {
        struct sandbox_world *world = &sandbox->worlds[sandbox->count];
        memset(world, 0, sizeof *world);
        world->own = places[i].own;
        take(world->name, sizeof world->name, strrchr(places[i].path, '/') + 1);
        take(world->path, sizeof world->path, places[i].path);
        take_titles(world, NULL);
        sandbox->count++;
    }
    places_free(places, count);
    qsort(sandbox->worlds + SANDBOX_FIRST_FILE, sandbox->count - SANDBOX_FIRST_FILE,
          sizeof *sandbox->worlds, by_parts);
    if (sandbox->cursor >= sandbox->count)
        sandbox->cursor = 0;
}

bool sandbox_open(struct model *model, uint32_t i)
{
    static const char empty[] = TITLE_KO "내 세계\nworld \"My world\"\n";
    if (i >= SANDBOX_FIRST_FILE)
        return i < sandbox_of(model)->count &&
               model_open_file(model, sandbox_of(model)->worlds[i].path);
    if (!model_open_script(model, "", empty, sizeof empty - 1))
        return false;
    model_show_first(model, screen_that_shows(model, SHOWS_WORLD));
    return true;
}

void sandbox_step(struct model *model, int by)
{
    struct sandbox *sandbox = sandbox_of(model);
    sandbox->cursor = step_within(sandbox->cursor, by, sandbox->count - 1);
    take_titles(&sandbox->worlds[sandbox->cursor], sandbox->shown);
}
