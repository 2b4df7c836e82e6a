/* The browser implementation of host.h. */
#include "lab/tui/term/host.h"

#include <stdio.h>
#include <string.h>

#include "lab/tui/term/page/page.h"

bool host_is_page(void)
{
    return true;
}

void host_link(const char *url)
{
    worker_link(url);
}

void host_file_written(const char *path)
{
    worker_download(path);
}

void host_unsaved(bool unsaved)
{
    worker_unsaved(unsaved);
}

void host_copy(const char *text)
{
    worker_copy(text);
}

/* The page has no selection mode, because the user copies with a click instead. */
void host_mouse(bool)
{
}

/* This is a private OSC sequence, which page/main/terminal.js handles. */
void host_screen(int min_columns, enum language language)
{
    static char last[32];
    char report[sizeof last] = "";
    snprintf(report, sizeof report, "\033]7770;%d;%s\a", min_columns, tr(language, "en", "ko"));
    if (strcmp(report, last) != 0)
        worker_show(report, strlen(report));
    memcpy(last, report, sizeof last);
}

void host_state_begin(void)
{
    fflush(stdout);
    worker_state_begin();
}

void host_state(const char *json)
{
    fflush(stdout);
    worker_state(json);
}
