import io.smallrye.config.SmallRyeConfigBuilder;
import org.springframework.boot.SpringApplication;

/** Prints the value that `spring` or `smallrye` reads for the key `source`, with the profiles dev and eu. */
public class Winner {
  public static void main(String[] args) {
    System.out.println(args[0].equals("spring") ? readWithSpring() : readWithSmallRye());
  }

  static String readWithSpring() {
    String[] flags = {"--spring.profiles.active=dev,eu", "--spring.main.banner-mode=off", "--logging.level.root=off"};
    return SpringApplication.run(Winner.class, flags).getEnvironment().getProperty("source");
  }

  static String readWithSmallRye() {
    var builder = new SmallRyeConfigBuilder().addDefaultSources().addDiscoveredSources().addDefaultInterceptors();
    return builder.withProfile("dev,eu").build().getValue("source", String.class);
  }
}
