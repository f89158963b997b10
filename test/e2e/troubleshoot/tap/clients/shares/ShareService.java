// Copies its input in a share group, and acknowledges each record after its output. See ../../services/service-trial.ts.
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class ShareService {
  static volatile boolean isStopped;

  public static void main(String[] args) throws Exception {
    var name = args[0];
    var main = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      isStopped = true;
      try {
        main.join();
      } catch (InterruptedException ignored) {
        // The JVM ends anyway.
      }
    }));
    Map<String, Object> base = Map.of("bootstrap.servers", System.getenv("KWIRE_BOOTSTRAP"));
    var settings = new HashMap<>(base);
    settings.putAll(Map.of("group.id", name, "share.acknowledgement.mode", "explicit", "share.acquire.mode", "record_limit", "max.poll.records", 10));
    try (var producer = new KafkaProducer<>(base, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(name + "-in"));
      while (!isStopped && !Files.exists(Path.of(args[1]))) {
        var writes = new LinkedHashMap<ConsumerRecord<String, String>, Future<RecordMetadata>>();
        for (var input : consumer.poll(Duration.ofMillis(200))) {
          Thread.sleep(100);
          writes.put(input, producer.send(new ProducerRecord<>(name + "-out", input.key(), input.value())));
        }
        for (var write : writes.entrySet()) consumer.acknowledge(write.getKey(), resultOf(write.getValue()));
      }
    }
  }

  static AcknowledgeType resultOf(Future<RecordMetadata> write) throws InterruptedException {
    try {
      write.get();
      return AcknowledgeType.ACCEPT;
    } catch (ExecutionException failure) {
      return AcknowledgeType.RELEASE;
    }
  }
}
