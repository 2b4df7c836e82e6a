/* Exports the files on the simulated disks of Redis servers as real files. */
#include "lab/output/export/disk_files.h"

#include <errno.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/export_folder.h"
#include "lab/session/share/values.h"
#include "lab/tui/term/wall_clock.h"
#include "sim/redis/journal/journal.h"
#include "sim/redis/real_files.h"
#include "sim/engine/need.h"

struct disk_files {
    struct session *session;
    struct folder folder;
    uint32_t file_count;
    int write_errno; /* The errno of the failed write. */
    bool is_out_of_memory;
};

static void write_exported_bytes(void *user, const char *bytes, size_t count)
{
    fwrite(bytes, 1, count, user);
}

/* Writes one file, such as NAME/dump.rdb, or VARIANT/NAME/dump.rdb for a variant. */
static bool file_write(struct disk_files *files, const struct variant *variant, uint32_t redis,
                       uint32_t file)
{
    struct world *world = variant->world;
    char path[256];
    struct text text = TEXT(path);
    text_printf(&text, "%s%s%s/", variant->name, variant->name[0] ? "/" : "",
                component_at(world, redis)->name);
    real_file_append_path(&text, world, file);
    FILE *out = folder_create_file(&files->folder, path);
    if (out) {
        uint64_t now_ms = world->now_ns / MS_NS;
        files->is_out_of_memory =
            !real_file_write(world, file, wall_ms() - now_ms, write_exported_bytes, out);
        bool written = !ferror(out);
        if (fclose(out) == 0 && written && !files->is_out_of_memory) {
            files->file_count++;
            return true;
        }
    }
    files->write_errno = errno;
    return false;
}

static bool redis_files_write(struct disk_files *files, const struct variant *variant,
                              uint32_t redis)
{
    uint32_t file = real_file_next(variant->world, redis, 0);
    for (; file != 0; file = real_file_next(variant->world, redis, file))
        if (!file_write(files, variant, redis, file))
            return false;
    return true;
}

static bool variant_write(struct disk_files *files, const struct variant *variant)
{
    for (uint32_t id = 0; (id = component_next(variant->world, id, KIND_STORE)) != 0;)
        if (!redis_files_write(files, variant, id))
            return false;
    return true;
}

/* Writes a README that explains what the files are and how to inspect them. */
static bool readme_write(struct disk_files *files)
{
    char time[40] = "";
    FILE *out = folder_create_file(&files->folder, "README.txt");
    value_add_exact(&TEXT(time), session_now(files->session), UNIT_DURATION, NULL);
    if (out) {
        fprintf(out,
                tr(files->session->options.language,
                   "outage: the files on each store's simulated disk at %s of simulated time\n\n"
                   "    redis-check-rdb STORE/dump.rdb\n"
                   "    redis-check-aof STORE/appendonlydir/appendonly.aof.manifest\n"
                   "    redis-server --dir STORE                     # loads dump.rdb\n"
                   "    redis-server --dir STORE --appendonly yes    # loads appendonlydir\n\n"
                   "TTLs count down from the time of the export. The next export replaces this "
                   "folder.\n",
                   "outage: 시뮬레이션 시각 %s 기준으로 각 store의 디스크에 있던 파일입니다.\n\n"
                   "    redis-check-rdb STORE/dump.rdb\n"
                   "    redis-check-aof STORE/appendonlydir/appendonly.aof.manifest\n"
                   "    redis-server --dir STORE                     # dump.rdb를 읽습니다\n"
                   "    redis-server --dir STORE --appendonly yes    # appendonlydir를 읽습니다\n\n"
                   "TTL은 내보낸 시점부터 줄어듭니다. 다시 내보내면 이 폴더를 덮어씁니다.\n"),
                time);
        bool written = !ferror(out);
        if (fclose(out) == 0 && written)
            return true;
    }
    files->write_errno = errno;
    return false;
}

/* Returns the first Redis server's name, for the hint that is shown when no server has a file. */
static const char *first_redis_name(const struct session *session)
{
    const struct world *world = session->variants[0].world;
    uint32_t redis = component_next(world, 0, KIND_STORE);
    return redis == 0 ? "cache" : component_at(world, redis)->name;
}

static bool all_files_write(struct disk_files *files, struct error *error)
{
    const struct session *session = files->session;
    bool written = readme_write(files);
    for (uint32_t i = 0; i < session->variant_count && written; i++)
        written = variant_write(files, &session->variants[i]);
    if (files->is_out_of_memory)
        return error_set(error, ERROR_WORLD_MEMORY, 0, NULL);
    if (!written)
        return error_set(error, ERROR_NO_FOLDER, 1, files->folder.path,
                         strerror(files->write_errno));
    return files->file_count != 0 ||
           error_set(error, ERROR_NO_STORE_FILES, 0, first_redis_name(session));
}

bool disk_files_write(struct session *session, const char *folder, bool no_values,
                      struct error *error)
{
    for (uint32_t i = 0; i < session->variant_count; i++)
        if (journal_range_keys(session->variants[i].world) != 0)
            return error_set(error, ERROR_STORE_COUNTED_EXPORT, 0, NULL);

    struct disk_files files = {.session = session_for_export(session, no_values, error)};
    const bool written = files.session && folder_open(&files.folder, folder, error) &&
                         folder_close(&files.folder, all_files_write(&files, error), error);
    if (files.session != session)
        session_close(files.session);
    return written;
}

bool act_files(struct session *session, struct call *call)
{
    const bool no_values = strcmp(command_word(call->command, 2), "keep-values") != 0;
    if (!need_count(call->command, 2, 3u - no_values, lab_command_find("files")->usage,
                    call->error))
        return false;
    if (!disk_files_write(session, command_word(call->command, 1), no_values, call->error))
        return false;
    static const struct words success_message = {
        {"Exported the files to %s. Its README.txt explains how to read them.",
         "파일을 %s 폴더로 내보냈습니다. 읽는 방법은 README.txt를 참고하세요."}};
    session_say_written(session, call, &success_message);
    session_say_values_note(session, call, no_values);
    return true;
}
