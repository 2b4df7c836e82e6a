/* Masks the passwords in AUTH, HELLO ... AUTH, MIGRATE, CONFIG SET and ACL SETUSER. */
#include "lab/session/history/secrets.h"

#include <stdlib.h>
#include <string.h>

#include "sim/net/redis_string.h"

/* Overwrites an argument with asterisks. It must point into writable memory. */
static void mask_argument(struct string argument)
{
    char *to;
    memcpy(&to, &argument.at, sizeof to);
    memset(to, '*', argument.bytes);
}

static bool ends_in(struct string argument, const char *suffix)
{
    uint32_t bytes = (uint32_t)strlen(suffix);
    return argument.bytes >= bytes &&
           string_is((struct string){argument.at + argument.bytes - bytes, bytes}, suffix);
}

/* Matches settings such as requirepass, masterauth and tls-key-file-pass. */
static bool is_password_setting(struct string parameter)
{
    return ends_in(parameter, "pass") || ends_in(parameter, "auth");
}

/* AUTH PASSWORD | AUTH USER PASSWORD */
static void hide_auth(const char *at, const char *end)
{
    struct string argument;
    for (bool first = true; string_next(&at, end, &argument); first = false)
        if (!first || at == end)
            mask_argument(argument);
}

/* Masks the password in an option of HELLO (AUTH USER PASSWORD) or MIGRATE (AUTH PASSWORD or
 * AUTH2 USER PASSWORD). `password_offset` is the password's position after AUTH. */
static void hide_option(const char *at, const char *end, uint32_t password_offset)
{
    struct string argument;
    for (uint32_t remaining = 0; string_next(&at, end, &argument);) {
        if (remaining > 0 && --remaining == 0)
            mask_argument(argument);
        else if (remaining == 0 && string_is(argument, "AUTH"))
            remaining = password_offset;
        else if (remaining == 0 && string_is(argument, "AUTH2"))
            remaining = 2;
    }
}

/* CONFIG SET PARAMETER VALUE ... */
static void hide_config(const char *at, const char *end)
{
    struct string argument, parameter;
    if (!string_next(&at, end, &argument) || !string_is(argument, "SET"))
        return;
    while (string_next(&at, end, &parameter) && string_next(&at, end, &argument))
        if (is_password_setting(parameter))
            mask_argument(argument);
}

/* ACL SETUSER NAME >PASSWORD #HASH ... */
static void hide_acl(const char *at, const char *end)
{
    struct string argument;
    while (string_next(&at, end, &argument))
        if (argument.bytes > 1 && strchr("><#!", argument.at[0]) != NULL)
            mask_argument((struct string){argument.at + 1, argument.bytes - 1});
}

static void mask_command_passwords(struct string command, const char *at, const char *end)
{
    if (string_is(command, "AUTH"))
        hide_auth(at, end);
    else if (string_is(command, "CONFIG"))
        hide_config(at, end);
    else if (string_is(command, "ACL"))
        hide_acl(at, end);
    else
        hide_option(at, end, string_is(command, "HELLO") ? 2 : 1);
}

/* This runs for every request, so most commands are ruled out by their first letter. */
static bool may_have_password(struct string command)
{
    switch (command.at[0] & ~0x20) {
    case 'A':
        return string_is(command, "AUTH") || string_is(command, "ACL");
    case 'C':
        return string_is(command, "CONFIG");
    case 'H':
        return string_is(command, "HELLO");
    case 'M':
        return string_is(command, "MIGRATE");
    default:
        return false;
    }
}

char *secrets_hide(struct external_app_input *input)
{
    struct string command;
    const char *at = input->packed_args;
    if (input->kind != EXTERNAL_APP_SEND ||
        !string_next(&at, input->packed_args + input->bytes, &command))
        return NULL;
    if (!may_have_password(command))
        return NULL;
    char *copy = malloc(input->bytes);
    if (copy == NULL)
        abort(); /* Otherwise the password would be recorded. */
    memcpy(copy, input->packed_args, input->bytes);
    mask_command_passwords(command, copy + (at - input->packed_args), copy + input->bytes);
    input->packed_args = copy;
    return copy;
}
