import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The client in the guide to share groups. Arguments: ADDRESS prepare|consume. */
public class ShareClient {
  public static void main(String[] args) throws Exception {
    if (args[1].equals("prepare")) prepare(args[0]);
    else consume(args[0]);
  }

  /** Writes one batch of three records, and lets the group start before it. */
  static void prepare(String address) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", address, "linger.ms", 1000);
    try (var admin = Admin.create(config)) {
      admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
      var group = new ConfigResource(ConfigResource.Type.GROUP, "packing");
      var entry = new ConfigEntry("share.auto.offset.reset", "earliest");
      var change = new AlterConfigOp(entry, AlterConfigOp.OpType.SET);
      admin.incrementalAlterConfigs(Map.of(group, List.of(change))).all().get();
    }
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (var value : List.of("tea", "jam", "???")) producer.send(new ProducerRecord<>("orders", value));
    }
  }

  /** Accepts, releases and rejects a record, then accepts the released one. */
  static void consume(String address) {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", address,
        "group.id", "packing",
        "client.id", "my-app",
        "enable.metrics.push", false,
        "share.acknowledgement.mode", "explicit");
    var types = List.of(AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT, AcknowledgeType.ACCEPT)
        .iterator();
    try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      while (types.hasNext()) {
        for (var record : consumer.poll(Duration.ofSeconds(30))) consumer.acknowledge(record, types.next());
        consumer.commitSync();
      }
    }
  }
}
