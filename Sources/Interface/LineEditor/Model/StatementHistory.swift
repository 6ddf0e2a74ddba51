import Core

/// The statements of this and earlier sessions, oldest first and without duplicates.
///
/// It is stored in an append-only JSON Lines file, so that sessions can share it:
///
///     {"statement":"SELECT 1"}
///     {"statement":"SELECT name\nFROM t"}
///
/// Invariants:
/// 1. No statement occurs twice in ``entries``; entering one again moves it to the end.
/// 2. A sensitive statement is in ``entries`` of this session and never in the file.
/// 3. Each entry is one `write(2)` under a lock, and a damaged line loses only that entry.
/// 4. Only the file's owner can read it.
public final class StatementHistory {
  /// The default maximum number of statements.
  public static let defaultLimit = 10_000
  /// The size above which a statement is kept only for this session.
  public static let statementSizeBytesMax = 64 << 10

  /// The statements, oldest first.
  public private(set) var entries: [String] = []
  /// The last error in accessing the history file; nil if there was none.
  public private(set) var problem: String?

  private let limit: Int
  private let file: HistoryFile?

  /// - Parameters:
  ///   - path: the history file; nil to keep the history only in memory.
  ///   - limit: the maximum number of statements, `>= 1`.
  public init(path: String? = nil, limit: Int = StatementHistory.defaultLimit) {
    precondition(limit >= 1, "a history holds a statement")
    self.limit = limit
    file = path.map(HistoryFile.init(path:))
    load()
  }

  /// Adds a statement, unless it is blank.
  /// - Parameter isSensitive: whether it contains a secret and must not be written to disk.
  /// - Complexity: O(n) in the entries.
  public func add(_ statement: String, isSensitive: Bool = false) {
    let text = Self.trimmed(statement)
    guard !text.isEmpty else { return }
    guard entries.last != text else { return }
    if let index = entries.firstIndex(of: text) { entries.remove(at: index) }
    entries.append(text)
    if entries.count > limit { entries.removeFirst(entries.count - limit) }
    guard !isSensitive, text.utf8.count <= Self.statementSizeBytesMax, let file else { return }
    if let reason = file.append(text) { problem = reason }
  }

  private func load() {
    guard let file else { return }
    switch file.load() {
    case .failure(let failure): problem = failure.reason
    case .success(let lines):
      entries = Self.deduplicated(lines.statements, limit: limit)
      if lines.lineCount > limit, lines.lineCount > entries.count + limit / 10 {
        problem = file.compact { Self.deduplicated($0, limit: self.limit) }
      }
    }
  }

  /// Removes duplicates, keeping the last occurrence of each, and returns the newest `limit`
  /// statements.
  static func deduplicated(_ statements: [String], limit: Int) -> [String] {
    var seen: Set<[UInt8]> = []
    var newestFirst: [String] = []
    for statement in statements.reversed() where newestFirst.count < limit {
      if seen.insert(Array(statement.utf8)).inserted { newestFirst.append(statement) }
    }
    return newestFirst.reversed()
  }

  /// The statement without leading and trailing whitespace.
  static func trimmed(_ statement: String) -> String {
    String(decoding: Array(statement.utf8).trimming { $0 <= 0x20 }, as: UTF8.self)
  }
}
