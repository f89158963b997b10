// Gives settings to the Java client: java Settings.java JOBS
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

public class Settings {
  public static void main(String[] args) throws Exception {
    PrintStream verdicts = System.out;
    // The client logs to standard output.
    System.setOut(System.err);
    for (JsonNode job : new ObjectMapper().readTree(args[0])) {
      try {
        start(job);
        verdicts.println("ok");
      } catch (RuntimeException error) {
        verdicts.println((error + " " + error.getCause()).replace('\n', ' '));
      }
    }
  }

  static void start(JsonNode job) {
    boolean isProducer = job.get("role").asText().equals("producer");
    Map<String, Object> settings = new HashMap<>();
    job.get("values").fieldNames().forEachRemaining(name -> settings.put(name, job.get("values").get(name).asText()));
    // The client ignores names that it doesn't know.
    for (String name : settings.keySet())
      if (!(isProducer ? ProducerConfig.configNames() : ConsumerConfig.configNames()).contains(name))
        throw new IllegalArgumentException("unknown setting " + name);
    settings.putIfAbsent("bootstrap.servers", job.get("address").asText());
    if (isProducer) {
      settings.putIfAbsent("key.serializer", StringSerializer.class);
      settings.putIfAbsent("value.serializer", StringSerializer.class);
      try (var producer = new KafkaProducer<>(settings)) {
        if (job.get("connects").asBoolean()) producer.partitionsFor("settings");
      }
    } else {
      settings.putIfAbsent("group.id", "java");
      settings.putIfAbsent("key.deserializer", StringDeserializer.class);
      settings.putIfAbsent("value.deserializer", StringDeserializer.class);
      new KafkaConsumer<>(settings).close();
    }
  }
}
