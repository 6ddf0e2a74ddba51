import EngineAPI
import Foundation
import TestKit
import Testing

@testable import DocumentEngine

/// Plays cases in MongoDB's own form against the engine, without a shell: a folder of them is named
/// by `DOC_CASES`. What does not pass is written to `DOC_FAILURES`.
@Suite struct ConformanceCases {
  static let folder = ProcessInfo.processInfo.environment["DOC_CASES"]

  @Test(.enabled(if: folder != nil)) func `cases pass`() throws {
    var (passed, total, failures) = ([String: Int](), [String: Int](), [String]())
    let files = try FileManager.default.contentsOfDirectory(atPath: Self.folder ?? "").sorted()
    let only = ProcessInfo.processInfo.environment["DOC_ONLY"] ?? ""
    for file in files where file.hasSuffix(".jsonl") {
      let text = try String(contentsOfFile: "\(Self.folder ?? "")/\(file)", encoding: .utf8)
      for line in text.split(separator: "\n") {
        let record = try JSON(parsing: String(line))
        let id = record["id"]?.stringValue ?? ""
        guard only.isEmpty || id.contains(only) else { continue }
        let topic = record["area"]?.stringValue ?? ""
        total[topic, default: 0] += 1
        if let reason = complaint(record) {
          failures.append("\(id): \(reason)")
        } else {
          passed[topic, default: 0] += 1
        }
      }
    }
    if let path = ProcessInfo.processInfo.environment["DOC_FAILURES"] {
      try failures.joined(separator: "\n").write(toFile: path, atomically: true, encoding: .utf8)
    }
    let (done, all) = (passed.values.reduce(0, +), total.values.reduce(0, +))
    #expect(done * 100 >= all * 95, "\(done) of \(all) passed")
  }

  /// Why a case does not pass; nil if it does.
  private func complaint(_ record: JSON) -> String? {
    guard let engine = try? Self.engine() else { return "no engine" }
    let client = engine.openClient(named: "main")
    func run(_ command: BSONDocument) throws(EngineError) -> BSONDocument {
      try engine.run(command, in: "test", session: client)
    }
    func value(_ json: JSON?) throws(EngineError) -> BSONValue {
      try ExtendedJSONReader.value((json ?? .null).serialized())
    }
    let due = record["expected"] ?? .null
    do throws(EngineError) {
      if case .object(let collections)? = record["docs"] {
        for member in collections {
          guard case .array(let documents) = member.value, !documents.isEmpty else { continue }
          let reply = try run([
            "insert": .string(member.name), "documents": try value(member.value),
          ])
          if let errors = reply["writeErrors"] {
            return "setup: \(ExtendedJSONWriter.text(of: errors))"
          }
        }
      }
    } catch { return "setup: \(error)" }
    do throws(EngineError) {
      let answer = try CaseCommand(try value(record["op"]), run).answer()
      if due["kind"]?.stringValue == "error" {
        return "accepted: \(record["command"]?.stringValue ?? "")"
      }
      if due["kind"]?.stringValue == "state" {
        for (name, documents) in try value(due["docs"]).document ?? [:] {
          let found = try run(["find": .string(name), "batchSize": 100_000])
          let list = found.value(at: "cursor.firstBatch") ?? .null
          if let reason = Comparison(isOrdered: false).difference(list, documents) { return reason }
        }
        return nil
      }
      let wanted = try value(due["value"] ?? due["docs"])
      let isOrdered =
        due["kind"]?.stringValue == "value"
        ? due["order"]?.stringValue != "any" : due["order"]?.stringValue == "ordered"
      let comparison = Comparison(
        isOrdered: isOrdered, arraysAreBags: due["arrays"]?.stringValue == "any-order")
      return comparison.difference(answer, wanted).map {
        "\($0): \(record["command"]?.stringValue ?? "")"
      }
    } catch {
      return due["kind"]?.stringValue == "error"
        ? nil : "\(error): \(record["command"]?.stringValue ?? "")"
    }
  }

  static func engine() throws(EngineError) -> DocumentEngine {
    try DocumentEngine(
      Environment(time: VirtualClock(), disk: MemoryDisk(), interrupt: InterruptFlag(), seed: 1))
  }
}

/// What a case asks for, as the shell would send it.
private struct CaseCommand {
  let document: BSONDocument
  let run: (BSONDocument) throws(EngineError) -> BSONDocument

  init(_ value: BSONValue, _ run: @escaping (BSONDocument) throws(EngineError) -> BSONDocument) {
    document = value.document ?? [:]
    self.run = run
  }

  func answer() throws(EngineError) -> BSONValue {
    if document["aggregate"] != nil {
      var command = document
      if command["cursor"] == nil { command.append("cursor", [:]) }
      return try run(command.setting("cursor", ["batchSize": 100_000])).value(
        at: "cursor.firstBatch")
        ?? .null
    }
    if document["find"] != nil {
      return try run(document.setting("batchSize", 100_000)).value(at: "cursor.firstBatch") ?? .null
    }
    if document["count"] != nil { return try run(document)["n"] ?? .null }
    if document["distinct"] != nil { return try run(document)["values"] ?? .null }
    return try write()
  }

  /// `{update: "c", name: "updateOne", filter: …, update_spec: …, options: …}`
  private func write() throws(EngineError) -> BSONValue {
    let name = document["name"]?.text ?? ""
    let options = document["options"]?.document ?? [:]
    var statement: BSONDocument = [
      "q": document["filter"] ?? [:], "u": document["update_spec"] ?? [:],
      "multi": .bool(name == "updateMany"),
    ]
    for (field, value) in options
    where ["upsert", "arrayFilters", "collation", "hint"].contains(field) {
      statement.append(field, value)
    }
    let reply = try run(
      ["update": document["update"] ?? .null, "updates": [.document(statement)]])
    if let error = reply["writeErrors"]?.array?.first?.document {
      throw EngineError(
        "\(error["code"]?.integer ?? 0)", .usage, error["errmsg"]?.text ?? "")
    }
    return .document(reply)
  }
}

/// Compares as the suite does: numbers by value, fields in any order.
private struct Comparison {
  let isOrdered: Bool
  var arraysAreBags = false

  func difference(_ found: BSONValue, _ due: BSONValue) -> String? {
    var (a, b) = (plain(found), plain(due))
    if !isOrdered, case .array(let first) = found, case .array(let second) = due {
      (a, b) = (
        first.map(plain).sorted().joined(separator: ","),
        second.map(plain).sorted().joined(separator: ",")
      )
    }
    return a == b ? nil : "\(a.prefix(400)), expected \(b.prefix(400))"
  }

  private func plain(_ value: BSONValue) -> String {
    switch value {
    case .document(let document):
      return "{"
        + document.map { "\($0.name): \(plain($0.value))" }.sorted().joined(separator: ", ") + "}"
    case .array(let elements):
      let items = elements.map(plain)
      return "[" + (arraysAreBags ? items.sorted() : items).joined(separator: ", ") + "]"
    case .int64(let number) where number.magnitude > 1 << 53: return String(number)
    default:
      guard let number = value.double else { return ExtendedJSONWriter.text(of: value, .canonical) }
      if number.isNaN { return "NaN" }
      return number == 0 ? "0" : Math.format(number, significantDigits: 11)
    }
  }
}
