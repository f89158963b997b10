import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.properties.MetaPropertiesEnsemble;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.snapshot.FileRawSnapshotReader;
import org.apache.kafka.snapshot.RecordsSnapshotReader;
import org.apache.kafka.snapshot.Snapshots;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.apache.kafka.storage.internals.checkpoint.OffsetCheckpointFile;
import org.apache.kafka.storage.internals.checkpoint.PartitionMetadataFile;
import org.apache.kafka.storage.internals.epoch.LeaderEpochFileCache;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.TransactionIndex;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.tools.DumpLogSegments;

/**
 * Prints a line for each folder in FOLDER: its name, a tab, and the first complaint of Kafka's code about the files in it, if
 * there is one. Recovery changes the files.
 */
public class LogVerdicts {
    static final TopicPartition PARTITION = new TopicPartition("topic", 0);
    static final LogConfig CONFIG = new LogConfig(Map.of("segment.index.bytes", "4096"));
    /** Never started, so it runs nothing. */
    static final KafkaScheduler SCHEDULER = new KafkaScheduler(1);
    static final Pattern COMPLAINT = Pattern.compile(
        "(?i)isvalid: false|Found \\d+ invalid bytes|Mismatches in|Found timestamp mismatch|Found out of order|are not found in the log");
    static final Pattern NEIGHBOURS = Pattern.compile("(-?\\d+) is followed by (-?\\d+)");

    public static void main(String[] args) {
        PrintStream out = System.out;
        for (File folder : new File(args[0]).listFiles()) {
            String complaint = "";
            try {
                checkFolder(folder);
            } catch (Throwable error) {
                complaint = error.toString().replaceAll("[^ -~]+", " ");
            }
            out.println(folder.getName() + "\t" + complaint);
        }
        System.exit(0);
    }

    static void checkFolder(File folder) throws Exception {
        File[] files = folder.listFiles();
        Arrays.sort(files);
        for (File file : files)
            if (file.isDirectory()) {
                UnifiedLog.parseTopicPartitionName(file);
                checkFolder(file);
            } else check(file);
        for (File file : files) if (file.getName().endsWith(".log")) recover(file);
    }

    static void check(File file) throws Exception {
        String name = file.getName();
        LogDirFailureChannel failures = new LogDirFailureChannel(1);
        switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "log" -> dump(file, "--deep-iteration");
            case "index", "timeindex" -> {
                dump(file, "--index-sanity-check");
                dump(file, "--verify-index-only");
            }
            case "txnindex" -> {
                try (TransactionIndex index = new TransactionIndex(UnifiedLog.offsetFromFile(file), file)) {
                    index.sanityCheck();
                }
            }
            case "snapshot" -> ProducerStateManager.readSnapshot(file);
            case "checkpoint" -> {
                dump(file, "--deep-iteration");
                var raw = FileRawSnapshotReader.open(file.toPath().getParent(), Snapshots.parse(file.toPath()).get().snapshotId());
                try (var reader = RecordsSnapshotReader.of(
                    raw, MetadataRecordSerde.INSTANCE, BufferSupplier.NO_CACHING, 1 << 23, true, new LogContext())) {
                    reader.lastContainedLogTimestamp();
                    while (reader.hasNext()) reader.next();
                }
            }
            case "leader-epoch-checkpoint" ->
                new LeaderEpochFileCache(PARTITION, new LeaderEpochCheckpointFile(file, failures), SCHEDULER);
            case "replication-offset-checkpoint" -> new OffsetCheckpointFile(file, failures).read();
            case "metadata" -> new PartitionMetadataFile(file, failures).read();
            case "quorum-state" -> new FileQuorumStateStore(file).readElectionState();
            case "properties" -> {
                if (!new MetaPropertiesEnsemble.Loader().addLogDirs(List.of(file.getParent())).load().errorLogDirs().isEmpty())
                    throw new Exception("the folder is offline");
            }
            default -> throw new IllegalArgumentException("no check for " + name);
        }
    }

    /** The tool reports most damage only in its text. Offsets that rise by more than 1 are normal after compaction. */
    static void dump(File file, String option) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        System.setOut(new PrintStream(bytes));
        System.setErr(System.out);
        DumpLogSegments.main(new String[] {option, "--files", file.getPath()});
        String text = bytes.toString();
        Matcher complaint = COMPLAINT.matcher(text);
        if (complaint.find()) throw new Exception(file.getName() + ": " + complaint.group());
        for (Matcher pair = NEIGHBOURS.matcher(text); pair.find(); )
            if (Long.parseLong(pair.group(2)) <= Long.parseLong(pair.group(1))) throw new Exception(pair.group());
    }

    /** Does what a broker does with a segment after an unclean stop. */
    static void recover(File file) throws Exception {
        File folder = file.getParentFile();
        var producers = new ProducerStateManager(PARTITION, folder, 60_000, new ProducerStateManagerConfig(86_400_000, false), Time.SYSTEM);
        var checkpoint = new LeaderEpochCheckpointFile(new File(folder, "recovered-epochs"), new LogDirFailureChannel(1));
        var epochs = new LeaderEpochFileCache(PARTITION, checkpoint, SCHEDULER);
        LogSegment segment = LogSegment.open(folder, UnifiedLog.offsetFromFile(file), CONFIG, Time.SYSTEM, true, 0, false, "");
        try {
            int truncated = segment.recover(producers, epochs);
            if (truncated > 0) throw new Exception("recovery removes " + truncated + " bytes");
        } finally {
            segment.close();
        }
    }
}
