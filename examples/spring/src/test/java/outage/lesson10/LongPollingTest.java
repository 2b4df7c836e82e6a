package outage.lesson10;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestClient;
import outage.support.App;

class LongPollingTest {
    private static final List<Long> TIMEOUTS = new CopyOnWriteArrayList<>();
    private static ConfigurableApplicationContext app;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Notes each request that has released its thread, and shortens the wait for taxi 0, which never reports. */
    static class Waiting {
        @Bean
        Filter waitingRequests() {
            return (request, response, chain) -> {
                chain.doFilter(request, response);
                if (!request.isAsyncStarted()) return;
                TIMEOUTS.add(request.getAsyncContext().getTimeout());
                if (((HttpServletRequest) request).getRequestURI().equals("/taxis/0/next")) {
                    request.getAsyncContext().setTimeout(100);
                }
            };
        }
    }

    @BeforeAll
    static void start() {
        app = App.of(TaxiApplication.class, Waiting.class).set("server.tomcat.threads.max", 2).web().start();
    }

    @AfterAll
    static void stop() {
        app.close();
    }

    @Test
    void twoThreadsHoldTwentyPollsUntilTheTaxiReports() {
        TIMEOUTS.clear();
        var polls = Stream.generate(() -> poll(7)).limit(20).toList();
        await().atMost(Duration.ofSeconds(25)).until(() -> TIMEOUTS.size() == 20);
        assertThat(polls).noneMatch(CompletableFuture::isDone);

        RestClient.create().put().uri(url("/taxis/7")).body(new Position(37.5, 127)).retrieve().toBodilessEntity();
        assertThat(polls).allSatisfy(poll -> assertThat(poll.join().body()).contains("37.5"));
    }

    @Test
    void pollWithoutAnUpdateEndsWith503() {
        assertThat(poll(0).join().statusCode()).isEqualTo(503);
        assertThat(TIMEOUTS).containsOnly(30_000L);
    }

    private CompletableFuture<HttpResponse<String>> poll(long taxi) {
        HttpRequest request = HttpRequest.newBuilder(url("/taxis/" + taxi + "/next")).build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    private static URI url(String path) {
        return URI.create("http://127.0.0.1:" + App.port(app) + path);
    }
}
