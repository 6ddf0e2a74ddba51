import EngineAPI
import Foundation
import Testing

@testable import ConsistencyCheckers

/// Runs Elle's own test cases, which are stored outside this repository.
@Suite struct ElleCaseTests {
  private static let folder: String = {
    let package = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../..")
    let given = ProcessInfo.processInfo.environment["CONFORMANCE"]
    let root = given ?? package.appending(path: "../shared/conformance").standardizedFileURL.path
    return root + "/cases/distributed"
  }()
  private static let path = "\(folder)/elle/list-append-cases.json"

  static var areThere: Bool { FileManager.default.fileExists(atPath: path) }

  /// Returns the anomaly kinds that make up Elle's anomaly class `name`.
  private static func kinds(inClass name: String) -> [Anomaly.Kind] {
    switch name {
    case "G1": [.abortedRead, .intermediateRead, .informationCycle, .incompatibleOrder]
    case "G2": [.single, .nonadjacent, .item]
    case "G-single": [.single]
    default: Anomaly.Kind.allCases.filter { $0.rawValue == name }
    }
  }

  /// Expands Elle's shorthand: `ax1ry12` appends 1 to x and reads [1, 2] from y, and `rx` reads an
  /// empty list.
  private static func steps(_ text: String) -> String {
    var steps: [(name: Character, key: Character, digits: [Character])] = []
    var isKey = false
    for letter in text {
      if isKey {
        steps[steps.count - 1].key = letter
        isKey = false
      } else if letter.isNumber {
        steps[steps.count - 1].digits.append(letter)
      } else {
        steps.append((letter, " ", []))
        isKey = true
      }
    }
    return steps.map { step in
      let list = step.digits.map(String.init).joined(separator: ", ")
      return step.name == "a"
        ? "[\"append\", \"\(step.key)\", \(list)]" : "[\"r\", \"\(step.key)\", [\(list)]]"
    }.joined(separator: ", ")
  }

  private static func history(_ record: JSON) throws -> TransactionHistory {
    guard case .array(let items)? = record["ops"] else { throw EngineError.malformedOperation }
    let isPaired = record["paired"] == true
    let texts = items.enumerated().map { number, item in
      var (type, client, text) = ("ok", "\(number)", "")
      switch item {
      case .string(let steps): text = steps
      case .array(let pair):
        if case .number(let process) = pair[0] {
          client = process
        } else {
          type = pair[0].stringValue ?? ""
        }
        text = pair[1].stringValue ?? ""
      default: break
      }
      let times = isPaired ? (number * 2, number * 2 + 1) : (0, 9)
      return "{\"type\": \"\(type)\", \"client\": \(client), \"ops\": [\(steps(text))], "
        + "\"start\": \(times.0), \"end\": \(times.1)}"
    }
    return try TransactionHistory(try JSON(parsing: "[\(texts.joined(separator: ", "))]"))
  }

  private static func texts(_ json: JSON?) -> [String]? {
    guard case .array(let elements)? = json else { return nil }
    return elements.compactMap(\.stringValue)
  }

  @Test(.enabled(if: areThere, "the conformance cases are not here"))
  func `the checker finds the same anomalies as Elle`() throws {
    let file = try JSON(parsing: String(contentsOfFile: Self.path, encoding: .utf8))
    guard case .array(let cases)? = file["cases"] else { throw EngineError.malformedOperation }
    #expect(cases.count == 41)
    for record in cases {
      let name = record["name"]?.stringValue ?? ""
      let found = try #require(Anomalies.all(in: try Self.history(record)))
      let asked: Set<Anomaly>
      if let kinds = Self.texts(record["anomalies"])?.flatMap(Self.kinds) {
        asked = found.filter { kinds.contains($0.kind) }
      } else {
        let names = Self.texts(record["models"]) ?? []
        let levels = names.compactMap(IsolationLevel.init(rawValue:))
        #expect(levels.count == names.count, "\(name)")
        asked = found.filter { anomaly in
          (levels.isEmpty ? [.strictSerializable] : levels).contains { level in
            anomaly.violatedLevels.contains { level.implies($0) }
          }
        }
      }
      let expected = (Self.texts(record["anomaly_types"]) ?? [])
        .filter { $0 != "empty-transaction-graph" }
      #expect(asked.map(\.name).sorted() == expected.sorted(), "\(name)")
      // Elle reports no isolation level if it finds none of the requested anomalies.
      guard let levels = Self.texts(record["not"]), !levels.isEmpty else { continue }
      #expect(
        IsolationLevel.violated(by: found).map(\.rawValue).sorted()
          == levels.sorted(), "\(name)")
    }
  }
}
