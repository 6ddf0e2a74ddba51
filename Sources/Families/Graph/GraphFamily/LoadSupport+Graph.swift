import Topologies

extension LoadSupport {
  static var neo4j: LoadSupport {
    let readCounter = "MATCH (c:LoadCounter {id: :key}) RETURN c.n;"
    let balances = Workload.accounts.map { "MATCH (a:LoadAccount {id: \($0)}) RETURN a.n;" }
    var support = LoadSupport([
      .register: .register(
        schema: ["CREATE CONSTRAINT IF NOT EXISTS FOR (i:LoadItem) REQUIRE i.id IS UNIQUE;"],
        write: "MERGE (i:LoadItem {id: :key}) SET i.n = :n;",
        read: "MATCH (i:LoadItem {id: :key}) RETURN i.n;"),
      .counter: .counter(
        schema: zeros("LoadCounter"),
        increment: "MATCH (c:LoadCounter {id: :key}) SET c.n = c.n + 1;", read: readCounter),
      .readModifyWrite: .readModifyWrite(
        schema: zeros("LoadCounter"), read: readCounter,
        write: "MATCH (c:LoadCounter {id: :key}) SET c.n = :next;", in: (":begin", ":commit")),
      .bank: .bank(
        schema: zeros("LoadAccount"),
        transfer: [
          ":begin", "MATCH (a:LoadAccount {id: :key}) SET a.n = a.n - :amount;",
          "MATCH (a:LoadAccount {id: :to}) SET a.n = a.n + :amount;", ":commit",
        ], read: .read([":begin"] + balances + [":commit"], at: 1..<1 + balances.count),
        finalRead: .read(balances, at: balances.indices)),
      .set: .set(
        schema: ["CREATE INDEX IF NOT EXISTS FOR (e:LoadElement) ON (e.id);"],
        add: "CREATE (:LoadElement {id: :key, n: :n});",
        read: ["MATCH (e:LoadElement {id: :key}) RETURN e.n;"]),
    ])
    support.schemaSetup = [":access-mode write"]
    support.finalReadSetup = support.schemaSetup
    return support
  }

  private static func zeros(_ label: String) -> [String] {
    ["MERGE (x:\(label) {id: :key}) ON CREATE SET x.n = 0;"]
  }
}
