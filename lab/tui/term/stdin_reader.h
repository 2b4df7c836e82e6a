/* Reads lines from standard input, and can wait for a server's descriptor at the same time. */
#ifndef LAB_TUI_TERM_STDIN_READER_H
#define LAB_TUI_TERM_STDIN_READER_H

#include <poll.h>
#include <stddef.h>

enum stdin_status {
    STDIN_LINE,     /* `line` holds the next line, without its newline. */
    STDIN_TOO_LONG, /* A line did not fit and was skipped. */
    STDIN_PENDING,  /* The watched descriptor is readable. A partial line is kept. */
    STDIN_SIGNAL,   /* The signal in `signal` asks the program to exit. */
    STDIN_END
};

/* The caller sets the first three members and zeroes the rest. */
struct stdin_reader {
    char *line;
    size_t size;
    bool skip_long; /* Otherwise a long line is returned in pieces, as by fgets. */
    bool watching, ended;
    int signal;
    size_t length;
    struct pollfd poll_fds[3];
};

enum stdin_status stdin_read_line(struct stdin_reader *reader);

/* Makes stdin_read_line also wait for the descriptor, SIGINT, SIGTERM, SIGHUP and optionally
 * SIGPIPE. The end of a file or of /dev/null is then not reported, because a server keeps running.
 */
void stdin_reader_watch(struct stdin_reader *reader, int descriptor, bool with_sigpipe);
/* Without `restore` the signals stay ignored, because the program is about to exit. */
void stdin_reader_unwatch(struct stdin_reader *reader, bool restore);

/* Removes leading blanks, and trailing spaces and carriage returns. */
void trim_input_line(char *line);
/* Prints "PROMPT> " and reads a trimmed line. Returns false at the end of the input. */
bool stdin_prompt(const char *prompt, char *line, size_t size);
bool stdin_prompt_untrimmed(const char *prompt, char *line, size_t size);

#endif
