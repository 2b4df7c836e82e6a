/* Lists what the lesson's options and its solution do, because a typed change may do the same. */
#include <string.h>

#include "lab/course/lesson/run.h"
#include "lab/modes/lesson/fix/table.h"

bool offers_next_command(const struct fix_table *table, struct offered_command *offer)
{
    for (;;) {
        while (offer->rest && lesson_next_command(&offer->rest, TEXT(offer->text)))
            if (script_parse_line(&offer->line, offer->text))
                return true;
        if (offer->source > SOURCE_SOLUTION)
            return false;
        offer->rest = table->sources[offer->source++];
    }
}

bool offers_have_command(const struct fix_table *table, const char *command)
{
    for (struct offered_command offer = {0}; offers_next_command(table, &offer);)
        if (strcmp(offer.text, command) == 0)
            return true;
    return false;
}

const struct world *offers_next_world(const struct fix_table *table, struct offered_world *offer)
{
    session_close(offer->session);
    offer->session = NULL;
    for (; !offer->session && offer->source <= SOURCE_SOLUTION; offer->source++)
        if (table->sources[offer->source])
            offer->session =
                table_build(table, &(struct change){.sources = SOURCE_BIT(offer->source)});
    return offer->session ? session_variant(offer->session, 0)->world : NULL;
}
