import Core
import EngineHost
import RegularExpressions
import Workbench

/// Tells the author of a script that a failed statement looks like another family's, and how to
/// run it there. At the prompt, ``CommandAliases`` does that.
public struct FamilyHints {
  /// How much of a statement is looked at.
  private static let lengthMax = 200
  /// Languages with a full grammar: a statement that parses is their own.
  private static let parsedFamilies = ["sql", "cql", "cypher"]
  /// Statements whose first word does not identify their family.
  private static let patterns: [(glob: String, family: String)] = [
    ("db.**", "doc"), ("show dbs", "doc"), ("show collections", "doc"), ("const * = **", "doc"),
    ("select ** from **", "sql"), ("select **;", "sql"), ("set * = **;", "sql"),
    ("set * to **;", "sql"), ("--**", "sql"), ("match (**", "cypher"), ("create (**", "cypher"),
    ("merge (**", "cypher"), ("create keyspace **", "cql"), ("get /**", "search"),
    ("put /**", "search"), ("post /**", "search"), ("delete /**", "search"),
  ]

  /// Searching the manuals is too slow for every error of a long run with `--keep-going`.
  private var remainingCount = 20

  public init() {}

  mutating func hint(for error: EngineError, of statement: String, _ workbench: Workbench)
    -> String?
  {
    guard remainingCount > 0, !statement.isEmpty, let family = workbench.lastHost?.family,
      error.category == .syntax || !Self.parsedFamilies.contains(family.name),
      workbench.servers.isEmpty
    else { return nil }
    remainingCount -= 1
    guard let home = home(of: statement, from: family, workbench), home != family.name else {
      return nil
    }
    let advice = "That is for \(home): use `--family \(home)`, or start the line with `\(home)`."
    guard let own = error.hint, own.hasPrefix("Did you mean") else { return advice }
    return "\(own) Otherwise, t\(advice.dropFirst())"
  }

  private func home(of statement: String, from family: Family, _ workbench: Workbench) -> String? {
    let text = CommandAliases.normalized(String(statement.prefix(Self.lengthMax)))
    let whole = statement.hasSuffix(";") ? text + ";" : text
    let match = Self.patterns.first { Glob($0.glob).captures(of: whole) != nil }
    // cql and stream have SELECT, SET and comments of their own.
    if let match, match.family != "sql" || !family.sharedFileExtensions.contains("sql") {
      return workbench.families.canonicalName(of: match.family)
    }
    return CommandAliases(workbench).home(of: text, from: family)?.name
  }
}
