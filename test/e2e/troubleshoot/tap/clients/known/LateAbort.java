import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** Four transactions of three records. The second is aborted on purpose. If that abort is late, kafka-clients 3.8.0 loses a record (KAFKA-17754). */
public class LateAbort {
  public static void main(String[] args) throws Exception {
    String bootstrap = System.getenv("KWIRE_BOOTSTRAP");
    String topic = "case-" + UUID.randomUUID();
    try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      admin.createTopics(List.of(new NewTopic(topic, 3, (short) 1))).all().get();
    }

    var committed = new TreeSet<Integer>();
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "transactional.id", topic, "request.timeout.ms", 1000);
    try (var producer = new KafkaProducer<>(settings, new IntegerSerializer(), new IntegerSerializer())) {
      producer.initTransactions();
      for (int first = 0; first < 12; first += 3) {
        producer.beginTransaction();
        for (int number = first; number < first + 3; number++) {
          producer.send(new ProducerRecord<>(topic, number % 3, number, number)).get();
          Thread.sleep(1500);
        }
        if (first == 3) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
          committed.addAll(List.of(first, first + 1, first + 2));
        }
      }
    }

    var stored = new TreeSet<Integer>();
    settings = Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed", "auto.offset.reset", "earliest");
    try (var consumer = new KafkaConsumer<>(settings, new IntegerDeserializer(), new IntegerDeserializer())) {
      consumer.assign(List.of(new TopicPartition(topic, 0), new TopicPartition(topic, 1), new TopicPartition(topic, 2)));
      for (long end = System.currentTimeMillis() + 4000; System.currentTimeMillis() < end; ) {
        consumer.poll(Duration.ofMillis(200)).forEach(record -> stored.add(record.value()));
      }
    }
    System.out.println("truth: committed " + committed + ", the log has " + stored);
  }
}
