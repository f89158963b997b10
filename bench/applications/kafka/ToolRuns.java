import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.tools.ConfigCommand;
import org.apache.kafka.tools.GetOffsetShell;
import org.apache.kafka.tools.TopicCommand;
import org.apache.kafka.tools.consumer.group.ConsumerGroupCommand;

/** The runs of Kafka's command-line tools. */
class ToolRuns {
    static void topics(Run run) throws Exception {
        var tool = new Tool(run, "kafka-topics", TopicCommand::main);
        tool.change("--create --topic " + run.id + " --partitions 2 --config retention.ms=3600000", "Created topic");
        tool.read("--list", "^" + run.id + "$");
        tool.read("--describe --topic " + run.id,
            "PartitionCount: 2 .*retention.ms=3600000\\b", "Partition: 0 Leader: \\d", "Partition: 1 Leader: \\d");
    }

    static void configs(Run run) throws Exception {
        var tool = new Tool(run, "kafka-configs", ConfigCommand::main);
        String topic = " --topic " + Topic.create(run, "in", 1).name();
        tool.change("--alter --add-config retention.ms=7200000,cleanup.policy=compact" + topic, "Completed updating");
        tool.read("--describe" + topic, "^ retention.ms=7200000 ", "^ cleanup.policy=compact ");
        tool.change("--alter --delete-config cleanup.policy" + topic, "Completed updating");
        tool.read("--describe --all" + topic, "^ retention.ms=7200000 ", "^ cleanup.policy=delete ");
    }

    static void groups(Run run) throws Exception {
        var tool = new Tool(run, "kafka-consumer-groups", ConsumerGroupCommand::main);
        var topic = Topic.create(run, "in", 1);
        topic.write(Topic.numbers(0, 10));
        String describe = "--describe --group " + run.id;
        String row = topic.name() + " 0 ";
        try (var member = join(topic)) {
            for (int count = 0; count < 4; ) count += member.poll(Duration.ofMillis(100)).count();
            member.commitSync();
            tool.read("--list", "^" + run.id + "$");
            tool.read(describe, row + "4 10 6 \\S{2,}");
            tool.read(describe + " --state", " Stable 1\\b");
        }
        String reset = "--reset-offsets --execute --group " + run.id + " --topic " + topic.name();
        tool.change(reset + " --to-earliest", row + "0\\b");
        tool.read(describe, row + "0 10 10 -");
        tool.change(reset + " --to-datetime " + Instant.ofEpochMilli(Topic.timeOf(7) - 500), row + "7\\b");
        tool.read(describe, row + "7 10 3 -");
    }

    static void offsets(Run run) throws Exception {
        var tool = new Tool(run, "kafka-get-offsets", GetOffsetShell::main);
        var topic = Topic.create(run, "in", 1);
        topic.write(List.of("0", "1", "2"));
        topic.write(List.of("3", "9", "4"));
        String time = "--topic " + topic.name() + " --time ";
        tool.read(time + "earliest", ":0:0$");
        tool.read(time + "latest", ":0:6$");
        tool.read(time + (Topic.timeOf(1) - 500), ":0:1$");
        tool.read(time + Topic.timeOf(10), "\\A\\z");
        tool.read(time + "max-timestamp", ":0:4$");
    }

    private static KafkaConsumer<String, String> join(Topic topic) {
        Run run = topic.run();
        run.step("set-up: read in a group");
        Map<String, Object> settings = Map.of("bootstrap.servers", run.address, "client.id", "bench", "group.id", run.id,
            "auto.offset.reset", "earliest", "enable.auto.commit", false, "max.poll.records", 1);
        var member = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        member.subscribe(List.of(topic.name()));
        return member;
    }
}
