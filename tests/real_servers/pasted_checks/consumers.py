"""Pastes the blocks for RabbitMQ into Spring applications, and makes a worker or the broker fail while they hold messages."""
import json
import time

from answers import Lab, Step, pasted, read_blocks
from checks.rabbitmq import run_broker, start_rabbitmq
from pasted_java import SpringApp, code_of, compile_java
from spring_programs import TARGET, TOMCAT_JARS
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match

JARS = r"spring-(rabbit\w*|amqp|messaging|tx|retry)|amqp-client|spring-boot-(amqp|rabbitmq|transaction)|netty-[\w-]+"
BROKERS = "mq-1:5672,mq-2:5672,mq-3:5672"
WORKER = """
import org.springframework.amqp.rabbit.annotation.*;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.context.annotation.*;

@Configuration
class Worker {
    @RabbitListener(queuesToDeclare = @Queue("${queue}"))
    void sendMail(String order) throws InterruptedException {
        Thread.sleep(Long.MAX_VALUE);
    }

    @Bean
    org.springframework.boot.ApplicationRunner backlog(RabbitTemplate rabbit) {
        return arguments -> {
            for (int i = 0; i < 150; i++) rabbit.convertAndSend(System.getProperty("queue"), "order");
        };
    }
}
"""
SHOP = """
import java.net.URI;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.web.bind.annotation.*;

@RestController
record Shop(OrderPublisher publisher) {
    static final RabbitTemplate PLAIN = new RabbitTemplate(new CachingConnectionFactory(URI.create(System.getProperty("spring.rabbitmq.addresses"))));

    @GetMapping("/confirmed")
    void confirmed() {
        publisher.publish("order");
    }

    @GetMapping("/unconfirmed")
    void unconfirmed() {
        PLAIN.convertAndSend(OrderPublisher.QUEUE, "order");
    }
}
"""
# Both queues are quorum queues, but `bare` is declared without the block.
FAILING_WORKER = """
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.*;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.*;

@RestController
class FailingWorker {
    final Map<String, Integer> counts = new ConcurrentHashMap<>();
    volatile boolean failing = true;

    @Bean
    Queue bareQueue() {
        return QueueBuilder.durable("bare").quorum().build();
    }

    @RabbitListener(queues = "orders")
    @RabbitListener(queues = "bare")
    void sendMail(Message message) throws InterruptedException {
        String queue = message.getMessageProperties().getConsumerQueue();
        Thread.sleep(20);
        boolean fails = failing;
        counts.merge(queue + (fails ? ".failed" : ".done"), 1, Integer::sum);
        if (fails) throw new IllegalStateException("The mail server is down.");
    }

    @GetMapping("/repair")
    void repair() {
        failing = false;
    }

    @GetMapping("/count/{name}")
    String count(@PathVariable String name) {
        return counts.getOrDefault(name, 0).toString();
    }
}

@RestController
record Shop(OrderPublisher publisher, RabbitTemplate rabbit) {
    @GetMapping("/order")
    void order() {
        publisher.publish("order");
        rabbit.invoke(channel -> {
            channel.convertAndSend("bare", "order");
            channel.waitForConfirmsOrDie(60_000);
            return null;
        });
    }
}
"""
ORDERS, FAILURE_S = 50, 60
FAILING_WORLD = f"""
machine shop-1
machine mq-1
machine smtp-1
machine worker-1
add rabbitmq mq on mq-1 type=quorum
add server smtp on smtp-1
add client orders on shop-1 to=mq op=publish rate=50/s count={ORDERS} confirms=yes start=2s
add worker mail on worker-1 from=mq work=20ms calls=smtp
at 1s stop smtp
at {FAILURE_S}s start smtp
run 120s
"""


def java_of(steps: list[Step]) -> list[str]:
    """On Boot 3.5, this follows the comment of rabbitmq-confirms."""
    if TARGET.name == "boot3":
        return [code.replace(".ack()", ".isAck()") for code in code_of(steps, "java")]
    return code_of(steps, "java")


@pasted("queue", "rabbitmq-acks", "rabbitmq-no-acks", quick=False)
def only_acks_keep_the_backlog_of_a_killed_worker(workspace: Workspace, lab: Lab) -> None:
    port, classes = workspace.port(), compile_java(workspace, [WORKER], JARS)
    start_rabbitmq(workspace, f"listeners.tcp.1 = {LOOPBACK}:{port}\n")

    def wait_for_queue(row: str) -> None:
        workspace.wait(lambda: row in workspace.run("rabbitmqctl", "list_queues", "name", "messages_ready", "messages").splitlines(), row)

    for option, consumer, ready, kept in (("one", "true\t1", 149, 150), ("", "true\t10", 140, 150), ("many", "true\t250", 0, 150), ("none", "false\t0", 0, 0)):
        steps, queue = lab.answer("queue").steps(option), f"mail-{option}"
        options = [f"-Dqueue={queue}", f"-Dspring.rabbitmq.addresses={LOOPBACK}:{port}"]
        worker = SpringApp(workspace, classes, JARS, "".join(code_of(steps, "yaml")), options)
        wait_for_queue(f"{queue}\t{ready}\t{kept}")
        expect_match(f"^{queue}\t{consumer}$", workspace.shell(workspace.fill(steps[-1].code)))
        worker.process.kill()
        wait_for_queue(f"{queue}\t{kept}\t{kept}")


@pasted("", "rabbitmq-confirms", "rabbitmq-quorum")
def only_a_confirmed_order_survives_the_broker(workspace: Workspace, lab: Lab) -> None:
    steps, port, jars = read_blocks(lab.program, "rabbitmq-confirms", "rabbitmq-quorum"), workspace.port(), f"{JARS}|{TOMCAT_JARS}"
    classes = compile_java(workspace, [SHOP, *java_of(steps)], jars)
    broker = start_rabbitmq(workspace, f"listeners.tcp.1 = {LOOPBACK}:{port}\n")
    yaml = workspace.fill("".join(code_of(steps, "yaml")), {BROKERS: f"{LOOPBACK}:{port}"})
    shop = SpringApp(workspace, classes, jars, yaml, [f"-Dspring.rabbitmq.addresses=amqp://{LOOPBACK}:{port}"])
    for _ in range(10):
        shop.get("/confirmed")
    # This opens the other connection. The broker stores the order while the block's check runs.
    shop.get("/unconfirmed")
    expect_match("^true$(?s:.*)^orders\tquorum\t.advice@localhost.$", workspace.shell(workspace.fill("".join(code_of(steps, "sh")))))

    broker.pause()
    shop.get("/unconfirmed")
    # The first request waits for its confirm, and the second one for a new channel.
    expect_equal([shop.request("/confirmed")[0] for _ in range(2)], [500, 500], "the statuses while the broker is frozen")
    broker.kill()
    run_broker(workspace)
    # Of 12 successful requests, only the unconfirmed one during the freeze has lost its order.
    workspace.wait(lambda: "orders\t11\n" in workspace.run("rabbitmqctl", "list_queues", "name", "messages"), "11 orders")

    shop.get("/confirmed")
    workspace.run("rabbitmqctl", "delete_queue", "orders")
    expect_equal(shop.request("/confirmed")[0], 500, "the status if no queue takes the order")
    expect_match("Not queued", shop.process.output())


def simulate_failing_worker(workspace: Workspace, lab: Lab) -> dict[str, dict[str, int]]:
    """Returns the lab's metrics for each queue. The block's queue is what `outage fix` tries for it."""
    world = workspace.write("failing.lab", FAILING_WORLD)
    rows = json.loads(workspace.run(lab.program, "fix", world, "--jobs", 1, "--json"))["rows"]
    number = 1 + [row["id"] for row in rows].index("quorum-queue")
    fixed = workspace.write("fixed.lab", workspace.run(lab.program, "fix", world, "--jobs", 1, "--apply", number))
    return {queue: json.loads(workspace.run(lab.program, "run", file, "--json"))["variants"][0]["metrics"]
            for queue, file in (("bare", world), ("orders", fixed))}


@pasted("", "rabbitmq-confirms", "rabbitmq-quorum")
def the_quorum_queue_outlasts_a_failing_listener(workspace: Workspace, lab: Lab) -> None:
    steps, port, jars = read_blocks(lab.program, "rabbitmq-confirms", "rabbitmq-quorum"), workspace.port(), f"{JARS}|{TOMCAT_JARS}"
    classes = compile_java(workspace, [FAILING_WORKER, *java_of(steps)], jars)
    start_rabbitmq(workspace, f"listeners.tcp.1 = {LOOPBACK}:{port}\n")
    yaml = workspace.fill("".join(code_of(steps, "yaml")), {BROKERS: f"{LOOPBACK}:{port}"})
    # Each failure would log a long stack trace.
    app = SpringApp(workspace, classes, jars, f"logging.level.org.springframework.amqp=error\n{yaml}")

    def count(name: str) -> int:
        return int(app.get(f"/count/{name}"))

    def is_empty(queue: str) -> bool:
        return f"{queue}\t0" in workspace.run("rabbitmqctl", "list_queues", "name", "messages").splitlines()

    for _ in range(ORDERS):
        app.get("/order")
    repair_at = time.monotonic() + FAILURE_S
    simulated = simulate_failing_worker(workspace, lab)
    expect_match(r"\A(5\n)+\Z", workspace.run("rabbitmqctl", "list_connections", "--silent", "timeout"))
    workspace.sleep(max(0, repair_at - time.monotonic()))
    # On a busy machine, the deliveries of the bare queue can take longer than the minute.
    workspace.wait(lambda: is_empty("bare"), "the bare queue to drop its orders")
    app.get("/repair")
    workspace.wait(lambda: count("orders.done") >= ORDERS and is_empty("orders"), "every order of the block's queue")

    for queue, lost in (("bare", ORDERS), ("orders", 0)):
        expect_equal(ORDERS - count(f"{queue}.done"), lost, f"the orders that `{queue}` lost")
        expect_equal((simulated[queue]["world.acked_lost"], simulated[queue]["mail.done"]), (lost, ORDERS - lost), f"the lab's orders in `{queue}`")
    expect_equal(count("bare.failed"), ORDERS + simulated["bare"]["mq.redelivered"], "the deliveries of the bare queue")
    expect(count("orders.failed") > count("bare.failed"), "the block's queue never reached the default limit")
