function setup() {
  sql('CREATE TABLE account AS SELECT 0 AS balance')
  sql('CREATE TABLE processed (id text PRIMARY KEY)')
  queue('queue.declare deposits durable')
  for (const body of ['d1:30', 'd2:12']) queue(`basic.publish ${body} routing_key=deposits persistent`)
}

async function main() {
  for (let attempt = 1; ; attempt++) {
    try {
      return await consume()
    } catch (error) {
      if (attempt == 10) throw error
      queue('basic.recover requeue')
    }
  }
}

function check() {
  const [{ balance }] = sql('SELECT balance FROM account')
  if (balance != 42) return `After deposits of 30 and 12, the balance is ${balance}.`
  if (!queue('basic.get deposits')[0].empty) return 'A message was never acknowledged.'
}
