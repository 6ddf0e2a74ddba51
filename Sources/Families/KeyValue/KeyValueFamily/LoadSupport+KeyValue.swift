import Topologies

extension LoadSupport {
  static var redis: LoadSupport {
    // A hash tag puts all accounts into one slot, as Redis Cluster requires of a transaction.
    let account = "{load_accounts}:"
    let accounts = Workload.accounts.map { "\(account)\($0)" }.joined(separator: " ")
    // With a prefix, a value is never merged as a counter.
    return LoadSupport([
      .register: .register(
        schema: [], write: "SET load_items::key v:{n}", read: "GET load_items::key"),
      .counter: .counter(
        schema: [], increment: "INCR load_counters::key", read: "GET load_counters::key"),
      .readModifyWrite: .readModifyWrite(
        schema: [], read: "GET load_counters::key", write: "SET load_counters::key :next"),
      .bank: .bank(
        schema: ["INCRBY \(account):key 0"],
        transfer: [
          "MULTI", "DECRBY \(account):key :amount", "INCRBY \(account):to :amount", "EXEC",
        ], read: .read(["MGET \(accounts)"])),
      .set: .set(schema: [], add: "SADD load_sets::key :n", read: ["SMEMBERS load_sets::key"]),
    ])
  }
}
