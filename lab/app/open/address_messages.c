/* Words the messages about an address. See address_messages.h. */
#include "lab/app/open/address_messages.h"

#include <string.h>

void address_report_unknown(struct model *model, const char *name)
{
    char nearest_name[ADDRESS_NAME_BYTES] = "";
    struct text nearest = TEXT(nearest_name), message = TEXT(model->message);
    const char *const arguments[4] = {name, nearest_name};
    content_paths_append_nearest(name, &nearest);
    text_clear(&message);
    text_add_template(&message,
                      tr(model->language, "No lesson, world or incident has the address #{0}.",
                         "#{0} 주소에 해당하는 강의, 시나리오, 온콜 장애가 없습니다."),
                      arguments);
    if (nearest_name[0])
        text_add_template(&message, tr(model->language, " Did you mean #{1}?", " #{1}인가요?"),
                          arguments);
    language_clean(&message, 0);
}

void address_warn_version_mismatch(struct model *model, const struct address *address)
{
    struct text message = TEXT(model->message);
    if (!address->version[0] || strcmp(address->version, OUTAGE_VERSION) == 0)
        return;
    text_clear(&message);
    TEXT_TEMPLATE(
        &message,
        tr(model->language,
           "The link is from version {0}, but you are running {1}, so your result will not be "
           "accepted.",
           "링크의 버전({0})과 현재 버전({1})이 달라 이번 실행 결과는 비교에 쓸 수 없습니다."),
        address->version, OUTAGE_VERSION);
}
