import EngineAPI
import EngineHost

extension Workbench {
  /// The destination of a line; nil if it is for the current session.
  ///
  /// A family's own name always routes. An alias routes unless the line means something else:
  /// `mongo = new Mongo()`, the name of a variable, or a client's command line (`psql -h host`).
  /// - Parameter range: the line's range in `text`, without leading whitespace.
  package func route(_ text: Span<UInt8>, in range: Range<Int>) -> RoutingTable.Route? {
    guard routing.mayRoute(text, in: range), let route = routing.route(text, in: range) else {
      return nil
    }
    guard let alias = route.alias else { return route }
    var wordEnd = route.bodyStart
    while wordEnd < range.upperBound, !RoutingTable.isBlank(text[wordEnd]) { wordEnd += 1 }
    let next = Self.string(text, route.bodyStart..<wordEnd)
    let isOption = next.hasPrefix("-") && next != "--"
    if next.hasPrefix("=") || isOption || AddressSecret.start(in: next[...]) != nil { return nil }
    // After a client's name, a single word that is not a statement is a database or host: `psql
    // shop`.
    let (word, family) = (Self.string(text, alias), families[route.familyIndex])
    let isOneName =
      wordEnd == range.upperBound && !next.isEmpty
      && next.allSatisfy { $0.isLetter || $0.isNumber || "_.-".contains($0) }
    if isOneName, family.names.clientNames.contains(word),
      !family.hasStatement(startingWith: next.lowercased())
    {
      return nil
    }
    return isDefinedInCurrentSession(word) ? nil : route
  }

  /// Whether a statement of the current session can start with a word. Uses completion, which
  /// covers both keywords and variables.
  private func isDefinedInCurrentSession(_ word: String) -> Bool {
    guard let prompting = currentSessionIfOpen?.session.promptSupport else { return false }
    let prefix = String(word.dropLast())
    return prompting.completions(in: prefix, at: prefix.utf8.count).candidates
      .contains { $0.text == word }
  }

  private static func string(_ text: Span<UInt8>, _ range: Range<Int>) -> String {
    text.extracting(range).withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
  }

  /// The current family and session as a line prefix: `sql`, `kv/B`, `cql@n2`.
  package var currentLabel: String {
    (currentFamily?.name ?? "") + HostedSession.suffix(of: currentSessionName)
  }
}

extension Family {
  /// Whether the manual has a statement with this first word, given in lower case.
  package func hasStatement(startingWith word: String) -> Bool {
    manual().pages.contains { $0.name.prefix { $0 != " " }.lowercased() == word }
  }
}
