/* Implements curl 7.88, with the error pages of HAProxy 2.6. */
#include "sim/shell_tools/internal.h"

#include "sim/net/http.h"
#include "sim/server/server.h"

#define CONNECT_NS (300 * SECOND_NS)

struct transfer {
    struct shell_options options;
    char name[NAME_BYTES], authority[NAME_BYTES + 8];
    const char *path;
    uint64_t port, max_time_ns, connect_ns, connected_ns;
    bool secure;
    struct probe probe;
    uint32_t status;
    name_id outcome;
};

static bool url_read(const char *url, struct transfer *t)
{
    struct text name = TEXT(t->name), authority = TEXT(t->authority);
    t->secure = strncmp(url, "https://", 8) == 0;
    url += t->secure ? 8 : strncmp(url, "http://", 7) == 0 ? 7 : 0;
    text_add_bytes(&authority, url, strcspn(url, "/?"));
    text_add_bytes(&name, url, strcspn(url, ":/?"));
    t->path = url[authority.used] == '/' ? url + authority.used : "/";
    t->port = t->secure ? 443 : 80;
    return name.used != 0 && !name.cut && !authority.cut &&
           (name.used == authority.used ||
            shell_number(t->authority + name.used + 1, 65535, &t->port));
}

static bool curl_has_option(const struct transfer *t, unsigned char letter)
{
    return t->options.of[letter] != NULL;
}

static void curl_print_error(const struct shell_run *run, const struct transfer *t, unsigned code,
                             const char *words)
{
    if (curl_has_option(t, 'v'))
        SAY(run->text, "* {}\n* Closing connection 0\n", W(words));
    if (!curl_has_option(t, 's') || curl_has_option(t, 'S'))
        SAY(run->text, "curl: ({}) {}\n", N(code), W(words));
}

/* Connects and returns the listening component, or 0. A connection failure is printed.
 * *simulated is false if the listener is not a component, such as sshd. */
static uint32_t curl_connect(const struct shell_run *run, struct transfer *t, bool *simulated)
{
    char words[200];
    struct text why = TEXT(words);
    struct shell_host host;
    uint32_t id;
    if (!probe_resolve(run->world, run->machine, t->name, &host)) {
        SAY(&why, "Could not resolve host: {}", W(t->name));
        curl_print_error(run, t, 6, words);
        return 0;
    }
    /* In the simulator, TLS and plain HTTP share one port. */
    enum probe_end end = probe_connect(&t->probe, run->machine, &host,
                                       t->port == 443 ? 80 : t->port, t->connect_ns, &id);
    if (end == PROBE_OPEN && id != 0 && t->port == 443 &&
        component_at(run->world, id)->kind == KIND_SERVER &&
        parameter_get(run->world, id, SERVER_TLS) == 0)
        end = PROBE_REFUSED;
    *simulated = end != PROBE_OPEN || id != 0;
    if (curl_has_option(t, 'v') && *simulated)
        SAY(run->text,
            end == PROBE_OPEN ? "*   Trying {a}:{}...\n* Connected to {} ({a}) port {} (#0)\n"
                              : "*   Trying {a}:{}...\n",
            N(host.address), N(t->port), W(t->name), N(host.address), N(t->port));
    if (end == PROBE_OPEN)
        return id;
    if (t->probe.took_ns >= t->connect_ns) {
        SAY(&why, "Connection timed out after {} milliseconds", N(t->probe.took_ns / MS_NS));
    } else {
        if (curl_has_option(t, 'v'))
            SAY(run->text, "* connect to {a} port {} failed: {}\n", N(host.address), N(t->port),
                W(probe_reason(end)));
        SAY(&why, "Failed to connect to {} port {} after {} ms: Couldn't connect to server",
            W(t->name), N(t->port), N(t->probe.took_ns / MS_NS));
    }
    curl_print_error(run, t, end == PROBE_TIMED_OUT ? 28 : 7, words);
    return 0;
}

/* Prints the response. Simulated responses have no content, so the body shows the status.
 * `from_balancer` selects HAProxy's error page. */
static void curl_print_response(const struct shell_run *run, const struct transfer *t,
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
    char words[200];
    struct text body = TEXT(words);
    while (page->status != 0 && page->status != t->status)
        page++;
    bool json = !from_balancer && strstr(t->path, "/actuator/health") != NULL &&
                (t->status == 200 || t->status == 503);
    if (json)
        text_add(&body, t->status == 200 ? "{\"status\":\"UP\"}\n" : "{\"status\":\"DOWN\"}\n");
    else
        SAY(&body, from_balancer ? "<html><body><h1>{} {}</h1>\n{}\n</body></html>\n" : "{3} {}\n",
            N(t->status), W(page->reason), W(page->sentence));
    if (t->outcome > NAME_OK)
        text_printf(&body, "%s\n", name_text(run->world, t->outcome));
    for (unsigned i = !curl_has_option(t, 'v'); i < 2; i++) {
        const char *mark = i == 0 ? "< " : "";
        if (i == 1 &&
            ((!curl_has_option(t, 'i') && !curl_has_option(t, 'I')) || curl_has_option(t, 'o')))
            break;
        SAY(run->text, "{}HTTP/1.1 {} {}\n{}content-length: {}\n", W(mark), N(t->status),
            W(page->reason), W(mark), N(body.used));
        if (from_balancer)
            SAY(run->text, "{}cache-control: no-cache\n", W(mark));
        SAY(run->text, "{}content-type: {}\n{}\n", W(mark),
            W(from_balancer ? "text/html"
              : json        ? "application/vnd.spring-boot.actuator.v3+json"
                            : "text/plain"),
            W(mark));
    }
    if (curl_has_option(t, 'f') && t->status >= 400) {
        text_clear(&body);
        SAY(&body, "The requested URL returned error: {}", N(t->status));
        curl_print_error(run, t, 22, words);
        return;
    }
    text_add(run->text, curl_has_option(t, 'I') || curl_has_option(t, 'o') ? "" : words);
    if (curl_has_option(t, 'v'))
        SAY(run->text, "* Connection #0 to host {} left intact\n", W(t->name));
}

/* The path /issue requests the route `issue`. Any other path gets the server's own route. */
static uint32_t route_of_path(const struct world *world, const char *path)
{
    char name[NAME_BYTES];
    text_printf(&TEXT(name), "%.*s", (int)strcspn(path + 1, "/?"), path + 1);
    const uint32_t id = component_find(world, name);
    return id != 0 && component_at(world, id)->kind == KIND_ROUTE ? id : 0;
}

static void curl_send_request(const struct shell_run *run, struct transfer *t, uint32_t id)
{
    char words[200];
    struct text why = TEXT(words);
    t->connected_ns = t->probe.took_ns;
    if (curl_has_option(t, 'v'))
        SAY(run->text,
            "> {} {} HTTP/1.1\n> Host: {}\n> User-Agent: curl/7.88.1\n> Accept: */*\n> \n",
            W(curl_has_option(t, 'I') ? "HEAD" : "GET"), W(t->path), W(t->authority));
    struct probe_request request = {.probe = &t->probe,
                                    .route = route_of_path(run->world, t->path)};
    if (request.route == 0 && strstr(t->path, "health") != NULL)
        request.flags = http_path_flags(t->path);
    else
        request.is_unknown_path = request.route == 0 && strcspn(t->path + 1, "?") != 0;
    struct shell_answer answer = probe_http_request(&request, run->machine, id);
    if (answer.status == STATUS_SILENT && t->max_time_ns == TIME_NEVER) {
        text_add(run->text, "^C\n"); /* The real curl would wait forever. */
        t->options.of['w'] = NULL;
    } else if (answer.status == STATUS_SILENT || t->probe.took_ns >= t->max_time_ns) {
        t->probe.took_ns = t->max_time_ns;
        SAY(&why, "Operation timed out after {} milliseconds with 0 bytes received",
            N(t->max_time_ns / MS_NS));
        curl_print_error(run, t, 28, words);
    } else if (answer.status == STATUS_CLOSED) {
        curl_print_error(run, t, 52, "Empty reply from server");
    } else {
        t->status = answer.status;
        t->outcome = answer.outcome;
        curl_print_response(run, t, component_at(run->world, answer.by)->kind == KIND_BALANCER);
    }
}

/* Serves the Prometheus pages that contain no metrics. Metrics are read with `print`. Returns
 * false for any other path. */
static bool curl_request_prometheus(const struct shell_run *run, struct transfer *t, uint32_t id)
{
    bool home = is_word(t->path, "/"), healthy = is_word(t->path, "/-/healthy");
    const char *body = home      ? "<a href=\"/graph\">Found</a>.\n\n"
                       : healthy ? "Prometheus Server is Healthy.\n"
                                 : "Prometheus Server is Ready.\n";
    if (!home && !healthy && !is_word(t->path, "/-/ready"))
        return false;
    t->connected_ns = t->probe.took_ns;
    if (component_at(run->world, id)->paused) {
        text_add(run->text, "^C\n");
        return true;
    }
    t->status = home ? 302 : 200;
    if (curl_has_option(t, 'i') || curl_has_option(t, 'I'))
        SAY(run->text, "HTTP/1.1 {}\nContent-Length: {}\n\n",
            W(home ? "302 Found\nLocation: /graph" : "200 OK"), N(strlen(body)));
    text_add(run->text, curl_has_option(t, 'I') || curl_has_option(t, 'o') ? "" : body);
    return true;
}

/* Prints the format of -w (--write-out). */
static void write_out(struct text *text, const struct transfer *t, const char *format)
{
    static const char *const names[] = {"%{http_code}", "%{time_total}", "%{time_connect}", "\\n"};
    static const char *const forms[] = {"{03}", "{.6}", "{.6}", "\n"};
    const uint64_t values[] = {t->status, t->probe.took_ns / US_NS, t->connected_ns / US_NS, 0};
    while (*format != 0) {
        size_t i = 0;
        while (i < 4 && strncmp(format, names[i], strlen(names[i])) != 0)
            i++;
        if (i < 4)
            SAY(text, forms[i], N(values[i]));
        else
            text_add_char(text, *format);
        format += i < 4 ? strlen(names[i]) : 1;
    }
    if (text->used != 0 && text->at[text->used - 1] != '\n')
        text_add_char(text, '\n');
}

bool shell_curl(const struct shell_run *run)
{
    struct transfer t = {
        .max_time_ns = TIME_NEVER, .connect_ns = CONNECT_NS, .probe = probe_begin(run)};
    bool simulated = true;
    if (!shell_options_read(run->words, "viIsSfkL4m:w:o:H:T:",
                            "verbose=v include=i head=I silent=s show-error=S fail=f insecure=k "
                            "location=L max-time=m write-out=w output=o header=H connect-timeout=T",
                            &t.options) ||
        t.options.count != 1 || !url_read(t.options.rest[0], &t) ||
        !shell_seconds(t.options.of['m'], &t.max_time_ns) ||
        !shell_seconds(t.options.of['T'], &t.connect_ns))
        return false;
    t.connect_ns = t.max_time_ns < t.connect_ns ? t.max_time_ns : t.connect_ns;
    uint32_t id = curl_connect(run, &t, &simulated);
    if (id != 0 && component_at(run->world, id)->kind == KIND_MONITOR)
        simulated = curl_request_prometheus(run, &t, id);
    else if (id != 0)
        curl_send_request(run, &t, id);
    if (curl_has_option(&t, 'w') && simulated)
        write_out(run->text, &t, t.options.of['w']);
    return simulated;
}
