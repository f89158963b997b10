// kwire's adapter for kafka-go. Save it as adapter.go, then:
//
//	go mod init adapter && go get github.com/segmentio/kafka-go@v0.4.51 && go mod tidy && go build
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
	"time"

	"github.com/segmentio/kafka-go"
	"github.com/segmentio/kafka-go/sasl"
	"github.com/segmentio/kafka-go/sasl/plain"
)

const features = `produce consume gzip snappy lz4 zstd null-headers repeated-headers sasl-plain pipelining
	read-committed message-sets binary headers classic-groups
	bootstrap-list short-timeouts new-partitions slow-processing commit close latest`

var job struct {
	Action, Bootstrap, Compression, Group string
	Needs, Topics                         []string
	Sasl                                  *struct{ Username, Password string }
	Rounds                                []struct {
		PauseMs time.Duration
		End     string
		Records []record
	}

	// The keys of optional features.
	RequestTimeoutMs, MetadataMaxAgeMs, ProcessingMs time.Duration
	OffsetReset                                      string
	CloseAfter                                       int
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
	var login sasl.Mechanism
	if job.Sasl != nil {
		login = plain.Mechanism{Username: job.Sasl.Username, Password: job.Sasl.Password}
	}
	if job.Action == "produce" {
		produce(context.Background(), login)
	} else {
		consume(context.Background(), login)
	}
}

func produce(ctx context.Context, login sasl.Mechanism) {
	var pending sync.WaitGroup
	finish := func(messages []kafka.Message, err error) {
		for _, message := range messages {
			emitResult(message.WriterData.(record).ID, message.Offset, err)
			pending.Done()
		}
	}
	timeout := job.RequestTimeoutMs * time.Millisecond // Zero means the library's default.
	writer := &kafka.Writer{Addr: kafka.TCP(strings.Split(job.Bootstrap, ",")...),
		Transport: &kafka.Transport{SASL: login, DialTimeout: timeout}, ReadTimeout: timeout, WriteTimeout: timeout,
		RequiredAcks: kafka.RequireAll, BatchTimeout: 50 * time.Millisecond, Async: true, Completion: finish}
	check(writer.Compression.UnmarshalText([]byte(job.Compression)))
	if records := job.Rounds[0].Records; len(records) == 0 || records[0].Partition != nil {
		writer.Balancer = kafka.BalancerFunc(func(message kafka.Message, _ ...int) int {
			return int(*message.WriterData.(record).Partition)
		})
	}
	emitLibrary(listSettings(writer, writer.Transport))
	for _, round := range job.Rounds {
		time.Sleep(round.PauseMs * time.Millisecond)
		var messages []kafka.Message
		for _, record := range round.Records {
			message := kafka.Message{WriterData: record, Topic: record.Topic, Time: time.UnixMilli(record.Timestamp),
				Key: fromHex(record.Key), Value: fromHex(record.Value)}
			for _, header := range record.Headers {
				message.Headers = append(message.Headers, kafka.Header{Key: *header.Key, Value: fromHex(header.Value)})
			}
			messages = append(messages, message)
		}
		pending.Add(len(messages))
		if err := writer.WriteMessages(ctx, messages...); err != nil {
			finish(messages, err)
		}
		if round.End == "close" {
			check(writer.Close())
			emit(object{"event": "closed"})
		} else if round.End != "continue" {
			pending.Wait()
		}
	}
}

func consume(ctx context.Context, login sasl.Mechanism) {
	dialer := *kafka.DefaultDialer
	dialer.SASLMechanism = login
	config := kafka.ReaderConfig{Brokers: strings.Split(job.Bootstrap, ","), Dialer: &dialer,
		GroupID: job.Group, GroupTopics: job.Topics, IsolationLevel: kafka.ReadCommitted,
		HeartbeatInterval: 500 * time.Millisecond, CommitInterval: 500 * time.Millisecond,
		WatchPartitionChanges: job.MetadataMaxAgeMs > 0, PartitionWatchInterval: job.MetadataMaxAgeMs * time.Millisecond,
		// The library reports most errors only here.
		ErrorLogger: kafka.LoggerFunc(func(format string, values ...any) { check(fmt.Errorf(format, values...)) })}
	if timeout := job.RequestTimeoutMs * time.Millisecond; timeout > 0 {
		// MaxWait is the timeout of a Fetch. Those of group requests (5 s) and ListOffsets (10 s) are fixed.
		dialer.Timeout, config.MaxWait, config.ReadBatchTimeout = timeout, timeout, timeout
		config.SessionTimeout, config.RebalanceTimeout = 6*time.Second, 6*time.Second
	}
	waitsForCommits := slices.Contains(job.Needs, "commit")
	if waitsForCommits {
		config.CommitInterval = 0
	}
	if job.OffsetReset == "latest" {
		config.StartOffset = kafka.LastOffset
	}
	emitLibrary(listSettings(&config, &dialer))
	reader := kafka.NewReader(config)
	for printed := 0; job.CloseAfter == 0 || printed < job.CloseAfter; {
		message, err := reader.FetchMessage(ctx)
		if !check(err) {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		headers := []object{}
		for _, header := range message.Headers {
			headers = append(headers, object{"key": header.Key, "value": toHex(header.Value)})
		}
		emit(object{"event": "record", "topic": message.Topic, "partition": message.Partition,
			"offset": fmt.Sprint(message.Offset), "timestamp": toMillis(message.Time),
			"key": toHex(message.Key), "value": toHex(message.Value), "headers": headers})
		printed++
		time.Sleep(job.ProcessingMs * time.Millisecond)
		if check(reader.CommitMessages(ctx, message)) && waitsForCommits {
			emit(object{"event": "committed", "topic": message.Topic, "partition": message.Partition,
				"offset": fmt.Sprint(message.Offset + 1)})
		}
	}
	check(reader.Close())
	emit(object{"event": "closed"})
}

// toMillis returns -1 for the zero time, which is the library's "no timestamp".
func toMillis(timestamp time.Time) int64 {
	if timestamp.IsZero() {
		return -1
	}
	return timestamp.UnixMilli()
}

// listSettings returns the numbers, texts and switches that are set in some structs.
func listSettings(pointers ...any) object {
	settings := object{}
	for _, pointer := range pointers {
		fields := reflect.ValueOf(pointer).Elem()
		for i := 0; i < fields.NumField(); i++ {
			value, kind := fields.Field(i), fields.Field(i).Kind()
			if (kind <= reflect.Float64 || kind == reflect.String) && value.CanInterface() && !value.IsZero() {
				settings[fields.Type().Name()+"."+fields.Type().Field(i).Name] = fmt.Sprint(value)
			}
		}
	}
	return settings
}

// emitLibrary prints the version that this program was built with.
func emitLibrary(settings object) {
	version := "unknown"
	build, _ := debug.ReadBuildInfo()
	for _, module := range build.Deps {
		if module.Path == "github.com/segmentio/kafka-go" && module.Replace == nil {
			version = module.Version
		}
	}
	emit(object{"event": "library", "name": "kafka-go", "version": version, "settings": settings})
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
