import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.*;
import java.nio.file.*;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.network.NetworkReceive;
import org.apache.kafka.common.network.PlaintextTransportLayer;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.*;

/** `java RealSockets PORT`: Java's column of real-sockets.ts. */
public class RealSockets {
    static final int REQUESTS_PER_TURN = 32, MAX_RESPONSE_BYTES = 4 << 20;
    static PlaintextTransportLayer transport;

    public static void main(String[] args) throws Exception {
        var channel = SocketChannel.open(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0])));
        channel.socket().setTcpNoDelay(true);
        transport = new PlaintextTransportLayer(channel.configureBlocking(false).register(Selector.open(), 0));
        DataPath.serve((operation, workload) -> switch (operation) {
            case "write" -> () -> write(workload);
            case "read" -> prepareRead(workload);
            default -> DataPath.prepareTask(operation, workload);
        });
    }

    static long write(DataPath.Workload workload) throws IOException {
        for (int i = 0; i < REQUESTS_PER_TURN; i++) {
            var body = send(DataPath.makeRequest(workload, workload.name()), DataPath.PRODUCE_VERSION);
            for (var topic : new ProduceResponseData(body, DataPath.PRODUCE_VERSION).responses())
                for (var partition : topic.partitionResponses()) Errors.forCode(partition.errorCode()).maybeThrow();
        }
        return REQUESTS_PER_TURN;
    }

    static Callable<Long> prepareRead(DataPath.Workload workload) throws IOException {
        var topicId = Uuid.fromString(Files.readString(Path.of(workload.name() + ".id")));
        var topic = new FetchRequestData.FetchTopic().setTopicId(topicId);
        int count = workload.set().pool().length;
        for (int i = 0; i < count; i++)
            topic.partitions().add(
                new FetchRequestData.FetchPartition().setPartition(i).setPartitionMaxBytes(MAX_RESPONSE_BYTES / count));
        return () -> read(topic, workload.form());
    }

    static long read(FetchRequestData.FetchTopic topic, String form) throws IOException {
        long sum = 0;
        for (boolean hasMore = true; hasMore;) {
            var body = send(new FetchRequestData().setTopics(List.of(topic)), DataPath.FETCH_VERSION);
            hasMore = false;
            for (var partition : new FetchResponseData(body, DataPath.FETCH_VERSION).responses().get(0).partitions()) {
                Errors.forCode(partition.errorCode()).maybeThrow();
                var position = topic.partitions().get(partition.partitionIndex());
                for (var batch : ((MemoryRecords) partition.records()).batches()) {
                    sum += DataPath.consume(batch, form);
                    position.setFetchOffset(batch.nextOffset());
                }
                hasMore |= position.fetchOffset() < partition.highWatermark();
            }
        }
        return sum;
    }

    /** Returns the body of the response. */
    static ByteBufferAccessor send(ApiMessage request, short version) throws IOException {
        var api = ApiKeys.forId(request.apiKey());
        var frame = SendBuilder.buildRequestSend(new RequestHeader(api, version, "", 1), request);
        while (!frame.completed()) {
            waitFor(SelectionKey.OP_WRITE);
            frame.writeTo(transport);
        }
        var response = new NetworkReceive();
        while (!response.complete()) {
            waitFor(SelectionKey.OP_READ);
            response.readFrom(transport);
        }
        ResponseHeader.parse(response.payload().rewind(), api.responseHeaderVersion(version));
        return new ByteBufferAccessor(response.payload());
    }

    static void waitFor(int operation) throws IOException {
        transport.selectionKey().interestOps(operation).selector().select(key -> {});
    }
}
