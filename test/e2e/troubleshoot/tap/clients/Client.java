import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;

/** Runs jobs with the Java client. ../clients.ts describes the lines. */
public final class Client {
    public static void main(String[] args) {
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> new Thread(() -> run(line.split("\t"))).start());
        System.exit(0);
    }

    private static void run(String[] job) {
        var config = new HashMap<String, Object>(Map.of("bootstrap.servers", job[1], "enable.metrics.push", "false"));
        for (int i = 6; i < job.length; i++) config.put(job[i].split("=")[0], job[i].split("=", 2)[1]);
        var done = new ConcurrentLinkedQueue<String>();
        try {
            if (job[0].equals("consume")) consume(config, job[2], Integer.parseInt(job[3]), done);
            else produce(config, job, done);
        } catch (Exception error) {
            error.printStackTrace();
        }
        System.out.println(job[2] + " " + String.join(" ", done));
    }

    private static void produce(Map<String, Object> config, String[] job, Queue<String> done) throws InterruptedException {
        config.putAll(Map.of("batch.size", 1200, "request.timeout.ms", 10000, "enable.idempotence", job[5]));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < Integer.parseInt(job[3]); i++) {
                String value = String.format("%0100d", i);
                producer.send(new ProducerRecord<>(job[2], i % 2, null, value), (written, error) -> {
                    if (error == null) done.add(value);
                });
                Thread.sleep(Integer.parseInt(job[4]));
            }
        }
    }

    private static void consume(Map<String, Object> config, String topic, int count, Queue<String> done) {
        config.putAll(Map.of("group.id", topic, "auto.offset.reset", "earliest", "max.partition.fetch.bytes", 1500));
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (done.size() < count) consumer.poll(Duration.ofMillis(100)).forEach(record -> done.add(record.value()));
        }
    }
}
