import ChangeCapture
import EngineAPI

/// A CDC target that stores each row as a hash, such as `customers:7`. A row's changes arrive in
/// order, so redelivery is idempotent.
struct KeyValueTarget: ChangeTarget {
  let family = "kv"

  private func words(_ words: [String]) -> RawStatement { .words(words.map { Array($0.utf8) }) }

  func statements(for change: Change, _ shape: FlowShape) -> [RawStatement] {
    let key = "\(shape.plainName):\(change.name)"
    // A hash cannot be empty, so an `_id` of null is stored, unlike other nulls.
    let values = (change.row ?? []).filter { $0.value != .null || change.key.contains($0) }
    guard !values.isEmpty else { return [words(["DEL", key])] }
    return [
      words(["DEL", key]),
      words(["HSET", key] + values.flatMap { [$0.name, Change.text($0.value)] }),
    ]
  }

  func destination(_ shape: FlowShape) -> String { "the keys \(shape.plainName):*" }

  func isReserved(_ shape: FlowShape) -> Bool { shape.plainName == "flow" }

  func hasData(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Bool {
    let reply = try databases.run(words(["KEYS", shape.plainName + ":*"]), in: family)
    guard case .reply(.array(let keys)) = reply else { return false }
    return !keys.isEmpty
  }

  func open(_ shape: FlowShape, _ databases: any Databases) {}

  func storedOffset(_ shape: FlowShape, _ databases: any Databases) throws(EngineError) -> Int? {
    let key = "flow:\(shape.plainName)"
    let reply = try databases.run(words(["GET", key]), in: family)
    guard case .reply(.bulk(let digits)) = reply else { return nil }
    guard let position = Int(String(decoding: digits, as: UTF8.self)), position >= 0 else {
      throw EngineError(
        "flow", .conflict, "the flow stores its offset in the key \(key), which holds other data",
        hint: "RENAME that key.")
    }
    return position
  }

  func saving(offset: Int, _ shape: FlowShape) -> RawStatement {
    words(["SET", "flow:\(shape.plainName)", "\(offset)"])
  }
}
