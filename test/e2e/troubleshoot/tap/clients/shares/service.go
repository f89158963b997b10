// Copies its input in a share group with franz-go, and acknowledges each record after its output.
// See ../../services/service-trial.ts.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	name := os.Args[1]
	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	client, err := kgo.NewClient(
		kgo.SeedBrokers(os.Getenv("KWIRE_BOOTSTRAP")),
		kgo.ShareGroup(name),
		kgo.ShareMaxRecords(10),
		kgo.ShareMaxRecordsStrict(),
		kgo.ConsumeTopics(name+"-in"),
		kgo.DefaultProduceTopic(name+"-out"),
		kgo.FetchMaxWait(500*time.Millisecond),
		kgo.MetadataMinAge(250*time.Millisecond),
	)
	if err != nil {
		panic(err)
	}
	defer client.Close()
	for _, err := os.Stat(os.Args[2]); err != nil && running.Err() == nil; _, err = os.Stat(os.Args[2]) {
		ctx, cancel := context.WithTimeout(running, 200*time.Millisecond)
		inputs := client.PollRecords(ctx, 10).Records()
		cancel()
		for _, input := range inputs {
			time.Sleep(100 * time.Millisecond)
			if client.ProduceSync(context.Background(), kgo.KeySliceRecord(input.Key, input.Value)).FirstErr() == nil {
				input.Ack(kgo.AckAccept)
			} else {
				input.Ack(kgo.AckRelease)
			}
		}
	}
}
