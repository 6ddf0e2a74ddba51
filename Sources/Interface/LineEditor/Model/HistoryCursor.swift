/// The current position while the user navigates the history with Up and Down.
///
///     entries[0] … entries[n-1] │ the new statement
///      oldest        newest     │   index == n
///
/// Edits to an entry are kept as drafts and restored on return, until a statement is run.
struct HistoryCursor {
  private let entries: [String]
  private var index: Int
  private var drafts: [Int: String] = [:]
  /// The prefix that entries must have during a prefix search.
  private var prefix: String?

  init(entries: [String]) {
    self.entries = entries
    index = entries.count
  }

  /// Moves to the previous or next entry.
  /// - Parameters:
  ///   - step: -1 for an older entry, +1 for a newer one.
  ///   - text: the editor's current text.
  /// - Returns: the text to show; nil at either end of the history.
  mutating func move(by step: Int, from text: String) -> String? {
    prefix = nil
    let target = index + step
    guard (0...entries.count).contains(target) else { return nil }
    return show(target, leaving: text)
  }

  /// Moves to the next entry that has the prefix with which the search began.
  /// - Parameters:
  ///   - typed: the text before the cursor.
  ///   - continues: whether the last command was also a prefix search, so that its prefix still
  ///     applies.
  mutating func moveByPrefix(step: Int, from text: String, typed: String, continues: Bool)
    -> String?
  {
    let wanted = continues ? prefix ?? typed : typed
    prefix = wanted
    var target = index + step
    while (0..<entries.count).contains(target) {
      if entries[target].utf8.starts(with: wanted.utf8), entries[target] != text {
        return show(target, leaving: text)
      }
      target += step
    }
    guard target == entries.count, index != entries.count else { return nil }
    return show(target, leaving: text)
  }

  private mutating func show(_ target: Int, leaving text: String) -> String {
    if index == entries.count || text != entries[index] { drafts[index] = text }
    index = target
    return drafts[target] ?? (target < entries.count ? entries[target] : "")
  }
}
