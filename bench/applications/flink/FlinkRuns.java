import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.KafkaSourceBuilder;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** The runs of Flink, on a cluster inside this JVM. */
class FlinkRuns {
    private static final CountDownLatch MAY_FAIL = new CountDownLatch(1);

    /** The job fails while a transaction has records. The reader follows the output, so it fetches from later offsets too. */
    static void recovery(Run run) throws Exception {
        var input = Topic.create(run, "in", 1);
        var output = Topic.create(run, "out", 1);
        input.write(Topic.numbers(0, 10));
        run.step("start the job");
        var flink = createEnvironment(2).enableCheckpointing(500);
        flink.fromSource(source(input).build(), WatermarkStrategy.noWatermarks(), "input")
            .map(FlinkRuns::failOnceAt15).sinkTo(sink(output));
        var job = flink.executeAsync();
        var ended = job.getJobExecutionResult();
        var watch = ended.whenComplete((result, error) -> run.fail(error));

        try (var reader = new Topic.Reader(output, "read_committed"); var eager = new Topic.Reader(output, "read_uncommitted")) {
            reader.expect("copy", Topic.numbers(0, 10));
            input.write(Topic.numbers(10, 20));
            eager.expect("write in an open transaction", Topic.numbers(0, 15));
            MAY_FAIL.countDown();
            reader.expect("recover", Topic.numbers(10, 20));
            input.write(Topic.numbers(20, 30));
            reader.expect("copy after the recovery", Topic.numbers(20, 30));
        }
        output.expect("read the output again", Topic.numbers(0, 30));
        run.step("stop the job");
        watch.cancel(false);
        job.cancel().get();
        ended.exceptionally(error -> null).get();
    }

    static void timestamp(Run run) throws Exception {
        var input = Topic.create(run, "in", 2);
        input.write(Topic.numbers(0, 20));
        run.step("read from a timestamp");
        var source = source(input).setStartingOffsets(OffsetsInitializer.timestamp(Topic.timeOf(13)))
            .setBounded(OffsetsInitializer.latest()).build();
        var values = new ArrayList<>(
            createEnvironment(0).fromSource(source, WatermarkStrategy.noWatermarks(), "input").executeAndCollect(100));
        values.sort(Comparator.comparing(Integer::valueOf));
        Run.expect(Topic.numbers(13, 20), values);
    }

    private static String failOnceAt15(String value) throws InterruptedException {
        if (!value.equals("15") || MAY_FAIL.getCount() == 0) return value;
        MAY_FAIL.await();
        throw new IllegalStateException(Run.PLANNED);
    }

    private static StreamExecutionEnvironment createEnvironment(int restarts) {
        return StreamExecutionEnvironment.createLocalEnvironment(1, Configuration.fromMap(Map.of(
            "rest.bind-address", "127.0.0.1",
            "jobmanager.bind-host", "127.0.0.1",
            "taskmanager.bind-host", "127.0.0.1",
            "restart-strategy.type", "fixed-delay",
            "restart-strategy.fixed-delay.attempts", "" + restarts,
            "restart-strategy.fixed-delay.delay", "100 ms")));
    }

    private static KafkaSourceBuilder<String> source(Topic topic) {
        return KafkaSource.<String>builder().setBootstrapServers(topic.run().address).setGroupId(topic.run().id)
            .setTopics(topic.name()).setValueOnlyDeserializer(new SimpleStringSchema());
    }

    private static KafkaSink<String> sink(Topic topic) {
        return KafkaSink.<String>builder().setBootstrapServers(topic.run().address)
            .setRecordSerializer(KafkaRecordSerializationSchema.builder().setTopic(topic.name())
                .setValueSerializationSchema(new SimpleStringSchema()).build())
            .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE).setTransactionalIdPrefix(topic.run().id)
            // Flink's default of an hour is above Kafka's limit.
            .setProperty("transaction.timeout.ms", "600000").build();
    }
}
