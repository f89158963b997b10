import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.apache.kafka.connect.runtime.Connect;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.distributed.RebalanceNeededException;
import org.apache.kafka.connect.runtime.rest.entities.ConnectorInfo;
import org.apache.kafka.connect.util.FutureCallback;

/** The runs of a distributed worker of Kafka Connect. */
class ConnectRuns {
    private final Run run;
    private final Connect<?> worker;

    /** The second worker finds its topics, its connectors and their offsets on the broker. */
    static void sourceAndSink(Run run) throws Exception {
        var topic = Topic.create(run, "out", 1);
        for (int end : List.of(10, 20)) {
            var connect = new ConnectRuns(run, "disabled");
            if (end == 10) connect.configure("sink", NumberConnectors.Sink.class, Map.of("topics", topic.name()));
            connect.writeNumbers(topic, end);
            run.await("read " + end + " records in the sink", () -> NumberConnectors.RECEIVED.size() >= end);
            Run.expect(Topic.numbers(0, end), NumberConnectors.RECEIVED);
            connect.stop();
        }
    }

    /** The second configuration restarts the task, which must continue at its committed offset. */
    static void exactlyOnce(Run run) throws Exception {
        var topic = Topic.create(run, "out", 1);
        var connect = new ConnectRuns(run, "enabled");
        connect.writeNumbers(topic, 10);
        connect.writeNumbers(topic, 20);
        connect.stop();
    }

    private ConnectRuns(Run run, String exactlyOnce) throws Exception {
        this.run = run;
        run.step("start the worker");
        var settings = new HashMap<>(Map.of(
            "bootstrap.servers", run.address,
            "group.id", run.id,
            "listeners", "http://127.0.0.1:0",
            "key.converter", "org.apache.kafka.connect.storage.StringConverter",
            "value.converter", "org.apache.kafka.connect.storage.StringConverter",
            "exactly.once.source.support", exactlyOnce,
            // Scanning the class path takes longer than the run.
            "plugin.discovery", "service_load",
            "offset.storage.partitions", "2",
            "status.storage.partitions", "2"));
        for (String kind : List.of("config", "offset", "status")) {
            settings.put(kind + ".storage.topic", run.id + "-" + kind);
            settings.put(kind + ".storage.replication.factor", "1");
        }
        Exit.setExitProcedure((code, message) -> run.fail(new AssertionError("the worker exited with code " + code)));
        worker = new ConnectDistributed().startConnect(settings);
        run.await("start the worker", worker.herder()::isReady);
    }

    private void writeNumbers(Topic topic, int end) throws Exception {
        configure("source", NumberConnectors.Source.class, Map.of("topic", topic.name(), "end", "" + end));
        topic.expect("write " + end + " records from the source", Topic.numbers(0, end));
    }

    private void configure(String kind, Class<?> connector, Map<String, String> own) throws Exception {
        String name = run.id + "-" + kind;
        var settings = new HashMap<>(own);
        settings.putAll(Map.of("name", name, "connector.class", connector.getName()));
        run.await("configure the " + kind, () -> {
            var result = new FutureCallback<Herder.Created<ConnectorInfo>>();
            worker.herder().putConnectorConfig(name, settings, true, result);
            try {
                result.get();
                return true;
            } catch (ExecutionException error) {
                if (error.getCause() instanceof RebalanceNeededException) return false;
                throw error;
            }
        });
    }

    private void stop() {
        run.step("stop the worker");
        worker.stop();
    }
}
