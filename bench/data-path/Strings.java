import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.*;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/** Converts strings as StringSerializer and StringDeserializer do. Jackson converts between JSON trees and bytes. */
class Strings {
    static final ObjectMapper JSON = new ObjectMapper();

    static DataPath.Appender makeAppender(DataPath.RecordSet set, boolean isJson) throws IOException {
        var keys = decode(set.keys());
        var texts = decode(set.values());
        var trees = new JsonNode[isJson ? texts.length : 0];
        for (int i = 0; i < trees.length; i++) trees[i] = JSON.readTree(texts[i]);
        return (builder, start, end) -> {
            for (int i = start; i < end; i++) {
                var value = isJson ? JSON.writeValueAsBytes(trees[i]) : texts[i].getBytes(UTF_8);
                builder.append(DataPath.FIRST_TIMESTAMP + i, keys[i].getBytes(UTF_8), value, set.headers());
            }
        };
    }

    static String[] decode(byte[][] values) {
        return Arrays.stream(values).map(Utils::utf8).toArray(String[]::new);
    }

    static long consume(RecordBatch batch, boolean isJson) throws IOException {
        batch.ensureValid();
        long sum = 0;
        try (var records = batch.streamingIterator(DataPath.BUFFERS)) {
            while (records.hasNext()) {
                var record = records.next();
                if (record.offset() > 0 && record.timestamp() > 0)
                    sum += Utils.utf8(record.key()).length() + (isJson ? sumJson(record.value()) : sumText(record.value()));
                for (var header : record.headers()) sum += header.key().length() + header.value().length;
            }
        }
        return sum;
    }

    static long sumText(ByteBuffer value) {
        var text = Utils.utf8(value);
        return text.length() + text.charAt(DataPath.SAMPLED_BYTE);
    }

    static long sumJson(ByteBuffer value) throws IOException {
        var event = JSON.readTree(value.array(), value.arrayOffset() + value.position(), value.remaining());
        return (event.has("user") ? event.get("user") : event.get("customer").get("id")).asLong();
    }
}
