/* Reads a whole input file from disk, a pipe, standard input or the built-in files. */
#include "lab/base/files/input_file.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lab/base/files/built_in.h"

#define READ_CHUNK_BYTES ((size_t)1 << 16)
#define FIFO_TIMEOUT_MS  3000 /* How long to wait for the first data from a FIFO. */

/* Opens the file without blocking on a FIFO that may never get a writer. */
static int file_open(const char *path)
{
    struct stat file_status;
    int file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file < 0 || fstat(file, &file_status) != 0)
        return file;
    struct pollfd poll_fd = {.fd = file, .events = POLLIN};
    int reason = S_ISDIR(file_status.st_mode) ? EISDIR : 0;
    /* A /dev/fd/N pipe already has a writer, so it gets no timeout. */
    if (S_ISFIFO(file_status.st_mode) && strncmp(path, "/dev/", 5) != 0 &&
        poll(&poll_fd, 1, FIFO_TIMEOUT_MS) == 0)
        reason = ETIMEDOUT;
    if (reason == 0 && fcntl(file, F_SETFL, 0) == 0)
        return file;
    close(file);
    errno = reason ? reason : errno;
    return -1;
}

static char *free_and_set_errno(char *text, int reason)
{
    free(text);
    errno = reason;
    return NULL;
}

static char *read_all(int file, size_t (*max_bytes)(const char *beginning), size_t *bytes)
{
    size_t capacity = 2 * READ_CHUNK_BYTES;
    char *text = malloc(capacity);
    *bytes = 0;
    while (text) {
        ssize_t bytes_read = read(file, text + *bytes, READ_CHUNK_BYTES);
        if (bytes_read < 0 && errno == EINTR)
            continue;
        if (bytes_read < 0)
            return free_and_set_errno(text, errno);
        size_t scan_from = *bytes < 2 ? 0 : *bytes - 2;
        *bytes += (size_t)bytes_read;
        text[*bytes] = 0;
        if (*bytes > max_bytes(text)) {
            *bytes = max_bytes(text);
            return free_and_set_errno(text, EFBIG);
        }
        if (bytes_read == 0 || memmem(text + scan_from, *bytes - scan_from, "\0\0", 3))
            return text;
        if (*bytes + READ_CHUNK_BYTES < capacity)
            continue;
        char *larger = realloc(text, capacity *= 2);
        if (!larger)
            return free_and_set_errno(text, ENOMEM);
        text = larger;
    }
    return NULL;
}

static char *read_built_in(const char *path, size_t *bytes)
{
    const struct built_in_file *file = find_built_in(path);
    if (!file || strcmp(file->path, path) != 0)
        return NULL;
    char *text = malloc(file->bytes + 1);
    *bytes = file->bytes;
    return text ? memcpy(text, file->data, file->bytes + 1) : NULL;
}

char *input_file_read(const char *path, size_t (*max_bytes)(const char *beginning), size_t *bytes)
{
    if (strcmp(path, "-") == 0)
        return read_all(STDIN_FILENO, max_bytes, bytes);
    int file = file_open(path);
    if (file < 0)
        return errno == ENOENT ? read_built_in(path, bytes) : NULL;
    char *text = read_all(file, max_bytes, bytes);
    int reason = errno;
    close(file);
    errno = reason;
    return text;
}
