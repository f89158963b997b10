import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.apache.kafka.common.utils.internals.Exit;

/** One of Kafka's tools, called in this JVM. Patterns match its output, with one space between columns. */
record Tool(Run run, String name, Main main) {
    interface Main {
        void call(String[] args) throws Exception;
    }

    /** Runs a command once, and checks its output. */
    void change(String args, String... patterns) throws Exception {
        String output = call(args);
        for (String pattern : patterns)
            if (!Pattern.compile(pattern, Pattern.MULTILINE).matcher(output).find())
                throw new AssertionError("expected /" + pattern + "/, got \"" + output + "\"");
    }

    /** Like {@link #change}, but tries twice, because Kafka can take a moment to show a change. */
    void read(String args, String... patterns) throws Exception {
        try {
            change(args, patterns);
        } catch (AssertionError error) {
            Thread.sleep(1000);
            change(args, patterns);
        }
    }

    private String call(String args) throws Exception {
        run.step(name + " " + args);
        PrintStream log = System.out;
        var bytes = new ByteArrayOutputStream();
        var exitCode = new AtomicInteger();
        Exit.setExitProcedure((code, message) -> exitCode.compareAndSet(0, code));
        System.setOut(new PrintStream(bytes));
        try {
            main.call((args + " --bootstrap-server " + run.address).split(" "));
        } finally {
            System.setOut(log);
            Exit.resetExitProcedure();
            log.print(bytes);
        }
        String output = bytes.toString().replaceAll("[ \t]+", " ").strip();
        if (exitCode.get() != 0) throw new AssertionError("exit code " + exitCode + ". " + output);
        return output;
    }
}
