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

  /// Whether typed lines have a password. Each may be a command or be addressed to any family.
  package func hasPassword(inLines text: String) -> Bool {
    if SecretWords.isIn(text), ClientTool.hasPassword(in: text) { return true }
    var session: (any Session)?
    var statement = ""
    // The current session is opened only if a line is for it.
    func holdsPassword() -> Bool {
      guard !statement.isEmpty else { return false }
      guard let reader = session ?? currentReader?.session else { return PasswordText.isIn(text) }
      if reader.rejectsToolArguments(statement) { return true }
      guard reader.mayHoldCredential(statement) || SecretWords.isIn(text) else { return false }
      return reader.statesPassword(in: statement) ?? PasswordText.isIn(text)
    }
    for line in text.split(whereSeparator: \.isNewline) {
      let bytes = Array(line.utf8.drop(while: ASCII.isSpace))
      if bytes.isEmpty { continue }
      if bytes[0] == UInt8(ascii: "\\"), !bytes.starts(with: "\\.".utf8) {
        if PasswordText.isIn(String(line)) { return true }
        continue
      }
      guard let route = self.route(bytes.span, in: bytes.indices) else {
        statement += line + "\n"
        continue
      }
      if holdsPassword() { return true }
      session = reader(at: route, in: bytes)?.session
      statement = String(decoding: bytes[route.bodyStart...], as: UTF8.self) + "\n"
    }
    return holdsPassword()
  }

  /// Runs a request of `loupe control` in its own family and session. The prompt keeps its own.
  /// - Parameter isAbandoned: whether the caller has disconnected.
  package func lendShell(
    to route: inout (family: Int, session: String), isAbandoned: @escaping () -> Bool,
    _ work: () -> Void
  ) {
    var prompt = current.route
    engines.scheduler?.borrowShell(isAbandoned: isAbandoned)
    engines.returnTo(family: route.family, session: route.session)
    work()
    route = current.route
    prompt = engines.scheduler?.returnShell() ?? prompt
    engines.returnTo(family: prompt.family, session: prompt.session)
  }
}

extension Family {
  /// Whether the manual has a statement with this first word, given in lower case.
  package func hasStatement(startingWith word: String) -> Bool {
    manual().pages.contains { $0.name.prefix { $0 != " " }.lowercased() == word }
  }
}
