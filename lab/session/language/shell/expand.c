/* Expands braces, $?, a few command substitutions and globs, and unrolls `for` loops. */
#include "lab/session/language/shell/internal.h"

#include <string.h>

#include "lab/base/words/words.h"
#include "lab/session/language/shell/paths.h"
#include "sim/balancer/nginx_package.h"
#include "sim/engine/ascii.h"

#define BRACE_DEPTH_MAX  4 /* Brace groups in one word. */
#define BRACE_WORD_BYTES 256
#define LOOP_VALUES_MAX  32

/* --- Braces ----------------------------------------------------------------------------------- */

static bool append_braces(struct command *words, const char *word, unsigned depth);

struct brace_group {
    const char *word, *open, *close;
    unsigned depth;
};

static bool append_alternative(struct command *words, const struct brace_group *group,
                               const char *value, size_t bytes)
{
    char word[BRACE_WORD_BYTES];
    struct text text = TEXT_CLEARED(word);
    text_printf(&text, "%.*s%.*s%s", (int)(group->open - group->word), group->word, (int)bytes,
                value, group->close + 1);
    return !text.cut && group->depth < BRACE_DEPTH_MAX &&
           append_braces(words, word, group->depth + 1);
}

static bool append_brace_range(struct command *words, const struct brace_group *group,
                               const char *dots)
{
    char from[12], to[12], number[12];
    uint32_t value, last;
    text_add_bytes(&TEXT_CLEARED(from), group->open + 1, (size_t)(dots - group->open - 1));
    text_add_bytes(&TEXT_CLEARED(to), dots + 2, (size_t)(group->close - dots - 2));
    if (!word_parse_number(from, &value) || !word_parse_number(to, &last))
        return false;
    for (;; value = value < last ? value + 1 : value - 1) {
        text_add_padded(&TEXT(number), value, from[0] == '0' ? (unsigned)strlen(from) : 1);
        if (!append_alternative(words, group, number, strlen(number)))
            return false;
        if (value == last)
            return true;
    }
}

static bool append_brace_list(struct command *words, const struct brace_group *group)
{
    for (const char *at = group->open + 1; at <= group->close; at += strcspn(at, ",}") + 1)
        if (!append_alternative(words, group, at, strcspn(at, ",}")))
            return false;
    return true;
}

/* Every branch appends a word or fails, so COMMAND_WORDS bounds the work. Braces without a list
 * or a range, such as a hash tag, remain as they are. */
static bool append_braces(struct command *words, const char *word, unsigned depth)
{
    for (const char *open = word; (open = strchr(open, '{')) != NULL; open++) {
        size_t bytes = 1 + strcspn(open + 1, "{}");
        const struct brace_group group = {word, open, open + bytes, depth};
        const char *dots = strstr(open, "..");
        if (*group.close == '{')
            return false;
        if (*group.close && memchr(open, ',', bytes))
            return append_brace_list(words, &group);
        if (*group.close && dots && dots < group.close)
            return append_brace_range(words, &group, dots);
    }
    return command_append(words, word, false);
}

/* --- Substitutions ---------------------------------------------------------------------------- */

static bool append_sequence(struct text *text, const struct job *seq)
{
    uint32_t first = 1, last;
    if (seq->words.count > 3 || !word_parse_number(job_word(seq, seq->words.count - 1u), &last) ||
        (seq->words.count == 3 && !word_parse_number(job_word(seq, 1), &first)))
        return false;
    for (uint32_t i = first; i <= last && !text->cut; i++)
        text_printf(text, "%s%u", i > first ? " " : "", i);
    return true;
}

static bool takes_first_line(const char *rest)
{
    return strcmp(rest, "| head -1") == 0 || strcmp(rest, "| head -n 1") == 0 ||
           strcmp(rest, "| head -n1") == 0;
}

/* The file is missing while nginx is stopped, so the result is empty. */
static bool append_nginx_pid(struct text *text, const struct job *job)
{
    const uint32_t id = nginx_package_owner(job->world, job->machine);
    if (id != 0 && component_at(job->world, id)->up)
        text_add_u64(text, component_pid(job->world, id));
    return id != 0;
}

/* Appends the output of the command inside $(). Returns false if it is not supported. */
static bool append_command_output(struct text *text, const struct job *job, const char *line)
{
    struct job inner = *job;
    const char *rest = shell_split(&inner.words, line);
    const char *name = job_word(&inner, 0), *last = job_word(&inner, inner.words.count - 1u);
    const bool takes_first = rest && word_listed(name, "pgrep") && takes_first_line(rest);
    if (!rest || (*rest && !takes_first))
        return false;
    if (strcmp(name, "seq") == 0)
        return append_sequence(text, &inner);
    if (strcmp(name, "redis-cli") == 0)
        return redis_cli_append_node_id(text, &inner);
    if (strcmp(name, "date") == 0 && inner.words.count == 2 && *last == '+') {
        job_append_date(job, last + 1, text);
        return true;
    }
    if (strcmp(name, "cat") == 0 && inner.words.count == 2 &&
        word_listed(last, "/run/nginx.pid /var/run/nginx.pid"))
        return append_nginx_pid(text, job);
    const char *option = job_word(&inner, 1);
    if (!job->machine || !word_listed(name, "pgrep pidof") ||
        inner.words.count != (word_listed(option, "-f -x") ? 3 : 2))
        return false;

    char pids[400];
    job_append_pids(job, last, strcmp(name, "pidof") == 0 || strcmp(option, "-x") == 0,
                    &TEXT_CLEARED(pids));
    text_add_bytes(text, pids, strcspn(pids, takes_first ? " " : ""));
    return true;
}

static bool append_substituted(struct text *text, struct job *job, const char *word)
{
    char line[COMMAND_BYTES];
    for (const char *at = word; *at; at++) {
        const char *end = strncmp(at, "$(", 2) == 0 ? strchr(at, ')') : NULL;
        if (end)
            text_add_bytes(&TEXT_CLEARED(line), at + 2, (size_t)(end - at - 2));
        if (end && append_command_output(text, job, line)) {
            at = end;
        } else if (job->shell->failed) { /* The inner command has printed its error. */
            return false;
        } else if (strcmp(at, "$REDISCLI_AUTH") == 0) { /* No simulated server has a password. */
            break;
        } else if (strncmp(at, "$?", 2) == 0) {
            text_add_u64(text, job->previous_status);
            at++;
        } else if (*at == '$' && (at[1] == '(' || at[1] == '{' || ascii_is_letter(at[1]))) {
            job_reject(job, "Only {0} are expanded. Type the value itself",
                       "{0}만 치환합니다. 값을 직접 입력하세요",
                       "$(pgrep NAME), $(pidof NAME), $(seq N), $(date +FORMAT), $(redis-cli "
                       "CLUSTER MYID), $?",
                       NULL);
            return false;
        } else {
            text_add_char(text, *at);
        }
    }
    return true;
}

/* Appends the words that an unquoted word becomes. Returns false beyond a limit. */
static bool append_unquoted(struct command *words, const struct job *job, char *word, bool splits)
{
    struct command fields = {0};
    char *state = NULL;
    const char *blanks = splits ? " " : "";
    for (char *at = strtok_r(word, blanks, &state); at; at = strtok_r(NULL, blanks, &state))
        if (!append_braces(&fields, at, 0))
            return false;
    for (unsigned i = 0; i < fields.count; i++) {
        const char *field = command_word(&fields, i);
        if (*field && !glob_append(words, job, field) && !command_append(words, field, false))
            return false;
    }
    return true;
}

bool job_expand(struct job *job)
{
    struct command words = {0};
    for (unsigned i = 0; i < job->words.count; i++) {
        char word[COMMAND_BYTES];
        struct text text = TEXT_CLEARED(word);
        unsigned quoted = job->words.words[i].quoted;
        if (quoted & WORD_LITERAL)
            text_add(&text, job_word(job, i));
        else if (!append_substituted(&text, job, job_word(job, i)))
            return false;
        if (!text.cut &&
            (quoted ? command_append(&words, word, true)
                    : append_unquoted(&words, job, word, strstr(job_word(job, i), "$(") != NULL)))
            continue;
        job_reject(
            job,
            "A command may expand to at most {0} words. Use braces such as {1}, without nesting",
            "명령은 최대 {0}개의 단어로 확장할 수 있습니다. 중괄호는 중첩 없이 {1} 형식으로 쓰세요",
            GROUPED(COMMAND_WORDS), "{1..6}, {a,b}");
        return false;
    }
    job->words = words;
    return true;
}

/* --- `for` loops ------------------------------------------------------------------------------ */

static void append_loop_body(struct text *text, const char *body, const char *end, const char *name,
                             const char *value)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
    size_t bytes = strlen(name);
    for (char quote = 0; body < end; body++) {
        if (strchr("'\"", *body) && (!quote || quote == *body))
            quote = (char)(quote ? 0 : *body);
        size_t brace = body[1] == '{';
        const char *word = body + 1 + brace;
        if (*body != '$' || quote == '\'' || strspn(word, letters) != bytes ||
            strncmp(word, name, bytes) != 0 || (brace && word[bytes] != '}')) {
            text_add_char(text, *body);
            continue;
        }
        text_add(text, value);
        body += bytes + 2 * brace;
    }
}

const char *loop_find_done(const char *line)
{
    struct command words;
    const char *at = shell_split(&words, line);
    if (strcmp(command_word(&words, 0), "for") != 0)
        return NULL;
    for (unsigned count = 0; at && *at; count++) {
        const char *next = shell_split(&words, at + 1), *name = command_word(&words, 0);
        if ((strcmp(name, "do") == 0) != (count == 0)) /* A second `do` is a nested loop. */
            return NULL;
        if (*at == ';' && words.count == 1 && strcmp(name, "done") == 0)
            return at;
        at = next;
    }
    return NULL;
}

static bool reject_loop(struct job *job)
{
    job_reject(job, "A loop takes at most {0} plain values, without nesting: {1}",
               "반복문은 중첩할 수 없고, 값은 {0}개까지 지정할 수 있습니다: {1}",
               GROUPED(LOOP_VALUES_MAX), "for n in 1 2 3; do COMMAND; done");
    return false;
}

bool loop_unroll(struct job *job, const char *line, struct text *text)
{
    struct command words;
    const char *done = loop_find_done(line), *body = shell_split(&job->words, line);
    const char *rest = done ? shell_split(&words, done + 1) : NULL;
    if (!rest || (*rest && *rest != ';' && strncmp(rest, "&&", 2) != 0) || *body != ';' ||
        strcmp(job_word(job, 2), "in") != 0)
        return reject_loop(job);
    body += 1 + strspn(body + 1, " ");
    if (!job_expand(job))
        return false;
    if (strncmp(body, "do ", 3) != 0 || job->words.count < 4 ||
        job->words.count > 3 + LOOP_VALUES_MAX)
        return reject_loop(job);
    text_clear(text);
    for (unsigned i = 3; i < job->words.count; i++) {
        /* The values are pasted into the line, where they must not become syntax. */
        if (strpbrk(job_word(job, i), ";|&>$'\"\\#") || strncmp(job_word(job, i), "for ", 4) == 0 ||
            word_listed(job_word(job, i), "for do done"))
            return reject_loop(job);
        text_add(text, i > 3 ? "; " : "");
        append_loop_body(text, body + 3, done, job_word(job, 1), job_word(job, i));
    }
    text_add(text, rest);
    if (text->cut)
        job_reject(job, "The loop expands to more than {0} bytes",
                   "반복문을 펼친 길이가 {0}바이트를 넘습니다", GROUPED(COMMAND_BYTES), NULL);
    return !text->cut;
}
