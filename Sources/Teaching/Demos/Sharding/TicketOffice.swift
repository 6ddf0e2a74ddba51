import EngineAPI
import Simulation
import Topologies

/// An application that sells train tickets from one sharded table.
struct TicketOffice {
  struct Options: Sendable {
    /// The shard key.
    var key: String
    var shardCount: Int
    /// The share of the tickets that are for today.
    var todayPercent: Int
    var buyerCount: Int
    /// The application asks for a unique index on the seat.
    var requestsUniqueIndex = true
  }

  /// The load that a workload put on the shards.
  struct Load {
    var availabilityQueries: [ShardedDatabase.Cost] = []
    var customerQueries: [ShardedDatabase.Cost] = []
    var requestCounts: [Int] = []

    /// The requests of the busiest shard, as a multiple of the mean.
    var imbalance: Double {
      Double((requestCounts.max() ?? 0) * requestCounts.count)
        / Double(max(1, requestCounts.reduce(0, +)))
    }
  }

  let options: Options
  let database: ShardedDatabase

  init(_ options: Options, _ settings: Demonstration.Settings) throws(EngineError) {
    self.options = options
    database = try ShardedDatabase(
      schema: ["CREATE TABLE tickets (train integer, day integer, seat integer, customer text);"],
      keys: options.key, shardCount: options.shardCount, settings)
  }

  /// Each customer checks a train's availability and buys a ticket. One in four also lists their
  /// tickets.
  func serve(customerCount: Int, _ random: SeededRandom) throws(EngineError) -> Load {
    var (load, random) = (Load(), random)
    let before = database.cluster.requestCounts
    for seat in 0..<customerCount {
      let (train, customer) = (100 + random.below(900), "c\(random.below(100_000))")
      let laterDay = 2 + random.below(60)
      let day = seat * 100 < options.todayPercent * customerCount ? 1 : laterDay
      load.availabilityQueries.append(
        try database.cost { () throws(EngineError) in
          try database.run("SELECT count(*) FROM tickets WHERE train = \(train) AND day = \(day);")
        })
      try database.run("INSERT INTO tickets VALUES (\(train), \(day), \(seat), '\(customer)');")
      guard seat % 4 == 0 else { continue }
      load.customerQueries.append(
        try database.cost { () throws(EngineError) in
          try database.run("SELECT train, day, seat FROM tickets WHERE customer = '\(customer)';")
        })
    }
    load.requestCounts = zip(database.cluster.requestCounts, before).map { $0 - $1 }
    return load
  }

  /// Several buyers all see that the last seat of train 7 is free, and then all try to buy it.
  /// - Returns: whether the router accepted the unique index, and the number of tickets sold.
  func sellLastSeat() throws(EngineError) -> (hasUniqueIndex: Bool, soldCount: Int) {
    var hasUniqueIndex = false
    if options.requestsUniqueIndex {
      hasUniqueIndex = try database.succeeds { () throws(EngineError) in
        try database.run("CREATE UNIQUE INDEX ON tickets (train, day, seat);")
      }
    }
    let query = "SELECT count(*) FROM tickets WHERE train = 7 AND day = 1 AND seat = 50;"
    var buyers: [String] = []
    for buyer in Self.buyers.prefix(options.buyerCount) {
      if try database.run(query, as: buyer) == [["0"]] { buyers.append(buyer) }
    }
    for buyer in buyers {
      _ = try database.succeeds { () throws(EngineError) in
        try database.run("INSERT INTO tickets VALUES (7, 1, 50, '\(buyer)');", as: buyer)
      }
    }
    return (hasUniqueIndex, Int(try database.run(query).first?[0] ?? "") ?? 0)
  }

  static let buyers = ["Ada", "Ben", "Cleo", "Dev", "Eve", "Finn", "Gus", "Hana"]
}
