package main

import (
	"context"
	"log"
	"time"

	"github.com/segmentio/kafka-go"
	"github.com/segmentio/kafka-go/sasl"
	"github.com/segmentio/kafka-go/sasl/plain"
	"github.com/segmentio/kafka-go/sasl/scram"
)

func kafkaGoMechanism() sasl.Mechanism {
	switch job.Sasl.Mechanism {
	case "":
		return nil
	case "PLAIN":
		return plain.Mechanism{Username: job.Sasl.Username, Password: job.Sasl.Password}
	}
	algorithms := map[string]scram.Algorithm{"SCRAM-SHA-256": scram.SHA256, "SCRAM-SHA-512": scram.SHA512}
	mechanism, err := scram.Mechanism(algorithms[job.Sasl.Mechanism], job.Sasl.Username, job.Sasl.Password)
	check(err)
	return mechanism
}

func kafkaGoClient() *kafka.Client {
	transport := &kafka.Transport{DialTimeout: millis(job.RequestTimeoutMs), TLS: tlsConfig(), SASL: kafkaGoMechanism()}
	return &kafka.Client{Addr: kafka.TCP(job.Bootstrap), Transport: transport}
}

func kafkaGoProduce(ctx context.Context) error {
	client := kafkaGoClient()
	if job.Action == "transact" {
		return kafkaGoStartTransactions(ctx, client)
	}
	writer := &kafka.Writer{
		Addr:         client.Addr,
		Transport:    client.Transport,
		Topic:        job.Topic,
		Balancer:     kafka.BalancerFunc(func(kafka.Message, ...int) int { return job.Partition }),
		RequiredAcks: kafka.RequireAll,
		MaxAttempts:  2,
		BatchSize:    1,
		// The dial times out first, as it does with the defaults.
		WriteTimeout: 2 * millis(job.RequestTimeoutMs),
		ErrorLogger:  log.Default(),
	}
	if job.Mistake == "invalid-value" {
		writer.RequiredAcks = 2
	}
	if job.Action == "produce-after-close" {
		check(writer.Close())
	}
	return writer.WriteMessages(ctx, kafka.Message{Key: key(), Value: value()})
}

// The writer has no transactions, so this only sends their first request.
func kafkaGoStartTransactions(ctx context.Context, client *kafka.Client) error {
	request := kafka.InitProducerIDRequest{TransactionalID: job.TransactionalID, TransactionTimeoutMs: job.TransactionTimeoutMs}
	response, err := client.InitProducerID(ctx, &request)
	check(err)
	return response.Error
}

func kafkaGoConsume(ctx context.Context) error {
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers:               []string{job.Bootstrap},
		Dialer:                &kafka.Dialer{Timeout: millis(job.RequestTimeoutMs), SASLMechanism: kafkaGoMechanism()},
		Topic:                 job.Topic,
		GroupID:               job.Group,
		SessionTimeout:        millis(job.SessionTimeoutMs),
		HeartbeatInterval:     time.Second,
		MaxWait:               2 * time.Second,
		OffsetOutOfRangeError: job.NoReset,
		ErrorLogger:           log.Default(),
	})
	for {
		message, err := reader.FetchMessage(ctx)
		check(err)
		check(reader.CommitMessages(ctx, message))
	}
}

func kafkaGoCreateTopic(ctx context.Context) error {
	topic := kafka.TopicConfig{Topic: job.Topic, NumPartitions: 1, ReplicationFactor: job.ReplicationFactor}
	response, err := kafkaGoClient().CreateTopics(ctx, &kafka.CreateTopicsRequest{Topics: []kafka.TopicConfig{topic}})
	check(err)
	return response.Errors[job.Topic]
}
