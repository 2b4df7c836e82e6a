/* Finds an unused file name for a Markdown page, and reports whether saving it succeeded. */
#include "lab/app/view/markdown_file.h"

#include <string.h>
#include <unistd.h>

#include "lab/tui/term/host.h"

#define MAX_COPIES 1000

struct output_file *markdown_open(const char *stem, char name[MARKDOWN_NAME_BYTES],
                                  struct error *error)
{
    struct stat status;
    snprintf(name, MARKDOWN_NAME_BYTES, "%s.md", stem);
    if (host_is_page()) /* The browser chooses the download's final name. */
        return output_file_open(name, NULL, error);
    for (unsigned copy = 2; copy < MAX_COPIES && lstat(name, &status) == 0; copy++)
        snprintf(name, MARKDOWN_NAME_BYTES, "%s-%u.md", stem, copy);
    return output_file_new(name, error);
}

void markdown_saved(struct model *model, const char *name)
{
    char folder[LINE_BYTES - MARKDOWN_NAME_BYTES - 40];
    bool has_folder = !host_is_page() && getcwd(folder, sizeof folder);
    host_file_written(name);
    model_tell(model, tr(model->language, "Saved as %s%s%s", "저장했습니다: %s%s%s"),
               has_folder ? folder : "", has_folder && folder[1] ? "/" : "", name);
}

void markdown_failed(struct model *model, const struct error *error)
{
    struct text message = TEXT(model->message);
    text_add(&message, tr(model->language, "Nothing was saved: ", "저장하지 못했습니다: "));
    error_add(&message, error, model->language);
}

void markdown_save(struct model *model, const char *stem,
                   void (*write_page)(FILE *file, const struct model *model))
{
    char name[MARKDOWN_NAME_BYTES];
    struct error error;
    struct output_file *output = markdown_open(stem, name, &error);
    if (output)
        write_page(output->stream, model);
    if (output && output_file_commit(output, &error))
        markdown_saved(model, name);
    else
        markdown_failed(model, &error);
}
