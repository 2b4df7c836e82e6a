/* Implements curl 7.88. */
#include "sim/shell_tools/http_client.h"

#include "sim/engine/minmax.h"
#include "sim/server/server.h"

#define CONNECT_TIMEOUT_NS (300 * SECOND_NS)
#define EXIT_INTERRUPTED   130

struct transfer {
    const struct shell_options *options;
    struct http_client *client;
    struct http_client_connection *connection;
    bool discards_body, is_interrupted;
    uint64_t new_connections, body_bytes;
    char host[NAME_BYTES], authority[NAME_BYTES + 8];
    const char *path;
    uint64_t port, max_time_ns, connect_timeout_ns;
    uint64_t start_ns;                 /* This is a time of the client's copy of the world. */
    uint64_t connected_ns, elapsed_ns; /* These count from the start. */
    bool secure;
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
            shell_parse_number(transfer->authority + host.used + 1, 65535, &transfer->port)) &&
           transfer->port != 0;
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

static uint64_t curl_deadline_ns(const struct transfer *transfer, uint64_t timeout_ns)
{
    return timeout_ns == TIME_NEVER ? TIME_NEVER : transfer->start_ns + timeout_ns;
}

/* Shows that the user has pressed Ctrl-C. */
static void curl_interrupt(const struct shell_run *run, struct transfer *transfer)
{
    text_add(run->text, "^C\n");
    run->error->exit_status = EXIT_INTERRUPTED;
    transfer->is_interrupted = true;
}

static const char *curl_strerror(enum tcp_failure failure)
{
    static const char *const messages[] = {
        [TCP_FINE] = "Connection reset by peer",  [TCP_REFUSED] = "Connection refused",
        [TCP_TIMED_OUT] = "Connection timed out", [TCP_RESET_BY_PEER] = "Connection reset by peer",
        [TCP_LOCAL_POWER] = "Network is down",    [TCP_NO_PORT] = "Cannot assign requested address",
        [TCP_NO_ROUTE] = "No route to host"};
    return messages[failure];
}

static void curl_print_connect_error(const struct shell_run *run, struct transfer *transfer,
                                     enum http_result result)
{
    const struct http_client_connection *connection = transfer->connection;
    char message[200];
    if (result == HTTP_INTERRUPTED) {
        curl_interrupt(run, transfer);
    } else if (result == HTTP_TIMED_OUT) {
        SAY(&TEXT(message), "Connection timed out after {} milliseconds",
            N(transfer->elapsed_ns / MS_NS));
        curl_print_error(run, transfer, 28, message);
    } else if (connection->response.type == HTTP_RESPONSE) {
        curl_print_error(run, transfer, 35,
                         "OpenSSL/3.0.11: error:0A00010B:SSL routines::wrong version number");
    } else if (connection->tls != TLS_NO && connection->failure == TCP_RESET_BY_PEER) {
        curl_print_error(run, transfer, 35, "Recv failure: Connection reset by peer");
    } else if (connection->tls != TLS_NO && connection->failure == TCP_FINE) {
        SAY(&TEXT(message), "OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to {}:{} ",
            W(transfer->host), N(transfer->port));
        curl_print_error(run, transfer, 35, message);
    } else {
        if (curl_has_option(transfer, 'v'))
            SAY(run->text, "* connect to {a} port {} failed: {}\n", N(connection->address),
                N(transfer->port), W(curl_strerror(connection->failure)));
        SAY(&TEXT(message),
            "Failed to connect to {} port {} after {} ms: Couldn't connect to server",
            W(transfer->host), N(transfer->port), N(transfer->elapsed_ns / MS_NS));
        curl_print_error(run, transfer, connection->failure == TCP_TIMED_OUT ? 28 : 7, message);
    }
}

/* Prometheus, sshd, the exporter and unused addresses have no sockets in the simulator, so they are
 * probed as by nc. */
static enum http_result curl_probe(const struct shell_run *run, struct transfer *transfer,
                                   const struct shell_host *host, uint64_t port)
{
    struct probe probe = probe_begin(run);
    const enum probe_result result =
        probe_connect(&probe, run->machine, host, port, transfer->connect_timeout_ns,
                      &transfer->connection->listener);
    transfer->elapsed_ns = probe.elapsed_ns;
    if (result == PROBE_OPEN)
        return HTTP_DONE;
    if (probe.elapsed_ns >= transfer->connect_timeout_ns)
        return HTTP_TIMED_OUT;

    static const enum tcp_failure failures[] = {[PROBE_REFUSED] = TCP_REFUSED,
                                                [PROBE_NO_ROUTE] = TCP_NO_ROUTE,
                                                [PROBE_TIMED_OUT] = TCP_TIMED_OUT};
    transfer->connection->failure = failures[result];
    return HTTP_FAILED;
}

/* In the simulator, TLS and plain HTTP share one port. */
static uint64_t curl_simulated_port(const struct world *world, const struct shell_host *host,
                                    uint64_t port)
{
    if (port != 443 || probe_find_listener(world, host, port) != 0)
        return port;

    const uint32_t id = probe_find_listener(world, host, 80);
    if (component_at(world, id)->kind == KIND_SERVER && parameter_get(world, id, SERVER_TLS) == 0)
        return port;
    return 80;
}

/* Returns false after it has printed why there is no connection. */
static bool curl_connect(const struct shell_run *run, struct transfer *transfer)
{
    const struct world *world = transfer->client->world;
    struct http_client_connection *connection = transfer->connection;
    struct shell_host host;
    if (!probe_resolve(world, run->machine, transfer->host, &host)) {
        char message[200];
        SAY(&TEXT(message), "Could not resolve host: {}", W(transfer->host));
        curl_print_error(run, transfer, 6, message);
        return false;
    }

    const uint64_t port = curl_simulated_port(world, &host, transfer->port);
    const unsigned kind = component_at(world, probe_find_listener(world, &host, port))->kind;
    enum http_result result;
    connection->address = host.address;
    if (transfer->secure && (kind == KIND_SERVER || kind == KIND_BALANCER))
        connection->tls = TLS_1_3;
    if (host.machine == 0 || kind == KIND_MONITOR || port == 22 || port == TCP_EXPORTER_PORT) {
        result = curl_probe(run, transfer, &host, port);
    } else {
        result = http_client_connect(transfer->client, connection, &host, port,
                                     curl_deadline_ns(transfer, transfer->connect_timeout_ns));
        transfer->elapsed_ns = world->now_ns - transfer->start_ns;
    }

    if (curl_has_option(transfer, 'v'))
        SAY(run->text, "*   Trying {a}:{}...\n", N(host.address), N(transfer->port));
    if (result != HTTP_DONE) {
        curl_print_connect_error(run, transfer, result);
        return false;
    }
    if (curl_has_option(transfer, 'v'))
        SAY(run->text, "* Connected to {} ({a}) port {} (#{})\n", W(transfer->host),
            N(host.address), N(transfer->port), N(connection->number));
    transfer->new_connections = 1;
    transfer->connected_ns = transfer->elapsed_ns;
    return true;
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
        transfer->connection->response.flags |= HTTP_FLAG_CLOSE; /* curl drops the connection. */
        return;
    }

    if (!is_head)
        transfer->body_bytes = strlen(page->body);
    if (!is_head && !transfer->discards_body)
        curl_print_lines(run->text, "", page->body);
    if (!curl_has_option(transfer, 'v') || transfer->status == 101)
        return;
    if (!page->announces_close)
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
                               const char *method, const struct request_text *request)
{
    SAY(text, "> {} {} HTTP/1.1\n", W(method), W(request->path));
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

static const char *curl_method(const struct transfer *transfer)
{
    if (curl_has_option(transfer, 'X'))
        return transfer->options->values['X'];
    if (curl_has_option(transfer, 'I'))
        return "HEAD";
    return curl_has_option(transfer, 'd') ? "POST" : "GET";
}

static struct request_text curl_build_request(const struct transfer *transfer)
{
    struct request_text request = {0};
    text_add(&TEXT(request.path), transfer->path);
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
        curl_interrupt(run, transfer);
        return;
    }

    transfer->elapsed_ns = transfer->max_time_ns;
    SAY(&TEXT(message), "Operation timed out after {} milliseconds with 0 bytes received",
        N(transfer->max_time_ns / MS_NS));
    curl_print_error(run, transfer, 28, message);
}

static void curl_print_receive_error(const struct shell_run *run, const struct transfer *transfer)
{
    const struct http_client_connection *connection = transfer->connection;
    char message[96];
    if (connection->failure != TCP_FINE) {
        SAY(&TEXT(message), "Recv failure: {}", W(curl_strerror(connection->failure)));
        curl_print_error(run, transfer, 56, message);
    } else if (connection->response.type != 0) {
        curl_print_error(run, transfer, 18, "transfer closed with outstanding read data remaining");
    } else {
        curl_print_error(run, transfer, 52, "Empty reply from server");
    }
}

static void curl_send_request(const struct shell_run *run, struct transfer *transfer)
{
    struct http_client *client = transfer->client;
    const struct request_text request = curl_build_request(transfer);
    const char *method = curl_method(transfer);
    if (curl_has_option(transfer, 'v'))
        curl_print_request(run->text, transfer, method, &request);

    const enum http_result result =
        http_client_request(client, transfer->connection, method, &request,
                            curl_deadline_ns(transfer, transfer->max_time_ns));
    transfer->elapsed_ns = client->world->now_ns - transfer->start_ns;
    transfer->status = transfer->connection->response.http.status;

    struct http_page page = {0};
    if (result == HTTP_DONE) {
        http_page_render(&page, client, transfer->connection);
        curl_print_response(run, transfer, &page);
    }
    if (result == HTTP_FAILED)
        curl_print_receive_error(run, transfer);
    else if (result == HTTP_INTERRUPTED)
        curl_interrupt(run, transfer);
    else if (result == HTTP_TIMED_OUT || transfer->status == 101)
        curl_time_out(run, transfer);
    http_client_finish(client, transfer->connection,
                       str_equals(method, "HEAD") ? 0 : strlen(page.body));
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
    if (component_at(transfer->client->world, id)->paused) {
        curl_time_out(run, transfer);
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
                {"%{time_total}", "{.6}", transfer->elapsed_ns / US_NS},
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

/* Requests one URL. Returns false if the program at that address is not simulated. */
static bool curl_transfer(const struct shell_run *run, struct transfer *transfer)
{
    struct http_client_connection *connection =
        http_client_find(transfer->client, transfer->host, transfer->port);
    transfer->connection = connection;
    transfer->start_ns = transfer->client->world->now_ns;
    run->error->exit_status = 0;
    if (connection->socket != 0 && curl_has_option(transfer, 'v'))
        SAY(run->text, "* Re-using existing connection #{} with host {}\n", N(connection->number),
            W(transfer->host));

    if (connection->socket != 0 || curl_connect(run, transfer)) {
        if (connection->is_ready)
            curl_send_request(run, transfer);
        else if (component_at(transfer->client->world, connection->listener)->kind !=
                     KIND_MONITOR ||
                 !curl_request_prometheus(run, transfer, connection->listener))
            return false;
    }

    if (curl_has_option(transfer, 'w') && !transfer->is_interrupted)
        append_write_out(run->text, transfer, transfer->options->values['w']);
    return true;
}

static bool curl_transfer_all(const struct shell_run *run, const struct transfer *common)
{
    const struct shell_options *options = common->options;
    for (unsigned i = 0; i < options->operand_count; i++) {
        struct transfer transfer = *common;
        const char *output = curl_option_at(options, 'o', i); /* Each -o applies to one URL. */
        transfer.discards_body = output != NULL && !str_equals(output, "-");
        if (!parse_url(options->operands[i], &transfer) || !curl_transfer(run, &transfer))
            return false;
        run->error->elapsed_ns += transfer.elapsed_ns;
        if (transfer.is_interrupted)
            break;
    }
    return true;
}

bool shell_curl(const struct shell_run *run)
{
    struct shell_options options;
    struct http_client client;
    struct transfer common = {.options = &options,
                              .client = &client,
                              .max_time_ns = TIME_NEVER,
                              .connect_timeout_ns = CONNECT_TIMEOUT_NS};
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
    common.connect_timeout_ns = min_u64(common.connect_timeout_ns, common.max_time_ns);
    if (!http_client_open(&client, run))
        return false;

    const bool is_supported = curl_transfer_all(run, &common);
    http_client_close(&client);
    if (!is_supported)
        return false;

    if (run->text->used != 0 && run->text->at[run->text->used - 1] != '\n')
        text_add_char(run->text, '\n');
    return true;
}
