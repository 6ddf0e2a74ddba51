// sql(text) runs a statement and returns its rows, whose values are text.
// It throws an error if the statement fails or the connection is lost.
// The next call then reconnects.
// queue(text) does the same for the broker.
//
// CREATE TABLE orders (id int PRIMARY KEY)
// CREATE TABLE outbox (id int PRIMARY KEY)

// This may fail, and is not called again for the same order.
function placeOrder(id) {
  sql(`INSERT INTO orders VALUES (${id})`)
  queue(`basic.publish ${id} routing_key=shipping persistent`)
}

// A background job. It is started again until it ends without an error.
function relay() {}

// Runs work in a transaction, and rolls back after an error.
function transaction(work) {
  sql('BEGIN')
  try {
    work()
    sql('COMMIT')
  } catch (error) {
    sql('ROLLBACK')
    throw error
  }
}
