import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Creates a topic, lists it and describes it: BOOTSTRAP TOPIC [SETTING=VALUE...]. */
class Topics {
  public static void main(String[] args) throws Exception {
    var config = new HashMap<String, Object>(Map.of("bootstrap.servers", args[0]));
    for (var setting : List.of(args).subList(2, args.length)) config.put(setting.split("=")[0], setting.split("=")[1]);
    try (var admin = Admin.create(config)) {
      admin.createTopics(List.of(new NewTopic(args[1], 2, (short) 1))).all().get();
      while (!admin.listTopics().names().get().contains(args[1])) Thread.sleep(200);
      var topic = admin.describeTopics(List.of(args[1])).allTopicNames().get().get(args[1]);
      System.out.println("{\"event\":\"done\",\"partitionCount\":" + topic.partitions().size() + "}");
    }
  }
}
