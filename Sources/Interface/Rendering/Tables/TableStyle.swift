/// The characters of a table's frame.
///
///     aligned             box                 box, ASCII
///
///      id | name          ┌────┬──────┐       +----+------+
///     ----+------         │ id │ name │       | id | name |
///       1 | ann           ├────┼──────┤       +----+------+
///                         │  1 │ ann  │       |  1 | ann  |
///                         └────┴──────┘       +----+------+
struct TableStyle: Equatable {
  enum Rule {
    case top, middle, bottom
  }

  /// The outer border character of a row; `separator` goes between its cells.
  let edge: String
  let separator: String
  private let dash: String
  /// The left, crossing and right characters of each horizontal rule that this style draws.
  private let corners: [Rule: [String]]
  /// True for psql's aligned style: headings are centered, and line breaks are marked in the gap
  /// after the cell.
  let isAligned: Bool

  static let aligned = TableStyle(
    edge: "", separator: "|", dash: "-", corners: [.middle: ["", "+", ""]], isAligned: true)
  static let box = TableStyle(
    edge: "│", separator: "│", dash: "─",
    corners: [.top: ["┌", "┬", "┐"], .middle: ["├", "┼", "┤"], .bottom: ["└", "┴", "┘"]],
    isAligned: false)
  static let asciiBox = TableStyle(
    edge: "|", separator: "|", dash: "-",
    corners: [.top: ["+", "+", "+"], .middle: ["+", "+", "+"], .bottom: ["+", "+", "+"]],
    isAligned: false)

  /// The combined width of both outer borders, including one space of padding on each side.
  var edgeColumns: Int { isAligned ? 2 : 4 }

  /// The width between adjacent cells: a space, the separator and a space.
  static let separatorColumns = 3

  /// The number of lines used by the heading and the rules.
  var frameLineCount: Int { corners.count + 1 }

  /// Draws a horizontal rule, or returns nil if this style omits it.
  func rule(_ rule: Rule, widths: [Int]) -> String? {
    guard let corners = corners[rule] else { return nil }
    let dashes = widths.map { String(repeating: dash, count: $0 + 2) }
    return corners[0] + dashes.joined(separator: corners[1]) + corners[2]
  }
}

extension TableStyle {
  /// Selects the style for a presentation's format and character set.
  init(_ presentation: Presentation) {
    self = presentation.format == .aligned ? .aligned : presentation.usesASCII ? .asciiBox : .box
  }
}
