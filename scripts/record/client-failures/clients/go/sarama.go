package main

import (
	"context"
	"io"
	"log"
	"os"
	"time"

	"github.com/IBM/sarama"
	"github.com/xdg-go/scram"
)

func saramaConfig() *sarama.Config {
	sarama.Logger = log.New(os.Stderr, "[sarama] ", log.LstdFlags)
	sarama.DebugLogger = log.New(io.Discard, "", 0)
	config := sarama.NewConfig()
	config.Net.DialTimeout = millis(job.RequestTimeoutMs)
	config.Net.ReadTimeout = millis(job.RequestTimeoutMs)
	config.Net.TLS.Enable = job.TLS
	config.Net.TLS.Config = tlsConfig()
	config.Net.SASL.Enable = job.Sasl.Mechanism != ""
	config.Net.SASL.Mechanism = sarama.SASLMechanism(job.Sasl.Mechanism)
	config.Net.SASL.User = job.Sasl.Username
	config.Net.SASL.Password = job.Sasl.Password
	config.Net.SASL.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &scramClient{} }
	config.Metadata.Retry.Max = 1
	return config
}

// scramClient does SCRAM-SHA-256, which Sarama leaves to the application.
type scramClient struct{ *scram.ClientConversation }

func (s *scramClient) Begin(username, password, authorizationID string) error {
	client, err := scram.SHA256.NewClient(username, password, authorizationID)
	check(err)
	s.ClientConversation = client.NewConversation()
	return nil
}

func saramaProduce(context.Context) error {
	config := saramaConfig()
	config.Producer.Return.Successes = true
	config.Producer.Retry.Max = 1
	config.Producer.Partitioner = sarama.NewManualPartitioner
	if job.Action == "transact" {
		config.Producer.Idempotent = true
		config.Producer.RequiredAcks = sarama.WaitForAll
		config.Producer.Transaction.ID = job.TransactionalID
		config.Producer.Transaction.Timeout = millis(job.TransactionTimeoutMs)
		config.Net.MaxOpenRequests = 1
	}
	switch job.Mistake {
	case "invalid-value":
		config.Producer.MaxMessageBytes = 0
	case "idempotence-without-acks":
		config.Producer.Idempotent = true
	}
	producer, err := sarama.NewSyncProducer([]string{job.Bootstrap}, config)
	check(err)
	if job.Action == "produce-after-close" {
		check(producer.Close())
		// Close returns before the producer has shut down.
		time.Sleep(time.Second)
	}
	if producer.IsTransactional() {
		check(producer.BeginTxn())
	}
	_, _, err = producer.SendMessage(&sarama.ProducerMessage{
		Topic:     job.Topic,
		Partition: int32(job.Partition),
		Key:       sarama.ByteEncoder(key()),
		Value:     sarama.ByteEncoder(value()),
	})
	if err == nil && producer.IsTransactional() {
		return producer.CommitTxn()
	}
	return err
}

func saramaConsume(ctx context.Context) error {
	config := saramaConfig()
	config.Consumer.Return.Errors = true
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	config.Consumer.Group.Session.Timeout = millis(job.SessionTimeoutMs)
	config.Consumer.Group.Heartbeat.Interval = time.Second
	config.Consumer.Group.Rebalance.Retry.Max = 1
	config.Consumer.Group.Rebalance.Retry.Backoff = 500 * time.Millisecond
	config.Consumer.Group.InstanceId = job.InstanceID
	config.Consumer.Group.ResetInvalidOffsets = !job.NoReset
	group, err := sarama.NewConsumerGroup([]string{job.Bootstrap}, job.Group, config)
	check(err)
	go func() {
		for err := range group.Errors() {
			log.Print(err)
		}
	}()
	for {
		check(group.Consume(ctx, []string{job.Topic}, handler{}))
	}
}

type handler struct{}

func (handler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (handler) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		session.MarkMessage(message, "")
	}
	return nil
}

func saramaCreateTopic(context.Context) error {
	admin, err := sarama.NewClusterAdmin([]string{job.Bootstrap}, saramaConfig())
	check(err)
	topic := sarama.TopicDetail{NumPartitions: 1, ReplicationFactor: int16(job.ReplicationFactor)}
	return admin.CreateTopic(job.Topic, &topic, false)
}
