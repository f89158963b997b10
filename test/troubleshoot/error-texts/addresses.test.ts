import { expect, test } from "vitest";
import { namedBrokerIn, targetIn } from "../../../src/troubleshoot/error-texts/facts.ts";

test.each([
  ["Node", "    at check (internal/buffer.js:70:11)"],
  ["Node, on the line of the error", " boom at check (internal/buffer.js:70:11)"],
  ["kafkajs", " boom at Broker.connect (/app/node_modules/kafkajs/src/broker/index.js:93:25)"],
  ["Java", "\tat com.example.Orders.send(Orders.groovy:1234)"],
  ["Python", '  File "/app/broker.py", line 1234, in send'],
  ["Go", "\t/go/pkg/mod/github.com/!i!b!m/sarama@v1.43.0/broker.go:1234 +0x1d"],
  ["Ruby", "\tfrom /gems/ruby-kafka-1.5.0/lib/kafka/broker.rb:200:in `send_request'"],
  ["Rust", "thread 'main' panicked at src/broker/mod.rs:70:11:"],
  [".NET", "   at Orders.Broker.Send() in C:\\src\\Broker.cs:line 1234"],
  ["C++ on Windows", "#3 send() C:\\src\\orders.cpp:1234"],
])("a frame of %s isn't an address", (_language, frame) => {
  expect([targetIn(frame).broker, namedBrokerIn(frame)]).toEqual([undefined, undefined]);
  expect(targetIn(`Can't reach node-a:9092\n${frame}`).broker).toBe("node-a:9092");
});

test.each([
  ["(node-a/192.0.2.1:9092)", "node-a:9092"],
  ["(node-a/<unresolved>:9092)", "node-a:9092"],
  ["(node-a/0:0:0:0:0:0:0:1:9092)", "node-a:9092"],
  ["(node-a/[0:0:0:0:0:0:0:1]:9092)", "node-a:9092"],
  ["(node-a/0:0:0:0:0:0:0:1%lo0:9092)", "node-a:9092"],
  ["(/192.0.2.1:9092)", "192.0.2.1:9092"],
  ["ssl://kafka.example.rs:9093/bootstrap", "kafka.example.rs:9093"],
  ["broker-1:9092", "broker-1:9092"],
])("%s has the address %s", (text, address) => {
  expect(targetIn(`Connection to ${text} failed`).broker).toBe(address);
});
