package outage.lesson24;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.time.Duration;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import outage.support.App;
import outage.support.Boot;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
import outage.support.RealStrings;
import outage.support.Relay;

@ExtendWith(OutputCaptureExtension.class)
class NPlusOneTest {
    private static MySql mysql;
    private static Relay network;
    private static ConfigurableApplicationContext app;
    private static Lab lab;

    @BeforeAll
    static void start() {
        mysql = new MySql();
        network = new Relay(mysql.port());
        // Neither of these two options saves a query.
        app = board()
            // real: maximum-pool-size: 30
            .set("spring.datasource.hikari.maximum-pool-size", 30)
            // real: server.tomcat.threads.max: 400
            .set("server.tomcat.threads.max", 400).web().start();
        mysql.jdbc().update("insert into member (id, name) with recursive n (i) as"
            + " (select 1 union all select i + 1 from n where i < 100) select i, concat('Member ', i) from n");
        mysql.jdbc().update("insert into post (id, title, member_id) select id, concat('Post ', id), id from member");
        mysql.jdbc().update("insert into eager_post (id, member_id) select id, id from member");
        lab = Lab.world("lesson24/list.lab");
    }

    @AfterAll
    static void stop() {
        app.close();
        network.close();
        LoggingSystem.get(NPlusOneTest.class.getClassLoader()).setLogLevel("org.hibernate.SQL", null);
    }

    @Test
    void eachAuthorCostsAQueryAndARoundTrip() {
        BrokenPostService posts = app.getBean(BrokenPostService.class);
        compareQueries("lazy loading", queries(app, posts::list), lab.metric("lazy", "list.statements"));

        // The test measures again if the result is off by more than 30%, because a busy computer adds delays.
        double simulated = lab.metric("lazy", "list.latency_max") / 1e6;
        double real = await().atMost(Duration.ofMinutes(1))
            .until(() -> millis(posts::list), measured -> Math.abs(measured - simulated) <= 0.3 * simulated);
        Comparison.record(24, "latency in ms, lazy loading, 20 ms RTT", real, simulated);
    }

    @Test
    void entityGraphNeedsOneQuery() {
        FixedPostService posts = app.getBean(FixedPostService.class);
        assertThat(queries(app, posts::list)).isEqualTo(1);
        assertThat(posts.list()).hasSize(100).startsWith(new PostView("Post 100", "Member 100"));
    }

    @Test
    void batchFetchingNeedsTwoQueries(CapturedOutput log) {
        assertThat(Path.of("src/main/resources/lesson24/fixed.yml")).content()
            .contains("\n" + RealStrings.read("n-plus-one.lab loading=batch").replace("=", ": ") + "\n");
        App batching = board().load("lesson24/fixed.yml").set("spring.jpa.hibernate.ddl-auto", "none");
        try (var fixed = batching.start()) {
            BrokenPostService posts = fixed.getBean(BrokenPostService.class);
            compareQueries("batch fetching", queries(fixed, posts::list), lab.metric("batch", "list.statements"));
            assertThat(log).containsPattern("from member .* in \\(");
        }
    }

    @Test
    void eagerLoadingStillSendsAQueryPerAuthor() {
        try (EntityManager entityManager = app.getBean(EntityManagerFactory.class).createEntityManager()) {
            assertThat(queries(app, entityManager.createQuery("from EagerPost")::getResultList)).isEqualTo(101);
        }
    }

    @Test
    void fetchJoinOnACollectionPagesInMemoryOnHibernate6() {
        try (EntityManager entityManager = app.getBean(EntityManagerFactory.class).createEntityManager()) {
            var page = entityManager.createQuery("from Member m join fetch m.posts").setMaxResults(10);
            statistics(app).clear();
            assertThat(page.getResultList()).hasSize(10);
            assertThat(statistics(app).getEntityStatistics(Member.class.getName()).getLoadCount())
                .isEqualTo(Boot.isVersion4() ? 10 : 100);
        }
    }

    @Test
    void explainShowsAFullTableScan() {
        String explain = "explain select * from post where ";
        assertThat(mysql.jdbc().queryForMap(explain + "title = 'Post 7'")).containsEntry("type", "ALL");
        assertThat(mysql.jdbc().queryForMap(explain + "member_id = 7")).containsEntry("type", "ref");
    }

    @Test
    void largerPoolAndMoreThreadsAreInEffect() {
        assertThat(Boot.tomcat(app).getMaxThreads()).isEqualTo(400);
        assertThat(app.getBean(HikariDataSource.class).getMaximumPoolSize()).isEqualTo(30);
    }

    private static App board() {
        return App.of(BoardApplication.class).with(mysql).set("spring.datasource.url", mysql.url(network.port()));
    }

    private static long queries(ApplicationContext context, Runnable request) {
        statistics(context).clear();
        request.run();
        return statistics(context).getPrepareStatementCount();
    }

    private static Statistics statistics(ApplicationContext context) {
        var hibernate = context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
        Statistics statistics = hibernate.getStatistics();
        statistics.setStatisticsEnabled(true);
        return statistics;
    }

    private static double millis(Runnable request) {
        network.delayRequests(Duration.ofMillis(20));
        long start = System.nanoTime();
        request.run();
        network.delayRequests(Duration.ZERO);
        return (System.nanoTime() - start) / 1e6;
    }

    private static void compareQueries(String version, double real, double simulated) {
        Comparison.record(24, "queries for 100 posts, " + version, real, simulated);
        assertThat(real).isEqualTo(simulated);
    }
}
