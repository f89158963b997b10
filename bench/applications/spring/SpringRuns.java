import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.util.backoff.FixedBackOff;

/** The run of Spring for Apache Kafka. */
class SpringRuns {
    private static final String BAD_ORDER = "3";

    /** A service copies orders in transactions, and sends a bad one to a dead-letter topic. It starts twice. */
    static void orders(Run run) throws Exception {
        var input = new Topic(run, run.id + "-in", 2);
        var output = new Topic(run, run.id + "-out", 2);
        var deadLetters = new Topic(run, input.name() + "-dlt", 2);
        for (int end : List.of(6, 12)) {
            for (var topic : List.of(input, output, deadLetters)) declare(topic);
            input.write(Topic.numbers(end - 6, end));
            run.step("start the service");
            var producers = new DefaultKafkaProducerFactory<>(
                Map.of("bootstrap.servers", run.address), new StringSerializer(), new StringSerializer());
            producers.setTransactionIdPrefix(run.id + "-");
            var service = createService(input, output, new KafkaTemplate<>(producers));
            service.start();
            var goodOrders = new ArrayList<>(Topic.numbers(0, end));
            goodOrders.remove(BAD_ORDER);
            output.expect("process " + end + " orders", goodOrders);
            deadLetters.expect("read the dead letters", List.of(BAD_ORDER));
            run.step("stop the service");
            service.stop();
            producers.destroy();
        }
    }

    private static void declare(Topic topic) {
        topic.run().step("declare a topic");
        var admin = new KafkaAdmin(Map.of("bootstrap.servers", topic.run().address));
        admin.setModifyTopicConfigs(true);
        admin.createOrModifyTopics(
            TopicBuilder.name(topic.name()).partitions(topic.partitions()).config("retention.ms", "86400000").build());
    }

    private static KafkaMessageListenerContainer<String, String> createService(
        Topic input, Topic output, KafkaTemplate<String, String> template) {
        var properties = new ContainerProperties(input.name());
        properties.setKafkaAwareTransactionManager(new KafkaTransactionManager<>(template.getProducerFactory()));
        properties.setMessageListener((MessageListener<String, String>) record -> {
            template.send(output.name(), record.key(), record.value()).join();
            if (record.value().equals(BAD_ORDER)) throw new IllegalStateException(Run.PLANNED);
        });
        Map<String, Object> settings = Map.of("bootstrap.servers", input.run().address, "group.id", input.run().id,
            "auto.offset.reset", "earliest", "isolation.level", "read_committed");
        var consumers = new DefaultKafkaConsumerFactory<>(settings, new StringDeserializer(), new StringDeserializer());
        var service = new KafkaMessageListenerContainer<>(consumers, properties);
        service.setAfterRollbackProcessor(new DefaultAfterRollbackProcessor<>(
            new DeadLetterPublishingRecoverer(template), new FixedBackOff(0, 1), template, true));
        return service;
    }
}
