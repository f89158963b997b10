// Uses Sarama with its default settings. ../program.ts describes the arguments and the output.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"sync"

	"github.com/IBM/sarama"
)

var (
	brokers, topic, scenario = os.Args[1:2], os.Args[2], os.Args[3]
	hasRemedy                = len(os.Args) > 4
	config                   = sarama.NewConfig()
)

func main() {
	map[string]func(){"acks": acks, "send": send, "exit": exit, "start": start}[scenario]()
}

func acks() {
	config.Producer.Return.Successes = true // A SyncProducer needs this.
	if hasRemedy {
		config.Producer.RequiredAcks = sarama.WaitForAll
	}
	producer, err := sarama.NewSyncProducer(brokers, config)
	check(err)
	defer producer.Close()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		if _, _, err := producer.SendMessage(newRecord(lines.Text())); err != nil {
			fmt.Println("failed", lines.Text())
		} else {
			fmt.Println("done", lines.Text())
		}
	}
}

func send() {
	producer, err := sarama.NewAsyncProducer(brokers, config)
	check(err)
	var errorReader sync.WaitGroup
	if hasRemedy {
		errorReader.Go(func() {
			for failure := range producer.Errors() {
				fmt.Println("failed", failure.Msg.Value)
			}
		})
	}
	queueValues(producer)
	err = producer.Close()
	if failures, ok := errors.AsType[sarama.ProducerErrors](err); ok && hasRemedy {
		for _, failure := range failures {
			fmt.Println("failed", failure.Msg.Value)
		}
	}
	errorReader.Wait()
}

func exit() {
	producer, err := sarama.NewAsyncProducer(brokers, config)
	check(err)
	queueValues(producer)
	if hasRemedy {
		check(producer.Close())
	}
}

func queueValues(producer sarama.AsyncProducer) {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		producer.Input() <- newRecord(lines.Text())
		fmt.Println("done", lines.Text())
	}
}

func newRecord(value string) *sarama.ProducerMessage {
	return &sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(value)}
}

func start() {
	if hasRemedy {
		config.Consumer.Offsets.Initial = sarama.OffsetOldest
	}
	group, err := sarama.NewConsumerGroup(brokers, topic, config)
	check(err)
	for {
		check(group.Consume(context.Background(), []string{topic}, printer{}))
	}
}

type printer struct{}

func (printer) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (printer) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (printer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for record := range claim.Messages() {
		fmt.Println("done", string(record.Value))
		session.MarkMessage(record, "")
	}
	return nil
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
