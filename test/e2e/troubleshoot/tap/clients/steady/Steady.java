import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.*;

/** Produces at a steady rate with the Java client. ../../verdict/programs.ts describes the arguments. */
public final class Steady {
    private static final String BOOTSTRAP = System.getenv("KWIRE_BOOTSTRAP");
    private static final Map<String, String> app = new HashMap<>();
    private static final Set<Integer> confirmed = new ConcurrentSkipListSet<>();
    private static final Queue<Integer> failed = new ConcurrentLinkedQueue<>();
    private static volatile boolean isDone;

    public static void main(String[] args) throws InterruptedException {
        var config = new HashMap<String, Object>(Map.of("bootstrap.servers", BOOTSTRAP, "enable.metrics.push", "false"));
        for (String arg : args) {
            String[] pair = arg.split("=", 2);
            if (pair[0].startsWith("app.")) app.put(pair[0].substring(4), pair[1]);
            else config.put(pair[0], pair[1]);
        }
        var consumer = new Thread(Steady::consume);
        if (app.containsKey("group")) consumer.start();
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            if (config.containsKey("transactional.id")) produceInTransactions(producer);
            else produce(producer);
        } catch (KafkaException error) {
            error.printStackTrace();
        }
        isDone = true;
        consumer.join();
        System.out.println("confirmed " + confirmed);
    }

    private static int setting(String name) {
        return Integer.parseInt(app.getOrDefault(name, "0"));
    }

    private static ProducerRecord<String, String> record(int number) {
        String key = setting("keys") == 0 ? null : "customer-" + number % setting("keys");
        return new ProducerRecord<>(app.get("topic"), number % setting("partitions"), key, String.format("%0100d", number));
    }

    private static void send(Producer<String, String> producer, int number) {
        producer.send(record(number), (written, error) -> (error == null ? confirmed : failed).add(number));
    }

    private static void resend(Producer<String, String> producer) {
        if (app.containsKey("resend")) for (int left = failed.size(); left > 0; left--) send(producer, failed.remove());
    }

    private static void produce(Producer<String, String> producer) throws InterruptedException {
        for (int number = 0; number < setting("count"); number++) {
            resend(producer);
            send(producer, number);
            Thread.sleep(setting("pause.ms"));
        }
        for (int round = 0; round < setting("tries"); round++) {
            producer.flush();
            resend(producer);
        }
    }

    private static void produceInTransactions(Producer<String, String> producer) throws InterruptedException {
        producer.initTransactions();
        for (int first = 0; first < setting("count"); first += setting("transaction.size"))
            for (int tries = 0; tries < setting("tries") && !confirmed.contains(first); tries++)
                transact(producer, first, first + setting("transaction.size"));
    }

    private static void transact(Producer<String, String> producer, int first, int end) throws InterruptedException {
        producer.beginTransaction();
        try {
            for (int number = first; number < end; number++) {
                producer.send(record(number));
                Thread.sleep(setting("pause.ms"));
            }
            producer.commitTransaction();
            for (int number = first; number < end; number++) confirmed.add(number);
        } catch (KafkaException error) {
            error.printStackTrace();
            producer.abortTransaction();
        }
    }

    private static void consume() {
        Map<String, Object> config = Map.of("bootstrap.servers", BOOTSTRAP, "enable.metrics.push", "false",
            "group.id", app.get("group"), "auto.offset.reset", "earliest", "auto.commit.interval.ms", 1000,
            "heartbeat.interval.ms", 1000, "isolation.level", "read_committed");
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(app.get("topic")));
            while (!isDone) consumer.poll(Duration.ofMillis(100));
        }
    }
}
