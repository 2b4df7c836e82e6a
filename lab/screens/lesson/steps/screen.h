/* The screens of a lesson, of a review and of a meeting, and the fields that open on them. */
#ifndef LAB_SCREENS_LESSON_STEPS_SCREEN_H
#define LAB_SCREENS_LESSON_STEPS_SCREEN_H

#include "lab/screens/lesson/flow/state.h"

extern const struct screen plug_screen, try_screen, predict_screen, watch_screen, explain_screen,
    vary_screen, work_screen, ours_screen, review_screen, meeting_screen, sentence_screen,
    closed_screen, guess_field, marks_field, differ_field, saw_field, skip_field, ours_field,
    review_field, sentence_field, name_field, note_field;
#define PLACE_BRIEF    (&brief_screen)
#define PLACE_TRY      (&try_screen)
#define PLACE_PREDICT  (&predict_screen)
#define PLACE_WATCH    (&watch_screen)
#define PLACE_EXPLAIN  (&explain_screen)
#define PLACE_VARY     (&vary_screen)
#define PLACE_WORK     (&work_screen)
#define PLACE_OURS     (&ours_screen)
#define PLACE_REVIEW   (&review_screen)
#define PLACE_MEETING  (&meeting_screen)
#define PLACE_SENTENCE (&sentence_screen)
#define PLACE_CLOSED   (&closed_screen)
#define FIELD_GUESS    (&guess_field)
#define FIELD_MARKS    (&marks_field)
#define FIELD_DIFFER   (&differ_field)
#define FIELD_SAW      (&saw_field)
#define FIELD_SKIP     (&skip_field)
#define FIELD_OURS     (&ours_field)
#define FIELD_REVIEW   (&review_field)
#define FIELD_SENTENCE (&sentence_field)
#define FIELD_NAME     (&name_field)
#define FIELD_NOTE     (&note_field)

void view_explain(const struct model *model, struct canvas *canvas);
void view_vary(const struct model *model, struct canvas *canvas);
void view_work(const struct model *model, struct canvas *canvas);
void view_ours(const struct model *model, struct canvas *canvas);
void view_review(const struct model *model, struct canvas *canvas);
void view_meeting(const struct model *model, struct canvas *canvas);
void view_sentence(const struct model *model, struct canvas *canvas);
void view_closed(const struct model *model, struct canvas *canvas);

/* Keys that several of them have. */
extern const struct action hint_keys[], note_keys[], other_person_keys[];
void press_situation(struct model *model);
/* A key that is no action, in the field of a guess for this question. */
void guess_type(struct model *model, const struct question *question, struct field *field,
                const struct key *key);

extern const struct guide lesson_guide;
extern const struct listener lesson_listener;
unsigned lesson_records(const struct model *model); /* some pictures are drawn from the wire */
void draw_situation(const struct model *model, struct canvas *canvas);

/* --plain */
enum plain_way plain_lesson(struct model *model);
enum plain_way plain_review(struct model *model);

#endif
