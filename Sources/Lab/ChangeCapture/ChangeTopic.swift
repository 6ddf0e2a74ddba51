import Core

/// The topic of stream that carries the changes of one table. It has one partition, so changes keep
/// their order, and it keeps all of them, so a target that is added later gets every row.
struct ChangeTopic: Sendable {
  /// A record; its change is nil if another producer wrote it.
  typealias Record = (offset: Int, change: Change?)

  /// How many records are read at once.
  static let batchCount = 100

  let name: String
  /// What its changes come from: `sql orders`.
  let source: String

  /// Creates the topic, or takes over one that carries the same table.
  /// - Returns: the newest change; nil if the topic is empty.
  /// - Throws: `conflict` if the topic is in use for something else.
  func open(_ databases: any Databases) throws(EngineError) -> Change? {
    let settings = ["flush.messages=1", "retention.ms=-1"]
    do throws(EngineError) {
      _ = try databases.run(
        words: ["topic", "create", name, "partitions=1"] + settings, in: "stream")
      return nil
    } catch {
      guard error.code.hasPrefix("TopicExists") else { throw error }
    }
    let description = try databases.run(words: ["topic", "describe", name], in: "stream")
    guard case .records(let partitions) = description, partitions.count == 1 else {
      throw taken("has several partitions, so changes would not keep their order")
    }
    let newest = try newest(databases)
    if let newest, newest.change == nil { throw taken("holds other records") }
    if let other = newest?.change?.source, other != source {
      throw taken("carries the changes of \(other)")
    }
    _ = try databases.run(words: ["topic", "alter", name] + settings, in: "stream")
    return newest?.change
  }

  private func taken(_ reason: String) -> EngineError {
    EngineError(
      "flow", .conflict, "the topic \(name) already exists and \(reason)",
      hint: "Rename the table, or remove the topic with `stream topic delete \(name)`.")
  }

  func append(_ change: Change, _ databases: any Databases) throws(EngineError) {
    var change = change
    change.source = source
    _ = try databases.run(
      words: ["produce", name, "key=\(change.name)", change.json.serialized(spaced: true)],
      in: "stream")
  }

  func newest(_ databases: any Databases) throws(EngineError) -> Record? {
    try records(from: -1, databases).last
  }

  func records(from offset: Int, _ databases: any Databases) throws(EngineError) -> [Record] {
    let words = ["consume", name, "partition=0", "from=\(offset)", "max=\(Self.batchCount)"]
    return try databases.rows(.words(words.map { Array($0.utf8) }), in: "stream").compactMap {
      guard $0.count > 4, let offset = Int($0[1] ?? "") else { return nil }
      let name = $0[3] ?? ""
      return (offset, (try? JSON(parsing: $0[4] ?? "")).flatMap { Change($0, name: name) })
    }
  }

  /// What a truncation comes to: one deletion for each row that the topic has delivered and not
  /// deleted since the truncation before. Data that others wrote to a target is not among them.
  func deletions(for truncation: Change, at offset: Int, _ databases: any Databases)
    throws(EngineError) -> [Change]
  {
    var (deletions, seen, end) = ([Change](), Set<[UInt8]>(), offset)
    while end > 0 {
      let start = max(0, end - Self.batchCount)
      for record in try records(from: start, databases).reversed() where record.offset < end {
        guard var change = record.change else { continue }
        if change.operation == .truncate { return deletions }
        guard seen.insert(Array(change.name.utf8)).inserted, change.row != nil else { continue }
        (change.number, change.operation, change.row) = (truncation.number, .delete, nil)
        deletions.append(change)
      }
      end = start
    }
    return deletions
  }
}
