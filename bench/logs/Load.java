import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** `Load BROKER`: keeps retention and compaction busy, with transactions that commit and abort, until its input ends. */
public class Load {
    public static void main(String[] args) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[0]))) {
            Map<String, String> compacted = Map.of("cleanup.policy", "compact", "segment.bytes", "1048576",
                "min.cleanable.dirty.ratio", "0.01", "delete.retention.ms", "500");
            admin.createTopics(List.of(
                new NewTopic("retained", 2, (short) 1).configs(Map.of("segment.bytes", "1048576", "retention.bytes", "20000000")),
                new NewTopic("compacted", 2, (short) 1).configs(compacted))).all().get();
        }
        for (String id : List.of("a", "b")) new Thread(() -> produce(args[0], id)).start();
        System.in.read();
        Runtime.getRuntime().halt(0);
    }

    static void produce(String broker, String id) {
        Map<String, Object> config = Map.of("bootstrap.servers", broker, "transactional.id", id, "compression.type", id.equals("a") ? "none" : "lz4");
        var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        Random random = new Random(id.hashCode());
        producer.initTransactions();
        for (int round = 0; ; round++) {
            producer.beginTransaction();
            for (int i = 0; i < 200; i++) {
                byte[] value = new byte[4000];
                random.nextBytes(value);
                byte[] key = String.valueOf(random.nextInt(2000)).getBytes();
                producer.send(new ProducerRecord<>(i % 4 == 0 ? "compacted" : "retained", key, i % 40 == 0 ? null : value));
            }
            producer.flush();
            if (random.nextInt(3) == 0) producer.abortTransaction();
            else producer.commitTransaction();
            if (round == 100) System.out.println("busy");
        }
    }
}
