// Checks node-postgres on one node, or with the argument "failover" on a cluster whose primary
// stops. It cannot read a URL with several hosts, so there it uses the port of the primary.
const assert = require("node:assert");
const { execFileSync } = require("node:child_process");
const { Client } = require("pg");

const failover = process.argv[2] === "failover";
const control = (...commands) => execFileSync("loupe", ["control", ...commands]);

async function connect() {
  const url = failover ? process.env.LOUPE_SQL_PRIMARY_URL : process.env.DATABASE_URL;
  const client = new Client({ connectionString: url });
  client.on("error", () => {});
  await client.connect();
  return client;
}

async function main() {
  let db = await connect();
  await db.query("CREATE TABLE orders (id int PRIMARY KEY, detail jsonb)");
  await db.query("INSERT INTO orders VALUES ($1, $2)", [1, { item: "crème" }]);
  if (failover) {
    control("sql \\advance 1s", "sql \\stop n1");
    await assert.rejects(db.query("SELECT 1"));
    await assert.rejects(connect(), { code: "ECONNREFUSED" });
    control("sql@n2 SELECT pg_promote();");
    db = await connect();
  }
  await db.query("INSERT INTO orders VALUES ($1, $2)", [2, { item: "rye" }]);
  const { rows } = await db.query("SELECT detail FROM orders ORDER BY id");
  assert.deepStrictEqual(rows, [{ detail: { item: "crème" } }, { detail: { item: "rye" } }]);
  await db.end();
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
