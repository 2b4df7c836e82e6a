/* Implements curl 7.88, with the error pages of HAProxy 2.6. */
#include "sim/shell_tools/internal.h"

#include "sim/net/http.h"
#include "sim/server/server.h"

#define CONNECT_TIMEOUT_NS (300 * SECOND_NS)

struct transfer {
    struct shell_options options;
    char host[NAME_BYTES], authority[NAME_BYTES + 8];
    const char *path;
    uint64_t port, max_time_ns, connect_timeout_ns, connected_ns;
    bool secure;
    struct probe probe;
    uint32_t status;
    name_id outcome;
};

static bool parse_url(const char *url, struct transfer *transfer)
{
    struct text host = TEXT(transfer->host), authority = TEXT(transfer->authority);
    transfer->secure = strncmp(url, "https://", 8) == 0;
    url += transfer->secure ? 8 : strncmp(url, "http://", 7) == 0 ? 7 : 0;
    text_add_bytes(&authority, url, strcspn(url, "/?"));
    text_add_bytes(&host, url, strcspn(url, ":/?"));
    transfer->path = url[authority.used] == '/' ? url + authority.used : "/";
    transfer->port = transfer->secure ? 443 : 80;
    return host.used != 0 && !host.cut && !authority.cut &&
           (host.used == authority.used ||
            shell_parse_number(transfer->authority + host.used + 1, 65535, &transfer->port));
}

static bool curl_has_option(const struct transfer *transfer, unsigned char letter)
{
    return transfer->options.values[letter] != NULL;
}

static void curl_print_error(const struct shell_run *run, const struct transfer *transfer,
                             unsigned code, const char *message)
{
    run->error->exit_status = (uint8_t)code;
    if (curl_has_option(transfer, 'v'))
        SAY(run->text, "* {}\n* Closing connection 0\n", W(message));
    if (!curl_has_option(transfer, 's') || curl_has_option(transfer, 'S'))
        SAY(run->text, "curl: ({}) {}\n", N(code), W(message));
}

/* Connects and returns the listening component, or 0. A connection failure is printed.
 * *simulated is false if the listener is not a component, such as sshd. */
static uint32_t curl_connect(const struct shell_run *run, struct transfer *transfer,
                             bool *simulated)
{
    char buffer[200];
    struct text message = TEXT(buffer);
    struct shell_host host;
    uint32_t id;
    if (!probe_resolve(run->world, run->machine, transfer->host, &host)) {
        SAY(&message, "Could not resolve host: {}", W(transfer->host));
        curl_print_error(run, transfer, 6, buffer);
        return 0;
    }
    /* In the simulator, TLS and plain HTTP share one port. */
    enum probe_result result = probe_connect(&transfer->probe, run->machine, &host,
                                             transfer->port == 443 ? 80 : transfer->port,
                                             transfer->connect_timeout_ns, &id);
    if (result == PROBE_OPEN && id != 0 && transfer->port == 443 &&
        component_at(run->world, id)->kind == KIND_SERVER &&
        parameter_get(run->world, id, SERVER_TLS) == 0)
        result = PROBE_REFUSED;
    *simulated = result != PROBE_OPEN || id != 0;
    if (curl_has_option(transfer, 'v') && *simulated)
        SAY(run->text,
            result == PROBE_OPEN ? "*   Trying {a}:{}...\n* Connected to {} ({a}) port {} (#0)\n"
                                 : "*   Trying {a}:{}...\n",
            N(host.address), N(transfer->port), W(transfer->host), N(host.address),
            N(transfer->port));
    if (result == PROBE_OPEN)
        return id;
    if (transfer->probe.elapsed_ns >= transfer->connect_timeout_ns) {
        SAY(&message, "Connection timed out after {} milliseconds",
            N(transfer->probe.elapsed_ns / MS_NS));
    } else {
        if (curl_has_option(transfer, 'v'))
            SAY(run->text, "* connect to {a} port {} failed: {}\n", N(host.address),
                N(transfer->port), W(probe_strerror(result)));
        SAY(&message, "Failed to connect to {} port {} after {} ms: Couldn't connect to server",
            W(transfer->host), N(transfer->port), N(transfer->probe.elapsed_ns / MS_NS));
    }
    curl_print_error(run, transfer, result == PROBE_TIMED_OUT ? 28 : 7, buffer);
    return 0;
}

/* Prints the response. Simulated responses have no content, so the body shows the status.
 * `from_balancer` selects HAProxy's error page. */
static void curl_print_response(const struct shell_run *run, const struct transfer *transfer,
                                bool from_balancer)
{
    static const struct page {
        uint32_t status;
        const char *reason, *sentence;
    } pages[] = {{200, "OK", ""},
                 {400, "Bad Request", ""},
                 {401, "Unauthorized", ""},
                 {404, "Not Found", ""},
                 {500, "Internal Server Error", ""},
                 {502, "Bad Gateway", "The server returned an invalid or incomplete response."},
                 {503, "Service Unavailable", "No server is available to handle this request."},
                 {504, "Gateway Time-out", "The server didn't respond in time."},
                 {0, "", ""}};
    const struct page *page = pages;
    char buffer[200];
    struct text body = TEXT(buffer);
    while (page->status != 0 && page->status != transfer->status)
        page++;
    bool json = !from_balancer && strstr(transfer->path, "/actuator/health") != NULL &&
                (transfer->status == 200 || transfer->status == 503);
    if (json)
        text_add(&body,
                 transfer->status == 200 ? "{\"status\":\"UP\"}\n" : "{\"status\":\"DOWN\"}\n");
    else
        SAY(&body, from_balancer ? "<html><body><h1>{} {}</h1>\n{}\n</body></html>\n" : "{3} {}\n",
            N(transfer->status), W(page->reason), W(page->sentence));
    if (transfer->outcome > NAME_OK)
        text_printf(&body, "%s\n", name_text(run->world, transfer->outcome));
    for (unsigned i = !curl_has_option(transfer, 'v'); i < 2; i++) {
        const char *prefix = i == 0 ? "< " : "";
        if (i == 1 && ((!curl_has_option(transfer, 'i') && !curl_has_option(transfer, 'I')) ||
                       curl_has_option(transfer, 'o')))
            break;
        SAY(run->text, "{}HTTP/1.1 {} {}\n{}content-length: {}\n", W(prefix), N(transfer->status),
            W(page->reason), W(prefix), N(body.used));
        if (from_balancer)
            SAY(run->text, "{}cache-control: no-cache\n", W(prefix));
        SAY(run->text, "{}content-type: {}\n{}\n", W(prefix),
            W(from_balancer ? "text/html"
              : json        ? "application/vnd.spring-boot.actuator.v3+json"
                            : "text/plain"),
            W(prefix));
    }
    if (curl_has_option(transfer, 'f') && transfer->status >= 400) {
        text_clear(&body);
        SAY(&body, "The requested URL returned error: {}", N(transfer->status));
        curl_print_error(run, transfer, 22, buffer);
        return;
    }
    text_add(run->text,
             curl_has_option(transfer, 'I') || curl_has_option(transfer, 'o') ? "" : buffer);
    if (curl_has_option(transfer, 'v'))
        SAY(run->text, "* Connection #0 to host {} left intact\n", W(transfer->host));
}

/* The path /issue requests the route `issue`. Any other path gets the server's own route. */
static uint32_t route_of_path(const struct world *world, const char *path)
{
    char name[NAME_BYTES];
    text_printf(&TEXT(name), "%.*s", (int)strcspn(path + 1, "/?"), path + 1);
    const uint32_t id = component_find(world, name);
    return id != 0 && component_at(world, id)->kind == KIND_ROUTE ? id : 0;
}

static void curl_send_request(const struct shell_run *run, struct transfer *transfer, uint32_t id)
{
    char buffer[200];
    struct text message = TEXT(buffer);
    transfer->connected_ns = transfer->probe.elapsed_ns;
    if (curl_has_option(transfer, 'v'))
        SAY(run->text,
            "> {} {} HTTP/1.1\n> Host: {}\n> User-Agent: curl/7.88.1\n> Accept: */*\n> \n",
            W(curl_has_option(transfer, 'I') ? "HEAD" : "GET"), W(transfer->path),
            W(transfer->authority));
    struct probe_request request = {.probe = &transfer->probe,
                                    .route = route_of_path(run->world, transfer->path)};
    if (request.route == 0 && strstr(transfer->path, "health") != NULL)
        request.flags = http_path_flags(transfer->path);
    else
        request.is_unknown_path = request.route == 0 && strcspn(transfer->path + 1, "?") != 0;
    struct probe_response response = probe_http_request(&request, run->machine, id);
    if (response.status == STATUS_SILENT && transfer->max_time_ns == TIME_NEVER) {
        text_add(run->text, "^C\n"); /* The real curl would wait forever. */
        transfer->options.values['w'] = NULL;
    } else if (response.status == STATUS_SILENT ||
               transfer->probe.elapsed_ns >= transfer->max_time_ns) {
        transfer->probe.elapsed_ns = transfer->max_time_ns;
        SAY(&message, "Operation timed out after {} milliseconds with 0 bytes received",
            N(transfer->max_time_ns / MS_NS));
        curl_print_error(run, transfer, 28, buffer);
    } else if (response.status == STATUS_CLOSED) {
        curl_print_error(run, transfer, 52, "Empty reply from server");
    } else {
        transfer->status = response.status;
        transfer->outcome = response.outcome;
        curl_print_response(run, transfer,
                            component_at(run->world, response.responder)->kind == KIND_BALANCER);
    }
}

/* Serves the Prometheus pages that contain no metrics. Metrics are read with `print`. Returns
 * false for any other path. */
static bool curl_request_prometheus(const struct shell_run *run, struct transfer *transfer,
                                    uint32_t id)
{
    bool home = str_equals(transfer->path, "/"), healthy = str_equals(transfer->path, "/-/healthy");
    const char *body = home      ? "<a href=\"/graph\">Found</a>.\n\n"
                       : healthy ? "Prometheus Server is Healthy.\n"
                                 : "Prometheus Server is Ready.\n";
    if (!home && !healthy && !str_equals(transfer->path, "/-/ready"))
        return false;
    transfer->connected_ns = transfer->probe.elapsed_ns;
    if (component_at(run->world, id)->paused) {
        text_add(run->text, "^C\n");
        return true;
    }
    transfer->status = home ? 302 : 200;
    if (curl_has_option(transfer, 'i') || curl_has_option(transfer, 'I'))
        SAY(run->text, "HTTP/1.1 {}\nContent-Length: {}\n\n",
            W(home ? "302 Found\nLocation: /graph" : "200 OK"), N(strlen(body)));
    text_add(run->text,
             curl_has_option(transfer, 'I') || curl_has_option(transfer, 'o') ? "" : body);
    return true;
}

/* Prints the format of -w (--write-out). */
static void append_write_out(struct text *text, const struct transfer *transfer, const char *format)
{
    static const char *const names[] = {"%{http_code}", "%{time_total}", "%{time_connect}", "\\n"};
    static const char *const formats[] = {"{03}", "{.6}", "{.6}", "\n"};
    const uint64_t values[] = {transfer->status, transfer->probe.elapsed_ns / US_NS,
                               transfer->connected_ns / US_NS, 0};
    while (*format != 0) {
        size_t i = 0;
        while (i < 4 && strncmp(format, names[i], strlen(names[i])) != 0)
            i++;
        if (i < 4)
            SAY(text, formats[i], N(values[i]));
        else
            text_add_char(text, *format);
        format += i < 4 ? strlen(names[i]) : 1;
    }
    if (text->used != 0 && text->at[text->used - 1] != '\n')
        text_add_char(text, '\n');
}

bool shell_curl(const struct shell_run *run)
{
    struct transfer transfer = {.max_time_ns = TIME_NEVER,
                                .connect_timeout_ns = CONNECT_TIMEOUT_NS,
                                .probe = probe_begin(run)};
    bool simulated = true;
    if (!shell_parse_options(
            run->words, "viIsSfkL4m:w:o:H:T:",
            "verbose=v include=i head=I silent=s show-error=S fail=f insecure=k "
            "location=L max-time=m write-out=w output=o header=H connect-timeout=T",
            &transfer.options) ||
        transfer.options.operand_count != 1 ||
        !parse_url(transfer.options.operands[0], &transfer) ||
        !shell_parse_seconds(transfer.options.values['m'], &transfer.max_time_ns) ||
        !shell_parse_seconds(transfer.options.values['T'], &transfer.connect_timeout_ns))
        return false;
    transfer.connect_timeout_ns = transfer.max_time_ns < transfer.connect_timeout_ns
                                      ? transfer.max_time_ns
                                      : transfer.connect_timeout_ns;
    uint32_t id = curl_connect(run, &transfer, &simulated);
    if (id != 0 && component_at(run->world, id)->kind == KIND_MONITOR)
        simulated = curl_request_prometheus(run, &transfer, id);
    else if (id != 0)
        curl_send_request(run, &transfer, id);
    if (curl_has_option(&transfer, 'w') && simulated)
        append_write_out(run->text, &transfer, transfer.options.values['w']);
    return simulated;
}
