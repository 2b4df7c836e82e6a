/*
 * A sealed file: an incident as one text for a friend.  An envelope, not a safe.
 *
 *     outage sealed 1                      the form; a later one has another number
 *     Pages fail to load. / ...            the page's sentence in both languages
 *     4 min                                from the page to the end
 *     seed 12
 *     This is an envelope, not a safe: ... / ...
 *
 *     d29ybGQubGFi...                      base64 (RFC 4648), 76 letters a line
 *     end 0123456789abcdef                 FNV-1a of the bytes before they became letters
 *
 * The letters are three files, one after the other: a line "NAME BYTES", then so many bytes.
 * `base64 -d` reads them, too.
 */
#ifndef LAB_COURSE_INCIDENT_SEAL_H
#define LAB_COURSE_INCIDENT_SEAL_H

#include <stdio.h>

#include "lab/course/incident/reading.h"

/* Each gets its own words (argv[0] is the subcommand's name); the exit status. */
int seal_command(int argc, char **argv, enum language language);
int open_command(int argc, char **argv, enum language language);

/* Writes the sealed text. */
void seal_write(FILE *file, const struct incident *incident, const struct incident_files *files);

/* The files in a sealed text; the caller frees them with incident_files_release.  ERROR_NONE, or
 * what is wrong with it. */
const struct error_code *seal_read(const char *words, size_t bytes, struct incident_files *files);

#endif
