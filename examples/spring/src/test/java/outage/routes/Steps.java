package outage.routes;

import outage.support.Lab;

/**
 * Builds a world with the tables of {@link Shop}, in which routes run the steps of a row
 * of docs/reference/routes.md.
 */
final class Steps {
    private final StringBuilder world = new StringBuilder("""
        machine phones
        machine app-1
        machine db-1
        add mysql db on db-1
        add store redis on db-1
        add table coupons on db rows=1 value=100
        add table notes on db
        add server shop on app-1 stack=tomcat
        """);

    /** Adds a command to the world. */
    Steps with(String command) {
        world.append(command).append('\n');
        return this;
    }

    /** Defines a route, and sends it this many requests at once. */
    Steps send(int second, int requests, String route, String steps) {
        return with("route %s \"%s\"".formatted(route, steps))
            .with("add client %s-users on phones to=shop route=%1$s rate=0/s timeout=1min".formatted(route))
            .with("at %ds rush %s-users %d within 1ms".formatted(second, route, requests));
    }

    /** Runs the world from its start. */
    Lab run(String duration) {
        return Lab.script(world + "run " + duration + "\n");
    }

    /** Sends requests to the route {@code r} at 2 s, and runs until they have ended. */
    static Lab lab(int requests, String steps) {
        return new Steps().send(2, requests, "r", steps).run("20s");
    }
}
