import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Utils;
import org.springframework.kafka.core.*;
import org.springframework.kafka.listener.*;

/**
 * Copies its input with a listener container and a KafkaTemplate.
 * With the option `poison`, one record always fails, so Spring's default handler skips it. See ../../services/service-trial.ts.
 */
public class SpringService {
  public static void main(String[] args) throws Exception {
    String bootstrap = System.getenv("KWIRE_BOOTSTRAP"), name = args[0];
    boolean hasPoison = List.of(args).contains("poison");
    var producers = new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer());
    var template = new KafkaTemplate<>(producers);
    Map<String, Object> settings = Map.of(
        "bootstrap.servers", bootstrap,
        "group.id", name,
        "auto.offset.reset", "earliest",
        "max.poll.records", 10,
        "session.timeout.ms", 6000,
        "heartbeat.interval.ms", 500);
    var consumers = new DefaultKafkaConsumerFactory<>(settings, new StringDeserializer(), new StringDeserializer());

    var properties = new ContainerProperties(name + "-in");
    properties.setMessageListener((MessageListener<String, String>) record -> {
      Utils.sleep(50);
      if (hasPoison && record.value().equals("70")) throw new IllegalStateException("can't handle this record");
      template.send(name + "-out", record.key(), record.value()).join();
    });
    var container = new KafkaMessageListenerContainer<>(consumers, properties);
    container.start();
    while (!Files.exists(Path.of(args[1]))) Thread.sleep(100);
    container.stop();
    producers.destroy();
    System.exit(0);
  }
}
