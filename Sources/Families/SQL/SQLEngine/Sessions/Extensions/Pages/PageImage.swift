import EngineAPI

/// Builds the bytes of a heap page from the page model, for `get_raw_page`.
///
/// **Source:** PostgreSQL 15, manual, "Database Page Layout". **Differs:** the page has no LSN or
/// checksum, and the hint bits are set as soon as a transaction ends. A tuple with a value that has
/// no image here, such as `jsonb` or a toasted value, has the flag ``withoutData`` instead of data.
struct PageImage {
  /// A bit of `t_infomask2` that PostgreSQL does not use.
  static let withoutData = 0x0800

  let relation: Relation
  let heap: Heap
  let session: SQLSession

  func bytes(ofBlock number: Int) -> [UInt8] {
    let (block, lines) = (heap.layout.blocks[number], heap.layout.lines(of: number))
    var page = [UInt8](repeating: 0, count: HeapBlock.sizeBytes)
    let flags = (block.unusedCount > 0 ? 1 : 0) | (block.isFull ? 2 : 0)
    page.put(flags | (block.isAllVisible ? 4 : 0), at: 10, size: 2)
    page.put(block.lower, at: 12, size: 2)
    page.put(block.upper, at: 14, size: 2)
    page.put(HeapBlock.sizeBytes, at: 16, size: 2)
    page.put(HeapBlock.sizeBytes | 4, at: 18, size: 2)
    page.put(Int(block.pruneHint), at: 20, size: 4)
    for (index, (line, start)) in zip(lines, Self.tupleOffsets(lines)).enumerated() {
      page.put(
        start | Int(line.state.rawValue) << 15 | line.sizeBytes << 17,
        at: HeapBlock.headerSizeBytes + HeapBlock.linePointerSizeBytes * index, size: 4)
      guard line.state == .normal else { continue }
      let image = tuple(line, at: TupleLocation(block: number, offset: index + 1))
        .prefix(line.sizeBytes)
      page.replaceSubrange(start..<(start + image.count), with: image)
    }
    return page
  }

  /// `lp_off` of each line pointer. Older tuples are closer to the end of the page.
  static func tupleOffsets(_ lines: [LinePointer]) -> [Int] {
    var offsets = lines.map { $0.state == .redirect ? $0.link : 0 }
    var upper = HeapBlock.sizeBytes
    for index in lines.indices.sorted(by: { (lines[$0].version, $0) < (lines[$1].version, $1) })
    where lines[index].state == .normal {
      upper -= lines[index].sizeBytes.aligned(to: 8)
      offsets[index] = upper
    }
    return offsets
  }

  private func tuple(_ line: LinePointer, at location: TupleLocation) -> [UInt8] {
    let (layout, transactions) = (heap.layout, session.database.transactions)
    let header = layout.header(of: line.version)
    let (xmin, xmax) = header.formerIDs
    let columns = layout.shape?.tuples.columns ?? []
    let row = header.isRemoved ? [] : columns.indices.map { heap.value(line.version, $0) }
    let toasted = layout.toast.values[line.version] ?? []
    let data = header.isRemoved || !toasted.isEmpty ? nil : self.data(row, columns)
    let hasNulls = row.contains(where: \.isNull)
    let dataStart = layout.shape?.tuples.headerSizeBytes(hasNulls: hasNulls) ?? 24
    let isWhole = data.map { dataStart + $0.count == line.sizeBytes } ?? false
    var bytes = [UInt8](repeating: 0, count: dataStart)
    let next = layout.successor(of: line, at: location)
    bytes.put(Int(xmin), at: 0, size: 4)
    bytes.put(Int(xmax), at: 4, size: 4)
    if !header.isRemoved { bytes.put(Int(xmax == 0 ? header.cmin : header.cmax), at: 8, size: 4) }
    bytes.put(next.block >> 16 | (next.block & 0xFFFF) << 16 | next.offset << 32, at: 12, size: 6)
    let second = [
      (line.link != 0, 0x4000), (line.isHeapOnly, 0x8000), (!isWhole, Self.withoutData),
      (line.isEnded && line.link == 0 && changesKey(line.version, to: header.next), 0x2000),
    ]
    bytes.put(second.reduce(columns.count) { $0 | ($1.0 ? $1.1 : 0) }, at: 18, size: 2)
    let (inserter, deleter) = (transactions.status(of: xmin), transactions.status(of: xmax))
    let first = [
      (hasNulls, 1), (zip(columns, row).contains { $0.isVariable && !$1.isNull }, 2),
      (toasted.contains(where: \.isExternal), 4), (inserter == .committed, 0x100),
      (inserter == .aborted, 0x200), (xmax != 0 && deleter == .committed, 0x400),
      (xmax == 0 || deleter == .aborted, 0x800), (line.isFromUpdate, 0x2000),
    ]
    bytes.put(first.reduce(0) { $0 | ($1.0 ? $1.1 : 0) }, at: 20, size: 2)
    bytes.put(dataStart, at: 22, size: 1)
    for (attribute, value) in row.enumerated() where hasNulls && !value.isNull {
      bytes[23 + attribute / 8] |= 1 << UInt8(attribute % 8)
    }
    return bytes + (isWhole ? data ?? [] : [])
  }

  /// Whether a version was deleted, or replaced by one with another unique key.
  private func changesKey(_ version: Int, to next: Int) -> Bool {
    guard next != version else { return true }
    guard !heap.layout.header(of: next).isRemoved else { return false }
    return RowClaims.Table(relation, session).keyColumns.contains {
      !heap.value(version, $0).isIdentical(to: heap.value(next, $0))
    }
  }

  private func data(_ row: [SQLValue], _ columns: [ColumnLayout]) -> [UInt8]? {
    var bytes: [UInt8] = []
    for (value, (layout, column)) in zip(row, zip(columns, relation.columns)) where !value.isNull {
      let type = session.access.baseType(of: column.type).id
      guard layout.append(value, of: type, to: &bytes) else { return nil }
    }
    return bytes
  }
}

extension ColumnLayout {
  /// Appends a value as a little-endian machine stores it, with its padding and header.
  /// - Returns: false if there is no image for its type.
  func append(_ value: SQLValue, of type: TypeID, to bytes: inout [UInt8]) -> Bool {
    guard let image = image(of: value, type) else { return false }
    if hasShortHeader(data: image.count) {
      bytes.append(UInt8((image.count + 1) << 1 | 1))
    } else {
      bytes += repeatElement(0, count: bytes.count.aligned(to: alignmentBytes) - bytes.count)
      if isVariable { bytes += Self.littleEndian((image.count + 4) << 2, size: 4) }
    }
    bytes += image
    return true
  }

  private func image(of value: SQLValue, _ type: TypeID) -> [UInt8]? {
    switch value {
    case .bool(let flag): return [flag ? 1 : 0]
    case .int(let number) where type < .firstUserDefined && type != .tid && fixedSizeBytes <= 8:
      return Self.littleEndian(Int(number), size: fixedSizeBytes)
    case .double(let number):
      let bits = type == .float4 ? UInt64(Float(number).bitPattern) : number.bitPattern
      return Self.littleEndian(Int(truncatingIfNeeded: bits), size: fixedSizeBytes)
    case .text(let bytes) where [.text, .varchar, .bpchar, .bytea, .json].contains(type):
      return bytes
    case .uuid(let uuid):
      return [uuid.high, uuid.low].flatMap {
        Self.littleEndian(Int(truncatingIfNeeded: $0), size: 8).reversed()
      }
    case .numeric(let number):
      guard let decimal = number.decimal, decimal.displayScale < 64, abs(decimal.weight) < 64
      else { return nil }
      let sign = decimal.isNegative ? 0xA000 : 0x8000
      let head = sign | decimal.displayScale << 7 | decimal.weight & 0x7F
      return ([head] + decimal.digits.map { Int($0) }).flatMap { Self.littleEndian($0, size: 2) }
    default: return nil
    }
  }

  private static func littleEndian(_ value: Int, size: Int) -> [UInt8] {
    (0..<size).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
  }
}

extension HeapLayout {
  /// `t_ctid`: the tuple that replaced this one, or else its own location.
  func successor(of line: LinePointer, at location: TupleLocation) -> TupleLocation {
    if line.link != 0 { return TupleLocation(block: location.block, offset: line.link) }
    return line.isEnded ? locations[header(of: line.version).next] ?? location : location
  }
}

extension [UInt8] {
  fileprivate mutating func put(_ value: Int, at offset: Int, size: Int) {
    for index in 0..<size { self[offset + index] = UInt8(truncatingIfNeeded: value >> (8 * index)) }
  }
}
