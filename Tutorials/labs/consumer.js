// sql(text) runs a statement and returns its rows, whose values are text.
// It throws an error if the statement fails or the connection is lost.
// The next call then reconnects.
// queue(text) does the same for the broker.
//
// CREATE TABLE account (balance int)
// CREATE TABLE processed (id text PRIMARY KEY)

// After an error, the broker takes back unacknowledged messages, and this
// function starts again.
function consume() {
  while (true) {
    const [message] = queue('basic.get deposits')
    if (message.empty) return
    const [id, amount] = message.body.split(':')
    sql(`UPDATE account SET balance = balance + ${amount}`)
    queue(`basic.ack ${message.delivery_tag}`)
  }
}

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
