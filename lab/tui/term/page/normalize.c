/*
 * Replaces libunistring's u8_normalize in the browser build. The browser does the composition, so
 * the download needs no normalization tables.
 */
#include <stdlib.h>
#include <string.h>
#include <uninorm.h>

#include "lab/tui/term/page/page.h"

/* The only normalization form that the lab uses. */
const struct unicode_normalization_form {
    char unused;
} uninorm_nfc = {0};

uint8_t *u8_normalize(uninorm_t form, const uint8_t *text, size_t bytes, uint8_t *buffer,
                      size_t *size)
{
    size_t buffer_bytes = buffer ? *size : 0;
    uint8_t *composed = worker_compose(text, bytes, size);
    if (!composed || !buffer || *size > buffer_bytes)
        return composed;
    memcpy(buffer, composed, *size);
    free(composed);
    return buffer;
}
