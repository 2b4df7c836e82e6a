/* What became of the writes: counted from the figures of clients and stores. */
#include "lab/session/snapshot/writes.h"

/* A prediction is open that hides what became of writes somewhere. */
static bool are_hidden(const struct look *look)
{
    for (uint32_t i = 0; i < look->part_count; i++)
        if ((look->parts[i].writes || part_keeps(&look->parts[i])) && look->parts[i].hides)
            return true;
    return false;
}

/* What the next fault would take from a store that is running. */
static int64_t risk_of(const struct look *look, const struct part *store)
{
    bool knows_next_fault = look_figure_of(look, store, "at_risk") != NULL;
    return look_number(look, store, knows_next_fault ? "at_risk" : "at_risk_power");
}

/* What only copies of this store have, that answer for no writes themselves. */
static int64_t risk_of_copies(const struct look *look, const struct part *store)
{
    int64_t risk = 0;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *copy = &look->parts[i];
        if (copy != store && copy->up && copy->kept.kin == store->kept.kin && !copy->kept.acked)
            risk += risk_of(look, copy);
    }
    return risk;
}

/* Other brokers run, too, and what one would lose may be theirs as well: it does not say. */
static bool is_held_together(const struct look *look, const struct part *store)
{
    bool others = false;
    for (uint32_t i = 0; i < look->part_count; i++)
        others = others || (&look->parts[i] != store && look->parts[i].up &&
                            look->parts[i].kind == store->kind);
    return others && catalog[store->kind]->hands_out && !look_figure_of(look, store, "only_copied");
}

struct writes writes_of(const struct look *look, const struct part *store)
{
    struct writes writes = {.acked = (int64_t)store->kept.acked,
                            .gone = (int64_t)store->loss.lost,
                            .any = true,
                            .hidden = are_hidden(look),
                            .coming = store->coming};
    if (writes.acked == 0)
        return writes;
    writes.copies = look_number(look, store, "connected_replicas") > 0;
    writes.copied = look_number(look, store, "only_copied");
    writes.together = is_held_together(look, store);
    /* What the files of a store without its data in memory lack is lost already, not at risk. */
    if (store->up && !look_number(look, store, "loading"))
        writes.risk = risk_of(look, store) + risk_of_copies(look, store);
    else
        writes.risk = writes.copied;
    if (writes.risk > writes.acked - writes.gone) /* a broker has some that got no OK yet */
        writes.risk = writes.acked > writes.gone ? writes.acked - writes.gone : 0;
    writes.safe = writes.acked - writes.risk - writes.gone;
    if (writes.safe < 0)
        writes.safe = 0;
    return writes;
}

/* People who talk, and a store that keeps nothing of it: it only hands on what they say. */
static bool only_talk(const struct look *look)
{
    bool talk = false;
    for (uint32_t i = 0; i < look->part_count; i++) {
        const struct part *part = &look->parts[i];
        if (part->writes || part->kept.acked)
            return false;
        talk = talk || part->stays;
    }
    return talk;
}

struct writes writes_of_all(const struct look *look)
{
    struct writes all = {0};
    bool one = true; /* fault, of all */
    for (uint32_t i = 0; i < look->part_count; i++) {
        if (!part_keeps(&look->parts[i]))
            continue;
        struct writes writes = writes_of(look, &look->parts[i]);
        all.acked += writes.acked;
        all.safe += writes.safe;
        all.risk += writes.risk;
        all.gone += writes.gone;
        all.copied += writes.copied;
        all.copies = all.copies || writes.copies;
        all.together = all.together || writes.together;
        all.any = !only_talk(look);
        all.hidden = all.hidden || writes.hidden;
        one = one && (!all.coming || !writes.coming || all.coming == writes.coming);
        all.coming = writes.coming ? writes.coming : all.coming;
    }
    all.coming = one ? all.coming : NEXT_FAULT_NOTHING;
    return all;
}

enum writes_state writes_state(const struct writes *writes)
{
    return writes->gone == 0 ? WRITES_AT_RISK : WRITES_LOST;
}

int64_t writes_number(const struct writes *writes, enum writes_state state)
{
    return state == WRITES_AT_RISK ? writes->risk : writes->gone;
}

OWN_WORD(AT_RISK, "at risk", "유실 위험");
OWN_WORD(GONE, "lost", "유실");
OWN_WORD(AT_RISK_NOW, "At risk in a power cut", "정전 시 유실 위험");
OWN_WORD(AT_RISK_TOGETHER, "At risk if all nodes fail", "전체 노드 장애 시 유실 위험");
OWN_WORD(AT_RISK_KILL, "At risk after kill -9", "kill -9 시 유실 위험");
OWN_WORD(AT_RISK_CUT, "At risk in a partition and power cut", "네트워크 단절과 정전 시 유실 위험");
OWN_WORD(OK_ONLY_COPIED, "Acknowledged, but only on a replica", "성공 응답 후 레플리카에만 존재");
OWN_WORD(OK_THEN_LOST, "Acknowledged, then lost", "성공 응답 후 유실");

/* "Gone if it stops now", or if all do, or in the words of the fault that comes; "Got OK, now only
 * in a copy". */
static const struct words *writes_risk_word(const struct writes *writes)
{
    if (writes_only_copied(writes))
        return WORD_OK_ONLY_COPIED;
    if (writes->together)
        return WORD_AT_RISK_TOGETHER;
    return writes->coming == NEXT_FAULT_KILL  ? WORD_AT_RISK_KILL
           : writes->coming == NEXT_FAULT_CUT ? WORD_AT_RISK_CUT
                                              : WORD_AT_RISK_NOW;
}

const struct words *writes_word(const struct writes *writes, enum writes_state state)
{
    return state == WRITES_AT_RISK ? writes_risk_word(writes) : WORD_OK_THEN_LOST;
}

const struct words *writes_word_short(enum writes_state state)
{
    return state == WRITES_AT_RISK ? WORD_AT_RISK : WORD_GONE;
}
