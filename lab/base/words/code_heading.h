/* The heading of a code block in a lesson. */
#ifndef LAB_BASE_WORDS_CODE_HEADING_H
#define LAB_BASE_WORDS_CODE_HEADING_H

/* The parts of "sql MySQL: Find the blocking transaction".  Missing parts are empty. */
struct code_heading {
    char language[32], tag[96], title[256];
};

#endif
