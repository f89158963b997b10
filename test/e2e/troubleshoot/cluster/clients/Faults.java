import static java.util.Map.entry;

import java.util.*;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;

/** Groups with one fault each. Those that are behind have been so for ten minutes. */
class Faults {
  static final int PAST_SECONDS = 600;
  static final int STUCK_AT = 42;
  /** Five records a second, where 20 arrive. */
  static final int SLOW_MS = 200;

  static final Map<String, Clients.Script> SCRIPTS = Map.ofEntries(
      entry("slow-classic", scene -> slow(scene, "classic")),
      entry("slow-consumer", scene -> slow(scene, "consumer")),
      entry("slow-share", scene -> behind(scene).share(SLOW_MS, Map.of("max.poll.records", 5, "share.acquire.mode", "record_limit"))),
      entry("slow-streams", scene -> behind(scene).streams(
          SLOW_MS, Map.of("group.protocol", "streams", "commit.interval.ms", 1000, "max.poll.records", 5))),
      entry("stuck-json", Faults::stuckAtJson),
      entry("stuck-partition", Faults::stuckOnOnePartition),
      entry("hung-member", Faults::hungMember),
      entry("blocked", Faults::blocked),
      entry("hanging", scene -> scene.create(1).flow().member(1, Map.of("isolation.level", "read_committed")).work(0)),
      entry("storm-classic", scene -> storm(scene, "classic")),
      entry("storm-consumer", scene -> storm(scene, "consumer")),
      entry("endless-rebalance", Faults::endlessRebalance),
      entry("abandoned", scene -> behind(scene).committedAt(STUCK_AT)),
      entry("oversized", Faults::moreMembersThanPartitions),
      entry("overtaken", Faults::overtakenByDeletion));

  static Scene behind(Scene scene) throws Exception {
    return scene.create(2).withPast(PAST_SECONDS).flow();
  }

  /** The consumer works through all that it has fetched of one partition, so the other one stands still. */
  static void slow(Scene scene, String protocol) throws Exception {
    behind(scene).committedAt(STUCK_AT).member(1, Map.of("group.protocol", protocol, "max.poll.records", 5)).work(SLOW_MS);
  }

  /** The member can't parse a record, and tries it again each second. */
  static void stuckAtJson(Scene scene) throws Exception {
    String truncated = Feed.VALUE.substring(0, Feed.VALUE.indexOf("4111") + 4);
    scene.create(1).withPast(PAST_SECONDS, Map.of(STUCK_AT, truncated)).flow();
    Member member = scene.member(1, Map.of("max.poll.records", 1, "max.partition.fetch.bytes", 1));
    TopicPartition partition = scene.partitions.get(0);
    while (parsesNext(member.consumer, partition)) {}
    Clients.forever(() -> {
      Clients.sleep(1000);
      parsesNext(member.consumer, partition);
    });
  }

  static boolean parsesNext(Consumer<String, String> consumer, TopicPartition partition) {
    for (ConsumerRecord<String, String> record : consumer.poll(Scene.POLL)) {
      if (!record.value().endsWith("}")) {
        consumer.seek(partition, record.offset());
        return false;
      }
      consumer.commitSync();
    }
    return true;
  }

  /** The member has paused partition 1, and keeps up with partition 0. */
  static void stuckOnOnePartition(Scene scene) throws Exception {
    Member member = behind(scene).committedAt(STUCK_AT).member(1, Map.of()).pollUntilItHas(2);
    member.consumer.pause(List.of(scene.partitions.get(1)));
    member.consumer.seekToEnd(List.of(scene.partitions.get(0)));
    member.work(0);
  }

  /** Member 1 no longer polls, but its heartbeats go on. Member 2 keeps up. */
  static void hungMember(Scene scene) throws Exception {
    Member hung = behind(scene).committedAt(STUCK_AT).member(1, Map.of("heartbeat.interval.ms", 500)).pollUntilItHas(2);
    Clients.inThread(() -> hung.pollUntilItHas(1));
    Member other = scene.member(2, Map.of()).pollUntilItHas(1);
    other.consumer.seekToEnd(other.consumer.assignment());
    other.work(0);
  }

  static void blocked(Scene scene) throws Exception {
    scene.create(1).member(1, Map.of("isolation.level", "read_committed")).work(0);
    scene.begin(scene.transactionalProducer(Scene.HOUR_MS));
    scene.flow();
  }

  /** Member 2 starts again every few seconds. */
  static void storm(Scene scene, String protocol) throws Exception {
    Map<String, Object> settings = Map.of("group.protocol", protocol);
    scene.create(2).flow().member(1, settings).work(0);
    Clients.forever(() -> {
      try (Member member = scene.member(2, settings)) {
        for (long end = System.currentTimeMillis() + 2500; System.currentTimeMillis() < end; ) member.step(0);
      }
      Clients.sleep(500);
    });
  }

  /** Member 1 no longer polls, so it doesn't join the rebalance that member 2 starts. */
  static void endlessRebalance(Scene scene) throws Exception {
    behind(scene).committedAt(STUCK_AT).member(1, Map.of()).pollUntilItHas(2);
    scene.member(2, Map.of()).keepPolling();
    while (scene.admin.describeConsumerGroups(List.of(scene.group)).all().get().get(scene.group).groupState()
        != GroupState.PREPARING_REBALANCE) Clients.sleep(200);
  }

  static void moreMembersThanPartitions(Scene scene) throws Exception {
    scene.create(1).flow().member(1, Map.of("heartbeat.interval.ms", 500)).work(0);
    Member second = scene.member(2, Map.of());
    while (second.consumer.groupMetadata().generationId() < 0) second.step(0);
    Clients.forever(() -> second.step(0));
  }

  /** The records up to offset 1,000 are deleted while the group is away. */
  static void overtakenByDeletion(Scene scene) throws Exception {
    scene.create(1).withPast(PAST_SECONDS).committedAt(STUCK_AT);
    scene.admin.deleteRecords(Map.of(scene.partitions.get(0), RecordsToDelete.beforeOffset(1000))).all().get();
  }
}
