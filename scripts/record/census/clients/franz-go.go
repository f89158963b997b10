// Does with franz-go what its adapter doesn't. ../applications.ts describes the arguments.
package main

import (
	"context"
	"os"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	seed, name, ctx := kgo.SeedBrokers(os.Args[1]), os.Args[2], context.Background()
	for _, acks := range []kgo.Acks{kgo.NoAck(), kgo.LeaderAck(), kgo.AllISRAcks()} {
		producer, err := kgo.NewClient(seed, kgo.RequiredAcks(acks), kgo.DisableIdempotentWrite())
		check(err)
		check(producer.Ping(ctx))
		check(producer.ProduceSync(ctx, &kgo.Record{Topic: name + "-a", Value: []byte("value")}).FirstErr())
	}
	session, err := kgo.NewGroupTransactSession(seed, kgo.TransactionalID(name), kgo.ConsumerGroup(name),
		kgo.ConsumeRegex(), kgo.ConsumeTopics(name+"-[ab]"))
	check(err)
	defer session.Close()
	check(session.PollFetches(ctx).Err())
	check(session.Begin())
	check(session.ProduceSync(ctx, &kgo.Record{Topic: name + "-b"}).FirstErr())
	_, err = session.End(ctx, kgo.TryCommit)
	check(err)
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
