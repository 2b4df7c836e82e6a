"""Pastes the queue answer into a Spring worker, and kills the worker in the middle of a backlog."""
from answers import Lab, pasted
from checks.rabbitmq import start_rabbitmq
from pasted_java import SpringApp, code_of, compile_java
from workspace import LOOPBACK, Workspace, expect_match

JARS = r"spring-(rabbit\w*|amqp|messaging|tx|retry)|amqp-client|spring-boot-(amqp|rabbitmq|transaction)|netty-[\w-]+"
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
