// lock is a client of etcd that takes a concurrency.Mutex and gives it back, when it reads the lines "lock" and "unlock".
//
//	lock DIRECTORY PREFIX
//
// DIRECTORY has the files of an EtcdUser's Secret. The client renews its session every second, and then prints whether it holds the
// lock. If its session has ended, it no longer holds the lock, and begins another session.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
)

const (
	// ttlSeconds is longer than a recovery takes, so the client does not give up its session by itself.
	ttlSeconds = 300
	patience   = 5 * time.Second
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: lock DIRECTORY PREFIX")
	}
	client, err := connect(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	commands := make(chan string)
	go func() {
		for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
			commands <- lines.Text()
		}
		os.Exit(0)
	}()
	for {
		session, err := concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds))
		if err != nil {
			log.Fatal(err)
		}
		serve(session, concurrency.NewMutex(session, os.Args[2]), commands)
		session.Orphan()
		fmt.Println("the session has ended")
	}
}

func connect(directory string) (*clientv3.Client, error) {
	path := func(key string) string { return filepath.Join(directory, key) }
	value := func(key string) string {
		text, _ := os.ReadFile(path(key)) // Empty if the Secret does not have this key.
		return string(text)
	}
	files := transport.TLSInfo{TrustedCAFile: path("ca.crt")}
	if value("tls.crt") != "" {
		files.CertFile, files.KeyFile = path("tls.crt"), path("tls.key")
	}
	tls, err := files.ClientConfig()
	if err != nil {
		return nil, err
	}
	// By default, gRPC waits up to two minutes before it connects again.
	pauses := backoff.DefaultConfig
	pauses.MaxDelay = 3 * time.Second
	return clientv3.New(clientv3.Config{
		Endpoints:            []string{value("endpoint")},
		Username:             value("username"),
		Password:             value("password"),
		TLS:                  tls,
		DialKeepAliveTime:    10 * time.Second,
		DialKeepAliveTimeout: patience,
		DialOptions:          []grpc.DialOption{grpc.WithConnectParams(grpc.ConnectParams{Backoff: pauses, MinConnectTimeout: patience})},
		Logger:               zap.NewNop(),
	})
}

// serve returns when the session has ended.
func serve(session *concurrency.Session, mutex *concurrency.Mutex, commands <-chan string) {
	var token int64 // The revision at which it took the lock, or 0.
	locked := make(chan error, 1)
	renewals := time.NewTicker(time.Second)
	defer renewals.Stop()
	for {
		select {
		case <-session.Done():
			return
		case command := <-commands:
			switch command {
			case "lock":
				go func() { locked <- mutex.Lock(session.Ctx()) }()
			case "unlock":
				token = 0
				report(mutex.Unlock(session.Ctx()))
			}
		case err := <-locked:
			if report(err); err == nil {
				token = mutex.Header().Revision
			}
		case <-renewals.C:
			err := renew(session, token)
			if errors.Is(err, rpctypes.ErrLeaseNotFound) {
				return
			}
			report(err)
		}
	}
}

func renew(session *concurrency.Session, token int64) error {
	ctx, cancel := context.WithTimeout(session.Ctx(), patience)
	defer cancel()
	answer, err := session.Client().KeepAliveOnce(ctx, session.Lease())
	if err != nil {
		return err
	}
	if token == 0 {
		fmt.Printf("renewed by cluster %x: does not hold the lock\n", answer.ClusterId)
	} else {
		fmt.Printf("renewed by cluster %x: holds the lock since revision %d\n", answer.ClusterId, token)
	}
	return nil
}

func report(err error) {
	if err != nil {
		log.Print(err)
	}
}
