/* Describes two variants as lines of text. */
#include "lab/app/compare/variant_text.h"

#include "lab/app/snapshot/variant_snapshots.h"

const char *comparison_describe_tie(const struct model *model)
{
    if (session_hides(model->session))
        return tr(model->language, "The differences are shown after your guess.",
                  "차이는 예측 후에 공개됩니다.");
    return tr(model->language, "So far, the change makes no real difference to users.",
              "아직 사용자가 겪은 영향에는 뚜렷한 차이가 없습니다.");
}

void comparison_append_period(struct text *to, const struct model *model)
{
    char seconds[24];
    const uint64_t split_ns = variants_get_split(model)->time_ns;
    text_add_fixed(&TEXT(seconds), (int64_t)(split_ns / (100 * MS_NS)), 1);
    if (split_ns)
        TEXT_TEMPLATE(to, tr(model->language, "Since {0} s, ", "{0}초 이후 "), seconds);
}

static void append_changes(struct text *to, const struct model *model)
{
    const struct twins *comparison = &model->twins;
    bool a_changed = comparison->changes[0] > 0, b_changed = comparison->changes[1] > 0;
    if (!a_changed && !b_changed) {
        text_add(to,
                 tr(model->language, "A and B are still identical. `b: COMMAND` changes only B.",
                    "A와 B는 아직 같습니다. `b: 명령`을 입력하면 B만 바뀝니다."));
        return;
    }
    text_add(to, a_changed ? tr(model->language, "Changes:", "변경 사항:")
                           : tr(model->language, "Changed in B:", "B의 변경 사항:"));
    for (unsigned side = 0; side < 2; side++) {
        if (!comparison->changes[side])
            continue;
        text_add(to, !a_changed ? " " : side ? "   B  " : "   A  ");
        text_add(to, comparison->change[side]);
    }
}

void twins_add(struct text *to, const struct model *model)
{
    for (unsigned side = 0; side < 2; side++) {
        const uint32_t variant = twins_variant(model, side);
        const struct impact impact = comparison_get_impact(model, variant);
        text_printf(to, "%c  %s  ", 'A' + side, session_variant(model->session, variant)->name);
        if (session_hides(model->session))
            text_add(to, tr(model->language, "shown after your guess", "예측 후 공개"));
        else
            impact_append_line(to, &impact, model->language);
        text_add_char(to, '\n');
    }
    append_changes(to, model);
    text_add_char(to, '\n');

    struct comparison_item items[COMPARISON_ITEMS_MAX];
    const unsigned count = comparison_list_differences(model, items);
    if (count)
        comparison_append_period(to, model);
    else
        text_add(to, comparison_describe_tie(model));
    for (unsigned i = 0; i < count; i++)
        text_printf(to, "%s%s %s -> %s", i ? "   " : "", items[i].label, items[i].values[0],
                    items[i].values[1]);
    text_add_char(to, '\n');
}
