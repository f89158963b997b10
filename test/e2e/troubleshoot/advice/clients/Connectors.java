// A worker of Kafka Connect with one source and one sink: java Connectors PROPERTIES
// It ends when its standard input closes, so it can't outlive the test.
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

public class Connectors {
    public static void main(String[] args) throws Exception {
        new Thread(() -> ConnectDistributed.main(args)).start();
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    /** Writes one record of `bytes` characters to `topic`. */
    public static class Source extends SourceConnector {
        private Map<String, String> settings;

        public String version() { return "1"; }
        public void start(Map<String, String> settings) { this.settings = settings; }
        public Class<? extends Task> taskClass() { return Writer.class; }
        public List<Map<String, String>> taskConfigs(int count) { return List.of(settings); }
        public void stop() {}
        public ConfigDef config() { return new ConfigDef(); }
    }

    public static class Writer extends SourceTask {
        private Map<String, String> settings;
        private boolean isDone;

        public String version() { return "1"; }
        public void start(Map<String, String> settings) { this.settings = settings; }
        public void stop() {}

        public List<SourceRecord> poll() throws InterruptedException {
            Thread.sleep(100);
            if (isDone) return null;
            isDone = true;
            String value = "x".repeat(Integer.parseInt(settings.get("bytes")));
            return List.of(new SourceRecord(Map.of(), Map.of(), settings.get("topic"), 0, Schema.STRING_SCHEMA, value));
        }
    }

    /** Appends the value of each record to `file`. */
    public static class Sink extends SinkConnector {
        private Map<String, String> settings;

        public String version() { return "1"; }
        public void start(Map<String, String> settings) { this.settings = settings; }
        public Class<? extends Task> taskClass() { return Reader.class; }
        public List<Map<String, String>> taskConfigs(int count) { return List.of(settings); }
        public void stop() {}
        public ConfigDef config() { return new ConfigDef(); }
    }

    public static class Reader extends SinkTask {
        private Path file;

        public String version() { return "1"; }
        public void start(Map<String, String> settings) { file = Path.of(settings.get("file")); }
        public void stop() {}

        public void put(Collection<SinkRecord> records) {
            try {
                for (SinkRecord record : records) Files.writeString(file, record.value() + "\n", StandardOpenOption.APPEND);
            } catch (java.io.IOException error) {
                throw new java.io.UncheckedIOException(error);
            }
        }
    }
}
