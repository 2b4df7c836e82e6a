/*
 * Adds the message consumers that are not services of their own: an app's listeners, and an assumed
 * consumer for a queue that has none.
 */
#include "lab/import/project/spring/clients.h"

/* The consumer runs beside its `owner`, which is the app with the listener or else the broker. */
static void write_consumer(struct compose *compose, uint32_t broker,
                           const struct compose_service *owner)
{
    struct given given = compose_given(compose, KIND_WORKER);
    char name[PLAN_NAME], longer[PLAN_NAME + 12];
    const char *outer = compose->import->component;
    snprintf(longer, sizeof longer, "%.22s-consumer", owner->names[0]);
    plan_name(compose->plan, name, longer, "consumer");
    FILE *world = compose->import->world;
    compose->import->world = compose->world;
    fprintf(compose->world, "add worker %s on %s", name, owner->machine);
    compose_write_target(compose, broker, "from");
    compose->import->component = name;
    spring_broker_take(compose, owner, &given, (int)broker, false);
    given_write_settings(&given);
    variables_free(&given.values);
    fputs(" work=0ms restart=always\n", compose->world);
    compose->import->world = world;
    import_flag(compose->import, FACT_PLUMBING);
    compose->import->component = outer;
    compose->services[broker].has_consumer = true;
}

bool compose_listens(const struct compose_service *service, const struct compose_service *broker)
{
    return spring_feature(service, broker->part == PART_LOG ? FEATURE_KAFKA_LISTENER
                                                            : FEATURE_RABBIT_LISTENER)
               .file != NULL;
}

void compose_companions_make(struct compose *compose, struct compose_service *service)
{
    for (uint32_t i = 0; i < service->use_count && service->made > 0 && !service->works; i++) {
        uint32_t index = service->uses[i].service;
        const struct compose_service *used = &compose->services[index];
        if ((used->part == PART_LOG || used->part == PART_QUEUE) && used->made > 0 &&
            compose_listens(service, used) && (used->group == 0 || used->group == index + 1))
            write_consumer(compose, index, service);
    }
}

/* Without a consumer the queue would grow only because of what the import has left out. */
void compose_consumer_assume(struct compose *compose, uint32_t index)
{
    const struct compose_service *queue = &compose->services[index];
    if (queue->part != PART_QUEUE || queue->made == 0 || !queue->called || queue->has_consumer)
        return;
    write_consumer(compose, index, queue);
    import_assume(compose->import,
                  tr(compose->import->language, "A consumer outside these files keeps up with %s.",
                     "이 파일들에 없는 컨슈머가 %s의 메시지를 밀리지 않고 처리합니다."),
                  queue->names[0]);
}
