// Plays a use that the adapter can't: USE BOOTSTRAP NAME. Prints `done` or `wrong`, or panics.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const (
	pause, tries  = 200 * time.Millisecond, 50
	input, output = 0, 1
)

var (
	ctx           = context.Background()
	seed, name    = kgo.SeedBrokers(os.Args[2]), os.Args[3]
	readCommitted = kgo.FetchIsolationLevel(kgo.ReadCommitted())
	asMember      = []kgo.Opt{kgo.ConsumerGroup(name), kgo.ConsumeTopics(name), kgo.DisableAutoCommit(), readCommitted}
	asProducer    = []kgo.Opt{kgo.TransactionalID(name), kgo.RecordPartitioner(kgo.ManualPartitioner())}
)

func main() {
	map[string]func(){"topics": createAndDescribe, "topic-settings": changeSettings, "group-offsets": manageOffsets,
		"read-process-write": readProcessWrite}[os.Args[1]]()
	end("done", "")
}

func createAndDescribe() {
	admin := kadm.NewClient(connect(kgo.MetadataMinAge(10 * time.Millisecond)))
	must(admin.CreateTopic(ctx, 2, 1, nil, name))
	expectSoon("topic is listed", true, func() any { return must(admin.ListTopics(ctx)).Has(name) })
	time.Sleep(20 * time.Millisecond)
	expect("partitions", 2, len(must(admin.Metadata(ctx, name)).Topics[name].Partitions))
}

func changeSettings() {
	admin := kadm.NewClient(connect())
	settings := map[string]string{"cleanup.policy": "compact,delete", "message.timestamp.type": "CreateTime",
		"retention.ms": "-1", "segment.bytes": "52428800"}
	pointers := map[string]*string{}
	for key, value := range settings {
		pointers[key] = &value
	}
	describe := func() any {
		own := map[string]string{}
		for _, topic := range must(admin.DescribeTopicConfigs(ctx, name)) {
			if !errors.Is(topic.Err, kerr.UnknownTopicOrPartition) {
				check(topic.Err)
			}
			for _, entry := range topic.Configs {
				if settings[entry.Key] != "" && entry.Source == kmsg.ConfigSourceDynamicTopicConfig {
					own[entry.Key] = entry.MaybeValue()
				}
			}
		}
		return own
	}
	must(admin.CreateTopic(ctx, 1, 1, pointers, name))
	expectSoon("the topic's settings", settings, describe)
	change := kadm.AlterConfig{Op: kadm.SetConfig, Name: "retention.ms", Value: kadm.StringPtr("604800000")}
	for _, topic := range must(admin.AlterTopicConfigs(ctx, []kadm.AlterConfig{change}, name)) {
		check(topic.Err)
	}
	settings[change.Name] = *change.Value
	expectSoon("the changed settings", settings, describe)
}

func manageOffsets() {
	member := connect(asMember...)
	records := read(member, 0, "0", "1", "2")
	check(member.CommitRecords(ctx, records...))
	admin := kadm.NewClient(connect())
	describe := func() any {
		group := must(admin.DescribeGroups(ctx, name))[name]
		check(group.Err)
		return []any{group.State, len(group.Members), group.AssignedPartitions().Lookup(name, input)}
	}
	expect("group is listed", true, slices.Contains(must(admin.ListGroups(ctx)).Groups(), name))
	expect("group", []any{"Stable", 1, true}, describe())
	expect("committed offset", 3, fetchCommitted(admin))
	member.Close()
	expectSoon("group after leaving", []any{"Empty", 0, false}, describe)
	// The library returns the latest offset for a time after the last record.
	expect("offsets", []any{0, 3, 1, 1, 3, 1}, []any{
		getOffset(admin.ListStartOffsets(ctx, name)),
		getOffset(admin.ListEndOffsets(ctx, name)),
		getOffset(admin.ListOffsetsAfterMilli(ctx, records[1].Timestamp.UnixMilli(), name)),
		getOffset(admin.ListOffsetsAfterMilli(ctx, records[1].Timestamp.UnixMilli()-1, name)),
		getOffset(admin.ListOffsetsAfterMilli(ctx, records[1].Timestamp.UnixMilli()+1000, name)),
		getOffset(admin.ListMaxTimestampOffsets(ctx, name)),
	})
	var reset kadm.Offsets
	reset.AddOffset(name, input, 1, -1)
	check(admin.CommitAllOffsets(ctx, name, reset))
	expect("offset after the reset", 1, fetchCommitted(admin))
}

// A session is both the member and the new producer. It commits what it has polled, and rewinds after an abort.
func readProcessWrite() {
	old := connect(asProducer...)
	check(old.BeginTransaction())
	write(old, "open")
	readOutput(0, "plain")
	session := must(kgo.NewGroupTransactSession(append(slices.Concat(asMember, asProducer), seed)...))
	member := session.Client()
	member.PauseFetchPartitions(map[string][]int32{name: {output}})
	committed := func() any { return fetchCommitted(kadm.NewClient(member)) }
	transact := func(value string, commit kgo.TransactionEndTry, inputs ...string) int64 {
		read(member, 1, inputs...)
		check(session.Begin())
		offset := write(member, value)
		expect("transaction is committed", commit, must(session.End(ctx, commit)))
		return offset
	}
	transact("first", kgo.TryCommit, "0")
	aborted := transact("aborted", kgo.TryAbort, "1")
	expectSoon("offset after the abort", 1, committed)
	second := transact("second", kgo.TryCommit, "1", "2")
	expectSoon("offset after the commit", 3, committed)
	expect("old producer is fenced", true, old.EndTransaction(ctx, kgo.TryCommit) != nil)
	expect("written offsets grow", true, 0 < aborted && aborted < second)
	readOutput(0, "plain", "first", "second")
	readOutput(aborted, "second")
	readOutput(second, "second")
}

func connect(options ...kgo.Opt) *kgo.Client {
	return must(kgo.NewClient(append(options, seed)...))
}

func write(producer *kgo.Client, value string) int64 {
	record := &kgo.Record{Topic: name, Partition: output, Value: []byte(value)}
	return must(producer.ProduceSync(ctx, record).First()).Offset
}

func readOutput(offset int64, values ...string) {
	start := map[string]map[int32]kgo.Offset{name: {output: kgo.NewOffset().At(offset)}}
	reader := connect(readCommitted, kgo.ConsumePartitions(start))
	read(reader, 0, values...)
	reader.Close()
}

// read polls until it has as many records as values, or the last of them. A pollLimit of 0 means no limit.
func read(consumer *kgo.Client, pollLimit int, values ...string) (records []*kgo.Record) {
	var actual []string
	for len(actual) < len(values) && !slices.Contains(actual, values[len(values)-1]) {
		fetches := consumer.PollRecords(ctx, pollLimit)
		check(fetches.Err())
		for _, record := range fetches.Records() {
			records, actual = append(records, record), append(actual, string(record.Value))
		}
	}
	expect("records", values, actual)
	return records
}

func fetchCommitted(admin *kadm.Client) any {
	offsets := must(admin.FetchOffsets(ctx, name))
	check(offsets.Error())
	if offset, found := offsets.Lookup(name, input); found {
		return offset.At
	}
	return nil
}

func getOffset(offsets kadm.ListedOffsets, err error) any {
	check(errors.Join(err, offsets.Error()))
	if offset, found := offsets.Lookup(name, input); found {
		return offset.Offset
	}
	return nil
}

func expect(what string, expected, actual any) {
	if fmt.Sprint(actual) != fmt.Sprint(expected) {
		end("wrong", fmt.Sprintf("%s: expected %v, got %v", what, expected, actual))
	}
}

func expectSoon(what string, expected any, find func() any) {
	for range tries - 1 {
		if fmt.Sprint(find()) == fmt.Sprint(expected) {
			return
		}
		time.Sleep(pause)
	}
	expect(what, expected, find())
}

func end(event, message string) {
	json.NewEncoder(os.Stdout).Encode(map[string]string{"event": event, "message": message})
	os.Exit(0)
}

func must[Result any](result Result, err error) Result {
	check(err)
	return result
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
