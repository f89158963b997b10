import java.nio.ByteBuffer;
import java.util.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.runtime.distributed.*;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.ProcessId;
import org.apache.kafka.streams.processor.internals.assignment.*;
import org.apache.kafka.streams.state.HostInfo;

/**
 * What Connect's workers and Streams' instances tell their groups, as their own code writes it: NAME, version and hex on a line.
 * Run once by hand, with the jars of kafka-clients, kafka-streams, connect-runtime and slf4j-api on the class path:
 * {@code java -cp JARS ClientProtocols.java > ../../test/core/protocol/data/client-protocols.txt}
 */
public final class ClientProtocols {
    public static void main(String[] args) {
        List<ConnectorTaskId> tasks = List.of(new ConnectorTaskId("sink", 0), new ConnectorTaskId("sink", 1));
        print("ConnectMetadata", 0, ConnectProtocol.serializeMetadata(new ConnectProtocol.WorkerState("http://w1:8083/", 42L)));
        print("ConnectAssignment", 0, ConnectProtocol.serializeAssignment(new ConnectProtocol.Assignment(
            (short) 0, "w1-1234", "http://w1:8083/", 42L, List.of("sink"), tasks)));
        ExtendedAssignment held = new ExtendedAssignment((short) 1, (short) 0, "w1-1234", "http://w1:8083/", 42L,
            List.of("sink"), tasks, List.of("source"), List.of(new ConnectorTaskId("source", 2)), 300_000);
        for (boolean sessioned : new boolean[] {false, true}) {
            int version = sessioned ? 2 : 1;
            print("ConnectMetadata", version, IncrementalCooperativeConnectProtocol.serializeMetadata(
                new ExtendedWorkerState("http://w1:8083/", 43L, held), sessioned));
            print("ConnectMetadata", version, IncrementalCooperativeConnectProtocol.serializeMetadata(
                new ExtendedWorkerState("http://w1:8083/", -1L, null), sessioned));
            print("ConnectAssignment", version, IncrementalCooperativeConnectProtocol.serializeAssignment(held, sessioned));
        }
        Map<TaskId, Set<TopicPartition>> standby = new LinkedHashMap<>();
        standby.put(new TaskId(1, 2), new LinkedHashSet<>(List.of(new TopicPartition("orders", 2), new TopicPartition("stock", 2))));
        Map<HostInfo, Set<TopicPartition>> hosts = new LinkedHashMap<>();
        hosts.put(new HostInfo("app-1", 7070), new LinkedHashSet<>(List.of(new TopicPartition("orders", 0), new TopicPartition("stock", 0))));
        Map<HostInfo, Set<TopicPartition>> standbyHosts = Map.of(new HostInfo("app-2", 7071), Set.of(new TopicPartition("orders", 2)));
        Map<TaskId, Long> sums = new TreeMap<>();
        sums.put(new TaskId(0, 0), 100L);
        sums.put(new TaskId(0, 1), -2L);
        for (int version = 1; version <= 11; version++) {
            AssignmentInfo assignment = new AssignmentInfo(version, 11, List.of(new TaskId(0, 0), new TaskId(0, 1)), standby, hosts, standbyHosts, 0);
            assignment.setNextRebalanceTime(1_796_000_000_000L);
            print("AssignmentInfo", version, assignment.encode());
            if (version >= 10) {
                print("AssignmentInfo", version, new AssignmentInfo(version, 11, List.of(new TaskId(0, 0, "main")), Map.of(), hosts, Map.of(), 1).encode());
            }
            try {
                print("SubscriptionInfoData", version, new SubscriptionInfo(version, 11, new ProcessId(new UUID(1, 2)), "app-1:7070", sums,
                    (byte) 7, 0, new TreeMap<>(Map.of("rack", "r1"))).encode());
            } catch (RuntimeException error) {
                System.err.println("SubscriptionInfoData " + version + ": " + error);
            }
        }
    }

    private static void print(String name, int version, ByteBuffer bytes) {
        StringBuilder hex = new StringBuilder();
        ByteBuffer copy = bytes.duplicate();
        while (copy.hasRemaining()) hex.append(String.format("%02x", copy.get()));
        System.out.println(name + " " + version + " " + hex);
    }
}
