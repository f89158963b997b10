import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.OperatingSystemMXBean;
import java.io.*;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.Callable;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/** The column of Kafka's classes. It also writes the responses and verifies the requests of all. See column.ts. */
public class DataPath {
    static final long FIRST_TIMESTAMP = 1_700_000_000_000L;
    static final short PRODUCE_VERSION = 11, FETCH_VERSION = 17;
    static final int RESPONSE_BODY_START = 9, FETCHED_PARTITIONS = 8, SAMPLED_BYTE = 14;
    static final BufferSupplier BUFFERS = BufferSupplier.create();
    static final Map<String, RecordSet> SETS = new HashMap<>();

    /** The pool has a buffer for each batch, because Kafka's producer reuses its buffers too. */
    record RecordSet(byte[][] keys, byte[][] values, int recordsPerBatch, Header[] headers, ByteBuffer[] pool) {}

    /** Adds a range of a set's records to a batch. */
    interface Appender {
        void append(MemoryRecordsBuilder builder, int start, int end) throws IOException;
    }

    record Workload(String name, RecordSet set, Compression compression, String form, Appender appender) {}

    /** Returns the code of an operation. Preparing it isn't timed. */
    interface Tasks {
        Callable<Long> prepare(String operation, Workload workload) throws IOException;
    }

    public static void main(String[] args) throws Exception {
        serve(DataPath::prepareTask);
    }

    static void serve(Tasks tasks) throws Exception {
        var prepared = new HashMap<List<String>, Callable<Long>>();
        var input = new BufferedReader(new InputStreamReader(System.in));
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        for (String line; (line = input.readLine()) != null;) {
            var words = line.split(" ");
            var name = List.of(words).subList(0, 3);
            if (!prepared.containsKey(name)) {
                var action = words[0].split(":");
                var form = action.length > 1 ? action[1] : "bytes";
                prepared.put(name, tasks.prepare(action[0], readWorkload(words[1], words[2], form)));
            }
            var task = prepared.get(name);
            long start = system.getProcessCpuTime();
            long end = System.nanoTime() + Long.parseLong(words[3]) * 1_000_000;
            long count = 0, result;
            do {
                result = task.call();
                count++;
            } while (System.nanoTime() < end);
            System.out.println(count + " " + (system.getProcessCpuTime() - start) + " " + result);
        }
    }

    static Callable<Long> prepareTask(String operation, Workload workload) throws IOException {
        if (operation.equals("produce")) return () -> produce(workload);
        if (operation.equals("verify")) return () -> verify(workload.set, workload.compression);
        var frame = encodeResponse(workload);
        Files.write(Path.of("fetch-" + workload.name + ".bin"), frame);
        return () -> fetch(frame, workload.form);
    }

    static Workload readWorkload(String setName, String type, String form) throws IOException {
        if (!SETS.containsKey(setName)) SETS.put(setName, readSet(setName));
        var set = SETS.get(setName);
        var appender = form.equals("bytes") ? makeAppender(set) : Strings.makeAppender(set, form.equals("json"));
        return new Workload(setName + "-" + type, set, Compression.of(type).build(), form, appender);
    }

    static RecordSet readSet(String name) throws IOException {
        var lines = Files.readAllLines(Path.of(name + ".tsv")).stream().map(line -> line.split("\t")).toList();
        var head = lines.get(0);
        int recordsPerBatch = Integer.parseInt(head[0]);
        var headers = new Header[head.length / 2];
        Arrays.setAll(headers, i -> new RecordHeader(head[1 + 2 * i], head[2 + 2 * i].getBytes(UTF_8)));
        var keys = lines.stream().skip(1).map(cells -> cells[0].getBytes(UTF_8)).toArray(byte[][]::new);
        var values = lines.stream().skip(1).map(cells -> cells[1].getBytes(UTF_8)).toArray(byte[][]::new);
        int roomPerRecord = 150 + Arrays.stream(values).mapToInt(value -> value.length).max().orElseThrow();
        var pool = new ByteBuffer[keys.length / recordsPerBatch];
        Arrays.setAll(pool, i -> ByteBuffer.allocate(200 + recordsPerBatch * roomPerRecord));
        return new RecordSet(keys, values, recordsPerBatch, headers, pool);
    }

    static Appender makeAppender(RecordSet set) {
        return (builder, start, end) -> {
            for (int i = start; i < end; i++) builder.append(FIRST_TIMESTAMP + i, set.keys[i], set.values[i], set.headers);
        };
    }

    static MemoryRecords encodeBatch(Workload workload, int index, long offset) throws IOException {
        var set = workload.set;
        var builder = MemoryRecords.builder(set.pool[index].clear(), workload.compression, TimestampType.CREATE_TIME, offset);
        workload.appender.append(builder, index * set.recordsPerBatch, (index + 1) * set.recordsPerBatch);
        return builder.build();
    }

    static long produce(Workload workload) throws IOException {
        var header = new RequestHeader(ApiKeys.PRODUCE, PRODUCE_VERSION, "", 1);
        return SendBuilder.buildRequestSend(header, makeRequest(workload, "orders")).size();
    }

    static ProduceRequestData makeRequest(Workload workload, String topicName) throws IOException {
        var topic = new ProduceRequestData.TopicProduceData().setName(topicName);
        for (int i = 0; i < workload.set.pool.length; i++) {
            var batch = encodeBatch(workload, i, 0);
            topic.partitionData().add(new ProduceRequestData.PartitionProduceData().setIndex(i).setRecords(batch));
        }
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData().add(topic);
        return request;
    }

    static long fetch(byte[] frame, String form) throws IOException {
        var received = ByteBuffer.allocate(frame.length).put(frame).position(RESPONSE_BODY_START);
        var response = new FetchResponseData(new ByteBufferAccessor(received), FETCH_VERSION);
        long sum = 0;
        for (var partition : response.responses().get(0).partitions())
            for (var batch : ((MemoryRecords) partition.records()).batches()) sum += consume(batch, form);
        return sum;
    }

    static long consume(RecordBatch batch, String form) throws IOException {
        return form.equals("bytes") ? consumeBytes(batch) : Strings.consume(batch, form.equals("json"));
    }

    static long consumeBytes(RecordBatch batch) {
        batch.ensureValid();
        long sum = 0;
        try (var records = batch.streamingIterator(BUFFERS)) {
            while (records.hasNext()) {
                var record = records.next();
                var value = record.value();
                if (record.offset() > 0 && record.timestamp() > 0)
                    sum += record.key().remaining() + value.remaining() + value.get(value.position() + SAMPLED_BYTE);
                for (var header : record.headers()) sum += header.key().length() + header.value().length;
            }
        }
        return sum;
    }

    static byte[] encodeResponse(Workload workload) throws IOException {
        var set = workload.set;
        var topic = new FetchResponseData.FetchableTopicResponse().setTopicId(new Uuid(7, 7));
        for (int partition = 0, batch = 0; partition < FETCHED_PARTITIONS; partition++) {
            var records = ByteBuffer.allocate(1 << 19);
            for (int i = 0; i < set.pool.length / FETCHED_PARTITIONS; i++)
                records.put(encodeBatch(workload, batch++, 5_000_000_000L + i * set.recordsPerBatch).buffer());
            topic.partitions().add(new FetchResponseData.PartitionData()
                .setPartitionIndex(partition)
                .setHighWatermark(6_000_000_000L)
                .setRecords(MemoryRecords.readableRecords(records.flip())));
        }
        var response = new FetchResponseData().setResponses(List.of(topic));
        var cache = new ObjectSerializationCache();
        var frame = ByteBuffer.allocate(RESPONSE_BODY_START + response.size(cache, FETCH_VERSION));
        // Size, correlation ID and number of tagged fields.
        frame.putInt(frame.capacity() - 4).putInt(1).put((byte) 0);
        response.write(new ByteBufferAccessor(frame), cache, FETCH_VERSION);
        return frame.array();
    }

    static long verify(RecordSet set, Compression compression) throws IOException {
        var body = ByteBuffer.wrap(Files.readAllBytes(Path.of("produced.bin")));
        var request = new ProduceRequestData(new ByteBufferAccessor(body), PRODUCE_VERSION);
        int index = 0;
        for (var partition : request.topicData().iterator().next().partitionData())
            for (var batch : ((MemoryRecords) partition.records()).batches()) {
                batch.ensureValid();
                expect("compression", compression.type(), batch.compressionType());
                for (var record : batch) {
                    expect("timestamp", FIRST_TIMESTAMP + index, record.timestamp());
                    expect("offset", (long) index % set.recordsPerBatch, record.offset());
                    expect("key", ByteBuffer.wrap(set.keys[index]), record.key());
                    expect("value", ByteBuffer.wrap(set.values[index]), record.value());
                    expect("headers", List.of(set.headers), List.of(record.headers()));
                    index++;
                }
            }
        expect("records", set.keys.length, index);
        return index;
    }

    static void expect(String field, Object expected, Object actual) {
        if (!expected.equals(actual)) throw new AssertionError(field + ": expected " + expected + ", got " + actual);
    }
}
