import EngineAPI

/// Read and write concerns for a cluster that hosts this engine.
extension DocumentSession: Replicable {
  /// The strongest read and write concerns among the commands of the last statement.
  var replicationRequirement: ReplicationRequirement? {
    let demands = shell.connection.client.replicationRequirements
    if demands.contains(where: \.wantsFollower) {
      var demand = ReplicationRequirement()
      demand.wantsFollower = true
      return demand
    }
    var joined = ReplicationRequirement()
    joined.readLevel = demands.compactMap(\.readLevel).max { $0.strength < $1.strength }
    let writes = demands.filter { $0.readLevel == nil }
    // A write without a concern uses the cluster's default, which may be stronger than the others.
    if !writes.contains(where: { $0.requiredReplicas == nil }) {
      let nodeCount = replicaNodes.all.count
      let largest = writes.max {
        ($0.requiredReplicas?.count(among: nodeCount) ?? 0)
          < ($1.requiredReplicas?.count(among: nodeCount) ?? 0)
      }
      (joined.requiredReplicas, joined.timeoutMilliseconds) = (
        largest?.requiredReplicas, largest?.timeoutMilliseconds
      )
    }
    return joined == ReplicationRequirement() ? nil : joined
  }

  var replicaNodes: ReplicaNodes {
    get { shell.connection.client.replicaNodes }
    set {
      shell.connection.client.replicaNodes = newValue
      shell.connection.client.replicationRequirements = []
    }
  }
}

extension DocumentSession {
  /// Saves the session state before a statement that may have to be rerun on a follower.
  func stateForRetry(_ statement: Span<UInt8>) -> [UInt8]? {
    let nodes = shell.connection.client.replicaNodes
    guard !nodes.readable.isEmpty, !nodes.isFollower else { return nil }
    let text = statement.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    let isForFollower =
      text.contains("readPref") || text.contains("$readPreference")
      || shell.connection.defaults.contains { $0.field == "$readPreference" }
    return isForFollower ? savedState : nil
  }

  /// Undoes a statement's changes to variables if it must be rerun on a follower.
  func rollBack(to state: [UInt8]?) {
    guard let state,
      shell.connection.client.replicationRequirements.contains(where: \.wantsFollower)
    else { return }
    // Restoring cannot fail, since the state was just saved from these variables.
    try? restore(state)
  }
}

extension ClientSession {
  private static let readCommands: Set<String> = ["find", "aggregate", "count", "distinct"]

  /// Checks that this node can serve a read, given its read preference and read concern.
  /// - Throws: if it cannot. The cluster then reruns the statement on a secondary, if one is
  ///   requested and available.
  func checkReadRouting(of command: BSONDocument, _ name: String) throws(EngineError) {
    guard replicaNodes != .single, Self.readCommands.contains(name) else { return }
    if replicaNodes.isFollower {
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
    guard !replicaNodes.readable.isEmpty else {
      if mode == "secondaryPreferred" { return }
      throw .server(
        .failedToSatisfyReadPreference,
        "Could not find host matching read preference { mode: \"secondary\" }",
        hint: "no secondary is available; \\nodes shows the state of each node")
    }
    if replicationRequirements.contains(where: { $0.readLevel == nil }) {
      throw .server(
        .operationFailed, "a statement that has written cannot continue on a secondary",
        hint: "read from the secondary in a separate statement")
    }
    var demand = ReplicationRequirement()
    demand.wantsFollower = true
    replicationRequirements.append(demand)
    // Scripts cannot catch this error. The statement restarts from the beginning on a secondary.
    throw EngineError("moved", .interrupted, "this read must run on a secondary")
  }

  /// Records a command's read and write concerns for the cluster.
  func record(concernsOf command: BSONDocument, hasWritten: Bool) {
    guard replicaNodes != .single else { return }
    if let level = command["readConcern"]?.document?["level"]?.text {
      let readings: [String: ReplicationRequirement.ReadLevel] = [
        "majority": .majority, "snapshot": .majority, "linearizable": .linearizable,
      ]
      require(ReplicationRequirement(readLevel: readings[level] ?? .local))
    }
    guard hasWritten else { return }
    let concern = command["writeConcern"]?.document
    let copies: ReplicationRequirement.RequiredReplicas? =
      switch concern?["w"] {
      case .string("majority")?: .majority
      case let count?: count.integer.map { .nodes(Int($0)) }
      case nil: nil
      }
    let timeout = concern?["wtimeout"]?.integer.flatMap { $0 > 0 ? Int(clamping: $0) : nil }
    require(
      ReplicationRequirement(
        requiredReplicas: copies, timeoutMilliseconds: timeout.map { min($0, 3_600_000) }))
  }

  /// Keeps one requirement for each level, however many commands a script runs.
  private func require(_ new: ReplicationRequirement) {
    let isKnown = replicationRequirements.contains {
      !$0.wantsFollower && $0.readLevel == new.readLevel
        && $0.requiredReplicas == new.requiredReplicas
    }
    if !isKnown { replicationRequirements.append(new) }
  }
}

extension ReplicationRequirement.ReadLevel {
  fileprivate var strength: Int {
    switch self {
    case .local: 0
    case .majority: 1
    case .linearizable: 2
    }
  }
}

extension ReplicationRequirement.RequiredReplicas {
  fileprivate func count(among nodeCount: Int) -> Int {
    switch self {
    case .nodes(let count), .inSync(let count): count
    case .majority: nodeCount / 2 + 1
    }
  }
}
