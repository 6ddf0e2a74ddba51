// sql(text) runs a statement and returns its rows, whose values are text.
// It throws an error if the statement fails or the connection is lost.
// The next call then reconnects.
//
// CREATE TABLE payments (key text UNIQUE, amount int)

function pay(order, amount) {
  for (let attempt = 1; ; attempt++) {
    try {
      sql(`INSERT INTO payments (amount) VALUES (${amount})`)
      return
    } catch (error) {
      if (attempt == 10) throw error
    }
  }
}
