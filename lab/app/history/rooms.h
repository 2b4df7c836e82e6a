/*
 * A room on the screen: one message of it, who got it and when, and which way it took.
 *
 * While the screen is open it collects the world's records.  Earlier records come from a replay, as
 * they do after each rewind.
 */
#ifndef LAB_APP_ROOMS_H
#define LAB_APP_ROOMS_H

#include "lab/base/words/words.h"
#include "sim/engine/trace.h"
#include "sim/net/ws.h"
#include "sim/server/server.h"
#include "sim/sql/history.h"

#define ROOM_SERVERS 16u
#define ROOM_HOPS    6u

/* One of the room, as it sat when the message was said. */
struct room_reader {
    uint64_t got_ns; /* 0: it has no such message */
    uint32_t server; /* that it was connected to; 0 none */
    bool again;      /* a packet to it was lost and sent again */
    bool dropped;    /* its server threw the message away: too much waited for it */
    bool waits;      /* as of the last look: the message may still come */
    /* These are as of the last look too, and need a world with `history=`. */
    enum history_source source; /* Of the first copy that the member was shown. */
    uint32_t duplicates;
};

/* A server of the room's people. */
struct room_server {
    uint32_t id;
    uint64_t got_ns;     /* the message, to write it to the room; 0 not yet */
    enum server_bus bus; /* when the message was published */
};

/* The message goes on to another part. */
struct room_hop {
    uint32_t from, to;
    uint64_t time_ns;
};

struct room_message {
    uint64_t number, sent_ns;
    uint32_t sender; /* place in the room, from 0 */
    uint32_t by;     /* the server that read it; 0 none yet */
    bool passed_on;  /* that one does not write to the room by itself */
    bool ended;      /* no copy of it is left on the way over the bus */
    uint32_t hop_count, server_count;
    struct room_hop hops[ROOM_HOPS];
    struct room_server servers[ROOM_SERVERS];
    uint32_t bus; /* the store that published it; 0 none */
    uint64_t published_ns;
    uint32_t subscribers; /* that it went to */
    uint32_t failed;      /* the server whose call for it came to nothing; 0 none */
    bool timed_out;       /* that call: no answer */
    uint32_t stood;       /* a part on its way that was paused until stood_ns; 0 none */
    uint64_t stood_ns;
    uint32_t got; /* so many of the room have it */
    /* These are as of the last look. */
    bool has_history, is_stored;
    uint32_t id, resends; /* The ID is 0 until a server has read it. */
};

struct room {
    struct room_message *messages; /* a ring; NULL: no room is seen */
    struct room_reader *readers;   /* for each message those of the room */
    uint32_t limit, first, count;  /* of the ring */
    uint32_t client;               /* the component whose connections' numbers the seats are */
    struct ws_room seats;
    uint32_t number;    /* which room, from 0 */
    uint32_t rooms;     /* how many there are */
    uint32_t size;      /* of each, as `room` says */
    uint64_t chosen;    /* number of the message that is shown; 0: the newest */
    uint64_t before_ns; /* so far back from now it was heard */
    bool stale;         /* the world was rewound: collect anew */
};

struct model;
struct key;

struct room *room_of(const struct model *model);

/* Is the selected part a client whose connections talk in rooms? */
bool rooms_exist(const struct model *model);
void rooms_open(struct model *model);
/* Hears what was before, when that is not known; ends when the room is not seen any more. */
void rooms_look(struct model *model);
void rooms_heard(struct model *model, const struct world *world, const struct record *record);
void rooms_went_back(struct model *model);
void rooms_close(struct model *model);
void rooms_step(struct model *model, int by); /* to another room */
void rooms_message_before(struct model *model);
void rooms_message_after(struct model *model);

/* Takes one record over (room_events.c). */
void room_hear(struct room *room, const struct world *world, const struct record *record);

/* The i-th oldest, and its people. */
struct room_message *room_message_at(const struct room *room, uint32_t i);
struct room_reader *room_readers(const struct room *room, uint32_t i);
/* Returns the index of the shown message, or room->count when no message is shown. */
uint32_t room_chosen(const struct room *room);

/* --- what is said of a message (room_explanations.c)
 * ------------------------------------------------ */

enum room_state { ROOM_GOT, ROOM_NOT_YET, ROOM_NEVER };
enum room_state room_state(const struct room_message *message, const struct room_reader *reader);

/* A reader who got the message after this time got it late, long after the first reader of the
 * room.  Returns TIME_NEVER when no reader has the message. */
uint64_t room_late_ns(const struct room_message *message, const struct room_reader *readers,
                      uint32_t count);

/* Whether the member got the message live, on time and only once. */
bool room_is_plain(const struct room_reader *reader, uint64_t late_ns);

/* Why some have not got it, and why some got it late: one sentence a cause, at most `limit` or
 * ROOM_TOLD; how many there are. */
#define ROOM_TOLD 8u
struct room_told {
    char words[300];
};
uint32_t room_tell(const struct room *room, const struct world *world, uint32_t at,
                   enum language language, struct room_told *told, uint32_t limit);

#endif
