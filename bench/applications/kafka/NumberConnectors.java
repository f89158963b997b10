import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** A source and a sink. Only Connect itself talks to the broker. */
public class NumberConnectors {
    /** The values that the sink has received. */
    static final List<String> RECEIVED = new CopyOnWriteArrayList<>();

    /** Writes the numbers below `end` to `topic`. It continues at its stored offset. */
    public static class Source extends SourceConnector {
        private Map<String, String> settings;

        public String version() { return "1"; }
        public void start(Map<String, String> settings) { this.settings = settings; }
        public Class<? extends Task> taskClass() { return Writer.class; }
        public List<Map<String, String>> taskConfigs(int count) { return List.of(settings); }
        public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) { return ExactlyOnceSupport.SUPPORTED; }
        public void stop() {}
        public ConfigDef config() { return new ConfigDef(); }
    }

    public static class Writer extends SourceTask {
        private static final Map<String, String> PARTITION = Map.of("source", "numbers");
        private List<SourceRecord> unsent;

        public String version() { return "1"; }
        public void stop() {}

        public void start(Map<String, String> settings) {
            var offset = context.offsetStorageReader().offset(PARTITION);
            int next = offset == null ? 0 : Integer.parseInt((String) offset.get("last")) + 1;
            unsent = Topic.numbers(next, Integer.parseInt(settings.get("end"))).stream()
                .map(n -> new SourceRecord(PARTITION, Map.of("last", n), settings.get("topic"), Schema.STRING_SCHEMA, n))
                .toList();
        }

        public List<SourceRecord> poll() throws InterruptedException {
            Thread.sleep(100);
            var records = unsent;
            unsent = null;
            return records;
        }
    }

    public static class Sink extends SinkConnector {
        public String version() { return "1"; }
        public void start(Map<String, String> settings) {}
        public Class<? extends Task> taskClass() { return Reader.class; }
        public List<Map<String, String>> taskConfigs(int count) { return List.of(Map.of()); }
        public void stop() {}
        public ConfigDef config() { return new ConfigDef(); }
    }

    public static class Reader extends SinkTask {
        public String version() { return "1"; }
        public void start(Map<String, String> settings) {}
        public void put(Collection<SinkRecord> records) { records.forEach(record -> RECEIVED.add((String) record.value())); }
        public void stop() {}
    }
}
