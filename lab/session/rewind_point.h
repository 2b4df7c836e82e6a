/*
 * An exact place in a session's run, for `undo`. A time would not do, because several commands can
 * run in one instant. A mark would not do either, because it is part of the run and of its share.
 */
#ifndef LAB_SESSION_REWIND_POINT_H
#define LAB_SESSION_REWIND_POINT_H

struct rewind_point;
struct session;

/* The session has one variant and no branches, and its clock has started. The caller frees the
 * result. */
struct rewind_point *rewind_point_take(struct session *session);
/* Forgets everything after the point, so later points become invalid. */
void rewind_point_restore(struct session *session, const struct rewind_point *point);

#endif
