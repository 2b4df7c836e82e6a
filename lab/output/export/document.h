/*
 * What a headless run is written as: the JSON document of docs/reference/outputs.md, rows of CSV.
 */
#ifndef LAB_OUTPUT_EXPORT_DOCUMENT_H
#define LAB_OUTPUT_EXPORT_DOCUMENT_H

#include <stdio.h>

#include "lab/session/session.h"

/* {"schema":"outage.run/1", ...}: the metrics of every component in every variant.  A metric that
 * cannot be measured is null (in CSV, an empty cell), and one without a value yet is omitted. */
void document_json(FILE *file, struct session *session, const char *name);

/* time_s,variant,metric,value of a metric now, a row for each variant ("blue:orders.acked": of that
 * one); and the line above them. */
void document_csv_head(FILE *file);
void document_csv_rows(FILE *file, struct session *session, const char *metric);
void document_csv_words(FILE *file, const char *words); /* one cell, in quotes if it needs them */
/* A cell that a spreadsheet would run as a formula is written with a leading apostrophe.  This
 * returns the cell without it. */
char *document_csv_unescape(char *cell);

#endif
