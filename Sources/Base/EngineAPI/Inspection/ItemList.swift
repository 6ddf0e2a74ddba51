/// An engine whose views can be scrolled, filtered and opened, and whose statements report the
/// items that they touch.
public protocol BrowsableEngine: Engine {
  /// Set only while a view is open. Without it, statements do no work for views.
  var itemRecorder: ItemRecorder? { get set }
  /// Returns all items of a view; nil if the view is only a drawing.
  ///
  /// Without arguments, the list is about the collection that a statement touched last
  /// (``ItemRecorder/lastCollection(withPrefix:)``).
  func itemList(of topic: String, arguments: [String]) throws(EngineError) -> ItemList?
}

/// The identity of an item, such as a row version, document, key, record or message.
public struct ItemID: Hashable, Sendable {
  /// The ``ItemList/collection`` that holds the item.
  public var collection: String
  public var key: String

  public init(_ collection: String, _ key: String) {
    self.collection = collection
    self.key = key
  }
}

/// The items of a view, as a table that is read a window at a time.
///
/// A list reads its engine directly, so it is valid only until the engine's next operation.
///
/// Invariants:
/// 1. Reading a list changes nothing that a statement, a statistic or another view can observe.
/// 2. A scan costs the rows that it visits, plus at most a logarithm of the list's size.
/// 3. Keys are unique in a list, and an item keeps its key for as long as it exists.
/// 4. A backward scan visits the rows of a forward scan in reverse.
public struct ItemList {
  /// One item.
  public struct Row: Equatable {
    public var key: String
    public var content: FigureTable.Row
    /// Nil if the cells show everything.
    public var whole: WholeValue?
    public var summary: CellSummary?

    public init(_ key: String, _ content: FigureTable.Row, whole: WholeValue? = nil) {
      self.key = key
      self.content = content
      self.whole = whole
    }

    /// The cells, with the summary instead of its cell.
    public var summarized: FigureTable.Row {
      guard let summary, summary.column < content.texts.count else { return content }
      var row: FigureTable.Row = content
      row.texts[summary.column] = summary.text
      return row
    }

    public static func == (a: Row, b: Row) -> Bool {
      a.key == b.key && a.content == b.content && a.summary == b.summary
    }
  }

  /// Visits rows until `visit` returns false, beginning with the row whose key is `start`.
  ///
  /// If that row is gone, the scan begins where it was, or else as if `start` were nil: at the
  /// first row, or at the last one if it runs backward. `start` may be any text that a user typed.
  public typealias Scan = (_ start: String?, _ isBackward: Bool, _ visit: (Row) -> Bool)
    throws(EngineError) -> Void

  /// The title, facts, conclusion and keys. Its body is drawn above the rows, and should be short.
  public var panel: Figure.Panel
  /// The name under which an ``ItemRecorder`` knows these items. It is unique in the engine.
  public var collection: String
  public var headings: [FigureTable.Heading]
  /// The number of items; nil if counting them would need a scan.
  public var count: Int?
  /// Whether items are only appended, under ascending decimal keys. A view then follows the end,
  /// and marks new rows without a recorder.
  public var isLog: Bool
  public var scan: Scan
  /// Returns the contents of an item; nil if it is gone or has no more to show.
  public var open: (_ key: String) throws(EngineError) -> ItemList?

  public init(
    _ panel: Figure.Panel, collection: String, headings: [FigureTable.Heading], count: Int?,
    isLog: Bool = false, scan: @escaping Scan,
    open: @escaping (_ key: String) throws(EngineError) -> ItemList? = { _ in nil }
  ) {
    self.panel = panel
    self.collection = collection
    self.headings = headings
    self.count = count
    self.isLog = isLog
    self.scan = scan
    self.open = open
  }

  /// Creates a list of rows that are already in memory. With none, it shows only the panel.
  public init(
    _ panel: Figure.Panel, collection: String = "", headings: [FigureTable.Heading] = [],
    rows: [Row] = [],
    open: @escaping (_ key: String) throws(EngineError) -> ItemList? = { _ in nil }
  ) {
    let scan: Scan = { start, isBackward, visit in
      var index = rows.firstIndex { $0.key == start } ?? (isBackward ? rows.count - 1 : 0)
      while rows.indices.contains(index), visit(rows[index]) { index += isBackward ? -1 : 1 }
    }
    self.init(
      panel, collection: collection, headings: headings, count: rows.count, scan: scan, open: open)
  }
}
