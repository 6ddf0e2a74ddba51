import EngineAPI
import SQLSyntax

/// Statistics on slow or expensive statements, keyed by normalized statement text.
///
/// The environment's clock may be frozen, so work is recorded alongside time, in
/// machine-independent units. When the table is full, the least recently slow statement is evicted.
final class SlowStatements {
  static let countMax = 64
  static let textLengthMax = 2000

  /// The combined statistics of one statement's slow executions.
  struct Entry: Equatable, Sendable {
    /// The statement text, with literals replaced by `$1`, `$2`, and so on.
    var text: String
    var callCount = 0
    var rowCount = 0
    var totalNanoseconds: Int64 = 0
    var maxNanoseconds: Int64 = 0
    var totalWork = 0
    var maxWork = 0
    /// The plan of the slowest execution.
    var plan: PlanTree?
    /// That execution's work outside the plan.
    var parts: [IndirectWork.Part] = []
    var passes: [TablePass] = []
    /// The sequence number of the most recent slow execution, used for eviction.
    var lastNumber = 0
  }

  private(set) var entries: [String: Entry] = [:]
  private var number = 0

  /// - Parameter run: nil for a statement without a plan.
  func record(_ text: String, _ run: LastPlan?, units: Int, _ session: SQLSession) {
    number += 1
    var entry = entries[text] ?? Entry(text: text)
    let isNeeded = entry.callCount == 0 || units > entry.maxWork || run?.meter != nil
    let tree = isNeeded ? run.map { session.engine.inspector.tree(of: $0, session) } : nil
    // A temporary page is written and then read.
    let units = units + 2 * (tree?.totalTemporaryPageCount ?? 0)
    if entry.callCount == 0 || units > entry.maxWork {
      entry.plan = tree
      entry.parts = session.recorder.indirectWork.parts.filter { $0.pageCount > 0 }
      entry.passes = session.recorder.tableEffects?.passes.map(\.report) ?? []
    }
    entry.callCount += 1
    entry.rowCount += run?.rowCount ?? 0
    entry.totalNanoseconds += run?.nanoseconds ?? 0
    entry.totalWork += units
    entry.maxNanoseconds = max(entry.maxNanoseconds, run?.nanoseconds ?? 0)
    entry.maxWork = max(entry.maxWork, units)
    entry.lastNumber = number
    entries[text] = entry
    if entries.count > Self.countMax,
      let oldest = entries.values.min(by: { $0.lastNumber < $1.lastNumber })
    {
      entries[oldest.text] = nil
    }
  }

  /// Normalizes a statement: replaces literals with parameters, collapses whitespace, and removes
  /// comments.
  static func normalized(_ text: String) -> String {
    let bytes = Array(text.utf8.prefix(textLengthMax))
    let shortened = String(decoding: bytes, as: UTF8.self)
    var result: [UInt8] = []
    var count = 0
    var end = 0
    let (utf8, space) = (Array(shortened.utf8), UInt8(ascii: " "))
    func append(_ part: ArraySlice<UInt8>) {
      for byte in part {
        let isSpace = byte == space || (9...13).contains(byte)
        if !isSpace || result.last ?? space != space { result.append(isSpace ? space : byte) }
      }
    }
    for token in SQLHighlighter.tokens(in: shortened) {
      append(utf8[min(end, token.range.lowerBound)..<token.range.lowerBound])
      end = token.range.upperBound
      switch token.kind {
      case .string, .number:
        count += 1
        result += "$\(count)".utf8
      case .comment: break
      default: append(utf8[token.range])
      }
    }
    append(utf8[end...])
    while result.last == space || result.last == UInt8(ascii: ";") { result.removeLast() }
    return String(decoding: result, as: UTF8.self)
  }
}
