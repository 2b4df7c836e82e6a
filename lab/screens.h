/* Declares the table of all the lab's screens. */
#ifndef LAB_SCREENS_H
#define LAB_SCREENS_H

#include "lab/screens/brief/screen.h"
#include "lab/screens/drill/screen.h"
#include "lab/screens/embed/screen.h"
#include "lab/screens/explore/screen.h"
#include "lab/screens/found/screen.h"
#include "lab/screens/home/screen.h"
#include "lab/screens/inspector/screen.h"
#include "lab/screens/lesson/steps/screen.h"
#include "lab/screens/limit/screen.h"
#include "lab/screens/on_call/screen.h"
#include "lab/screens/review/screen.h"
#include "lab/screens/sandbox/screen.h"
#include "lab/screens/serve/screen.h"
#include "lab/screens/spof/screen.h"
#include "lab/screens/world/screen.h"

extern const struct screen *const screens[];

#endif
