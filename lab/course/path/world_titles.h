/*
 * Reads a world's titles. The English one comes from its `world` line, and the Korean one from a
 * line `# ko: ...`.
 */
#ifndef LAB_COURSE_PATH_WORLD_TITLES_H
#define LAB_COURSE_PATH_WORLD_TITLES_H

#include "lab/base/words/words.h"

#define WORLD_TITLE_BYTES 96

/* A missing English title is the file's name, and a missing Korean one is the English one. */
void world_read_titles(char titles[LANGUAGES][WORLD_TITLE_BYTES], const char *path);

#endif
