/* Reads the terminal's cells as text: searching, waiting for text, and golden files. */
#include "tests/term/vt.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

enum { MAX_COLUMNS = 300 };

void vt_row(struct vt *vt, int row, char *to, size_t bytes)
{
    size_t length = 0, trimmed_length = 0;
    for (int column = 0; column < vt_columns(vt); column++) {
        struct vt_cell cell = vt_cell(vt, row, column);
        size_t size = strlen(cell.text);
        if (length + size + 1 > bytes)
            break;
        memcpy(to + length, cell.text, size);
        length += size;
        if (size > 0 && strcmp(cell.text, " ") != 0)
            trimmed_length = length;
    }
    to[trimmed_length] = '\0';
}

bool vt_has(struct vt *vt, const char *text)
{
    char row[4 * MAX_COLUMNS];
    for (int i = 0; i < vt_rows(vt); i++) {
        vt_row(vt, i, row, sizeof row);
        if (strstr(row, text))
            return true;
    }
    return false;
}

void vt_print(struct vt *vt, FILE *to)
{
    char row[4 * MAX_COLUMNS];
    for (int i = 0; i < vt_rows(vt); i++) {
        vt_row(vt, i, row, sizeof row);
        fprintf(to, "%s\n", row);
    }
}

static bool text_is_present(struct vt *vt, const void *text)
{
    return vt_has(vt, text);
}

static bool has_background(struct vt *vt, const void *context)
{
    const int *row_column_color = context;
    return vt_cell(vt, row_column_color[0], row_column_color[1]).background == row_column_color[2];
}

void vt_wait_for_background(struct vt *vt, int row, int column, int color)
{
    vt_wait_until(vt, has_background, (const int[]){row, column, color}, "a background color");
}

static bool text_is_absent(struct vt *vt, const void *text)
{
    return !vt_has(vt, text);
}

void vt_wait_for(struct vt *vt, const char *text)
{
    vt_wait_until(vt, text_is_present, text, text);
}

void vt_wait_for_none(struct vt *vt, const char *text)
{
    vt_wait_until(vt, text_is_absent, text, text);
}

void vt_click_on(struct vt *vt, const char *text)
{
    char line[2048];
    int row = 0, column = 0;
    vt_wait_for(vt, text);
    for (vt_row(vt, row, line, sizeof line); !strstr(line, text);
         vt_row(vt, row, line, sizeof line))
        row++;
    for (size_t before = (size_t)(strstr(line, text) - line), used = 0; used < before; column++)
        used += strlen(vt_cell(vt, row, column).text);
    vt_click(vt, row, column);
}

static bool equals_golden(struct vt *vt, const void *golden)
{
    const char *expected = golden;
    char row[4 * MAX_COLUMNS];
    for (int i = 0; i < vt_rows(vt); i++) {
        vt_row(vt, i, row, sizeof row);
        size_t length = strcspn(expected, "\n");
        if (strlen(row) != length || strncmp(row, expected, length) != 0)
            return false;
        expected += length + (expected[length] == '\n');
    }
    return *expected == '\0';
}

static void update_golden(struct vt *vt, const char *path)
{
    vt_rest(vt);
    FILE *to = fopen(path, "w");
    assert_non_null(to);
    vt_print(vt, to);
    fclose(to);
}

void vt_golden(struct vt *vt, const char *name)
{
    char path[1024];
    static char golden[64 * 1024];
    const char *mode = getenv("OUTAGE_GOLDEN");
    snprintf(path, sizeof path, "%s/tests/term/golden/%s.txt", OUTAGE_SOURCE_DIR, name);
    if (mode && strcmp(mode, "update") == 0) {
        update_golden(vt, path);
        return;
    }
    FILE *from = fopen(path, "r");
    if (!from)
        fail_msg("%s is missing; write it with OUTAGE_GOLDEN=update", path);
    golden[fread(golden, 1, sizeof golden - 1, from)] = '\0';
    fclose(from);
    vt_wait_until(vt, equals_golden, golden, path);
}
