/*
 * A JSON document that is written as it goes: no tree, one pass.
 */
#include "lab/output/export/json.h"

#include <inttypes.h>
#include <unistr.h>

static void string_put(FILE *file, const char *words)
{
    putc('"', file);
    for (const uint8_t *at = (const uint8_t *)words; *at;) {
        ucs4_t code;
        int bytes = u8_strmbtouc(&code, at);
        if (bytes < 0) /* JSON must be UTF-8, but a file name can be in any encoding. */
            fputs("\\ufffd", file);
        else if (code == '"' || code == '\\')
            fprintf(file, "\\%c", *at);
        else if (code < 0x20 || (code >= 0x7F && code < 0xA0))
            fprintf(file, "\\u%04x", (unsigned)code);
        else
            fwrite(at, 1, (size_t)bytes, file);
        at += bytes < 0 ? 1 : bytes;
    }
    putc('"', file);
}

static void name_put(struct json *json, const char *name)
{
    if (json->more[json->depth])
        putc(',', json->file);
    json->more[json->depth] = true;
    if (!name)
        return;
    string_put(json->file, name);
    putc(':', json->file);
}

void json_open(struct json *json, const char *name, char bracket)
{
    name_put(json, name);
    putc(bracket, json->file);
    json->more[++json->depth] = false;
}

void json_close(struct json *json, char bracket)
{
    json->depth--;
    putc(bracket, json->file);
}

void json_string(struct json *json, const char *name, const char *words)
{
    name_put(json, name);
    string_put(json->file, words);
}

void json_u64(struct json *json, const char *name, uint64_t number)
{
    name_put(json, name);
    fprintf(json->file, "%" PRIu64, number);
}

void json_seconds(struct json *json, const char *name, uint64_t time_ns)
{
    char seconds[32];
    text_add_decimal(&TEXT(seconds), (int64_t)((time_ns + MS_NS / 2) / MS_NS), 3);
    name_put(json, name);
    fputs(seconds, json->file);
}

void json_null(struct json *json, const char *name)
{
    name_put(json, name);
    fputs("null", json->file);
}

void json_bool(struct json *json, const char *name, bool truth)
{
    name_put(json, name);
    fputs(truth ? "true" : "false", json->file);
}

void json_number_add(struct text *text, const struct value *value)
{
    switch ((enum unit)value->unit) {
    case UNIT_PERCENT:
        text_add_decimal(text, value->number, 3);
        break;
    case UNIT_DOLLARS:
        text_add_decimal(text, value->number, 2);
        break;
    case UNIT_RATE:
        text_add_decimal(text, value->number / 36 * 10 + value->number % 36 * 10 / 36, 9);
        break;
    case UNIT_TEXT:
    case UNIT_CHOICE:
        text_add(text, value->words);
        break;
    default:
        text_add_i64(text, value->number);
    }
}

void json_value(struct json *json, const char *name, const struct value *value)
{
    char words[96] = "";
    json_number_add(&TEXT(words), value);
    name_put(json, name);
    if (value->unit == UNIT_TEXT || value->unit == UNIT_CHOICE)
        string_put(json->file, words);
    else
        fputs(words, json->file);
}

void json_optional_string(struct json *json, const char *name, const char *text)
{
    if (text && text[0])
        json_string(json, name, text);
    else
        json_null(json, name);
}
