// kwire's adapter for sarama. Save it as adapter.go, then:
//
//	go mod init adapter && go get github.com/IBM/sarama@v1.63.0 && go mod tidy && go build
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

	"github.com/IBM/sarama"
)

const features = `produce consume gzip snappy lz4 zstd null-headers repeated-headers sasl-plain pipelining
	read-committed message-sets binary headers classic-groups idempotence transactions
	bootstrap-list short-timeouts new-partitions slow-processing close sticky-assignor cooperative-assignor
	static-membership rack latest`

var job struct {
	Action, Bootstrap, Compression, Group string
	Needs, Topics                         []string
	Sasl                                  *struct{ Username, Password string }
	TransactionalID                       string
	Idempotent                            bool
	Rounds                                []struct {
		PauseMs time.Duration
		End     string
		Records []record
	}

	// The keys of optional features.
	RequestTimeoutMs, MetadataMaxAgeMs, ProcessingMs time.Duration
	Assignor, InstanceID, Rack, OffsetReset          string
	CloseAfter                                       int64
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
	config := sarama.NewConfig()
	config.Version = sarama.MaxVersion // The default would leave the requests after Kafka 2.8 untested.
	if job.Sasl != nil {
		config.Net.SASL.Enable = true
		config.Net.SASL.User, config.Net.SASL.Password = job.Sasl.Username, job.Sasl.Password
	}
	if timeout := job.RequestTimeoutMs * time.Millisecond; timeout > 0 {
		config.Net.DialTimeout, config.Net.ReadTimeout, config.Net.WriteTimeout = timeout, timeout, timeout
		config.Producer.Timeout = timeout
		config.Consumer.Group.Session.Timeout, config.Consumer.Group.Rebalance.Timeout = 6*time.Second, 6*time.Second
	}
	if job.Action == "produce" {
		produce(config)
	} else {
		consume(config)
	}
}

func produce(config *sarama.Config) {
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Producer.Flush.Frequency = 50 * time.Millisecond
	config.Producer.Transaction.ID = job.TransactionalID
	check(config.Producer.Compression.UnmarshalText([]byte(job.Compression)))
	if job.Idempotent {
		config.Producer.Idempotent = true
		config.Net.MaxOpenRequests = 1 // The library requires this.
	}
	settings := listSettings(config)
	if records := job.Rounds[0].Records; len(records) == 0 || records[0].Partition != nil {
		config.Producer.Partitioner = sarama.NewManualPartitioner
		settings["Producer.Partitioner"] = "NewManualPartitioner"
	}
	emitLibrary(settings)
	producer, err := sarama.NewAsyncProducer(strings.Split(job.Bootstrap, ","), config)
	if !check(err) {
		return
	}
	var pending sync.WaitGroup
	var failed atomic.Bool
	finish := func(id int, offset int64, err error) {
		emitResult(id, offset, err)
		failed.CompareAndSwap(false, err != nil)
		pending.Done()
	}
	var openChannels sync.WaitGroup
	openChannels.Add(2)
	go func() {
		defer openChannels.Done()
		for message := range producer.Successes() {
			finish(message.Metadata.(int), message.Offset, nil)
		}
	}()
	go func() {
		defer openChannels.Done()
		for failure := range producer.Errors() {
			if id, isRecord := failure.Msg.Metadata.(int); isRecord {
				finish(id, -1, failure.Err)
			} else {
				check(failure)
			}
		}
	}()
	for number, round := range job.Rounds {
		time.Sleep(round.PauseMs * time.Millisecond)
		var beginError error
		if job.TransactionalID != "" {
			beginError = producer.BeginTxn()
			failed.Store(beginError != nil)
		}
		for _, record := range round.Records {
			pending.Add(1)
			if beginError != nil {
				finish(record.ID, -1, beginError)
				continue
			}
			producer.Input() <- toMessage(record)
		}
		if round.End == "close" {
			producer.AsyncClose() // Close would take the results from the channels.
			openChannels.Wait()
			emit(object{"event": "closed"})
		} else if round.End != "continue" {
			pending.Wait()
		}
		if job.TransactionalID != "" {
			committed := round.End == "commit" && !failed.Load() && check(producer.CommitTxn())
			if !committed {
				check(producer.AbortTxn())
			}
			emit(object{"event": "transaction", "round": number, "committed": committed})
		}
	}
}

func toMessage(record record) *sarama.ProducerMessage {
	message := &sarama.ProducerMessage{Metadata: record.ID, Topic: record.Topic,
		Timestamp: time.UnixMilli(record.Timestamp), Value: sarama.ByteEncoder(fromHex(record.Value))}
	if record.Key != nil {
		message.Key = sarama.ByteEncoder(fromHex(record.Key))
	}
	if record.Partition != nil {
		message.Partition = *record.Partition
	}
	for _, header := range record.Headers {
		message.Headers = append(message.Headers,
			sarama.RecordHeader{Key: []byte(*header.Key), Value: fromHex(header.Value)})
	}
	return message
}

func consume(config *sarama.Config) {
	config.Consumer.Return.Errors = true
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Offsets.AutoCommit.Interval = 500 * time.Millisecond
	config.Consumer.Group.Heartbeat.Interval = 500 * time.Millisecond
	config.Consumer.Group.InstanceId, config.RackID = job.InstanceID, job.Rack
	if job.OffsetReset == "latest" {
		config.Consumer.Offsets.Initial = sarama.OffsetNewest
	}
	if job.MetadataMaxAgeMs > 0 {
		config.Metadata.RefreshFrequency = job.MetadataMaxAgeMs * time.Millisecond
	}
	if job.Assignor != "" {
		assignor := map[string]sarama.BalanceStrategy{"sticky": sarama.NewBalanceStrategySticky(),
			"cooperative-sticky": sarama.NewBalanceStrategyCooperativeSticky()}[job.Assignor]
		config.Consumer.Group.Rebalance.GroupStrategies = []sarama.BalanceStrategy{assignor}
	}
	settings := listSettings(config)
	settings["Consumer.Offsets.Initial"] = config.Consumer.Offsets.Initial
	settings["Consumer.Group.Rebalance.GroupStrategies"] = config.Consumer.Group.Rebalance.GroupStrategies[0].Name()
	emitLibrary(settings)
	group, err := sarama.NewConsumerGroup(strings.Split(job.Bootstrap, ","), job.Group, config)
	if !check(err) {
		return
	}
	go func() {
		for err := range group.Errors() {
			check(err)
		}
	}()
	ctx, stop := context.WithCancel(context.Background())
	handler := printer{printed: new(atomic.Int64), stop: stop}
	for ctx.Err() == nil { // Consume returns at each rebalance.
		check(group.Consume(ctx, job.Topics, handler))
		time.Sleep(100 * time.Millisecond)
	}
	check(group.Close())
	emit(object{"event": "closed"})
}

type printer struct {
	printed *atomic.Int64
	stop    context.CancelFunc
}

func (printer) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (printer) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (handler printer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		headers := []object{}
		for _, header := range message.Headers {
			headers = append(headers, object{"key": string(header.Key), "value": toHex(header.Value)})
		}
		emit(object{"event": "record", "topic": message.Topic, "partition": message.Partition,
			"offset": fmt.Sprint(message.Offset), "timestamp": toMillis(message.Timestamp),
			"key": toHex(message.Key), "value": toHex(message.Value), "headers": headers})
		time.Sleep(job.ProcessingMs * time.Millisecond)
		session.MarkMessage(message, "")
		if job.CloseAfter > 0 && handler.printed.Add(1) >= job.CloseAfter {
			handler.stop()
			break
		}
	}
	return nil
}

// toMillis returns -1 for the zero time, which is the library's "no timestamp".
func toMillis(timestamp time.Time) int64 {
	if timestamp.IsZero() {
		return -1
	}
	return timestamp.UnixMilli()
}

// listSettings returns the numbers, texts and switches that differ from the defaults, without the login.
func listSettings(config *sarama.Config) object {
	settings := object{"Version": config.Version.String()}
	var compare func(path string, value, usual reflect.Value)
	compare = func(path string, value, usual reflect.Value) {
		if kind := value.Kind(); kind == reflect.Struct {
			for i := 0; i < value.NumField(); i++ {
				compare(path+"."+value.Type().Field(i).Name, value.Field(i), usual.Field(i))
			}
		} else if (kind <= reflect.Float64 || kind == reflect.String) && !value.Equal(usual) {
			settings[path[1:]] = fmt.Sprint(value)
		}
	}
	compare("", reflect.ValueOf(*config), reflect.ValueOf(*sarama.NewConfig()))
	delete(settings, "Net.SASL.User")
	delete(settings, "Net.SASL.Password")
	return settings
}

// emitLibrary prints the version that this program was built with.
func emitLibrary(settings object) {
	version := "unknown"
	build, _ := debug.ReadBuildInfo()
	for _, module := range build.Deps {
		if module.Path == "github.com/IBM/sarama" && module.Replace == nil {
			version = module.Version
		}
	}
	emit(object{"event": "library", "name": "sarama", "version": version, "settings": settings})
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
