/* Internal to the SVG writer. Formats numbers for attributes. */
#ifndef LAB_OUTPUT_EXPORT_SVG_ATTRIBUTES_H
#define LAB_OUTPUT_EXPORT_SVG_ATTRIBUTES_H

#include <stdio.h>

void svg_write_number(FILE *file, double pixels); /* Writes at most one decimal place. */

#endif
