// Checks gocql on one node, or with the argument "failover" on a ring whose first node stops.
package main

import (
	"log"
	"os"
	"os/exec"
	"strconv"
	"time"

	"github.com/gocql/gocql"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	log.SetFlags(log.Lshortfile)
	failover := os.Args[1] == "failover"
	cluster := gocql.NewCluster(os.Getenv("CASSANDRA_HOST"))
	cluster.Port, _ = strconv.Atoi(os.Getenv("CASSANDRA_PORT"))
	cluster.Timeout, cluster.ConnectTimeout = 10*time.Second, 10*time.Second
	session, err := cluster.CreateSession()
	check(err)
	defer session.Close()

	replicas := map[bool]string{false: "1", true: "3"}[failover]
	check(session.Query(`CREATE KEYSPACE shop WITH replication =
		{'class': 'SimpleStrategy', 'replication_factor': ` + replicas + `}`).Exec())
	check(session.Query(`CREATE TABLE shop.orders (id int PRIMARY KEY, item text)`).Exec())
	for id := 0; id < 20; id++ {
		if failover && id == 10 {
			check(exec.Command("loupe", "control", `cql \stop n1`).Run())
		}
		// A request that is already on its way to the stopped node may fail.
		insert := session.Query(`INSERT INTO shop.orders (id, item) VALUES (?, ?)`, id, "tea")
		check(insert.RetryPolicy(&gocql.SimpleRetryPolicy{NumRetries: 3}).Exec())
	}
	rows, err := session.Query(`SELECT id FROM shop.orders`).PageSize(7).Iter().SliceMap()
	check(err)
	if len(rows) != 20 {
		log.Fatalf("read %d of 20 rows", len(rows))
	}
}
