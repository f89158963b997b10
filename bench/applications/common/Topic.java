import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.LoggerFactory;

/** An application's input or output. These clients use few features, so that a failure is usually the application's. */
record Topic(Run run, String name, int partitions) {
    private static final long FIRST_TIME = (System.currentTimeMillis() / 60_000 - 10) * 60_000;

    static Topic create(Run run, String suffix, int partitions) throws Exception {
        run.step("set-up: create a topic");
        var topic = new Topic(run, run.id + "-" + suffix, partitions);
        try (var admin = Admin.create(Map.of("bootstrap.servers", run.address, "client.id", "bench"))) {
            admin.createTopics(List.of(new NewTopic(topic.name, partitions, (short) 1))).all().get();
        } catch (ExecutionException error) {
            // If Java only can't read the response, the topic exists, and the application may work.
            if (error.getCause() instanceof ApiException) throw error;
            LoggerFactory.getLogger(Topic.class).info("The set-up ignores this error.", error);
        }
        return topic;
    }

    /** Returns the timestamp of a number's record. Records are a second apart, and start at a full minute. */
    static long timeOf(int number) {
        return FIRST_TIME + number * 1000L;
    }

    static List<String> numbers(int from, int end) {
        return IntStream.range(from, end).mapToObj(String::valueOf).toList();
    }

    /** Writes each number to the partition `number % partitions`. */
    void write(List<String> numbers) throws Exception {
        run.step("set-up: write the input");
        Map<String, Object> settings = Map.of("bootstrap.servers", run.address, "client.id", "bench",
            "enable.idempotence", false, "max.in.flight.requests.per.connection", 1, "linger.ms", 10_000);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var sent = numbers.stream().map(Integer::parseInt)
                .map(n -> producer.send(new ProducerRecord<>(name, n % partitions, timeOf(n), "" + n, "" + n))).toList();
            producer.flush();
            for (var result : sent) result.get();
        }
    }

    /** Waits for exactly these committed values, in any order. */
    void expect(String step, List<String> values) {
        try (var reader = new Reader(this, "read_committed")) {
            reader.expect(step, values);
        }
    }

    /** A consumer that starts at offset 0, and keeps its position between steps. */
    static class Reader implements AutoCloseable {
        private final Run run;
        private final KafkaConsumer<String, String> consumer;

        Reader(Topic topic, String isolation) {
            run = topic.run;
            Map<String, Object> settings = Map.of("bootstrap.servers", run.address, "client.id", "bench-" + isolation,
                "isolation.level", isolation, "auto.offset.reset", "earliest", "fetch.max.wait.ms", 100);
            consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            consumer.assign(IntStream.range(0, topic.partitions).mapToObj(n -> new TopicPartition(topic.name, n)).toList());
        }

        /** Waits for these values, in any order. It fails at any other value, until a poll returns nothing. */
        void expect(String step, List<String> values) {
            run.step(step);
            var missing = new ArrayList<>(values);
            while (true) {
                run.progress = "Missing records: " + missing;
                var records = consumer.poll(Duration.ofMillis(300));
                if (records.isEmpty() && missing.isEmpty()) return;
                for (var record : records)
                    if (!missing.remove(record.value()))
                        throw new AssertionError("expected the records " + missing + ", got " + record.value());
            }
        }

        public void close() {
            consumer.close();
        }
    }
}
