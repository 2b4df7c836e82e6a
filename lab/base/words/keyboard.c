/* Maps Hangul to the keys of the two-set layout. See keyboard.h. */
#include "lab/base/words/keyboard.h"

enum { HANGUL_CONSONANTS = 0x3131, HANGUL_VOWELS = 0x314f, HANGUL_SYLLABLES = 0xac00 };

/* The tables follow the order of Unicode. */
static bool keyboard_append_letter(struct text *text, unsigned point)
{
    static const char initials[] = "rRseEfaqQtTdwWczxvg";
    static const char consonants[30][3] = {"r",  "R",  "rt", "s",  "sw", "sg", "e", "E", "f", "fr",
                                           "fa", "fq", "ft", "fx", "fv", "fg", "a", "q", "Q", "qt",
                                           "t",  "T",  "d",  "w",  "W",  "c",  "z", "x", "v", "g"};
    static const char vowels[21][3] = {"k",  "o", "i", "O",  "j",  "p",  "u", "P", "h",  "hk", "ho",
                                       "hl", "y", "n", "nj", "np", "nl", "b", "m", "ml", "l"};
    static const char finals[28][3] = {"",   "r",  "R",  "rt", "s",  "sw", "sg", "e", "f",  "fr",
                                       "fa", "fq", "ft", "fx", "fv", "fg", "a",  "q", "qt", "t",
                                       "T",  "d",  "w",  "c",  "z",  "x",  "v",  "g"};

    const unsigned syllable = point - HANGUL_SYLLABLES;
    if (point - HANGUL_CONSONANTS < 30)
        text_add(text, consonants[point - HANGUL_CONSONANTS]);
    else if (point - HANGUL_VOWELS < 21)
        text_add(text, vowels[point - HANGUL_VOWELS]);
    else if (syllable < 19 * 21 * 28)
        text_printf(text, "%c%s%s", initials[syllable / (21 * 28)], vowels[syllable / 28 % 21],
                    finals[syllable % 28]);
    else
        return false;
    return true;
}

bool keyboard_append_latin(struct text *text, const char *word)
{
    bool has_hangul = false;
    for (const unsigned char *at = (const unsigned char *)word; *at;) {
        if ((at[0] & 0xf0) == 0xe0 && at[1] && at[2] &&
            keyboard_append_letter(text,
                                   (at[0] & 0xfu) << 12 | (at[1] & 0x3fu) << 6 | (at[2] & 0x3fu))) {
            has_hangul = true;
            at += 3;
        } else {
            text_add_char(text, (char)*at++);
        }
    }
    return has_hangul;
}
