import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;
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

/** Tests what a producer and a service do when responses get lost. Each test has a verdict of its own. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OrdersTest {
  static KafkaClusterTestKit kafka;
  static final Thread shipping = new Thread(OrdersTest::ship);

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
    // The tap waits for the service after @AfterEach, so stop it here.
    shipping.interrupt();
    shipping.join();
    if (kafka != null) kafka.close();
  }

  @Test
  @Order(1)
  @Disabled("Remove this line to see a failed verdict.")
  @KwireTap.Plan(scenario = "lost-responses", expect = "count orders = 30")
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
  @KwireTap.Plan(scenario = "lost-responses", expect = "count orders = 30", allow = "duplicates")
  void plainProducerLosesNoOrder() throws Exception {
    sendOrders(false);
  }

  @Test
  @Order(4)
  @KwireTap.Plan(scenario = "lost-responses", expect = "each payments -> shipments by key")
  void serviceShipsEachPaymentOnce() throws Exception {
    // The input goes straight to the broker, so that only the service gets faults.
    Map<String, Object> settings = Map.of("bootstrap.servers", kafka.bootstrapServers());
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 1; i <= 20; i++) producer.send(new ProducerRecord<>("payments", "order " + i, "paid")).get();
    }
    shipping.start();
  }

  /** Replace this with your service. Its consumer and its producer both use the tap. */
  private static void ship() {
    Map<String, Object> settings = Map.of(
        "bootstrap.servers", tap.bootstrapServers(), "group.id", "shipping", "auto.offset.reset", "earliest");
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      consumer.subscribe(List.of("payments"));
      while (true)
        for (var payment : consumer.poll(Duration.ofSeconds(1)))
          producer.send(new ProducerRecord<>("shipments", payment.key(), "shipped")).get();
    } catch (InterruptException | InterruptedException stopped) {
      // The tests are over.
    } catch (ExecutionException error) {
      throw new IllegalStateException(error);
    }
  }

  /** Replace this with your application. */
  private static void sendOrders(boolean isIdempotent) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", tap.bootstrapServers(), "enable.idempotence", isIdempotent);
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 1; i <= 30; i++) producer.send(new ProducerRecord<>("orders", "order " + i)).get();
    }
  }
}
