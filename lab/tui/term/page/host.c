/* The lab runs in a page. */
#include "lab/tui/term/host.h"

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

/* A click on the key line copies. */
void host_mouse(bool selects)
{
    (void)selects;
}
