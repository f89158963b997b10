import { pbkdf2Sync, randomBytes } from "node:crypto";
import { requests } from "../../../../src/core/messages/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";

const RESOURCE_TYPES = { topic: 2, group: 3, cluster: 4, transactionalId: 5 };
const OPERATIONS = { Read: 3, Describe: 8 };
const [LITERAL, PREFIXED] = [3, 4];
const ALLOW = 3;
const SCRAM_SHA_512 = 2;
const ITERATIONS = 4096;

/** A name that ends in `-` is a prefix. */
type Right = readonly [keyof typeof OPERATIONS, keyof typeof RESOURCE_TYPES, name: string];

/** The ACLs of each user. broker.sh makes `admin` a super user. */
const RIGHTS = {
  admin: [],
  app: ["ok-keeping-up", "stuck-json"].flatMap((group): Right[] => [
    ["Read", "topic", `${group}-events`],
    ["Read", "group", group],
  ]),
  team: [
    ["Read", "topic", "ok-"],
    ["Read", "group", "ok-"],
  ],
  monitor: [
    ["Describe", "topic", "*"],
    ["Describe", "group", "*"],
  ],
  nobody: [],
} satisfies Record<string, Right[]>;

/** An account of the cluster. */
export type User = keyof typeof RIGHTS;

export const USERS = Object.keys(RIGHTS) as User[];

/** Returns the password that the cluster accepts. */
export function passwordOf(user: User): string {
  return `${user}-secret`;
}

/** Creates the accounts and their ACLs, through a listener without a login. */
export async function createUsers(address: string): Promise<void> {
  const upsertions = USERS.map((name) => {
    const salt = randomBytes(16);
    const saltedPassword = pbkdf2Sync(passwordOf(name), salt, ITERATIONS, 64, "sha512");
    return { name, mechanism: SCRAM_SHA_512, iterations: ITERATIONS, salt, saltedPassword };
  });
  const creations = USERS.flatMap((user) =>
    RIGHTS[user].map(([operation, type, resourceName]: Right) => ({
      resourceType: RESOURCE_TYPES[type],
      resourceName,
      resourcePatternType: resourceName.endsWith("-") ? PREFIXED : LITERAL,
      principal: `User:${user}`,
      host: "*",
      operation: OPERATIONS[operation],
      permissionType: ALLOW,
    })),
  );
  const accounts = await ask(address, requests.AlterUserScramCredentials(0), { upsertions });
  const acls = await ask(address, requests.CreateAcls(3), { creations });
  const refused = [...accounts.results, ...acls.results].find(({ errorCode }) => errorCode !== 0);
  if (refused) throw new Error(`could not create the users: ${refused.errorMessage}`);
}
