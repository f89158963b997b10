import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.utils.Utils;
import java.util.concurrent.ExecutionException;

/** Connects with each properties file, and prints whether TLS works. Any other failure ends the program. */
public class DescribeClusters {
    public static void main(String[] paths) throws Exception {
        for (String path : paths) {
            try (Admin admin = Admin.create(Utils.loadProps(path))) {
                admin.describeCluster().clusterId().get();
                System.out.println("= works");
            } catch (ExecutionException error) {
                if (!(error.getCause() instanceof SslAuthenticationException)) throw error;
                System.out.println("= refused");
            }
        }
    }
}
