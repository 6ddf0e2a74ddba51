import EngineAPI

/// `\view kv.keyspace [DB]`: the hash table of a database.
struct KeyspaceViewModel: ViewModel {
  /// The table is drawn as this many segments of adjacent slots.
  static let segmentCount = 32
  static let keysShownMax = 6
  /// The maximum number of slots sampled per segment.
  static let slotsSampledMax = 256
  /// The search for keys to list gives up after this many slots.
  static let slotsSearchedMax = 1 << 16

  struct Table: Equatable, Sendable {
    var slotCount: Int
    var fullCount: Int
    /// The load of each segment, `0 ... 1`, in hash order.
    var stretches: [Double]
    /// The longest run of full slots, which bounds the length of a probe sequence.
    var longestRun: Int
    /// Whether `segmentLoads` and `longestRun` come from a sample of the slots.
    var isSampled: Bool
  }

  struct Key: Equatable, Sendable {
    var key: String
    var type: String
    var encoding: String
    var sizeBytes: Int
    var homeSlot: Int
    var ttlMilliseconds: Int64?
    /// Whether a session's last command named this key.
    var isRecent: Bool
  }

  var databaseIndex: Int
  var keyCount: Int
  var expiringCount: Int
  var main: Table
  var old: Table?
  var movedSlotCount: Int
  var sampleKeys: [Key]
  var bound: MemoryLimit

  func figure() -> Figure {
    var parts: [Figure] = [bars(main, label: old == nil ? "table" : "new", role: .good)]
    if let old { parts.append(bars(old, label: "old", role: .warning)) }
    parts.append(
      keyCount == 0 ? .text("There are no keys yet. Try SET greeting hello.") : .table(keyTable))
    return .panel(panel(body: .stack(parts)))
  }

  /// The panel above a list of all keys. Its body has two lines.
  var listPanel: Figure.Panel {
    guard let old else { return panel(body: bars(main, label: "table", role: .good)) }
    return panel(
      body: .bars([bar(main, label: "new", role: .good), bar(old, label: "old", role: .warning)]))
  }

  private func panel(body: Figure) -> Figure.Panel {
    let database = databaseIndex == 0 ? "" : " \(databaseIndex)"
    return Figure.Panel(
      title: "keyspace", subject: "kv:db\(databaseIndex)",
      facts: [counted(keyCount, "key"), "load \(percent(main.fullCount, main.slotCount))"],
      body: body, claim: claim,
      keys: [
        .init("s", "set", "SET ", isDraft: true), .init("d", "delete", "DEL {}", isDraft: true),
        .init("t", "TTL", "EXPIRE {} ", isDraft: true),
        .init("e", "encoding", "\\view kv.encoding {}" + database),
      ])
  }

  private func bars(_ table: Table, label: String, role: Figure.Role) -> Figure {
    var density = FigureText(table.stretches.map(Self.block).joined(), role)
    if table.isSampled { density.append(" (sampled)", .dim) }
    return .stack([
      .bars([bar(table, label: label, role: role)]), .notes([FigureNote("slots", density)]),
    ])
  }

  private func bar(_ table: Table, label: String, role: Figure.Role) -> Bar {
    let run = (table.isSampled ? "at least " : "") + "\(table.longestRun)"
    return Bar(
      label, fraction: Double(table.fullCount) / Double(table.slotCount),
      text: "\(table.fullCount) of \(table.slotCount) slots, longest run \(run)", role: role)
  }

  private var keyTable: FigureTable {
    let rows = sampleKeys.map { key in
      FigureTable.Row(
        styled: [
          FigureText(Self.label(key.key), key.isRecent ? .accent : .plain), FigureText(key.type),
          FigureText(key.encoding, .dim), "\(key.sizeBytes)", "\(key.homeSlot)",
          FigureText(key.ttlMilliseconds.map { "\($0) ms" } ?? "", .warning),
        ], item: key.key)
    }
    return FigureTable(
      [
        .init("key"), .init("type"), .encoding, .bytes,
        .init("home", alignsRight: true, meaning: KeyRows.homeMeaning), .ttl,
      ], rows: rows, omittedCount: keyCount - sampleKeys.count, omittedWhat: "keys")
  }

  /// A key for display. Only very long keys are truncated.
  static func label(_ key: String) -> String {
    let shown = key.prefix(200)
    return shown.endIndex < key.endIndex ? shown + "…" : key
  }

  var claim: Claim? {
    if let claim = bound.claim { return claim }
    let arguments = databaseIndex == 0 ? [] : ["\(databaseIndex)"]
    let look = { (value: String, due: String) in
      Experiment.Step.inspect(value, of: "kv.keyspace", arguments, due: due)
    }
    let start = bound.stepsRemovingLimit + Experiment.Step.selecting(databaseIndex)
    if let old {
      return Claim(
        "until the rehash ends, a lookup searches both tables: \(movedSlotCount) of "
          + "\(old.slotCount) slots \(agreeing(movedSlotCount, "has", "have")) been moved, "
          + "and each new key moves \(EntryTable.movedSlotsPerOperation) more",
        shownBy: start + [
          .run("EXISTS proof"),
          Experiment.Step(.why(session: "proof", value: "searchesBothTables"), due: "true"),
        ])
    }
    let next = "to \(main.slotCount * 2) slots"
    let doubling = [
      Experiment.Step.run("SET proof 1"), look("main.slotCount", "\(main.slotCount * 2)"),
    ]
    let room = main.slotCount * 3 / 4 - main.fullCount
    guard room > 0 else {
      return Claim(
        "adding one more key will double the hash table \(next)", shownBy: start + doubling)
    }
    return Claim(
      "the hash table has room for \(counted(room, "more key")) before it doubles \(next)",
      shownBy: start + [
        .run("DEBUG POPULATE \(room) proof"), look("main.slotCount", "\(main.slotCount)"),
      ] + doubling)
  }

  private func percent(_ part: Int, _ whole: Int) -> String { "\(part * 100 / max(whole, 1)) %" }

  /// The bar character for a segment's load, in eight heights.
  private static func block(_ fraction: Double) -> String {
    let blocks = ["·", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"]
    return blocks[min(8, Int((fraction * 8).rounded(.up)))]
  }
}

extension KeyspaceViewModel {
  init(_ keyspace: Keyspace, databaseIndex: Int, recentKeys: [[UInt8]], now: Int64) {
    let database = keyspace.databases[databaseIndex].pointee
    self.databaseIndex = databaseIndex
    keyCount = database.table.count
    expiringCount = database.expiries.count
    main = Table(database.table.main, fullCount: database.table.mainCount)
    old = database.table.old.map {
      Table($0, fullCount: database.table.count - database.table.mainCount)
    }
    movedSlotCount = database.table.movedCount
    bound = MemoryLimit(keyspace)
    let recent = recentKeys.compactMap { key in withWord(key) { database.table.find($0) } }
    var entries: [Entry] = []
    for entry in recent + Self.firstEntries(of: database.table, count: Self.keysShownMax)
    where entries.count < Self.keysShownMax && !entries.contains(where: { $0.base == entry.base }) {
      entries.append(entry)
    }
    // In hash order, so that a key keeps its row when it is used.
    entries.sort { database.table.hash($0.key) < database.table.hash($1.key) }
    sampleKeys = entries.map { entry in
      Key(
        key: QuotedBytes.plain(entry.key.copied), type: entry.typeName,
        encoding: entry.encodingName, sizeBytes: entry.usageBytes,
        homeSlot: database.table.homeSlot(of: entry),
        ttlMilliseconds: entry.expiry.map { $0 - now },
        isRecent: recent.contains { $0.base == entry.base })
    }
  }

  private static func firstEntries(of table: EntryTable, count: Int) -> [Entry] {
    var entries: [Entry] = []
    for (slots, start) in [(table.main, 0), (table.old, table.movedCount)] {
      guard let slots else { continue }
      var index = start
      while index < min(slots.slotCount, start + slotsSearchedMax), entries.count < count {
        let slot = slots.memory[index]
        if EntryTable.isFull(slot) { entries.append(EntryTable.entry(slot)) }
        index += 1
      }
    }
    return entries
  }
}

extension KeyspaceViewModel.Table {
  init(_ slots: EntryTable.Slots, fullCount: Int) {
    slotCount = slots.slotCount
    self.fullCount = fullCount
    let stretchSize = max(1, slots.slotCount / KeyspaceViewModel.segmentCount)
    let sampleSize = min(stretchSize, KeyspaceViewModel.slotsSampledMax)
    isSampled = sampleSize < stretchSize
    stretches = []
    longestRun = 0
    var run = 0
    for start in stride(from: 0, to: slots.slotCount, by: stretchSize) {
      if isSampled { run = 0 }
      var fullInSample = 0
      for index in start..<start + sampleSize {
        let isFull = EntryTable.isFull(slots.memory[index])
        fullInSample += isFull ? 1 : 0
        run = isFull ? run + 1 : 0
        longestRun = max(longestRun, run)
      }
      stretches.append(Double(fullInSample) / Double(sampleSize))
    }
  }
}

extension EntryTable {
  /// The slot of the main table at which probing for an entry starts.
  func homeSlot(of entry: Entry) -> Int { Int(truncatingIfNeeded: hash(entry.key) >> main.shift) }
}
