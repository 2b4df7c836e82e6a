/* Holds the parts of a trace or a capture. See variant_files.h. */
#include "lab/output/export/variant_files.h"

#include <unistd.h>

FILE *variant_files_get(struct variant_files *files, int variant, uint64_t records)
{
    if (variant < 0)
        return files->base;
    if (!files->variants[variant]) {
        files->variants[variant] = tmpfile();
        files->before[variant] = records - 1;
        files->failed = files->failed || !files->variants[variant];
    }
    return files->variants[variant];
}

void variant_files_cut(struct variant_files *files, int variant, uint64_t records,
                       record_skipper *skip)
{
    FILE *file = variant < 0 ? files->base : files->variants[variant];
    if (!file)
        return;
    rewind(file);
    uint64_t kept = variant < 0 ? 0 : files->before[variant];
    while (kept < records && skip(file))
        kept++;
    const long end = ftell(file);
    if (end >= 0 && fflush(file) == 0 && ftruncate(fileno(file), end) == 0)
        fseek(file, end, SEEK_SET);
}

void variant_files_remove(struct variant_files *files, int variant)
{
    if (files->variants[variant])
        fclose(files->variants[variant]);
    for (int i = variant; i + 1 < VARIANTS_MAX; i++) {
        files->variants[i] = files->variants[i + 1];
        files->before[i] = files->before[i + 1];
    }
    files->variants[VARIANTS_MAX - 1] = NULL;
}

bool variant_files_are_whole(const struct variant_files *files)
{
    for (uint32_t i = 0; i < VARIANTS_MAX; i++)
        if (files->variants[i] && (fflush(files->variants[i]) != 0 || ferror(files->variants[i])))
            return false;
    return !files->failed;
}

void variant_files_close(struct variant_files *files, const FILE *output)
{
    for (uint32_t i = 0; i < VARIANTS_MAX; i++)
        if (files->variants[i])
            fclose(files->variants[i]);
    if (files->base && files->base != output)
        fclose(files->base);
    *files = (struct variant_files){0};
}

void variant_file_copy(FILE *to, FILE *from)
{
    char bytes[BUFSIZ];
    rewind(from);
    for (size_t count; (count = fread(bytes, 1, sizeof bytes, from)) > 0;)
        fwrite(bytes, 1, count, to);
}
