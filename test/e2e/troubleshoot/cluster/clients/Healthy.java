import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.Producer;

/** Groups without a fault. Most of them look like one of the faults in a single sample. */
class Healthy {
  static final Map<String, Object> READ_COMMITTED = Map.of("isolation.level", "read_committed");

  static final Map<String, Clients.Script> SCRIPTS = Map.of(
      "ok-keeping-up", scene -> scene.create(2).flow().member(1, Map.of()).work(0),
      "ok-catching-up", Healthy::catchingUp,
      "ok-rare-commits", Healthy::rareCommits,
      "ok-batch-job", scene -> scene.create(2).withPast(600).committedAt(1234),
      "ok-after-transaction", Healthy::afterTransaction,
      "ok-short-transactions", Healthy::shortTransactions,
      "ok-streams", scene -> scene.create(2).flow().streams(0, Map.of()),
      "ok-share", scene -> scene.create(2).flow().share(0, Map.of()),
      "ok-assign", Healthy::assigned);

  /** It reads up to 50 records a second, where 20 arrive. So the backlog lasts for half an hour. */
  static void catchingUp(Scene scene) throws Exception {
    scene.create(2).withPast(3000).flow().committedAt(1).member(1, Map.of("max.poll.records", 50)).work(20);
  }

  static void rareCommits(Scene scene) throws Exception {
    Member member = scene.create(2).flow().member(1, Map.of("enable.auto.commit", true, "auto.commit.interval.ms", 60_000));
    while (member.consumer.committed(Set.copyOf(scene.partitions)).values().stream().anyMatch(Healthy::isAtStart)) member.step(0);
    member.keepPolling();
  }

  static boolean isAtStart(OffsetAndMetadata committed) {
    return committed == null || committed.offset() <= 1;
  }

  /** It commits the offset after its last record, as most frameworks do. The commit marker leaves a lag of 1. */
  static void afterTransaction(Scene scene) throws Exception {
    Producer<String, String> producer = scene.create(1).transactionalProducer(60_000);
    scene.begin(producer);
    producer.commitTransaction();
    producer.close();
    Member member = scene.member(1, READ_COMMITTED);
    for (int count = 0; count < 6; ) count += member.consumer.poll(Scene.POLL).count();
    member.consumer.commitSync(Map.of(scene.partitions.get(0), new OffsetAndMetadata(6)));
    member.keepPolling();
  }

  /** One transaction follows the other, so one is open in nearly every sample. */
  static void shortTransactions(Scene scene) throws Exception {
    Producer<String, String> producer = scene.create(1).transactionalProducer(Scene.HOUR_MS);
    Clients.forever(() -> {
      scene.begin(producer);
      Clients.sleep(1000);
      producer.commitTransaction();
    });
    scene.member(1, READ_COMMITTED).work(0);
  }

  /** The group has no members, because the consumer doesn't subscribe. */
  static void assigned(Scene scene) throws Exception {
    Consumer<String, String> consumer = scene.create(2).flow().consumer(1, Map.of());
    consumer.assign(scene.partitions);
    new Member(consumer).work(0);
  }
}
