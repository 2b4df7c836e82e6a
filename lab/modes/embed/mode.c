/* The row of the embedded frame in the table of modes. */
#include "lab/modes/embed/mode.h"

#include <stdlib.h>

#include "lab/app/open/address_messages.h"
#include "lab/app/open/linked_run.h"
#include "lab/app/open/open.h"
#include "lab/course/path/home.h"

static bool embed_mode_claims_address(const struct address *address)
{
    return address->embed;
}

/* Opens an address in an embedded frame. If it cannot be played, the frame shows the reason. */
static bool embed_mode_open_address(struct model *model, const struct address *address)
{
    enum shelf shelf = SHELVES;
    uint32_t at = 0;
    char *path = address->run ? NULL : address_content_path(address, &shelf);
    bool is_lesson_loaded = path && shelf == SHELF_LESSONS && home_folder(model, path, &at);
    address_mark_used(model, ADDRESS_EMBED | (address->run ? ADDRESS_RUN : ADDRESS_NAME));
    if (address->run)
        linked_run_open(model, address);
    else if (!path)
        address_report_unknown(model, address->name);
    else if (shelf_has_files(shelf))
        model_open_file(model, path);
    else if (shelf == SHELF_ON_CALL)
        model_tell(model, "%s",
                   tr(model->language,
                      "An incident cannot be embedded because its diagram would reveal the cause. "
                      "Remove &embed from the URL.",
                      "온콜 장애는 구성도에 원인이 드러나므로 삽입할 수 없습니다. URL에서 &embed를 "
                      "제거하세요."));
    free(path);
    screen_enter(model, "embed", is_lesson_loaded ? at + 1 : 0);
    return model->session != NULL;
}

const struct mode embed_mode = {
    .claims_address = embed_mode_claims_address,
    .open_address = embed_mode_open_address,
};
