// kwire's adapter for franz-go. Save it as adapter.go, then:
//
//	go mod init adapter && go get github.com/twmb/franz-go@v1.22.6 && go mod tidy && go build
//	kwire test client -- ./adapter
package main

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

const features = `produce consume gzip snappy lz4 zstd null-headers repeated-headers sasl-plain pipelining
	read-committed message-sets binary headers classic-groups consumer-groups idempotence transactions
	bootstrap-list short-timeouts new-partitions slow-processing commit seek close sticky-assignor
	cooperative-assignor static-membership rack latest`

var job struct {
	Action, Bootstrap, Compression, Group string
	Needs, Topics                         []string
	Sasl                                  *struct{ Username, Password string }
	TransactionalID, GroupProtocol        string
	Idempotent                            bool
	Rounds                                []struct {
		PauseMs time.Duration
		End     string
		Records []record
	}

	// The keys of optional features.
	RequestTimeoutMs, MetadataMaxAgeMs, ProcessingMs time.Duration
	Assignor, InstanceID, Rack, OffsetReset          string
	CloseAfter                                       int
	Seek                                             *struct {
		Topic     string
		Partition int32
		After, To int64 `json:",string"`
	}
}

type record struct {
	ID         int
	Topic      string
	Partition  *int32
	Timestamp  int64
	Key, Value *string
	Headers    []struct{ Key, Value *string }
}

type object = map[string]any

func main() {
	if !check(json.NewDecoder(os.Stdin).Decode(&job)) {
		return
	}
	for _, need := range job.Needs {
		if !slices.Contains(strings.Fields(features), need) {
			emit(object{"event": "absent", "feature": need})
			return
		}
	}
	options := []kgo.Opt{kgo.SeedBrokers(strings.Split(job.Bootstrap, ",")...)}
	if timeout := job.RequestTimeoutMs * time.Millisecond; timeout > 0 {
		// The library adds the overhead to the time that a request lets the broker wait.
		options = append(options, kgo.DialTimeout(timeout), kgo.RequestTimeoutOverhead(timeout),
			kgo.ProduceRequestTimeout(time.Second), kgo.FetchMaxWait(500*time.Millisecond))
	}
	if job.Sasl != nil {
		options = append(options, kgo.SASL(plain.Auth{User: job.Sasl.Username, Pass: job.Sasl.Password}.AsMechanism()))
	}
	if job.Action == "produce" {
		produce(context.Background(), options)
	} else {
		consume(context.Background(), options)
	}
}

func produce(ctx context.Context, options []kgo.Opt) {
	codec := map[string]kgo.CompressionCodec{"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(),
		"snappy": kgo.SnappyCompression(), "lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression()}[job.Compression]
	options = append(options, kgo.ProducerLinger(50*time.Millisecond), kgo.ProducerBatchCompression(codec))
	if job.TransactionalID != "" {
		options = append(options, kgo.TransactionalID(job.TransactionalID))
	} else if !job.Idempotent {
		options = append(options, kgo.DisableIdempotentWrite())
	}
	if records := job.Rounds[0].Records; len(records) == 0 || records[0].Partition != nil {
		options = append(options, kgo.RecordPartitioner(kgo.ManualPartitioner()))
	}
	client, err := kgo.NewClient(options...)
	if !check(err) {
		return
	}
	settings := readSettings(client, `RequiredAcks ProducerLinger DisableIdempotentWrite TransactionalID
		ProduceRequestTimeout`)
	settings["ProducerBatchCompression"] = job.Compression
	settings["RecordPartitioner"] = fmt.Sprintf("%T", client.OptValue(kgo.RecordPartitioner))
	emitLibrary(settings)
	var pending sync.WaitGroup
	var failed atomic.Bool
	finish := func(id int, offset int64, err error) {
		emitResult(id, offset, err)
		failed.CompareAndSwap(false, err != nil)
		pending.Done()
	}
	for number, round := range job.Rounds {
		time.Sleep(round.PauseMs * time.Millisecond)
		var beginError error
		if job.TransactionalID != "" {
			beginError = client.BeginTransaction()
			failed.Store(beginError != nil)
		}
		for _, record := range round.Records {
			pending.Add(1)
			if beginError != nil {
				finish(record.ID, -1, beginError)
				continue
			}
			client.Produce(ctx, toMessage(record), func(message *kgo.Record, err error) {
				finish(record.ID, message.Offset, err)
			})
		}
		if round.End == "close" {
			check(client.Flush(ctx))
			client.Close()
			defer emit(object{"event": "closed"})
		}
		if round.End != "continue" {
			pending.Wait()
		}
		if job.TransactionalID != "" {
			committed := round.End == "commit" && !failed.Load() && check(client.EndTransaction(ctx, kgo.TryCommit))
			if !committed {
				check(client.EndTransaction(ctx, kgo.TryAbort))
			}
			emit(object{"event": "transaction", "round": number, "committed": committed})
		}
	}
}

func toMessage(record record) *kgo.Record {
	message := &kgo.Record{Topic: record.Topic, Timestamp: time.UnixMilli(record.Timestamp),
		Key: fromHex(record.Key), Value: fromHex(record.Value)}
	if record.Partition != nil {
		message.Partition = *record.Partition
	}
	for _, header := range record.Headers {
		message.Headers = append(message.Headers, kgo.RecordHeader{Key: *header.Key, Value: fromHex(header.Value)})
	}
	return message
}

func consumerOptions() []kgo.Opt {
	options := []kgo.Opt{kgo.ConsumerGroup(job.Group), kgo.ConsumeTopics(job.Topics...), kgo.Rack(job.Rack),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.HeartbeatInterval(500 * time.Millisecond), kgo.AutoCommitInterval(500 * time.Millisecond)}
	addIf := func(condition bool, more ...kgo.Opt) {
		if condition {
			options = append(options, more...)
		}
	}
	metadataAge := job.MetadataMaxAgeMs * time.Millisecond
	addIf(job.GroupProtocol == "consumer", kgo.ServerSideBalancer())
	addIf(job.GroupProtocol == "classic" && job.RequestTimeoutMs > 0,
		kgo.SessionTimeout(6*time.Second), kgo.RebalanceTimeout(6*time.Second))
	addIf(metadataAge > 0, kgo.MetadataMaxAge(metadataAge), kgo.MetadataMinAge(metadataAge))
	addIf(job.Assignor == "sticky", kgo.Balancers(kgo.StickyBalancer()))
	addIf(job.Assignor == "cooperative-sticky", kgo.Balancers(kgo.CooperativeStickyBalancer()))
	addIf(job.OffsetReset == "latest", kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()))
	addIf(job.InstanceID != "", kgo.InstanceID(job.InstanceID))
	addIf(slices.Contains(job.Needs, "commit"), kgo.DisableAutoCommit())
	addIf(job.Seek != nil, kgo.BlockRebalanceOnPoll()) // The manual of SetOffsets asks for this.
	return options
}

func consume(ctx context.Context, options []kgo.Opt) {
	client, err := kgo.NewClient(append(options, consumerOptions()...)...)
	if !check(err) {
		return
	}
	settings := readSettings(client, `ConsumerGroup Rack InstanceID FetchMaxWait HeartbeatInterval SessionTimeout
		RebalanceTimeout AutoCommitInterval DisableAutoCommit BlockRebalanceOnPoll MetadataMaxAge MetadataMinAge`)
	settings["FetchIsolationLevel"] = "ReadCommitted"
	settings["ConsumeResetOffset"] = map[bool]string{false: "AtStart", true: "AtEnd"}[job.OffsetReset == "latest"]
	settings["ServerSideBalancer"] = job.GroupProtocol == "consumer"
	settings["Balancers"] = client.OptValue(kgo.Balancers).([]kgo.GroupBalancer)[0].ProtocolName()
	emitLibrary(settings)
	seek := job.Seek
	triggersSeek := func(message *kgo.Record) bool {
		return message.Topic == seek.Topic && message.Partition == seek.Partition && message.Offset == seek.After
	}
	for printed := 0; job.CloseAfter == 0 || printed < job.CloseAfter; {
		fetches := client.PollFetches(ctx)
		fetches.EachError(func(_ string, _ int32, err error) { check(err) })
		messages := fetches.Records()
		for _, message := range messages {
			emitRecord(message)
			time.Sleep(job.ProcessingMs * time.Millisecond)
		}
		printed += len(messages)
		if slices.Contains(job.Needs, "commit") && len(messages) > 0 && check(client.CommitRecords(ctx, messages...)) {
			fetches.EachPartition(emitCommitted)
		}
		if seek != nil && slices.ContainsFunc(messages, triggersSeek) {
			target := kgo.EpochOffset{Epoch: -1, Offset: seek.To}
			client.SetOffsets(map[string]map[int32]kgo.EpochOffset{seek.Topic: {seek.Partition: target}})
			emit(object{"event": "seeked"})
			seek = nil
		}
		client.AllowRebalance()
	}
	client.Close()
	emit(object{"event": "closed"})
}

func emitRecord(message *kgo.Record) {
	headers := []object{}
	for _, header := range message.Headers {
		headers = append(headers, object{"key": header.Key, "value": toHex(header.Value)})
	}
	emit(object{"event": "record", "topic": message.Topic, "partition": message.Partition,
		"offset": fmt.Sprint(message.Offset), "timestamp": toMillis(message.Timestamp),
		"key": toHex(message.Key), "value": toHex(message.Value), "headers": headers})
}

func emitCommitted(fetched kgo.FetchTopicPartition) {
	if count := len(fetched.Records); count > 0 {
		emit(object{"event": "committed", "topic": fetched.Topic, "partition": fetched.Partition,
			"offset": fmt.Sprint(fetched.Records[count-1].Offset + 1)})
	}
}

// toMillis returns -1 for the zero time, which is the library's "no timestamp".
func toMillis(timestamp time.Time) int64 {
	if timestamp.IsZero() {
		return -1
	}
	return timestamp.UnixMilli()
}

// readSettings asks the client for the values of some options.
func readSettings(client *kgo.Client, names string) object {
	settings := object{}
	for _, name := range strings.Fields(names + " DialTimeout RequestTimeoutOverhead") {
		if value := client.OptValue(name); value != nil && value != "" && value != (*string)(nil) {
			settings[name] = fmt.Sprint(reflect.Indirect(reflect.ValueOf(value)))
		}
	}
	return settings
}

// emitLibrary prints the version that this program was built with.
func emitLibrary(settings object) {
	version := "unknown"
	build, _ := debug.ReadBuildInfo()
	for _, module := range build.Deps {
		if module.Path == "github.com/twmb/franz-go" && module.Replace == nil {
			version = module.Version
		}
	}
	emit(object{"event": "library", "name": "franz-go", "version": version, "settings": settings})
}

func emit(event object) { json.NewEncoder(os.Stdout).Encode(event) }

func emitResult(id int, offset int64, err error) {
	if err != nil {
		emit(object{"event": "failed", "id": id, "message": err.Error()})
	} else {
		emit(object{"event": "confirmed", "id": id, "offset": fmt.Sprint(offset)})
	}
}

// check prints an error, and returns whether there was none.
func check(err error) bool {
	if err != nil {
		emit(object{"event": "error", "message": err.Error()})
	}
	return err == nil
}

func fromHex(text *string) []byte {
	if text == nil {
		return nil
	}
	bytes, _ := hex.DecodeString(*text)
	return bytes
}

func toHex(bytes []byte) any {
	if bytes == nil {
		return nil
	}
	return hex.EncodeToString(bytes)
}
