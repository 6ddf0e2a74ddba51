import EngineAPI
import Rendering
import Workbench

/// A page of a view's items, as `\view NAME rows=20` prints it.
struct ItemPage: ViewModel, CustomReflectable {
  /// The options of `\view` that select a page.
  struct Options {
    static let names = ["rows", "filter", "from", "open"]
    private static let rowCountMax = 100_000

    var rowCount = 20
    var filter = ""
    var start: String?
    var path: [String] = []

    /// Removes the options from a command's words.
    /// - Returns: nil if there are none.
    init?(takingFrom words: inout [String], argumentCount: Int) throws(EngineError) {
      let indices = words.indices.filter {
        let typed = NamedValue(words[$0])
        return $0 > argumentCount && typed.hasValue && Self.names.contains(typed.name)
      }
      guard !indices.isEmpty else { return nil }
      for option in indices.map({ NamedValue(words[$0]) }) {
        switch option.name {
        case "filter": filter = option.value
        case "from": start = option.value
        case "open": path.append(option.value)
        default:
          guard let count = Int(option.value), (1...Self.rowCountMax).contains(count) else {
            throw .usage("rows= needs a number from 1 to \(Self.rowCountMax)")
          }
          rowCount = count
        }
      }
      for index in indices.reversed() { words.remove(at: index) }
    }
  }

  private struct Row: Equatable {
    var key: String
    var cells: [String]
    /// The cells, led by the matching text if they do not contain it.
    var shown: FigureTable.Row
  }

  private var panel: Figure.Panel
  private var headings: [FigureTable.Heading]
  private var rows: [Row] = []
  /// The ID of the row after these.
  private var next: String?

  init(_ view: Watch.View, _ options: Options, in workbench: Workbench) throws(EngineError) {
    guard var list = try ItemSource(view, in: workbench, recorders: nil)?.list else {
      throw .usage("\(view.topic) has no items to list", hint: "\\view \(view.name) draws it.")
    }
    for key in options.path {
      guard let opened = try list.open(key) else {
        throw EngineError("reference", .reference, "there is no item '\(key)' to open")
      }
      list = opened
    }
    (panel, headings) = (list.panel, list.headings)
    var (rows, next, first) = ([Row](), String?.none, String?.none)
    try list.scan(options.start, false) { row in
      first = first ?? row.key
      var row: ItemList.Row = row
      row.summary = nil
      if !row.content.matches(options.filter) {
        guard let excerpt = TextFilter(options.filter).excerpt(ofWhole: row) else {
          return !workbench.interrupt.isSet
        }
        row.lead(with: excerpt)
      }
      if rows.count < options.rowCount {
        rows.append(Row(key: row.key, cells: row.content.cells, shown: row.summarized))
      } else {
        next = row.key
      }
      return next == nil
    }
    if workbench.interrupt.isSet { throw .interrupted() }
    // A list may accept other spellings of an ID, such as a log position in hexadecimal.
    if let start = options.start, first != start, try list.open(start) == nil {
      throw EngineError("reference", .reference, "there is no item '\(start)' to start from")
    }
    (self.rows, self.next) = (rows, next)
  }

  func figure() -> Figure {
    guard !headings.isEmpty else { return .panel(panel) }
    var table = FigureTable(headings, rows: rows.map(\.shown))
    if rows.contains(where: { $0.key != $0.cells.first }) {
      table.headings.insert(.init("ID"), at: 0)
      for index in rows.indices {
        table.rows[index].texts.insert(FigureText(rows[index].key, .dim), at: 0)
      }
    }
    if rows.isEmpty { table.rows = [.divider("no items")] }
    var panel = panel
    panel.body = .stack(
      [panel.body, .table(table)] + (next.map { [.text("next: from=\($0)")] } ?? []))
    return .panel(panel)
  }

  var customMirror: Mirror {
    let members: KeyValuePairs<String, Any> = [
      "title": panel.title, "subject": panel.subject, "facts": panel.facts, "body": panel.body,
      "headings": headings.map(\.title),
      "rows": rows.map { (id: $0.key, cells: $0.cells) }, "next": next as Any,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }
}
