/* The field of the search, and the keys of its list. */
#include "lab/screens/found/screen.h"

#include "lab/app/keys.h"
#include "lab/screens/found/search.h"

static void ask(struct model *model)
{
    model->asking = FIELD_SEARCH;
    model->message[0] = 0;
    field_clear(&model->field);
}

static void open_search(struct model *model, uint64_t which)
{
    (void)which;
    ask(model);
}

static uint64_t cursor(const struct model *model)
{
    return found_of(model)->cursor;
}

static const struct action search_keys[] = {
    {"Enter", ON_LINE, {"search", "검색"}, .call = search_run},
    {"Esc", ON_LINE, {"cancel", "취소"}, .call = keys_leave_field},
    {0}};

const struct screen search_field = {
    .keys = search_keys,
    .stands = FIELD_IN_PROMPT,
    .label = {"setting, metric or error text", "설정, 지표, 오류 문구"}};

static const struct action keys[] = {{"Enter", ON_LINE, {"open", "열기"}, .call = search_follow},
                                     {.also = escape_keys},
                                     {"/", ON_LINE, {"search", "검색"}, .call = ask},
                                     {.also = list_keys},
                                     {.also = page_keys},
                                     {0}};

const struct screen found_screen = {.name = "found",
                                    .bytes = sizeof(struct found),
                                    .help = {"What the search found", "검색 결과"},
                                    .shows = SHOWS_WORK,
                                    .back = TO_HOME,
                                    .draw = view_found,
                                    .keys = keys,
                                    .step = search_step,
                                    .cursor = cursor,
                                    .open = open_search};
