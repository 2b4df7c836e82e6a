/* Reads a whole input file from disk, a pipe, standard input or the built-in files. */
#include "lab/base/files/input_file.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "lab/base/files/alloc.h"
#include "lab/base/files/built_in.h"

#define READ_CHUNK_BYTES ((size_t)1 << 16)
#define FIFO_TIMEOUT_MS  3000 /* How long to wait for the first data from a FIFO. */

/* Opens the file without blocking on a FIFO that may never get a writer. */
static int file_open(const char *path, const struct stat *status)
{
    int file = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (file < 0)
        return file;
    struct pollfd poll_fd = {.fd = file, .events = POLLIN};
    int reason = S_ISDIR(status->st_mode) ? EISDIR : 0;
    /* A /dev/fd/N pipe already has a writer, so it gets no timeout. */
    if (S_ISFIFO(status->st_mode) && strncmp(path, "/dev/", 5) != 0 &&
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

static char *copy_text(const char *text, size_t length, size_t *bytes)
{
    *bytes = length;
    return memcpy(xmalloc(length + 1), text, length + 1);
}

static char *read_built_in(const char *path, size_t *bytes)
{
    const struct built_in_file *file = find_built_in(path);
    if (!file || strcmp(file->path, path) != 0)
        return NULL;
    return copy_text(file->data, file->bytes, bytes);
}

/* --- The cache -------------------------------------------------------------------------------- */

/* Lists and screens read the same small files many times. Entries are only added at the front, so
 * the mutex guards only the list's head. */
static struct cached_file {
    struct cached_file *next;
    dev_t device;
    ino_t inode;
    time_t changed_at;
    size_t bytes;
    char text[];
} *cached_files;
static pthread_mutex_t cache_mutex = PTHREAD_MUTEX_INITIALIZER;

static const struct cached_file *cache_find(const struct stat *status)
{
    pthread_mutex_lock(&cache_mutex);
    const struct cached_file *file = cached_files;
    pthread_mutex_unlock(&cache_mutex);
    while (file && (file->inode != status->st_ino || file->device != status->st_dev ||
                    file->changed_at != status->st_ctime))
        file = file->next;
    return file;
}

static void cache_add(const struct stat *status, const char *text, size_t bytes)
{
    /* A file that has just changed may change again within the same second, which its timestamp
     * would not show. The files in /proc change without one, and report no size. */
    if (status->st_ctime >= time(NULL) - 1 || !bytes || bytes != (size_t)status->st_size ||
        bytes > READ_CHUNK_BYTES)
        return;

    struct cached_file *file = xmalloc(sizeof *file + bytes + 1);
    pthread_mutex_lock(&cache_mutex);
    *file = (struct cached_file){.next = cached_files,
                                 .device = status->st_dev,
                                 .inode = status->st_ino,
                                 .changed_at = status->st_ctime,
                                 .bytes = bytes};
    memcpy(file->text, text, bytes + 1);
    cached_files = file;
    pthread_mutex_unlock(&cache_mutex);
}

char *input_file_read(const char *path, size_t (*max_bytes)(const char *beginning), size_t *bytes)
{
    struct stat status;
    if (strcmp(path, "-") == 0)
        return read_all(STDIN_FILENO, max_bytes, bytes);
    if (stat(path, &status) != 0)
        return errno == ENOENT ? read_built_in(path, bytes) : NULL;
    const struct cached_file *cached = cache_find(&status);
    if (cached && cached->bytes <= max_bytes(cached->text))
        return copy_text(cached->text, cached->bytes, bytes);

    int file = file_open(path, &status);
    if (file < 0)
        return NULL;
    char *text = read_all(file, max_bytes, bytes);
    int reason = errno;
    close(file);
    if (text)
        cache_add(&status, text, *bytes);
    errno = reason;
    return text;
}

static size_t content_max_bytes(const char *)
{
    return (size_t)32 << 20;
}

char *input_file_read_content(const char *path)
{
    size_t bytes;
    return input_file_read(path, content_max_bytes, &bytes);
}
