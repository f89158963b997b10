// Gives settings to franz-go, Sarama and kafka-go. go-program.ts writes the function main.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"

	"github.com/IBM/sarama"
	"github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
)

type job struct {
	role     string
	address  string
	connects bool
}

// The settings for TLS name these two. They stay empty if no job needs them.
var pool = x509.NewCertPool()
var certificate tls.Certificate

func init() {
	folder := os.Getenv("CERTIFICATES")
	authority, _ := os.ReadFile(folder + "/ca.pem")
	pool.AppendCertsFromPEM(authority)
	certificate, _ = tls.LoadX509KeyPair(folder+"/client.pem", folder+"/client.key")
}

func provider(context.Context) (oauth.Auth, error) { return oauth.Auth{Token: "token"}, nil }

type tokens struct{}

func (tokens) Token() (*sarama.AccessToken, error) { return &sarama.AccessToken{Token: "token"}, nil }

func franz(job job, settings ...kgo.Opt) {
	options := []kgo.Opt{kgo.SeedBrokers(job.address)}
	if job.role == "consumer" {
		options = append(options, kgo.ConsumerGroup("franz-go"), kgo.ConsumeTopics("settings"))
	}
	options = append(options, settings...)
	if !job.connects {
		report(kgo.ValidateOpts(options...))
		return
	}
	client, err := kgo.NewClient(options...)
	if err == nil {
		defer client.Close()
		err = client.Ping(context.Background())
	}
	report(err)
}

func validate(job job, change func(*sarama.Config, sarama.AccessTokenProvider)) {
	config := sarama.NewConfig()
	change(config, tokens{})
	if !job.connects {
		report(config.Validate())
		return
	}
	client, err := sarama.NewClient([]string{job.address}, config)
	if err == nil {
		err = client.Close()
	}
	report(err)
}

// A setting of kafka-go begins with the name of its struct.
type kafkaGoConfig struct {
	Writer       kafka.Writer
	Transport    kafka.Transport
	ReaderConfig kafka.ReaderConfig
	Dialer       kafka.Dialer
}

// kafka-go checks next to nothing, so a producer writes a record, and a consumer connects.
func kafkaGo(job job, change func(*kafkaGoConfig)) {
	c := &kafkaGoConfig{}
	c.Writer = kafka.Writer{Addr: kafka.TCP(job.address), Topic: "settings", BatchSize: 1, Transport: &c.Transport}
	c.ReaderConfig = kafka.ReaderConfig{Brokers: []string{job.address}, Topic: "settings", GroupID: "kafka-go"}
	change(c)
	if job.role == "producer" {
		defer c.Writer.Close()
		report(c.Writer.WriteMessages(context.Background(), kafka.Message{Value: []byte("a")}))
		return
	}
	err := c.ReaderConfig.Validate()
	if err == nil {
		_, err = c.Dialer.LookupPartitions(context.Background(), "tcp", c.ReaderConfig.Brokers[0], "settings")
	}
	report(err)
}

func report(err error) {
	if err != nil {
		fmt.Println(err)
	} else {
		fmt.Println("ok")
	}
}
