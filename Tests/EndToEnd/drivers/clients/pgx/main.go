// Checks pgx on one node, or with the argument "failover" on a cluster whose primary stops.
package main

import (
	"context"
	"log"
	"os"
	"os/exec"

	"github.com/jackc/pgx/v4"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	log.SetFlags(log.Lshortfile)
	ctx := context.Background()
	db, err := pgx.Connect(ctx, os.Getenv("DATABASE_URL"))
	check(err)
	_, err = db.Exec(ctx, `CREATE TABLE orders (id int PRIMARY KEY, item text)`)
	check(err)
	rows := pgx.CopyFromRows([][]interface{}{{1, "tea"}, {2, "crème"}})
	_, err = db.CopyFrom(ctx, pgx.Identifier{"orders"}, []string{"id", "item"}, rows)
	check(err)

	if os.Args[1] == "failover" {
		check(exec.Command("loupe", "control", `sql \advance 1s`, `sql \stop n1`,
			`sql@n2 SELECT pg_promote();`).Run())
		if db.Ping(ctx) == nil {
			log.Fatal("the connection to the stopped primary still works")
		}
		// The URL lists all nodes, and pgx picks the one that accepts writes.
		db, err = pgx.Connect(ctx, os.Getenv("DATABASE_URL"))
		check(err)
	}
	check(db.BeginFunc(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, `INSERT INTO orders VALUES ($1, $2)`, 3, "rye")
		return err
	}))
	var items string
	check(db.QueryRow(ctx, `SELECT string_agg(item, ' ' ORDER BY id) FROM orders`).Scan(&items))
	if items != "tea crème rye" {
		log.Fatalf("read %q", items)
	}
}
