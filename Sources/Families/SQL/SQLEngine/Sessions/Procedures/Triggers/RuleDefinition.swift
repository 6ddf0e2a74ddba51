import EngineAPI
import SQLSyntax

/// CREATE RULE: statements that run instead of, or in addition to, another statement.
///
/// A rule is stored as a ``Trigger`` whose timing says which kind it is, and ``RuleSet`` runs it:
///
///     DO INSTEAD on a view      INSTEAD OF
///     DO INSTEAD on a table     BEFORE
///     DO ALSO                   AFTER
enum RuleDefinition {
  /// The stored text of the statements after DO; empty for NOTHING.
  static func text(of actions: [Statement]) throws(EngineError) -> String {
    var texts: [String] = []
    for action in actions { texts.append(try text(of: action)) }
    return texts.joined(separator: "; ")
  }

  private static func text(of action: Statement) throws(EngineError) -> String {
    if case .notify(let channel, let payload) = action {
      return "\n NOTIFY " + Deparser.quoted(channel.text)
        + (payload.map { ", " + Deparser.literal($0) } ?? "")
    }
    guard let text = Deparser.text(action) else {
      throw .unsupported("this statement in a rule")
    }
    return text
  }
}
