import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.errors.*;

/** What a consumer does with its records. */
class Member implements AutoCloseable {
  final Consumer<String, String> consumer;

  Member(Consumer<String, String> consumer) {
    this.consumer = consumer;
  }

  /** Takes part in rebalances until it has so many partitions. It commits nothing. */
  Member pollUntilItHas(int partitionCount) {
    while (consumer.assignment().size() != partitionCount) consumer.poll(Scene.POLL);
    return this;
  }

  /** Polls once, works on the records, and commits them. Returns whether it committed any. */
  boolean step(int msPerRecord) {
    ConsumerRecords<String, String> records = consumer.poll(Scene.POLL);
    if (records.isEmpty()) return false;
    Clients.sleep((long) records.count() * msPerRecord);
    try {
      consumer.commitSync(records.nextOffsets());
      return true;
    } catch (RebalanceInProgressException | CommitFailedException | TimeoutException error) {
      return false;
    }
  }

  /** Goes on in a thread of its own. Returns after the first commit. */
  void work(int msPerRecord) throws InterruptedException {
    CountDownLatch committed = new CountDownLatch(1);
    Clients.forever(() -> {
      if (step(msPerRecord)) committed.countDown();
    });
    committed.await();
  }

  /** Goes on in a thread of its own, and leaves commits to `enable.auto.commit`. */
  void keepPolling() {
    Clients.forever(() -> consumer.poll(Scene.POLL));
  }

  @Override
  public void close() {
    consumer.close();
  }
}
