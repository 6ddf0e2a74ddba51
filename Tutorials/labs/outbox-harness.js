function setup() {
  sql('CREATE TABLE orders (id int PRIMARY KEY)')
  sql('CREATE TABLE outbox (id int PRIMARY KEY)')
  queue('queue.declare shipping durable')
}

async function main() {
  for (const id of [7, 8]) {
    try {
      await placeOrder(id)
    } catch (error) {
      if (!/connection|serialize|deadlock/i.test(error.message)) throw error
      continue
    }
    if (sql(`SELECT id FROM orders WHERE id = ${id}`).length == 0) {
      throw new Error(`placeOrder(${id}) succeeded, but the order is not stored`)
    }
  }
  for (let attempt = 1; ; attempt++) {
    try {
      return await relay()
    } catch (error) {
      if (attempt == 10) throw error
    }
  }
}

function check() {
  const stored = sql('SELECT id FROM orders ORDER BY id').map(row => row.id).join()
  const bodies = new Set()
  for (let body; (body = queue('basic.get shipping')[0].body); ) bodies.add(body)
  const announced = [...bodies].sort().join()
  if (stored != announced) return `Stored orders: [${stored}]. Published orders: [${announced}].`
}
