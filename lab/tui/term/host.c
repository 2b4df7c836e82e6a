/*
 * The terminal implementation of host.h. Most functions do nothing, because a terminal has no URL
 * and its user can access files directly.
 */
#include "lab/tui/term/host.h"

#include <stdlib.h>

#include "lab/tui/term/clipboard.h"
#include "lab/tui/term/screen_host.h"

bool host_is_page(void)
{
    return false;
}

void host_link(const char *)
{
}

void host_file_written(const char *)
{
}

void host_unsaved(bool)
{
}

void host_copy(const char *text)
{
#ifdef __APPLE__
    /* Terminal.app ignores OSC 52. Over SSH, pbcopy would fill the wrong computer's clipboard. */
    if (!getenv("SSH_CONNECTION") &&
        clipboard_copy_with("LC_ALL=en_US.UTF-8 /usr/bin/pbcopy 2>/dev/null", text))
        return;
#endif
    /* By default, tmux drops a program's OSC 52, but it passes its own buffers on. */
    if (getenv("TMUX"))
        clipboard_copy_with("tmux load-buffer -w - 2>/dev/null", text);
    screen_copy(text);
}

void host_mouse(bool is_selecting)
{
    screen_lend_mouse(is_selecting);
}

void host_screen(int, enum language)
{
}

void host_state_begin(void)
{
}

void host_state(const char *)
{
}
