import java.io.FileInputStream;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.serialization.*;

/** Prints the values that each setting takes. Then prints for each file whether Java's clients work with it. */
public class StartClients {
  public static void main(String[] paths) {
    var keys = new TreeMap<>(ProducerConfig.configDef().configKeys());
    keys.putAll(ConsumerConfig.configDef().configKeys());
    for (var key : keys.values()) System.out.println("key " + key.name + describe(key));
    for (String path : paths) System.out.println("= " + (works(path) ? "works" : "refused"));
    System.exit(0);
  }

  static String describe(ConfigDef.ConfigKey key) {
    String values = String.valueOf(key.validator).replaceAll("^.*\\[|[\\] ]", "");
    String range = key.validator instanceof ConfigDef.Range ? values.replaceAll(",?\\.\\.\\.,?", "..") : "..";
    String words = String.join("|", new TreeSet<>(List.of(values.split(","))));
    if (key.validator instanceof ConfigDef.ValidString) return "=" + words;
    if (key.validator instanceof ConfigDef.CaseInsensitiveValidString) return "=~" + words.toLowerCase();
    return switch (key.type) {
      case BOOLEAN -> "=~true|false";
      case INT -> "=" + range + (range.endsWith("..") ? Integer.MAX_VALUE : "");
      case SHORT, LONG -> "=" + range;
      default -> "";
    };
  }

  static boolean works(String path) {
    var settings = new Properties();
    try (var input = new FileInputStream(path)) {
      settings.load(input);
      new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()).close();
      new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()).close(java.time.Duration.ZERO);
      try (var admin = Admin.create(settings)) {
        return !admin.describeCluster(new DescribeClusterOptions().timeoutMs(4000)).nodes().get().isEmpty();
      }
    } catch (Exception error) {
      return false;
    }
  }
}
