package outage.support;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts one example as if it were the only one in the project. Spring Boot configures a client only for the servers
 * whose properties are given, so no example ever connects to a default port.
 */
public final class App {
    private static final Map<String, Class<?>> CLIENTS = Map.of(
        "spring.datasource.", Boot.DATA_SOURCE,
        "spring.r2dbc.", Boot.R2DBC,
        "spring.data.redis.", Boot.REDIS,
        "spring.rabbitmq.", Boot.RABBIT,
        "spring.kafka.", Boot.KAFKA,
        "spring.session.", Boot.SESSION);

    private final SpringApplicationBuilder builder;
    private final Map<String, String> properties = new LinkedHashMap<>();
    private final List<String> files = new ArrayList<>();

    private App(Class<?>... sources) {
        builder = new SpringApplicationBuilder(sources).web(WebApplicationType.NONE).registerShutdownHook(false);
    }

    /** Takes an application class and any further configuration classes or beans. */
    public static App of(Class<?>... sources) {
        return new App(sources);
    }

    /** Returns the port of an application that was started with {@link #web()}. */
    public static int port(ApplicationContext context) {
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    public App with(Server server) {
        properties.putAll(server.properties());
        return this;
    }

    /** Loads a properties or YAML file from the class path. Servers and {@link #set} override its values. */
    public App load(String resource) {
        files.add("classpath:" + resource);
        return this;
    }

    public App set(String name, Object value) {
        properties.put(name, value.toString());
        return this;
    }

    /** Takes a line of application.properties. */
    public App set(String line) {
        String[] nameAndValue = line.split("=", 2);
        if (nameAndValue.length < 2) throw new IllegalArgumentException("Expected NAME=VALUE: " + line);
        return set(nameAndValue[0], nameAndValue[1]);
    }

    /** Serves HTTP with Tomcat on a free port of the loopback address. */
    public App web() {
        return web(WebApplicationType.SERVLET);
    }

    public App web(WebApplicationType type) {
        builder.web(type);
        // No test measures a shutdown, and a graceful one would wait for the requests that a test leaves hanging.
        return set("server.address", Server.HOST).set("server.port", 0).set("server.shutdown", "immediate");
    }

    public ConfigurableApplicationContext start() {
        List<String> arguments = new ArrayList<>();
        properties.forEach((name, value) -> arguments.add("--" + name + "=" + value));
        if (!files.isEmpty()) arguments.add("--spring.config.additional-location=" + String.join(",", files));
        List<String> unused = CLIENTS.keySet().stream()
            .filter(prefix -> properties.keySet().stream().noneMatch(name -> name.startsWith(prefix)))
            .map(prefix -> CLIENTS.get(prefix).getName()).toList();
        arguments.add("--spring.autoconfigure.exclude=" + String.join(",", unused));
        return builder.run(arguments.toArray(String[]::new));
    }
}
