import EngineAPI

/// The stored form of a layout, for checkpoints and for a table that is copied without a rewrite.
extension HeapLayout {
  /// The shape, file node, number of versions, statistics, insertion target, visibility map flag,
  /// pages, free space map and TOAST table. Nil for a table that has never been used.
  var encoded: [UInt8]? {
    catchUp()
    let isUsed = heap.versionCount > 0 || fileNode != heap.id || statistics != Statistics()
    // An empty table's shape can change without a record, so it is stored only once it is logged.
    let stored = heap.versionCount > 0 || isShapeLogged ? shape : nil
    return isUsed ? encoded(stored, blocks, toast, versionCount: locations.count, statistics) : nil
  }

  private func encoded(
    _ shape: HeapShape?, _ blocks: [HeapBlock], _ toast: ToastTable, versionCount: Int,
    _ statistics: Statistics
  ) -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(optional: shape) { $1.append(to: &$0) }
    bytes.append(number: fileNode)
    bytes.append(count: versionCount)
    statistics.append(to: &bytes)
    bytes.append(optional: targetBlock) { $0.append(count: $1) }
    bytes.append(flag: hasVisibilityMap)
    bytes.append(list: blocks) { $1.append(to: &$0) }
    bytes.append(sized: freeSpace.categories)
    bytes.append(count: freeSpace.nextBlock)
    toast.append(to: &bytes)
    return bytes
  }

  /// Replaces the layout with a stored one. The heap must have the versions that it describes.
  ///
  /// An invalid layout must not keep the rows from opening, so they then get new pages.
  func restore(_ encoded: [UInt8]) {
    let isValid = encoded.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      return (try? restore(&reader)) != nil
    }
    guard !isValid else { return }
    (blocks, locations, freeSpace, toast) = ([], TupleLocations(), FreeSpaceMap(), ToastTable())
    (targetBlock, hintedCount) = (nil, 0)
  }

  private func restore(_ reader: inout RecordReader) throws(RecordError) {
    shape = try reader.optional { (reader) throws(RecordError) in try HeapShape(&reader) }
    fileNode = try reader.number()
    let versionCount = min(try reader.index(), heap.versionCount)
    statistics = try Statistics(&reader)
    let target = try reader.optional { (reader) throws(RecordError) in try reader.index() }
    hasVisibilityMap = try reader.flag()
    blocks = try reader.list { (reader) throws(RecordError) in try HeapBlock(&reader) }
    targetBlock = target.flatMap { $0 < blocks.count ? $0 : nil }
    hintedCount = blocks.count { $0.pruneHint != TransactionManager.none }
    freeSpace = FreeSpaceMap()
    for (number, category) in try reader.array().prefix(blocks.count).enumerated() {
      freeSpace.record(Int(category) * FreeSpaceMap.stepSizeBytes, in: number)
    }
    freeSpace.nextBlock = try reader.index()
    toast = try ToastTable(&reader)
    try reader.finish()
    isShapeLogged = shape != nil && heap.versionCount == 0
    rebuildLocations(versionCount: versionCount)
  }

  private func rebuildLocations(versionCount: Int) {
    var runs: [(versions: Range<Int>, first: TupleLocation)] = []
    for (number, block) in blocks.enumerated() {
      if block.runCount > 0 { runs.append((block.run, TupleLocation(block: number, offset: 1))) }
      for (index, line) in block.lines.enumerated() where !header(of: line.version).isRemoved {
        runs.append(
          (line.version..<(line.version + 1), TupleLocation(block: number, offset: index + 1)))
      }
    }
    runs.sort { $0.versions.lowerBound < $1.versions.lowerBound }
    locations = TupleLocations()
    for (versions, first) in runs
    where versions.lowerBound >= locations.count && versions.upperBound <= versionCount {
      locations.skip(to: versions.lowerBound)
      locations.append(first, count: versions.count)
    }
    locations.skip(to: versionCount)
  }

  /// Takes over the pages of the heap that this one is a copy of. PostgreSQL changes only its
  /// catalog for statements such as ADD COLUMN, so the file and all tuples stay as they are.
  /// - Parameter copied: the old index of each version, in ascending order.
  func inherit(_ old: HeapLayout, copied: [Int], shape: HeapShape) {
    func renumbered(_ version: Int) -> Int? {
      let index = BTreeIndex.partitionPoint(count: copied.count, guess: nil) {
        copied[$0] >= version
      }
      return index < copied.count && copied[index] == version ? index : nil
    }
    var blocks = old.blocks
    for number in blocks.indices {
      let run = blocks[number].run
      if let last = run.last, let start = renumbered(run.lowerBound),
        renumbered(last) == start + run.count - 1
      {
        blocks[number].runStart = UInt32(start)
        continue
      }
      blocks[number].lines = old.lines(of: number).map { line in
        var line = line
        line.storedVersion = renumbered(line.version).map { UInt32($0) } ?? LinePointer.noVersion
        return line
      }
      (blocks[number].runStart, blocks[number].runCount) = (0, 0)
    }
    var toast = old.toast
    toast.values = [:]
    for (version, values) in old.toast.values {
      if let new = renumbered(version) { toast.values[new] = values }
    }
    var statistics = old.statistics
    statistics.versionCountAtAnalyze = max(
      0, statistics.versionCountAtAnalyze - (old.heap.versionCount - copied.count))
    commit(.heapPages(old.encoded(shape, blocks, toast, versionCount: copied.count, statistics)))
  }
}

extension HeapLayout.Statistics {
  init(_ reader: inout RecordReader) throws(RecordError) {
    func next() throws(RecordError) -> Int { Int(Int32(clamping: try reader.signed())) }
    self.init(
      pageCount: try next(), rowCount: try next(), allVisibleCount: try next(),
      deadCountOffset: try next(), rowCountAtVacuum: try next(), versionCountAtAnalyze: try next())
  }

  func append(to bytes: inout [UInt8]) {
    let figures = [
      pageCount, rowCount, allVisibleCount, deadCountOffset, rowCountAtVacuum,
      versionCountAtAnalyze,
    ]
    for figure in figures { bytes.append(number: Int64(figure)) }
  }
}

extension HeapBlock {
  /// The flags, prune hint, used bytes and run length. Then a run's first version and tuple size,
  /// or else the line pointers.
  fileprivate func append(to bytes: inout [UInt8]) {
    bytes.append((isFull ? 1 : 0) | (isAllVisible ? 2 : 0))
    bytes.append(number: pruneHint)
    bytes.append(number: usedSizeBytes)
    bytes.append(number: runCount)
    guard runCount == 0 else {
      bytes.append(number: runStart)
      return bytes.append(number: runTupleSizeBytes)
    }
    bytes.append(list: lines) { bytes, line in
      bytes.append(number: line.storedVersion)
      bytes.append(number: line.storedSize)
      bytes.append(number: line.bits)
    }
  }

  fileprivate init(_ reader: inout RecordReader) throws(RecordError) {
    self.init()
    let flags = try reader.byte()
    (isFull, isAllVisible) = (flags & 1 != 0, flags & 2 != 0)
    (pruneHint, usedSizeBytes) = (try reader.number(), try reader.number())
    runCount = try reader.number()
    if runCount > 0 {
      (runStart, runTupleSizeBytes) = (try reader.number(), try reader.number())
    } else {
      lines = try reader.list { (reader) throws(RecordError) in
        LinePointer(
          storedVersion: try reader.number(), storedSize: try reader.number(),
          bits: try reader.number())
      }
    }
    if let broken = checkInvariants() { throw reader.makeError("a page is invalid: \(broken)") }
    unusedCount = UInt16(lines.count { $0.state == .unused })
  }
}

extension ToastTable {
  fileprivate func append(to bytes: inout [UInt8]) {
    for figure in [used.count, used.sizeBytes, pageCount, indexEntryCount] {
      bytes.append(count: figure)
    }
    bytes.append(list: values.sorted { $0.key < $1.key }) { bytes, row in
      bytes.append(count: row.key)
      bytes.append(list: row.value) { bytes, value in
        bytes.append(count: value.attribute)
        bytes.append(count: value.sizeBytes)
        bytes.append(flag: value.isCompressed)
        bytes.append(flag: value.isExternal)
      }
    }
  }

  fileprivate init(_ reader: inout RecordReader) throws(RecordError) {
    self.init()
    used = Chunks(count: try reader.index(), sizeBytes: Int(min(try reader.varint(), 1 << 48)))
    (pageCount, indexEntryCount) = (try reader.index(), try reader.index())
    for _ in 0..<(try reader.count()) {
      let version = try reader.index()
      values[version] = try reader.list { (reader) throws(RecordError) in
        TupleLayout.ToastedValue(
          attribute: try reader.index(), sizeBytes: try reader.index(),
          isCompressed: try reader.flag(), isExternal: try reader.flag())
      }
    }
  }
}
