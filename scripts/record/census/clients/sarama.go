// Does with sarama what its adapter doesn't. ../applications.ts describes the arguments.
package main

import (
	"context"
	"os"
	"time"

	"github.com/IBM/sarama"
)

var addresses, name = os.Args[1:2], os.Args[2]
var topics = []string{name + "-a", name + "-b"}

func main() {
	for _, acks := range []sarama.RequiredAcks{0, 1, -1} {
		config := sarama.NewConfig()
		config.Producer.RequiredAcks, config.Producer.Return.Successes = acks, true
		producer := must(sarama.NewSyncProducer(addresses, config))
		check(producer.SendMessages([]*sarama.ProducerMessage{{Topic: topics[0], Value: sarama.StringEncoder("value")}}))
	}
	group := must(sarama.NewConsumerGroup(addresses, name, sarama.NewConfig()))
	check(group.Consume(context.Background(), topics, idleMember{}))
	check(group.Close())
	commitInTransaction()
	administer()
}

type idleMember struct{}

func (idleMember) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (idleMember) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (idleMember) ConsumeClaim(sarama.ConsumerGroupSession, sarama.ConsumerGroupClaim) error {
	time.Sleep(2 * time.Second)
	return nil
}

func commitInTransaction() {
	config := sarama.NewConfig()
	config.Producer.Transaction.ID, config.Producer.Idempotent, config.Net.MaxOpenRequests = name, true, 1
	config.Producer.RequiredAcks, config.Producer.Return.Successes = sarama.WaitForAll, true
	producer := must(sarama.NewSyncProducer(addresses, config))
	check(producer.BeginTxn())
	for _, topic := range topics {
		check(producer.SendMessages([]*sarama.ProducerMessage{{Topic: topic}}))
		check(producer.AddMessageToTxn(&sarama.ConsumerMessage{Topic: topic}, name, nil))
	}
	check(producer.CommitTxn())
}

func administer() {
	admin := must(sarama.NewClusterAdmin(addresses, sarama.NewConfig()))
	newTopic, retention := name+"-c", "86400000"
	check(admin.CreateTopic(newTopic, &sarama.TopicDetail{NumPartitions: 1, ReplicationFactor: 1}, false))
	check(admin.CreatePartitions(newTopic, 2, nil, false))
	must(admin.ListTopics())
	must(admin.DescribeTopics(topics))
	must(admin.DescribeConfig(sarama.ConfigResource{Type: sarama.TopicResource, Name: topics[0]}))
	check(admin.AlterConfig(sarama.TopicResource, topics[0], map[string]*string{"retention.ms": &retention}, false))
	must(admin.DescribeLogDirs([]int32{1}))
	must(admin.ListConsumerGroups())
	must(admin.DescribeConsumerGroups([]string{name}))
	must(admin.ListConsumerGroupOffsets(name, nil))
	check(admin.DeleteConsumerGroup(name))
	check(admin.DeleteRecords(topics[0], map[int32]int64{0: 1, 1: 1}))
	check(admin.DeleteTopic(newTopic))
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[Result any](result Result, err error) Result {
	check(err)
	return result
}
