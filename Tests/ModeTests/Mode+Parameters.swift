import EngineAPI
import EngineHost
import RemoteClient
import ServerKit
import TestKit

extension Mode {
  /// Sends statements through the wire protocol, with their literals as parameters.
  /// - Parameter bind: returns nil if no literal can be a parameter. It may have the network
  ///   rewrite the next request, for a client that cannot send parameters itself.
  static func parameters(
    scheme: String, bind: @escaping (ModeCase.Statement, LoopbackNetwork) -> ModeCase.Statement?
  ) -> Mode {
    let network = LoopbackNetwork(nil)
    return Mode("parameters") { statement, plain, run in
      _ = try run.host.hostedSession(named: statement.session)
      guard plain.error == nil, plain.values.count == 1, statement.parameters == .none,
        let bound = bind(statement, network)
      else { return run.execute(statement) }
      defer { network.rewriteNext = nil }
      run.effectCount += 1
      return run.execute(bound)
    }.with {
      $0.family = { family in
        network.server = Harness([family])
        return try [family.support(WireProtocol.self)].compactMap { $0 }
          .family(at: "\(scheme)://localhost", among: [family], over: network)
      }
      // The client knows only some types, and a column without an alias is named by its text.
      ($0.ignoredFields, $0.reorders) = (["columns", "notices"], true)
      $0.rules = [.init("it is a command of the client", #"(^|; )(\\connect|desc)"#)]
      $0.refusal = "works only with Loupe's built-in engines"
      $0.obstacle = { step, plain in
        guard case .statement(let statement) = step else {
          return "a client cannot do that to a server"
        }
        let waits = plain.isBlocked || statement.text.contains("pg_sleep")
        return waits ? "the test's client cannot wait" : nil
      }
    }
  }
}

/// Finds the numbers and plain strings in sql, cql or cypher. It uses none of the engines' code, so
/// that they cannot choose which literals they are tested with.
struct LiteralScanner {
  struct Literal {
    let value: String
    let isString: Bool
    /// The tokens on each side, and the one before the enclosing bracket, in lower case.
    let before: String, after: String, opener: String
  }

  private static let tokens = TextPattern.any(
    #"--[^\n]*|//[^\n]*|/\*.*?\*/|\$(\w*)\$.*?\$\1\$|"[^"]*"|`[^`]*`|\w*'(?:[^']|'')*'"#,
    #"\w{8}(?:-\w{4}){3}-\w{12}|[\d.]+e[+-]\d+|[\w.$]+|\s+|[<>=!|:~@#&?]+|."#)
  private static let literal: TextPattern = #"^(?:(?:0|[1-9]\d{0,8})(?:\.\d+)?|'.*')$"#

  /// - Parameter placeholder: the text for a literal, given its number from 1; nil keeps it.
  /// - Returns: nil if none was replaced.
  static func replacing(in text: String, _ placeholder: (Literal, Int) -> String?)
    -> (text: String, literals: [Literal])?
  {
    // The languages disagree on what a backslash in a string means.
    guard !text.contains("\\"), text.utf8.count < 4000 else { return nil }
    var parts = tokens.allMatches(in: text)
    let positions = parts.indices.filter { !parts[$0].allSatisfy(\.isWhitespace) }
    let words = [""] + positions.map { parts[$0].lowercased() } + [""]
    var (openers, lastClosed, found) = ([String](), "", [Literal]())
    for (index, position) in positions.enumerated() {
      let (token, before) = (parts[position], words[index])
      switch token {
      case "(": openers.append(before == "," && lastClosed == "values" ? "values" : before)
      case "[", "{": openers.append(token)
      case ")", "]", "}": lastClosed = openers.popLast() ?? ""
      case _ where literal.matches(token):
        let isString = token.hasPrefix("'")
        let inner = String(token.unicodeScalars.dropFirst().dropLast())
        let literal = Literal(
          value: isString ? inner.replacing("''", with: "'") : token, isString: isString,
          before: before, after: words[index + 2], opener: openers.last ?? "")
        guard let marker = placeholder(literal, found.count + 1) else { continue }
        parts[position] = marker
        found.append(literal)
      default: break
      }
    }
    return found.isEmpty ? nil : (parts.joined(), found)
  }
}

extension LiteralScanner.Literal {
  var json: JSON { isString ? .string(value) : .number(value) }
}
