/*
 * Records facts about where a container keeps its data, and about which of its files the import
 * could not read.
 */
#include <string.h>

#include "lab/tools/import/project/compose/file.h"

bool compose_has_data_files(const struct compose_service *service)
{
    return service->type == PART_STORE || service->type == PART_QUEUE ||
           service->type == PART_LOG || (compose_is_sql(service) && service->type != PART_BOUNCER);
}

/* Excludes containers that are probably disposable: a database image is also used to run client
 * programs and to hold test data. */
static bool has_valuable_data(const struct compose *compose, const struct compose_service *service)
{
    return !import_has(service->name, "test|backup|dump|job|migrat|init|seed|setup|client") &&
           !compose_at(compose, service, "entrypoint");
}

static void mark_keys_unknown(const struct compose_service *service, const char *keys,
                              struct source_line source, const char *name)
{
    char key[NAME_BYTES], reason[300];
    snprintf(reason, sizeof reason,
             tr(service->import->language, "%.200s was not read", "읽지 못함: %.200s"), name);
    while (text_list_next(&keys, key, sizeof key))
        import_unknown_fact(service->import, key, NULL, source, reason);
}

void compose_settings_unknown(const struct compose_service *service, struct source_line source,
                              const char *name)
{
    const char *keys =
        service->type == PART_STORE      ? "appendonly appendfsync save maxmemory"
        : service->type == PART_BALANCER ? "timeout_server"
        : compose_is_sql(service)
            ? "max_connections fsync synchronous_commit innodb_flush_log_at_trx_commit"
        : service->spring ? FACT_ANY_PROPERTY
                          : "maxThreads";
    mark_keys_unknown(service, keys, source, name);
}

static bool may_hold_settings(const struct compose_service *service, const char *target)
{
    if (service->type == PART_STORE) /* Redis reads only the file that its command names. */
        return import_has(target, "mounted-etc|redis-stack.conf");
    if (service->spring)
        return import_has_word(target, "config|configs|conf|application|properties|env") &&
               !import_has(target, ".log|.json|.xml|.jar|static");
    return service->type != PART_SERVER && import_has_word(target, "conf|cnf|cfg|ini|templates");
}

/* Records that a job queue uses this Redis server. Sidekiq and RQ have no other broker, and
 * Celery uses Redis if no other broker is configured. */
static void job_queue_fact_add(const struct compose *compose, const struct compose_service *service)
{
    for (const struct compose_service *worker = compose->services;
         worker < compose->services + compose->service_count; worker++) {
        unsigned broker_count = 0;
        for (uint32_t i = 0; i < worker->use_count; i++) {
            enum compose_service_type component = compose->services[worker->uses[i].service].type;
            broker_count += component == PART_STORE || component == PART_QUEUE;
        }
        if (broker_count == 1 && compose_uses(worker, (uint32_t)(service - compose->services)) &&
            import_has_word(worker->command, "sidekiq|rqworker|celery"))
            import_fact(service->import, FACT_JOB_QUEUE, NULL,
                        compose_source(compose, worker, "command"),
                        tr(service->import->language, "%s processes background jobs and uses %s",
                           "%s: 백그라운드 작업 처리, %s 사용"),
                        worker->name, service->name);
    }
}

static struct fact *volume_fact_add(const struct compose_service *service, const char *key,
                                    const struct volume_mount *volume)
{
    char text[2 * DATA_DIRECTORY_BYTES];
    const char *template =
        volume->type == VOLUME_EMPTY_DIR
            ? tr(service->import->language,
                 "{1} is on a volume that is deleted with the pod (emptyDir or ephemeral)",
                 "{1}: 파드와 함께 삭제되는 볼륨(emptyDir 또는 ephemeral)에 있음")
        : volume->type == VOLUME_TMPFS
            ? tr(service->import->language, "{1} is a tmpfs", "{1}: tmpfs에 있음")
        : volume->type == VOLUME_IN_IMAGE
            ? (service->pod ? tr(service->import->language,
                                 "the image's anonymous volume at {1} can hide this mount, "
                                 "depending on the container runtime",
                                 "컨테이너 런타임에 따라 이미지의 익명 볼륨({1})이 이 마운트를 "
                                 "가릴 수 있음")
                            : tr(service->import->language,
                                 "the image's anonymous volume at {1} hides this mount",
                                 "이미지의 익명 볼륨({1})이 이 마운트를 가림"))
        : service->pod
            ? tr(service->import->language, "{0} has no persistent volume for {1}",
                 "{0}: {1}에 퍼시스턴트 볼륨 없음")
            : tr(service->import->language, "{0} has no named volume or bind mount for {1}",
                 "{0}: {1}에 이름 있는 볼륨이나 바인드 마운트 없음");
    const char *directory =
        volume->target[0] ? volume->target
                          : tr(service->import->language, "the data directory", "데이터 디렉터리");
    TEXT_TEMPLATE(&TEXT_CLEARED(text), template, service->name, directory);
    struct fact *fact = import_fact(service->import, key, NULL, volume->source, "%s", text);
    fact_explain(service->import, fact, (struct source_line){0}, directory);
    return fact;
}

/* Records what happens to the data directory when the container or the pod is replaced. */
static void storage_facts_add(const struct compose *compose, struct compose_service *service)
{
    const struct import *import = service->import;
    const bool is_redis = service->type == PART_STORE,
               is_database = (compose_is_sql(service) && service->type != PART_BOUNCER) ||
                             strcmp(service->program, "mongo") == 0;
    const struct volume_mount volume = data_volume_find(
        service, facts_find_unknown(&import->facts, import->component,
                                    is_redis ? "appendonly" : "fsync", NULL) != NULL);
    if (volume.type == VOLUME_PERSISTENT || service->is_external)
        return;
    /* Kubernetes restarts a process in a new container, whereas Docker reuses the old one. */
    service->is_ephemeral =
        service->pod ? volume.type != VOLUME_EMPTY_DIR : volume.type == VOLUME_TMPFS;
    if (service->is_ephemeral)
        volume_fact_add(service, "storage", &volume);
    if (service->is_ephemeral && volume.type == VOLUME_IN_IMAGE)
        volume_fact_add(service, "storage", &volume)->basis = BASIS_UNKNOWN;
    if (is_redis)
        volume_fact_add(service, FACT_UNMOUNTED, &volume);
    const bool needs_volume =
        is_database || (service->pod ? compose_has_data_files(service)
                                     : is_redis && import_has(service->command, "appendonly yes"));
    if (needs_volume && !service->is_ephemeral && !service->unread_definition.file &&
        !service->primary && service->component_count == 0 && has_valuable_data(compose, service))
        volume_fact_add(service, service->pod ? FACT_EMPTY_DIR : FACT_NO_VOLUME, &volume);
}

void compose_file_facts_add(const struct compose *compose, struct compose_service *service)
{
    if (service->unread_definition.file) {
        const char *name =
            service->pod ? tr(service->import->language, "this patch", "이 패치") : "extends";
        compose_settings_unknown(service, service->unread_definition, name);
        mark_keys_unknown(service,
                          service->pod ? FACT_REPLICAS " storage livenessProbe" : "restart",
                          service->unread_definition, name);
    }
    if (strstr(service->program, "redis-stack"))
        import_flag(service->import, FACT_REDIS_ARGS);
    if (service->type == PART_STORE)
        job_queue_fact_add(compose, service);
    if (service->is_unmatched)
        import_unknown_fact(
            service->import, FACT_UNMATCHED, NULL, service->source,
            tr(service->import->language, "its sources were not found", "소스를 찾지 못함"));
    /* The official images of databases and proxies do not read any simulated setting from an
     * environment variable. */
    if (service->unread_variables.file &&
        (service->type == PART_SERVER || import_has(service->image, "bitnami|redis-stack")))
        compose_settings_unknown(service, service->unread_variables,
                                 service->pod ? "envFrom" : "env_file");
    for (uint32_t i = 0; i < service->mount_count; i++) {
        const struct compose_mount *mount = &service->mounts[i];
        if (!mount->is_consumed && !mount->copied && may_hold_settings(service, mount->target))
            compose_settings_unknown(service, mount->location, mount->target);
    }
    storage_facts_add(compose, service);
}
