package outage.support;

import static outage.support.Program.unchecked;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP relay to a port on loopback. While it is silent, it forwards no data and closes no connection, like a host
 * without power. Unlike such a host, it still completes handshakes and acknowledges packets, because the kernel does.
 */
public final class Relay implements AutoCloseable {
    private final ServerSocket listener;
    private final int target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicInteger accepted = new AtomicInteger();
    private volatile long requestDelayNanos;
    private boolean requestsHeld;
    private boolean responsesHeld;

    public Relay(int target) {
        this.target = target;
        listener = unchecked(() -> new ServerSocket(Program.freePort(), 1000, InetAddress.getByName(Server.HOST)));
        spawn(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the number of connections that clients have opened so far. */
    public int accepted() {
        return accepted.get();
    }

    /** Adds this much to the round trip of each request that fits in one packet. */
    public void delayRequests(Duration delay) {
        requestDelayNanos = delay.toNanos();
    }

    public void silence() {
        hold(true, true);
    }

    /** Lets requests reach the server, but holds back its responses. */
    public void holdResponses() {
        hold(false, true);
    }

    /** Delivers what was held back, as TCP's retransmissions would. */
    public void resume() {
        hold(false, false);
    }

    /** Closes all open connections, as a rebooted host does, and drops what was held back. */
    public void reset() {
        sockets.forEach(this::closeQuietly);
        resume();
    }

    @Override
    public void close() {
        closeQuietly(listener);
        reset();
    }

    private synchronized void hold(boolean requests, boolean responses) {
        requestsHeld = requests;
        responsesHeld = responses;
        notifyAll();
    }

    private synchronized void awaitOpen(boolean request) {
        while (request ? requestsHeld : responsesHeld) {
            unchecked(() -> {
                wait();
                return null;
            });
        }
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                accepted.incrementAndGet();
                sockets.add(client);
                spawn(() -> serve(client));
            }
        } catch (IOException closed) {
            // The relay has been closed.
        }
    }

    private void serve(Socket client) {
        awaitOpen(true);
        try {
            Socket server = new Socket(Server.HOST, target);
            sockets.add(server);
            spawn(() -> copy(server, client, false));
            copy(client, server, true);
        } catch (IOException refused) {
            closeQuietly(client);
        }
    }

    private void copy(Socket from, Socket to, boolean request) {
        byte[] buffer = new byte[16_384];
        try {
            to.setTcpNoDelay(true);
            for (int n = from.getInputStream().read(buffer); n >= 0; n = from.getInputStream().read(buffer)) {
                awaitOpen(request);
                if (request) LockSupport.parkNanos(requestDelayNanos);
                to.getOutputStream().write(buffer, 0, n);
            }
        } catch (IOException broken) {
            // A broken connection ends in the same way as a closed one.
        }
        awaitOpen(request);
        closeQuietly(from);
        closeQuietly(to);
    }

    private void closeQuietly(Closeable socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // The socket is unusable either way.
        }
    }

    private static void spawn(Runnable task) {
        Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        thread.start();
    }
}
