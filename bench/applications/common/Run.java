import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** The broker, the unique name and the progress of one run. */
class Run {
    /** The message of an exception that a run throws on purpose. logged-problem.ts skips it. */
    static final String PLANNED = "planned failure";

    final String address;
    /** The prefix of the run's topics, groups and transactional IDs. */
    final String id;
    final CompletableFuture<Void> outcome = new CompletableFuture<>();
    volatile String step = "start";
    /** The details to print if the time runs out. */
    volatile String progress = "";

    Run(String address, String name) {
        this.address = address;
        id = name + "-" + UUID.randomUUID().toString().substring(0, 8);
    }

    /** Names the next step, for the log and for errors. */
    void step(String name) {
        step = name;
        progress = "";
        LoggerFactory.getLogger(Run.class).info("Step: {}", name);
    }

    /** Ends the run from any thread. */
    void fail(Throwable error) {
        outcome.completeExceptionally(error);
    }

    void await(String name, Callable<Boolean> isDone) throws Exception {
        step(name);
        while (!isDone.call()) Thread.sleep(100);
    }

    static void expect(Object expected, Object actual) {
        if (!expected.equals(actual)) throw new AssertionError("expected " + expected + ", got " + actual);
    }
}
