/*
 * The disk: one operation at a time, requests served in turns, and its faults.
 *
 * A request is cut into operations of at most 1 MiB and goes to the back of the queue after each:
 * the kernel gives a device requests of about that size (max_sectors_kb 1280) and its schedulers do
 * not let one stream hold the disk, so the fsync of a log waits behind a piece of a snapshot, not
 * behind all of it.  An operation takes its bytes at the disk's bandwidth; the last one of an fsync
 * takes the time of an fsync besides.  What a bulk write has given the disk is one operation: the
 * disk took all of it, and nobody overtakes it there.  A change of the parameters counts from the
 * next operation on.
 *
 * What one program asks for is done one by one, so an fsync of a program that has the disk for
 * itself is one operation: its bytes and the time of an fsync.  When something else comes
 * meanwhile, only its bytes hold the disk; its writes are then on their way beside what comes, and
 * its commit takes its turn among others (journal_commit.c).
 *
 * A read begins with the time that the disk needs to find its first byte.  Reads that the page
 * cache would answer do not come here (file_cold).
 *
 * Left out: seeks between streams.
 */
#include "sim/machine/inside.h"

#include <string.h>

#include "sim/engine/component_log.h"

#define OPERATION_BYTES  (1024 * 1024ull)
#define DISK_BLOCK_BYTES 4096u

/* Until the first byte of a read, in the order of the parameter `disk`: ssd (SATA), hdd (seek and
 * half a turn at 7200 rpm), nvme; as data sheets give them. */
static const uint64_t first_byte_ns[] = {100 * US_NS, 12 * MS_NS, 80 * US_NS};

static struct disk_request *first_request(const struct world *world, const struct disk *disk)
{
    return vector_at(&world->region, &disk->requests, 0);
}

/* Bytes that a request still has to move. */
static uint64_t bytes_left(const struct world *world, const struct disk_request *request)
{
    const struct file *file;
    uint64_t end;

    if (request->type == DISK_READ || request->type == DISK_BULK)
        return request->upto;
    if (request->file == 0)
        return 0;
    file = file_at(world, request->file);
    end = request->upto < file->length ? request->upto : file->length;
    return end > file->written ? end - file->written : 0;
}

/* The kernel writes whole blocks, so each flush of a log writes its last, partial block again. This
 * adds no time, because the time of an fsync already includes writing a block. */
static uint64_t round_write_to_blocks(const struct world *world, const struct disk_request *request,
                                      uint64_t bytes)
{
    if (request->type == DISK_READ || request->file == 0 || bytes == 0)
        return bytes;
    const uint64_t end = file_at(world, request->file)->written % DISK_BLOCK_BYTES + bytes;
    return (end + DISK_BLOCK_BYTES - 1) / DISK_BLOCK_BYTES * DISK_BLOCK_BYTES;
}

/* What the operation takes besides its bytes. */
static uint64_t overhead_ns(const struct world *world, uint32_t machine,
                            const struct disk_request *request, bool alone)
{
    if (alone)
        return parameter_get(world, machine, MACHINE_FSYNC);
    if (request->type == DISK_READ && request->begun == 0)
        return first_byte_ns[parameter_get(world, machine, MACHINE_DISK)];
    return 0;
}

static uint64_t operation_ns(const struct world *world, uint32_t machine, uint64_t bytes,
                             uint64_t more_ns)
{
    const uint64_t bandwidth = parameter_get(world, machine, MACHINE_DISK_BANDWIDTH);
    const uint64_t speed = parameter_get(world, machine, MACHINE_DISK_SPEED);

    return scale(bytes * SECOND_NS / bandwidth + more_ns, SHARE_ALL, speed);
}

/* Whose file it is about; 0 unknown. */
static uint32_t request_owner(const struct world *world, const struct disk_request *request)
{
    return request->file == 0 ? request->component : file_at(world, request->file)->owner;
}

/* Is all that waits for the disk about one program's files? */
static bool one_owner(const struct world *world, const struct disk *disk)
{
    const uint32_t owner = request_owner(world, first_request(world, disk));

    for (uint32_t i = 1; i < disk->requests.count; i++)
        if (request_owner(world, vector_at(&world->region, &disk->requests, i)) != owner)
            return false;
    return owner != 0;
}

/* A whole fsync at once: says when its commit begins. */
static void alone_begin(struct world *world, uint32_t machine)
{
    struct disk *disk = &machine_at(world, machine)->disk;
    const uint64_t bytes = disk->operation_bytes;

    disk->bytes_until_ns = world->now_ns + operation_ns(world, machine, bytes, 0);
    commit_plan(world, machine,
                world->now_ns +
                    operation_ns(world, machine, bytes, commit_write_ns(world, machine)));
}

static void operation_start(struct world *world, uint32_t machine)
{
    struct disk *disk = &machine_at(world, machine)->disk;
    struct disk_request *request;
    uint64_t left, time_ns;

    if (disk->event != 0)
        return;
    meter_set(&disk->meter, world->now_ns,
              disk->requests.count == 0 && disk->commits.syncs.count == 0 ? 0 : SHARE_ALL);
    if (disk->requests.count == 0)
        return;
    request = first_request(world, disk);
    left = bytes_left(world, request);
    disk->operation_bytes =
        left < OPERATION_BYTES || request->type == DISK_BULK ? left : OPERATION_BYTES;
    disk->operation_last = left == disk->operation_bytes;
    disk->alone = disk->operation_last != 0 && request->type == DISK_FSYNC && request->file != 0 &&
                  one_owner(world, disk) && commit_idle(world, machine);
    time_ns = operation_ns(world, machine, disk->operation_bytes,
                           overhead_ns(world, machine, request, disk->alone != 0));
    if (disk->alone != 0)
        alone_begin(world, machine);
    else
        disk->bytes_until_ns = world->now_ns + time_ns;
    struct disk_tally *tally = disk_tally_now(world, machine);
    struct disk_moves *moves = request->type == DISK_READ ? &tally->read : &tally->written;
    moves->operations++;
    moves->bytes += round_write_to_blocks(world, request, disk->operation_bytes);
    moves->time_ns += time_ns;
    tally->flushes +=
        disk->operation_last && (request->type == DISK_FSYNC || request->type == DISK_NEIGHBOUR);
    request->begun = 1;
    disk->event = world_after(world, time_ns, machine, MACHINE_DISK_DUE, NULL);
}

static bool request_push(struct world *world, struct disk *disk, const struct disk_request *request)
{
    struct disk_request *place =
        vector_push(&world->region, &disk->requests, sizeof(struct disk_request));

    if (place != NULL)
        *place = *request;
    return place != NULL;
}

void vector_drop(struct world *world, struct vector *vector, uint32_t i)
{
    char *at = vector_at(&world->region, vector, i);

    vector->count--;
    memmove(at, at + vector->item_bytes, (size_t)(vector->count - i) * vector->item_bytes);
    memset(vector_at(&world->region, vector, vector->count), 0, vector->item_bytes);
}

/* Its bytes were moved. */
static void bytes_moved(struct world *world, uint32_t machine, const struct disk_request *request)
{
    struct machine_state *state = machine_at(world, machine);

    state->disk_written += round_write_to_blocks(world, request, state->disk.operation_bytes);
    if (request->file != 0)
        file_wrote(world, request->file, state->disk.operation_bytes);
}

static uint64_t write_arrives_ns(const struct world *world, uint32_t machine)
{
    return operation_ns(world, machine, 0, commit_write_ns(world, machine));
}

/* The fsync that had the disk for itself has not any more. */
static void alone_end(struct world *world, uint32_t machine)
{
    struct disk *disk = &machine_at(world, machine)->disk;
    const struct disk_request request = *first_request(world, disk);
    const uint64_t ready_ns = disk->bytes_until_ns + write_arrives_ns(world, machine);
    bool began;

    disk->alone = 0;
    world_cancel_timer(world, &disk->event);
    commit_settle(world, machine);
    began = disk->commits.planned_ns == TIME_NEVER;
    commit_plan(world, machine, TIME_NEVER);
    if (world->now_ns < disk->bytes_until_ns) {
        disk->event = world_at(world, disk->bytes_until_ns, machine, MACHINE_DISK_DUE, NULL);
        return;
    }
    vector_drop(world, &disk->requests, 0);
    bytes_moved(world, machine, &request);
    commit_want(world, machine, &request, ready_ns, began);
}

void disk_submit(struct world *world, uint32_t machine, const struct disk_request *request)
{
    const struct disk *disk = &machine_at(world, machine)->disk;

    if (disk->alone != 0 &&
        request_owner(world, request) != request_owner(world, first_request(world, disk)))
        alone_end(world, machine);
    if (request_push(world, &machine_at(world, machine)->disk, request))
        operation_start(world, machine);
}

/* Tells who waits; a stopped process finds it when it continues. */
static void request_answer(struct world *world, uint32_t machine,
                           const struct disk_request *request, enum file_error error)
{
    struct disk *disk = &machine_at(world, machine)->disk;
    const uint64_t durable = request->file == 0 ? 0 : file_at(world, request->file)->durable;
    const struct payload payload = {.u64 = {request->file, durable, error, request->cookie}};
    struct disk_answer *held;

    if (request->component == 0)
        return;
    if (!component_at(world, request->component)->paused) {
        machine_answer(world, request->component, (uint8_t)request->what, &payload);
        return;
    }
    held = vector_push(&world->region, &disk->held, sizeof *held);
    if (held != NULL)
        *held = (struct disk_answer){request->component, request->what, payload};
}

static void request_end(struct world *world, const struct disk_request *request, bool failed)
{
    if (request->file == 0)
        return;
    if (request->type == DISK_READ) {
        if (!failed && request->component != 0)
            file_at(world, request->file)->cold = 0;
        return;
    }
    if (request->type == DISK_WRITER)
        return;
    if (request->type == DISK_WRITEBACK)
        file_at(world, request->file)->writeback = 0;
    if (failed)
        file_not_written(world, request->file);
    else
        file_reached(world, request->file, request->upto);
}

void disk_request_done(struct world *world, uint32_t machine, const struct disk_request *request)
{
    const struct disk *disk = &machine_at(world, machine)->disk;
    const bool failed = disk->fails != 0 && request->type != DISK_WRITER;

    request_end(world, request, failed);
    operation_start(world, machine);
    if (request->type == DISK_NEIGHBOUR)
        others_sync_done(world, machine);
    else if (request->type == DISK_BULK)
        others_bulk_done(world, machine);
    else
        request_answer(world, machine, request, failed ? FILE_FAILED : FILE_OK);
}

uint64_t disk_bulk_left_ns(const struct world *world, uint32_t machine)
{
    const struct disk *disk = &machine_at(world, machine)->disk;
    uint64_t left_ns = 0;

    for (uint32_t i = 0; i < disk->requests.count && disk->others.bulk_runs != 0; i++) {
        const struct disk_request *request = vector_at(&world->region, &disk->requests, i);

        if (request->type == DISK_BULK && i == 0 && disk->event != 0)
            left_ns += disk->bytes_until_ns - world->now_ns;
        else if (request->type == DISK_BULK)
            left_ns += operation_ns(world, machine, request->upto, 0);
    }
    return left_ns;
}

/* An fsync beside others: its data is on its way, and then it wants a commit. */
static bool commit_follows(const struct disk *disk, const struct disk_request *request)
{
    return disk->alone == 0 &&
           ((request->type == DISK_FSYNC && request->file != 0) || request->type == DISK_NEIGHBOUR);
}

void disk_due(struct world *world, uint32_t machine)
{
    struct disk *disk = &machine_at(world, machine)->disk;
    struct disk_request request = *first_request(world, disk);
    const bool failed = disk->fails != 0;
    const bool last = failed || disk->operation_last;

    if (failed)
        component_log_often_at(
            world, machine, SEVERITY_ERROR,
            request.type == DISK_READ
                ? "I/O error, dev vda, op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2"
                : "I/O error, dev vda, op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2");

    disk->event = 0;
    vector_drop(world, &disk->requests, 0);
    if (!failed && request.type == DISK_READ)
        request.upto -= disk->operation_bytes;
    if (!failed && request.type != DISK_READ)
        bytes_moved(world, machine, &request);
    if (!last) {
        (void)request_push(world, disk, &request); /* there is room: one was just taken out */
        operation_start(world, machine);
        return;
    }
    if (!failed && commit_follows(disk, &request)) {
        commit_want(world, machine, &request, world->now_ns + write_arrives_ns(world, machine),
                    false);
        operation_start(world, machine);
        return;
    }
    if (disk->alone != 0)
        commit_planned_done(world, machine);
    disk->alone = 0;
    disk_request_done(world, machine, &request);
}

/* A result stays in the list until its event, so disk_forget still drops it if the process dies at
 * the instant of its SIGCONT. */
void disk_release_held(struct world *world, uint32_t component)
{
    const uint32_t machine = component_at(world, component)->machine;
    const struct disk *disk = &machine_at(world, machine)->disk;

    for (uint32_t i = 0; i < disk->held.count; i++) {
        const struct disk_answer *held = vector_at(&world->region, &disk->held, i);

        if (held->component == component)
            world_after(world, 0, machine, MACHINE_HELD_DUE, &(struct payload){.u32 = {component}});
    }
}

void disk_held_due(struct world *world, uint32_t machine, uint32_t component)
{
    struct disk *disk = &machine_at(world, machine)->disk;
    const struct component *process = component_at(world, component);

    if (process->paused || process->kind == KIND_NONE)
        return;
    for (uint32_t i = 0; i < disk->held.count; i++) {
        const struct disk_answer held =
            *(const struct disk_answer *)vector_at(&world->region, &disk->held, i);

        if (held.component != component)
            continue;
        vector_drop(world, &disk->held, i);
        machine_answer(world, component, (uint8_t)held.what, &held.payload);
        return;
    }
}

void disk_forget(struct world *world, uint32_t component)
{
    struct disk *disk = &machine_at(world, component_at(world, component)->machine)->disk;

    /* The operation that runs (the first) ends as it is; reads behind it are not begun. */
    for (uint32_t i = disk->requests.count; i-- > 0;) {
        struct disk_request *request = vector_at(&world->region, &disk->requests, i);

        if (request->component != component)
            continue;
        request->component = 0;
        if (request->type != DISK_READ)
            continue;
        if (i == 0)
            disk->operation_last = 1;
        else
            vector_drop(world, &disk->requests, i);
    }
    for (uint32_t i = disk->held.count; i-- > 0;) {
        const struct disk_answer *held = vector_at(&world->region, &disk->held, i);

        if (held->component == component)
            vector_drop(world, &disk->held, i);
    }
    commit_forget(world, component_at(world, component)->machine, component, 0);
}

void disk_forget_file(struct world *world, uint32_t machine, uint32_t file)
{
    const struct disk *disk = &machine_at(world, machine)->disk;

    for (uint32_t i = 0; i < disk->requests.count; i++) {
        struct disk_request *request = vector_at(&world->region, &disk->requests, i);

        if (request->file == file)
            request->file = 0;
    }
    commit_forget(world, machine, 0, file);
    for (uint32_t i = 0; i < disk->held.count; i++) {
        struct disk_answer *held = vector_at(&world->region, &disk->held, i);

        if (held->payload.u64[0] == file)
            held->payload.u64[0] = 0;
    }
}

void disk_lost(struct world *world, uint32_t machine)
{
    struct disk *disk = &machine_at(world, machine)->disk;

    others_lost(world, machine);
    commit_lost(world, machine);
    disk->alone = 0;
    world_cancel_timer(world, &disk->event);
    vector_clear(&world->region, &disk->requests);
    vector_clear(&world->region, &disk->held);
    meter_set(&disk->meter, world->now_ns, 0);
}

/* --- faults --------------------------------------------------------------------------------- */

void disk_fill(struct world *world, uint32_t machine, uint64_t bytes)
{
    struct machine_state *state = machine_at(world, machine);
    const uint64_t size = parameter_get(world, machine, MACHINE_DISK_SIZE);
    const uint64_t room = size > state->disk_used ? size - state->disk_used : 0;
    const uint64_t taken = bytes < room ? bytes : room;

    state->disk_filled += taken;
    state->disk_used += taken;
}

void disk_free_fill(struct world *world, uint32_t machine)
{
    struct machine_state *state = machine_at(world, machine);

    state->disk_used -= state->disk_filled;
    state->disk_filled = 0;
}

void disk_fail(struct world *world, uint32_t machine, bool fails)
{
    struct disk *disk = &machine_at(world, machine)->disk;

    if (fails && !disk->fails)
        trace(world, machine, TRACE_DISK_FAILED, 0, 0);
    disk->fails = fails;
}
