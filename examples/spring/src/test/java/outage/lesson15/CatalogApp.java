package outage.lesson15;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.stream.LongStream;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import outage.support.App;
import outage.support.MySql;
import outage.support.Redis;

/** What the tests of lesson 15 share. */
final class CatalogApp {
    static final int PRODUCTS = 100;

    private CatalogApp() {
    }

    static MySql newDatabase() {
        MySql mysql = new MySql();
        JdbcTemplate jdbc = mysql.jdbc();
        new ResourceDatabasePopulator(new ClassPathResource("lesson15/schema.sql")).execute(jdbc.getDataSource());
        jdbc.batchUpdate("insert into product values (?, ?)",
            LongStream.rangeClosed(1, PRODUCTS).mapToObj(id -> new Object[] {id, "Product " + id}).toList());
        return mysql;
    }

    static App of(MySql mysql, Redis redis) {
        return App.of(Lesson15Application.class).with(mysql).with(redis);
    }

    /** Runs the requests and counts their queries. Each query borrows a connection from the pool once. */
    static long queries(ApplicationContext app, Runnable requests) {
        var borrowed = app.getBean(MeterRegistry.class).get("hikaricp.connections.usage").timer();
        long before = borrowed.count();
        requests.run();
        return borrowed.count() - before;
    }
}
