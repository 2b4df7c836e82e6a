/*
 * The facts that a drill's picture shows. They are read from the world, so a drill's files say
 * nothing about its picture.
 */
#ifndef LAB_MODES_ON_CALL_DRILL_SCENE_H
#define LAB_MODES_ON_CALL_DRILL_SCENE_H

#include "lab/base/words/words.h"
#include "lab/modes/on_call/rules/drill/kinds.h"
#include "lab/tui/ui/graph_boxes.h"
#include "sim/engine/world.h"

#define SCENE_HOSTS 12 /* Further hosts are left out. */
#define SCENE_FILES 2

enum scene_subject {
    SCENE_PERSISTENCE,
    SCENE_REPLICATION,
    SCENE_SENTINEL,
    SCENE_CLUSTER,
    SCENE_WEBSOCKETS,
    SCENE_UPSTREAMS,
    SCENE_REUSE
};

enum { SCENE_WEB_BOXES = 5 };

enum { SCENE_FILE_WRITING = -1, SCENE_FILE_UNUSED = -2 };
struct scene_file {
    char name[NAME_BYTES];
    int64_t keys; /* Or one of the states above. */
};

struct scene_sentinel {
    bool exists, is_up;
    char master[NAME_BYTES]; /* "" if it monitors nothing. */
    const char *alarm;       /* "+sdown" and so on, or NULL while the master responds. */
    unsigned peers, quorum;
    uint64_t down_after_ms;
};

struct scene_host {
    char name[NAME_BYTES];
    uint32_t machine, store; /* A backup host has no store. */
    bool has_power, is_up, has_app;
    int64_t keys, at_risk; /* The second counts the writes that a crash would lose. */

    struct scene_file files[SCENE_FILES];
    int file_count;
    bool has_aof, file_has_aof;   /* The `file_` members are the settings of redis.conf. */
    char file_master[NAME_BYTES]; /* "" for a master. */
    unsigned file_master_port;

    const struct scene_host *master; /* NULL for a master. */
    bool is_synced, is_syncing;
    struct scene_sentinel sentinel;

    bool is_member, is_serving; /* A dead node is a member as long as another node lists it. */
    unsigned slots;
};

/* It points into itself, so it must not be copied. */
struct drill_scene {
    enum drill_picture picture;
    enum scene_subject subject;
    struct ui_graph_box web[SCENE_WEB_BOXES]; /* The users, the proxy and the first apps. */
    int web_count;
    struct scene_host hosts[SCENE_HOSTS];
    int host_count;
    int64_t written;   /* The acknowledged writes. */
    int64_t key_scale; /* The number of keys that fills a grid of dots. */
    enum language language;
    unsigned beat; /* Advancing it moves the dots on the wires. */
};

/* --- scene.c ---------------------------------------------------------------------------------- */

void scene_read(struct drill_scene *scene, struct world *world);
/* Adapts to the area, and returns the number of rows that it uses. */
int scene_draw(const struct drill_scene *scene, struct canvas *canvas, struct rect area);
void scene_append_keys(struct text *to, int64_t keys, enum language language);
/* Returns the styled role of the host's server, or says that it is down. */
const char *scene_get_role(const struct scene_host *host, enum language language);

/* --- scene_boxes.c, scene_cluster.c and scene_web.c ------------------------------------------- */

void scene_read_web(struct drill_scene *scene, struct world *world);
/* These fill the empty graph and draw it. */
int scene_draw_web(const struct drill_scene *scene, struct ui_graph *graph, struct canvas *canvas,
                   struct rect area);
int scene_draw_redis(const struct drill_scene *scene, struct ui_graph *graph, struct canvas *canvas,
                     struct rect area);
int scene_draw_cluster(const struct drill_scene *scene, struct ui_graph *graph,
                       struct canvas *canvas, struct rect area);
/* Draws the working replication links below the graph, which has a box for each host in order. */
void scene_draw_links(const struct drill_scene *scene, const struct ui_graph *graph,
                      struct canvas *canvas);

#endif
