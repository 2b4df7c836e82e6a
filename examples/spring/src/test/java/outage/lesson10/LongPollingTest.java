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
        var polls = Stream.generate(() -> poll(7, 0)).limit(20).toList();
        await().atMost(Duration.ofSeconds(25)).until(() -> TIMEOUTS.size() == 20);
        assertThat(polls).noneMatch(CompletableFuture::isDone);

        report(7, 37.5);
        assertThat(polls).allSatisfy(poll -> assertThat(poll.join().body()).contains("37.5"));
    }

    @Test
    void positionThatChangesBetweenTwoPollsIsDelivered() {
        report(8, 37.1);
        assertThat(poll(8, 0).join().body()).contains("\"version\":1", "37.1");
        report(8, 37.2);
        assertThat(poll(8, 1).join().body()).contains("\"version\":2", "37.2");

        var upToDate = poll(8, 2);
        await().atMost(Duration.ofSeconds(25)).until(() -> app.getBean(Positions.class).countListeners(8) == 1);
        report(8, 37.3);
        assertThat(upToDate.join().body()).contains("\"version\":3", "37.3");
    }

    @Test
    void versionFromBeforeARestartGetsTheLatestPosition() {
        report(9, 37.4);
        assertThat(poll(9, 500).join().body()).contains("\"version\":1", "37.4");
    }

    @Test
    void pollWithoutAnUpdateEndsWith204AndLeavesNoListener() {
        assertThat(poll(0, 0).join().statusCode()).isEqualTo(204);
        assertThat(TIMEOUTS).containsOnly(30_000L);
        await().atMost(Duration.ofSeconds(25)).until(() -> app.getBean(Positions.class).countListeners(0) == 0);
    }

    private static void report(long taxi, double latitude) {
        RestClient.create().put().uri(url("/taxis/" + taxi)).body(new Position(latitude, 127))
            .retrieve().toBodilessEntity();
    }

    private CompletableFuture<HttpResponse<String>> poll(long taxi, long seen) {
        HttpRequest request = HttpRequest.newBuilder(url("/taxis/" + taxi + "/next?seen=" + seen)).build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    private static URI url(String path) {
        return URI.create("http://127.0.0.1:" + App.port(app) + path);
    }
}
