import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * Reads lines of API key, version, error code and a request's body in hex. Appends the body of Kafka's error response to each.
 * Run it with {@code node scripts/record/error-responses.ts}.
 */
public final class ErrorResponses {
    public static void main(String[] args) {
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> {
            String[] words = line.split(" ", -1);
            short version = Short.parseShort(words[1]);
            var body = new ByteBufferAccessor(ByteBuffer.wrap(HexFormat.of().parseHex(words[3])));
            var request = AbstractRequest.parseRequest(ApiKeys.forId(Integer.parseInt(words[0])), version, body).request;
            var data = request.getErrorResponse(0, Errors.forCode(Short.parseShort(words[2])).exception()).data();
            var cache = new ObjectSerializationCache();
            var out = ByteBuffer.allocate(data.size(cache, version));
            data.write(new ByteBufferAccessor(out), cache, version);
            System.out.println(line + " " + HexFormat.of().formatHex(out.array()));
        });
    }
}
