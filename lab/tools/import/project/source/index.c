/* Parses Java and Kotlin files into classes and methods with their annotations. */
#include "lab/tools/import/project/source/index.h"

#include "lab/base/files/alloc.h"
#include "lab/tools/import/common/plan.h"

#define NESTING_MAX   16U
#define TYPE_KEYWORDS "class interface object enum record"
#define KOTLIN_MEMBERS                                                                             \
    "@ fun val var class interface object private protected internal public override open "        \
    "suspend companion data enum init"

static const struct {
    const char *names;
    uint32_t flags;
} annotations[] = {
    {"Async", METHOD_ASYNC},
    {"Scheduled KafkaListener RabbitListener SqsListener JmsListener PostConstruct PreDestroy",
     METHOD_JOB},
    {"FeignClient", METHOD_FEIGN},
    {"TransactionalEventListener PostConstruct PreDestroy", METHOD_NO_TRANSACTION},
    {"FeignClient HttpExchange GetExchange", METHOD_REMOTE},
    {"PostExchange PutExchange PatchExchange DeleteExchange", METHOD_REMOTE | METHOD_UNSAFE},
    {"RestController Controller GetMapping RequestMapping", METHOD_ENDPOINT},
    {"PostMapping PutMapping PatchMapping DeleteMapping", METHOD_ENDPOINT | METHOD_UNSAFE}};

/* Reads the annotation whose @ is at `at`, and returns the token after it. */
static uint32_t annotation_read(const struct source_scan *scan, uint32_t at,
                                struct source_method *member)
{
    const struct source_file *file = scan->file;
    for (at++; token_is(file, at + 1, ". :");)
        at += 2;
    uint32_t end = token_is(file, at + 1, "(") ? token_next(file, at + 1) : at + 1;
    for (size_t i = 0; i < sizeof annotations / sizeof *annotations; i++)
        member->flags |= token_is(file, at, annotations[i].names) ? annotations[i].flags : 0;
    member->flags |= token_find(file, at, end, "POST PUT PATCH DELETE") ? METHOD_UNSAFE : 0;
    if (token_is(file, at, "MessageMapping Scheduled")) /* These have threads of their own. */
        member->flags &= ~(uint32_t)METHOD_ENDPOINT;
    if (token_is(file, at, "FeignClient"))
        sscanf(file->text + (token_at(file, at)->start - file->code), "%*[^\")]\"%47[^\"]",
               member->service);
    if (!token_is(file, at, "Transactional"))
        return end;
    const char *start = token_at(file, at)->start;
    char *text = xstrndup(file->text + (start - file->code),
                          (size_t)(token_at(file, end - 1)->start - start));
    uint32_t read_only = token_find(file, at, end, "readOnly");
    /* A method's annotation replaces that of its class as a whole. */
    member->flags &= ~(uint32_t)(METHOD_TRANSACTIONAL | METHOD_READ_ONLY);
    if (!token_find(file, at, end, "NOT_SUPPORTED NEVER SUPPORTS") &&
        !import_has(text, "kafka|rabbit|mongo"))
        member->flags |= METHOD_TRANSACTIONAL;
    if (read_only && token_is(file, read_only + 2, "true"))
        member->flags |= METHOD_READ_ONLY;
    member->transaction = (struct source_line){file->path, token_at(file, at)->line};
    free(text);
    return end;
}

/* Kotlin has no semicolons, so a member ends where a line starts another one. */
static bool is_member_end(const struct source_file *file, uint32_t at)
{
    return token_is(file, at, "; }") || at >= file->end ||
           (file->is_kotlin && token_is(file, at, KOTLIN_MEMBERS) &&
            token_at(file, at)->line > token_at(file, at - 1)->line);
}

/* Adds the method whose declaration begins at `start`, and returns the token after it. */
static uint32_t method_read(struct source_scan *scan, struct source_method method, uint32_t type,
                            uint32_t start, uint32_t name)
{
    const struct source_file *file = scan->file;
    struct source_index *index = scan->index;
    uint32_t open = name + 1;
    while (!is_member_end(file, open) && !token_is(file, open, "{ ="))
        open = token_next(file, open);
    uint32_t close = token_at(file, open)->match;
    if (token_is(file, open, "="))
        while (!is_member_end(file, close))
            close = token_next(file, close);
    method.name = token_hash(file, name);
    method.qualified_name = source_qualified_name(file, type, name);
    method.profile = xstrdup(source_profile_at(file, token_at(file, name)->start));
    method.flags |= type && !token_find(file, start, name, "static") ? METHOD_MEMBER : 0;
    method.flags |= scan->has_timeout ? METHOD_MAY_HAVE_TIMEOUT : 0;
    if (token_is(file, name, "doFilter* preHandle resolveArgument"))
        method.flags |= METHOD_FILTER;
    else if (token_is(file, name, "loadUser* onAuthentication*"))
        method.flags |= METHOD_ENDPOINT;
    else if (token_find(
                 file, start, open,
                 "ApplicationArguments ApplicationReadyEvent ApplicationRunner CommandLineRunner "
                 "JobExecutionContext StepContribution afterPropertiesSet") ||
             (token_is(file, name, "run") && scan->is_runner))
        method.flags |= METHOD_JOB;
    if (method.name == method.type) /* A bean's constructor runs at startup. */
        method.flags = METHOD_NO_TRANSACTION | METHOD_JOB;
    if (token_find(file, start, open,
                   "Future CompletableFuture ListenableFuture Mono Flux suspend"))
        method.flags |= METHOD_FUTURE;
    if (close > open) /* A default method of a Feign client sends no request by itself. */
        method.flags &= ~(uint32_t)METHOD_REMOTE;
    if (import_has(method.qualified_name, "outbox") ||
        (scan->has_outbox && (method.flags & METHOD_JOB)) ||
        token_find(file, start, close, "outbox* Outbox*"))
        method.flags |= METHOD_OUTBOX;
    *ARRAY_PUSH(index->methods, index->method_count) = method;
    calls_scan(scan, open, close);
    return token_is(file, open, "{") ? close + 1 : close;
}

/* Reads the supertypes after a class's name.  Returns its `{`, or its end if it has no body. */
static uint32_t header_read(const struct source_file *file, uint32_t name,
                            struct source_method *type)
{
    uint32_t at = name, count = 0;
    memset(type->supertypes, 0, sizeof type->supertypes);
    type->type = token_hash(file, name);
    for (; !token_is(file, at, "{") && !is_member_end(file, at); at = token_next(file, at))
        if (token_is(file, at, "extends implements : ,") && count < SUPERTYPES_MAX)
            type->supertypes[count++] = token_hash(file, at + 1);
    return at;
}

/* Reads the members after the brace `open`, which is 0 for the file itself. */
static void members_read(struct source_scan *scan, uint32_t open, const struct source_method *owner,
                         uint32_t type, unsigned depth)
{
    const struct source_file *file = scan->file;
    const uint32_t close = open ? token_at(file, open)->match : file->end;
    /* `own_annotations` omits the annotations of the class, which a nested class does not
     * inherit. */
    const struct source_method unannotated = {.module = scan->module};
    struct source_method member = *owner, own_annotations = unannotated;
    bool has_fun = false;
    for (uint32_t at = open + 1, start = at; at < close;) {
        if (token_is(file, at, "@")) {
            annotation_read(scan, at, &own_annotations);
            at = annotation_read(scan, at, &member);
            continue;
        }
        if (token_is(file, at, TYPE_KEYWORDS) && !token_is(file, at - 1, ". ::") &&
            !token_is(file, at + 1, TYPE_KEYWORDS " ( = ;")) {
            uint32_t name = token_is_name(file, at + 1) ? at + 1 : type;
            at = header_read(file, at + 1, &own_annotations);
            if (token_is(file, at, "{") && depth < NESTING_MAX)
                members_read(scan, at, &own_annotations, name, depth + 1);
        } else if (token_is_name(file, at) && token_is(file, at + 1, "(") &&
                   (has_fun || !file->is_kotlin)) {
            at = method_read(scan, member, type, start, at);
        } else if (token_is(file, at, "= val var")) {
            for (at++; !is_member_end(file, at);)
                at = token_next(file, at);
        } else if (token_is(file, at, "; {")) {
            at = token_next(file, at);
        } else {
            /* Spring's proxy cannot intercept these methods. */
            member.flags |= token_is(file, at, "private static") ? METHOD_NO_TRANSACTION : 0;
            has_fun |= token_is(file, at, "fun");
            at = token_next(file, at);
            continue;
        }
        member = *owner;
        own_annotations = unannotated;
        has_fun = false;
        start = at;
    }
}

void source_index_add(struct source_index *index, const struct source_file *file, uint32_t module)
{
    struct source_scan scan = {.index = index, .file = file, .module = module};
    scan.has_outbox = strstr(file->code, "utbox") != NULL;
    scan.is_runner = strstr(file->code, "CommandLineRunner") != NULL;
    scan.has_timeout = strstr(file->code, "imeout") || strstr(file->code, "block(Duration");
    declarations_find(&scan);
    members_read(&scan, 0, &(struct source_method){.module = module}, 0, 0);
    free(scan.declarations);
}

void source_index_free(struct source_index *index)
{
    for (uint32_t i = 0; i < index->method_count; i++) {
        free(index->methods[i].qualified_name);
        free(index->methods[i].profile);
    }
    for (uint32_t i = 0; i < index->call_count; i++)
        free(index->calls[i].qualified_name);
    free(index->methods);
    free(index->calls);
    free((void *)index->calls_by_name);
}
