/*
 * The packets of a run as files that tcpdump and tshark read: one file, or one a variant.
 *
 * Each packet is there once, at the time at which it was sent, also when it was lost: what tcpdump
 * on each sender's machine writes, put together.  What a rewind took back is cut.
 */
#ifndef LAB_OUTPUT_EXPORT_PCAP_FILE_H
#define LAB_OUTPUT_EXPORT_PCAP_FILE_H

#include "lab/output/export/pcap.h"
#include "lab/base/files/output_file.h"
#include "lab/output/export/variant_files.h"

#define PCAP_RECENT 1024

/* Messages that were seen lately: what is sent again after it was read is no longer in the world.
 */
struct pcap_recent {
    handle connection;
    uint32_t begin;
    uint32_t opener;
    struct message message;
};

struct pcap_file {
    struct output_file *output;
    const char *path;
    bool live; /* into a pipe, as packets are sent */
    struct variant_files files;
    struct pcap_recent recent[PCAP_RECENT];
    uint32_t recent_at;
    handle *secret; /* a set: connections that speak TLS */
    uint32_t secret_count, secret_limit;
};

/* `goes_back`: packets may have to be cut.  The output, of that path, is the capture's from now on.
 */
void pcap_file_open(struct pcap_file *pcap, struct output_file *output, const char *path,
                    bool goes_back);
void pcap_file_segment(struct pcap_file *pcap, int variant, struct world *world,
                       const struct wire_segment *segment);
void pcap_file_rewound(struct pcap_file *pcap, int variant, const struct world *world);
/* Writes FILE, of variants FILE with -NAME before its ending, never over `input`; false with the
 * error when it could not. */
bool pcap_file_close(struct pcap_file *pcap, struct session *session, const char *input,
                     struct error *error);

#endif
