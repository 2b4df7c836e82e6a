/* Merges the listings of two cases into the rows of a code box, and wraps them. */
#include <string.h>

#include "lab/app/view/code.h"
#include "sim/ledger/anomalies.h"

const struct code_listing *code_listing_named(const struct look *snapshot, const char *name)
{
    for (uint32_t i = 0; i < snapshot->code.listing_count; i++)
        if (strcmp(snapshot->code.listings[i].name, name) == 0)
            return &snapshot->code.listings[i];
    return NULL;
}

const char *code_column_name(const struct model *model,
                             const char *(*label)(const struct model *, const char *),
                             const struct route_command *command)
{
    char name[2 * NAME_BYTES];
    if (!label || !command->table[0])
        return NULL;
    text_printf(&TEXT(name), "%s.value", command->table);
    return label(model, name);
}

static bool has_line(const struct code_listing *listing, uint32_t from, const char *text)
{
    for (uint32_t i = from; i < listing->line_count; i++)
        if (strcmp(listing->lines[i].text, text) == 0)
            return true;
    return false;
}

void code_box_add(struct code_box *box, const struct code_listing *listing,
                  const struct code_listing *other)
{
    static const struct code_listing empty;
    const struct code_listing *a = listing ? listing : &empty, *b = other ? other : &empty;
    const struct code_listing *route = listing ? listing : other;
    if (box->count)
        box->rows[box->count++] = (struct code_row){.listing = route};
    for (uint32_t i = 0, k = 0; i < a->line_count || k < b->line_count;) {
        bool both_remain = i < a->line_count && k < b->line_count;
        bool same = both_remain && strcmp(a->lines[i].text, b->lines[k].text) == 0;
        bool added = both_remain
                         ? !has_line(a, i, b->lines[k].text) && has_line(b, k, a->lines[i].text)
                         : i == a->line_count;
        struct code_row *row = &box->rows[box->count++];
        *row = (struct code_row){.listing = route};
        row->lines[0] = added ? NULL : &a->lines[i++];
        row->lines[1] = added || same ? &b->lines[k++] : NULL;
        /* After an inserted line, a shared line must not repeat that line's number. */
        row->number = (int)(added || (same && k > i) ? k : i);
    }
}

void code_box_wrap_at(struct code_box *box, int width)
{
    for (int i = 0; i < box->count && box->count < (int)(sizeof box->rows / sizeof *box->rows);
         i++) {
        struct code_row *row = &box->rows[i];
        const char *rest = code_row_line(row) ? code_row_line(row)->text + row->from : "";
        int bytes = width - (row->from ? CODE_INDENT_COLUMNS : 0);
        if (bytes <= 0 || (int)strlen(rest) <= bytes)
            continue;
        while (bytes > 0 && rest[bytes] != ' ' &&
               (rest[bytes - 1] != '=' || memchr(rest, ' ', (size_t)bytes)))
            bytes--;
        if (!bytes) /* A single word that is too long ends in an ellipsis. */
            continue;
        memmove(row + 1, row, (size_t)(box->count++ - i) * sizeof *row);
        row->bytes = bytes;
        row[1].from += bytes + (rest[bytes] == ' ');
        box->selected += box->selected > i + 1;
    }
}

bool code_is_count_repeated(const struct code_box *box, int index, unsigned side, int visible)
{
    const struct code_line *line = box->rows[index].lines[side];
    if (!line || !line->anomalies || line->anomaly != ANOMALY_DUPLICATE_EVENT)
        return false;
    for (int i = index + 1; i < ui_min(box->count, box->first + visible); i++) {
        const struct code_line *later = box->rows[i].lines[side];
        if (later && later->anomaly == ANOMALY_DUPLICATE_ROW && later->anomalies == line->anomalies)
            return true;
    }
    return false;
}
