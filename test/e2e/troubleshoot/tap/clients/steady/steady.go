// Produces at a steady rate with franz-go. ../../verdict/programs.ts describes the arguments.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	ctx       = context.Background()
	settings  = map[string]string{}
	confirmed = []int{}
)

func main() {
	for _, argument := range os.Args[1:] {
		name, value, _ := strings.Cut(argument, "=")
		settings[name] = value
	}
	if settings["app.group"] != "" {
		consumer := open(kgo.ConsumerGroup(settings["app.group"]), kgo.ConsumeTopics(settings["app.topic"]),
			kgo.AutoCommitInterval(time.Second), kgo.HeartbeatInterval(time.Second),
			kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.FetchMaxWait(500*time.Millisecond))
		defer consumer.Close()
		go func() {
			for !consumer.PollFetches(ctx).IsClientClosed() {
			}
		}()
	}
	producer := open(producerOptions()...)
	defer producer.Close()
	if settings["transactional.id"] == "" {
		produce(producer)
	} else if err := produceInTransactions(producer); err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
	list, _ := json.Marshal(confirmed)
	fmt.Println("confirmed", string(list))
}

func setting(name string) int {
	value, _ := strconv.Atoi(settings[name])
	return value
}

func duration(name string) time.Duration {
	return time.Duration(setting(name)) * time.Millisecond
}

func open(options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append(options,
		kgo.SeedBrokers(os.Getenv("KWIRE_BOOTSTRAP")), kgo.MetadataMinAge(250*time.Millisecond))...)
	if err != nil {
		panic(err)
	}
	return client
}

func producerOptions() []kgo.Opt {
	acks := map[string]kgo.Acks{"0": kgo.NoAck(), "1": kgo.LeaderAck(), "all": kgo.AllISRAcks()}
	codecs := map[string]kgo.CompressionCodec{"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(),
		"snappy": kgo.SnappyCompression(), "lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression()}
	options := []kgo.Opt{
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.RequiredAcks(acks[settings["acks"]]),
		kgo.ProducerBatchCompression(codecs[settings["compression.type"]]),
		kgo.RecordRetries(setting("retries")),
		kgo.RecordDeliveryTimeout(duration("delivery.timeout.ms")),
		// The client waits for the sum of these two.
		kgo.ProduceRequestTimeout(duration("request.timeout.ms") / 2),
		kgo.RequestTimeoutOverhead(duration("request.timeout.ms") / 2),
	}
	if settings["enable.idempotence"] == "false" {
		options = append(options, kgo.DisableIdempotentWrite(),
			kgo.MaxProduceRequestsInflightPerBroker(setting("max.in.flight.requests.per.connection")))
	}
	if id := settings["transactional.id"]; id != "" {
		options = append(options, kgo.TransactionalID(id))
	}
	return options
}

func record(number int) *kgo.Record {
	result := &kgo.Record{Topic: settings["app.topic"], Partition: int32(number % setting("app.partitions")),
		Value: fmt.Appendf(nil, "%0100d", number)}
	if keys := setting("app.keys"); keys > 0 {
		result.Key = fmt.Appendf(nil, "customer-%d", number%keys)
	}
	return result
}

func produce(client *kgo.Client) {
	var lock sync.Mutex
	failed := make(chan int, setting("app.count"))
	send := func(number int) {
		client.Produce(ctx, record(number), func(_ *kgo.Record, err error) {
			lock.Lock()
			defer lock.Unlock()
			if err == nil {
				confirmed = append(confirmed, number)
			} else {
				failed <- number
			}
		})
	}
	resend := func() {
		for left := len(failed); left > 0 && settings["app.resend"] != ""; left-- {
			send(<-failed)
		}
	}
	for number := range setting("app.count") {
		resend()
		send(number)
		time.Sleep(duration("app.pause.ms"))
	}
	for range setting("app.tries") {
		client.Flush(ctx)
		resend()
	}
	client.Flush(ctx)
}

func produceInTransactions(client *kgo.Client) error {
	for first := 0; first < setting("app.count"); first += setting("app.transaction.size") {
		before := len(confirmed)
		for tries := 0; tries < setting("app.tries") && len(confirmed) == before; tries++ {
			if err := transact(client, first, first+setting("app.transaction.size")); err != nil {
				return err
			}
		}
	}
	return nil
}

func transact(client *kgo.Client, first, end int) error {
	if err := client.BeginTransaction(); err != nil {
		return err
	}
	promise := kgo.AbortingFirstErrPromise(client)
	for number := first; number < end; number++ {
		client.Produce(ctx, record(number), promise.Promise())
		time.Sleep(duration("app.pause.ms"))
	}
	client.Flush(ctx)
	if err := promise.Err(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return client.EndTransaction(ctx, kgo.TryAbort)
	}
	if err := client.EndTransaction(ctx, kgo.TryCommit); err != nil {
		return err
	}
	for number := first; number < end; number++ {
		confirmed = append(confirmed, number)
	}
	return nil
}
