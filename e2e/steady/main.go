// steady is a client of etcd that holds a lock, writes, reads and watches, until its input ends.
//
//	steady URL FILE
//
// Each connection goes to one of the addresses in FILE, as through a Service. The variables ETCDCTL_USER, ETCDCTL_PASSWORD,
// ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY have its login. It tries each request twice, and prints these lines:
//
//	put|get KEY VALUE CALLED RETURNED [CLUSTER MEMBER REVISION KEY_REVISION]   a try, with its answer. Times are in nanoseconds
//	failed ERROR                                                               both tries of a request have failed
//	event REVISION                                                             the watch has shown a write
//	reopened ERROR                                                             the watch has ended, and was opened again
//	stored KEY VALUE REVISION                                                  at the end, for each key
//	locked                                                                     at the end, if it has never lost the lock
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net"
	"os"
	"strings"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

const (
	prefix     = "steady/"
	lastKey    = "steady/~"
	ttlSeconds = 10
	pause      = 50 * time.Millisecond
)

// The first try is short, because etcd never answers a write that it drops while the leadership moves.
var tries = []time.Duration{time.Second, 5 * time.Second}

var start = time.Now()

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: steady URL FILE")
	}
	client := must(connect(os.Args[1], os.Args[2]))
	mutex := concurrency.NewMutex(must(concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds))), "steady-lock")
	must(0, mutex.Lock(client.Ctx()))
	watched := make(chan struct{})
	go func() {
		watch(client, mutex.Header().Revision)
		close(watched)
	}()
	running, stop := context.WithCancel(client.Ctx())
	go func() {
		must(io.Copy(io.Discard, os.Stdin))
		stop()
	}()
	for i := 0; running.Err() == nil; i++ {
		request(client, fmt.Sprint(prefix, i), true)
		request(client, fmt.Sprint(prefix, rand.IntN(i+1)), false)
		time.Sleep(pause)
	}
	for _, stored := range must(client.Get(client.Ctx(), prefix, clientv3.WithPrefix())).Kvs {
		fmt.Printf("stored %s %s %d\n", stored.Key, stored.Value, stored.ModRevision)
	}
	end := clientv3.OpPut(lastKey, "")
	if must(client.Txn(client.Ctx()).If(mutex.IsOwner()).Then(end).Else(end).Commit()).Succeeded {
		fmt.Println("locked")
	}
	<-watched
}

func connect(url, file string) (*clientv3.Client, error) {
	dial := func(ctx context.Context, _ string) (net.Conn, error) {
		addresses := strings.Fields(string(must(os.ReadFile(file))))
		if len(addresses) == 0 {
			return nil, errors.New("no member is ready")
		}
		return (&net.Dialer{Timeout: time.Second}).DialContext(ctx, "tcp", addresses[rand.IntN(len(addresses))])
	}
	files := transport.TLSInfo{TrustedCAFile: os.Getenv("ETCDCTL_CACERT"), CertFile: os.Getenv("ETCDCTL_CERT"), KeyFile: os.Getenv("ETCDCTL_KEY")}
	return clientv3.New(clientv3.Config{
		Endpoints:   []string{url},
		Username:    os.Getenv("ETCDCTL_USER"),
		Password:    os.Getenv("ETCDCTL_PASSWORD"),
		TLS:         must(files.ClientConfig()),
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(dial)},
		Logger:      zap.NewNop(),
	})
}

func request(client *clientv3.Client, key string, writes bool) {
	var err error
	for _, limit := range tries {
		if err = try(client, key, writes, limit); err == nil {
			return
		}
	}
	fmt.Println("failed", err)
}

func try(client *clientv3.Client, key string, writes bool, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(client.Ctx(), limit)
	defer cancel()
	called := time.Since(start).Nanoseconds()
	kind, value, op := "get", "-", clientv3.OpGet(key)
	if writes {
		kind, value, op = "put", fmt.Sprint(called), clientv3.OpPut(key, fmt.Sprint(called))
	}
	answer, err := client.Txn(ctx).Then(op).Commit()
	if err != nil {
		fmt.Println(kind, key, value, called, time.Since(start).Nanoseconds())
		return err
	}
	var ofKey int64
	for _, found := range answer.Responses[0].GetResponseRange().GetKvs() {
		value, ofKey = string(found.Value), found.ModRevision
	}
	header := answer.Header
	fmt.Printf("%s %s %s %d %d %x %x %d %d\n", kind, key, value, called, time.Since(start), header.ClusterId, header.MemberId, header.Revision, ofKey)
	return nil
}

// watch returns when it has seen lastKey.
func watch(client *clientv3.Client, seen int64) {
	for {
		watcher := clientv3.NewWatcher(client) // A stream keeps the token that it began with.
		var err error
		for answer := range watcher.Watch(client.Ctx(), prefix, clientv3.WithPrefix(), clientv3.WithRev(seen+1)) {
			err = answer.Err()
			for _, event := range answer.Events {
				if string(event.Kv.Key) == lastKey {
					return
				}
				seen = event.Kv.ModRevision
				fmt.Println("event", seen)
			}
		}
		fmt.Println("reopened", errors.Join(err, watcher.Close()))
		time.Sleep(pause)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
