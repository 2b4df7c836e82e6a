/* Implements what all findings share: their kinds, evidence, fixes and ranking. */
#include <assert.h>

#include "lab/tools/import/common/plan.h"
#include "lab/tools/review/search.h"

/* Harms that differ by a smaller factor are noise, and rank as equal. */
#define HARM_NOISE 1.1

static const struct {
    const char *name, *lesson;
    enum review_severity severity;
} finding_kinds[FINDING_KINDS] = {
    [FINDING_PROXY_REJECTED] = {"proxy-rejected", "taxi", SEVERITY_HIGH},
    [FINDING_NO_UPGRADE] = {"no-upgrade-header", "taxi", SEVERITY_HIGH},
    [FINDING_NO_CHAT_BUS] = {"no-chat-bus", "second-server", SEVERITY_HIGH},
    [FINDING_EXPORTER_UP] = {"exporter-up", "alarm", SEVERITY_MEDIUM},
    [FINDING_HTTP_IN_TRANSACTION] = {"http-in-transaction", "ten-connections", SEVERITY_HIGH},
    [FINDING_SEND_IN_TRANSACTION] = {"send-in-transaction", "outbox", SEVERITY_HIGH},
    [FINDING_NO_EFFECT] = {"setting-without-effect", NULL, SEVERITY_MEDIUM},
    [FINDING_LIVENESS_RESTARTS] = {"liveness-restarts", "spof", SEVERITY_HIGH},
    [FINDING_NO_VOLUME] = {"no-volume", "plug", SEVERITY_MEDIUM},
    [FINDING_LONG_TIMEOUT] = {"long-timeout", "ten-connections", SEVERITY_MEDIUM},
    [FINDING_CACHE_ERRORS] = {"cache-errors", "cache-dies", SEVERITY_MEDIUM},
    [FINDING_MISSED_FAILOVER] = {"missed-failover", "referees", SEVERITY_MEDIUM},
    [FINDING_DATA_LOSS] = {"data-loss", "plug", SEVERITY_HIGH},
    [FINDING_BACKGROUND_CALL] = {"background-call", "queue", SEVERITY_NOTE},
    [FINDING_STAYS_DOWN] = {"stays-down", "spof", SEVERITY_MEDIUM},
    [FINDING_SINGLE_INSTANCE] = {"single-instance", "spof", SEVERITY_MEDIUM},
    [FINDING_FAILOVER] = {"failover", "referees", SEVERITY_NOTE}};

const char *finding_kind_name(enum finding_kind kind)
{
    return finding_kinds[kind].name;
}

const char *review_fix_id(const struct review_fix *fix)
{
    static const char *const ids[] = {
#define FIX(name, id) id,
#include "lab/tools/review/fixes.def"
#undef FIX
    };
    return ids[fix->kind];
}

const char *review_scope(enum language language)
{
    return tr(
        language,
        "This review checks timeouts, Redis persistence, single points of failure and four chat "
        "and alert mistakes. It finds no other kind of problem, and misses @Transactional calls "
        "through another bean.",
        "이 검토는 타임아웃, Redis 영속화, 단일 장애 지점, 채팅과 알림의 실수 네 가지를 "
        "확인합니다. 다른 종류의 문제와 @Transactional에서 다른 빈을 거치는 호출은 찾지 못합니다.");
}

struct review_finding *finding_add(struct review *review, enum finding_kind kind,
                                   const char *component)
{
    struct review_search *search = review->search;
    struct finding_draft *draft = xcalloc(1, sizeof *draft);
    *ARRAY_PUSH(search->drafts, search->draft_count) = draft;
    draft->finding.kind = kind;
    draft->finding.severity = finding_kinds[kind].severity;
    draft->finding.lesson = finding_kinds[kind].lesson;
    text_add(&TEXT(draft->finding.component), component);
    return &draft->finding;
}

void finding_cite(struct review_finding *finding, const struct fact *fact)
{
    finding->is_question |= fact && fact->basis == BASIS_UNKNOWN;
    if (!fact || !fact->text[0] || finding->evidence_count == REVIEW_EVIDENCE_MAX)
        return;
    for (uint32_t i = 0; i < finding->evidence_count; i++) {
        const struct review_evidence *cited = &finding->evidence[i];
        if (cited->line == fact->line && strcmp(cited->text, fact->text) == 0 &&
            strcmp(cited->file ? cited->file : "", fact->file ? fact->file : "") == 0)
            return;
    }
    struct review_evidence *evidence = &finding->evidence[finding->evidence_count++];
    *evidence =
        (struct review_evidence){.file = fact->file, .line = fact->line, .basis = fact->basis};
    text_add(&TEXT(evidence->text), fact->text);
}

const struct fact *review_unmatched(const struct review *review, const char *component)
{
    return facts_find_unknown(&review->facts, component, FACT_UNMATCHED, NULL);
}

void finding_cite_text(struct review_finding *finding, enum fact_basis basis,
                       const struct fact *location, const char *text)
{
    char copy[REVIEW_TEXT_BYTES];
    text_add(&TEXT_CLEARED(copy), text);
    finding_cite(finding, &(struct fact){.basis = basis,
                                         .text = copy,
                                         .file = location ? location->file : NULL,
                                         .line = location ? location->line : 0});
}

const struct fact *review_unknown(const struct review *review, const char *component,
                                  const char *key, const char *target)
{
    const struct fact *fact = facts_find_unknown(&review->facts, component, key, target);
    fact = fact ? fact : facts_find_unknown(&review->facts, component, FACT_ANY_PROPERTY, NULL);
    return fact ? fact : review_unmatched(review, component);
}

struct review_fix *finding_add_fix(struct review_finding *finding,
                                   struct fix_description description)
{
    assert(finding->fix_count < REVIEW_FIXES_MAX);
    struct review_fix *fix = &finding->fixes[finding->fix_count++];
    fix->kind = description.kind;
    fix->is_trial_value = description.is_trial_value;
    text_add(&TEXT(fix->change), description.change);
    text_add(&TEXT(fix->precondition), description.precondition);
    text_add(&TEXT(fix->risk), description.risk);
    return fix;
}

struct review_fix *finding_recommend(struct review_finding *finding, enum fix_kind kind,
                                     const char *change, const char *precondition, const char *risk)
{
    struct review_fix *fix =
        finding_add_fix(finding, (struct fix_description){kind, change, precondition, risk, false});
    fix->is_recommended = true;
    return fix;
}

const struct review_fix *finding_main_fix(const struct review_finding *finding)
{
    const struct review_fix *fallback = NULL;
    for (uint32_t i = 0; i < finding->fix_count; i++) {
        const struct review_fix *fix = &finding->fixes[i];
        if (fix->is_recommended || fix->is_best)
            return fix;
        fallback = !fallback && (fix->is_trial_value || !fix->commands[0]) ? fix : fallback;
    }
    return fallback;
}

const char *finding_label(const struct review_finding *finding, enum language language)
{
    return finding->is_question                   ? tr(language, "question", "확인 필요")
           : finding->severity == SEVERITY_HIGH   ? tr(language, "high", "높음")
           : finding->severity == SEVERITY_MEDIUM ? tr(language, "medium", "보통")
                                                  : tr(language, "note", "참고");
}

const char *review_fix_label(const struct review_finding *finding, const struct review_fix *fix,
                             enum language language)
{
    return fix->is_recommended                ? tr(language, "Fix", "해결")
           : fix == finding_main_fix(finding) ? tr(language, "Try", "제안")
           : fix->commands[0]                 ? tr(language, "Tried", "시도")
                                              : tr(language, "Or", "대안");
}

const char *basis_label(enum fact_basis basis, enum language language)
{
    static const struct words labels[] = {[BASIS_READ] = {{"read", "확인"}},
                                          [BASIS_DEFAULT] = {{"default", "기본값"}},
                                          [BASIS_ASSUMED] = {{"assumed", "가정"}},
                                          [BASIS_UNKNOWN] = {{"unknown", "미확인"}}};
    return labels[basis].in[language];
}

/* Findings are grouped by severity. Among the medium findings, confirmed ones come before
 * questions, and those that apply to most projects come last. A group begins with one of each
 * mistake that hurts without a fault, continues with the faults, and ends with the rest. */
static unsigned rank_of(const struct review_search *search, uint32_t index)
{
    const struct review_finding *finding = &search->drafts[index]->finding;
    bool is_repeat = false;
    for (uint32_t i = 0; i < index; i++) {
        const struct review_finding *other = &search->drafts[i]->finding;
        is_repeat |= other->kind == finding->kind && other->severity == finding->severity &&
                     other->is_question == finding->is_question;
    }
    unsigned group = finding->severity == SEVERITY_HIGH         ? 0
                     : finding->severity == SEVERITY_NOTE       ? 6
                     : finding->kind == FINDING_SINGLE_INSTANCE ? 5
                     : finding->lacks_evidence                  ? 4
                     : finding->kind == FINDING_STAYS_DOWN      ? 3
                     : finding->is_question                     ? 2
                                                                : 1;
    if (finding->command[0])
        return 4 * group + 1;
    if (is_repeat)
        return 4 * group + 3;
    return 4 * group + (finding->kind <= FINDING_NO_EFFECT ? 0 : 2);
}

/* Of two findings with the same rank, the fault with more harm comes first. */
static bool finding_precedes(const struct review_finding *a, const struct review_finding *b)
{
    const double a_harm = impact_harm(&a->counts.impact), b_harm = impact_harm(&b->counts.impact);
    if (a->command[0] && (a_harm > HARM_NOISE * b_harm || b_harm > HARM_NOISE * a_harm))
        return a_harm > b_harm;
    return a->kind < b->kind;
}

/* A question without evidence has only placeholders in the model, and the findings about
 * transactions run in a small world of their own, so neither shows figures. */
static void impacts_describe(const struct review *review, struct review_finding *finding)
{
    const enum language language = review->options.language;
    const bool has_figures = finding->command[0] && !finding->lacks_evidence;
    if (has_figures) {
        struct text line = TEXT_CLEARED(finding->impact_line);
        text_printf(&line, TR("Impact at %s requests/s: ", "초당 %s건일 때의 영향: "),
                    GROUPED(review_load(review)));
        impact_append_line(&line, &finding->counts.impact, language);
    }

    for (struct review_fix *fix = finding->fixes; fix < finding->fixes + finding->fix_count;
         fix++) {
        if (!fix->outcome[0])
            continue;
        struct text result = TEXT_CLEARED(fix->result);
        text_printf(&result, " → %s", fix->outcome);
        if (has_figures && !impact_is_zero(&fix->counts.impact)) {
            text_add(&result, TR(" (remaining: ", " (남는 영향: "));
            impact_append_line(&result, &fix->counts.impact, language);
            text_add(&result, ")");
        }
    }
}

/* Phrases a finding that depends on an unknown fact as a question, and caps its severity at
 * medium. No other code does this. */
static void phrase_as_question(const struct review *review, struct review_finding *finding)
{
    char consequence[REVIEW_TEXT_BYTES];
    struct text text = TEXT_CLEARED(consequence);
    if (finding->severity == SEVERITY_HIGH)
        finding->severity = SEVERITY_MEDIUM;
    if (finding->question[0]) {
        text_printf(&text, "%s %s", finding->question, finding->consequence);
    } else {
        text_printf(&TEXT(finding->question),
                    TR("Is %s really configured as the model assumes?",
                       "%s의 실제 설정이 모델의 가정과 같습니까?"),
                    finding->component);
        text_printf(&text, TR("%s If so, the following applies. %s", "%s 그렇다면 %s"),
                    finding->question, finding->consequence);
    }
    text_add(&TEXT(finding->consequence), consequence);
}

void findings_rank(struct review *review)
{
    struct review_search *search = review->search;
    unsigned *ranks = xcalloc(search->draft_count, sizeof *ranks);
    review->findings = xcalloc(search->draft_count, sizeof *review->findings);
    for (uint32_t i = 0; i < search->draft_count; i++) {
        struct review_finding *finding = &search->drafts[i]->finding;
        if (finding->is_question)
            phrase_as_question(review, finding);
        impacts_describe(review, finding);
        unsigned rank = rank_of(search, i);
        uint32_t at = review->finding_count++;
        for (; at > 0 &&
               (rank < ranks[at - 1] ||
                (rank == ranks[at - 1] && finding_precedes(finding, &review->findings[at - 1])));
             at--) {
            review->findings[at] = review->findings[at - 1];
            ranks[at] = ranks[at - 1];
        }
        review->findings[at] = *finding;
        ranks[at] = rank;
        finding->script = NULL;
    }
    free(ranks);
}
