import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.state.Stores;

/**
 * Copies its input, and keeps the first value for each last digit. So its changelog repeats values.
 * Options: `exactly-once`, and `throw`, which replaces the thread once. See ../../services/service-trial.ts.
 */
public class StreamsService {
  public static void main(String[] args) throws Exception {
    String name = args[0];
    Path stopFile = Path.of(args[1]);
    var options = List.of(args).subList(2, args.length);
    var mustThrow = new AtomicBoolean(options.contains("throw"));

    var builder = new StreamsBuilder();
    KStream<String, String> input = builder.<String, String>stream(name + "-in").peek((key, value) -> {
      Utils.sleep(50);
      if (value.equals("70") && mustThrow.getAndSet(false)) throw new IllegalStateException("the database is gone");
    });
    input.to(name + "-out");
    input.groupBy((key, value) -> key.substring(key.length() - 1))
        .reduce((first, next) -> first, Materialized.as(Stores.inMemoryKeyValueStore("firsts")));

    var settings = new Properties();
    settings.put("bootstrap.servers", System.getenv("KWIRE_BOOTSTRAP"));
    settings.put("application.id", name);
    settings.put("processing.guarantee", options.contains("exactly-once") ? "exactly_once_v2" : "at_least_once");
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    settings.put("state.dir", stopFile.resolveSibling("state").toString());
    settings.put("statestore.cache.max.bytes", 0);
    settings.put("replication.factor", 3);
    settings.put("commit.interval.ms", 500);
    settings.put("repartition.purge.interval.ms", 2000);
    settings.put("max.poll.records", 10);
    settings.put("session.timeout.ms", 6000);
    settings.put("heartbeat.interval.ms", 500);

    var streams = new KafkaStreams(builder.build(), settings);
    streams.setUncaughtExceptionHandler(error -> {
      System.out.println("Replacing the thread: " + error);
      return StreamThreadExceptionResponse.REPLACE_THREAD;
    });
    streams.start();
    while (!Files.exists(stopFile)) Thread.sleep(100);
    streams.close(Duration.ofSeconds(30));
    System.exit(0);
  }
}
