/* Reads exact and approximate counts. See quantities.h. */
#include "lab/base/paste/quantities.h"

#include <string.h>

#include "lab/base/words/amount.h"

/* A word comes before any that it starts with. */
static const struct {
    const char *word;
    struct quantity quantity;
} quantity_words[] = {{"none", {0, 0}},
                      {"zero", {0, 0}},
                      {"없음", {0, 0}},
                      {"한두", {1, 2}},
                      {"두세", {2, 3}},
                      {"one", {1, 1}},
                      {"하나", {1, 1}},
                      {"한", {1, 1}},
                      {"two", {2, 2}},
                      {"두", {2, 2}},
                      {"three", {3, 3}},
                      {"세", {3, 3}},
                      {"four", {4, 4}},
                      {"five", {5, 5}},
                      {"다섯", {5, 5}},
                      {"tens of thousands", {10000, 99999}},
                      {"수만", {10000, 99999}},
                      {"몇만", {10000, 99999}},
                      {"tens", {10, 99}},
                      {"dozens", {10, 99}},
                      {"수십만", {100000, 999999}},
                      {"수십", {10, 99}},
                      {"몇십", {10, 99}},
                      {"hundreds", {100, 999}},
                      {"수백만", {1000000, 9999999}},
                      {"수백", {100, 999}},
                      {"몇백", {100, 999}},
                      {"thousands", {1000, 9999}},
                      {"수천", {1000, 9999}},
                      {"몇천", {1000, 9999}}};

const char *quantity_read(const char *text, struct quantity *quantity)
{
    for (size_t i = 0; i < sizeof quantity_words / sizeof *quantity_words; i++) {
        const size_t bytes = strlen(quantity_words[i].word);
        if (strncmp(text, quantity_words[i].word, bytes) == 0) {
            *quantity = quantity_words[i].quantity;
            return text + bytes;
        }
    }

    amount_wide thousandths = 0;
    if (*text < '0' || *text > '9' || !amount_read_number(&text, UNIT_COUNT, &thousandths))
        return NULL;
    quantity->min = quantity->max = (int64_t)(thousandths / 1000);
    return text;
}

bool quantity_has_unit(const char *rest)
{
    rest += strspn(rest, " ");
    return amount_match_unit(rest, UNIT_DURATION) || amount_match_unit(rest, UNIT_SIZE);
}
