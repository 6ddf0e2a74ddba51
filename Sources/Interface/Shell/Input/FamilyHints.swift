import EngineAPI
import EngineHost
import RegularExpressions
import Workbench

/// Adds a hint when a failed script statement looks like another family's, explaining how to run it
/// there. At the prompt, ``CommandAliases`` does this.
public struct FamilyHints {
  /// The length of the statement prefix that is examined.
  private static let lengthMax = 200

  /// Searching the manuals is too slow for every error of a long run with `--keep-going`.
  private var remainingCount = 20

  public init() {}

  mutating func hint(for error: EngineError, of statement: String, _ workbench: Workbench)
    -> String?
  {
    guard remainingCount > 0, !statement.isEmpty, let family = workbench.current.lastHost?.family,
      error.category == .syntax || !family.shellSupport.hasFullGrammar,
      workbench.servers.connected.isEmpty
    else { return nil }
    remainingCount -= 1
    guard let home = Self.owningFamily(of: statement, from: family, workbench), home != family.name
    else { return nil }
    let advice = "That is for \(home): use `--family \(home)`, or start the line with `\(home)`."
    guard let own = error.hint, own.hasPrefix("Did you mean") else { return advice }
    return "\(own) Otherwise, t\(advice.dropFirst())"
  }

  static func owningFamily(of statement: String, from family: Family, _ workbench: Workbench)
    -> String?
  {
    let text = CommandAliases.normalized(String(statement.prefix(Self.lengthMax)))
    let whole = statement.hasSuffix(";") ? text + ";" : text
    let match = workbench.families.first { other in
      other.shellSupport.typicalStatements.contains { Glob($0).captures(of: whole) != nil }
    }
    // A family whose scripts share a language's file extension also has its keywords and comments.
    if let match,
      !match.shellSupport.ownsSharedKeywords
        || !family.names.sharedFileExtensions.contains(where: match.names.fileExtensions.contains)
    {
      return match.name
    }
    return CommandAliases(workbench).owningFamily(of: text, from: family)?.name
  }
}
