// Copies its input with franz-go, and commits after each batch.
// With the option `exactly-once`, each batch is a transaction. See ../../services/service-trial.ts.
package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	name := os.Args[1]
	options := []kgo.Opt{
		kgo.SeedBrokers(os.Getenv("KWIRE_BOOTSTRAP")),
		kgo.ConsumerGroup(name),
		kgo.ConsumeTopics(name + "-in"),
		kgo.DefaultProduceTopic(name + "-out"),
		kgo.DisableAutoCommit(),
		kgo.SessionTimeout(6 * time.Second),
		kgo.HeartbeatInterval(500 * time.Millisecond),
		kgo.FetchMaxWait(500 * time.Millisecond),
		kgo.MetadataMinAge(250 * time.Millisecond),
	}
	serve := atLeastOnce
	if slices.Contains(os.Args[3:], "exactly-once") {
		serve = exactlyOnce
		options = append(options, kgo.TransactionalID(name), kgo.TransactionTimeout(10*time.Second))
	}
	for isRunning() {
		if err := serve(options); err != nil {
			fmt.Println("Starting a new client:", err)
		}
	}
}

func isRunning() bool {
	_, err := os.Stat(os.Args[2])
	return err != nil
}

func work(poll func(context.Context, int) kgo.Fetches) (outputs []*kgo.Record) {
	ctx, cancel := context.WithTimeout(context.Background(), 200*time.Millisecond)
	defer cancel()
	for _, input := range poll(ctx, 10).Records() {
		time.Sleep(50 * time.Millisecond)
		outputs = append(outputs, kgo.KeySliceRecord(input.Key, input.Value))
	}
	return outputs
}

func atLeastOnce(options []kgo.Opt) error {
	client, err := kgo.NewClient(options...)
	if err != nil {
		panic(err)
	}
	defer client.Close()
	for isRunning() {
		if err := client.ProduceSync(context.Background(), work(client.PollRecords)...).FirstErr(); err != nil {
			return err
		}
		if err := client.CommitUncommittedOffsets(context.Background()); err != nil {
			fmt.Println("The commit failed:", err)
		}
	}
	return nil
}

func exactlyOnce(options []kgo.Opt) error {
	session, err := kgo.NewGroupTransactSession(options...)
	if err != nil {
		panic(err)
	}
	defer session.Close()
	for isRunning() {
		if err := session.Begin(); err != nil {
			return err
		}
		failure := session.ProduceSync(context.Background(), work(session.PollRecords)...).FirstErr()
		if _, err := session.End(context.Background(), failure == nil); err != nil {
			return err
		}
	}
	return nil
}
