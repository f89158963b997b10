import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.Consumed;

/** The group NAME, its topic NAME-events, and its clients NAME-1, NAME-2 and so on. */
class Scene {
  static final Duration POLL = Duration.ofMillis(500);
  static final int HOUR_MS = 3_600_000;

  final String group;
  final String topic;
  final Admin admin;
  List<TopicPartition> partitions;
  private final String address;
  private final String folder;
  private final Feed feed;

  Scene(String group, String address, String folder, Feed feed) {
    this.group = group;
    this.topic = group + "-events";
    this.address = address;
    this.folder = folder;
    this.feed = feed;
    this.admin = feed.admin;
  }

  Scene create(int partitionCount) throws Exception {
    partitions = feed.create(topic, partitionCount);
    return this;
  }

  /** Fills the topic as if it had got records for so long. */
  Scene withPast(int seconds) throws Exception {
    return withPast(seconds, Map.of());
  }

  Scene withPast(int seconds, Map<Integer, String> oddValues) throws Exception {
    for (TopicPartition partition : partitions) feed.writePast(partition, seconds, oddValues);
    return this;
  }

  /** Lets records arrive from now on. */
  Scene flow() {
    feed.flow(partitions);
    return this;
  }

  /** Returns a consumer that hasn't subscribed. It only commits when you tell it to. */
  Consumer<String, String> consumer(int number, Map<String, Object> settings) {
    Map<String, Object> all = clientSettings(number);
    all.putAll(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", false, "max.poll.interval.ms", HOUR_MS));
    all.putAll(settings);
    return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
  }

  /** Returns a member of the group. */
  Member member(int number, Map<String, Object> settings) {
    Consumer<String, String> consumer = consumer(number, settings);
    consumer.subscribe(List.of(topic));
    return new Member(consumer);
  }

  /** Lets an earlier member commit this offset for each partition, and leave. */
  Scene committedAt(long offset) {
    try (Member member = member(0, Map.of())) {
      member.pollUntilItHas(partitions.size());
      Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
      for (TopicPartition partition : partitions) offsets.put(partition, new OffsetAndMetadata(offset));
      member.consumer.commitSync(offsets);
    }
    return this;
  }

  /** Returns a producer with the transactional ID NAME-writer. */
  Producer<String, String> transactionalProducer(int timeoutMs) {
    String id = group + "-writer";
    Producer<String, String> producer =
        Feed.producer(address, Map.of("client.id", id, "transactional.id", id, "transaction.timeout.ms", timeoutMs));
    producer.initTransactions();
    return producer;
  }

  /** Begins a transaction, and writes five records in it. */
  void begin(Producer<String, String> producer) {
    producer.beginTransaction();
    for (int i = 0; i < 5; i++) producer.send(new ProducerRecord<>(topic, 0, null, Feed.VALUE));
    producer.flush();
  }

  /** Starts a share consumer, and waits for its first records. */
  void share(int msPerRecord, Map<String, Object> settings) throws Exception {
    ConfigEntry earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
    ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
    admin.incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET)))).all().get();
    Map<String, Object> all = clientSettings(1);
    all.putAll(settings);
    ShareConsumer<String, String> consumer = new KafkaShareConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(topic));
    CountDownLatch polls = new CountDownLatch(2);
    Clients.forever(() -> {
      int count = consumer.poll(POLL).count();
      if (count > 0) polls.countDown();
      Clients.sleep((long) count * msPerRecord);
    });
    polls.await();
  }

  /** Starts a Streams application, and waits for its first record. */
  void streams(int msPerRecord, Map<String, Object> settings) throws Exception {
    CountDownLatch first = new CountDownLatch(1);
    StreamsBuilder builder = new StreamsBuilder();
    builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String())).foreach((key, value) -> {
      first.countDown();
      Clients.sleep(msPerRecord);
    });
    Properties all = new Properties();
    all.putAll(Map.of("bootstrap.servers", address, "application.id", group, "client.id", group + "-1", "state.dir", folder));
    all.putAll(settings);
    new KafkaStreams(builder.build(), all).start();
    first.await();
  }

  private Map<String, Object> clientSettings(int number) {
    return new HashMap<>(Map.of(
        "bootstrap.servers", address, "group.id", group, "client.id", group + "-" + number, "enable.metrics.push", false));
  }
}
