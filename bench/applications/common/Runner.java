// java Runner ADDRESS LOG_FOLDER SECONDS NAME=CLASS.METHOD...
// Prints one line for each run: "works", or the error. It ends after a failure, or when its standard input closes.
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

public class Runner {
    public static void main(String[] args) throws Exception {
        new Thread(new FutureTask<>(() -> {
            System.in.readAllBytes();
            Runtime.getRuntime().halt(1);
            return null;
        })).start();
        System.setProperty("org.slf4j.simpleLogger.showDateTime", "true");
        System.setProperty("org.slf4j.simpleLogger.dateTimeFormat", "HH:mm:ss.SSS");
        System.setProperty("org.slf4j.simpleLogger.showThreadName", "false");
        System.setProperty("org.slf4j.simpleLogger.showShortLogName", "true");

        PrintStream results = System.out;
        try {
            for (String argument : List.of(args).subList(3, args.length)) {
                String[] names = argument.split("[=.]");
                var log = new PrintStream(Path.of(args[1], names[0] + ".log").toFile());
                System.setOut(log);
                System.setErr(log);
                String result = play(new Run(args[0], names[0]), names[1], names[2], Integer.parseInt(args[2]));
                results.println(result.replaceAll("\\s+", " "));
                if (!result.equals("works")) break;
            }
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private static String play(Run run, String className, String method, int seconds) throws InterruptedException {
        new Thread(() -> {
            try {
                Class.forName(className).getDeclaredMethod(method, Run.class).invoke(null, run);
                run.outcome.complete(null);
            } catch (Throwable error) {
                run.fail(error);
            }
        }).start();
        try {
            run.outcome.get(seconds, TimeUnit.SECONDS);
            return "works";
        } catch (TimeoutException error) {
            return run.step + ": not finished after " + seconds + " s. " + run.progress;
        } catch (ExecutionException error) {
            LoggerFactory.getLogger(Runner.class).info("The run failed.", error);
            Throwable cause = error;
            while (cause.getCause() != null) cause = cause.getCause();
            return run.step + ": " + (cause instanceof AssertionError ? cause.getMessage() : cause);
        }
    }
}
