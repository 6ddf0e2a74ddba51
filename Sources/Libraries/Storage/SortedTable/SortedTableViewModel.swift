import EngineAPI

/// An SSTable, optionally with the raw bytes of one block, as `\view sstable` draws it.
public struct SortedTableViewModel: ViewModel {
  /// One data block of the table.
  public struct BlockState: Equatable, Sendable {
    public var index: Int
    public var offset: Int
    public var sizeBytes: Int
    public var separator: String
    public var isCached: Bool
  }

  /// One entry of the selected block.
  public struct EntryState: Equatable, Sendable {
    public var offset: Int
    public var key: String
    public var sequence: UInt64
    public var kind: EntryKind
    public var sharedSizeBytes: Int
    public var valueSizeBytes: Int
    public var isTombstone: Bool
  }

  public var file: String
  public var level: Int
  public var sizeBytes: Int
  public var properties: TableProperties
  public var smallest: String
  public var largest: String
  public var filterSizeBytes: Int
  /// The false positive rate of the table's Bloom filter.
  public var falsePositiveRate: Double
  public var blocks: [BlockState]
  /// The index of the selected block, if any.
  public var block: Int?
  public var entries: [EntryState]
  /// The first bytes of the selected block, split into fields.
  public var page: [BytePage.Field]
  /// Identifies this view in the engine that owns the tree, for key hints and claims; nil if there
  /// is no such engine.
  public var target: ViewTarget?

  private static let rowCountMax = 10
  private static let entryCountMax = 6
  /// The maximum number of entries whose raw bytes are shown.
  static let expandedEntryCountMax = 2

  public func figure() -> Figure {
    .panel(
      Figure.Panel(
        title: "sstable", subject: file,
        facts: [
          "L\(level)", ByteText.size(sizeBytes), counted(properties.entryCount, "entry", "entries"),
        ],
        body: block == nil ? blocksFigure : entriesFigure, claim: claim))
  }

  private var blocksFigure: Figure {
    let rows = blocks.prefix(Self.rowCountMax).map {
      FigureTable.Row(
        [
          "\($0.index)", "\($0.offset)", "\($0.sizeBytes)", "≤ \($0.separator)",
          $0.isCached ? "●" : "○",
        ], role: $0.isCached ? .plain : .dim)
    }
    return .stack([
      .text(
        "keys \(smallest) … \(largest), sequence numbers \(properties.sequenceMin) … "
          + "\(properties.sequenceMax)"
      ),
      .table(
        FigureTable(
          [
            .init("block", alignsRight: true), .init("offset", alignsRight: true),
            .init("size", alignsRight: true), .init("keys"), .init("cached"),
          ], rows: rows, omittedCount: blocks.count - rows.count, omittedWhat: "blocks")),
      .text(
        "\(properties.tombstoneCount) ✝ tombstones, "
          + counted(properties.rangeTombstoneCount, "range tombstone")),
      .text(
        filterSizeBytes == 0
          ? properties.entryCount == 0
            ? "no Bloom filter: the SSTable holds only range tombstones"
            : "no Bloom filter: every lookup reads a block"
          : "Bloom filter \(ByteText.size(filterSizeBytes)), "
            + "\(ByteText.decimal(falsePositiveRate * 100))% false positives"),
    ])
  }

  private var entriesFigure: Figure {
    let rows = entries.prefix(Self.entryCountMax).map {
      FigureTable.Row(
        [
          "\($0.offset)", $0.key, "\($0.sequence)", $0.isTombstone ? "✝" : "\($0.kind)",
          "\($0.sharedSizeBytes)", "\($0.valueSizeBytes)",
        ], role: $0.isTombstone ? .dim : .plain)
    }
    return .stack([
      .table(
        FigureTable(
          [
            .init("offset", alignsRight: true), .init("key"), .init("sequence", alignsRight: true),
            .init("kind"), .init("shared", alignsRight: true), .init("value", alignsRight: true),
          ], rows: rows, omittedCount: entries.count - rows.count, omittedWhat: "entries")),
      .page(BytePage(page)),
    ])
  }

  public var claim: Claim? {
    guard block == nil else {
      let keys = entries.count == 1 ? "this key" : "any of these \(entries.count) keys"
      return Claim(
        "looking up \(keys) requires reading this entire block",
        .rule(source: "LevelDB, doc/index.md, Block size: a block is the unit of transfer"))
    }
    guard let target else { return nil }
    return Claim(
      "an SSTable is immutable: \\compact writes its cells to a new file and deletes this one",
      shownBy: [
        target.inspect("file", of: "sstable", due: file),
        Experiment.Step(.housekeeping(.compact(oneStep: false))),
        target.inspect("file", of: "sstable", due: "error view"),
      ])
  }
}

extension LSMTree {
  /// Builds a view of an SSTable and, optionally, one of its blocks; nil if either does not exist.
  /// - Throws: `.damaged` if the block is corrupt.
  public func tableViewModel(
    _ number: UInt64, block: Int? = nil, target: ViewTarget? = nil, keyText: KeyText? = nil
  ) throws(StorageError) -> SortedTableViewModel? {
    let write = keyText ?? ByteText.key
    for (level, tables) in version.levels.enumerated() {
      guard let table = tables.first(where: { $0.number == number }) else { continue }
      var viewModel = try table.viewModel(level: level, block: block, write)
      viewModel?.target = target
      return viewModel
    }
    return nil
  }

  /// The file numbers of all SSTables by level, as used in views.
  public var tableNumbers: [[UInt64]] { version.levels.map { $0.map(\.number) } }
}

extension SortedTable {
  func viewModel(
    level: Int, block: Int?, _ write: KeyText
  ) throws(StorageError) -> SortedTableViewModel? {
    if let block, block < 0 || block >= index.count { return nil }
    let blocks = (0..<index.count).map { blockIndex in
      SortedTableViewModel.BlockState(
        index: blockIndex, offset: index.handles[blockIndex].offset,
        sizeBytes: index.handles[blockIndex].size,
        separator: write(Array(index.separator(blockIndex))), isCached: isCached(blockIndex))
    }
    var viewModel = SortedTableViewModel(
      file: fileName, level: level, sizeBytes: sizeBytes, properties: properties,
      smallest: write(properties.smallest), largest: write(properties.largest),
      filterSizeBytes: filter?.bytes.count ?? 0, falsePositiveRate: filter?.falsePositiveRate ?? 1,
      blocks: blocks, block: block,
      entries: [], page: [])
    if let block { try fill(&viewModel, block, write) }
    return viewModel
  }

  private func fill(
    _ viewModel: inout SortedTableViewModel, _ blockIndex: Int, _ write: KeyText
  ) throws(StorageError) {
    let block = try block(blockIndex, fillsCache: false, ReadMeter())
    var cursor = BlockCursor()
    defer { cursor.free() }
    cursor.open(block)
    var isReadable = cursor.first()
    while isReadable, cursor.isValid {
      let key = Array(UnsafeRawBufferPointer(start: cursor.key, count: cursor.keyCount))
      let value = UnsafeRawBufferPointer(start: cursor.value, count: cursor.valueCount)
      let shared = Int(block.base.load(fromByteOffset: cursor.offset, as: UInt8.self) & 0x7F)
      viewModel.entries.append(
        SortedTableViewModel.EntryState(
          offset: cursor.offset, key: write(key), sequence: cursor.trailer >> 8,
          kind: EntryKind(rawValue: UInt8(truncatingIfNeeded: cursor.trailer)) ?? .put,
          sharedSizeBytes: shared, valueSizeBytes: cursor.valueCount,
          isTombstone: EntryVisibility.isDead(cursor.trailer, value, properties.mergeRule, .min)))
      if viewModel.entries.count <= SortedTableViewModel.expandedEntryCountMax {
        viewModel.page += fields(cursor, block, key, value, write)
      }
      isReadable = cursor.next()
    }
    guard isReadable else {
      throw corruptionError(block: blockIndex, "an entry of a block is not readable")
    }
  }

  /// Splits the bytes of one entry into labeled fields.
  private func fields(
    _ cursor: BlockCursor, _ block: Block, _ key: [UInt8], _ value: UnsafeRawBufferPointer,
    _ write: KeyText
  ) -> [BytePage.Field] {
    let valueStart = cursor.value - UnsafeRawPointer(block.base)
    let all = UnsafeRawBufferPointer(start: block.base, count: block.sizeBytes)
    var reader = ByteReader(UnsafeRawBufferPointer(rebasing: all[cursor.offset..<valueStart]))
    guard let shared = reader.varint(), let rest = reader.varint(), let size = reader.varint()
    else {
      return []
    }
    let header = cursor.offset..<cursor.offset + reader.offset
    let trailer = header.upperBound..<header.upperBound + 8
    let kind = EntryKind(rawValue: UInt8(truncatingIfNeeded: cursor.trailer)) ?? .put
    return [
      BytePage.Field(
        at: header.lowerBound, Array(all[header]),
        "shared \(shared), suffix \(rest), value \(size)",
        role: .dim),
      BytePage.Field(
        at: trailer.lowerBound, Array(all[trailer]),
        "sequence \(cursor.trailer >> 8), \(kind)"),
      BytePage.Field(
        at: trailer.upperBound, Array(all[trailer.upperBound..<valueStart]), "key \(write(key))",
        role: .accent),
      BytePage.Field(at: valueStart, Array(value.prefix(32)), "value"),
    ]
  }
}
