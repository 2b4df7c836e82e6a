/*
 * What is in a packet: addresses, flags, numbers, options, its bytes, and what it is for.
 */
#include "lab/output/ladder/ladder.h"

const char *ladder_purpose(const struct ladder_segment *segment, enum language language)
{
    const struct wire_segment *wire = &segment->wire;
    if (wire->flags & WIRE_RST)
        return tr(language, "RST aborts the connection, or reports that it does not exist.",
                  "RST는 연결을 즉시 끊거나 해당 커넥션이 없음을 알리는 패킷입니다.");
    if (wire->again)
        return tr(language, "This is a retransmission of a segment that was not acknowledged.",
                  "ACK를 받지 못한 세그먼트를 재전송한 패킷입니다.");
    if ((wire->flags & WIRE_SYN) && (wire->flags & WIRE_ACK))
        return tr(language, "The server accepts the connection and sends its own sequence number.",
                  "서버가 연결 요청을 수락하고 자신의 시퀀스 번호를 알립니다.");
    if (wire->flags & WIRE_SYN)
        return tr(language, "The client starts the three-way handshake. A SYN carries no data.",
                  "클라이언트가 3-way 핸드셰이크를 시작합니다. SYN에는 데이터가 없습니다.");
    if ((wire->flags & WIRE_FIN) && wire->length)
        return tr(language, "The sender sends its final data and half-closes the connection.",
                  "마지막 데이터를 보내면서 송신 방향을 닫습니다.");
    if (wire->flags & WIRE_FIN)
        return tr(language, "The sender closes its side of the connection.",
                  "더 보낼 데이터가 없어 송신 방향을 닫습니다.");
    if (wire->length)
        return tr(language, "This segment carries application data.",
                  "애플리케이션 데이터를 담은 세그먼트입니다.");
    return tr(language, "This ACK confirms what has arrived so far, and carries no data.",
              "지금까지 받은 내용을 확인하는 ACK이며, 데이터는 없습니다.");
}

static void end_words(struct text *text, const struct world *world, uint32_t component,
                      uint32_t machine, uint32_t address, uint16_t port)
{
    text_printf(text, "%s (%s", component_at(world, component)->name,
                component_at(world, machine)->name);
    if (address) {
        text_add_char(text, ' ');
        text_add_ip(text, address);
    }
    if (port)
        text_printf(text, ":%u", port);
    text_add_char(text, ')');
}

static void flags_words(struct text *text, unsigned flags)
{
    static const struct {
        unsigned flag;
        const char *name;
    } names[] = {{WIRE_SYN, "SYN"},
                 {WIRE_FIN, "FIN"},
                 {WIRE_RST, "RST"},
                 {WIRE_PSH, "PSH"},
                 {WIRE_ACK, "ACK"}};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (!(flags & names[i].flag))
            continue;
        text_printf(text, " %s", names[i].name);
    }
}

static void options_words(struct text *text, const struct wire_options *options)
{
    if (options->mss)
        text_printf(text, "  mss %s", GROUPED(options->mss));
    if (options->sack_permitted)
        text_add(text, "  sackOK");
    if (options->scaled)
        text_printf(text, "  wscale %s", GROUPED(options->window_shift));
    if (options->timestamps)
        text_printf(text, "  TS val %u ecr %u", options->timestamp_value, options->timestamp_echo);
    for (unsigned i = 0; i < options->sacks && i < WIRE_SACKS; i++) {
        text_printf(text, "  sack %s", GROUPED(options->sack[i][0]));
        text_printf(text, "-%s", GROUPED(options->sack[i][1]));
    }
}

static void times_words(struct text *text, const struct ladder_segment *segment,
                        enum language language)
{
    text_add(text, tr(language, "sent     ", "전송     "));
    clock_add(text, segment->wire.time_ns, 6);
    text_printf(text, "   %s", ladder_fate_words(segment->fate, language));
    uint64_t there_ns = segment->settled_ns ? segment->settled_ns : segment->wire.arrival_ns;
    if (there_ns != segment->wire.time_ns) {
        text_add_char(text, ' ');
        clock_add(text, there_ns, 6);
    }
    text_add_char(text, '\n');
}

void ladder_packet(struct text *text, const struct world *world,
                   const struct ladder_segment *segment, enum language language)
{
    const struct wire_segment *wire = &segment->wire;
    end_words(text, world, wire->from, wire->from_machine, wire->from_address, wire->from_port);
    text_add(text, " -> ");
    end_words(text, world, wire->to, wire->to_machine, wire->to_address, wire->to_port);
    text_add_char(text, '\n');
    times_words(text, segment, language);
    text_add(text, "flags   ");
    flags_words(text, wire->flags);
    text_printf(text, "   seq %s", GROUPED(wire->seq));
    if (wire->flags & WIRE_ACK)
        text_printf(text, "   ack %s", GROUPED(wire->ack));
    if (wire->window)
        text_printf(text, "   win %s", GROUPED(wire->window));
    text_add(text, "\noptions");
    options_words(text, &wire->options);
    text_printf(text,
                tr(language, "\nlength   data %s B, with IP and TCP headers %s B\n",
                   "\n길이     데이터 %s B, IP와 TCP 헤더 포함 %s B\n"),
                GROUPED(wire->length), GROUPED(wire->ip_bytes));
    if (segment->says[0])
        text_printf(text, tr(language, "payload  %s\n", "페이로드 %s\n"), segment->says);
    text_printf(text, "%s\n", ladder_purpose(segment, language));
}
