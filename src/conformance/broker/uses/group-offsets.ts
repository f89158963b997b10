import { errorCodes } from "../../../core/messages/index.ts";
import { ImitatedFetcher, SPECIAL_TIMESTAMPS } from "../imitation/fetcher.ts";
import type { CallResult, ImitatedClient } from "../imitation/imitated-client.ts";
import { blame, UseProblem } from "../imitation/problem.ts";
import type { Body } from "../model/check.ts";
import { awaitCommittedOffset, describeCommit } from "./committed-offsets.ts";
import { commitPosition, readFirstRecords } from "./consume.ts";
import { ImitatedGroup } from "./imitated-group.ts";
import { readAssignedPartitions } from "./member-bytes.ts";
import type { UseScene } from "./use-scene.ts";

/** The newest record is in the middle of its batch, so a broker must look inside. */
export const RECORD_AGES_MS: readonly number[] = [2000, 0, 1000];
const FIRST_WITH_MAX_TIMESTAMP = 7;

/** Lists and describes a group, looks up offsets, and resets the group to one of them, as Kafka's tools do. */
export async function manageGroup(client: ImitatedClient, scene: UseScene): Promise<void> {
  const admin = scene.addClient("admin");
  const { records, formerMember } = await ImitatedGroup.run(client, scene, async (_, member) => {
    const reader = await readFirstRecords(member, 0, scene, RECORD_AGES_MS);
    await commitPosition(member, reader);
    await admin.persist(() => admin.findPartitions());
    scene.begin("list-groups");
    await awaitListing(admin);
    scene.begin("describe-group");
    await awaitState(admin, "Stable");
    await awaitCommittedOffset(admin, reader.position, "a member's commit");
    return { records: reader.records, formerMember: member };
  });
  await awaitState(admin, "Empty").catch((error) => {
    throw formerMember.leaveProblem ?? error;
  });
  await lookUpOffsets(admin, records, scene);
  scene.begin("reset-offsets");
  const { offset } = records[1]!;
  const topics = describeCommit(admin, 0, offset);
  if (client.has("resetsAsMember"))
    await ImitatedGroup.run(scene.addClient("consumer"), scene, (_, member) =>
      commitPosition(member, { index: 0, position: offset, leaderEpoch: -1 }),
    );
  else
    await admin.persist(async () =>
      admin.call(await admin.findCoordinator("group"), "OffsetCommit", { groupId: admin.name, topics }),
    );
  await awaitCommittedOffset(admin, offset, "a reset");
}

/** A library asks every broker, but only the coordinator has the group. */
function awaitListing(admin: ImitatedClient): Promise<void> {
  return admin.persist(async () => {
    const { body, lacks, call } = await admin.call(await admin.findCoordinator("group"), "ListGroups", {});
    const filter = (call.request?.body as Body)?.typesFilter?.length ? ". Kafka ignores the case of `typesFilter`" : "";
    if (body.groups.length === 0) throw lacks("groups", `a group that has a member${filter}`, "later");
  });
}

function awaitState(admin: ImitatedClient, state: "Stable" | "Empty"): Promise<void> {
  const [memberCount, situation] =
    state === "Stable" ? [1, "whose one member is reading"] : [0, "whose member has left"];
  return admin.persist(async () => {
    const { body, lacks, stops } = await describeGroup(admin);
    const [group]: Body[] = body.groups;
    if (!group) throw lacks("groups", "the group");
    if (group.groupState.toLowerCase() !== state.toLowerCase())
      throw lacks("groupState", `the state \`${state}\` for a group ${situation}`, "later");
    if (group.members.length !== memberCount)
      throw stops("members", `returns the wrong number of \`members\` for a group ${situation}`, "later");
    for (const { memberAssignment } of group.members)
      if (memberAssignment && !readAssignedPartitions(memberAssignment, admin.name)?.includes(0))
        throw lacks("memberAssignment", "the assignment that the member got", "later");
  });
}

/** A library that knows both kinds of group tries the new kind first. */
async function describeGroup(admin: ImitatedClient): Promise<CallResult> {
  const coordinator = await admin.findCoordinator("group");
  const groupIds = [admin.name];
  if (admin.shares("ConsumerGroupDescribe")) {
    const expectedErrors = [errorCodes.GROUP_ID_NOT_FOUND, errorCodes.UNSUPPORTED_VERSION];
    const result = await admin.call(coordinator, "ConsumerGroupDescribe", { groupIds }, { expectedErrors });
    if (result.errorCode === 0) return result;
  }
  return admin.call(coordinator, "DescribeGroups", { groups: groupIds });
}

/** A broker may set the timestamps itself, so those that the member has read decide what is right. */
async function lookUpOffsets(
  admin: ImitatedClient,
  records: ImitatedFetcher["records"],
  scene: UseScene,
): Promise<void> {
  const partition = new ImitatedFetcher(admin, 0);
  const [first, second, last] = [records[0]!, records[1]!, records.at(-1)!];
  const newestTime = records.toSorted((a, b) => Number(b.timestamp - a.timestamp))[0]!.timestamp;
  const findOffset = (time: bigint): bigint => records.find(({ timestamp }) => timestamp >= time)?.offset ?? -1n;
  const expectOffset = (timestamp: bigint, expected: bigint, what: string): Promise<void> =>
    admin.persist(async () => {
      const { offset, foundTimestamp, result } = await partition.listOffset(timestamp);
      // If no record is late enough, applications start at the end of the log anyway.
      const isUsable = foundTimestamp >= 0n || !admin.has("needsFoundTimestamp");
      const isLikeNone = expected < 0n && offset === last.offset + 1n && isUsable;
      // Releases of Kafka choose differently among records with the newest timestamp.
      const isAsNew =
        timestamp === SPECIAL_TIMESTAMPS.newest &&
        records.some((record) => record.offset === offset && record.timestamp === newestTime);
      if (offset === expected || isLikeNone || isAsNew) return;
      // The log has no transactions, so the isolation level makes no difference.
      const losesData = timestamp === SPECIAL_TIMESTAMPS.latest && offset < expected;
      throw blame(result.call, "stops", `returns offset ${offset} instead of ${expected} for ${what}`, {
        symptom: { kind: "value", field: "offset", losesData },
      });
    });
  await expectOffset(SPECIAL_TIMESTAMPS.earliest, first.offset, "the start of the log");
  await expectOffset(SPECIAL_TIMESTAMPS.latest, last.offset + 1n, "the end of the log");
  scene.begin("look-up-time");
  if (second.timestamp <= 0n)
    throw new UseProblem("unclear", "Fetch returns no timestamps, so kwire can't look up a time");
  admin.requireVersion("ListOffsets", 1, "look up an offset by time");
  await expectOffset(second.timestamp, findOffset(second.timestamp), "the time of a batch's second record");
  await expectOffset(second.timestamp - 1n, findOffset(second.timestamp - 1n), "a time between two records");
  await expectOffset(newestTime + 1000n, -1n, "a time after the last record");
  if (admin.profile.versions.ListOffsets![1] < FIRST_WITH_MAX_TIMESTAMP) return;
  scene.begin("look-up-newest");
  const requireVersion = (): void =>
    admin.requireVersion("ListOffsets", FIRST_WITH_MAX_TIMESTAMP, "look up the newest timestamp");
  if (admin.has("refusesOldVersions")) requireVersion();
  await expectOffset(SPECIAL_TIMESTAMPS.newest, findOffset(newestTime), "the newest timestamp (-3)").catch((error) => {
    requireVersion();
    throw error;
  });
}
