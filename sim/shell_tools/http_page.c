/* Renders the headers and body of the response to curl, as nginx, HAProxy or an app does. */
#include "sim/shell_tools/http_client.h"

#include "sim/balancer/balancer.h"
#include "sim/engine/minmax.h"
#include "sim/server/http/handshake.h"
#include "sim/server/server.h"

#define PAGE_PATH_BYTES                                                                            \
    80u /* The body has room for this much of a path, even if it is escaped.                       \
         */

struct status_text {
    uint32_t status;
    const char *reason, *haproxy_sentence;
};

static const struct status_text *page_find_status(uint32_t status)
{
    static const struct status_text rows[] = {
        {101, "Switching Protocols", ""},
        {200, "OK", ""},
        {400, "Bad Request", ""},
        {401, "Unauthorized", ""},
        {403, "Forbidden", ""},
        {404, "Not Found", ""},
        {426, "Upgrade Required", ""},
        {429, "Too Many Requests", ""},
        {500, "Internal Server Error", ""},
        {502, "Bad Gateway", "The server returned an invalid or incomplete response."},
        {503, "Service Unavailable", "No server is available to handle this request."},
        {504, "Gateway Time-out", "The server didn't respond in time."},
        {0, "", ""}};
    const struct status_text *row = rows;
    while (row->status != 0 && row->status != status)
        row++;
    return row;
}

static void page_append_path_field(struct text *body, const char *path)
{
    text_add(body, ",\"path\":\"");
    const size_t path_bytes = min_u64(strcspn(path, "?"), PAGE_PATH_BYTES);
    for (size_t i = 0; i < path_bytes; i++) {
        if (path[i] == '"' || path[i] == '\\')
            text_add_char(body, '\\');
        text_add_char(body, path[i]);
    }
    text_add_char(body, '"');
}

/* Spring Boot's error page does not say which dependency has failed, so only the log does. An
 * outcome of the route's own logic is shown as the message. WebFlux puts the path first, and
 * its requestId is left out. */
static void page_append_spring_error(struct text *body, const struct http_client *client,
                                     const struct status_text *status, name_id outcome)
{
    const struct world *world = client->world;
    const char *path = client->request.forwarded.path;
    const bool is_webflux =
        parameter_get(world, client->request.responder, SERVER_STACK) == STACK_WEBFLUX;
    const uint64_t time_ns = world->now_ns;
    shell_append_date(body, "{\"timestamp\":\"%Y-%m-%dT%H:%M:%S", time_ns);
    text_printf(body, ".%03u+00:00\"", (unsigned)(time_ns / MS_NS % 1000));
    if (is_webflux)
        page_append_path_field(body, path);

    text_printf(body, ",\"status\":%u,\"error\":\"%s\"", status->status, status->reason);
    if (outcome > NAME_TIMEOUT && outcome != NAME_REFUSED)
        text_printf(body, ",\"message\":\"%s\"", name_text(world, outcome));
    if (!is_webflux)
        page_append_path_field(body, path);
    text_add_char(body, '}');
}

/* Returns the content type, or NULL if there is none. An app's responses have no simulated
 * content, so their body shows the status. */
static const char *page_append_body(struct text *body, const struct http_client *client,
                                    const struct message *response)
{
    const struct world *world = client->world;
    const struct shell_request *request = &client->request;
    const struct request_text *served = &request->forwarded;
    const uint32_t status = response->http.status;
    const struct status_text *row = page_find_status(status);
    if (status == 101)
        return NULL;
    if (balancer_is_nginx(world, request->responder)) {
        text_printf(body,
                    "<html>\r\n<head><title>%u %s</title></head>\r\n<body>\r\n"
                    "<center><h1>%u %s</h1></center>\r\n"
                    "<hr><center>nginx/1.22.1</center>\r\n</body>\r\n</html>\r\n",
                    status, row->reason, status, row->reason);
        return "text/html";
    }
    if (component_at(world, request->responder)->kind == KIND_BALANCER) {
        text_printf(body, "<html><body><h1>%u %s</h1>\n%s\n</body></html>\n", status, row->reason,
                    row->haproxy_sentence);
        return "text/html";
    }

    if (request->is_handshake || served->head.has_invalid_host) {
        const struct handshake_verdict verdict =
            handshake_judge(world, request->responder, request_head_flags(&served->head));
        if (verdict.status == status) {
            text_add(body, verdict.body);
            return NULL;
        }
    }
    if (strstr(served->path, "/actuator/health") != NULL && (status == 200 || status == 503)) {
        text_printf(body, "{\"status\":\"%s\"}\n", status == 200 ? "UP" : "DOWN");
        return "application/vnd.spring-boot.actuator.v3+json";
    }

    /* Spring Boot's error page needs the session too, so Tomcat's own appears. Its style sheet is
     * left out. */
    if (request->session_failed &&
        server_stack_is_tomcat(parameter_get(world, request->responder, SERVER_STACK))) {
        text_printf(
            body,
            "<!doctype html><html lang=\"en\"><head><title>HTTP Status %u – %s</title></head>"
            "<body><h1>HTTP Status %u – %s</h1></body></html>",
            status, row->reason, status, row->reason);
        return "text/html;charset=utf-8";
    }

    const name_id outcome = status == 200 ? client->outcome : (name_id)http_failure(response);
    if (status >= 400 &&
        server_stack_is_spring(parameter_get(world, request->responder, SERVER_STACK))) {
        page_append_spring_error(body, client, row, outcome);
        return "application/json";
    }

    text_printf(body, "%u %s\n", status, row->reason);
    if (outcome > NAME_OK)
        text_printf(body, "%s\n", name_text(world, outcome));
    return "text/plain";
}

/* Tomcat reveals its idle timeout only to a client that sends `Connection: keep-alive`. */
static void page_append_keep_alive(struct text *headers, const struct world *world, uint32_t id,
                                   const char *connection)
{
    const uint64_t timeout_ns = parameter_get(world, id, SERVER_KEEPALIVE_TIMEOUT);
    if (server_stack_is_tomcat(parameter_get(world, id, SERVER_STACK)) &&
        text_same_key(connection, "keep-alive") && timeout_ns != TIME_NEVER)
        SAY(headers, "Keep-Alive: timeout={}\nConnection: keep-alive\n", N(timeout_ns / SECOND_NS));
}

void http_page_render(struct http_page *page, const struct http_client *client,
                      const struct http_client_connection *connection)
{
    const struct world *world = client->world;
    const struct shell_request *request = &client->request;
    const uint32_t id = connection->listener, status = connection->response.http.status;
    const bool is_nginx = balancer_is_nginx(world, id),
               is_app = component_at(world, id)->kind == KIND_SERVER,
               keeps_connection = (connection->response.flags & HTTP_FLAG_CLOSE) == 0;
    struct text headers = TEXT_CLEARED(page->headers), body = TEXT_CLEARED(page->body);
    const char *type = page_append_body(&body, client, &connection->response);

    /* HAProxy's own error pages have no Connection header. */
    page->announces_close = !keeps_connection && (is_app || is_nginx || request->responder != id);

    text_printf(&headers, "HTTP/1.1 %u %s\n", status, page_find_status(status)->reason);
    if (is_nginx)
        shell_append_date(&headers, "Server: nginx/1.22.1\nDate: %a, %d %b %Y %H:%M:%S GMT\n",
                          world->now_ns);
    if (status == 101) {
        text_add(&headers, "Connection: upgrade\nUpgrade: websocket\n\n");
        return;
    }

    if (is_nginx) {
        if (type != NULL)
            text_printf(&headers, "Content-Type: %s\n", type);
        SAY(&headers, "Content-Length: {}\nConnection: {}\n\n", N(body.used),
            W(keeps_connection ? "keep-alive" : "close"));
        return;
    }

    SAY(&headers, "content-length: {}\n", N(body.used));
    if (component_at(world, request->responder)->kind == KIND_BALANCER)
        text_add(&headers, "cache-control: no-cache\n");
    if (type != NULL)
        text_printf(&headers, "content-type: %s\n", type);
    if (is_app && keeps_connection)
        page_append_keep_alive(&headers, world, id, request->typed.head.connection);
    else if (is_app)
        text_add(&headers, "Connection: close\n");
    text_add_char(&headers, '\n');
}
