// It needs OpenSSL, but no broker.
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { makeCertificate } from "../troubleshoot/tap/certificate.ts";

test("kwire send shows a client certificate from each kind of settings, and no check is blamed for a missing one", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "kwire-certificate-"));
  const { cert, key, path } = makeCertificate(cwd);
  const server = createServer({ cert, key, ca: cert, requestCert: true }, (socket) =>
    socket.on("error", () => {}).once("data", () => socket.end(Buffer.from("0000000a00000001000000000000", "hex"))),
  );
  onTestFinished(() => {
    server.close();
    rmSync(cwd, { recursive: true });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const to = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  for (const command of [
    "pkcs12 -export -in cert.pem -inkey key.pem -out client.p12 -passout pass:secret",
    "pkcs8 -topk8 -in key.pem -out locked.pem -passout pass:secret",
  ])
    execFileSync("openssl", command.split(" "), { cwd });
  const send = (...lines: string[]) => {
    writeFileSync(join(cwd, "settings"), ["security.protocol=SSL", ...lines].join("\n"));
    return kwire(["send", "ListGroups", "0", "--to", to, "--config", join(cwd, "settings")]);
  };
  const inline = (pem: string): string => pem.trim().replaceAll("\n", " \\\n  ");
  const store = [`ssl.truststore.location=${path}`, `ssl.keystore.location=${cwd}/client.p12`];
  for (const lines of [
    [...store, "ssl.keystore.password=secret"],
    [
      `ssl.ca.location=${path}`,
      `ssl.certificate.location=${path}`,
      `ssl.key.location=${cwd}/locked.pem`,
      "ssl.key.password=secret",
    ],
    [
      `ssl.truststore.certificates=${inline(cert)}`,
      `ssl.keystore.certificate.chain=${inline(cert)}`,
      `ssl.keystore.key=${inline(key)}`,
    ],
  ])
    expect(await send(...lines)).toMatchObject({ code: 0, stderr: "" });
  expect((await send(...store, "ssl.keystore.password=wrong")).stderr).toContain("wrong password");
  expect((await send(store[0]!)).stderr).toMatch(/expected a client certificate|closed the connection/);
  const tested = await kwire(["test", "broker", to, "--tls", "--tls-ca", path]);
  expect(tested).toMatchObject({ code: 1, stdout: "", stderr: expect.stringContaining("a client certificate") });
});
