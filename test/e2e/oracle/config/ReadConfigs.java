import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.apache.kafka.common.utils.Utils;

/** Uses client.properties files as Kafka's tools do. The first argument is "read" or "connect". */
public class ReadConfigs {
    public static void main(String[] args) throws Exception {
        for (int i = 1; i < args.length; i++) {
            try {
                Properties properties = Utils.loadProps(args[i]);
                System.out.println("= " + (args[0].equals("read") ? read(properties) : connect(properties)));
            } catch (Exception refusal) {
                System.out.println("= refused");
            }
        }
    }

    /** Returns the servers, the client ID, the user name and the password, in Base64. */
    static String read(Properties properties) {
        AdminClientConfig config = new AdminClientConfig(properties);
        Map<String, ?> options = JaasContext.loadClientContext(config.values()).configurationEntries().get(0).getOptions();
        Object[] values = {
            String.join(",", config.getList("bootstrap.servers")), config.getString("client.id"),
            options.get("username"), options.get("password"),
        };
        StringJoiner line = new StringJoiner(",");
        for (Object value : values) {
            String text = value == null ? "" : value.toString();
            // A broker refuses an empty user name or password.
            if (text.isEmpty()) return "refused";
            line.add(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        }
        return line.toString();
    }

    /** Sends a byte to the server, with the trust and the key that Kafka's client would use. */
    static String connect(Properties properties) throws Exception {
        AdminClientConfig config = new AdminClientConfig(properties);
        DefaultSslEngineFactory factory = new DefaultSslEngineFactory();
        factory.configure(config.values());
        int port = Utils.getPort(config.getList("bootstrap.servers").get(0));
        try (SSLSocket socket = (SSLSocket) factory.sslContext().getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.getOutputStream().write(0);
            return socket.getInputStream().read() < 0 ? "refused" : "connected";
        }
    }
}
