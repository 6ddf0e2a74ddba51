import EngineAPI
import TestKit
import Testing

@testable import SQLEngine

/// Packed columns, index leaves and WAL records give the same results as plain ones.
@Suite struct PackingTests {
  private static func column(_ random: inout SeededRandom, count: Int) -> ColumnVector {
    let spans: [UInt64] = [0, 255, 256, 65_535, 65_536, 0xFFFF_FFFF, 0x1_0000_0000, .max]
    let span = spans[random.below(spans.count)]
    let bases: [Int64] = [.min, .max - 255, -7, 0]
    let base = bases[random.below(bases.count)]
    let (kind, hasNulls) = (random.below(3), random.chance(1, in: 4))
    let (length, spread) = ([1, 8, 9, 32, 33, 70][random.below(6)], 1 + random.below(4))
    let values: [SQLValue] = (0..<count).map { row in
      if hasNulls, random.chance(1, in: 5) { return .null }
      let offset = Int64(bitPattern: row < 2 ? span &* UInt64(row) : random.next() & span)
      switch kind {
      case 0: return .int(base &+ offset)
      case 1: return .numeric(.small(offset % (1 << 40) - 9, scale: 2))
      default:
        return .text(String(repeating: "\(row % 2)", count: max(0, length - random.below(spread))))
      }
    }
    return ColumnVector(values, type: .int8)
  }

  private static func bytes(_ values: [SQLValue]) -> [UInt8] {
    values.reduce(into: []) { ValueCodec.append($1, to: &$0) }
  }

  private static func bytes(_ column: ColumnVector) -> [UInt8] {
    bytes((0..<column.count).map { column[$0] })
  }

  @Test func `a packed column has the values of its vector`() {
    var packedCount = 0
    forAll(seeds: 150) { random in
      let plain = Self.column(&random, count: 24)
      guard let packed = PackedColumn(plain) else { return nil }
      packedCount += 1
      let rows = (0..<random.below(30)).map { _ in random.below(24) }
      var appended = Self.column(&random, count: 3)
      var expected = appended
      packed.append(rows, to: &appended)
      expected.append(plain, at: rows)
      let isSame =
        Self.bytes(packed.unpacked) == Self.bytes(plain)
        && Self.bytes((0..<24).map { packed[$0] }) == Self.bytes(plain)
        && Self.bytes(packed.gathering(rows)) == Self.bytes(plain.gathering(rows))
        && Self.bytes(appended) == Self.bytes(expected)
      return isSame ? nil : "\(plain)"
    }
    #expect(packedCount > 90)
  }

  @Test func `filters match the same rows on encoded columns as on plain values`() {
    var comparedCount = 0
    forAll(seeds: 150) { random in
      let plain = Self.column(&random, count: 24)
      guard let packed = PackedColumn(plain), case .offsets(let base, let scale) = packed.encoding
      else { return nil }
      comparedCount += 1
      let rows = random.chance(1, in: 2) ? nil : (0..<24).filter { _ in random.chance(1, in: 2) }
      let own = base &+ packed.code(at: random.below(24))
      let bounds = [own, own &+ 1, base, base &- 1, base &+ 1 << 32, .min, .max]
      for (bound, number) in bounds.flatMap({ bound in (0..<6).map { (bound, $0) } }) {
        guard let test = ComparisonTest(rawValue: number) else { return "no test" }
        let type: TypeID = scale == nil ? .int8 : .numeric
        let loops = ComparisonLoops(test: test, operandType: type, constantType: type)
        let value = scale.map { SQLValue.numeric(.small(bound, scale: $0)) } ?? .int(bound)
        let expected = loops.rows(in: plain, among: plain.nonNullRows(among: rows), value)
        guard expected != nil, loops.rows(in: packed, among: rows, value) == expected else {
          return "\(plain) \(test) \(bound)"
        }
      }
      guard case .ints(let values) = plain.storage, let bits = IntegerBitmap([own]) else {
        return nil
      }
      return bits.rows(in: packed, among: rows) == bits.rows(in: values, among: rows)
        ? nil : "\(plain) \(own)"
    }
    #expect(comparedCount > 40)
  }

  @Test(arguments: [256, 257])
  func `a dictionary has at most 256 strings`(count: Int) {
    let plain = ColumnVector((0..<600).map { .text("\($0 % count)") }, type: .text)
    let unpacked = PackedColumn(plain).map { Self.bytes($0.unpacked) }
    #expect(unpacked == (count == 256 ? Self.bytes(plain) : nil))
  }

  @Test func `a packed insert record is read back, and damage to it does not crash`() {
    forAll(seeds: 100) { random in
      let columns = (0..<4).map { _ in Self.column(&random, count: 12) }
      var bytes: [UInt8] = []
      InsertedRows.appendPacked(2..<12, of: columns, to: &bytes)
      func read() -> [UInt8]? {
        let rows = InsertedRows(count: 10, columnCount: 4, isPacked: true, bytes: bytes)
        return (try? rows.values()).map(Self.bytes)
      }
      guard read() == Self.bytes((2..<12).flatMap { row in columns.map { $0[row] } }) else {
        return "\(columns)"
      }
      for _ in 0..<5 {
        bytes[random.below(bytes.count)] = UInt8(random.below(256))
        _ = read()
      }
      return nil
    }
  }

  /// - Returns: how many leaves are packed.
  private static func pack(_ node: BTreeIndex.Node) -> Int {
    guard node.isLeaf else { return node.children.reduce(0) { $0 + pack($1) } }
    node.pack()
    return node.isPacked ? 1 : 0
  }

  /// Returns the results of each kind of search for `key`.
  private static func search(_ tree: BTreeIndex, _ key: [SQLValue], version: Int) -> [[Int]] {
    var found = [[Int]](repeating: [], count: 4)
    let entry = tree.key(key, version: version)
    tree.collectAll(beginningWith: KeyEncoding.encode([key[0]], tree.order), into: &found[0])
    _ = tree.collect(from: entry, to: .above([]), limit: 3, into: &found[1])
    _ = tree.collectDescending(below: entry, downTo: .below([]), limit: 3, into: &found[2])
    found[3] = tree.isEntirelyBelow(entry) ? [] : [0]
    return found + [tree.versions(of: entry), tree.versions(equalTo: [key[0]])]
  }

  @Test(arguments: [1, 4, 4096] as [Int64])
  func `an index with packed leaves behaves like a plain one`(step: Int64) {
    var random = SeededRandom(seed: UInt64(step))
    let order = KeyOrder(
      terms: [KeyOrder.Term(type: .int8), KeyOrder.Term(type: .int8, isDescending: step == 4)])
    let (plain, packed) = (BTreeIndex(order: order), BTreeIndex(order: order))
    func key(near: Int = 0) -> [SQLValue] {
      [Int64(random.below(90) - 20), Int64(random.below(9))].map {
        .int($0 * step + Int64(random.below(2 * near + 1) - near))
      }
    }
    var keys = (0..<700).map { _ in key() }
    for tree in [plain, packed] {
      tree.build(sorted: keys.indices.map { tree.key(keys[$0], version: 2 * $0) }.sorted())
    }
    for round in 0..<6 {
      #expect(Self.pack(packed.root) >= 3)
      for _ in 0..<40 {
        let (probe, version) = (key(near: random.below(2)), random.below(1500) - 1)
        #expect(
          Self.search(packed, probe, version: version)
            == Self.search(plain, probe, version: version))
      }
      let gone = random.below(keys.count)
      keys.append(key())
      for tree in [plain, packed] {
        tree.remove(keys[gone], version: 2 * gone)
        tree.removeEntries { $0 % 23 == round }
        tree.insert(keys[keys.count - 1], version: 2 * (keys.count - 1))
      }
      #expect(packed.entries == plain.entries && packed.checkInvariants() == nil)
    }
    packed.removeEntries { _ in true }
    #expect(packed.entryCount == 0 && packed.checkInvariants() == nil)
  }

  private static let queries = [
    "SELECT sum(id), sum(v), count(k), max(c), min(u), sum(d) FROM TABLE_",
    "SELECT * FROM TABLE_ WHERE c = 'c3' AND v < 2",
    "SELECT id, f FROM TABLE_ WHERE w <> 'w' AND (c IN ('c1', 'x') OR k IS NULL) AND k < id",
    "SELECT f, w, count(*) FROM TABLE_ WHERE w NOT LIKE 'www%' OR f = 'B' GROUP BY 1, 2",
    "SELECT * FROM TABLE_ WHERE (id + k) % 301 = 0",
    "SELECT t.* FROM TABLE_ t JOIN (VALUES (7), (1500), (2100)) AS f (id) USING (id)",
    "SELECT * FROM TABLE_ WHERE id = 1030", "SELECT * FROM TABLE_ WHERE id BETWEEN 1020 AND 1040",
  ]

  private static let changes = [
    "CREATE INDEX ON TABLE_ (id) WHERE v >= 0", "CREATE INDEX ON TABLE_ (id)",
    "UPDATE TABLE_ SET c = 'new', v = 1.25 WHERE id % 515 = 0",
    "DELETE FROM TABLE_ WHERE id % 343 = 0", "VACUUM TABLE_",
  ]

  @Test func `a table with packed pages is read, changed and reopened like a plain one`() throws {
    let harness = try Harness()
    func run(_ statement: String) {
      let results = ["plain", "packed"].map {
        harness.rows(statement.replacing("TABLE_", with: $0)).sorted()
      }
      #expect(results[0] == results[1], "\(statement)")
      #expect(results[0].isEmpty != statement.hasPrefix("SELECT"), "\(statement)")
      #expect(results[0].first?.contains(": ") != true, "\(statement)")
    }
    func packedHeap() throws -> Heap {
      try #require(harness.engine.database.heaps.values.max { $0.id < $1.id })
    }
    run(
      "CREATE TABLE TABLE_ (id int, k int, v numeric(9, 2), c char(4), u text, d float8,"
        + " f char(1), w text)")
    try packedHeap().skip(to: Heap.firstPackedVersion)
    run(
      "INSERT INTO TABLE_ SELECT i, nullif(i % 300, 5), i % 100, 'c' || i % 7, 'u' || i, i"
        + ", chr(65 + i % 3), nullif(repeat('w', i % 4), 'ww')"
        + " FROM generate_series(1, 2200) AS i")
    for change in [nil, Self.changes] {
      for statement in (change ?? []) + Self.queries { run(statement) }
      try harness.reopen()
      for query in Self.queries { run(query) }
      #expect(try packedHeap().checkInvariants() == nil)
      #expect(try packedHeap().pages.count { $0.packedColumn(3) != nil } == 2)
    }
    #expect(harness.rows("SELECT count(*) FROM packed") == ["2194"])
    // Recovery rewrites values in place, so that must work on a packed page too.
    let (heap, first) = (try packedHeap(), Heap.firstPackedVersion)
    try #require(heap.versionCount > first + 1)
    heap.rewrite(first, [.int(-1)])
    heap.fill(1, with: .int(9))
    let values = [(0, 0), (1, 0), (1, 1), (0, 3)].map { heap.value(first + $0.0, $0.1) }
    #expect(Self.bytes(values) == Self.bytes([.int(-1), .int(2), .int(9), .null]))
    #expect(heap.checkInvariants() == nil)
  }
}
