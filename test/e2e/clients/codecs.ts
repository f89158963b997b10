// The libraries that have a codec adapter, shipped or not.
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ADVICE, copyAdapter, installWithPip, prepareGo, prepareNode, preparePython, run, TAP } from "./install.ts";

/** What `kwire test codec --json` prints. */
export interface CodecReport {
  counts: Record<string, number>;
  causes: { id: string; result: string; count: number; reason: string }[];
  checks: { id: string; result: string; reason?: string }[];
  error: string | null;
}

const CARGO_MANIFEST = `package = { name = "adapter", edition = "2024" }
bin = [{ name = "adapter", path = "adapter.rs" }]
profile.dev.debug = false

[dependencies]
anyhow = "1"
bytes = "1"
hex = "0.4"
kafka-protocol = { version = "=0.18.0", features = ["messages_enums"] }
serde_json = "1"
`;
const SARAMA_MAIN = 'package main\nimport "github.com/IBM/sarama"\nfunc main() { sarama.RunAdapter() }\n';
/** A misread count can allocate gigabytes. */
const MEMORY_LIMIT = process.platform === "linux" ? ["prlimit", `--data=${2 ** 30}`, "--core=0"] : [];

const INSTALLERS: Record<string, () => Promise<string[]>> = {
  kmsg: () => prepareGo("adapters/codec/kmsg.go"),
  aiokafka: () => preparePython("adapters/codec/aiokafka.py", ADVICE),
  kafkajs: () => prepareNode("adapters/codec/kafkajs.mjs", TAP),
  kio: async () => preparePython("bench/codecs/kio.py", ADVICE, await installWithPip("python-kio", ["kio==0.6.5"])),
  "kafka-python": () => preparePython("bench/codecs/kafka-python.py", ADVICE),
  platformatic: () => prepareNode("bench/codecs/platformatic.mjs", ADVICE),
  "kafka-go": () => prepareGo("bench/codecs/kafka-go.go"),
  sarama: () => prepareGo("bench/codecs/sarama.go", moveIntoSarama),
  "kafka-protocol": prepareKafkaProtocol,
};

export const CODEC_NAMES: readonly string[] = Object.keys(INSTALLERS);

/** Installs a library, and returns its codec adapter's command. Prepare one library at a time. */
export async function prepareCodec(name: string): Promise<string[]> {
  return [...MEMORY_LIMIT, ...(await INSTALLERS[name]!())];
}

/** Makes the adapter a part of a copy of sarama, where it can call private functions. */
async function moveIntoSarama(cwd: string): Promise<void> {
  writeFileSync(join(cwd, "main.go"), SARAMA_MAIN);
  await run("go", ["mod", "vendor"], { cwd });
  renameSync(join(cwd, "adapter.go"), join(cwd, "vendor/github.com/IBM/sarama/adapter.go"));
}

async function prepareKafkaProtocol(): Promise<string[]> {
  const cwd = copyAdapter("adapters/codec/kafka-protocol.rs");
  writeFileSync(join(cwd, "Cargo.toml"), CARGO_MANIFEST);
  await run("cargo", ["build", "--target-dir", "target"], { cwd });
  return [join(cwd, "target/debug/adapter")];
}
