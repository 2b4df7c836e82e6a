/* See diagnosis.h. */
#include "lab/course/incident/drill/diagnosis.h"

#include "lab/course/incident/drill/state.h"
#include "sim/engine/minmax.h"

static enum language diagnosis_get_language(const struct drill *drill)
{
    return drill->console->options.language;
}

/* --- The method ------------------------------------------------------------------------------- */

#define DIAGNOSIS_BIT(kind) (1u << EVIDENCE_##kind)

static const struct diagnosis_method_step {
    struct words title;
    enum kind_id programs[2]; /* Without any, every program counts. */
    unsigned evidence_kinds;
} diagnosis_method[DIAGNOSIS_METHOD_STEPS] = {
    {{{"The status code", "상태 코드"}}, {KIND_NONE}, DIAGNOSIS_BIT(RESPONSE)},
    {{{"nginx's log", "nginx 로그"}}, {KIND_BALANCER}, DIAGNOSIS_BIT(LOG)},
    {{{"The app's process", "앱 프로세스"}},
     {KIND_SERVER},
     DIAGNOSIS_BIT(PROCESS) | DIAGNOSIS_BIT(THREADS)},
    {{{"The app's log", "앱 로그"}}, {KIND_SERVER}, DIAGNOSIS_BIT(LOG)},
    {{{"Redis and MySQL", "Redis와 MySQL"}},
     {KIND_STORE, KIND_MYSQL},
     DIAGNOSIS_BIT(LOG) | DIAGNOSIS_BIT(PROCESS) | DIAGNOSIS_BIT(PORT) | DIAGNOSIS_BIT(QUERY)},
    {{{"Memory and disks", "메모리와 디스크"}},
     {KIND_NONE},
     DIAGNOSIS_BIT(MEMORY) | DIAGNOSIS_BIT(DISK) | DIAGNOSIS_BIT(USAGE) | DIAGNOSIS_BIT(KERNEL)}};

struct drill_step diagnosis_get_method_step(const struct drill *drill, uint32_t index)
{
    const struct diagnosis_method_step *row = &diagnosis_method[index];
    struct drill_step step = {.title = row->title.in[diagnosis_get_language(drill)]};
    for (size_t i = 0; i < EVIDENCE_PROGRAMS_MAX && drill->evidence.programs[i].id; i++) {
        const struct evidence_program *program = &drill->evidence.programs[i];
        const unsigned kind = component_at(drill_world(drill), program->id)->kind;
        if (row->programs[0] == KIND_NONE || kind == row->programs[0] || kind == row->programs[1])
            step.is_done = step.is_done || (program->seen_kinds & row->evidence_kinds);
    }
    return step;
}

/* --- The picture ------------------------------------------------------------------------------ */

enum evidence_tone diagnosis_append_symptom(struct text *to, const struct drill *drill)
{
    char item[2 * NAME_BYTES];
    text_printf(&TEXT(item), DRILL_LABEL_FORMAT, drill->symptom->name);
    drill_item_add(drill, to, DRILL_SECTION_CAPTIONS, item);

    if (drill_is_served(drill))
        return EVIDENCE_NORMAL;
    return EVIDENCE_BAD;
}

enum evidence_tone diagnosis_append_finding(struct text *to, const struct drill *drill, uint32_t id)
{
    return evidence_append_finding(to, &drill->evidence, id, diagnosis_get_language(drill));
}

/* --- The ending ------------------------------------------------------------------------------- */

const struct diagnosis_part_type diagnosis_part_types[DIAGNOSIS_PARTS] = {
    [DIAGNOSIS_CAUSE] = {"cause", {{"Cause", "원인"}}},
    [DIAGNOSIS_EVIDENCE] = {NULL, {{"Evidence", "근거"}}},
    [DIAGNOSIS_COST] = {"cost", {{"Cost", "비용"}}},
    [DIAGNOSIS_TAKEAWAY] = {"takeaway", {{"Takeaway", "핵심"}}}};

static const struct lesson_text *diagnosis_get_text(const struct drill *drill)
{
    return &drill->incident->text[diagnosis_get_language(drill)];
}

uint32_t diagnosis_count_answers(const struct drill *drill)
{
    return min_u32(diagnosis_get_text(drill)->block_count[DRILL_SECTION_ANSWERS],
                   DIAGNOSIS_ANSWERS_MAX);
}

void diagnosis_get_answer(const struct drill *drill, uint32_t index,
                          struct diagnosis_answer *answer)
{
    uint32_t rotation = 0;
    for (const char *at = drill->about.id; *at; at++)
        rotation = (31 * rotation + (unsigned char)*at) % 65521;

    /* Authors write the right answer first. */
    const uint32_t written = (index + rotation) % diagnosis_count_answers(drill);
    *answer = (struct diagnosis_answer){.is_right = written == 0};
    text_add(&TEXT(answer->choice),
             diagnosis_get_text(drill)->blocks[DRILL_SECTION_ANSWERS][written].words);
    drill_split_first_sentence(answer->choice, &TEXT(answer->feedback));
}

void diagnosis_append_part(struct text *to, const struct drill *drill, enum diagnosis_part part)
{
    const char *item = diagnosis_part_types[part].item;
    if (item)
        drill_item_add(drill, to, DRILL_SECTION_ENDING, item);
    else
        text_add(to, drill_find_evidence(diagnosis_get_text(drill)));

    if (part == DIAGNOSIS_COST)
        drill_append_remarks(drill, to);
}
