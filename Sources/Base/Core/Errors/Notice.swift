/// A parsed engine notice. Notices are passed as strings. Any severity other than NOTICE appears as
/// a prefix, and the detail and hint have their own lines:
///
///     WARNING:  there is no transaction in progress
///     HINT:  BEGIN starts one.
public struct Notice: Equatable, Sendable {
  private static let levels = ["DEBUG", "LOG", "INFO", "NOTICE", "WARNING"]
  private static let (detailPrefix, hintPrefix) = ("DETAIL:  ", "HINT:  ")

  /// The severity level, such as `NOTICE` or `WARNING`.
  public var severity = "NOTICE"
  /// The text after the severity prefix.
  public var text: String

  public init(_ text: String) {
    self.text = text
    for level in Self.levels where text.hasPrefix(level + ":  ") {
      severity = level
      self.text = String(text.dropFirst(level.utf8.count + 3))
    }
  }

  /// The text without its detail and its hint.
  public var message: String { section(after: "") ?? "" }
  public var detail: String? { section(after: Self.detailPrefix) }
  public var hint: String? { section(after: Self.hintPrefix) }

  /// Extracts the section that starts with the prefix `wanted` and ends at the next prefix.
  private func section(after wanted: String) -> String? {
    var current = ""
    var found: [Substring] = []
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      let mark = [Self.detailPrefix, Self.hintPrefix].first { line.hasPrefix($0) }
      if let mark { current = mark }
      if current == wanted { found.append(line.dropFirst(mark?.count ?? 0)) }
    }
    return found.isEmpty ? nil : found.joined(separator: "\n")
  }
}
