package outage.lesson19;

import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Service;

/** The retry wraps the transaction, so each attempt reads the stock again. */
@Service
public class RetryingFacade {
    private final OtherOptions options;

    RetryingFacade(OtherOptions options) {
        this.options = options;
    }

    // real: @Retryable(maxRetries = 100, ...)
    @Retryable(maxRetries = 100, includes = OptimisticLockingFailureException.class, delay = 50)
    public void issue(long userId) {
        options.optimistic(userId);
    }
}
