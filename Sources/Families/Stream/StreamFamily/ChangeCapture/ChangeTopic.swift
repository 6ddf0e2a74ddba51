import ChangeCapture
import EngineAPI

/// The Kafka topic that carries the changes of one table. It has one partition, so changes keep
/// their order, and it keeps all of them, so a target that is added later gets every row.
struct ChangeTopic: ChangeLog {
  let family = "stream"
  let name: String
  let source: String

  func open(_ databases: any Databases) throws(EngineError) -> Change? {
    let settings = ["flush.messages=1", "retention.ms=-1"]
    do throws(EngineError) {
      _ = try databases.run(
        words: ["topic", "create", name, "partitions=1"] + settings, in: family)
      return nil
    } catch {
      guard error.code.hasPrefix("TopicExists") else { throw error }
    }
    let description = try databases.run(words: ["topic", "describe", name], in: family)
    guard case .records(let partitions) = description, partitions.count == 1 else {
      throw topicConflict("has several partitions, so changes would not keep their order")
    }
    let newest = try newest(databases)
    if let newest, newest.change == nil { throw topicConflict("holds other records") }
    if let other = newest?.change?.source, other != source {
      throw topicConflict("carries the changes of \(other)")
    }
    _ = try databases.run(words: ["topic", "alter", name] + settings, in: family)
    return newest?.change
  }

  private func topicConflict(_ reason: String) -> EngineError {
    EngineError(
      "flow", .conflict, "the topic \(name) already exists and \(reason)",
      hint: "Rename the table, or remove the topic with `stream topic delete \(name)`.")
  }

  func append(_ change: Change, _ databases: any Databases) throws(EngineError) {
    var change = change
    change.source = source
    _ = try databases.run(
      words: ["produce", name, "key=\(change.name)", change.json.serialized(spaced: true)],
      in: family)
  }

  func records(from offset: Int, _ databases: any Databases) throws(EngineError) -> [ChangeRecord] {
    let words = ["consume", name, "partition=0", "from=\(offset)", "max=\(Self.batchCount)"]
    return try databases.rows(.words(words.map { Array($0.utf8) }), in: family).compactMap {
      guard $0.count > 4, let offset = Int($0[1] ?? "") else { return nil }
      let name = $0[3] ?? ""
      return (offset, (try? JSON(parsing: $0[4] ?? "")).flatMap { Change($0, name: name) })
    }
  }
}
