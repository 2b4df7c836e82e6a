package outage.lesson24;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import org.apache.coyote.AbstractProtocol;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.context.WebServerApplicationContext;
import org.springframework.boot.web.embedded.tomcat.TomcatWebServer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import outage.support.App;
import outage.support.Comparison;
import outage.support.Lab;
import outage.support.MySql;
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
        app = board().start();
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
        compare("queries for 100 posts, lazy loading", queries(app, posts::list), lab.metric("lazy", "list.statements"), 1);
        compare("ms at 20 ms per round trip, lazy loading", millis(posts::list), labMillis("lazy"), 50);
    }

    @Test
    void entityGraphNeedsOneQuery() {
        FixedPostService posts = app.getBean(FixedPostService.class);
        assertThat(queries(app, posts::list)).isEqualTo(1);
        assertThat(posts.list()).hasSize(100).startsWith(new PostView("Post 100", "Member 100"));
    }

    @Test
    void batchFetchingNeedsTwoQueries(CapturedOutput log) {
        try (var fixed = board().load("lesson24/fixed.properties").set("spring.jpa.hibernate.ddl-auto", "none").start()) {
            BrokenPostService posts = fixed.getBean(BrokenPostService.class);
            compare("queries for 100 posts, batch fetching", queries(fixed, posts::list),
                lab.metric("batch", "list.statements"), 1);
            assertThat(log).containsPattern("from member .* in \\(");
            System.out.println("PROBE batch " + millis(posts::list) + " lab " + labMillis("batch"));
        }
    }

    @Test
    void eagerLoadingStillSendsAQueryPerAuthor() {
        try (EntityManager entityManager = app.getBean(EntityManagerFactory.class).createEntityManager()) {
            assertThat(queries(app, entityManager.createQuery("from EagerPost")::getResultList)).isEqualTo(101);
        }
    }

    @Test
    void fetchJoinOnACollectionPagesInMemory() {
        try (EntityManager entityManager = app.getBean(EntityManagerFactory.class).createEntityManager()) {
            var page = entityManager.createQuery("from Member m join fetch m.posts").setMaxResults(10);
            statistics(app).clear();
            assertThat(page.getResultList()).hasSize(10);
            assertThat(statistics(app).getEntityStatistics(Member.class.getName()).getLoadCount()).isEqualTo(100);
        }
    }

    @Test
    void explainShowsAFullTableScan() {
        assertThat(mysql.jdbc().queryForMap("explain select * from post where title = 'Post 7'")).containsEntry("type", "ALL");
        assertThat(mysql.jdbc().queryForMap("explain select * from post where member_id = 7")).containsEntry("type", "ref");
    }

    @Test
    void morePoolAndThreadsSaveNoQuery() {
        App larger = board().set("spring.jpa.hibernate.ddl-auto", "none").web();
        // real: maximum-pool-size: 30
        larger.set("spring.datasource.hikari.maximum-pool-size", 30);
        // real: server.tomcat.threads.max: 400
        larger.set("server.tomcat.threads.max", 400);
        try (var started = larger.start()) {
            var server = (TomcatWebServer) ((WebServerApplicationContext) started).getWebServer();
            var tomcat = (AbstractProtocol<?>) server.getTomcat().getConnector().getProtocolHandler();
            assertThat(tomcat.getMaxThreads()).isEqualTo(400);
            assertThat(started.getBean(HikariDataSource.class).getMaximumPoolSize()).isEqualTo(30);
            assertThat(queries(started, started.getBean(BrokenPostService.class)::list)).isEqualTo(101);
        }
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
        Statistics statistics = context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class).getStatistics();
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

    private static double labMillis(String variant) {
        return lab.metric(variant, "list.latency_max") / 1e6;
    }

    private static void compare(String figure, double real, double simulated, int tolerancePercent) {
        Comparison.record(24, figure, real, simulated);
        assertThat(real).as(figure).isCloseTo(simulated, withinPercentage(tolerancePercent));
    }
}
