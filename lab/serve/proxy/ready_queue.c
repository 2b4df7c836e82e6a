/* A min-heap of the proxied connections that have work to do, ordered by due time. */
#include "lab/serve/proxy/state.h"

static void put(struct through *through, struct link *link, uint32_t place)
{
    through->due[place] = link;
    link->place = place;
}

static void settle(struct through *through, struct link *link, uint32_t place)
{
    struct link **due = through->due;
    for (; place > 1 && due[place / 2]->due_ns > link->due_ns; place /= 2)
        put(through, due[place / 2], place);
    for (uint32_t child = place * 2; child <= through->due_count; child = place * 2) {
        child += child < through->due_count && due[child + 1]->due_ns < due[child]->due_ns;
        if (due[child]->due_ns >= link->due_ns)
            break;
        put(through, due[child], place);
        place = child;
    }
    put(through, link, place);
}

void link_due(struct through *through, struct link *link, uint64_t due_ns)
{
    uint32_t place = link->place;
    link->due_ns = due_ns;
    if (due_ns != DUE_NEVER) {
        settle(through, link, place ? place : ++through->due_count);
    } else if (place) {
        struct link *last = through->due[through->due_count--];
        link->place = 0;
        if (last != link)
            settle(through, last, place);
    }
}
