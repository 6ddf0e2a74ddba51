import Containers
import EngineAPI

/// The views that list keys, and the names of their items for an `ItemRecorder`.
enum KeyList: String {
  case keyspace, expiry

  func collection(_ databaseIndex: Int) -> String { "\(rawValue):\(databaseIndex)" }

  static func contentsCollection(_ key: String, _ databaseIndex: Int) -> String {
    "value:\(databaseIndex):\(key)"
  }
}

/// The rows of `kv.keyspace` and `kv.expiry` for one database. Reading them expires no key and
/// updates no access clock.
struct KeyRows {
  let keyspace: Keyspace
  let databaseIndex: Int
  let now: Int64
  /// A heap cannot be read in order from the middle, so `kv.expiry` sorts its keys. With more keys
  /// than this, it sorts only the first ``soonestCount``.
  var sortedCountMax = 10_000
  var soonestCount = 200

  init(_ engine: KeyValueEngine, databaseIndex: Int) {
    keyspace = engine.keyspace
    self.databaseIndex = databaseIndex
    now = engine.environment.time.nowMilliseconds
  }

  private var database: Database { keyspace.databases[databaseIndex].pointee }

  private func entry(named key: String) -> Entry? {
    withWord(QuotedBytes.bytes(ofPlain: key)) { database.find($0) }
  }

  static func ttl(_ expiry: Int64?, now: Int64) -> FigureText {
    guard let expiry else { return "" }
    guard expiry > now else { return FigureText("expired", .bad) }
    return FigureText(ExpiryViewModel.duration(expiry - now), ExpiryViewModel.role(expiry - now))
  }

  // MARK: - kv.keyspace

  /// All keys in hash order, which a rehash does not change.
  func keyspaceList() -> ItemList? {
    let table = database.table
    guard table.count > 0 else { return nil }
    let view = KeyspaceViewModel(keyspace, databaseIndex: databaseIndex, recentKeys: [], now: now)
    return ItemList(
      view.listPanel, collection: KeyList.keyspace.collection(databaseIndex),
      headings: [
        .init("key"), .init("type"), .ttl, .init("value", meaning: "the start of the value"),
        .encoding, .init("home", alignsRight: true, isOptional: true, meaning: Self.homeMeaning),
        .bytes,
      ], count: table.count,
      scan: { start, isBackward, visit in
        table.scanByHash(from: start.map(QuotedBytes.bytes(ofPlain:)), isBackward: isBackward) {
          visit(keyspaceRow($0))
        }
      }, open: { contentsList(of: $0) })
  }

  static let homeMeaning = "the slot where a lookup of the key starts"

  func keyspaceRow(_ entry: Entry) -> ItemList.Row {
    let key = QuotedBytes.plain(entry.key.copied)
    let texts: [FigureText] = [
      FigureText(KeyspaceViewModel.label(key)), FigureText(entry.typeName),
      Self.ttl(entry.expiry, now: now), FigureText(contents(of: entry).preview),
      FigureText(entry.encodingName, .dim), "\(database.table.homeSlot(of: entry))",
      "\(entry.usageBytes)",
    ]
    let whole = WholeValue(column: 3) { contents(of: entry).fields }
    return ItemList.Row(key, .init(styled: texts, item: key), whole: whole)
  }

  // MARK: - kv.expiry

  /// The keys that have a TTL or a field with one, soonest to expire first.
  func expiryList() -> ItemList? {
    // Capturing the heaps' arrays would make the next write copy them.
    var keys: [Entry] { database.expiries.entries }
    var hashes: [Entry] { database.expiringHashes.elements }
    let count = keys.count + hashes.count { !$0.hasExpiry }
    guard count > 0 else { return nil }
    let isSorted = count <= sortedCountMax
    let time = { (entry: Entry) in entry.nextExpiry ?? .max }
    let firstKeys = isSorted ? keys : database.expiries.soonest(soonestCount)
    let firstHashes =
      isSorted ? hashes : hashes.heapTop(soonestCount) { $0.expiringFields?.first?.expiry ?? .max }
    var listed: Set<UnsafeMutableRawPointer> = []
    let first = (firstKeys + firstHashes).filter { listed.insert($0.base).inserted }
      .map { (time: time($0), entry: $0) }
      .sorted { $0.time != $1.time ? $0.time < $1.time : $0.entry.key.precedes($1.entry.key) }
      .map(\.entry)
    // Positions run through the sorted keys and then through both heaps, skipping repeated keys.
    let end = first.count + (isSorted ? 0 : keys.count + hashes.count)
    let entryAt = { [listed] (position: Int) -> Entry? in
      let index = position - first.count
      if index < 0 { return first[position] }
      let entry = index < keys.count ? keys[index] : hashes[index - keys.count]
      return listed.contains(entry.base) || index >= keys.count && entry.hasExpiry ? nil : entry
    }
    let positionOf = { (entry: Entry) -> Int? in
      if let index = first.firstIndex(of: entry) { return index }
      if entry.hasExpiry { return first.count + entry.queueIndex }
      guard entry.kind == .expiringHash else { return nil }
      return first.count + keys.count + ExpiringHash(payload: entry.payload).queueIndex
    }
    let longest = max(1, (first.last.map(time) ?? now) - now)
    let note = "The first \(soonestCount) keys are sorted; the others are in heap order."
    let view = ExpiryViewModel(keyspace, databaseIndex: databaseIndex, now: now)
    return ItemList(
      view.panel(body: isSorted ? .stack([]) : .text(note)),
      collection: KeyList.expiry.collection(databaseIndex), headings: ExpiryViewModel.headings,
      count: count,
      scan: { start, isBackward, visit in
        var position =
          start.flatMap(entry(named:)).flatMap(positionOf) ?? (isBackward ? end - 1 : 0)
        while (0..<end).contains(position) {
          if let entry = entryAt(position), !visit(expiryRow(entry, longest: longest)) { return }
          position += isBackward ? -1 : 1
        }
      }, open: { contentsList(of: $0) })
  }

  /// A key's row. If one of its fields expires before the key does, the row is about that field.
  func expiryRow(_ entry: Entry, longest: Int64) -> ItemList.Row {
    let (key, time) = (QuotedBytes.plain(entry.key.copied), entry.nextExpiry ?? now)
    var type = entry.typeName
    if time != entry.expiry, let fields = entry.expiringFields, let field = fields.first {
      type = "field " + QuotedBytes.label(field.key)
      if fields.count > 1 { type += " and \(fields.count - 1) more" }
    }
    let texts: [FigureText] = [
      FigureText(KeyspaceViewModel.label(key)), FigureText(type, .dim), Self.ttl(time, now: now),
      .bar(Double(time - now) / Double(longest), columns: 16, ExpiryViewModel.role(time - now)),
    ]
    return ItemList.Row(key, .init(styled: texts, item: key))
  }

  // MARK: - The contents of a key

  func contents(of entry: Entry) -> ValueContents {
    ValueContents(entry: entry, keyspace: keyspace, now: now)
  }

  private func contentsList(of name: String) -> ItemList? {
    guard let entry = entry(named: name) else { return nil }
    let (key, contents) = (QuotedBytes.plain(entry.key.copied), contents(of: entry))
    keyspace.watches.marker?.openedKey = .init(databaseIndex: databaseIndex, key: entry.key.copied)
    let suffix = databaseIndex == 0 ? "" : " \(databaseIndex)"
    var keys = [Figure.Key("e", "encoding", "\\view kv.encoding \(key)" + suffix)]
    if entry.isSortedSet {
      keys.append(.init("s", "skip list", "\\view kv.skiplist \(key) {}" + suffix))
    }
    if entry.kind == .stream {
      keys.append(.init("s", "groups", "\\view kv.stream \(key)" + suffix))
    }
    let ttl = entry.expiry.map { ["TTL " + Self.ttl($0, now: now).plain] } ?? []
    let panel = Figure.Panel(
      title: "value", subject: "kv:" + KeyspaceViewModel.label(key),
      facts: ["\(entry.typeName) as \(entry.encodingName)", contents.sizeText] + ttl,
      body: .stack([]), claim: nil, keys: keys)
    return ItemList(
      panel, collection: KeyList.contentsCollection(key, databaseIndex),
      headings: contents.headings, count: contents.rowCount,
      scan: { start, isBackward, visit in
        contents.scan(from: start, isBackward: isBackward) {
          visit(
            ItemList.Row($0.key, .init($0.cells, item: $0.key), whole: contents.wholeValue(of: $0)))
        }
      })
  }
}

extension FigureTable.Heading {
  static var ttl: Self {
    .init("ttl", alignsRight: true, meaning: "the time until the key expires")
  }

  static var encoding: Self {
    .init("encoding", isOptional: true, meaning: "the value's layout in memory")
  }

  static var bytes: Self {
    .init("bytes", alignsRight: true, isOptional: true, meaning: "memory for key and value")
  }
}

extension Entry {
  /// The fields of a hash that have a TTL; nil if there are none.
  var expiringFields: ExpiryQueue? {
    kind == .expiringHash ? ExpiringHash(payload: payload).queue : nil
  }

  /// When the key or one of its fields expires next.
  var nextExpiry: Int64? {
    guard let field = expiringFields?.first?.expiry else { return expiry }
    return min(field, expiry ?? .max)
  }
}
