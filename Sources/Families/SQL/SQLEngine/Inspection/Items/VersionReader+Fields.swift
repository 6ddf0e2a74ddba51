import EngineAPI

extension VersionReader {
  private static let cellLengthMax = 200
  /// The number of bytes in a line of a long value.
  private static let lineSizeBytes = 48

  private static func bounded(_ text: String) -> String {
    text.dropFirst(cellLengthMax).isEmpty ? text : text.prefix(cellLengthMax - 1) + "…"
  }

  /// Describes a version for a row of a list.
  func listed(_ index: Int) -> VersionsViewModel.Version {
    var version = describe(index, number: index + 1)
    version.text = Self.bounded(version.text)
    return version
  }

  func wholeValue(_ index: Int, column: Int) -> WholeValue {
    var whole = WholeValue(column: column) { values(index) }
    whole.searchesNames = false
    whole.otherVersion = { otherVersion(index).map(values) }
    return whole
  }

  private func values(_ index: Int) -> [ItemField] {
    relation.liveColumns.map { attribute, column in
      ItemField(column.name, text.fullText(heap.value(index, attribute), attribute: attribute))
    }
  }

  /// The version that replaced this one, or else the one that it replaced.
  private func otherVersion(_ index: Int) -> Int? {
    let next: Int = heap.version(index).next
    if next != index, exists(next) { return next }
    let changed: [Int] =
      engine.itemRecorder?.keys(in: heap.collection, marked: [.added, .changed], countMax: 128)
      .compactMap(heap.index(ofKey:)) ?? []
    return (changed + chain(of: index, among: [])).first {
      $0 != index && exists($0) && heap.version($0).next == index
    }
  }

  /// A version's header and columns; nil if it has been removed. A long value can be opened.
  func fields(_ index: Int) -> ItemList? {
    guard exists(index) else { return nil }
    let header = headerFields(index).map { ItemList.Row($0, .init([$0, $1], role: .dim)) }
    let columns = relation.liveColumns.map { attribute, column in
      let value = text.fullText(heap.value(index, attribute), attribute: attribute)
      return (key: "\(attribute + 1)", name: column.name, value: value)
    }
    let subject = "sql:\(relation.name) \(Heap.key(ofVersion: index))"
    let sessions = engine.sessions.filter { sees($0, heap.version(index)) }.map(\.name)
    let words =
      !sessions.isEmpty
      ? "this version is visible to " + Self.bounded(sessions.joined(separator: ", "))
      : isRemovable(index)
        ? "no snapshot can see this version, so VACUUM may remove it"
        : "no open session's next statement sees this version"
    return ItemList(
      Figure.Panel(
        title: "mvcc", subject: subject, body: .stack([]), claim: Claim(words, .observation),
        participants: sessions), headings: [.init("field"), .init("value")],
      rows: header
        + columns.map { key, name, value in
          let whole = WholeValue(column: 1) { [ItemField("", value)] }
          return ItemList.Row(key, .init([name, Self.bounded(value)]), whole: whole)
        }
    ) { key in
      guard let column = columns.first(where: { $0.key == key }),
        Self.bounded(column.value) != column.value
      else { return nil }
      return Self.lines(of: column.value, subject: "\(subject) \(column.name)")
    }
  }

  private func headerFields(_ index: Int) -> [(String, String)] {
    let (version, manager) = (heap.version(index), engine.database.transactions)
    func writer(_ id: TransactionID, _ command: UInt32) -> String {
      let status =
        switch manager.status(of: id) {
        case .committed: "committed"
        case .running: "running"
        case .aborted: "rolled back"
        }
      return "\(manager.topLevelID(of: id)) (\(status), command \(command))"
    }
    var location = ctid(index)
    if version.next == RowVersion.movedPartitions {
      location += " → another partition"
    } else if version.next != index {
      location += " → \(ctid(version.next)), \(Heap.key(ofVersion: version.next))"
    }
    return [
      ("xmin", writer(version.xmin, version.cmin)),
      ("xmax", version.xmax == 0 ? "-" : writer(version.xmax, version.cmax)), ("ctid", location),
    ]
  }

  private static func lines(of value: String, subject: String) -> ItemList {
    let bytes = Array(value.utf8)
    let count = (bytes.count + lineSizeBytes - 1) / lineSizeBytes
    func start(ofLine line: Int) -> Int {
      var offset = min(line * lineSizeBytes, bytes.count)
      // A line must not begin with a UTF-8 continuation byte.
      while offset < bytes.count, bytes[offset] & 0xC0 == 0x80 { offset += 1 }
      return offset
    }
    return ItemList(
      Figure.Panel(
        title: "mvcc", subject: subject, facts: [counted(bytes.count, "byte")], body: .stack([]),
        claim: nil), collection: "", headings: [.init("value")], count: count,
      scan: ItemList.scan(numbers: 0..<count) { line in
        let part = bytes[start(ofLine: line)..<start(ofLine: line + 1)]
        return FigureTable.Row([String(decoding: part, as: UTF8.self)])
      })
  }

  /// Reports a version that VACUUM is about to remove.
  @inline(never)
  func noteRemoval(_ index: Int) {
    guard let recorder = heap.recorder else { return }
    guard recorder.acceptsWrites else { return recorder.noteUnrecordedWrites() }
    let sessionCount = min(engine.sessions.count, VersionsViewModel.viewersShownMax)
    let cells = VersionsViewModel.row(listed(index), [], hasRemovable: false).cells
    recorder.noteWrite(
      heap.itemID(index), before: UInt64(heap.version(index).xmax), after: nil,
      removedCells: cells + Array(repeating: "·", count: sessionCount) + ["✝"])
  }
}
