package outage.routes;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.SessionFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import outage.support.App;
import outage.support.MySql;

/** A web application with JPA on its own MySQL database, whose methods and requests run the code of a test. */
public final class Shop implements AutoCloseable {
    private static Shop shared;

    public final MySql mysql = new MySql();
    public final ConfigurableApplicationContext context;
    public final Methods methods;
    public final Model.Coupons coupons;
    public final Model.Notes notes;
    /** Runs statements on the application's pool, and joins its transactions. */
    public final JdbcTemplate jdbc;

    @EnableAutoConfiguration
    @EnableJpaRepositories(considerNestedRepositories = true)
    @Import({Methods.class, Requests.class})
    public static class Application {
    }

    @RestController
    static class Requests {
        final Map<Integer, Runnable> bodies = new ConcurrentHashMap<>();
        private int count;

        synchronized int add(Runnable body) {
            bodies.put(++count, body);
            return count;
        }

        @GetMapping("/{number}")
        void run(@PathVariable int number) {
            bodies.remove(number).run();
        }
    }

    /** Starts an application whose sources include {@link Application}. */
    public Shop(App app) {
        context = app.with(mysql).web().set("spring.datasource.hikari.connection-timeout", 3000)
            .set("spring.jpa.properties.hibernate.generate_statistics", true).start();
        methods = context.getBean(Methods.class);
        coupons = context.getBean(Model.Coupons.class);
        notes = context.getBean(Model.Notes.class);
        jdbc = context.getBean(JdbcTemplate.class);
        reset();
    }

    /** Returns an application with Spring Boot's default settings and fresh data. It runs until the JVM exits. */
    public static synchronized Shop shared() {
        if (shared == null) shared = new Shop(App.of(Application.class));
        shared.reset();
        return shared;
    }

    /** Waits until all ten connections are idle, and leaves one coupon and one seat with a stock of 100. */
    public void reset() {
        await().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1)).until(() -> pool().getIdleConnections() == 10);
        for (String table : List.of("coupon", "seat", "note", "post", "author", "editor")) {
            jdbc.update("delete from " + table);
        }
        jdbc.update("insert into coupon (id, stock) values (1, 100)");
        jdbc.update("insert into seat (id, stock, version) values (1, 100, 0)");
    }

    /** Runs the body in a controller, and returns the HTTP status. */
    public int request(Runnable body) {
        return RestClient.create("http://" + MySql.HOST + ":" + App.port(context)).get()
            .uri("/" + context.getBean(Requests.class).add(body))
            .exchange((request, response) -> response.getStatusCode().value());
    }

    public HikariPoolMXBean pool() {
        return context.getBean(HikariDataSource.class).getHikariPoolMXBean();
    }

    public int connectionsInUse() {
        return pool().getActiveConnections();
    }

    /** Returns the number of statements that Hibernate sends while the body runs. */
    public double statements(Runnable body) {
        var statistics = context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class).getStatistics();
        statistics.clear();
        body.run();
        return statistics.getPrepareStatementCount();
    }

    /** Counts the committed notes, outside the application's pool. */
    public double committedNotes() {
        return mysql.jdbc().queryForObject("select count(*) from note", Integer.class);
    }

    public double committedStock(String table) {
        return mysql.jdbc().queryForObject("select stock from " + table + " where id = 1", Integer.class);
    }

    public void saveNote() {
        notes.save(new Model.Note());
    }

    @Override
    public void close() {
        context.close();
    }
}
