import EngineAPI
import SQLSyntax

/// The heap and B-tree functions of `pageinspect`, on the page model.
///
/// **Source:** PostgreSQL 15, manual, appendix "pageinspect".
enum PageInspectExtension {
  static let bundle = BundledExtension(
    name: "pageinspect", version: "1.11",
    comment: "inspect the contents of database pages at a low level",
    functions: heapFunctions + btreeFunctions, isTrusted: false)

  private static let heapFunctions: [FunctionDefinition] = [
    PageFunction.scalar("get_raw_page(text, int8) bytea") { a, session throws(EngineError) in
      try rawPage(a[0], a[1], session)
    },
    PageFunction.scalar("get_raw_page(text, text, int8) bytea") { a, session throws(EngineError) in
      guard a[1].string == "main" else {
        throw .sql(.featureNotSupported, "only the pages of the main fork are modeled")
      }
      return try rawPage(a[0], a[2], session)
    },
    PageFunction.rows(
      "page_header(bytea)",
      "lsn pg_lsn, checksum int2, flags int2, lower int4, upper int4, special int4,"
        + " pagesize int4, version int2, prune_xid xid"
    ) { a, _ throws(EngineError) in
      let page = try RawPage(a[0])
      let sizes = [10, 12, 14, 16].map { page.number(at: $0, size: 2) }
      let version = page.number(at: 18, size: 2)
      let rest = [version & 0xFF00, version & 0xFF, page.number(at: 20, size: 4)]
      return [[.null, .int(0)] + (sizes + rest).map { .int($0) }]
    },
    PageFunction.rows(
      "heap_page_items(bytea)",
      "lp int2, lp_off int2, lp_flags int2, lp_len int2, t_xmin xid, t_xmax xid, t_field3 int4,"
        + " t_ctid tid, t_infomask2 int4, t_infomask int4, t_hoff int2, t_bits text, t_oid oid,"
        + " t_data bytea"
    ) { a, _ throws(EngineError) in try RawPage(a[0]).items },
    PageFunction.rows(
      "heap_tuple_infomask_flags(int4, int4)", "raw_flags _text, combined_flags _text"
    ) { a, _ in
      let bits = Int(a[0].integer & 0xFFFF | a[1].integer << 16)
      let raw = flagNames.filter { bits & $0.mask != 0 }.map(\.name)
      let combined = bits & 0x300 == 0x300 ? ["HEAP_XMIN_FROZEN"] : []
      return [[CatalogReader.names(raw), CatalogReader.names(combined)]]
    },
  ]

  private static let flagNames: [(mask: Int, name: String)] = {
    let first =
      "HASNULL HASVARWIDTH HASEXTERNAL HASOID_OLD XMAX_KEYSHR_LOCK COMBOCID XMAX_EXCL_LOCK"
      + " XMAX_LOCK_ONLY XMIN_COMMITTED XMIN_INVALID XMAX_COMMITTED XMAX_INVALID XMAX_IS_MULTI"
      + " UPDATED MOVED_OFF MOVED_IN"
    let second = zip(29..., ["KEYS_UPDATED", "HOT_UPDATED", "ONLY_TUPLE"])
    return first.split(separator: " ").enumerated().map { (1 << $0, "HEAP_\($1)") }
      + second.map { (1 << $0, "HEAP_\($1)") }
  }()

  private static func rawPage(_ name: SQLValue, _ block: SQLValue, _ session: SQLSession)
    throws(EngineError) -> SQLValue
  {
    let (relation, heap) = try PageFunction.table(name, session)
    let number = try PageFunction.block(block, below: heap.blockCount, of: relation.name)
    return .text(PageImage(relation: relation, heap: heap, session: session).bytes(ofBlock: number))
  }

  private static let btreeFunctions: [FunctionDefinition] = [
    PageFunction.rows(
      "bt_metap(text)",
      "magic int4, version int4, root int8, level int8, fastroot int8, fastlevel int8,"
        + " last_cleanup_num_delpages int8, last_cleanup_num_tuples float8, allequalimage bool"
    ) { a, session throws(EngineError) in
      let reader = try PageFunction.btree(a[0], session)
      let root = [reader.structure.root ?? 0, reader.structure.levels.count]
      let numbers = [0x053162, 4] + root + root + [reader.structure.deleted.count]
      return [numbers.map { .int($0) } + [.double(-1), .bool(reader.pages.tuples.deduplicates)]]
    },
    PageFunction.rows(
      "bt_page_stats(text, int8)",
      "blkno int8, type char, live_items int4, dead_items int4, avg_item_size int4,"
        + " page_size int4, free_size int4, btpo_prev int8, btpo_next int8, btpo_level int8,"
        + " btpo_flags int4"
    ) { a, session throws(EngineError) in
      let reader = try PageFunction.btree(a[0], session)
      return [statistics(of: try block(a[1], reader), reader)]
    },
    PageFunction.rows(
      "bt_page_items(text, int8)",
      "itemoffset int2, ctid tid, itemlen int2, nulls bool, vars bool, data text, dead bool,"
        + " htid tid, tids _tid"
    ) { a, session throws(EngineError) in
      let reader = try PageFunction.btree(a[0], session)
      guard let page = reader.page(try block(a[1], reader)) else { return [] }
      return reader.items(of: page).enumerated().map { [.int($0 + 1)] + row($1, reader) }
    },
  ]

  private static func block(_ argument: SQLValue, _ reader: IndexPageReader) throws(EngineError)
    -> Int
  {
    guard argument.integer != 0 else {
      throw .sql(.invalidParameterValue, "block 0 is a meta page")
    }
    return try PageFunction.block(
      argument, below: reader.structure.pageCount, of: reader.index.name)
  }

  private static func statistics(of block: Int, _ reader: IndexPageReader) -> [SQLValue] {
    guard let page = reader.page(block) else {
      let numbers = [0, 0, 0, HeapBlock.sizeBytes].map { SQLValue.int($0) }
      return [.int(block), .text("d")] + numbers + [.null, .null, .null, .int(0), .int(0x105)]
    }
    let (items, siblings) = (reader.items(of: page), reader.blocks(inLevel: page.level))
    let isRoot = block == reader.structure.root
    let neighbors = [-1, 1].map { page.position + $0 }.map {
      siblings.indices.contains($0) ? siblings[$0] : 0
    }
    let sizes = [
      items.count, 0, items.reduce(0) { $0 + $1.sizeBytes } / max(1, items.count),
      HeapBlock.sizeBytes,
      max(0, IndexTupleLayout.capacityBytes - 4 - reader.usedSizeBytes(of: page)),
    ]
    let flags = (page.level == 0 ? 1 : 0) | (isRoot ? 2 : 0)
    return [.int(block), .text(page.level == 0 ? "l" : isRoot ? "r" : "i")]
      + (sizes + neighbors + [page.level, flags]).map { .int($0) }
  }

  private static func row(_ item: IndexPageReader.Item, _ reader: IndexPageReader) -> [SQLValue] {
    let values = reader.values(of: item)
    let hasVariable = values.map { values in
      zip(values, reader.pages.tuples.columns).contains { $1.layout.isVariable && !$0.isNull }
    }
    let data = reader.data(of: item)?.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }
    let rows = item.rows.map { SQLValue.int(TupleID.value(of: $0)) }
    let line = item.entry.flatMap { reader.pages.heap.layout.line(of: $0.version)?.line }
    let flags = [values?.contains(where: \.isNull), hasVariable].map { flag -> SQLValue in
      flag.map { .bool($0) } ?? .null
    }
    return [.int(TupleID.value(of: item.location)), .int(item.sizeBytes)] + flags + [
      CatalogReader.optional(data?.joined(separator: " ")),
      rows.isEmpty ? .null : .bool(rows.count == 1 && line?.isKilled == true), rows.first ?? .null,
      rows.count > 1 ? .array(SQLArray(rows, of: .tid)) : .null,
    ]
  }
}

/// Reads the bytes of a heap page, which may come from anywhere.
private struct RawPage {
  private let bytes: [UInt8]

  init(_ value: SQLValue) throws(EngineError) {
    guard case .text(let bytes) = value, bytes.count == HeapBlock.sizeBytes else {
      throw .sql(
        .invalidParameterValue, "invalid page size",
        detail: "Expected 8192 bytes, got \(ColumnLayout.dataSizeBytes(of: value)).")
    }
    self.bytes = bytes
  }

  func number(at offset: Int, size: Int) -> Int {
    (0..<size).reduce(0) { $0 | Int(bytes[offset + $1]) << (8 * $1) }
  }

  var items: [[SQLValue]] {
    let lower = min(number(at: 12, size: 2), bytes.count)
    return stride(from: HeapBlock.headerSizeBytes, to: lower - 3, by: 4).enumerated().map {
      let word = number(at: $1, size: 4)
      let (start, length) = (word & 0x7FFF, word >> 17)
      let line = [$0 + 1, start, word >> 15 & 3, length].map { SQLValue.int($0) }
      guard length >= 24, start + length <= bytes.count else {
        return line + repeatElement(.null, count: 10)
      }
      return line + tuple(start..<(start + length))
    }
  }

  private func tuple(_ range: Range<Int>) -> [SQLValue] {
    func field(_ offset: Int, _ size: Int) -> Int {
      number(at: range.lowerBound + offset, size: size)
    }
    let next = TupleLocation(block: field(12, 2) << 16 | field(14, 2), offset: field(16, 2))
    let (second, first, dataStart) = (field(18, 2), field(20, 2), min(field(22, 1), range.count))
    let bitmap = bytes[range].dropFirst(23).prefix(((second & 0x7FF) + 7) / 8)
    let bits = bitmap.flatMap { byte in (0..<8).map { UInt8(ascii: "0") + byte >> $0 & 1 } }
    // A tuple whose memory has been freed may have lost its transaction IDs.
    let ids: [SQLValue] =
      field(0, 4) == 0 ? [.null, .null] : [.int(field(0, 4)), .int(field(4, 4))]
    let header: [SQLValue] = [
      .int(Int(Int32(truncatingIfNeeded: field(8, 4)))), .int(TupleID.value(of: next)),
      .int(second & ~PageImage.withoutData), .int(first), .int(dataStart),
    ]
    let data: SQLValue =
      second & PageImage.withoutData == 0 ? .text(Array(bytes[range].dropFirst(dataStart))) : .null
    return ids + header + [first & 1 == 0 ? .null : .text(bits), .null, data]
  }
}
