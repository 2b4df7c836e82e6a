package outage.lesson23;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static outage.support.Program.TIMEOUT;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import outage.lesson23.Alternatives.Option;
import outage.support.App;
import outage.support.Boot;
import outage.support.Comparison;
import outage.support.Kafka;
import outage.support.Lab;
import outage.support.MySql;

/** Kafka goes down once. Meanwhile one instance of the shop crashes and restarts, and another keeps running. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KafkaOutageTest {
    private static final String PRODUCER = "spring.kafka.producer.properties.";

    private final Lab lab = Lab.world("lesson23/outage.lab");
    private final Kafka kafka = Kafka.shared();
    private final MySql mysql = new MySql();
    private final Map<Option, Attempt> crashed = new EnumMap<>(Option.class);
    private final Map<Option, Attempt> survived = new EnumMap<>(Option.class);
    private final Order afterRestart = new Order();

    private ConfigurableApplicationContext shop;
    private List<Long> brokenOrders;
    private List<Long> fixedOrders;
    private Attempt waitInCaller;
    private Throwable defaultProducerError;

    @BeforeAll
    void runTheOutage() throws Exception {
        // The survivor has its own database, so that only one relay reads the outbox. Its IDs must not overlap.
        MySql other = new MySql();
        try (var crashing = start(mysql, false); var survivor = start(other, false);
             var defaults = App.of(Boot.KAFKA).with(kafka).set(PRODUCER + "max.block.ms", 9000).start()) {
            other.jdbc().execute("alter table orders auto_increment = 1000");
            Stream.of(crashing, survivor, defaults).forEach(KafkaOutageTest::fetchMetadata);
            kafka.kill();

            brokenOrders = place(20, crashing.getBean(BrokenShop.class)::place);
            fixedOrders = place(20, crashing.getBean(FixedShop.class)::place);
            for (Option option : Option.values()) crashed.put(option, attempt(crashing, option));
            for (Option option : List.of(Option.SEND, Option.WAIT_BEFORE_COMMIT)) {
                survived.put(option, attempt(survivor, option));
            }
            Order order = new Order();
            Throwable error = catchThrowable(() -> crashing.getBean(Alternatives.class).placeThenWait(order));
            waitInCaller = new Attempt(order.getId(), error);
            defaultProducerError = catchThrowable(() -> defaults.getBean(KafkaTemplate.class).send("orders", "lost"));
            crash(defaults);
            crash(crashing);

            // The new producer has no metadata, so its send() blocks until Kafka is back.
            shop = start(mysql, true);
            Thread request = new Thread(() -> shop.getBean(BrokenShop.class).place(afterRestart));
            request.start();
            await().atMost(TIMEOUT).until(() -> Arrays.toString(request.getStackTrace()).contains("waitOnMetadata"));
            kafka.start();
            request.join();
            Stream.of(shop, survivor).forEach(app -> app.getBean(KafkaTemplate.class).flush());
            await().atMost(TIMEOUT).until(() -> shop.getBean(Outbox.class).count() == 0);
        }
    }

    @AfterAll
    void stop() {
        kafka.start();
        if (shop != null) shop.close();
    }

    @Test
    void theCrashLosesTheBufferedEvents() {
        long missing = withoutEvent(brokenOrders);
        double expected = lab.metric("broken", "orders.rows_without_event");
        Comparison.record(23, "AFTER_COMMIT, 20 orders before the crash: without an event", missing, expected);
        assertThat(shop.getBean(Orders.class).findAllById(brokenOrders)).hasSize(20);
        assertThat(missing).isEqualTo(20).isEqualTo((long) expected);
    }

    @Test
    void eventsFromAfterTheCrashArrive() {
        assertThat(events("orders")).contains(afterRestart.getId());
    }

    @Test
    void withoutACrashTheBufferedEventsArrive() {
        assertThat(events(Option.SEND.name())).containsExactly(survived.get(Option.SEND).id);
    }

    /** Kafka 4's client discards its metadata when no broker is reachable (metadata.recovery.strategy=rebootstrap). */
    @Test
    void byDefaultARunningProducerBlocksOnBoot4() {
        if (Boot.isVersion4()) {
            assertThat(defaultProducerError).hasStackTraceContaining("orders not present in metadata after 9000 ms");
        } else {
            assertThat(defaultProducerError).isNull();
        }
    }

    @Test
    void theOutboxLosesNoEvent() {
        long missing = withoutEvent(fixedOrders);
        double expected = lab.metric("outbox", "orders.rows_without_event");
        Comparison.record(23, "Outbox, 20 orders before the crash: without an event", missing, expected);
        assertThat(missing).isZero().isEqualTo((long) expected);
    }

    @Test
    void anOrderIsRolledBackIfItsEventCannotBeSaved() {
        mysql.jdbc().execute("create trigger fail before insert on outbox_event for each row signal sqlstate '45000'");
        Order order = new Order();
        Throwable error = catchThrowable(() -> shop.getBean(FixedShop.class).place(order));
        mysql.jdbc().execute("drop trigger fail");
        assertThat(error).isNotNull();
        assertThat(committed(order.getId())).isFalse();
    }

    @Test
    void sendingBeforeTheCommitChangesNothing() {
        assertSucceededWithoutEvent(Option.SEND_BEFORE_COMMIT);
    }

    @Test
    void waitingInAnAfterCommitListenerOnlyLogsTheError() {
        assertSucceededWithoutEvent(Option.WAIT);
    }

    @Test
    void waitingInTheCallerFailsAnOrderThatIsAlreadyCommitted() {
        assertThat(waitInCaller.error).isInstanceOf(TimeoutException.class);
        assertThat(committed(waitInCaller.id)).isTrue();
        assertThat(events(Option.WAIT.name())).doesNotContain(waitInCaller.id);
    }

    @Test
    void waitingBeforeTheCommitFailsTheOrderButCanStillSendItsEvent() {
        Attempt attempt = crashed.get(Option.WAIT_BEFORE_COMMIT);
        assertThat(attempt.error).hasRootCauseInstanceOf(TimeoutException.class);
        assertThat(committed(attempt.id)).isFalse();

        Attempt rolledBack = survived.get(Option.WAIT_BEFORE_COMMIT);
        assertThat(rolledBack.error).isNotNull();
        assertThat(events(Option.WAIT_BEFORE_COMMIT.name())).containsExactly(rolledBack.id);
    }

    @Test
    void aRelayThatFailsBeforeItsDeletePublishesTwiceButTheMailerSkipsTheDuplicate() throws Exception {
        // The trigger stops the relay's delete, so that the test can kill its connection at that point.
        mysql.jdbc().execute("create trigger hold before delete on outbox_event for each row do get_lock('hold', 600),"
            + " release_lock('hold')");
        long id;
        try (Connection latch = mysql.connect()) {
            latch.createStatement().execute("do get_lock('hold', 600)");
            id = place(1, shop.getBean(FixedShop.class)::place).get(0);
            String waiting =
                "select id from information_schema.processlist where state = 'User lock' and db = database()";
            long relay = await().atMost(TIMEOUT).ignoreExceptions()
                .until(() -> mysql.jdbc().queryForObject(waiting, Long.class), connection -> true);
            mysql.jdbc().execute("kill " + relay);
        }
        long next = place(1, shop.getBean(FixedShop.class)::place).get(0);
        await().atMost(TIMEOUT).until(() -> emails(next) > 0);

        long duplicates = events("orders").stream().filter(event -> event == id).count() - 1;
        double expected = Lab.world("lesson23/relay-crash.lab").metric("orders.duplicate_events");
        Comparison.record(23, "Outbox, relay stopped before deleting one row: duplicate events", duplicates, expected);
        assertThat(duplicates).isOne().isEqualTo((long) expected);
        assertThat(emails(id)).isOne();
    }

    private void assertSucceededWithoutEvent(Option option) {
        Attempt attempt = crashed.get(option);
        assertThat(attempt.error).isNull();
        assertThat(committed(attempt.id)).isTrue();
        assertThat(events(option.name())).doesNotContain(attempt.id);
    }

    /** The shop's producer keeps its metadata during the outage, which is the default only before Kafka 4. */
    private ConfigurableApplicationContext start(MySql database, boolean mailer) {
        return App.of(Lesson23Application.class, Alternatives.class).with(database).with(kafka)
            .load("lesson23/application.properties").set("spring.kafka.listener.auto-startup", mailer)
            .set(PRODUCER + "metadata.recovery.strategy", "none")
            .set("spring.lifecycle.timeout-per-shutdown-phase", "0s").start();
    }

    /** A shop that has been running for a while already knows the partitions of its topics. */
    private static void fetchMetadata(ConfigurableApplicationContext app) {
        KafkaTemplate<?, ?> template = app.getBean(KafkaTemplate.class);
        template.partitionsFor("orders");
        for (Option option : Option.values()) template.partitionsFor(option.name());
    }

    /** Stops the application without letting its producer send anything, which is what kill -9 does. */
    private static void crash(ConfigurableApplicationContext app) {
        app.getBean(DefaultKafkaProducerFactory.class).setPhysicalCloseTimeout(0);
        app.close();
    }

    private static List<Long> place(int count, Consumer<Order> shop) {
        List<Order> orders = Stream.generate(Order::new).limit(count).toList();
        orders.forEach(shop);
        return orders.stream().map(Order::getId).toList();
    }

    private static Attempt attempt(ConfigurableApplicationContext app, Option option) {
        Order order = new Order();
        Throwable error = catchThrowable(() -> app.getBean(Alternatives.class).place(order, option));
        return new Attempt(order.getId(), error);
    }

    private boolean committed(long id) {
        return shop.getBean(Orders.class).existsById(id);
    }

    private int emails(long id) {
        return mysql.jdbc().queryForObject("select count(*) from email where order_id = ?", Integer.class, id);
    }

    private long withoutEvent(List<Long> orders) {
        List<Long> events = events("orders");
        return orders.stream().filter(id -> !events.contains(id)).count();
    }

    /** Returns the order IDs of all events in the topic. */
    private List<Long> events(String topic) {
        ConsumerFactory<?, ?> factory = shop.getBean(ConsumerFactory.class);
        List<Long> ids = new ArrayList<>();
        try (var consumer = factory.createConsumer()) {
            TopicPartition partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> ids.add(((Ordered) record.value()).orderId()));
            }
        }
        return ids;
    }

    /** The order's ID, and the error that its user saw, if any. */
    private record Attempt(long id, Throwable error) {
    }
}
