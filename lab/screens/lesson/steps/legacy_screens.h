/* The old screens of Why, Fix, At work and meetings. */
#ifndef LAB_SCREENS_LESSON_STEPS_LEGACY_SCREENS_H
#define LAB_SCREENS_LESSON_STEPS_LEGACY_SCREENS_H

/* Fix. */
extern const struct screen vary_screen;
#define PLACE_VARY (&vary_screen)
void view_vary(const struct model *model, struct canvas *canvas);

#endif
