// Runs jobs with franz-go. ../clients.ts describes the lines.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		job := strings.Split(lines.Text(), "\t")
		count, _ := strconv.Atoi(job[3])
		run := produce
		if job[0] == "consume" {
			run = consume
		}
		go func() { fmt.Println(job[2], strings.Join(run(job, count), " ")) }()
	}
}

func open(address string, options ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers(address), kgo.MetadataMinAge(250*time.Millisecond))...)
	if err != nil {
		panic(err)
	}
	return client
}

func produce(job []string, count int) (done []string) {
	options := []kgo.Opt{
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.ProducerBatchMaxBytes(1200),
		kgo.ProducerBatchCompression(kgo.NoCompression()),
		kgo.ProduceRequestTimeout(5 * time.Second),
		kgo.RequestTimeoutOverhead(5 * time.Second),
	}
	if job[5] == "false" {
		options = append(options, kgo.DisableIdempotentWrite())
	}
	client := open(job[1], options...)
	defer client.Close()
	pause, _ := time.ParseDuration(job[4] + "ms")
	for i := range count {
		record := &kgo.Record{Topic: job[2], Partition: int32(i % 2), Value: fmt.Appendf(nil, "%0100d", i)}
		client.Produce(context.Background(), record, func(record *kgo.Record, err error) {
			if err == nil {
				done = append(done, string(record.Value))
			}
		})
		time.Sleep(pause)
	}
	client.Flush(context.Background())
	return done
}

func consume(job []string, count int) (done []string) {
	client := open(job[1], kgo.ConsumerGroup(job[2]), kgo.ConsumeTopics(job[2]),
		kgo.FetchMaxPartitionBytes(1500), kgo.FetchMaxWait(500*time.Millisecond))
	defer client.Close()
	for len(done) < count {
		for _, record := range client.PollFetches(context.Background()).Records() {
			done = append(done, string(record.Value))
		}
	}
	return done
}
