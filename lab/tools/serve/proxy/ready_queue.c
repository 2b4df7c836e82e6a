/* A min-heap of the proxied connections that have work to do, ordered by due time. */
#include "lab/tools/serve/proxy/state.h"

static void due_heap_set(struct proxy *proxy, struct link *link, uint32_t index)
{
    proxy->due[index] = link;
    link->heap_index = index;
}

static void due_heap_sift(struct proxy *proxy, struct link *link, uint32_t index)
{
    struct link **due = proxy->due;
    for (; index > 1 && due[index / 2]->due_ns > link->due_ns; index /= 2)
        due_heap_set(proxy, due[index / 2], index);
    for (uint32_t child = index * 2; child <= proxy->due_count; child = index * 2) {
        child += child < proxy->due_count && due[child + 1]->due_ns < due[child]->due_ns;
        if (due[child]->due_ns >= link->due_ns)
            break;
        due_heap_set(proxy, due[child], index);
        index = child;
    }
    due_heap_set(proxy, link, index);
}

void link_schedule(struct proxy *proxy, struct link *link, uint64_t due_ns)
{
    uint32_t index = link->heap_index;
    link->due_ns = due_ns;
    if (due_ns != DUE_NEVER) {
        due_heap_sift(proxy, link, index ? index : ++proxy->due_count);
    } else if (index) {
        struct link *last = proxy->due[proxy->due_count--];
        link->heap_index = 0;
        if (last != link)
            due_heap_sift(proxy, last, index);
    }
}
