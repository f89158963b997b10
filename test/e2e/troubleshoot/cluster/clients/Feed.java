import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates topics, and writes 10 records a second to each partition that flows. */
class Feed {
  static final int PER_SECOND = 10;
  /** The tests look for `card-4111` in what kwire prints and records. */
  static final String VALUE = "{\"order\":17,\"payment\":\"card-4111\",\"state\":\"paid\"}";

  final Admin admin;
  private final Producer<String, String> producer;
  private final List<TopicPartition> flowing = new CopyOnWriteArrayList<>();

  Feed(String address) {
    admin = Admin.create(Map.of("bootstrap.servers", address));
    // Without idempotence, a new leader that isn't ready can't leave a gap in the sequence numbers.
    producer = producer(address, Map.of("client.id", "feed", "enable.idempotence", false, "linger.ms", 20));
    Clients.forever(() -> {
      for (TopicPartition partition : flowing)
        for (int i = 0; i < PER_SECOND / 2; i++) send(partition, System.currentTimeMillis(), VALUE);
      Clients.sleep(500);
    });
  }

  static Producer<String, String> producer(String address, Map<String, Object> settings) {
    Map<String, Object> all = new HashMap<>(settings);
    all.put("bootstrap.servers", address);
    all.put("enable.metrics.push", false);
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  /** Creates a topic, and waits until each leader has taken a record. So offset 0 is an hour old. */
  List<TopicPartition> create(String topic, int count) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, Optional.of(count), Optional.empty()))).all().get();
    List<TopicPartition> partitions = new ArrayList<>();
    for (int i = 0; i < count; i++) partitions.add(new TopicPartition(topic, i));
    for (TopicPartition partition : partitions) send(partition, System.currentTimeMillis() - 3_600_000, VALUE).get();
    return partitions;
  }

  /** Writes the records of the last seconds, with their times. `odd` has other values for some offsets. */
  void writePast(TopicPartition partition, int seconds, Map<Integer, String> odd) throws Exception {
    long start = System.currentTimeMillis() - seconds * 1000L;
    Future<?> last = null;
    for (int offset = 1; offset < seconds * PER_SECOND; offset++)
      last = send(partition, start + offset * 1000L / PER_SECOND, odd.getOrDefault(offset, VALUE));
    last.get();
  }

  void flow(List<TopicPartition> partitions) {
    flowing.addAll(partitions);
  }

  private Future<RecordMetadata> send(TopicPartition partition, long time, String value) {
    return producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), time, "card-4111", value));
  }
}
