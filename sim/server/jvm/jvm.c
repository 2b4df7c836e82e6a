/*
 * `tell SERVER jstack | jcmd GC.heap_info | -Xlog:gc`: what the tools of OpenJDK 17 print.
 *
 * Only what is modelled is printed: no addresses, no Metaspace.  The thread dump is in jstack.c.
 */
#include <string.h>

#include "sim/server/server_state.h"

#define KIB 1024u

/* --- jcmd GC.heap_info ---------------------------------------------------------------------- */

static void space_add(struct text *text, const char *name, uint64_t size, uint64_t used)
{
    text_printf(text, "%s%" PRIu64 "K, %" PRIu64 "%% used\n", name, size / KIB,
                size == 0 ? 0 : (used < size ? used : size) * 100 / size);
}

static void generation_add(struct text *text, const char *name, uint64_t size, uint64_t used)
{
    text_printf(text, "%s%" PRIu64 "K, used %" PRIu64 "K\n", name, size / KIB,
                (used < size ? used : size) / KIB);
}

static void generations_add(const struct heap *heap, enum collector collector, uint64_t size,
                            struct text *text)
{
    struct gc_spaces spaces = gc_spaces(collector, size);
    bool parallel = collector == GC_PARALLEL;
    uint64_t old = heap->tenured < spaces.old ? heap->tenured : spaces.old;
    uint64_t young = heap->used > old ? heap->used - old : 0;
    generation_add(text, parallel ? " PSYoungGen      total " : " def new generation   total ",
                   spaces.eden + spaces.survivor, young);
    space_add(text, "  eden space ", spaces.eden, young);
    space_add(text, "  from space ", spaces.survivor,
              young > spaces.eden ? young - spaces.eden : 0);
    space_add(text, "  to   space ", spaces.survivor, 0);
    generation_add(text, parallel ? " ParOldGen       total " : " tenured generation   total ",
                   spaces.old, old);
    space_add(text, parallel ? "  object space " : "   the space ", spaces.old, old);
}

static void heap_info(const struct world *world, uint32_t id, struct text *text)
{
    const struct heap *heap = &server_of(world, id)->heap;
    enum collector collector = (enum collector)parameter_get(world, id, SERVER_GC);
    uint64_t size = heap->size, region = gc_region(parameter_get(world, id, SERVER_HEAP));
    uint64_t young = gc_subtract(heap->used, heap->tenured);
    text_add(text, "1:\n");
    if (collector == GC_SERIAL || collector == GC_PARALLEL) {
        generations_add(heap, collector, size, text);
        return;
    }
    if (collector == GC_NONE) {
        text_add(text, " Epsilon Heap\n");
        space_add(text, " Allocation space:\n  space ", size, heap->used);
        return;
    }
    generation_add(text, " garbage-first heap   total ", size, heap->used);
    text_printf(text, "  region size %" PRIu64 "K, %" PRIu64 " young (%" PRIu64 "K)\n",
                region / KIB, (young + region - 1) / region,
                (young + region - 1) / region * region / KIB);
}

/* --- -Xlog:gc ------------------------------------------------------------------------------- */

static const char *cause_of(enum collector collector, enum collection_kind kind)
{
    static const char *const g1_causes[] = {
        [COLLECTION_YOUNG] = "Pause Young (Normal) (G1 Evacuation Pause) ",
        [COLLECTION_CONCURRENT_START] = "Pause Young (Concurrent Start) (G1 Evacuation Pause) ",
        [COLLECTION_PREPARE_MIXED] = "Pause Young (Prepare Mixed) (G1 Evacuation Pause) ",
        [COLLECTION_MIXED] = "Pause Young (Mixed) (G1 Evacuation Pause) ",
        [COLLECTION_FULL] = "Pause Full (G1 Compaction Pause) "};
    if (collector == GC_G1)
        return g1_causes[kind];
    if (kind != COLLECTION_FULL)
        return "Pause Young (Allocation Failure) ";
    return collector == GC_PARALLEL ? "Pause Full (Ergonomics) "
                                    : "Pause Full (Allocation Failure) ";
}

static void log_head(struct text *text, uint64_t at_ns)
{
    text_add_char(text, '[');
    text_add_fixed(text, (int64_t)(at_ns / MS_NS), 3);
    text_add(text, "s][info][gc] ");
}

static void collection_add(struct text *text, const struct collection *c, enum collector collector,
                           uint64_t size)
{
    log_head(text, c->at_ns);
    text_printf(text, "GC(%u) %s%" PRIu64 "M->%" PRIu64 "M(%" PRIu64 "M) ", c->number,
                cause_of(collector, (enum collection_kind)c->kind),
                (c->before < size ? c->before : size) >> 20, c->after >> 20, size >> 20);
    text_add_fixed(text, (int64_t)(c->pause_ns / US_NS), 3);
    text_add(text, "ms\n");
}

static void gc_log(const struct world *world, uint32_t id, struct text *text)
{
    static const char *const names[] = {
        [GC_G1] = "G1", [GC_PARALLEL] = "Parallel", [GC_SERIAL] = "Serial", [GC_NONE] = "Epsilon"};
    const struct heap *heap = &server_of(world, id)->heap;
    enum collector collector = (enum collector)parameter_get(world, id, SERVER_GC);
    uint64_t size = heap->size;
    log_head(text, 8 * MS_NS);
    text_printf(text, "Using %s\n", names[collector]);
    uint32_t first = heap->life > HEAP_COLLECTIONS ? heap->life - HEAP_COLLECTIONS : 0;
    for (uint32_t number = first; number < heap->life; number++)
        if (collector != GC_NONE)
            collection_add(text, &heap->last[number % HEAP_COLLECTIONS], collector, size);
}

/* --- the words ------------------------------------------------------------------------------ */

static bool words_are(const struct command *words, const char *first, const char *second)
{
    return words->count == (second != NULL ? 2 : 1) && strcmp(command_word(words, 0), first) == 0 &&
           (second == NULL || strcmp(command_word(words, 1), second) == 0);
}

bool jvm_tell(const struct world *world, uint32_t id, const struct command *words,
              struct text *answer)
{
    bool dump = words_are(words, "jstack", NULL) || words_are(words, "jstack", "-l");
    bool info = words_are(words, "jcmd", "GC.heap_info");
    bool log = words_are(words, "-Xlog:gc", NULL) || words_are(words, "gc", "log");
    bool jcmd = strcmp(command_word(words, 0), "jcmd") == 0;
    if (!dump && !info && !log && !jcmd)
        return false;
    if (parameter_get(world, id, SERVER_STACK) == STACK_NODE)
        text_add(answer, "Unable to open socket file /proc/1/root/tmp/.java_pid1: target process 1 "
                         "doesn't respond within 10500ms or HotSpot VM not loaded (Node is no JVM: "
                         "it has no jstack and no jcmd)\n");
    else if (dump)
        jstack_append(answer, world, id);
    else if (info)
        heap_info(world, id, answer);
    else if (log)
        gc_log(world, id, answer);
    else
        text_add(answer, "1:\njava.lang.IllegalArgumentException: Unknown diagnostic command\n");
    return true;
}
