// Does a job (../../job.ts) with a Go library: app LIBRARY JOB
package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"log"
	"os"
	"time"
)

var job struct {
	Action, Bootstrap, Topic, CaFile, Mistake, TransactionalID, Group, InstanceID string
	RequestTimeoutMs, PatienceMs, TransactionTimeoutMs, SessionTimeoutMs          int
	RecordCount, ValueBytes, Partition, ReplicationFactor                         int
	TLS, NullKey, SmallBuffer, NoReset                                            bool
	Sasl                                                                          struct{ Mechanism, Username, Password string }
}

type library struct {
	produce, consume, createTopic func(context.Context) error
}

var libraries = map[string]library{
	"sarama":   {saramaProduce, saramaConsume, saramaCreateTopic},
	"kafka-go": {kafkaGoProduce, kafkaGoConsume, kafkaGoCreateTopic},
	"franz-go": {franzProduce, franzConsume, franzCreateTopic},
}

func main() {
	check(json.Unmarshal([]byte(os.Args[2]), &job))
	library := libraries[os.Args[1]]
	ctx := context.Background()
	switch job.Action {
	case "consume":
		time.AfterFunc(millis(job.PatienceMs), func() { os.Exit(0) })
		check(library.consume(ctx))
	case "create-topic":
		check(library.createTopic(ctx))
	default:
		check(library.produce(ctx))
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func millis(count int) time.Duration { return time.Duration(count) * time.Millisecond }

func key() []byte {
	if job.NullKey {
		return nil
	}
	return []byte("key")
}

func value() []byte { return bytes.Repeat([]byte("x"), job.ValueBytes) }

// tlsConfig returns nil if the job doesn't use TLS.
func tlsConfig() *tls.Config {
	if !job.TLS {
		return nil
	}
	config := &tls.Config{}
	if job.CaFile != "" {
		pem, err := os.ReadFile(job.CaFile)
		check(err)
		config.RootCAs = x509.NewCertPool()
		config.RootCAs.AppendCertsFromPEM(pem)
	}
	return config
}
