import EngineAPI
import EngineHost
import Testing

/// Checks of a ``BrowsableEngine``.
extension FamilyHarness {
  /// Returns a view's items, after opening each key of `path` in turn.
  public func itemList(_ topic: String, _ arguments: [String] = [], path: [String] = [])
    throws(EngineError) -> ItemList?
  {
    var list = try (host.engine as? any BrowsableEngine)?.itemList(of: topic, arguments: arguments)
    for key in path { list = try list?.open(key) }
    return list
  }

  /// Reads a whole list, and checks that its count and all kinds of scan agree.
  @discardableResult
  public static func checkedRows(
    of list: ItemList, sourceLocation: SourceLocation = #_sourceLocation
  ) throws(EngineError) -> [ItemList.Row] {
    let rows = try list.rows()
    let name = Comment(rawValue: list.collection)
    func check(_ holds: Bool) { #expect(holds, name, sourceLocation: sourceLocation) }
    check(Set(rows.map(\.key)).count == rows.count)
    check(list.count ?? rows.count == rows.count)
    check(try list.rows(isBackward: true) == rows.reversed())
    for index in stride(from: 0, to: rows.count, by: rows.count / 4 + 1) {
      check(try list.rows(from: rows[index].key) == Array(rows[index...]))
      check(try list.rows(from: rows[index].key, isBackward: true) == rows[...index].reversed())
      _ = try list.open(rows[index].key)?.rows()
    }
    for key in ["", "-1", "no such key", "\(Int.max)", "\(UInt64.max)"] {
      _ = try list.rows(from: key) + list.rows(from: key, isBackward: true)
      _ = try list.open(key)
    }
    return rows
  }

  /// Checks that after each random statement, the marked items are exactly those that differ
  /// between the states before and after it, and that recording changes no result.
  /// - Parameter state: the content of every item.
  public static func checkMarks(
    _ family: Family, setup: [String], seeds: Int = 3, statementCount: Int = 60,
    sourceLocation: SourceLocation = #_sourceLocation, statement: (inout SeededRandom) -> String,
    state: (FamilyHarness) throws -> [ItemID: String]
  ) throws {
    var seen: Set<ItemMark> = []
    for seed in Effort.seeds(seeds, from: 1) {
      let (harness, unwatched) = (try FamilyHarness(family), try FamilyHarness(family))
      var random = SeededRandom(seed: seed)
      for line in setup { _ = (harness.run(line), unwatched.run(line)) }
      var before = try state(harness)
      for step in 0..<statementCount {
        let (line, recorder) = (statement(&random), ItemRecorder())
        let engine = harness.host.engine as? any BrowsableEngine
        engine?.itemRecorder = recorder
        let (output, expectedOutput) = (harness.run(line), unwatched.run(line))
        engine?.itemRecorder = nil
        let after = try state(harness)
        let (marks, expected) = (recorder.writeMarks, difference(from: before, to: after))
        let context = Comment(rawValue: "seed \(seed), statement \(step): \(line)")
        try #require(output == expectedOutput, context, sourceLocation: sourceLocation)
        try #require(marks == expected, context, sourceLocation: sourceLocation)
        seen.formUnion(marks.values)
        before = after
      }
    }
    #expect(seen.isSuperset(of: [.added, .removed]), sourceLocation: sourceLocation)
  }

  private static func difference(from old: [ItemID: String], to new: [ItemID: String])
    -> [ItemID: ItemMark]
  {
    var marks = old.mapValues { _ in ItemMark.removed }
    for (id, content) in new {
      marks[id] = old[id] == content ? nil : old[id] == nil ? .added : .changed
    }
    return marks
  }

  /// Draws the start of a list for `\items TOPIC [ARGUMENT …] [/ KEY …]`, with each row's mark
  /// and key. The first use starts recording, and each use clears the marks.
  func itemsFigure(_ words: [String]) throws(EngineError) -> Figure {
    let engine = host.engine as? any BrowsableEngine
    let recorder = engine?.itemRecorder ?? ItemRecorder()
    engine?.itemRecorder = recorder
    defer { recorder.removeAll() }
    let arguments = words.dropFirst().prefix { $0 != "/" }
    let path = words.dropFirst(arguments.count + 2)
    guard let list = try itemList(words.first ?? "", Array(arguments), path: Array(path)) else {
      return .text("no items")
    }
    let removed = recorder.keys(in: list.collection, marked: [.removed]).map {
      ItemList.Row($0, .init(recorder.removedCells(of: ItemID(list.collection, $0))))
    }
    let rows = (removed + (try list.rows()).prefix(30)).map { row in
      let mark = recorder.mark(of: ItemID(list.collection, row.key)).map { String($0.rawValue) }
      return FigureTable.Row([mark ?? "", "[\(row.key)]"] + row.content.cells)
    }
    var panel = list.panel
    let table = FigureTable([.init(""), .init("")] + list.headings, rows: rows)
    if !list.headings.isEmpty { panel.body = .stack([panel.body, .table(table)]) }
    return .panel(panel)
  }
}

extension ItemList {
  /// All rows from a key to the end, or to the start.
  public func rows(from key: String? = nil, isBackward: Bool = false) throws(EngineError) -> [Row] {
    var rows: [Row] = []
    try scan(key, isBackward) {
      rows.append($0)
      return true
    }
    return rows
  }
}
