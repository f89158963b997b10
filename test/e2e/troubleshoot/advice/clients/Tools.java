// Runs Kafka's tools in one JVM. Each line of input has the words of a command as JSON, and gets a line with the result.
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.*;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.*;
import org.apache.kafka.common.utils.internals.Exit;

public class Tools {
  static final Map<String, String> CLASSES = Map.ofEntries(
      Map.entry("kafka-acls.sh", "org.apache.kafka.tools.AclCommand"),
      Map.entry("kafka-configs.sh", "org.apache.kafka.tools.ConfigCommand"),
      Map.entry("kafka-consumer-groups.sh", "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand"),
      Map.entry("kafka-delete-records.sh", "org.apache.kafka.tools.DeleteRecordsCommand"),
      Map.entry("kafka-features.sh", "org.apache.kafka.tools.FeatureCommand"),
      Map.entry("kafka-get-offsets.sh", "org.apache.kafka.tools.GetOffsetShell"),
      Map.entry("kafka-leader-election.sh", "org.apache.kafka.tools.LeaderElectionCommand"),
      Map.entry("kafka-log-dirs.sh", "org.apache.kafka.tools.LogDirsCommand"),
      Map.entry("kafka-metadata-quorum.sh", "org.apache.kafka.tools.MetadataQuorumCommand"),
      Map.entry("kafka-reassign-partitions.sh", "org.apache.kafka.tools.reassign.ReassignPartitionsCommand"),
      Map.entry("kafka-share-groups.sh", "org.apache.kafka.tools.consumer.group.ShareGroupCommand"),
      Map.entry("kafka-topics.sh", "org.apache.kafka.tools.TopicCommand"),
      Map.entry("kafka-transactions.sh", "org.apache.kafka.tools.TransactionsCommand"));

  static final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  static Map<String, Object> result;

  public static void main(String[] args) throws Exception {
    PrintStream results = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    System.setErr(System.out);
    Exit.setExitProcedure((code, message) -> {
      end(code);
      throw new Error("exit");
    });
    ObjectMapper json = new ObjectMapper();
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line; (line = lines.readLine()) != null; ) {
      printed.reset();
      result = null;
      run(json.readValue(line, String[].class));
      results.println(json.writeValueAsString(result));
    }
    System.exit(0);
  }

  static void run(String[] words) throws Exception {
    Object args = Arrays.copyOfRange(words, 1, words.length);
    try {
      Class.forName(CLASSES.get(words[0])).getMethod("main", String[].class).invoke(null, args);
      end(0);
    } catch (InvocationTargetException error) {
      System.out.println(error.getCause());
      end(1);
    }
  }

  /** Only the first end counts: a tool may catch the error that replaces its exit, and go on. */
  static void end(int code) {
    if (result == null) result = Map.of("code", code, "output", printed.toString(StandardCharsets.UTF_8));
  }
}
