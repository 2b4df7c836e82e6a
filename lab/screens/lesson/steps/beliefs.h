#include "lab/screens/lesson/steps/guesses.h"
