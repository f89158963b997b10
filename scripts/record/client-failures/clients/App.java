// Does a job (../job.ts) with the Java client: java App JOB
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.*;

public class App {
  static JsonNode job;

  public static void main(String[] args) throws Exception {
    job = new ObjectMapper().readTree(args[0]);
    switch (text("action")) {
      case "consume" -> consume();
      case "create-topic" -> createTopic();
      default -> produce();
    }
  }

  static String text(String name) {
    return job.path(name).asText();
  }

  static int number(String name) {
    return job.path(name).asInt();
  }

  static Map<String, Object> connection() {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", text("bootstrap"));
    settings.put("request.timeout.ms", number("requestTimeoutMs"));
    settings.put("socket.connection.setup.timeout.ms", number("requestTimeoutMs"));
    if (job.has("tls")) settings.put("security.protocol", "SSL");
    if (job.has("caFile")) {
      settings.put("ssl.truststore.type", "PEM");
      settings.put("ssl.truststore.location", text("caFile"));
    }
    if (job.has("sasl")) {
      JsonNode sasl = job.get("sasl");
      String mechanism = sasl.get("mechanism").asText();
      String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
      settings.put("security.protocol", "SASL_PLAINTEXT");
      settings.put("sasl.mechanism", mechanism);
      settings.put("sasl.jaas.config", "org.apache.kafka.common.security.%s required username=%s password=%s;"
          .formatted(module, sasl.get("username"), sasl.get("password")));
    }
    return settings;
  }

  static Map<String, Object> producerSettings() {
    Map<String, Object> settings = connection();
    settings.put("key.serializer", StringSerializer.class);
    settings.put("value.serializer", StringSerializer.class);
    settings.put("max.block.ms", number("patienceMs"));
    settings.put("delivery.timeout.ms", number("patienceMs"));
    if (job.has("smallBuffer")) settings.putAll(Map.of("buffer.memory", 65536, "max.block.ms", 5000));
    if (text("action").equals("transact")) {
      settings.put("transactional.id", text("transactionalId"));
      settings.put("transaction.timeout.ms", number("transactionTimeoutMs"));
    }
    switch (text("mistake")) {
      case "invalid-value" -> settings.put("acks", "two");
      case "unknown-name" -> settings.put("linger.millis", 5);
      case "idempotence-without-acks" -> settings.putAll(Map.of("enable.idempotence", true, "acks", "1"));
    }
    return settings;
  }

  static void produce() throws Exception {
    boolean isTransactional = text("action").equals("transact");
    String key = job.has("nullKey") ? null : "key";
    Object value = job.has("wrongType") ? Map.of("total", 12) : "x".repeat(number("valueBytes"));
    Integer partition = job.has("partition") ? number("partition") : null;
    Producer<String, Object> producer = new KafkaProducer<>(producerSettings());
    if (text("action").equals("produce-after-close")) producer.close();
    if (isTransactional) {
      producer.initTransactions();
      producer.beginTransaction();
    }
    List<Future<RecordMetadata>> results = new ArrayList<>();
    for (int i = 0; i < number("recordCount"); i++) {
      Future<RecordMetadata> result = producer.send(new ProducerRecord<>(text("topic"), partition, key, value));
      if (result.isDone()) result.get();
      results.add(result);
    }
    for (Future<RecordMetadata> result : results) result.get();
    if (isTransactional) producer.commitTransaction();
  }

  static void consume() throws Exception {
    Map<String, Object> settings = connection();
    if (!text("group").isEmpty()) settings.put("group.id", text("group"));
    if (job.has("instanceId")) settings.put("group.instance.id", text("instanceId"));
    settings.put("session.timeout.ms", number("sessionTimeoutMs"));
    settings.put("heartbeat.interval.ms", 1000);
    settings.put("max.poll.interval.ms", number("maxPollIntervalMs"));
    settings.put("auto.offset.reset", job.has("noReset") ? "none" : "earliest");
    settings.put("enable.auto.commit", false);
    Deserializer<?> values = job.has("parseJson") ? App::parseJson : new StringDeserializer();
    Consumer<String, ?> consumer = new KafkaConsumer<>(settings, new StringDeserializer(), values);
    consumer.subscribe(List.of(text("topic")));
    long end = System.currentTimeMillis() + number("patienceMs");
    while (System.currentTimeMillis() < end) {
      if (consumer.poll(Duration.ofMillis(500)).isEmpty()) continue;
      Thread.sleep(number("handlerMs"));
      consumer.commitSync();
    }
  }

  static JsonNode parseJson(String topic, byte[] value) {
    try {
      return new ObjectMapper().readTree(value);
    } catch (IOException error) {
      throw new SerializationException(error);
    }
  }

  static void createTopic() throws Exception {
    NewTopic topic = new NewTopic(text("topic"), 1, (short) number("replicationFactor"));
    Admin.create(connection()).createTopics(List.of(topic)).all().get();
  }
}
