package chat;

import org.springframework.util.Assert;

// The client chooses clientId once, and repeats it in every resend.
// With a login, take the sender from the session's Principal instead.
public record Draft(String clientId, String sender, String text) {
    public Draft {
        Assert.isTrue(fits(clientId, 36), "invalid clientId");
        Assert.isTrue(fits(sender, 40), "invalid sender");
        Assert.isTrue(fits(text, 1000), "invalid text");
    }

    private static boolean fits(String text, int max) {
        return text != null && !text.isEmpty() && text.length() <= max;
    }
}
