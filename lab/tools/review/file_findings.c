/*
 * Collects the findings that follow from the project's files alone, and so have no simulation or
 * replay.
 */
#include "lab/base/words/words.h"
#include "lab/tools/review/search.h"
#include "sim/redis/store.h"

/* Every instance of a service has the same facts, but they should produce only one finding. */
static bool is_repeated(const struct facts *facts, const struct fact *fact)
{
    for (const struct fact *other = facts->rows; other < fact; other++)
        if (strcmp(other->key, fact->key) == 0 && other->basis == fact->basis &&
            other->line == fact->line && strcmp(other->text, fact->text) == 0 &&
            (other->file && fact->file ? strcmp(other->file, fact->file) == 0
                                       : strcmp(other->target, fact->target) == 0))
            return true;
    return false;
}

static void no_effect_finding_add(struct review *review, const struct fact *fact)
{
    struct review_finding *finding = finding_add(review, FINDING_NO_EFFECT, fact->component);
    const struct fact *version =
        facts_find(&review->facts, fact->component, FACT_BOOT_VERSION, NULL);
    char text[REVIEW_TEXT_BYTES];
    text_printf(&TEXT(finding->title),
                TR("A setting of %s has no effect", "%s: 적용되지 않는 설정"),
                review_label(review, fact->component));
    text_add(&TEXT(finding->consequence),
             fact->detail ? fact->detail
                          : TR("The app ignores this setting.", "앱이 이 설정을 무시합니다."));
    finding->lesson =
        component_find(review->search->world, fact->target) ? "retry-storm" : "ten-connections";
    if (word_listed(fact->target, "inbound_threads outbound_threads"))
        finding->lesson = "connections";
    finding_cite(finding, fact);
    if (version && version->file && fact->related_file && version->line == fact->related_line &&
        strcmp(version->file, fact->related_file) == 0)
        text_printf(&TEXT(text), "Spring Boot %s", version->text);
    else
        text_add(&TEXT(text),
                 TR("this line bypasses the setting", "이 줄 때문에 설정이 적용되지 않음"));
    if (fact->related_file)
        finding_cite_text(finding, BASIS_READ,
                          &(struct fact){.file = fact->related_file, .line = fact->related_line},
                          text);
    finding_recommend(finding, FIX_EFFECTIVE_SETTING,
                      fact->remedy ? fact->remedy : TR("Delete the setting", "설정 삭제"),
                      review_blocking_read(review, fact->component, fact->target)
                          ? TR("The value is longer than every blocking read that it applies to.",
                               "값이 적용 대상인 모든 블로킹 읽기보다 길어야 합니다.")
                          : TR("You still want this value.", "지금도 필요한 값이어야 합니다."),
                      TR("The app runs without it today, so test it under load.",
                         "지금은 이 값 없이 동작하므로 부하 테스트가 필요합니다."));
}

/* An image may declare a VOLUME, but that volume is anonymous, so a new container gets a
 * different one. */
static void no_volume_finding_add(struct review *review, const struct fact *fact)
{
    uint32_t id = component_find(review->search->world, fact->component);
    if (id == 0)
        return;
    bool is_redis = component_at(review->search->world, id)->kind == KIND_STORE;
    struct review_finding *finding = finding_add(review, FINDING_NO_VOLUME, fact->component);
    finding->severity = is_redis ? SEVERITY_NOTE : SEVERITY_MEDIUM;
    text_printf(&TEXT(finding->title), TR("%s has no named volume", "%s: 이름 있는 볼륨 없음"),
                review_label(review, fact->component));
    text_add(&TEXT(finding->consequence),
             TR("After docker compose down, the next up starts without its data, because only "
                "named volumes and bind mounts are mounted again.",
                "이름 있는 볼륨과 바인드 마운트만 다시 마운트되므로 docker compose down 뒤에 up을 "
                "실행하면 데이터 없이 시작합니다."));
    finding_cite(finding, fact);
    char change[REVIEW_TEXT_BYTES];
    text_printf(&TEXT(change), TR("Mount a named volume at %s", "%s에 이름 있는 볼륨 마운트"),
                fact->detail);
    finding_add_fix(finding, volume_fix_description(review, id, FIX_NAMED_VOLUME, change))
        ->is_recommended = true;
}

/* None of the review's faults replaces a pod, so the simulation never loses an emptyDir. */
static void empty_dir_finding_add(struct review *review, const struct fact *fact)
{
    const struct world *world = review->search->world;
    uint32_t id = component_find(world, fact->component);
    char change[REVIEW_TEXT_BYTES];
    if (id == 0)
        return;
    struct review_finding *finding = finding_add(review, FINDING_NO_VOLUME, fact->component);
    /* A Redis may be only a cache, but a user who turns on its AOF expects the data to last. */
    finding->severity = component_at(world, id)->kind != KIND_STORE  ? SEVERITY_HIGH
                        : parameter_get(world, id, STORE_APPENDONLY) ? SEVERITY_MEDIUM
                                                                     : SEVERITY_NOTE;
    text_printf(&TEXT(finding->title),
                TR("%s loses its data with its pod", "%s: 파드가 삭제되면 데이터 유실"),
                review_label(review, fact->component));
    text_add(&TEXT(finding->consequence),
             TR("The data survives a restart of the container, but after a rollout, an eviction or "
                "a node drain, the new pod starts empty.",
                "컨테이너가 재시작될 때는 데이터가 남지만, 롤아웃이나 축출, 노드 드레인 뒤에는 새 "
                "파드가 데이터 없이 시작합니다."));
    finding_cite(finding, fact);
    text_printf(&TEXT(change),
                TR("Mount a PersistentVolumeClaim at %s", "%s에 PersistentVolumeClaim 마운트"),
                fact->detail);
    finding_add_fix(finding, volume_fix_description(review, id, FIX_VOLUME_CLAIM, change))
        ->is_recommended = true;
}

static void background_finding_add(struct review *review, const struct fact *fact)
{
    struct review_finding *finding = finding_add(review, FINDING_BACKGROUND_CALL, fact->target);
    TEXT_TEMPLATE(&TEXT(finding->title),
                  TR("{0} calls {1} in the background", "{0}: 백그라운드에서 {1} 호출"),
                  fact->component, fact->target);
    text_add(&TEXT(finding->consequence),
             TR("No request waits for this call. If it hangs, it occupies a background thread "
                "until it ends or times out.",
                "이 호출을 기다리는 요청은 없습니다. 응답이 없으면 호출이 끝나거나 타임아웃될 "
                "때까지 백그라운드 스레드를 차지합니다."));
    finding_cite(finding, fact);
    if (!review_unknown(review, fact->component, FACT_TIMEOUT, fact->target))
        finding_cite(finding,
                     facts_find(&review->facts, fact->component, FACT_TIMEOUT, fact->target));
}

static void no_upgrade_finding_add(struct review *review, const struct fact *fact)
{
    struct review_finding *finding = finding_add(review, FINDING_NO_UPGRADE, fact->component);
    const char *proxy = review_label(review, fact->component);
    text_printf(&TEXT(finding->title),
                TR("%s does not forward WebSocket upgrades", "%s: WebSocket 업그레이드 헤더 누락"),
                proxy);
    finding_cite(finding, fact);
    if (finding->is_question)
        text_add(&TEXT(finding->question),
                 TR("Do WebSocket handshakes use this location as it is written?",
                    "WebSocket 핸드셰이크가 이 location의 설정대로 전달됩니까?"));

    struct text consequence = TEXT(finding->consequence);
    text_add(&consequence,
             TR("Without the Upgrade and Connection headers, the app responds to every handshake "
                "with 400.",
                "Upgrade와 Connection 헤더가 없으면 앱이 모든 핸드셰이크에 400으로 응답합니다."));
    if (fact->number != 0) {
        finding->severity = SEVERITY_MEDIUM;
        text_add(&consequence, TR(" SockJS clients fall back to HTTP.",
                                  " SockJS 클라이언트는 HTTP 전송으로 폴백합니다."));
    }
    finding_recommend(
        finding, FIX_UPGRADE_HEADERS,
        "proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; "
        "proxy_set_header Connection \"upgrade\"; proxy_set_header Host $http_host;",
        TR("Each line appears once in the location of the WebSocket endpoint. nginx 1.29.7 and "
           "later need no proxy_http_version.",
           "WebSocket 엔드포인트의 location에 각 줄이 한 번씩 있어야 합니다. nginx 1.29.7부터는 "
           "proxy_http_version이 필요 없습니다."),
        TR("A location that sets any header inherits none, so repeat the others there.",
           "헤더를 하나라도 설정한 location은 상위 헤더를 상속하지 않으므로 나머지도 "
           "다시 적어야 합니다."));
}

/* $host has no port, so on any port but the default, Spring would find that Origin differs. */
#define REJECTION_HOST_FIX "proxy_set_header Host $http_host;"

static const struct {
    enum fix_kind kind;
    struct words consequence, fix;
} proxy_rejections[] = {
    [REJECTION_HOST] = {FIX_HOST_HEADER,
                        {{"Tomcat responds to every request with 400, because its Host is invalid.",
                          "Host가 올바르지 않아 Tomcat이 모든 요청에 400으로 응답합니다."}},
                        {{REJECTION_HOST_FIX, REJECTION_HOST_FIX}}},
    [REJECTION_HANDSHAKE_HOST] =
        {FIX_HOST_HEADER,
         {{"Tomcat responds to every WebSocket handshake with 400, because its Host is invalid.",
           "Host가 올바르지 않아 Tomcat이 모든 WebSocket 핸드셰이크에 400으로 응답합니다."}},
         {{REJECTION_HOST_FIX, REJECTION_HOST_FIX}}},
    [REJECTION_PATH] =
        {FIX_PROXY_PATH,
         {{"No WebSocket handshake reaches the endpoint, because the app receives another path.",
           "앱이 다른 경로를 받으므로 WebSocket 핸드셰이크가 엔드포인트에 도달하지 못합니다."}},
         {{"Remove the path, including a single /, from proxy_pass",
           "proxy_pass에서 끝의 /를 포함한 경로 삭제"}}},
    [REJECTION_ORIGIN] =
        {FIX_HOST_HEADER,
         {{"Spring responds to every browser's WebSocket handshake with 403, because it compares "
           "Origin with Host.",
           "Spring이 Origin과 Host를 비교하므로 브라우저의 모든 WebSocket 핸드셰이크에 403으로 "
           "응답합니다."}},
         {{REJECTION_HOST_FIX, REJECTION_HOST_FIX}}},
    [REJECTION_SCHEME] =
        {FIX_FORWARDED_PROTO,
         {{"Spring responds to every browser's WebSocket handshake with 403, because its origin "
           "check includes the scheme.",
           "Spring이 Origin의 스킴까지 비교하므로 브라우저의 모든 WebSocket 핸드셰이크에 403으로 "
           "응답합니다."}},
         {{"proxy_set_header X-Forwarded-Proto $scheme; and "
           "server.request.header.forwarded.strategy=web-server (before Boot 4.2, "
           "server.forward-headers-strategy=native)",
           "proxy_set_header X-Forwarded-Proto $scheme; 및 "
           "server.request.header.forwarded.strategy=web-server(Boot 4.2 미만은 "
           "server.forward-headers-strategy=native)"}}},
    [REJECTION_KEY] = {
        FIX_WEBSOCKET_KEY,
        {{"Spring rejects every WebSocket handshake without the browser's key and version.",
          "브라우저가 보낸 키와 버전이 없으면 Spring이 모든 WebSocket 핸드셰이크를 거절합니다."}},
        {{"Delete the proxy_set_header lines for Sec-WebSocket headers",
          "Sec-WebSocket 헤더의 proxy_set_header 줄 삭제"}}}};

static void proxy_rejected_finding_add(struct review *review, const struct fact *fact)
{
    const enum language language = review->options.language;
    struct review_finding *finding = finding_add(review, FINDING_PROXY_REJECTED, fact->component);
    TEXT_TEMPLATE(&TEXT(finding->title),
                  TR("{1} rejects requests from {0}", "{1}: {0}에서 전달한 요청 거절"),
                  review_label(review, fact->component), review_label(review, fact->target));
    finding_cite(finding, fact);
    if (finding->is_question)
        text_add(&TEXT(finding->question),
                 TR("Do browsers use this location, with no filter in the app that corrects it?",
                    "브라우저가 이 location을 사용하며, 앱에 이를 보정하는 필터가 없습니까?"));

    text_add(&TEXT(finding->consequence), proxy_rejections[fact->number].consequence.in[language]);
    finding_recommend(
        finding, proxy_rejections[fact->number].kind,
        proxy_rejections[fact->number].fix.in[language],
        TR("This location sets each header only once.",
           "이 location에서 각 헤더를 한 번만 설정해야 합니다."),
        TR("A location that sets any header inherits none, so repeat the others there.",
           "헤더를 하나라도 설정한 location은 상위 헤더를 상속하지 않으므로 나머지도 "
           "다시 적어야 합니다."));
}

static void no_chat_bus_finding_add(struct review *review, const struct fact *fact)
{
    struct review_finding *finding = finding_add(review, FINDING_NO_CHAT_BUS, fact->component);
    text_printf(&TEXT(finding->title),
                TR("Chat messages on %s miss the other instances",
                   "%s: 다른 인스턴스에 전달되지 않는 채팅 메시지"),
                review_label(review, fact->component));
    finding_cite(finding, fact);
    if (finding->is_question)
        text_add(&TEXT(finding->question),
                 TR("Does every instance with users receive every chat message?",
                    "사용자가 접속한 모든 인스턴스가 모든 채팅 메시지를 받습니까?"));

    text_add(&TEXT(finding->consequence),
             TR("A simple broker delivers only to its own instance's users, so without a bus the "
                "others miss the message, and no error is logged.",
                "심플 브로커는 같은 인스턴스의 사용자에게만 전달하므로, 버스가 없으면 다른 "
                "사용자는 메시지를 받지 못하고 에러도 남지 않습니다."));
    const struct change *relay = catalog_find("chat-pubsub");
    finding_recommend(
        finding, FIX_CHAT_BUS, relay->title.in[review->options.language],
        TR("Every instance subscribes, and passes the messages to its own users.",
           "모든 인스턴스가 구독하고, 받은 메시지를 자신의 사용자에게 전달해야 합니다."),
        relay->drawback.in[review->options.language])
        ->blocks = relay->blocks;
}

static void exporter_up_finding_add(struct review *review, const struct fact *fact)
{
    struct review_finding *finding = finding_add(review, FINDING_EXPORTER_UP, fact->component);
    text_printf(
        &TEXT(finding->title),
        TR("up == 0 does not fire when %s dies", "%s: 다운되어도 발생하지 않는 up == 0 알림"),
        review_label(review, fact->component));
    finding_cite(finding, fact);
    if (finding->is_question)
        text_printf(&TEXT(finding->question),
                    TR("Does a rule file that was not read check %s?",
                       "읽지 못한 규칙 파일에 %s 알림이 있습니까?"),
                    fact->target);

    char change[REVIEW_TEXT_BYTES];
    text_printf(
        &TEXT(finding->consequence),
        TR("Prometheus scrapes the exporter, which keeps responding. Therefore up stays 1, and "
           "only %s becomes 0.",
           "Prometheus가 수집하는 익스포터는 계속 응답하므로 up은 1로 남고 %s만 0이 됩니다."),
        fact->target);
    text_printf(&TEXT(change), TR("Add an alert on %s == 0", "%s == 0 알림 추가"), fact->target);
    finding_recommend(finding, FIX_EXPORTER_ALERT, change,
                      TR("The alert on up stays, because it detects a dead exporter.",
                         "익스포터 다운을 감지하는 up 알림은 그대로 둡니다."),
                      TR("It also fires if the exporter's address or password is wrong.",
                         "익스포터에 설정한 주소나 비밀번호가 틀려도 알림이 발생합니다."));
}

void file_findings_collect(struct review *review)
{
    static const struct {
        const char *key;
        void (*add)(struct review *, const struct fact *);
        bool can_be_question;
    } collectors[] = {{FACT_NO_EFFECT, no_effect_finding_add, false},
                      {FACT_NO_VOLUME, no_volume_finding_add, false},
                      {FACT_EMPTY_DIR, empty_dir_finding_add, false},
                      {FACT_BACKGROUND_CALL, background_finding_add, false},
                      {FACT_PROXY_REJECTED, proxy_rejected_finding_add, true},
                      {FACT_NO_UPGRADE, no_upgrade_finding_add, true},
                      {FACT_NO_CHAT_BUS, no_chat_bus_finding_add, true},
                      {FACT_EXPORTER_UP, exporter_up_finding_add, true}};
    for (uint32_t i = 0; i < review->facts.count; i++) {
        const struct fact *fact = &review->facts.rows[i];
        for (size_t j = 0; j < sizeof collectors / sizeof *collectors; j++)
            if (strcmp(fact->key, collectors[j].key) == 0 &&
                (fact->basis != BASIS_UNKNOWN || collectors[j].can_be_question) &&
                !is_repeated(&review->facts, fact))
                collectors[j].add(review, fact);
    }
}
