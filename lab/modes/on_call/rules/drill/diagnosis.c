/* See diagnosis.h. */
#include "lab/modes/on_call/rules/drill/diagnosis.h"

#include "lab/modes/on_call/rules/drill/state.h"
#include "sim/engine/minmax.h"

static enum language diagnosis_get_language(const struct drill *drill)
{
    return drill->console->options.language;
}

/* --- The method ------------------------------------------------------------------------------- */

#define DIAGNOSIS_BIT(kind) (1u << EVIDENCE_##kind)

static const struct diagnosis_method_step {
    struct words title, short_title;
    enum kind_id programs[2]; /* Without any, every program counts. */
    unsigned evidence_kinds;
} diagnosis_method[] = {
    {{{"The status code", "상태 코드"}},
     {{"status", "상태 코드"}},
     {KIND_NONE},
     DIAGNOSIS_BIT(RESPONSE)},
    {{{"nginx's log", "nginx 로그"}},
     {{"nginx log", "nginx 로그"}},
     {KIND_BALANCER},
     DIAGNOSIS_BIT(LOG)},
    {{{"The app's process", "앱 프로세스"}},
     {{"process", "프로세스"}},
     {KIND_SERVER},
     DIAGNOSIS_BIT(PROCESS) | DIAGNOSIS_BIT(THREADS)},
    {{{"The app's log", "앱 로그"}}, {{"app log", "앱 로그"}}, {KIND_SERVER}, DIAGNOSIS_BIT(LOG)},
    {{{"Redis and MySQL", "Redis와 MySQL"}},
     {{"databases", "DB"}},
     {KIND_STORE, KIND_MYSQL},
     DIAGNOSIS_BIT(LOG) | DIAGNOSIS_BIT(PROCESS) | DIAGNOSIS_BIT(PORT) | DIAGNOSIS_BIT(QUERY)},
    {{{"Memory and disks", "메모리와 디스크"}},
     {{"hosts", "호스트"}},
     {KIND_NONE},
     DIAGNOSIS_BIT(MEMORY) | DIAGNOSIS_BIT(DISK) | DIAGNOSIS_BIT(USAGE) | DIAGNOSIS_BIT(KERNEL)}};

uint32_t diagnosis_count_method_steps(const struct drill *)
{
    return sizeof diagnosis_method / sizeof *diagnosis_method;
}

struct drill_step diagnosis_get_method_step(const struct drill *drill, uint32_t index)
{
    const struct diagnosis_method_step *row = &diagnosis_method[index];
    struct drill_step step = {.title = row->title.in[diagnosis_get_language(drill)],
                              .short_title = row->short_title.in[diagnosis_get_language(drill)]};
    const struct evidence *evidence = &drill->console->evidence;
    for (size_t i = 0; i < EVIDENCE_PROGRAMS_MAX && evidence->programs[i].id; i++) {
        const struct evidence_program *program = &evidence->programs[i];
        const unsigned kind = component_at(drill_world(drill), program->id)->kind;
        if (row->programs[0] == KIND_NONE || kind == row->programs[0] || kind == row->programs[1])
            step.is_done = step.is_done || (program->seen_kinds & row->evidence_kinds);
    }
    return step;
}

/* --- The picture ------------------------------------------------------------------------------ */

static const struct diagnosis_tier {
    enum kind_id kind;
    int column;
    const char *program; /* NULL stands for the component's name. */
} diagnosis_tiers[] = {{KIND_BALANCER, 1, NULL},
                       {KIND_SERVER, 2, NULL},
                       {KIND_STORE, 3, "Redis"},
                       {KIND_MYSQL, 3, "MySQL"}};

static void diagnosis_describe_users(const struct drill *drill, struct incident_box *box)
{
    char item[2 * NAME_BYTES];
    text_printf(&TEXT(item), DRILL_LABEL_FORMAT, drill->symptom->name);
    text_add(&TEXT(box->title), DRILL_TR(drill, "users", "사용자"));
    drill_item_add(drill, &TEXT(box->lines[0].text), DRILL_SECTION_CAPTIONS, item);

    box->lines[0].tone = INCIDENT_TONE_BAD;
    if (drill_is_served(drill))
        box->lines[0].tone = INCIDENT_TONE_GOOD;
}

static void diagnosis_add_box(const struct drill *drill, struct incident_picture *picture,
                              const struct diagnosis_tier *tier, uint32_t id)
{
    const struct world *world = drill_world(drill);
    const struct component *component = component_at(world, id);
    const char *program = tier->program;
    if (!program)
        program = component->name;

    struct incident_box *box = &picture->boxes[picture->box_count];
    box->column = tier->column;
    for (int i = 0; i < picture->box_count; i++)
        box->callers |= (uint32_t)(picture->boxes[i].column + 1 == box->column) << i;
    picture->box_count++;

    text_printf(&TEXT(box->title), "%s %s", component_at(world, component->machine)->name, program);
    if (drill_verdict(drill) == DRILL_PASSED) {
        box->lines[0].tone = INCIDENT_TONE_NORMAL;
        text_add(&TEXT(box->lines[0].text), DRILL_TR(drill, "tested", "검증됨"));
        return;
    }

    box->lines[0].tone = evidence_append_finding(
        &TEXT(box->lines[0].text), &drill->console->evidence, id, diagnosis_get_language(drill));
}

void diagnosis_describe_picture(const struct drill *drill, struct incident_picture *picture)
{
    *picture = (struct incident_picture){.box_count = 1};
    diagnosis_describe_users(drill, &picture->boxes[0]);

    for (size_t i = 0; i < sizeof diagnosis_tiers / sizeof *diagnosis_tiers; i++)
        for (uint32_t id = 0;
             picture->box_count < INCIDENT_PICTURE_BOXES &&
             (id = component_next(drill_world(drill), id, diagnosis_tiers[i].kind));)
            diagnosis_add_box(drill, picture, &diagnosis_tiers[i], id);
}

/* --- The ending ------------------------------------------------------------------------------- */

const struct diagnosis_part_type diagnosis_part_types[DIAGNOSIS_PARTS] = {
    [DIAGNOSIS_CAUSE] = {"cause", {{"Cause", "원인"}}},
    [DIAGNOSIS_EVIDENCE] = {NULL, {{"Evidence", "근거"}}},
    [DIAGNOSIS_COST] = {"cost", {{"Impact", "영향"}}},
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

bool diagnosis_next_hint_reveals_cause(const struct drill *drill)
{
    const struct drill_rule *rule = drill_find_rule(drill, DRILL_CASE, drill->advice.name);
    return rule && rule->has_option && diagnosis_count_answers(drill) &&
           drill_next_enter(drill) == DRILL_ENTER_HINT;
}

void diagnosis_print_feedback(struct drill *drill, uint32_t index)
{
    struct diagnosis_answer answer;
    diagnosis_get_answer(drill, index, &answer);
    if (answer.is_right)
        transcript_printf(drill->console, ONCALL_STATUS, "%s %s",
                          DRILL_TR(drill, "Right.", "정답입니다."), answer.choice);
    else
        transcript_printf(drill->console, ONCALL_STATUS, "%s %s",
                          DRILL_TR(drill, "Not quite.", "오답입니다."), answer.feedback);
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
