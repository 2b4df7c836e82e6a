/*
 * Inside of the SVG files: numbers as attributes.
 */
#ifndef LAB_OUTPUT_EXPORT_SVG_ATTRIBUTES_H
#define LAB_OUTPUT_EXPORT_SVG_ATTRIBUTES_H

#include <stdio.h>

void svg_put_number(FILE *file, double pixels); /* with at most one decimal */

#endif
