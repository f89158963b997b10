// kwire's adapter for Kafka's Java client. Save it as adapter.java. It needs Java 25, kafka-clients 4.4.0 and
// jackson-databind. Kafka's download has both libraries:
//
//   javac -cp "$KAFKA_HOME/libs/*" adapter.java
//   kwire test client -- java -cp "$KAFKA_HOME/libs/*:." Adapter
import com.fasterxml.jackson.databind.*;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.*;

class Adapter {
  static final Set<String> FEATURES = Set.of("produce", "consume", "gzip", "snappy", "lz4", "zstd", "null-headers",
      "repeated-headers", "sasl-plain", "idempotence", "transactions", "pipelining", "read-committed", "message-sets",
      "classic-groups", "consumer-groups", "binary", "headers", "bootstrap-list", "short-timeouts", "new-partitions",
      "slow-processing", "commit", "seek", "close", "sticky-assignor", "cooperative-assignor", "static-membership",
      "rack", "latest", "calls");
  /** The library's settings, with the job's optional key for each. */
  static final Map<String, String> SETTINGS = Map.of("request.timeout.ms", "requestTimeoutMs",
      "socket.connection.setup.timeout.ms", "requestTimeoutMs", "socket.connection.setup.timeout.max.ms",
      "requestTimeoutMs", "metadata.max.age.ms", "metadataMaxAgeMs", "group.instance.id", "instanceId",
      "client.rack", "rack");
  static final ObjectMapper JSON = new ObjectMapper();
  static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);

  public static void main(String[] args) throws Exception {
    System.setOut(System.err); // Log4j logs to standard output by default.
    var job = JSON.readTree(System.in);
    for (var need : job.get("needs")) {
      if (FEATURES.contains(need.asText())) continue;
      OUT.println(event("absent").put("feature", need.asText()));
      return;
    }
    var config = new HashMap<String, Object>(Map.of("bootstrap.servers", job.get("bootstrap").asText()));
    SETTINGS.forEach((setting, key) -> { if (job.has(key)) config.put(setting, job.get(key).asText()); });
    if (job.hasNonNull("sasl")) {
      config.putAll(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN"));
      config.put("sasl.jaas.config", "%s required username=%s password=%s;"
          .formatted(PlainLoginModule.class.getName(), job.at("/sasl/username"), job.at("/sasl/password")));
    }
    try {
      if (job.get("action").asText().equals("produce")) produce(job, config);
      else consume(job, config);
    } catch (RuntimeException error) {
      printError(event("error"), error);
    }
  }

  static void produce(JsonNode job, Map<String, Object> config) throws IOException, InterruptedException {
    config.putAll(Map.of("acks", "all", "linger.ms", 50, "enable.idempotence", job.get("idempotent").asBoolean(),
        "compression.type", job.get("compression").asText()));
    boolean transactional = job.hasNonNull("transactionalId");
    if (transactional) config.put("transactional.id", job.get("transactionalId").asText());
    printLibrary(config);
    var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    if (transactional) producer.initTransactions();
    var pending = new LinkedHashMap<Integer, Future<RecordMetadata>>();
    int number = 0;
    for (var round : job.get("rounds")) {
      Thread.sleep(round.get("pauseMs").asLong());
      boolean begun = !transactional || attempt(event("error"), producer::beginTransaction);
      boolean succeeded = begun;
      for (var record : round.get("records")) {
        int id = record.get("id").asInt();
        var failure = event("failed").put("id", id);
        if (begun) succeeded &= attempt(failure, () -> pending.put(id, producer.send(toRecord(record))));
        else OUT.println(failure.put("message", "The transaction didn't begin."));
      }
      var end = round.get("end").asText();
      if (end.equals("continue")) continue;
      if (end.equals("close")) {
        attempt(event("error"), producer::flush);
        attempt(event("error"), producer::close);
      }
      for (int id : pending.keySet()) {
        succeeded &= attempt(event("failed").put("id", id),
            () -> OUT.println(event("confirmed").put("id", id).put("offset", "" + pending.get(id).get().offset())));
      }
      pending.clear();
      if (end.equals("close")) OUT.println(event("closed"));
      if (!transactional) continue;
      boolean committed = succeeded && end.equals("commit") && attempt(event("error"), producer::commitTransaction);
      if (!committed) attempt(event("error"), producer::abortTransaction);
      OUT.println(event("transaction").put("round", number++).put("committed", committed));
    }
  }

  static ProducerRecord<byte[], byte[]> toRecord(JsonNode json) {
    Integer partition = json.hasNonNull("partition") ? json.get("partition").asInt() : null;
    var record = new ProducerRecord<>(json.get("topic").asText(), partition, json.get("timestamp").asLong(),
        fromHex(json.get("key")), fromHex(json.get("value")));
    for (var pair : json.get("headers")) record.headers().add(pair.get("key").asText(), fromHex(pair.get("value")));
    return record;
  }

  static void consume(JsonNode job, Map<String, Object> config) throws IOException, InterruptedException {
    config.putAll(Map.of("group.id", job.get("group").asText(), "group.protocol", job.get("groupProtocol").asText(),
        "auto.offset.reset", job.path("offsetReset").asText("earliest"), "isolation.level", "read_committed",
        "auto.commit.interval.ms", 500));
    if (config.get("group.protocol").equals("classic")) {
      config.put("heartbeat.interval.ms", 500);
      if (job.has("requestTimeoutMs")) config.putAll(Map.of("session.timeout.ms", 6000, "max.poll.interval.ms", 6000));
    }
    if (job.has("assignor")) {
      var type = job.get("assignor").asText().equals("sticky") ? StickyAssignor.class : CooperativeStickyAssignor.class;
      config.put("partition.assignment.strategy", type.getName());
    }
    boolean commitsManually = JSON.convertValue(job.get("needs"), List.class).contains("commit");
    config.put("enable.auto.commit", !commitsManually);
    // The limit of a poll is a setting here, so all polls get the lowest one.
    job.path("calls").findValues("limit").stream().map(JsonNode::asInt).min(Integer::compare)
        .ifPresent(limit -> config.put("max.poll.records", limit));
    printLibrary(config);
    var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    if (job.has("calls")) {
      makeCalls(consumer, job.get("calls"));
      return;
    }
    consumer.subscribe(List.of(JSON.convertValue(job.get("topics"), String[].class)));
    boolean seekPending = job.has("seek");
    int printed = 0;
    while (!job.has("closeAfter") || printed < job.get("closeAfter").asInt()) {
      try {
        var records = consumer.poll(Duration.ofMillis(250));
        for (var record : records) {
          printRecord(record);
          if (job.has("processingMs")) Thread.sleep(job.get("processingMs").asLong());
        }
        printed += records.count();
        if (commitsManually && !records.isEmpty()) commit(consumer, records.nextOffsets());
        if (seekPending) seekPending = !seekIfDue(consumer, records, job.get("seek"));
      } catch (KafkaException error) {
        printError(event("error"), error);
        Thread.sleep(100);
      }
    }
    attempt(event("error"), consumer::close);
    OUT.println(event("closed"));
  }

  /** Makes the job's calls. If the last one is a poll, it repeats. */
  static void makeCalls(Consumer<byte[], byte[]> consumer, JsonNode calls) throws InterruptedException {
    for (int index = 0; ; index = Math.min(index + 1, calls.size() - 1)) {
      var call = calls.get(index);
      var result = event("returned");
      try {
        makeCall(consumer, call, result);
      } catch (RuntimeException error) {
        result.put("error", error.toString());
      }
      OUT.println(result);
      if (call.get("call").asText().equals("close")) return;
      Thread.sleep(call.path("workMs").asLong() + (result.has("error") ? 100 : 0));
    }
  }

  static void makeCall(Consumer<byte[], byte[]> consumer, JsonNode call, ObjectNode result) {
    var partition = toPartition(call);
    switch (call.get("call").asText()) {
      case "subscribe" ->
          consumer.subscribe(List.of(JSON.convertValue(call.get("topics"), String[].class)), new Listener());
      case "assign" -> consumer.assign(call.findParents("topic").stream().map(Adapter::toPartition).toList());
      case "poll" -> consumer.poll(Duration.ofMillis(call.get("timeoutMs").asLong())).forEach(Adapter::printRecord);
      case "pause" -> consumer.pause(Set.of(partition));
      case "resume" -> consumer.resume(Set.of(partition));
      case "seek" -> consumer.seek(partition, call.get("offset").asLong());
      case "seek-to-start" -> consumer.seekToBeginning(Set.of(partition));
      case "seek-to-end" -> consumer.seekToEnd(Set.of(partition));
      case "position" -> result.put("offset", "" + consumer.position(partition));
      case "commit" -> consumer.commitSync();
      case "committed" -> Optional.ofNullable(consumer.committed(Set.of(partition)).get(partition))
          .ifPresent(commit -> result.put("offset", "" + commit.offset()));
      case "close" -> consumer.close();
    }
  }

  static class Listener implements ConsumerRebalanceListener {
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) { print("assigned", partitions); }
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) { print("revoked", partitions); }

    static void print(String name, Collection<TopicPartition> partitions) {
      var line = event(name);
      var list = line.putArray("partitions");
      for (var each : partitions) list.addObject().put("topic", each.topic()).put("partition", each.partition());
      OUT.println(line);
    }
  }

  static TopicPartition toPartition(JsonNode json) {
    return new TopicPartition(json.path("topic").asText(), json.path("partition").asInt());
  }

  static void commit(Consumer<?, ?> consumer, Map<TopicPartition, OffsetAndMetadata> offsets) {
    if (!attempt(event("error"), () -> consumer.commitSync(offsets))) return;
    offsets.forEach((partition, next) -> OUT.println(event("committed").put("topic", partition.topic())
        .put("partition", partition.partition()).put("offset", "" + next.offset())));
  }

  /** Seeks if the records include the one to seek after, and returns whether they do. */
  static boolean seekIfDue(Consumer<?, ?> consumer, ConsumerRecords<?, ?> records, JsonNode seek) {
    var partition = toPartition(seek);
    long after = seek.get("after").asLong();
    if (records.records(partition).stream().noneMatch(record -> record.offset() == after)) return false;
    if (attempt(event("error"), () -> consumer.seek(partition, seek.get("to").asLong()))) OUT.println(event("seeked"));
    return true;
  }

  static void printLibrary(Map<String, Object> config) throws IOException {
    var build = new Properties();
    build.load(KafkaException.class.getResourceAsStream("/kafka/kafka-version.properties"));
    var settings = new TreeMap<>(config);
    settings.keySet().removeAll(Set.of("bootstrap.servers", "sasl.jaas.config"));
    var line = event("library").put("name", "kafka-clients").put("version", build.getProperty("version"));
    OUT.println(line.<ObjectNode>set("settings", JSON.valueToTree(settings)));
  }

  static void printRecord(ConsumerRecord<byte[], byte[]> record) {
    var line = event("record").put("topic", record.topic()).put("partition", record.partition())
        .put("offset", "" + record.offset()).put("timestamp", record.timestamp())
        .put("key", toHex(record.key())).put("value", toHex(record.value()));
    var headers = line.putArray("headers");
    for (var pair : record.headers()) headers.addObject().put("key", pair.key()).put("value", toHex(pair.value()));
    OUT.println(line);
  }

  interface Action { void run() throws Exception; }

  /** Returns whether the action succeeded. If it didn't, prints the failure with its message. */
  static boolean attempt(ObjectNode failure, Action action) {
    try {
      action.run();
      return true;
    } catch (Exception error) {
      printError(failure, error);
      return false;
    }
  }

  static void printError(ObjectNode event, Exception error) { OUT.println(event.put("message", error.toString())); }
  static ObjectNode event(String name) { return JSON.createObjectNode().put("event", name); }
  static byte[] fromHex(JsonNode hex) { return hex.isNull() ? null : HexFormat.of().parseHex(hex.asText()); }
  static String toHex(byte[] bytes) { return bytes == null ? null : HexFormat.of().formatHex(bytes); }
}
