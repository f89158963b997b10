import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.Gson;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs `kwire tap` until the JVM exits. Tests share it, so don't run them in parallel. */
public final class KwireTap implements BeforeEachCallback, AfterEachCallback {
  /** Gives a test its faults. The test fails if its verdict is `failed` or `unknown`, and is skipped if it's `untested`. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.METHOD)
  public @interface Plan {
    String[] scenario() default {};
    String[] faults() default {};
    String[] expect() default {};
    String[] allow() default {};
    String[] onlyTopics() default {};
    String[] trust() default {};
    /** How long your service must be idle, after the test's method has returned. */
    int waitSeconds() default 5;
  }

  private record Ready(String bootstrap, String control, String token) {}

  private static final Gson JSON = new Gson();
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Supplier<String> broker;
  private Process process;
  private Ready ready;

  /** @param broker returns the broker's address when the tap is first used */
  public KwireTap(Supplier<String> broker) {
    this.broker = broker;
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
  }

  /** Returns the address to give your clients. */
  public String bootstrapServers() {
    return started().bootstrap();
  }

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    Plan plan = context.getRequiredTestMethod().getAnnotation(Plan.class);
    Map<String, String[]> body = plan == null ? Map.of() : Map.of(
        "scenario", plan.scenario(), "faults", plan.faults(), "expect", plan.expect(), "allow", plan.allow(),
        "onlyTopics", plan.onlyTopics(), "trust", plan.trust());
    call("POST", "/test", JSON.toJson(body));
    // JUnit also calls afterEach if the tap has rejected the plan.
    context.getStore(ExtensionContext.Namespace.GLOBAL).put(this, plan);
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    Plan plan = context.getStore(ExtensionContext.Namespace.GLOBAL).get(this, Plan.class);
    if (plan == null) return;
    String wait = plan.waitSeconds() > 0 ? "&idle=" + plan.waitSeconds() + "s" : "";
    HttpResponse<String> report = call("GET", "/final-report?format=text" + wait, "");
    call("DELETE", "/faults", "");
    switch (report.headers().firstValue("Kwire-Verdict").orElseThrow()) {
      case "passed" -> System.out.print(report.body());
      case "untested" -> abort(report.body());
      default -> fail(report.body());
    }
  }

  private synchronized Ready started() {
    if (ready != null) return ready;
    try {
      process = new ProcessBuilder(OS.WINDOWS.isCurrentOs() ? "kwire.cmd" : "kwire", "tap", "--to", broker.get(),
          "--listen", "0", "--control", "0", "--wait", "60s", "--ready-json", "--quiet")
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
      String line = process.inputReader().readLine();
      if (line == null) throw new IOException("it has ended. Its error is above.");
      ready = JSON.fromJson(line, Ready.class);
      return ready;
    } catch (IOException error) {
      throw new IllegalStateException("can't start kwire tap: " + error.getMessage(), error);
    }
  }

  private HttpResponse<String> call(String method, String path, String body) throws Exception {
    Ready tap = started();
    HttpRequest request = HttpRequest.newBuilder(URI.create(tap.control() + path))
        .header("Authorization", "Bearer " + tap.token())
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .timeout(Duration.ofMinutes(10)).build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() < 400) return response;
    throw new IllegalStateException("kwire tap: " + JSON.fromJson(response.body(), Map.class).get("error"));
  }

  private void stop() {
    if (process == null) return;
    // The command can be a script that starts Node.
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().orTimeout(10, TimeUnit.SECONDS).join();
  }
}
