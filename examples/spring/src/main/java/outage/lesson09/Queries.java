package outage.lesson09;

final class Queries {
    /** Takes 250 ms, five times as long as in the lesson, so that a few users are enough to reach the limits. */
    static final String SAVE = "insert into message (body) select ? from (select sleep(0.25)) as slow";

    private Queries() {
    }
}
