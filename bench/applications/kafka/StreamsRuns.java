import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.TimeWindows;

/** The runs of Kafka Streams. Each counts numbers by their remainder, and writes every new count. */
class StreamsRuns {
    private static final int KEYS = 4;

    private final Run run;
    private final Topic input;
    private final Topic output;

    private StreamsRuns(Run run) throws Exception {
        this.run = run;
        input = Topic.create(run, "in", 2);
        output = Topic.create(run, "out", 2);
        input.write(Topic.numbers(0, 12));
    }

    static void count(Run run) throws Exception {
        var job = new StreamsRuns(run);
        var streams = job.start(job.counter(), Map.of());
        job.output.expect("count", counts(12));
        job.input.write(Topic.numbers(12, 24));
        job.output.expect("count more", counts(24));
        job.stop(streams);
    }

    static void windows(Run run) throws Exception {
        var job = new StreamsRuns(run);
        var builder = new StreamsBuilder();
        job.group(builder).windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofSeconds(6), Duration.ofHours(1)))
            .count().toStream()
            .map((key, count) -> KeyValue.pair(key.key(), key.key() + "@" + key.window().start() + "=" + count))
            .to(job.output.name());
        var streams = job.start(builder, Map.of());
        job.output.expect("count in windows", IntStream.range(0, 12)
            .mapToObj(n -> n % KEYS + "@" + Topic.timeOf(n - n % 6) + "=" + (n % 6 / KEYS + 1)).toList());
        job.stop(streams);
    }

    /** The second instance has no local state, so it restores the counts from the changelog. */
    static void exactlyOnce(Run run) throws Exception {
        var job = new StreamsRuns(run);
        Map<String, Object> settings = Map.of("processing.guarantee", "exactly_once_v2");
        var streams = job.start(job.counter(), settings);
        job.output.expect("count", counts(12));
        job.stop(streams);
        job.input.write(Topic.numbers(12, 24));
        streams = job.start(job.counter(), settings);
        job.output.expect("count after a restart", counts(24));
        job.stop(streams);
    }

    /** Records keep arriving while the second instance joins, so the first one has work to commit. */
    static void secondInstance(Run run) throws Exception {
        var job = new StreamsRuns(run);
        Map<String, Object> settings = Map.of("commit.interval.ms", 100);
        var first = job.start(job.counter(), settings);
        job.output.expect("count", counts(12));
        var second = job.start(job.counter(), settings);
        int end = 12;
        for (; !hasTasks(first) || !hasTasks(second); end += KEYS) {
            job.input.write(Topic.numbers(end, end + KEYS));
            run.step("share the tasks");
            Thread.sleep(300);
        }
        job.input.write(Topic.numbers(end, end + KEYS));
        job.output.expect("count on two instances", counts(end + KEYS));
        job.stop(second);
        job.stop(first);
    }

    private static boolean hasTasks(KafkaStreams streams) {
        return streams.state() == KafkaStreams.State.RUNNING
            && streams.metadataForLocalThreads().stream().anyMatch(thread -> !thread.activeTasks().isEmpty());
    }

    /** Returns the output for the numbers below `end`. */
    private static List<String> counts(int end) {
        return IntStream.range(0, end).mapToObj(n -> n % KEYS + "=" + (n / KEYS + 1)).toList();
    }

    private KGroupedStream<String, String> group(StreamsBuilder builder) {
        return builder.<String, String>stream(input.name()).groupBy((key, value) -> "" + Integer.parseInt(value) % KEYS);
    }

    private StreamsBuilder counter() {
        var builder = new StreamsBuilder();
        group(builder).count().toStream().mapValues((key, count) -> key + "=" + count).to(output.name());
        return builder;
    }

    private KafkaStreams start(StreamsBuilder builder, Map<String, Object> overrides) throws Exception {
        run.step("start Streams");
        var settings = new Properties();
        settings.put("bootstrap.servers", run.address);
        settings.put("application.id", run.id);
        settings.put("state.dir", Files.createTempDirectory("state").toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("statestore.cache.max.bytes", 0);
        settings.put("commit.interval.ms", 200);
        settings.put("repartition.purge.interval.ms", 200);
        settings.putAll(overrides);
        var streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(error -> {
            run.fail(error);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
        return streams;
    }

    /** Leaves the group, so that the next instance doesn't wait for the session to expire. */
    private void stop(KafkaStreams streams) {
        run.step("stop Streams");
        streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }
}
