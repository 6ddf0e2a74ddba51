import BSON
import EngineAPI
import JavaScript

/// The facts of a driver's command, and of a script, from the methods that it calls.
extension DocumentSession {
  private static let commandFacts = table([
    (.addsData, "insert update create createIndexes findAndModify findandmodify mapReduce"),
    (.addsData, "mapreduce $out $merge"),
    (.destroysData, "delete"),
    (.dropsObject, "drop dropDatabase renameCollection dropIndexes deleteIndexes"),
    (.holdsCredential, "createUser updateUser"),
  ])
  private static let methodFacts = table([
    (.addsData, "insert insertOne insertMany update updateOne updateMany replaceOne bulkWrite"),
    (.addsData, "findOneAndUpdate findOneAndReplace findAndModify mapReduce execute"),
    (.addsData, "createCollection createView createIndex createIndexes ensureIndex"),
    (.destroysData, "deleteOne deleteMany remove findOneAndDelete"),
    (.dropsObject, "drop dropDatabase renameCollection dropIndex dropIndexes"),
    (.holdsCredential, "auth createUser updateUser changeUserPassword"),
  ])

  private static func table(_ rows: [(StatementFacts, String)]) -> [String: StatementFacts] {
    let pairs = rows.flatMap { row in row.1.split(separator: " ").map { (String($0), row.0) } }
    return Dictionary(pairs) { $0.union($1) }
  }

  func facts(of submission: Submission) -> StatementFacts? {
    switch submission {
    case .text(let bytes, _): facts(ofScript: Array(bytes))
    case .words(let words): (try? DocumentRequest(body: (words.last ?? [])[...])).map(Self.facts)
    case .request(let request): (request as? DocumentRequest).map(Self.facts)
    }
  }

  private static func facts(of request: DocumentRequest) -> StatementFacts {
    if request.command["remove"] != nil, request.command["update"] == nil { return .destroysData }
    let lastStage = request.command["pipeline"]?.array?.last?.document?.firstName
    return commandFacts[request.name] ?? lastStage.flatMap { commandFacts[$0] } ?? []
  }

  private func facts(ofScript bytes: [UInt8]) -> StatementFacts? {
    let (text, files) = AttachedFiles.split(bytes)
    // A batch of an import, or a script with the files that it loads.
    var facts: StatementFacts = files.isEmpty ? [] : .addsData
    if ShellCommand(text) == nil {
      let stack = StackMeter(sizeBytes: StatementFacts.stackSizeBytes)
      guard Realm.parses(text, stack: stack) else { return nil }
      facts.formUnion(Self.facts(ofCallsIn: text))
    }
    return facts.holdingCredential(if: PasswordField.hasValue(in: text, lexer: tokens))
  }

  private static func facts(ofCallsIn script: [UInt8]) -> StatementFacts {
    script.withUnsafeBufferPointer { text in
      var lexer = ScriptLexer(text)
      var (facts, isMember, token) = (StatementFacts(), false, lexer.next())
      var (callsMethod, callsFunction, expectsCommand) = (false, false, false)
      while token.kind != .end {
        let next = lexer.next()
        defer { (isMember, token) = (token.kind == .punctuator(.dot), next) }
        guard token.kind == .name || token.kind == .string else { continue }
        let bytes = text[token.range]
        let word = String(
          decoding: token.kind == .name ? bytes : bytes.dropFirst().dropLast(), as: UTF8.self)
        if exchange(&expectsCommand, with: false) || word.hasPrefix("$") {
          facts.formUnion(commandFacts[word] ?? [])
        }
        guard next.kind == .punctuator(.openParenthesis) else { continue }
        if isMember { facts.formUnion(methodFacts[word] ?? []) }
        expectsCommand = word == "runCommand" || word == "adminCommand"
        (callsMethod, callsFunction) = (callsMethod || isMember, callsFunction || !isMember)
      }
      // An earlier statement may have defined the function.
      return callsFunction && !callsMethod ? .unknown : facts
    }
  }
}
