import EngineAPI
import EngineHost
import Workbench

/// Finds `\gset` or `\g` at the end of a statement in a language that knows no psql commands.
///
/// Those words can be data: in a string or a comment, or as in `SET note \gset`. In a list of
/// words, they are a command only if an empty engine refuses the statement with them.
enum TrailingCommand {
  /// - Parameter isAlwaysCommand: a race has never taken the words as data.
  /// - Returns: the offset of the command's backslash.
  static func start(
    in text: ArraySlice<UInt8>, of session: HostedSession, _ console: Console,
    isAlwaysCommand: Bool = false
  ) -> Int? {
    guard let slash = candidate(in: text, session.session) else { return nil }
    if isAlwaysCommand { return slash }
    let support = session.host.family.shellSupport
    guard support.hasWordStatements else {
      // A variable is recognized only outside strings, comments and inline data.
      let sites = support.variableSites(Array(text[..<slash]) + ":x\n".utf8, session.session)
      return sites.last?.offset == slash - text.startIndex ? slash : nil
    }
    let typed = Array(text)
    let whole = console.substituting(typed.span, in: session) ?? typed
    return isRefused(whole, by: session.host.family, console.workbench.interrupt) ? slash : nil
  }

  /// The offset of such words after a statement that could end there.
  static func candidate(in text: ArraySlice<UInt8>, _ session: any Session) -> Int? {
    let lineStart = text.dropLast().lastIndex(of: 0x0A) ?? text.startIndex
    guard let slash = text[lineStart...].lastIndex(of: UInt8(ascii: "\\")), slash > text.startIndex,
      Whitespace.contains(text[slash - 1]) || text[slash - 1] == UInt8(ascii: ";")
    else { return nil }
    let (word, rest) = String(decoding: text[slash...], as: UTF8.self).trimmed.splitAtFirstWord
    let use = Sending.use(of: word)
    guard
      use == .setVariables && (rest.isEmpty || Variables.isName(rest))
        || use == .show && rest.isEmpty
    else { return nil }
    // Inside a string or a bracket that is still open, the words are text.
    let isClosed = [";\n", "\n"].contains { ending in
      let ended = Array(text[..<slash]) + ending.utf8
      return session.extent(of: ended.span, isAtEnd: false) != .incomplete
    }
    return isClosed ? slash : nil
  }

  private static func isRefused(_ text: [UInt8], by family: Family, _ interrupt: InterruptFlag)
    -> Bool
  {
    // A script takes any arguments, and must not run here.
    let name = text.drop(while: Whitespace.contains).prefix(5).map(ASCII.lowercased)
    guard !name.starts(with: "eval".utf8), !name.starts(with: "fcall".utf8) else { return false }
    let environment = Environment(
      time: VirtualClock(), disk: MemoryDisk(), budget: StatementBudget(interrupt: interrupt),
      seed: 0)
    guard let engine = try? family.open(environment),
      let session = try? engine.openSession(named: Workbench.mainSession)
    else { return false }
    defer { withExtendedLifetime(engine) { session.close() } }
    let last = session.statementRanges(in: text.span).last ?? text.indices
    do throws(EngineError) {
      guard case .reply(.error) = try session.execute(text.span.extracting(last), parameters: .none)
      else { return false }
      return true
    } catch { return error.category == .syntax || error.category == .usage }
  }
}
