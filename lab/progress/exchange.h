/*
 * The text of progress: what its first line says.
 */
#ifndef LAB_PROGRESS_EXCHANGE_H
#define LAB_PROGRESS_EXCHANGE_H

#define EXCHANGE_NAME    "outage-progress"
#define EXCHANGE_DESIGNS EXCHANGE_NAME " 4" /* with `design` or `result` */
#define EXCHANGE_CALLS   EXCHANGE_NAME " 3" /* with `call`: only such a text is closed to 0.1.0 */
#define EXCHANGE_HEADER  EXCHANGE_NAME " 2"
#define EXCHANGE_BEFORE  EXCHANGE_NAME " 1" /* without agenda, pause, run: read, not written */

#endif
