import java.nio.file.*;
import java.security.URIParameter;
import java.util.*;
import javax.security.auth.login.Configuration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.kafka.KafkaAutoConfiguration;
import org.springframework.kafka.core.*;

/** Prints one line for each file in the arguments: how the JDK or Spring Boot reads it. It connects to nothing. */
@ImportAutoConfiguration(KafkaAutoConfiguration.class)
public class Read {
  public static void main(String[] paths) {
    for (String path : paths) {
      try {
        System.out.println(path.endsWith(".conf") ? readJaas(Path.of(path)) : readSpring(Path.of(path)));
      } catch (Exception error) {
        System.out.println("refused");
      }
    }
  }

  static Object readJaas(Path path) throws Exception {
    var file = Configuration.getInstance("JavaLoginConfig", new URIParameter(path.toUri()));
    return Objects.requireNonNull(file.getAppConfigurationEntry("KafkaClient")[0].getOptions().get("password"));
  }

  static String readSpring(Path path) {
    try (var context = SpringApplication.run(Read.class, "--spring.config.location=" + path.getParent().toUri(),
        "--logging.level.root=off", "--spring.main.banner-mode=off")) {
      var values = new StringJoiner(" ");
      for (Map<?, ?> client : List.<Map<?, ?>>of(
          context.getBean(ConsumerFactory.class).getConfigurationProperties(),
          context.getBean(ProducerFactory.class).getConfigurationProperties(),
          context.getBean(KafkaAdmin.class).getConfigurationProperties()))
        for (String key : List.of("bootstrap.servers", "security.protocol", "ssl.truststore.password"))
          values.add(String.valueOf(client.get(key)).replaceAll("[\\[\\] ]", ""));
      return values.toString();
    }
  }
}
