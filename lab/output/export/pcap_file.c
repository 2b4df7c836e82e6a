/*
 * Captures: packets as they are sent, in temporary files until the run is over.
 */
#include "lab/output/export/pcap_file.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "lab/base/errors.h"
#include "lab/base/files/alloc.h"
#include "sim/net/tls.h"
#include "sim/net/way.h"

#define FIRST_SECRETS 256u

static void header_put(FILE *file)
{
    uint8_t header[PCAP_HEADER_BYTES];
    pcap_file_header(header);
    fwrite(header, 1, sizeof header, file);
}

void pcap_file_open(struct pcap_file *pcap, struct output_file *output, const char *path,
                    bool goes_back)
{
    bool live = !output->own && !goes_back;
    *pcap = (struct pcap_file){.output = output,
                               .path = path,
                               .live = live,
                               .files.base = live ? output->stream : tmpfile()};
    pcap->files.failed = !pcap->files.base;
    if (live)
        header_put(pcap->files.base);
}

/* All packets that were ever sent in the world. */
static uint64_t packets_of(const struct world *world)
{
    uint64_t packets = 0;
    for (uint32_t i = 1; i < world->links.count; i++)
        packets += way_at(world, i)->packets;
    return packets;
}

/* --- who speaks TLS --------------------------------------------------------------------------- */

static uint32_t secret_slot(const struct pcap_file *pcap, handle connection)
{
    uint32_t at = (uint32_t)((connection * 0x9E3779B97F4A7C15ull) >> 32);
    for (at &= pcap->secret_limit - 1; pcap->secret[at] && pcap->secret[at] != connection;)
        at = (at + 1) & (pcap->secret_limit - 1);
    return at;
}

static void secret_grow(struct pcap_file *pcap)
{
    handle *old = pcap->secret;
    uint32_t old_limit = pcap->secret_limit;
    pcap->secret_limit = old_limit ? old_limit * 2 : FIRST_SECRETS;
    pcap->secret = xcalloc(pcap->secret_limit, sizeof *pcap->secret);
    for (uint32_t i = 0; i < old_limit; i++)
        if (old[i])
            pcap->secret[secret_slot(pcap, old[i])] = old[i];
    free(old);
}

static void secret_note(struct pcap_file *pcap, handle connection)
{
    if (2 * pcap->secret_count >= pcap->secret_limit)
        secret_grow(pcap);
    uint32_t at = secret_slot(pcap, connection);
    pcap->secret_count += pcap->secret[at] == 0;
    pcap->secret[at] = connection;
}

static bool is_secret(const struct pcap_file *pcap, handle connection)
{
    return pcap->secret_limit && pcap->secret[secret_slot(pcap, connection)] != 0;
}

/* --- payload ---------------------------------------------------------------------------------- */

/* The part of a message that lies in the segment. */
static void piece_fill(const struct pcap_file *pcap, uint8_t *payload,
                       const struct wire_segment *segment, const struct message *message,
                       uint32_t begin)
{
    uint32_t end = begin + message->bytes, stop = segment->seq + segment->length;
    uint32_t from = (int32_t)(begin - segment->seq) > 0 ? begin : segment->seq;
    uint32_t to = (int32_t)(end - stop) < 0 ? end : stop;
    struct pcap_piece piece = {.message = *message,
                               .offset = from - begin,
                               .bytes = to - from,
                               .secret = is_secret(pcap, segment->connection)};
    if ((int32_t)(to - from) > 0)
        pcap_payload(payload + (from - segment->seq), &piece);
}

static void recent_note(struct pcap_file *pcap, const struct wire_segment *segment,
                        const struct wire_message *message)
{
    struct pcap_recent *recent = &pcap->recent[pcap->recent_at++ % PCAP_RECENT];
    *recent = (struct pcap_recent){segment->connection, message->begin, segment->opener,
                                   message->message};
}

static void payload_fill(struct pcap_file *pcap, const struct world *world, uint8_t *payload,
                         const struct wire_segment *segment)
{
    struct wire_message message;
    uint32_t cursor = 0;
    memset(payload, '.', segment->length);
    for (uint32_t i = 0; segment->again && i < PCAP_RECENT; i++) {
        const struct pcap_recent *recent = &pcap->recent[i];
        if (recent->connection == segment->connection && recent->opener == segment->opener)
            piece_fill(pcap, payload, segment, &recent->message, recent->begin);
    }
    while (segment->length && wire_next_message(world, segment, &cursor, &message)) {
        if (message.message.type == TLS_CLIENT_HELLO)
            secret_note(pcap, segment->connection);
        if ((int32_t)(message.begin - segment->seq) >= 0 && !segment->again)
            recent_note(pcap, segment, &message);
        piece_fill(pcap, payload, segment, &message.message, message.begin);
    }
}

void pcap_file_segment(struct pcap_file *pcap, int variant, struct world *world,
                       const struct wire_segment *segment)
{
    static uint8_t packet[PCAP_PACKET_MOST], payload[PCAP_PACKET_MOST];
    uint8_t record[PCAP_RECORD_BYTES];
    if (!segment->packet) /* A packet is recorded when it is sent. */
        return;
    FILE *file = variant < 0 ? pcap->files.base : pcap->files.variants[variant];
    if (!file) /* Counting the packets takes a pass over all links. */
        file = variant_files_get(&pcap->files, variant, packets_of(world));
    if (!file)
        return;
    payload_fill(pcap, world, payload, segment);
    uint32_t bytes = pcap_packet(packet, segment, payload);
    uint32_t kept = pcap_record_header(record, segment->time_ns, bytes);
    fwrite(record, 1, sizeof record, file);
    fwrite(packet, 1, kept, file);
}

/* --- going back, and the end ------------------------------------------------------------------ */

static bool skip_packet(FILE *file)
{
    uint8_t record[PCAP_RECORD_BYTES];
    return fread(record, 1, sizeof record, file) == sizeof record &&
           fseek(file, (long)pcap_record_kept(record), SEEK_CUR) == 0;
}

void pcap_file_rewound(struct pcap_file *pcap, int variant, const struct world *world)
{
    variant_files_cut(&pcap->files, variant, packets_of(world), skip_packet);
}

static void parts_put(const struct pcap_file *pcap, FILE *to, FILE *own)
{
    if (!pcap->live) {
        header_put(to);
        variant_file_copy(to, pcap->files.base);
    }
    if (own)
        variant_file_copy(to, own);
}

/* out.pcap of the variant lossy is out-lossy.pcap. */
static bool variant_write(const struct pcap_file *pcap, const char *variant, FILE *own,
                          const char *input, struct error *error)
{
    char path[4096];
    const char *slash = strrchr(pcap->path, '/'), *dot = strrchr(slash ? slash : pcap->path, '.');
    int stem = dot ? (int)(dot - pcap->path) : (int)strlen(pcap->path);
    snprintf(path, sizeof path, "%.*s-%s%s", stem, pcap->path, variant, dot ? dot : "");
    struct output_file *output = output_file_open(path, input, error);
    if (!output)
        return false;
    parts_put(pcap, output->stream, own);
    return output_file_commit(output, error);
}

static bool files_write(struct pcap_file *pcap, struct session *session, const char *input,
                        struct error *error)
{
    bool good = true;
    if (session_variant(session, 0)->name[0] == 0) {
        parts_put(pcap, pcap->output->stream, pcap->files.variants[0]);
        return output_file_commit(pcap->output, error);
    }
    output_file_discard(pcap->output);
    for (uint32_t i = 0; i < session_variants(session) && good; i++)
        good = variant_write(pcap, session_variant(session, i)->name, pcap->files.variants[i],
                             input, error);
    return good;
}

bool pcap_file_close(struct pcap_file *pcap, struct session *session, const char *input,
                     struct error *error)
{
    bool good = variant_files_are_whole(&pcap->files) && !ferror(pcap->files.base);
    if (good) {
        good = files_write(pcap, session, input, error);
    } else {
        error_set(error, ERROR_NOT_WRITTEN, 0, strerror(errno ? errno : EIO));
        output_file_discard(pcap->output);
    }
    variant_files_close(&pcap->files, pcap->live ? pcap->files.base : NULL);
    free(pcap->secret);
    *pcap = (struct pcap_file){0};
    return good;
}
