/// What an engine remarks, in its parts. Remarks are texts. One that is more than a notice says so
/// in front, and what belongs to it stands on lines of its own:
///
///     WARNING:  there is no transaction in progress
///     HINT:  BEGIN starts one.
public struct Notice: Equatable, Sendable {
  private static let levels = ["DEBUG", "LOG", "INFO", "NOTICE", "WARNING"]
  private static let (detailMark, hintMark) = ("DETAIL:  ", "HINT:  ")

  /// `NOTICE` or `WARNING`, or how loud else it is.
  public var severity = "NOTICE"
  /// All that stands behind that.
  public var text: String

  public init(_ text: String) {
    self.text = text
    for level in Self.levels where text.hasPrefix(level + ":  ") {
      severity = level
      self.text = String(text.dropFirst(level.utf8.count + 3))
    }
  }

  /// The text without its detail and its hint.
  public var message: String { part(behind: "") ?? "" }
  public var detail: String? { part(behind: Self.detailMark) }
  public var hint: String? { part(behind: Self.hintMark) }

  /// The lines from a mark up to the next one.
  private func part(behind wanted: String) -> String? {
    var current = ""
    var found: [Substring] = []
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      let mark = [Self.detailMark, Self.hintMark].first { line.hasPrefix($0) }
      if let mark { current = mark }
      if current == wanted { found.append(line.dropFirst(mark?.count ?? 0)) }
    }
    return found.isEmpty ? nil : found.joined(separator: "\n")
  }
}
