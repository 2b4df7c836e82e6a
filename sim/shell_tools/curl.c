/* Implements curl 7.88. */
#include "sim/shell_tools/internal.h"

#include "sim/net/http.h"
#include "sim/server/server.h"

#define CONNECT_TIMEOUT_NS (300 * SECOND_NS)

struct curl_connection {
    char host[NAME_BYTES];
    uint64_t port, requests;
    uint32_t listener; /* This is 0 once the connection is closed. */
    uint32_t address;
    unsigned number;
};

/* The connections of one command, which later URLs reuse. */
struct curl_cache {
    struct curl_connection connections[COMMAND_WORDS];
    unsigned count;
};

struct transfer {
    const struct shell_options *options;
    struct curl_connection *connection;
    bool discards_body, is_interrupted;
    uint64_t new_connections, body_bytes;
    char host[NAME_BYTES], authority[NAME_BYTES + 8];
    const char *path;
    uint64_t port, max_time_ns, connect_timeout_ns, connected_ns;
    bool secure;
    struct probe probe;
    uint32_t status;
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
    return transfer->options->values[letter] != NULL;
}

/* Returns one value of a repeated option, or NULL after the last. */
static const char *curl_option_at(const struct shell_options *options, char letter, unsigned index)
{
    for (unsigned i = 0; i < options->argument_count; i++)
        if (options->arguments[i].letter == letter && index-- == 0)
            return options->arguments[i].value;
    return NULL;
}

static void curl_print_error(const struct shell_run *run, const struct transfer *transfer,
                             unsigned code, const char *message)
{
    run->error->exit_status = (uint8_t)code;
    if (curl_has_option(transfer, 'v'))
        SAY(run->text, "* {}\n* Closing connection {}\n", W(message),
            N(transfer->connection->number));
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
    transfer->connection->address = host.address;
    /* In the simulator, TLS and plain HTTP share one port. */
    uint64_t port = transfer->port;
    if (port == 443 && (host.component == 0 || component_port(run->world, host.component) != 443))
        port = 80;
    enum probe_result result = probe_connect(&transfer->probe, run->machine, &host, port,
                                             transfer->connect_timeout_ns, &id);
    if (result == PROBE_OPEN && id != 0 && transfer->port == 443 &&
        component_at(run->world, id)->kind == KIND_SERVER &&
        parameter_get(run->world, id, SERVER_TLS) == 0)
        result = PROBE_REFUSED;
    *simulated = result != PROBE_OPEN || id != 0;
    if (curl_has_option(transfer, 'v') && *simulated)
        SAY(run->text,
            result == PROBE_OPEN ? "*   Trying {a}:{}...\n* Connected to {} ({a}) port {} (#{})\n"
                                 : "*   Trying {a}:{}...\n",
            N(host.address), N(transfer->port), W(transfer->host), N(host.address),
            N(transfer->port), N(transfer->connection->number));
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

static void curl_print_lines(struct text *text, const char *prefix, const char *lines)
{
    while (*lines != 0) {
        text_printf(text, "%s%.*s\n", prefix, (int)strcspn(lines, "\r\n"), lines);
        lines += strcspn(lines, "\n");
        lines += *lines == '\n';
    }
}

static void curl_print_response(const struct shell_run *run, struct transfer *transfer,
                                const struct http_page *page)
{
    const bool is_head = curl_has_option(transfer, 'I');
    if (curl_has_option(transfer, 'v'))
        curl_print_lines(run->text, "< ", page->headers);
    if ((is_head || curl_has_option(transfer, 'i')) && !transfer->discards_body)
        text_add(run->text, page->headers);
    if (curl_has_option(transfer, 'f') && transfer->status >= 400) {
        char message[64];
        SAY(&TEXT(message), "The requested URL returned error: {}", N(transfer->status));
        curl_print_error(run, transfer, 22, message);
        transfer->connection->listener = 0;
        return;
    }

    if (!is_head)
        transfer->body_bytes = strlen(page->body);
    if (!is_head && !transfer->discards_body)
        curl_print_lines(run->text, "", page->body);
    if (!curl_has_option(transfer, 'v') || transfer->status == 101)
        return;
    if (page->keeps_connection)
        SAY(run->text, "* Connection #{} to host {} left intact\n", N(transfer->connection->number),
            W(transfer->host));
    else
        SAY(run->text, "* Closing connection {}\n", N(transfer->connection->number));
}

/* Returns the value that -H gives a header, or `fallback`. An empty value removes the header. */
static const char *curl_header(const struct transfer *transfer, const char *name,
                               const char *fallback)
{
    const char *header;
    for (unsigned i = 0; (header = curl_option_at(transfer->options, 'H', i)) != NULL; i++) {
        char key[32];
        const size_t bytes = strcspn(header, ":");
        text_add_bytes(&TEXT(key), header, bytes);
        if (header[bytes] == ':' && text_same_key(key, name))
            return header + bytes + 1 + strspn(header + bytes + 1, " ");
    }
    return fallback;
}

static void curl_print_request(struct text *text, const struct transfer *transfer,
                               const struct probe_request *request)
{
    SAY(text, "> {} {} HTTP/1.1\n", W(request->method), W(request->path));
    if (!request->head.has_invalid_host)
        SAY(text, "> Host: {}\n", W(request->head.host));
    if (curl_header(transfer, "User-Agent", NULL) == NULL)
        text_add(text, "> User-Agent: curl/7.88.1\n");
    if (curl_header(transfer, "Accept", NULL) == NULL)
        text_add(text, "> Accept: */*\n");

    const char *header;
    for (unsigned i = 0; (header = curl_option_at(transfer->options, 'H', i)) != NULL; i++) {
        char key[32];
        const size_t bytes = strcspn(header, ":");
        text_add_bytes(&TEXT(key), header, bytes);
        if (header[bytes + strspn(header + bytes, ": ")] != 0 && !text_same_key(key, "Host"))
            SAY(text, "> {}\n", W(header));
    }
    text_add(text, "> \n");
}

/* The path /issue requests the route `issue`. Any other path gets the server's own route. */
static uint32_t route_of_path(const struct world *world, const char *path)
{
    char name[NAME_BYTES];
    text_printf(&TEXT(name), "%.*s", (int)strcspn(path + 1, "/?"), path + 1);
    const uint32_t id = component_find(world, name);
    return id != 0 && component_at(world, id)->kind == KIND_ROUTE ? id : 0;
}

void probe_request_set_path(struct probe_request *request, const char *path)
{
    request->path = path;
    request->route = route_of_path(request->probe->world, path);
    request->flags = 0;
    request->is_unknown_path = false;
    if (request->route == 0 && strstr(path, "health") != NULL)
        request->flags = http_path_flags(path);
    else
        request->is_unknown_path = request->route == 0 && strcspn(path + 1, "?") != 0;
}

static struct probe_request curl_build_request(struct transfer *transfer)
{
    struct probe_request request = {.probe = &transfer->probe,
                                    .address = transfer->connection->address,
                                    .method = "GET",
                                    .deadline_ns = transfer->max_time_ns,
                                    .earlier_requests = transfer->connection->requests++};
    if (curl_has_option(transfer, 'X'))
        request.method = transfer->options->values['X'];
    else if (curl_has_option(transfer, 'I'))
        request.method = "HEAD";
    else if (curl_has_option(transfer, 'd'))
        request.method = "POST";

    probe_request_set_path(&request, transfer->path);
    text_add(&TEXT(request.head.host), curl_header(transfer, "Host", transfer->authority));
    text_add(&TEXT(request.head.origin), curl_header(transfer, "Origin", ""));
    text_add(&TEXT(request.head.upgrade), curl_header(transfer, "Upgrade", ""));
    text_add(&TEXT(request.head.connection), curl_header(transfer, "Connection", ""));
    request.head.lacks_key = curl_header(transfer, "Sec-WebSocket-Key", "")[0] == 0;
    request.head.lacks_version =
        !str_equals(curl_header(transfer, "Sec-WebSocket-Version", ""), "13");
    request.head.has_invalid_host = request.head.host[0] == 0;
    return request;
}

/* Waits for data that never arrives. Without -m, the user has to interrupt curl. */
static void curl_time_out(const struct shell_run *run, struct transfer *transfer)
{
    char message[96];
    if (transfer->max_time_ns == TIME_NEVER) {
        text_add(run->text, "^C\n");
        transfer->is_interrupted = true;
        return;
    }

    transfer->probe.elapsed_ns = transfer->max_time_ns;
    SAY(&TEXT(message), "Operation timed out after {} milliseconds with 0 bytes received",
        N(transfer->max_time_ns / MS_NS));
    curl_print_error(run, transfer, 28, message);
}

static void curl_send_request(const struct shell_run *run, struct transfer *transfer, uint32_t id)
{
    struct probe_request request = curl_build_request(transfer);
    transfer->connected_ns = transfer->probe.elapsed_ns;
    transfer->connection->listener = 0;
    if (curl_has_option(transfer, 'v'))
        curl_print_request(run->text, transfer, &request);

    const struct probe_response response = probe_http_request(&request, run->machine, id);
    if (response.status == STATUS_SILENT || transfer->probe.elapsed_ns >= transfer->max_time_ns) {
        curl_time_out(run, transfer);
        return;
    }
    if (response.status == STATUS_CLOSED) {
        curl_print_error(run, transfer, 52, "Empty reply from server");
        return;
    }

    struct http_page page;
    http_page_render(&page, &request, id, response);
    transfer->status = response.status;
    if (page.keeps_connection)
        transfer->connection->listener = id;
    curl_print_response(run, transfer, &page);
    if (response.status == 101)
        curl_time_out(run, transfer);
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
    text_add(run->text, curl_has_option(transfer, 'I') || transfer->discards_body ? "" : body);
    return true;
}

/* Prints the format of -w (--write-out). */
static void append_write_out(struct text *text, const struct transfer *transfer, const char *format)
{
    const struct {
        const char *name, *format;
        uint64_t value;
    } rows[] = {{"%{http_code}", "{03}", transfer->status},
                {"%{response_code}", "{03}", transfer->status},
                {"%{time_total}", "{.6}", transfer->probe.elapsed_ns / US_NS},
                {"%{time_connect}", "{.6}", transfer->connected_ns / US_NS},
                {"%{num_connects}", "{}", transfer->new_connections},
                {"%{size_download}", "{}", transfer->body_bytes},
                {"%{remote_port}", "{}", transfer->port},
                {"\\n", "\n", 0}};
    const size_t count = sizeof rows / sizeof *rows;

    while (*format != 0) {
        size_t i = 0;
        while (i < count && strncmp(format, rows[i].name, strlen(rows[i].name)) != 0)
            i++;
        if (i == count) {
            text_add_char(text, *format++);
            continue;
        }
        SAY(text, rows[i].format, N(rows[i].value));
        format += strlen(rows[i].name);
    }
}

/* Returns an open connection to the URL's host, or else a new entry of the cache. */
static struct curl_connection *curl_find_connection(struct curl_cache *cache,
                                                    const struct transfer *transfer)
{
    struct curl_connection *connection = cache->connections;
    for (; connection < cache->connections + cache->count; connection++)
        if (connection->listener != 0 && connection->port == transfer->port &&
            str_equals(connection->host, transfer->host))
            return connection;

    *connection = (struct curl_connection){.port = transfer->port, .number = cache->count++};
    text_add(&TEXT(connection->host), transfer->host);
    return connection;
}

/* Requests one URL. Returns false if the program at that address is not simulated. */
static bool curl_transfer(const struct shell_run *run, struct transfer *transfer)
{
    bool simulated = true;
    uint32_t id = transfer->connection->listener;
    run->error->exit_status = 0;
    if (id == 0) {
        id = curl_connect(run, transfer, &simulated);
        transfer->new_connections = id != 0;
    } else if (curl_has_option(transfer, 'v')) {
        SAY(run->text, "* Re-using existing connection #{} with host {}\n",
            N(transfer->connection->number), W(transfer->host));
    }

    if (id != 0 && component_at(run->world, id)->kind == KIND_MONITOR)
        simulated = curl_request_prometheus(run, transfer, id);
    else if (id != 0)
        curl_send_request(run, transfer, id);

    if (curl_has_option(transfer, 'w') && simulated && !transfer->is_interrupted)
        append_write_out(run->text, transfer, transfer->options->values['w']);
    return simulated;
}

bool shell_curl(const struct shell_run *run)
{
    struct shell_options options;
    struct transfer common = {.options = &options,
                              .max_time_ns = TIME_NEVER,
                              .connect_timeout_ns = CONNECT_TIMEOUT_NS,
                              .probe = probe_begin(run)};
    if (!shell_parse_options(
            run->words, "viIsSfkLN14m:w:o:H:T:X:d:",
            "verbose=v include=i head=I silent=s show-error=S fail=f insecure=k "
            "location=L max-time=m write-out=w output=o header=H connect-timeout=T "
            "request=X data=d no-buffer=N http1.1=1",
            &options) ||
        options.operand_count == 0 ||
        !shell_parse_seconds(options.values['m'], &common.max_time_ns) ||
        !shell_parse_seconds(options.values['T'], &common.connect_timeout_ns))
        return false;
    if (common.max_time_ns < common.connect_timeout_ns)
        common.connect_timeout_ns = common.max_time_ns;

    struct curl_cache cache = {0};
    for (unsigned i = 0; i < options.operand_count; i++) {
        struct transfer transfer = common;
        const char *output = curl_option_at(&options, 'o', i); /* Each -o applies to one URL. */
        transfer.discards_body = output != NULL && !str_equals(output, "-");
        if (!parse_url(options.operands[i], &transfer))
            return false;
        transfer.connection = curl_find_connection(&cache, &transfer);
        if (!curl_transfer(run, &transfer))
            return false;
        if (transfer.probe.elapsed_ns != TIME_NEVER)
            run->error->elapsed_ns += transfer.probe.elapsed_ns;
        if (transfer.is_interrupted)
            break;
        common.probe.random = transfer.probe.random;
    }

    if (run->text->used != 0 && run->text->at[run->text->used - 1] != '\n')
        text_add_char(run->text, '\n');
    return true;
}
