// Does with Java what its adapter doesn't. ../applications.ts describes the arguments.
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

public class Application {
  static String address;

  public static void main(String[] args) throws Exception {
    address = args[0];
    String name = args[1];
    List<String> topics = List.of(name + "-a", name + "-b");
    for (String acks : List.of("0", "1", "all"))
      try (var producer = openProducer("acks", acks)) {
        producer.send(new ProducerRecord<>(topics.get(0), "value")).get();
      }
    for (String protocol : List.of("classic", "consumer")) {
      Map<String, Object> settings =
          Map.of("bootstrap.servers", address, "group.id", name + protocol, "group.protocol", protocol);
      try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
          var producer = openProducer("transactional.id", name)) {
        if (protocol.equals("classic")) consumer.subscribe(topics);
        else consumer.subscribe(new SubscriptionPattern(name + "-[ab]"));
        while (consumer.assignment().isEmpty()) consumer.poll(Duration.ofMillis(100));
        consumer.poll(Duration.ofSeconds(2));
        consumer.pause(consumer.assignment().stream().skip(1).toList());
        consumer.poll(Duration.ofSeconds(2));
        consumer.listTopics();
        consumer.offsetsForTimes(Map.of(new TopicPartition(topics.get(0), 0), 1L));
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (var partition : consumer.assignment())
          offsets.put(partition, new OffsetAndMetadata(1, Optional.of(0), ""));
        producer.initTransactions();
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
        producer.commitTransaction();
        offsets.forEach(consumer::seek);
        consumer.poll(Duration.ofSeconds(1));
      }
    }
  }

  static KafkaProducer<String, String> openProducer(String setting, String value) {
    Map<String, Object> settings = Map.of("bootstrap.servers", address, setting, value);
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }
}
