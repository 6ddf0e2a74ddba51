import EngineAPI
import EngineHost
import Workbench

/// Splits a script into the lines that ``ScriptPlayer`` runs one at a time.
///
///     doc                      selects the session, and needs no key press
///     // Will this survive?    the caption
///     db.pay.insertOne(        one line, because the family decides where a statement ends
///       {_id: 2})
struct ScriptOutline {
  typealias Address = (family: Int, session: String)

  /// A statement, a command or a whole `\if` block.
  struct Line {
    /// The paragraphs of the comments above it.
    var caption: [String] = []
    /// Empty for a caption that is shown by itself.
    var text = ""
    /// The session that the script selects just before it.
    var selection: Address?
    /// The family that was assumed to be current after it.
    var family = 0
    var endOffset = 0
  }

  private static let backslash = UInt8(ascii: "\\")

  let bytes: [UInt8]
  let workbench: Workbench

  /// The lines from an offset on. The last one has no text, and holds the closing comments.
  func lines(from start: Int, family: Int) throws(EngineError) -> [Line] {
    var lines: [Line] = []
    var (line, offset) = (Line(family: family), start)
    func endLine() {
      line.endOffset = offset
      line.caption.removeAll(where: \.isEmpty)
      lines.append(line)
      line = Line(family: line.family)
    }
    while let first = firstNonBlank(in: offset..<bytes.count) {
      if workbench.interrupt.isSet { throw .interrupted() }
      if let end = commentEnd(at: first, try parser(line.family)) {
        if !line.caption.isEmpty, bytes[offset..<first].count(where: { $0 == 0x0A }) > 1 {
          endLine()
        }
        Self.add(comment: text(first..<end), to: &line.caption)
        offset = end
      } else if let selection = selection(at: first) {
        (line.selection, line.family, offset) = (selection, selection.family, lineEnd(first))
      } else {
        offset = try blockEnd(from: first, family: &line.family)
        line.text = text(first..<offset).trimmed
        endLine()
      }
    }
    endLine()
    return lines
  }

  // Comments.

  /// A line comment may have any family's mark, because a script can mix families.
  /// - Returns: nil if no comment starts here.
  private func commentEnd(at start: Int, _ session: any Session) -> Int? {
    let end = bytes[start...].firstIndex(of: 0x0A) ?? bytes.count
    if ["#", "//", "-- ", "---", "--\n", "--\r"].contains(where: { has($0, at: start) }) {
      return end
    }
    if has("--", at: start) { return extent(start..<end, session) == .blank ? end : nil }
    guard has("/*", at: start) else { return nil }
    // Some languages nest block comments.
    let close = (start + 2..<bytes.count).first {
      has("*/", at: $0) && extent(start..<$0 + 2, session, isAtEnd: true) == .blank
    }
    return close.map { $0 + 2 }
  }

  /// Joins lines into paragraphs. An empty line or a ruler ends a paragraph.
  private static func add(comment: String, to caption: inout [String]) {
    guard !comment.hasPrefix("#!") else { return }
    let isBlock = comment.hasPrefix("/*")
    let body = isBlock ? comment.dropFirst(2).dropLast(2) : comment[...]
    let mark = isBlock ? "*" : comment.first
    for line in body.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) {
      let words = line.drop(while: \.isWhitespace).drop { $0 == mark }.trimmed
      if words.allSatisfy("-=*#/".contains) {
        if !caption.isEmpty { caption.append("") }
      } else if caption.last?.isEmpty == false, !words.hasPrefix("- ") {
        caption[caption.count - 1] += " " + words
      } else {
        caption.append(words)
      }
    }
  }

  // Statements.

  /// The session that a line such as `sql/B` selects.
  private func selection(at start: Int) -> Address? {
    let end = lineEnd(start)
    guard let route = workbench.route(bytes.span, in: start..<end), route.node == nil,
      firstNonBlank(in: route.bodyStart..<end) == nil
    else { return nil }
    return (route.familyIndex, route.session.map(text) ?? Workbench.mainSession)
  }

  /// An `\if` block stays whole, because a false branch would also skip typed statements.
  private func blockEnd(from start: Int, family: inout Int) throws(EngineError) -> Int {
    var (offset, depth) = (start, 0)
    while var first = firstNonBlank(in: offset..<bytes.count) {
      offset = lineEnd(first)
      if has("! ", at: first) { first += 2 }
      let route = workbench.route(bytes.span, in: first..<offset)
      let target = route?.familyIndex ?? family
      if let body = firstNonBlank(in: (route?.bodyStart ?? first)..<offset) {
        let dialect = workbench.families[target].shellSupport.psqlDialect
        offset = statementsEnd(from: body, try parser(target), dialect, depth: &depth)
      } else {
        family = target
      }
      if depth <= 0 { break }
    }
    return offset
  }

  /// The first line end that is not inside a statement.
  /// - Parameter depth: the number of open `\if` blocks.
  private func statementsEnd(
    from start: Int, _ session: any Session, _ dialect: (any PsqlDialect)?, depth: inout Int
  ) -> Int {
    var (offset, isOpen) = (start, false)
    while let first = firstNonBlank(in: offset..<bytes.count) {
      if !isOpen, offset > start, bytes[offset - 1..<first].contains(0x0A) { return offset }
      if bytes[first] == Self.backslash {
        let line = Array(bytes[first..<lineEnd(first)])
        offset = first + (PsqlArguments(line, isPsql: dialect != nil)?.length ?? line.count)
        let command = text(first..<offset)
        let name = command.prefix { !$0.isWhitespace }
        let role = MetaCommand.named(by: name)?.role
        depth += role == .branch(.if) ? 1 : role == .branch(.endif) ? -1 : 0
        if case .sending = role { isOpen = false }
        if role == .inlineCopy,
          let copy = dialect?.streamCopy(String(command.dropFirst(name.count))),
          copy.direction == .intoSession, !copy.path.hasPrefix("p")
        {
          offset = rowsEnd(from: offset)
        }
      } else if let end = commentEnd(at: first, session) {
        offset = end
      } else {
        offset = statementEnd(from: first, session)
        isOpen = has("\\", at: offset) && extent(first..<offset, session) == .incomplete
      }
    }
    return bytes.count
  }

  /// The end of the rows that follow `\copy … from stdin`.
  private func rowsEnd(from start: Int) -> Int {
    var offset = start
    while offset < bytes.count, !has("\\.\n", at: offset), !has("\\.\r", at: offset) {
      offset = lineEnd(offset)
    }
    return lineEnd(offset)
  }

  private func statementEnd(from start: Int, _ session: any Session) -> Int {
    let end =
      switch extent(start..<bytes.count, session, isAtEnd: true) {
      case .statement(let count), .statementUnlessContinued(let count): start + max(1, count)
      case .blank: lineEnd(start)
      case .incomplete: bytes.count
      }
    // A statement that needs no terminator may have taken in the next line's caption.
    var offset = start
    while let lineFeed = bytes[offset..<end].firstIndex(of: 0x0A),
      let first = firstNonBlank(in: lineFeed..<end)
    {
      offset = first
      guard let close = commentEnd(at: first, session) else { continue }
      let isForeign = extent(first..<close, session, isAtEnd: true) != .blank
      if isForeign || extent(first..<end, session, isAtEnd: true) == .blank,
        extent(start..<lineFeed + 1, session) != .incomplete
      {
        return lineFeed + 1
      }
    }
    return end
  }

  // Bytes.

  private func parser(_ family: Int) throws(EngineError) -> any Session {
    try workbench.hostedSession(family: family, session: Workbench.mainSession).session
  }

  private func extent(_ range: Range<Int>, _ session: any Session, isAtEnd: Bool = false)
    -> StatementExtent
  {
    let bytes = bytes
    return session.extent(of: bytes.span.extracting(range), isAtEnd: isAtEnd)
  }

  private func has(_ mark: String, at offset: Int) -> Bool {
    bytes[offset...].starts(with: mark.utf8)
  }

  private func firstNonBlank(in range: Range<Int>) -> Int? {
    bytes[range].firstIndex { !Whitespace.contains($0) }
  }

  private func lineEnd(_ offset: Int) -> Int {
    bytes[offset...].firstIndex(of: 0x0A).map { $0 + 1 } ?? bytes.count
  }

  private func text(_ range: Range<Int>) -> String {
    String(decoding: bytes[range], as: UTF8.self)
  }
}
