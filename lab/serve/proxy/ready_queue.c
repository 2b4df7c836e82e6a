/* A min-heap of the proxied connections that have work to do, ordered by due time. */
#include "lab/serve/proxy/state.h"

static void due_heap_set(struct through *through, struct link *link, uint32_t place)
{
    through->due[place] = link;
    link->place = place;
}

static void due_heap_sift(struct through *through, struct link *link, uint32_t place)
{
    struct link **due = through->due;
    for (; place > 1 && due[place / 2]->due_ns > link->due_ns; place /= 2)
        due_heap_set(through, due[place / 2], place);
    for (uint32_t child = place * 2; child <= through->due_count; child = place * 2) {
        child += child < through->due_count && due[child + 1]->due_ns < due[child]->due_ns;
        if (due[child]->due_ns >= link->due_ns)
            break;
        due_heap_set(through, due[child], place);
        place = child;
    }
    due_heap_set(through, link, place);
}

void link_schedule(struct through *through, struct link *link, uint64_t due_ns)
{
    uint32_t place = link->place;
    link->due_ns = due_ns;
    if (due_ns != DUE_NEVER) {
        due_heap_sift(through, link, place ? place : ++through->due_count);
    } else if (place) {
        struct link *last = through->due[through->due_count--];
        link->place = 0;
        if (last != link)
            due_heap_sift(through, last, place);
    }
}
