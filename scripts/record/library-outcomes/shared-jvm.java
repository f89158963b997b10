import java.io.*;
import java.lang.management.ManagementFactory;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the adapter and the program in threads: CPU_LIMIT_SECONDS. It needs Java 17, which can still stop a thread.
 * An input line with ID, standard input, class and arguments, separated by tabs, starts a run. A lone ID stops it.
 * An output line has an ID, a tab and a line of that run. A lone ID says that it has ended.
 */
class SharedJvm {
  static final PrintStream OUT = System.out;
  static final Map<String, Run> RUNS = new ConcurrentHashMap<>();

  public static void main(String[] args) throws IOException {
    var commands = new BufferedReader(new InputStreamReader(System.in));
    redirectStreams();
    new Timer().schedule(new TimerTask() {
      public void run() { RUNS.values().forEach(run -> run.supervise(Long.parseLong(args[0]))); }
    }, 0, 500);
    for (String line; (line = commands.readLine()) != null; ) {
      var words = line.split("\t");
      if (words.length > 1) new Run(words[0], words[1]).start(words[2], Arrays.copyOfRange(words, 3, words.length));
      else RUNS.get(line).stopThreads();
    }
    Runtime.getRuntime().halt(0);
  }

  static void redirectStreams() {
    System.setIn(new InputStream() {
      public int read() { return ((Run) Thread.currentThread().getThreadGroup()).input.read(); }
    });
    System.setOut(new PrintStream(new OutputStream() {
      public void write(int value) { if (Thread.currentThread().getThreadGroup() instanceof Run run) run.write(value); }
    }));
    System.setErr(System.out);
  }

  /** The library's own threads inherit this group. */
  static class Run extends ThreadGroup {
    final ByteArrayInputStream input;
    final ByteArrayOutputStream line = new ByteArrayOutputStream();
    volatile boolean isStopped;

    Run(String id, String input) {
      super(id);
      this.input = new ByteArrayInputStream(input.getBytes());
      RUNS.put(id, this);
    }

    void start(String mainClass, String[] args) {
      new Thread(this, () -> {
        try {
          if (mainClass.equals("Adapter")) Adapter.main(args);
          else Uses.main(args);
        } catch (Throwable error) {
          for (var cause = error; cause != null; cause = cause.getCause()) System.err.println(cause + " ");
        }
        synchronized (System.out) { OUT.println(getName()); }
      }).start();
    }

    void write(int value) {
      line.write(value);
      if (value != '\n') return;
      OUT.print(getName() + "\t" + line);
      line.reset();
    }

    /** Ends a run that spins. A thread can catch its stop, so this also repeats that. */
    void supervise(long cpuLimitSeconds) {
      var times = ManagementFactory.getThreadMXBean();
      if (isStopped) stopThreads();
      else if (listThreads().stream().anyMatch(each -> times.getThreadCpuTime(each.getId()) > cpuLimitSeconds * 1e9))
        OUT.println(getName());
    }

    /** Holds the shared streams, so that no thread stops in the middle of a line. */
    @SuppressWarnings("deprecation")
    void stopThreads() {
      isStopped = true;
      synchronized (Adapter.OUT) {
        synchronized (System.out) { listThreads().forEach(Thread::stop); }
      }
      interrupt();
    }

    List<Thread> listThreads() {
      var threads = new Thread[activeCount()];
      return Arrays.asList(threads).subList(0, enumerate(threads));
    }
  }
}
