package outage.support;

import static outage.support.Program.unchecked;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A new, empty database on the one MySQL server that all tests share. */
public final class MySql implements Server {
    private static final int PORT = Program.freePort();
    private static final AtomicInteger DATABASES = new AtomicInteger();

    static {
        startServer();
    }

    private final String name = "shop" + DATABASES.incrementAndGet();

    public MySql() {
        jdbc(url(PORT, "")).execute("create database " + name);
    }

    public int port() {
        return PORT;
    }

    /** Returns the URL of this database through another port, such as a relay's. */
    public String url(int port) {
        return url(port, name);
    }

    /** Opens a connection outside the application's pool. */
    public Connection connect() {
        return unchecked(() -> DriverManager.getConnection(url(PORT)));
    }

    /** Returns a template that runs each statement outside the application's pool. */
    public JdbcTemplate jdbc() {
        return jdbc(url(PORT));
    }

    @Override
    public Map<String, String> properties() {
        return Map.of("spring.datasource.url", url(PORT));
    }

    @Override
    public void close() {
        // The database is deleted with the server's folder after the last test.
    }

    private static String url(int port, String database) {
        return "jdbc:mysql://" + HOST + ":" + port + "/" + database + "?user=root&sslMode=DISABLED";
    }

    private static JdbcTemplate jdbc(String url) {
        return new JdbcTemplate(new DriverManagerDataSource(url));
    }

    private static void startServer() {
        Path folder = Program.newFolder("mysql");
        Path data = folder.resolve("data");
        new Program(folder, Map.of(), List.of(Program.installed("mysql-initialize"), data.toString())).run();
        Program server = new Program(folder, Map.of(), List.of(Program.installed("mysqld"), "--no-defaults",
            "--user=" + System.getProperty("user.name"), "--datadir=" + data, "--socket=mysql.sock",
            "--bind-address=" + HOST, "--port=" + PORT, "--loose-mysqlx=OFF", "--max-connections=1000"));
        server.start().awaitPort(PORT);
    }
}
