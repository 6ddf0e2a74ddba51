function setup() {
  sql('CREATE TABLE payments (key text UNIQUE, amount int)')
}

async function main() {
  await pay('order-7', 30)
  await pay('order-8', 30)
}

function check() {
  const [{ total }] = sql('SELECT coalesce(sum(amount), 0) AS total FROM payments')
  if (total != 60) return `Two orders of 30 were charged ${total} in all.`
}
