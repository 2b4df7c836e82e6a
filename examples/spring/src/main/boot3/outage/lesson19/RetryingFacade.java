package outage.lesson19;

import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.Retryable;
import org.springframework.stereotype.Service;

/** The retry wraps the transaction, so each attempt reads the stock again. */
@Service
public class RetryingFacade {
    private final OtherOptions options;

    RetryingFacade(OtherOptions options) {
        this.options = options;
    }

    @Retryable(maxAttempts = 101, retryFor = OptimisticLockingFailureException.class, backoff = @Backoff(50))
    public void issue(long userId) {
        options.optimistic(userId);
    }
}
