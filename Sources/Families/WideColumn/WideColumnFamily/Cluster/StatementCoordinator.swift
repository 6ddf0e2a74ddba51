import EngineAPI
import Simulation
import Storage
import Topologies
import WideColumnEngine

/// Carries the reads and writes of one statement from the coordinator's engine to the replicas, at
/// the statement's consistency level.
///
/// **Source:** Cassandra 4.0, `StorageProxy`, and `ConsistencyLevel` for the levels that are
/// refused.
final class StatementCoordinator: Coordinator {
  private let cluster: RingCluster
  private let database: CassandraRing
  private let session: NodeSession
  private let run: StatementRun
  private let waiter: Waiter
  /// Set for the read inside a Paxos round.
  private let paxosReadLevel: ConsistencyLevel?
  /// The partition of a SERIAL read, once its Paxos round is complete.
  private var serialPartition: [UInt8]?

  init(
    _ cluster: RingCluster, _ database: CassandraRing, _ session: NodeSession, _ run: StatementRun,
    waiter: Waiter, paxosReadLevel: ConsistencyLevel? = nil
  ) {
    (self.cluster, self.database, self.session) = (cluster, database, session)
    (self.run, self.waiter, self.paxosReadLevel) = (run, waiter, paxosReadLevel)
  }

  var traceSteps: [String] { run.activity.events.map(\.line).map { "\($0.location): \($0.words)" } }

  /// The client's level, or else the topology's `r=` or `w=`, or else ONE as in cqlsh.
  private func level(for table: UInt32, isRead: Bool) -> ConsistencyLevel {
    if let chosen = session.statementConsistency { return chosen.level }
    let settings = cluster.settings
    guard settings.readCount != nil || settings.writeCount != nil else { return .count(1) }
    guard let count = isRead ? settings.readCount : settings.writeCount else { return .quorum }
    return .count(max(1, min(count, database.table(table)?.strategy.factor ?? count)))
  }

  private func wait<Value>(for start: (@escaping Completion<Value>) -> Void) throws(EngineError)
    -> Value
  {
    try session.settingAsideStatement { () throws(EngineError) in try waiter.wait(for: start) }
  }

  private static func invalid(_ message: String) -> EngineError {
    EngineError("InvalidRequestException", .reference, message)
  }

  // MARK: - Writing

  func write(_ mutation: Mutation, isLogged: Bool) throws(EngineError) {
    let updates = mutation.partitions
    guard let table = updates.first?.table else { return }
    let (level, counters) = (level(for: table, isRead: false), database.counterTable(table))
    guard session.statementConsistency?.isSerial != true else {
      throw Self.invalid(
        counters == nil
          ? "You must use conditional updates for serializable writes"
          : "Counter operations are inherently non-serializable")
    }
    guard let counters else {
      return try wait {
        cluster.write(updates, at: level, isLogged: isLogged, run, done: $0)
      }
    }
    guard level != .any else {
      throw Self.invalid(
        "Consistency level ANY is not yet supported for counter table \(counters.name)")
    }
    try wait { (done: @escaping Completion<Void>) in
      do throws(EngineError) {
        for update in updates {
          _ = try cluster.availablePlan(
            for: update, at: level, from: run.coordinator, isWrite: true)
        }
      } catch { return done(.failure(error)) }
      let each = RingCluster.gathering(updates.count, done)
      for update in updates {
        cluster.write(
          update, at: level, run,
          resolve: { (leader) throws(EngineError) in try CounterShards.resolve(update, on: leader)
          },
          done: each)
      }
    }
  }

  func compareAndSet(
    table: UInt32, partition: [UInt8],
    evaluate: @escaping (Int64) throws(EngineError) -> ConditionalResult
  ) throws(EngineError) -> ConditionalResult {
    if let level = session.statementConsistency, level.isSerial {
      throw Self.invalid(
        "\(level.rawValue) is not supported as conditional update commit consistency. Use ANY if"
          + " you mean \"make sure it is accepted but I don't care how many replicas commit it for"
          + " non-SERIAL reads\"")
    }
    let serial = session.settings.serialConsistency
    let result: ConditionalResult? = try wait { done in
      var latest: ConditionalResult?
      let request = PaxosRequest(
        Self.identity(of: partition, in: table), isLocal: serial == .localSerial,
        commitLevel: level(for: table, isRead: false)
      ) { [self] timestamp, decided in
        let nested = cluster.makeWaiter(for: run)
        nested.run { [self] () throws(EngineError) in
          let reader = StatementCoordinator(
            cluster, database, session, run, waiter: nested, paxosReadLevel: serial.level)
          return try session.node.coordinating(reader) { () throws(EngineError) in
            try evaluate(timestamp)
          }
        } done: { result in
          latest = try? result.get()
          decided(result.map { $0.mutation.partitions.first?.cells ?? [] })
        }
      }
      cluster.runPaxos(request, run) { done($0.map { latest }) }
    }
    guard let result else { throw Self.invalid("The table was dropped during the transaction") }
    return result
  }

  func changeSchema(isTruncation: Bool, _ change: () throws(EngineError) -> Void)
    throws(EngineError)
  {
    if isTruncation { try cluster.checkAllNodesRespond(run) }
    try database.changeSchema(on: run.coordinator, in: cluster, change)
  }

  // MARK: - Reading

  private static func identity(of partition: [UInt8], in table: UInt32) -> PartitionData {
    let token = KeyRange.partition(ofKey: partition)?.token ?? 0
    return PartitionData(table: table, token: token, key: partition)
  }

  func cells(_ read: CellRead) throws(EngineError) -> any CellSource {
    let level = paxosReadLevel ?? level(for: read.table, isRead: true)
    guard level != .any else {
      throw Self.invalid("ANY ConsistencyLevel is only supported for writes")
    }
    if paxosReadLevel == nil, let serial = session.statementConsistency, serial.isSerial {
      try completePaxos(before: read, isLocal: serial == .localSerial)
    }
    return PagedCells(read) { [self] (range, isReversed, rowCount) throws(EngineError) in
      if cluster.environment.interrupt.isSet { throw .interrupted() }
      return switch read.scope {
      case .partition(let prefix):
        try page(of: read, prefix, range, isReversed: isReversed, rowCount: rowCount, level)
      case .tokens(let prefix): try scan(read.table, prefix, range, rowCount: rowCount, level)
      }
    }
  }

  /// A SERIAL read first completes any unfinished lightweight transaction on its partition.
  private func completePaxos(before read: CellRead, isLocal: Bool) throws(EngineError) {
    guard case .partition(let prefix) = read.scope, serialPartition ?? prefix == prefix else {
      throw Self.invalid(
        "SERIAL/LOCAL_SERIAL consistency may only be requested for one partition at a time")
    }
    guard serialPartition == nil else { return }
    let request = PaxosRequest(
      Self.identity(of: prefix, in: read.table), isLocal: isLocal, commitLevel: nil
    ) { _, decided in decided(.success([])) }
    try wait { cluster.runPaxos(request, run, done: $0) }
    serialPartition = prefix
  }

  private func page(
    of read: CellRead, _ prefix: [UInt8], _ range: KeyRange, isReversed: Bool, rowCount: Int,
    _ level: ConsistencyLevel
  ) throws(EngineError) -> PagedCells.Page {
    let ranges = KeyRange.intersection([range], read.ranges)
    var request = ReplicaRead(Self.identity(of: prefix, in: read.table)) {
      (replica) throws(EngineError) in
      try (replica as? CassandraReplica)?.page(
        of: read.table, in: ranges, partition: prefix, isReversed: isReversed,
        limit: .rows(rowCount)) ?? ReplicaPage()
    }
    request.isReversed = isReversed
    let page = try wait { cluster.read(request, at: level, run, done: $0) }
    var covered = range
    if let boundary = page.boundary {
      if isReversed { covered.lower = boundary } else { covered.upper = boundary }
    }
    return split(page, of: read.table, covering: covered)
  }

  /// Reads rows or index entries from the replicas of the range's first token.
  private func scan(
    _ table: UInt32, _ prefix: [UInt8], _ range: KeyRange, rowCount: Int, _ level: ConsistencyLevel
  ) throws(EngineError) -> PagedCells.Page {
    func token(of key: [UInt8]) -> Int64 {
      guard key.starts(with: prefix) else { return .max }
      var offset = 0
      let padded = key.dropFirst(prefix.count).prefix(8) + [UInt8](repeating: 0, count: 8)
      return OrderedEncoding.readSigned(Array(padded)[...], at: &offset) ?? .min
    }
    func keys(of tokens: ClosedRange<Int64>) -> KeyRange {
      KeyRange.intersection([range], [KeyRange(tokens: tokens, after: prefix)]).first
        ?? KeyRange(range.upper, range.upper)
    }
    let (first, isIndex) = (token(of: range.lower), prefix != KeyRange.rowsPrefix)
    let tokens = first...max(first, token(of: range.upper))
    let (page, last) = try wait { done in
      cluster.scan(
        table, tokens, at: level, allowsRepair: !isIndex, run,
        fetch: { (replica, tokens) throws(EngineError) in
          guard let replica = replica as? CassandraReplica else { return ReplicaPage() }
          return isIndex
            ? try replica.indexPage(of: table, in: keys(of: tokens), countMax: rowCount)
            : try replica.page(of: table, in: [keys(of: tokens)], limit: .rows(rowCount))
        }, done: done)
    }
    let end = last == tokens.upperBound ? range.upper : keys(of: first...last).upper
    return split(page, of: table, covering: KeyRange(range.lower, page.boundary ?? end))
  }

  /// Separates the live cells from the tombstones.
  private func split(_ page: ReplicaPage, of table: UInt32, covering range: KeyRange)
    -> PagedCells.Page
  {
    let now = cluster.members[run.coordinator].time.nowMilliseconds
    var result = PagedCells.Page(cells: [], covered: range)
    for cell in page.partitions.lazy.flatMap(\.cells) {
      if StoredCell.Header(cell.value)?.isDead(atMilliseconds: now) == false {
        result.cells.append(cell)
      } else if !ViewCell.isPartOfDeletion(cell.value) {
        result.tombstones.append(Tombstone(key: cell.key, isRange: cell.end != nil))
      }
    }
    result.tombstones.sort { $0.key.lexicographicallyPrecedes($1.key) }
    if database.counterTable(table) != nil {
      result.cells = CounterShards.summed(result.cells, of: table, session.node)
    }
    return result
  }
}

extension Consistency {
  /// For a serial level, the level of the reads in its Paxos rounds.
  var level: ConsistencyLevel {
    switch self {
    case .any: .any
    case .one: .count(1)
    case .two: .count(2)
    case .three: .count(3)
    case .quorum, .serial: .quorum
    case .all: .all
    case .localOne: .localOne
    case .localQuorum, .localSerial: .localQuorum
    case .eachQuorum: .eachQuorum
    }
  }
}
