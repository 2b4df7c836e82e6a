/*
 * Lists the messages that a RabbitMQ node will lose when it starts and finds that its files are
 * gone.
 */
#include "sim/machine/machine.h"
#include "sim/rabbitmq/broker.h"

/* Checks for the same file that startup looks for (index_open, raft_log_open). */
static bool broker_has_lost_files(const struct world *world, uint32_t id)
{
    char name[48];
    if (file_gone_ns(world, id) == 0)
        return false;
    if (raft_is_quorum_node(world, id))
        index_file_name(world, id, &TEXT(name), "wal-", 1 + raft_of(world, id)->wal_number);
    else
        index_file_name(world, id, &TEXT(name), "journal", 0);
    return file_find(world, id, name) == 0;
}

static bool raft_log_has_command(const struct world *world, uint32_t id, uint32_t index,
                                 uint32_t command)
{
    const struct raft *raft = raft_of(world, id);
    return index > raft->snapshot_index && index <= raft_last_index(raft) &&
           raft_slot(world, raft, index)->command == command;
}

/* All nodes of a quorum queue share one copy of a message, which lives while any log has it. */
static void list_destroyed_raft_messages(const struct world *world, uint32_t id,
                                         struct destroyed_copies *copies)
{
    const struct raft *raft = raft_of(world, id);
    uint32_t first = raft->snapshot_index + 1;
    /* By Raft's log matching, a node that has an entry also has all entries before it.  A node that
     * has lost its files counts as well if it comes earlier, because it lists these messages. */
    for (uint32_t other = 0; (other = component_next(world, other, KIND_RABBITMQ)) != 0;) {
        if (other == id || !raft_same_queue(world, id, other) ||
            (other > id && broker_has_lost_files(world, other)))
            continue;
        for (uint32_t index = raft_last_index(raft); index >= first; index--)
            if (raft_log_has_command(world, other, index, raft_slot(world, raft, index)->command)) {
                first = index + 1;
                break;
            }
    }
    for (uint32_t index = first; index <= raft_last_index(raft); index++) {
        const struct raft_command *command =
            raft_command(world, raft_slot(world, raft, index)->command);
        /* A command that was proposed again is in the log twice, but is applied only once. */
        if (command->op == RAFT_ENQUEUE && command->settled == 0 &&
            (command->index == 0 || command->index == index))
            count_destroyed_message_copy(copies, command->write);
    }
}

void broker_list_destroyed_messages(const struct world *world, uint32_t id,
                                    struct destroyed_copies *copies)
{
    const struct broker *broker = broker_of(world, id);
    if (!broker_has_lost_files(world, id))
        return;
    if (raft_is_quorum_node(world, id)) {
        list_destroyed_raft_messages(world, id, copies);
        return;
    }
    /* The crash has returned every message that the index held to the ready list. */
    for (uint32_t i = broker->ready.first; i != 0; i = entry_at(world, broker, i)->next)
        count_destroyed_message_copy(copies, entry_at(world, broker, i)->write);
}
