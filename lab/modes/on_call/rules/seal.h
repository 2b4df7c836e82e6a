/*
 * A sealed file packs an incident into a single text for sharing. It is encoded to prevent
 * spoilers, but not encrypted. Its lines are:
 *
 * - `outage sealed 1`, where the number is the format version.
 * - The incident's title in both languages, such as `Pages fail to load. / ...`.
 * - The time from the page to the end, such as `4 min`.
 * - The seed, such as `seed 12`.
 * - A notice in both languages that the file is not encrypted, and a blank line.
 * - The payload in base64 (RFC 4648), with 76 characters per line.
 * - `end 0123456789abcdef`, with the FNV-1a hash of the decoded payload.
 *
 * The payload is three files in sequence, each as a line "NAME BYTES" followed by that many bytes.
 * `base64 -d` can also decode it.
 */
#ifndef LAB_MODES_ON_CALL_RULES_SEAL_H
#define LAB_MODES_ON_CALL_RULES_SEAL_H

#include <stdio.h>

#include "lab/modes/on_call/rules/reading.h"

/* The `seal` and `open` subcommands. argv[0] is the subcommand's name, and the result is the
 * exit status. */
int seal_command(int argc, char **argv, enum language language);
int open_command(int argc, char **argv, enum language language);

/* Writes the sealed text. */
void seal_write(FILE *file, const struct incident *incident, const struct incident_files *files);

/* Extracts the files from a sealed text, and returns ERROR_NONE or the error. The caller frees
 * them with incident_files_release. */
const struct error_code *seal_read(const char *text, size_t bytes, struct incident_files *files);

#endif
