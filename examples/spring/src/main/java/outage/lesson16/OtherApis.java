package outage.lesson16;

import org.springframework.stereotype.Component;

/** Stands for two calls to other services. They take ten times as long as in the lesson, to be easy to observe. */
@Component
public class OtherApis {
    public void checkUser() throws InterruptedException {
        Thread.sleep(600);
    }

    public void recordVisit() throws InterruptedException {
        Thread.sleep(250);
    }
}
