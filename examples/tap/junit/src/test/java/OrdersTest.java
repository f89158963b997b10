import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.test.KafkaClusterTestKit;
import org.apache.kafka.common.test.TestKitNodes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what a producer does when responses get lost. Each test has a verdict of its own. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OrdersTest {
  static KafkaClusterTestKit kafka;

  @RegisterExtension
  static final KwireTap tap = new KwireTap(() -> kafka.bootstrapServers());

  @BeforeAll
  static void startBroker() throws Exception {
    TestKitNodes nodes = new TestKitNodes.Builder().setCombined(true).setNumBrokerNodes(1).setNumControllerNodes(1).build();
    kafka = new KafkaClusterTestKit.Builder(nodes)
        // Groups and transactions need these with one broker.
        .setConfigProp("offsets.topic.replication.factor", "1")
        .setConfigProp("transaction.state.log.replication.factor", "1")
        .setConfigProp("transaction.state.log.min.isr", "1")
        .build();
    kafka.format();
    kafka.startup();
    kafka.waitForReadyBrokers();
  }

  @AfterAll
  static void stopBroker() throws Exception {
    if (kafka != null) kafka.close();
  }

  @Test
  @Order(1)
  @Disabled("Remove this line to see a failed verdict.")
  @KwireTap.Plan(scenario = "lost-responses")
  void plainProducerWritesEachOrderOnce() throws Exception {
    sendOrders(false);
  }

  @Test
  @Order(2)
  @KwireTap.Plan(scenario = "lost-responses", expect = "count orders = 30")
  void idempotentProducerWritesEachOrderOnce() throws Exception {
    sendOrders(true);
  }

  @Test
  @Order(3)
  @KwireTap.Plan(scenario = "lost-responses", allow = "duplicates")
  void plainProducerLosesNoOrder() throws Exception {
    sendOrders(false);
  }

  /** Replace this with your application. */
  private static void sendOrders(boolean isIdempotent) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", tap.bootstrapServers(), "enable.idempotence", isIdempotent);
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 1; i <= 30; i++) producer.send(new ProducerRecord<>("orders", "order " + i)).get();
    }
  }
}
