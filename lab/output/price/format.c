/* Parses and formats amounts of money and machine sizes. */
#include "lab/output/price/price.h"
#include "sim/engine/ascii.h"

#define MAX_PRICE_AMOUNT                                                                           \
    1000000000000ull /* Limits one price, so that sums cannot overflow 64 bits. */

/* Parses digits, optionally grouped in threes by commas. Returns the rest of the text, or NULL
 * if the number is invalid. */
static const char *parse_grouped_integer(const char *at, uint64_t *number)
{
    *number = 0;
    if (!ascii_is_digit(*at))
        return NULL;
    for (; ascii_is_digit(*at) || *at == ','; at++) {
        if (*at != ',')
            *number = *number * 10 + (uint64_t)(*at - '0');
        else if (!ascii_is_digit(at[1]) || !ascii_is_digit(at[2]) || !ascii_is_digit(at[3]) ||
                 ascii_is_digit(at[4]))
            return NULL;
        if (*number > MAX_PRICE_AMOUNT)
            return NULL;
    }
    return at;
}

bool money_parse_won(const char *string, uint64_t *won)
{
    const char *rest = parse_grouped_integer(string, won);
    return rest && !*rest;
}

bool money_parse_dollars(const char *string, uint64_t *cents)
{
    const char *rest = parse_grouped_integer(string, cents);
    if (!rest)
        return false;
    *cents *= 100;
    if (rest[0] == '.' && ascii_is_digit(rest[1])) {
        *cents += (uint64_t)(rest[1] - '0') * 10;
        rest += 2;
        if (ascii_is_digit(*rest))
            *cents += (uint64_t)(*rest++ - '0');
    }
    return !*rest;
}

void money_add_won(struct text *text, uint64_t won, enum language language)
{
    text_printf(text, tr(language, "%s won", "%s원"), GROUPED(won));
}

void money_add_dollars(struct text *text, uint64_t cents)
{
    value_add_screen(text, &(struct value){.unit = UNIT_DOLLARS, .number = (int64_t)cents});
}

void money_add_amount(struct text *text, uint64_t amount, bool is_won, enum language language)
{
    if (is_won)
        money_add_won(text, amount, language);
    else
        money_add_dollars(text, amount);
}

void money_add(struct text *text, struct money money, enum language language)
{
    money_add_dollars(text, money.cents);
    text_add(text, tr(language, " (", "("));
    money_add_won(text, money.won, language);
    text_add_char(text, ')');
}

void price_add_size(struct text *text, uint64_t cores, uint64_t ram_bytes, enum language language)
{
    text_add_grouped(text, cores);
    text_add(text, language == LANGUAGE_KO ? "코어, " : cores == 1 ? " core, " : " cores, ");
    value_add_exact(text, ram_bytes, UNIT_SIZE, NULL);
}

void cost_add_too_large(struct text *text, const struct cost *cost, enum language language)
{
    text_add(text, cost->first_too_large);
    if (cost->too_large_count > 1)
        text_printf(
            text,
            tr(language,
               " and %s more are larger than every size in prices.lab, so they have no price",
               " 외 %s대는 prices.lab의 어느 사양보다도 커서 요금을 알 수 없습니다"),
            GROUPED(cost->too_large_count - 1));
    else
        text_add(text, tr(language, " is larger than every size in prices.lab, so it has no price",
                          " 호스트는 prices.lab의 어느 사양보다도 커서 요금을 알 수 없습니다"));
}
