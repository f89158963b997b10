// noida-db is an independent broker, written in Rust.
import { join } from "node:path";
import { installWithPip } from "../../test/e2e/clients/install.ts";
import { startWithCommand } from "./start-with-command.ts";

/** Installs noida-db, and starts an empty broker on loopback. */
export async function startNoidaDb(): Promise<{ port: number } & Disposable> {
  const program = join(await installWithPip("noida-db", ["noida-db==0.2.3"]), "noida_db/noida-db");
  return startWithCommand('"$PROGRAM" start --only kafka --kafka-port $PORT --data-dir "$DIR"', { PROGRAM: program });
}
