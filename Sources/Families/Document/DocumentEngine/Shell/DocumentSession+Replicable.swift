import EngineAPI

/// Read and write concerns for a cluster that hosts this engine.
extension DocumentSession: Replicable {
  /// The strongest read and write concerns among the commands of the last statement.
  var replicationDemand: ReplicationDemand? {
    let demands = shell.connection.client.demands
    if demands.contains(where: \.wantsFollower) {
      var demand = ReplicationDemand()
      demand.wantsFollower = true
      return demand
    }
    var joined = ReplicationDemand()
    joined.reading = demands.compactMap(\.reading).max { $0.strength < $1.strength }
    let writes = demands.filter { $0.reading == nil }
    // A write without a concern uses the cluster's default, which may be stronger than the others.
    if !writes.contains(where: { $0.copies == nil }) {
      let largest = writes.max { ($0.copies?.strength ?? 0) < ($1.copies?.strength ?? 0) }
      (joined.copies, joined.timeoutMilliseconds) = (largest?.copies, largest?.timeoutMilliseconds)
    }
    return joined == ReplicationDemand() ? nil : joined
  }

  var replicaPlaces: ReplicaPlaces {
    get { shell.connection.client.places }
    set {
      shell.connection.client.places = newValue
      shell.connection.client.demands = []
    }
  }
}

extension DocumentSession {
  /// Saves the session state before a statement that may have to be rerun on a follower.
  func stateToRepeat(_ statement: Span<UInt8>) -> [UInt8]? {
    let places = shell.connection.client.places
    guard !places.readable.isEmpty, !places.isFollower else { return nil }
    let text = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    let isForFollower =
      text.contains("readPref") || text.contains("$readPreference")
      || shell.connection.defaults.contains { $0.field == "$readPreference" }
    return isForFollower ? savedState : nil
  }

  /// Undoes a statement's changes to variables if it must be rerun on a follower.
  func takeBack(to state: [UInt8]?) {
    guard let state, shell.connection.client.demands.contains(where: \.wantsFollower) else {
      return
    }
    // Restoring cannot fail, since the state was just saved from these variables.
    try? restore(state)
  }
}

extension ClientSession {
  /// The maximum number of replication requirements recorded per statement; later ones are ignored.
  private static let demandCountMax = 64

  private static let reading: Set<String> = ["find", "aggregate", "count", "distinct"]

  /// Checks that this node can serve a read, given its read preference and read concern.
  /// - Throws: if it cannot. The cluster then reruns the statement on a secondary, if one is
  ///   requested and available.
  func checkPlace(of command: BSONDocument, _ name: String) throws(EngineError) {
    guard places != .single, Self.reading.contains(name) else { return }
    if places.isFollower {
      guard command["readConcern"]?.document?["level"] != "linearizable" else {
        throw .server(
          .notWritablePrimary, "cannot satisfy linearizable read concern on non-primary node")
      }
      return
    }
    let mode = command["$readPreference"]?.document?["mode"]?.text ?? "primary"
    guard mode == "secondary" || mode == "secondaryPreferred" else { return }
    if command["autocommit"] != nil {
      throw .server(.invalidOptions, "Read preference in a transaction must be primary")
    }
    guard !places.readable.isEmpty else {
      if mode == "secondaryPreferred" { return }
      throw .server(
        .failedToSatisfyReadPreference,
        "Could not find host matching read preference { mode: \"secondary\" }",
        hint: "no secondary is available; \\nodes shows the state of each node")
    }
    if demands.contains(where: { $0.reading == nil }) {
      throw .server(
        .operationFailed, "a statement that has written cannot continue on a secondary",
        hint: "read from the secondary in a separate statement")
    }
    var demand = ReplicationDemand()
    demand.wantsFollower = true
    demands.append(demand)
    // Scripts cannot catch this error. The statement restarts from the beginning on a secondary.
    throw EngineError("moved", .interrupted, "this read must run on a secondary")
  }

  /// Records a command's read and write concerns for the cluster.
  func note(concernsOf command: BSONDocument, hasWritten: Bool) {
    guard places != .single, demands.count < Self.demandCountMax else { return }
    if let level = command["readConcern"]?.document?["level"]?.text {
      let readings: [String: ReplicationDemand.Reading] = [
        "majority": .majority, "snapshot": .majority, "linearizable": .linearizable,
      ]
      demands.append(ReplicationDemand(reading: readings[level] ?? .local))
    }
    guard hasWritten else { return }
    let concern = command["writeConcern"]?.document
    let copies: ReplicationDemand.Copies? =
      switch concern?["w"] {
      case .string("majority")?: .majority
      case let count?: count.integer.map { .nodes(Int($0)) }
      case nil: nil
      }
    let timeout = concern?["wtimeout"]?.integer.flatMap { $0 > 0 ? Int(clamping: $0) : nil }
    demands.append(
      ReplicationDemand(copies: copies, timeoutMilliseconds: timeout.map { min($0, 3_600_000) }))
  }
}

extension ReplicationDemand.Reading {
  fileprivate var strength: Int {
    switch self {
    case .local: 0
    case .majority: 1
    case .linearizable: 2
    }
  }
}

extension ReplicationDemand.Copies {
  fileprivate var strength: Double {
    switch self {
    case .nodes(let count): Double(count)
    // A majority ranks between `w: 1` and `w: 2`.
    case .majority: 1.5
    case .inSync(let least): Double(least)
    }
  }
}
