import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;

/** Plays a use that the adapter can't: USE BOOTSTRAP NAME [SETTING=VALUE...]. Prints `done` or `wrong`, or throws. */
class Uses {
  static final Duration POLL = Duration.ofMillis(200);
  static final int TRIES = 50;
  final Map<String, Object> connection = new HashMap<>();
  final String name;
  final TopicPartition input, output;

  Uses(String[] args) {
    connection.put("bootstrap.servers", args[1]);
    for (var pair : List.of(args).subList(3, args.length)) connection.put(pair.split("=")[0], pair.split("=")[1]);
    name = args[2];
    input = new TopicPartition(name, 0);
    output = new TopicPartition(name, 1);
  }

  public static void main(String[] args) throws Exception {
    var uses = new Uses(args);
    var result = JsonNodeFactory.instance.objectNode().put("event", "done");
    try {
      switch (args[0]) {
        case "topics" -> uses.createAndDescribe();
        case "topic-settings" -> uses.changeSettings();
        case "group-offsets" -> uses.manageOffsets();
        case "read-process-write" -> uses.readProcessWrite();
        case "rebalance-commit" -> uses.commitInRebalance();
        default -> throw new IllegalArgumentException("unknown use " + args[0]);
      }
    } catch (WrongResult wrong) {
      result.put("event", "wrong").put("message", wrong.getMessage());
    }
    System.out.println(result);
  }

  void createAndDescribe() throws Exception {
    var admin = Admin.create(connection);
    admin.createTopics(List.of(new NewTopic(name, 2, (short) 1))).all().get();
    expectSoon("topic is listed", true, () -> admin.listTopics().names().get().contains(name));
    expect("partitions", 2, admin.describeTopics(List.of(name)).allTopicNames().get().get(name).partitions().size());
  }

  void changeSettings() throws Exception {
    var admin = Admin.create(connection);
    var settings = new HashMap<>(Map.of("cleanup.policy", "compact,delete", "message.timestamp.type", "CreateTime",
        "retention.ms", "-1", "segment.bytes", "52428800"));
    var unknown = "UnknownTopicOrPartitionException";
    expect("topic is unknown", true, failsWith(unknown, admin.describeTopics(List.of(name)).allTopicNames()));
    var topics = List.of(new NewTopic(name, 1, (short) -1).configs(settings));
    admin.createTopics(topics).all().get();
    expect("topic exists", true, failsWith("TopicExistsException", admin.createTopics(topics).all()));
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
    Callable<Object> describe = () -> {
      var described = admin.describeConfigs(List.of(topic), new DescribeConfigsOptions().includeSynonyms(true)).all();
      if (failsWith(unknown, described)) return unknown;
      var own = new HashMap<String, String>();
      for (var entry : described.get().get(topic).entries())
        if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) own.put(entry.name(), entry.value());
      own.keySet().retainAll(settings.keySet());
      return own;
    };
    expectSoon("the topic's settings", settings, describe);
    settings.put("retention.ms", "604800000");
    var change = new AlterConfigOp(new ConfigEntry("retention.ms", "604800000"), AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
    expectSoon("the changed settings", settings, describe);
  }

  void manageOffsets() throws Exception {
    var member = createConsumer(name);
    member.subscribe(List.of(name));
    var records = read(member, input, "0", "1", "2");
    member.commitSync(inputAt(3));
    var admin = Admin.create(connection);
    var groups = admin.listGroups(ListGroupsOptions.forConsumerGroups()).all().get();
    expect("group is listed", true, groups.stream().anyMatch(group -> name.equals(group.groupId())));
    Callable<Object> describe = () -> {
      var group = admin.describeConsumerGroups(List.of(name)).all().get().get(name);
      var assignments = group.members().stream().map(each -> each.assignment().topicPartitions()).toList();
      return List.of(group.groupState(), assignments);
    };
    Callable<Long> fetch = () -> getOffset(admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get());
    expect("group", List.of(GroupState.STABLE, List.of(Set.of(input))), describe.call());
    expect("committed offset", 3L, fetch.call());
    member.close();
    expectSoon("group after leaving", List.of(GroupState.EMPTY, List.of()), describe);
    var offsets = new ArrayList<Long>();
    for (var spec : List.of(OffsetSpec.earliest(), OffsetSpec.latest(),
        OffsetSpec.forTimestamp(records.get(1).timestamp()), OffsetSpec.forTimestamp(records.get(1).timestamp() - 1),
        OffsetSpec.forTimestamp(records.get(1).timestamp() + 1000), OffsetSpec.maxTimestamp()))
      offsets.add(admin.listOffsets(Map.of(input, spec)).partitionResult(input).get().offset());
    expect("offsets", List.of(0L, 3L, 1L, 1L, -1L, 1L), offsets);
    admin.alterConsumerGroupOffsets(name, inputAt(1)).all().get();
    expect("offset after the reset", 1L, fetch.call());
  }

  void readProcessWrite() throws Exception {
    var old = createProducer();
    beginAndWrite(old, "open");
    readOutput(0, "plain");
    var member = createConsumer(name);
    member.subscribe(List.of(name));
    read(member, input, "0", "1", "2");
    var producer = createProducer();
    beginAndWrite(producer, "first");
    producer.sendOffsetsToTransaction(inputAt(1), member.groupMetadata());
    producer.commitTransaction();
    long aborted = beginAndWrite(producer, "aborted");
    producer.sendOffsetsToTransaction(inputAt(2), member.groupMetadata());
    producer.abortTransaction();
    expectSoon("offset after the abort", 1L, () -> getOffset(member.committed(Set.of(input))));
    producer.beginTransaction();
    producer.sendOffsetsToTransaction(inputAt(2), member.groupMetadata());
    producer.commitTransaction();
    expectSoon("offset without records", 2L, () -> getOffset(member.committed(Set.of(input))));
    long second = beginAndWrite(producer, "second");
    producer.sendOffsetsToTransaction(inputAt(3), member.groupMetadata());
    producer.commitTransaction();
    expectSoon("offset after the commit", 3L, () -> getOffset(member.committed(Set.of(input))));
    expect("old producer is fenced", true, isFenced(old));
    expect("written offsets grow", true, 0 < aborted && aborted < second);
    readOutput(0, "plain", "first", "second");
    readOutput(aborted, "second");
    readOutput(second, "second");
  }

  void commitInRebalance() throws Exception {
    var first = createConsumer(name);
    first.subscribe(List.of(name), new ConsumerRebalanceListener() {
      public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
      public void onPartitionsLost(Collection<TopicPartition> partitions) {}
      public void onPartitionsRevoked(Collection<TopicPartition> partitions) { first.commitSync(inputAt(3)); }
    });
    read(first, input, "0", "1", "2");
    var second = createConsumer(name);
    second.subscribe(List.of(name));
    while (first.assignment().size() != 1 || second.assignment().size() != 1) {
      second.poll(POLL);
      first.poll(POLL);
    }
    expect("committed offset", 3L, getOffset(first.committed(Set.of(input))));
  }

  Consumer<String, String> createConsumer(String group) {
    var config = new HashMap<>(connection);
    config.putAll(Map.of("group.protocol", "classic", "auto.offset.reset", "earliest", "enable.auto.commit", false,
        "isolation.level", "read_committed"));
    if (group != null) config.put("group.id", group);
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }

  Producer<String, String> createProducer() {
    var config = new HashMap<>(connection);
    config.put("transactional.id", name);
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    return producer;
  }

  long beginAndWrite(Producer<String, String> producer, String value) throws Exception {
    producer.beginTransaction();
    return producer.send(new ProducerRecord<>(name, output.partition(), null, value)).get().offset();
  }

  void readOutput(long offset, String... values) throws Exception {
    try (var reader = createConsumer(null)) {
      reader.assign(Set.of(output));
      reader.seek(output, offset);
      read(reader, output, values);
      expectSoon("position is the end offset", true, () -> {
        expect("further records", 0, reader.poll(POLL).count());
        return Objects.equals(reader.position(output), reader.endOffsets(Set.of(output)).get(output));
      });
    }
  }

  /** Reads until it has as many records as `values`, or the last of them. */
  static List<ConsumerRecord<String, String>> read(Consumer<String, String> consumer, TopicPartition partition,
      String... values) {
    var records = new ArrayList<ConsumerRecord<String, String>>();
    var last = values[values.length - 1];
    while (records.size() < values.length && records.stream().noneMatch(record -> last.equals(record.value())))
      records.addAll(consumer.poll(POLL).records(partition));
    expect("records", List.of(values), records.stream().map(ConsumerRecord::value).toList());
    return records;
  }

  Map<TopicPartition, OffsetAndMetadata> inputAt(long offset) { return Map.of(input, new OffsetAndMetadata(offset)); }

  Long getOffset(Map<TopicPartition, OffsetAndMetadata> offsets) {
    return offsets.get(input) == null ? null : offsets.get(input).offset();
  }

  static boolean isFenced(Producer<?, ?> producer) {
    try {
      producer.commitTransaction();
      return false;
    } catch (KafkaException error) {
      return true;
    }
  }

  /** Throws any other exception. */
  static boolean failsWith(String exception, Future<?> result) throws Exception {
    try {
      result.get();
      return false;
    } catch (ExecutionException error) {
      if (error.getCause().getClass().getSimpleName().equals(exception)) return true;
      throw error;
    }
  }

  static void expect(String what, Object expected, Object actual) {
    if (!expected.equals(actual)) throw new WrongResult(what + ": expected " + expected + ", got " + actual);
  }

  static void expectSoon(String what, Object expected, Callable<?> find) throws Exception {
    for (int tries = 1; tries < TRIES; tries++) {
      if (expected.equals(find.call())) return;
      Thread.sleep(POLL.toMillis());
    }
    expect(what, expected, find.call());
  }

  static class WrongResult extends RuntimeException {
    WrongResult(String message) { super(message); }
  }
}
