/* Matches the lines of an edited route with those of its previous definition.  See line_identity.h.
 */
#include "sim/route/line_identity.h"

#include <string.h>

static_assert(2 * ROUTE_LINES_MAX <= 64, "One word has a bit for each site of two definitions.");

/* The passes run in this order, so a changed line cannot take the site of an unchanged one. */
enum match { MATCH_TEXT, MATCH_OPERATION, MATCH_NAME, MATCHES };

static bool lines_match(const struct world *world, const struct route_line *a,
                        const struct route_line *b, enum match match)
{
    if (match == MATCH_TEXT)
        return a->text != 0 && b->text != 0 &&
               strcmp(string_at(world, a->text), string_at(world, b->text)) == 0;
    return a->step.type == b->step.type && a->step.name == b->step.name &&
           (match == MATCH_NAME || memcmp(&a->step.key, &b->step.key, sizeof a->step.key) == 0);
}

void route_sites_inherit(const struct world *world, struct route_definition *definition,
                         const struct route_definition *old)
{
    const int count = (int)definition->line_count, old_count = (int)old->line_count;
    bool is_matched[ROUTE_LINES_MAX] = {false}, is_old_matched[ROUTE_LINES_MAX] = {false};
    uint64_t used = 0;
    for (enum match match = MATCH_TEXT; match < MATCHES; match++) {
        for (int k = 0; k < old_count; k++) {
            const int site = k + old->lines[k].site_offset;
            used |= 1ull << site;
            for (int i = 0; i < count && !is_old_matched[k]; i++) {
                struct route_line *line = &definition->lines[i];
                if (is_matched[i] || !lines_match(world, line, &old->lines[k], match))
                    continue;
                line->site_offset = site - i;
                is_matched[i] = is_old_matched[k] = true;
            }
        }
    }
    for (int i = 0, site = 0; i < count; i++) {
        if (is_matched[i])
            continue;
        while ((used >> site & 1) != 0)
            site++;
        definition->lines[i].site_offset = site++ - i;
    }
}
