/* The old screens of Why, Fix, At work and meetings. */
#ifndef LAB_SCREENS_LESSON_STEPS_LEGACY_SCREENS_H
#define LAB_SCREENS_LESSON_STEPS_LEGACY_SCREENS_H


#endif
