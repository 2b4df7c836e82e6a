/*
 * Writes the beginning of a report, which says which deployment was chosen and what was and was not
 * reviewed.
 */
#include "lab/tools/review/report_writer.h"

/* Calls are inferred from names and addresses, so only the full report lists them. */
static void calls_write(struct writer *writer)
{
    const struct review *review = writer->review;
    report_printf(
        writer, ITEM, "", "%s",
        TR("Components and calls that the model assumes:", "모델이 가정한 구성 요소와 호출:"));
    for (uint32_t i = 0; i < review->component_count; i++) {
        const struct review_component *component = &review->components[i];
        char calls[LINE_BYTES / 2];
        struct text text = TEXT_CLEARED(calls);
        for (uint32_t k = 0; k < component->calls.count; k++)
            text_printf(&text, "%s%s", k > 0 ? ", " : " → ", component->calls.rows[k].name);
        report_printf(writer, ITEM, "  ", component->summary[0] ? "%s (%s)%s" : "%s%s%s",
                      component->name, component->summary, calls);
    }
}

/* The apps that get requests come first, and only they are listed with their settings. */
static void apps_write(struct writer *writer)
{
    const struct review *review = writer->review;
    struct variables apps = {0};
    bool has_spring = false;
    for (unsigned pass = 0; pass < 2; pass++)
        for (uint32_t i = 0; i < review->component_count; i++) {
            const struct review_component *component = &review->components[i];
            char label[2 * REVIEW_TEXT_BYTES];
            has_spring |= facts_find(&review->facts, component->name, FACT_SPRING, NULL) != NULL;
            bool has_settings = component->settings_bytes > 0 &&
                                !facts_find(&review->facts, component->name, FACT_JOBS, NULL);
            text_printf(&TEXT_CLEARED(label), has_settings ? "%s (%.*s)" : "%s",
                        review_label(review, component->name), component->settings_bytes,
                        component->summary);
            if (has_settings == (pass == 0) &&
                facts_find(&review->facts, component->name, FACT_APP, NULL) &&
                !variables_find(&review->unmatched, component->name))
                variables_add(&apps, label, "");
        }
    if (apps.count == 0 && review->unmatched.count == 0)
        report_printf(writer, ITEM, "", "%s",
                      TR("Reviewed: only backends, because no app service was recognized",
                         "검토 대상: 앱 서비스를 찾지 못해 백엔드만 검토"));
    report_names(writer, TR("Reviewed", "검토 대상"), &apps);
    if (!has_spring)
        report_printf(
            writer, ITEM, "  ", "%s",
            TR("Only Java and Kotlin code is read, so settings in other code are unknown.",
               "Java와 Kotlin 코드만 읽으므로 다른 코드에 있는 설정은 알 수 없습니다."));
    variables_free(&apps);
}

/* Settings that could change every finding matter more than any other note. */
static void unread_write(struct writer *writer)
{
    const struct review *review = writer->review;
    const struct variables *notes = &review->facts.notes;
    const struct fact *unread = NULL;
    for (uint32_t i = 0; !unread && i < review->component_count; i++)
        unread =
            facts_find_unknown(&review->facts, review->components[i].name, FACT_ANY_PROPERTY, NULL);
    if (unread) /* A long path would be wrapped, and the findings cite it anyway. */
        report_printf(writer, ITEM, "", strlen(unread->file) < 60 ? "%s: %s (%s:%u)" : "%s: %s",
                      TR("Unknown", "미확인"), unread->text, unread->file, unread->line);
    else if (!writer->shows_all && writer->layout.has_extras && notes->count > 0 &&
             review->facts.deployment.count == 0)
        report_printf(writer, ITEM, "", "%s: %s%s", TR("Not read", "읽지 않은 내용"),
                      notes->rows[0].name,
                      notes->count > 1 ? TR(" (--all has more)", " (나머지는 --all 참고)") : "");
}

/* Returns the length of the folder that contains all the paths. */
static size_t common_folder_bytes(const struct variables *paths)
{
    const char *first = paths->count > 0 ? paths->rows[0].name : "";
    size_t bytes = strlen(first);
    for (uint32_t i = 0; i < paths->count; i++)
        while (bytes > 0 &&
               (first[bytes - 1] != '/' || strncmp(first, paths->rows[i].name, bytes) != 0))
            bytes--;
    return bytes;
}

void report_model(struct writer *writer)
{
    const struct review *review = writer->review;
    const struct facts *facts = &review->facts;
    size_t folder_bytes = common_folder_bytes(&facts->deployment);
    if (facts->deployment.count > writer->layout.names &&
        (folder_bytes > 0 || facts->deployment.count > 4))
        report_printf(
            writer, ITEM, "",
            TR("Deployment chosen: %u files in %.*s", "선택한 배포 구성: 파일 %u개(%.*s)"),
            facts->deployment.count, folder_bytes ? (int)folder_bytes : 2,
            folder_bytes ? facts->deployment.rows[0].name : "./");
    else if (facts->deployment.count > 0)
        report_names(writer, TR("Deployment chosen", "선택한 배포 구성"), &facts->deployment);
    else
        report_printf(writer, ITEM, "", "%s",
                      TR("Deployment chosen: none, so only the app's own files were reviewed",
                         "선택한 배포 구성: 없음(앱 자체의 파일만 검토)"));
    if (facts->variants.count > 0)
        report_printf(
            writer, ITEM, "  ",
            TR("Some are alternatives. The first definition of a workload counts, and not that in "
               "%s",
               "서로 대안인 파일이 섞여 있어 워크로드마다 첫 정의만 사용합니다. 제외한 예: %s"),
            facts->variants.rows[0].name);
    if (facts->is_development)
        report_printf(writer, ITEM, "  ", "%s",
                      TR("This may be only for development or tests, so production may differ.",
                         "개발이나 테스트 전용일 수 있으므로 운영 환경과 다를 수 있습니다."));
    report_names(writer, TR("Others (select with --file)", "다른 배포 구성(--file로 선택)"),
                 &facts->other_deployments);
    (writer->shows_all ? calls_write : apps_write)(writer);
    report_names(
        writer, TR("Not matched to sources, so reviewed less", "소스를 찾지 못해 일부만 검토한 앱"),
        &review->unmatched);
    report_names(writer,
                 TR("Not matched to a service, so not reviewed",
                    "서비스와 연결하지 못해 검토하지 않은 모듈"),
                 &facts->unmatched_modules);
    report_names(writer,
                 TR("No route was read, so no requests simulated",
                    "경로를 읽지 못해 요청을 시뮬레이션하지 않은 앱"),
                 &review->unreached);
    report_names(writer,
                 TR("Not simulated as configured, so not reviewed",
                    "설정대로 시뮬레이션하지 못해 검토하지 않은 서비스"),
                 &facts->untested);
    unread_write(writer);
    if (!writer->shows_all)
        return;
    if (review->shared_host[0])
        report_printf(writer, PARAGRAPH, "", "%s", review->shared_host);
    report_names(writer, TR("Read", "읽은 파일"), &facts->files);
    if (review->source_file_count > 0)
        report_printf(writer, ITEM, "",
                      TR("Java and Kotlin files searched: %s", "검색한 Java, Kotlin 파일: %s개"),
                      GROUPED(review->source_file_count));
}
