/* The old screens of Why, Fix, At work and meetings. */
#ifndef LAB_SCREENS_LESSON_STEPS_LEGACY_SCREENS_H
#define LAB_SCREENS_LESSON_STEPS_LEGACY_SCREENS_H

/* Fix. */
extern const struct screen vary_screen;
#define PLACE_VARY (&vary_screen)
void view_vary(const struct model *model, struct canvas *canvas);

/* At work and meetings. */
extern const struct screen work_screen, meeting_screen, sentence_screen, closed_screen, differ_field,
    saw_field, sentence_field, name_field, note_field;
extern const struct action note_keys[], other_person_keys[];
#define PLACE_BRIEF    (&try_screen)
#define PLACE_TRY      (&try_screen)
#define PLACE_PREDICT  (&guess_screen)
#define PLACE_WATCH    (&watch_screen)
#define PLACE_WORK     (&work_screen)
#define PLACE_MEETING  (&meeting_screen)
#define PLACE_SENTENCE (&sentence_screen)
#define PLACE_CLOSED   (&closed_screen)
#define FIELD_GUESS    (&guess_field)
#define FIELD_DIFFER   (&differ_field)
#define FIELD_SAW      (&saw_field)
#define FIELD_SENTENCE (&sentence_field)
#define FIELD_NAME     (&name_field)
#define FIELD_NOTE     (&note_field)
void view_work(const struct model *model, struct canvas *canvas);
void view_meeting(const struct model *model, struct canvas *canvas);
void view_sentence(const struct model *model, struct canvas *canvas);
void view_closed(const struct model *model, struct canvas *canvas);

#endif
