import EngineAPI

/// A change data capture (CDC) pipeline, which copies a table's changes to other databases.
///
///     source ─► stream ─┬─► kv
///                       ├─► search
///                       └─► cql
///
/// Each stage stores its offset in its own database, so the pipeline has no state to lose in a
/// crash. A change that was applied before its offset was stored is delivered again, so delivery is
/// at-least-once.
///
/// ALTER TABLE changes rows without a record of each. When the table's ``FlowShape/version``
/// changes, the flow therefore sends a truncation and a new snapshot, and targets skip the rows of
/// older versions that they have not applied yet.
public struct ChangeFlow: Sendable {
  /// One stage of the pipeline, with its counters since the flow was created.
  struct PipelineStage: Equatable, Sendable {
    var family: String
    var changeCount = 0
    /// How many of the changes were duplicates.
    var repeatedCount = 0
    /// The number of changes that have reached the previous stage but not this one.
    var waitingCount = 0
    /// The error that has stalled this stage, if any.
    var fault: String?
  }

  /// A method of capturing changes.
  public enum Capture: String, Sendable { case log, trigger }

  private let sources: [any ChangeSource]
  private var source: any ChangeSource
  private let capture: Capture?
  private let topic: any ChangeLog
  private let targets: [any ChangeTarget]
  private(set) var shape: FlowShape
  private(set) var sourceStage: PipelineStage
  private(set) var streamStage: PipelineStage
  private(set) var targetStages: [PipelineStage]
  /// The changes that have been sent to the stream but not yet acknowledged to the source.
  private var unacknowledged: Set<String> = []
  /// Per target: the offset below which every change has been delivered at least once.
  private var deliveredOffsets: [Int]
  /// Per target: the shape that it was last opened for.
  private var openedShapes: [FlowShape?]
  /// Per target: its stored offset, which is valid while its database has that version.
  private var offsets: [(offset: Int, version: DatabaseVersion)?]
  /// The version of the source in which ``shape`` was last confirmed.
  private var shapeVersion: DatabaseVersion?
  /// The ``Change/shift`` of the topic's newest change; nil if it has to be read.
  private var shift: Int?
  /// Whether the source has started over, and its truncation has not been sent yet.
  private var awaitsTruncation = false
  /// Whether the source still has to start over. A failed attempt may have ended its capture.
  private var mustStartOver = false

  /// The name of the source family.
  public var sourceFamily: String { source.family }
  public var table: String { shape.table }
  package var usesTrigger: Bool { source.method == .trigger }
  /// The source, the stream, and the targets.
  package var families: [String] { [source.family, topic.family] + targets.map(\.family) }
  /// How many changes have moved from the source to the stream. Deliveries do not count, because
  /// a target that loses them receives them again.
  package var movedCount: Int { streamStage.changeCount }
  /// Whether the last relay failed, in which case the stream may hold an uncounted change.
  package var hasRelayFault: Bool { sourceStage.fault != nil }

  /// - Parameter capture: nil keeps the method already in use, or selects the default.
  /// - Throws: `usage` if a family does not support its role.
  public init(
    from family: String, _ table: String, to names: [String], by capture: Capture? = nil,
    among families: [Family]
  ) throws(EngineError) {
    let supports = families.compactMap { $0.support(ChangeCaptureSupport.self) }
    let all = supports.compactMap { $0.sources?(table) }
    sources = all.first { $0.first?.family == family } ?? []
    guard let first = sources.first else {
      let known = all.compactMap(\.first?.family).joined(separator: ", ")
      throw EngineError(
        "flow", .usage, "changes cannot be captured in \(family)", hint: "Sources: \(known).")
    }
    guard let source = capture == nil ? first : sources.first(where: { $0.method == capture })
    else {
      throw EngineError(
        "flow", .usage, "\(family) captures changes only by \(first.methodDescription)")
    }
    guard let makeLog = supports.compactMap(\.log).first else {
      throw EngineError("flow", .unsupported, "this build has no family that can carry changes")
    }
    (self.source, self.capture, shape) = (source, capture, FlowShape(table: table))
    let log = makeLog(shape.plainName, "\(family) \(table)")
    let known = supports.compactMap(\.target).filter { $0.family != family }
    targets = try names.filter { $0 != log.family }.map { (name) throws(EngineError) in
      guard let target = known.first(where: { $0.family == name }) else {
        throw EngineError(
          "flow", .usage, "\(name) cannot receive changes from \(family)",
          hint: "Targets: \(known.map(\.family).joined(separator: ", ")).")
      }
      return target
    }
    topic = log
    openedShapes = targets.map { _ in nil }
    offsets = targets.map { _ in nil }
    (sourceStage, streamStage) = (PipelineStage(family: family), PipelineStage(family: log.family))
    targetStages = targets.map { PipelineStage(family: $0.family) }
    deliveredOffsets = targets.map { _ in 0 }
  }

  /// Whether two flows of different tables would write under the same names.
  public func collides(with other: ChangeFlow) -> Bool {
    func folded(_ name: String) -> String { name.lowercased().replacing("-", with: "_") }
    return topic.source != other.topic.source && folded(topic.name) == folded(other.topic.name)
  }

  /// Creates the required objects in each database, and starts the initial snapshot.
  /// - Parameter startsOver: whether to send all rows again, instead of resuming a capture.
  /// - Parameter staleTargets: the families that may have received changes that were undone.
  /// - Throws: `conflict` if other data already uses the names that the flow would write to.
  public mutating func begin(
    _ databases: any Databases, startsOver: Bool = false, staleTargets: [String] = []
  )
    throws(EngineError)
  {
    let sharded = ShardRelay(sources, shape, topic, databases)
    if sharded == nil {
      try adoptActiveSource(databases)
    } else if capture == .trigger {
      throw EngineError(
        "flow", .unsupported, "on shards, a trigger cannot write to an outbox table",
        hint: "`\\flow \(source.family) \(table) to \(families[1...].joined(separator: " "))` "
          + "reads each shard's log instead.")
    }
    shape = if let sharded { try sharded.currentShape() } else { try source.shape(databases) }
    for target in targets { try target.expectFree(shape, databases) }
    let newest = try topic.open(databases)
    try expectTargetsOfTopic(databases, stale: staleTargets)
    if startsOver { try end(databases) }
    (shift, shapeVersion) = (newest?.shift ?? 0, nil)
    for index in targets.indices { try open(index, databases) }
    guard sharded == nil else { return }
    try source.begin(shape, isResnapshot: newest != nil, databases)
    // The table may have been altered while no flow ran.
    if !startsOver, let schema = newest?.schema { shape.version = schema }
  }

  /// Whether the topic is gone, or ends before the offset of a target.
  package func hasLostTopic(_ databases: any Databases) -> Bool {
    let end: Int
    do throws(EngineError) { end = try topic.newest(databases).map { $0.offset + 1 } ?? 0 } catch {
      return error.category == .reference
    }
    guard end == 0 || deliveredOffsets.contains(where: { $0 > end }) else { return false }
    return targets.contains { ((try? $0.storedOffset(shape, databases)) ?? 0) > end }
  }

  /// Whether an active capture cannot be resumed, because the topic is empty or has changes that
  /// the source has not acknowledged. Those may come from other data, such as a cluster that is
  /// gone, and would stay in the targets.
  package func needsNewSnapshot(_ databases: any Databases) -> Bool {
    guard ShardRelay(sources, shape, topic, databases) == nil,
      let active = sources.first(where: { (try? $0.isCapturing(databases)) == true }),
      let number = try? active.acknowledgedNumber(databases)
    else { return false }
    guard let newest = try? topic.newest(databases)?.change else { return true }
    return newest.number - newest.shift > number
  }

  /// Only the topic knows which rows to delete from a target, so none may be ahead of it.
  private func expectTargetsOfTopic(_ databases: any Databases, stale: [String]) throws(EngineError)
  {
    let end = try topic.newest(databases).map { $0.offset + 1 } ?? 0
    for target in targets
    where try target.storedOffset(shape, databases) ?? 0 > (stale.contains(target.family) ? 0 : end)
    {
      throw EngineError(
        "flow", .conflict,
        "\(target.family) holds changes to \(table) that \(topic.family) no longer has",
        hint: "Delete the flow's rows and its offset there, or use `\\reset \(target.family)`.")
    }
  }

  /// Discards what is known about the topic, which may have gone back in time.
  package mutating func forgetTopic() { (shift, awaitsTruncation) = (nil, false) }

  /// Switches to a capture method that is already active on the table, if there is one.
  private mutating func adoptActiveSource(_ databases: any Databases) throws(EngineError) {
    let table = shape.table
    for other in sources where other.method != source.method {
      guard try other.isCapturing(databases) else { continue }
      if capture != nil {
        throw EngineError(
          "flow", .usage, "\(table) is already captured by \(other.methodDescription)",
          hint: "`\\flow \(other.family) \(table) to …` resumes that, and `\\flow off` ends it.")
      }
      source = other
    }
  }

  private mutating func open(_ index: Int, _ databases: any Databases) throws(EngineError) {
    try targets[index].open(shape, databases)
    openedShapes[index] = shape
  }

  /// Moves all waiting changes to the targets.
  /// - Returns: whether all of them have arrived.
  @discardableResult
  public mutating func advance(_ databases: any Databases) -> Bool {
    if var sharded = ShardRelay(sources, shape, topic, databases) {
      sourceStage.fault = nil
      do throws(EngineError) { try sharded.advance() } catch { sourceStage.fault = error.message }
      (shape, shift, shapeVersion) = (sharded.shape, nil, nil)
      streamStage.changeCount += sharded.sentCount
    } else {
      relay(databases)
      if resnapshotIfAltered(databases) { relay(databases) }
    }
    deliver(databases)
    return sourceStage.fault == nil && targetStages.allSatisfy { $0.fault == nil }
  }

  /// Starts a new snapshot if the table has been altered.
  /// - Returns: whether it has been.
  private mutating func resnapshotIfAltered(_ databases: any Databases) -> Bool {
    let version = databases.version(of: source.family)
    if version?.hasDefinitions(of: shapeVersion) == true { return false }
    do throws(EngineError) {
      let current = try source.shape(databases)
      shapeVersion = current == shape ? version : nil
      guard current != shape else { return false }
      // `\undo` rolls back the topic together with the table.
      if try topic.newest(databases)?.change?.schema != current.version {
        try startOver(current, databases)
      }
      shape = current
      return true
    } catch {
      sourceStage.fault = error.message
      return false
    }
  }

  private mutating func startOver(_ shape: FlowShape, _ databases: any Databases)
    throws(EngineError)
  {
    try source.end(databases)
    try source.begin(shape, isResnapshot: true, databases)
    (awaitsTruncation, mustStartOver) = (true, false)
  }

  /// Whether some changes were made under a definition that the table has since left again, and no
  /// pending truncation replaces them.
  private func hasMissedDefinition(in changes: [Change], _ databases: any Databases)
    throws(EngineError) -> Bool
  {
    let lasting = changes.drop { awaitsTruncation && $0.operation != .truncate }
    guard lasting.contains(where: shape.lacksColumn) else { return false }
    return try source.shape(databases) == shape
  }

  /// Stops capturing changes. Data already delivered to the targets is kept.
  public func end(_ databases: any Databases) throws(EngineError) {
    if let sharded = ShardRelay(sources, shape, topic, databases) { return try sharded.end() }
    if (try? source.isCapturing(databases)) != false { try source.end(databases) }
  }

  /// Moves pending changes from the source to the stream.
  private mutating func relay(_ databases: any Databases) {
    var hasStartedOver = false
    do throws(EngineError) {
      while true {
        if mustStartOver { try startOver(shape, databases) }
        let changes = try source.pendingChanges(type(of: topic).batchCount, databases)
        sourceStage.fault = nil
        if changes.isEmpty { return }
        if !hasStartedOver, try hasMissedDefinition(in: changes, databases) {
          (mustStartOver, hasStartedOver) = (true, true)
          continue
        }
        for change in changes { try send(change, databases) }
        try source.acknowledge(changes, databases)
        unacknowledged = []
      }
    } catch {
      sourceStage.fault = error.message
    }
  }

  private mutating func send(_ change: Change, _ databases: any Databases) throws(EngineError) {
    var change = change
    // Targets skip a row of another version.
    let isStale = awaitsTruncation && shape.lacksColumn(of: change)
    (change.key, change.schema) = (shape.ordered(change.key), isStale ? "" : shape.version)
    if change.name.isEmpty { change.name = RecordKey.of(change.key, in: shape) }
    try renumber(&change, databases)
    try topic.append(change, databases)
    streamStage.changeCount += 1
    if change.operation == .truncate { awaitsTruncation = false }
    if !unacknowledged.insert("\(change.number) \(change.name)").inserted {
      streamStage.repeatedCount += 1
    }
  }

  /// Targets ignore a change with a lower number than they have seen, so a source that starts over
  /// continues after the topic's newest change.
  private mutating func renumber(_ change: inout Change, _ databases: any Databases)
    throws(EngineError)
  {
    if shift == nil || change.operation == .truncate {
      let newest = try topic.newest(databases)?.change
      shift = newest?.shift ?? 0
      if let newest, change.operation == .truncate {
        shift = max(newest.shift, newest.number + 1 - change.number)
      }
    }
    change.shift = shift ?? 0
    change.number += change.shift
  }

  /// Moves changes from the stream to the targets, round-robin, so that each batch is read only
  /// once.
  private mutating func deliver(_ databases: any Databases) {
    var reader = ChangeLogReader(topic)
    var turns: [(index: Int, offset: Int?)] = targets.indices.map { ($0, nil) }
    while !turns.isEmpty {
      let (index, known) = turns.removeFirst()
      do throws(EngineError) {
        let offset = if let known { known } else { try resume(index, databases) }
        let records = try reader.records(from: offset, databases)
        targetStages[index].fault = nil
        if let last = records.last {
          try deliver(records, to: index, databases)
          // One shard must not lose rows in a crash while another keeps the offset after them.
          try syncShards(of: targets[index], databases)
          try targets[index].run(targets[index].saving(offset: last.offset + 1, shape), databases)
          turns.append((index, last.offset + 1))
        } else {
          offsets[index] = databases.version(of: targets[index].family).map { (offset, $0) }
        }
      } catch {
        targetStages[index].fault = error.message
      }
    }
  }

  private mutating func deliver(
    _ records: [ChangeRecord], to index: Int, _ databases: any Databases
  )
    throws(EngineError)
  {
    for record in records {
      guard let change = record.change else { continue }
      try apply(change, at: record.offset, to: targets[index], databases)
      targetStages[index].changeCount += 1
      if record.offset < deliveredOffsets[index] { targetStages[index].repeatedCount += 1 }
      deliveredOffsets[index] = max(deliveredOffsets[index], record.offset + 1)
    }
  }

  private func syncShards(of target: any ChangeTarget, _ databases: any Databases)
    throws(EngineError)
  {
    try (databases as? any ShardedDatabases)?.shards(of: target.family)?.sync()
  }

  /// Prepares a target for changes.
  /// - Returns: the offset of the next change that it needs.
  private mutating func resume(_ index: Int, _ databases: any Databases) throws(EngineError) -> Int
  {
    let target = targets[index]
    let known = offsets[index].take().flatMap {
      $0.version == databases.version(of: target.family) ? $0.offset : nil
    }
    let stored: Int? = if let known { known } else { try target.storedOffset(shape, databases) }
    // Reopen the target, because a crash may have lost the objects created for it.
    if stored == nil || targetStages[index].fault != nil || openedShapes[index] != shape {
      try open(index, databases)
    }
    // An offset marks the destination as the flow's own, so it is written before any row.
    if stored == nil { try target.run(target.saving(offset: 0, shape), databases) }
    return stored ?? 0
  }

  private func apply(
    _ change: Change, at offset: Int, to target: any ChangeTarget, _ databases: any Databases
  ) throws(EngineError) {
    if change.row != nil, let schema = change.schema, schema != shape.version { return }
    let changes =
      try change.operation == .truncate
      ? topic.deletions(for: change, at: offset, databases) : [change]
    for change in changes {
      for statement in target.statements(for: change, shape) {
        try target.run(statement, databases)
      }
    }
  }

  /// The view immediately after an ``advance(_:)`` that delivered all changes.
  package var completeViewModel: FlowViewModel {
    FlowViewModel(
      table: shape.table, way: source.methodDescription,
      stations: [sourceStage, streamStage] + targetStages)
  }

  /// Builds a view of each stage's progress and lag.
  public func viewModel(_ databases: any Databases) -> FlowViewModel {
    var stations = completeViewModel.stations
    do throws(EngineError) {
      if let sharded = ShardRelay(sources, shape, topic, databases) {
        stations[0].waitingCount = try sharded.pendingCount()
      } else {
        stations[0].waitingCount = try source.pendingCount(databases)
        if try source.shape(databases) != shape { stations[0].waitingCount += 1 }
      }
      let end = try topic.newest(databases).map { $0.offset + 1 } ?? 0
      for (index, target) in targets.enumerated() {
        do throws(EngineError) {
          stations[index + 2].waitingCount = max(
            0, end - (try target.storedOffset(shape, databases) ?? 0))
        } catch { stations[index + 2].fault = error.message }
      }
    } catch { stations[0].fault = stations[0].fault ?? error.message }
    return FlowViewModel(table: shape.table, way: source.methodDescription, stations: stations)
  }
}
