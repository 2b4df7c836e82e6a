/* On call: the list of incidents, the phone, the work, the retrospective. */
#ifndef LAB_SCREENS_ON_CALL_SCREEN_H
#define LAB_SCREENS_ON_CALL_SCREEN_H

#include "lab/screens/on_call/state.h"

extern const struct screen phone_screen, call_screen, retro_screen;
extern const struct screen call_field, retro_field; /* the prompt; a line of the retrospective */
#define FIELD_CALL  (&call_field)
#define FIELD_RETRO (&retro_field)
#define PLACE_CALLS (&calls_screen)
#define PLACE_PHONE (&phone_screen)
#define PLACE_CALL  (&call_screen)
#define PLACE_RETRO (&retro_screen)

extern const struct chat_reader call_chat, retro_chat;

void view_calls(const struct model *model, struct canvas *canvas);
void view_phone(const struct model *model, struct canvas *canvas);
void view_call(const struct model *model, struct canvas *canvas);
void view_retro(const struct model *model, struct canvas *canvas);

#endif
