/*
 * Where each store is in the stream of its master: what a replica has, what its master knows of it,
 * and whether the backlog still covers what it lacks.
 */
#include <string.h>

#include "sim/engine/text_table.h"
#include "sim/redis/config_file.h"
#include "sim/redis/store_state.h"

static const struct replica *listed_at(const struct world *world, uint32_t master, uint32_t store)
{
    const struct repl *repl = &store_at(world, master)->repl;
    for (uint32_t i = 0; i < repl->replicas.count; i++)
        if (replica_at(world, repl, i)->component == store)
            return replica_at(world, repl, i);
    return NULL;
}

void store_stream_read(const struct world *world, uint32_t store, struct store_stream *stream)
{
    const struct repl *repl = &store_at(world, store)->repl;
    memset(stream, 0, sizeof *stream);
    stream->master = repl->master;
    stream->up = component_at(world, store)->up != 0;
    stream->offset = repl->offset;
    stream->kept_from = repl->offset - repl->backlog.bytes;
    if (repl->master == 0)
        return;
    uint64_t item;
    const struct replica *listed = listed_at(world, repl->master, store);
    uint64_t there = store_at(world, repl->master)->repl.offset;
    stream->link_up = repl->state == LINK_CONNECTED;
    stream->syncing = repl->state == LINK_TRANSFER || repl->state == LINK_SYNCING;
    stream->behind = there > repl->offset ? there - repl->offset : 0;
    stream->goes_on =
        !stream->link_up && repl->cached != 0 &&
        repl_goes_on(world, repl->master, repl->cached_id, repl->cached_offset, &item);
    if (listed == NULL)
        return;
    stream->listed = true;
    stream->acked = listed->ack_offset;
    stream->lag_s = listed->state == REPLICA_ONLINE ? clock_s(world) - listed->ack_s : 0;
}

/* --- the table -------------------------------------------------------------------------------- */

/* A server that is down is listed in the role that it will start with. */
static uint32_t listed_master(const struct world *world, uint32_t id)
{
    return store_is_up(world, id) ? repl_of(world, id)->master : config_file_master(world, id);
}

static const char *state_words(const struct store_stream *stream, enum language language)
{
    if (!stream->up)
        return tr(language, "down", "다운");
    if (stream->syncing)
        return tr(language, "receiving a snapshot", "스냅샷 수신 중");
    if (stream->link_up)
        return tr(language, "link up", "연결됨");
    if (stream->goes_on)
        return tr(language, "link down, can resync partially", "연결 끊김, 부분 동기화 가능");
    return tr(language, "link down, needs a full sync", "연결 끊김, 전체 동기화 필요");
}

static void append_store(struct text_table *table, const struct world *world, uint32_t store)
{
    enum language language = table->language;
    struct store_stream stream;
    store_stream_read(world, store, &stream);
    stream.master = listed_master(world, store);
    text_printf(text_table_cell(table), "%s%s", stream.master == 0 ? "" : "  ",
                component_at(world, store)->name);
    text_add_grouped(text_table_cell(table), stream.offset);
    struct text *cell = text_table_cell(table);
    if (stream.master == 0) {
        text_add(cell, tr(language, "master", "마스터"));
        if (stream.kept_from < stream.offset)
            text_printf(cell, tr(language, ", backlog from %s", ", 백로그 %s부터"),
                        GROUPED(stream.kept_from));
        if (!stream.up)
            text_add(cell, tr(language, ", down", ", 다운"));
    } else {
        if (stream.up)
            text_printf(cell, "-%s B", GROUPED(stream.behind));
        cell = text_table_cell(table);
        if (stream.listed)
            text_printf(cell, "ack %s lag %" PRIu64 " s  ", GROUPED(stream.acked),
                        (uint64_t)stream.lag_s);
        text_add(cell, state_words(&stream, language));
    }
    text_table_end_row(table);
}

void store_replication_report(const struct world *world, struct text *text, enum language language)
{
    struct text_table table = text_table_begin(text, language);
    bool any = false;
    TEXT_TABLE_COLUMNS(&table, {.width = 12}, {.width = 13});
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        if (listed_master(world, id) != 0)
            continue;
        any = true;
        append_store(&table, world, id);
        for (uint32_t of = 0; (of = component_next(world, of, KIND_STORE)) != 0;)
            if (listed_master(world, of) == id)
                append_store(&table, world, of);
    }
    /* Chained ones stand below no master. */
    for (uint32_t id = 0; (id = component_next(world, id, KIND_STORE)) != 0;) {
        uint32_t master = listed_master(world, id);
        if (master != 0 && listed_master(world, master) != 0)
            append_store(&table, world, id);
    }
    if (!any)
        text_add(text, tr(language, "There is no master.\n", "마스터가 없습니다.\n"));
    text_table_end(&table);
}
