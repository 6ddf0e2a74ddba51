import Core

/// A history as Jepsen writes it: invocations and completions in the order in which they happened.
///
///     {:type :invoke, :f :write, :value 1, :process 0}
///     {:type :ok,     :f :write, :value 1, :process 0}
///
/// `:fail` means that the operation had no effect. After `:info`, or without a completion, it may
/// take effect at any later time. An event's position in the file is its time.
struct JepsenHistory {
  /// An invocation with its completion.
  struct Call {
    var process: JSON
    var function: String
    /// Only Porcupine's key-value histories have one.
    var key: JSON
    var argument: JSON
    var result = JSON.null
    /// `ok`, `fail` or `info`.
    var type = "info"
    var start: Int
    /// nil unless the outcome is known.
    var end: Int?
  }

  private(set) var calls: [Call] = []

  /// - Returns: nil if the file is in Loupe's own format, with one history per line.
  init?(_ bytes: [UInt8]) throws(EngineError) {
    guard let values = try Self.values(in: bytes) else { return nil }
    var open: [String: [Int]] = [:]
    for (time, event) in values.flatMap({ $0.elements ?? [$0] }).map(\.canonical).enumerated() {
      guard let type = event["type"]?.stringValue, ["invoke", "ok", "fail", "info"].contains(type)
      else { throw .history("event \(time + 1) has no type (invoke, ok, fail or info)") }
      let (process, value) = (event["process"] ?? .null, event["value"] ?? .null)
      if process == "nemesis" { continue }
      let function = event["f"]?.text ?? "txn"
      let name = "\(process.text) \(function)"
      if type == "invoke" {
        open[name, default: []].append(calls.count)
        calls.append(
          Call(
            process: process, function: function, key: event["key"] ?? .null, argument: value,
            start: time))
      } else if let index = open[name]?.popLast() {
        (calls[index].type, calls[index].result) = (type, value)
        if type != "info" { calls[index].end = time }
      } else if type != "info" {
        throw .history("event \(time + 1) completes a \(function) that was not invoked")
      }
    }
    guard !calls.isEmpty else { throw .history("the history has no client operations") }
  }

  private static func values(in bytes: [UInt8]) throws(EngineError) -> [JSON]? {
    var reader = EDNReader(bytes)
    guard let first = reader.peek(), "[({#".utf8.contains(first) else { return nil }
    let inner = bytes.first { $0 > 0x20 && !"[{".utf8.contains($0) }
    guard inner == UInt8(ascii: "\"") else { return try reader.readAll() }
    let lines = bytes.split(separator: 0x0A, omittingEmptySubsequences: false).enumerated()
      .filter { $0.element.contains { $0 > 0x20 } }
    guard first == UInt8(ascii: "{") else { return [try json(bytes, line: 1)] }
    guard let event = lines.first.flatMap({ try? JSON(parsing: Array($0.element)) }),
      event["type"] != nil, event["ops"] == nil, event["txns"] == nil
    else { return nil }
    return try lines.map { (line) throws(EngineError) in
      try json(Array(line.element), line: line.offset + 1)
    }
  }

  private static func json(_ bytes: [UInt8], line: Int) throws(EngineError) -> JSON {
    do throws(JSON.SyntaxError) { return try JSON(parsing: bytes) } catch {
      let number = line + bytes.prefix(error.offset).count { $0 == 0x0A }
      throw .history("invalid JSON in line \(number): \(error.message)")
    }
  }
}
