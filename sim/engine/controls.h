/*
 * Detects and masks control characters in user-supplied text, because a terminal would interpret
 * them.
 */
#ifndef SIM_ENGINE_CONTROLS_H
#define SIM_ENGINE_CONTROLS_H

/* Tests for C0 (except tab and newline), DEL and UTF-8's C1.  `at` is not the final NUL. */
static inline bool is_control(const char *at)
{
    unsigned char byte = (unsigned char)at[0];
    if (byte == 0xc2)
        return ((unsigned char)at[1] & 0xe0) == 0x80;
    return (byte < 0x20 && byte != '\t' && byte != '\n') || byte == 0x7f;
}

/* Replaces each byte of a control character with `?`.  A CR stays if it ends a line. */
static inline void mask_controls(char *at)
{
    for (; *at; at++) {
        if (!is_control(at) || (at[0] == '\r' && at[1] == '\n'))
            continue;
        if ((unsigned char)*at == 0xc2)
            *at++ = '?';
        *at = '?';
    }
}

#endif
