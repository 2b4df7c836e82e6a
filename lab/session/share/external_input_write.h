/* What apps said, as the lines of a shared run: each variant's in order with what was typed. */
#ifndef LAB_SESSION_SHARE_EXTERNAL_INPUT_WRITE_H
#define LAB_SESSION_SHARE_EXTERNAL_INPUT_WRITE_H

#include "lab/session/session_state.h"
#include "lab/session/share/values.h"

/* What one world heard: a variant, or what it was before a fork (""). */
struct speech {
    const char *name;
    const struct world *world;
    struct input_log_reader reader; /* behind what is written */
    uint64_t count;
};

struct speeches {
    struct speech speech[HEARD_MAX];
    uint32_t count;
    struct values *hide; /* NULL: data are written as they are */
    void (*line)(void *user, const char *words);
    void *user;
};

void speeches_open(const struct session *session, struct speeches *speeches);
void speeches_count(const struct speeches *speeches, uint64_t *requests, uint64_t *values);
/* What one of them (NULL: each) heard, up to a number of inputs. */
void speeches_write(struct speeches *speeches, const char *name, uint64_t until);

#endif
