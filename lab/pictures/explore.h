/*
 * Declares the drawings that a view prefers for certain systems. They show one case, and most are
 * used only in Explore, because the lessons' questions depend on what the view's main drawing
 * shows.
 *
 * Each function returns false, and draws nothing, if it cannot show this system at this size.
 */
#ifndef LAB_PICTURES_EXPLORE_H
#define LAB_PICTURES_EXPLORE_H

#include "lab/app/view/picture.h"

/* Draws the packets of the client's first request. */
bool packet_ladder_draw_first_request(struct frame_context *frame, struct canvas *canvas);
/* Draws a chain of up to four tiers that have one or two components each. */
bool tiers_draw_system(struct frame_context *frame, struct canvas *canvas);
bool tiers_can_show_system(const struct frame_context *frame); /* It ignores the size. */
/* Draws two apps that a network split has left with one Redis each. */
bool split_brain_draw_sides(struct frame_context *frame, struct canvas *canvas);
/* Draws a client's load on a server that has a thread pool and calls nothing. */
bool retry_load_draw_against_capacity(struct frame_context *frame, struct canvas *canvas);
/* Draws the pools of the servers that run the only route. */
bool pool_lanes_draw_connections(struct frame_context *frame, struct canvas *canvas);
/* Draws the consumers that push posts from a queue. */
bool feed_lanes_draw_consumers(struct frame_context *frame, struct canvas *canvas);
/* Draws the progress of a celebrity's post on the last row, while one is being pushed. */
bool feed_lanes_draw_unqueued_post(struct frame_context *frame, struct canvas *canvas);

#endif
