import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Creates a topic, lists it and describes it: BOOTSTRAP TOPIC. */
class Topics {
  public static void main(String[] args) throws Exception {
    try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", args[0]))) {
      admin.createTopics(List.of(new NewTopic(args[1], 2, (short) 1))).all().get();
      while (!admin.listTopics().names().get().contains(args[1])) Thread.sleep(200);
      admin.describeTopics(List.of(args[1])).allTopicNames().get();
      System.out.println("{\"event\":\"done\"}");
    }
  }
}
