// Creates a topic, lists it and describes it: BOOTSTRAP TOPIC.
package main

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

func must[Result any](result Result, err error) Result {
	if err != nil {
		panic(err)
	}
	return result
}

func main() {
	ctx, topic := context.Background(), os.Args[2]
	admin := kadm.NewClient(must(kgo.NewClient(kgo.SeedBrokers(os.Args[1]), kgo.MetadataMinAge(10*time.Millisecond))))
	must(admin.CreateTopic(ctx, 2, 1, nil, topic))
	for !must(admin.ListTopics(ctx)).Has(topic) {
		time.Sleep(200 * time.Millisecond)
	}
	time.Sleep(20 * time.Millisecond)
	partitions := must(admin.Metadata(ctx, topic)).Topics[topic].Partitions
	fmt.Printf(`{"event":"done","partitionCount":%d}`+"\n", len(partitions))
}
