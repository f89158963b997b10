// Runs scenes until its input ends, and prints `ready` when all are in their lasting state.
// Arguments: the address of a broker, a folder for Streams, and the names of the scenes.
import java.io.OutputStream;
import java.util.*;
import java.util.concurrent.CountDownLatch;

public class Clients {
  interface Task {
    void run() throws Exception;
  }

  interface Script {
    void play(Scene scene) throws Exception;
  }

  public static void main(String[] args) throws Exception {
    Map<String, Script> scripts = new HashMap<>(Faults.SCRIPTS);
    scripts.putAll(Healthy.SCRIPTS);
    Feed feed = new Feed(args[0]);
    List<String> names = Arrays.asList(args).subList(2, args.length);
    CountDownLatch ready = new CountDownLatch(names.size());
    for (String name : names)
      inThread(() -> {
        scripts.get(name).play(new Scene(name, args[0], args[1], feed));
        ready.countDown();
      });
    inThread(() -> {
      ready.await();
      System.out.println("ready");
    });
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(0);
  }

  /** A failed client ends the program, because its scene would no longer be what its name says. */
  static void inThread(Task task) {
    new Thread(() -> {
      try {
        task.run();
      } catch (Throwable error) {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
      }
    }).start();
  }

  static void forever(Task task) {
    inThread(() -> {
      while (true) task.run();
    });
  }

  static void sleep(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException error) {
      throw new IllegalStateException(error);
    }
  }
}
