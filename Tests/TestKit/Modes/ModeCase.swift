import EngineAPI
import Foundation

/// Statements that start from an empty database: a block of a golden script, or a conformance case.
public struct ModeCase: Sendable {
  /// One request of a session.
  public struct Statement: Sendable {
    public var session: String
    public var text: String
    /// The command's words, if they are already split.
    public var words: [[UInt8]]?
    public var parameters = Parameters.none
    /// Whether the text may hold several statements, as in the pipe protocol.
    public var isScript = false

    public init(_ text: String, in session: String = "main") {
      (self.text, self.session) = (text, session)
    }
  }

  /// A statement, or something that happens to the database.
  public enum Step: Sendable {
    case statement(Statement)
    case advance(milliseconds: Int64)
    case maintenance(MaintenanceTask)
    case close(session: String)
    case crash, restart, undo
  }

  public var name: String
  public var steps: [Step]

  /// A case for each block, without the lines that only show a view. Its name ends with a hash of
  /// the block's start, which stays the same when other blocks are added.
  public static func all(in script: GoldenScript, named name: String) -> [ModeCase] {
    script.blocks.map { block in
      let start = block.preface.filter { !$0.isEmpty } + block.commands.prefix(3)
      let hash = StableHash.hash(start.joined(), seed: 0) | 1 << 63
      return ModeCase(
        name: "\(name):\(String(hash, radix: 16).suffix(4))",
        steps: block.commands.compactMap(step(ofLine:)))
    }
  }

  /// Reads a file that `Scripts/record-conformance` wrote.
  public static func all(recordedIn file: URL) throws -> [ModeCase] {
    try String(contentsOf: file, encoding: .utf8).utf8.split(separator: 0x0A).map { line in
      let record = try JSON(parsing: Array(line))
      return ModeCase(
        name: record["name"]?.stringValue ?? "",
        steps: (record["requests"]?.items ?? []).compactMap(step(ofRequest:)))
    }
  }

  /// Some families' scripts write the harness's commands without a backslash.
  private static func step(ofLine line: String) -> Step? {
    let words = line.prefix(80).split(separator: " ").map(String.init)
    switch words.first ?? "" {
    case "\\advance", "advance", "\\clock":
      return .advance(milliseconds: Int64(words.last?.filter(\.isNumber) ?? "") ?? 0)
    case "\\crash", "crash": return .crash
    case "\\restart", "reopen": return .restart
    case "\\undo": return .undo
    case "\\checkpoint", "checkpoint": return .maintenance(.checkpoint)
    case "\\flush", "flush", "settle": return .maintenance(.flush)
    case "\\compact", "compact": return .maintenance(.compact(oneStep: false))
    case "\\close": return .close(session: words.last ?? "")
    case "\\view", "view", "\\why", "why", "\\recovery", "recovery", "\\items", "\\prove",
      "\\width":
      return nil
    case let word where sessionPrefix.matches(word):
      let text = String(line.dropFirst(word.count + 1))
      return .statement(Statement(text, in: String(word.dropLast())))
    default: return .statement(Statement(line))
    }
  }

  private static let sessionPrefix: TextPattern = #"^\w+:$"#

  private static func step(ofRequest request: JSON) -> Step? {
    let text = request["text"]?.stringValue ?? ""
    if request["family"] == "workbench" { return step(ofLine: text) }
    var statement = Statement(text, in: request["session"]?.stringValue ?? "main")
    statement.isScript = true
    if let words = request["args"]?.items.map(bytes(ofWord:)) {
      statement.words = words
      statement.text = words.map { String(decoding: $0, as: UTF8.self) }.joined(separator: " ")
    }
    switch request["params"] {
    case .array(let values): statement.parameters = .positional(values)
    case .object(let members): statement.parameters = .named(members)
    default: break
    }
    return .statement(statement)
  }

  private static func bytes(ofWord word: JSON) -> [UInt8] {
    if let text = word.stringValue { return Array(text.utf8) }
    return Array(Data(base64Encoded: word["base64"]?.stringValue ?? "") ?? Data())
  }
}
