package main

import (
	"context"
	"log"
	"os"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

func franzClient(options ...kgo.Opt) *kgo.Client {
	options = append(options,
		kgo.SeedBrokers(job.Bootstrap),
		kgo.DialTimeout(millis(job.RequestTimeoutMs)),
		kgo.RequestTimeoutOverhead(millis(job.RequestTimeoutMs)),
		kgo.RetryTimeout(millis(job.RequestTimeoutMs)),
		kgo.MetadataMinAge(500*time.Millisecond),
		kgo.WithLogger(kgo.BasicLogger(os.Stderr, kgo.LogLevelInfo, nil)),
	)
	if job.TLS {
		options = append(options, kgo.DialTLSConfig(tlsConfig()))
	}
	login := scram.Auth{User: job.Sasl.Username, Pass: job.Sasl.Password}
	switch job.Sasl.Mechanism {
	case "PLAIN":
		options = append(options, kgo.SASL(plain.Auth{User: login.User, Pass: login.Pass}.AsMechanism()))
	case "SCRAM-SHA-256":
		options = append(options, kgo.SASL(login.AsSha256Mechanism()))
	case "SCRAM-SHA-512":
		options = append(options, kgo.SASL(login.AsSha512Mechanism()))
	}
	client, err := kgo.NewClient(options...)
	check(err)
	return client
}

func franzProducer() *kgo.Client {
	options := []kgo.Opt{
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.RecordDeliveryTimeout(millis(job.PatienceMs)),
		kgo.ProduceRequestTimeout(time.Second),
		kgo.ProducerBatchCompression(kgo.NoCompression()),
	}
	if job.SmallBuffer {
		options = append(options, kgo.MaxBufferedRecords(5))
	}
	if job.Action == "transact" {
		options = append(options, kgo.TransactionalID(job.TransactionalID), kgo.TransactionTimeout(millis(job.TransactionTimeoutMs)))
	}
	switch job.Mistake {
	case "invalid-value":
		options = append(options, kgo.ProducerBatchMaxBytes(100))
	case "idempotence-without-acks":
		options = append(options, kgo.RequiredAcks(kgo.LeaderAck()))
	}
	return franzClient(options...)
}

func franzProduce(ctx context.Context) error {
	client := franzProducer()
	switch job.Action {
	case "produce-after-close":
		client.Close()
	case "transact":
		check(client.BeginTransaction())
	}
	results := make(chan error, job.RecordCount)
	for range job.RecordCount {
		record := kgo.Record{Topic: job.Topic, Partition: int32(job.Partition), Key: key(), Value: value()}
		client.TryProduce(ctx, &record, func(_ *kgo.Record, err error) { results <- err })
	}
	check(client.Flush(ctx))
	for range job.RecordCount {
		check(<-results)
	}
	if job.Action == "transact" {
		return client.EndTransaction(ctx, kgo.TryCommit)
	}
	return nil
}

func franzConsume(ctx context.Context) error {
	options := []kgo.Opt{
		kgo.ConsumeTopics(job.Topic),
		kgo.ConsumerGroup(job.Group),
		kgo.SessionTimeout(millis(job.SessionTimeoutMs)),
		kgo.HeartbeatInterval(time.Second),
		kgo.DisableAutoCommit(),
	}
	if job.InstanceID != "" {
		options = append(options, kgo.InstanceID(job.InstanceID))
	}
	if job.NoReset {
		options = append(options, kgo.ConsumeResetOffset(kgo.NoResetOffset()))
	}
	client := franzClient(options...)
	for {
		fetches := client.PollFetches(ctx)
		fetches.EachError(func(_ string, _ int32, err error) { log.Print(err) })
		check(client.CommitUncommittedOffsets(ctx))
	}
}

func franzCreateTopic(ctx context.Context) error {
	_, err := kadm.NewClient(franzClient()).CreateTopic(ctx, 1, int16(job.ReplicationFactor), nil, job.Topic)
	return err
}
