import EngineAPI

extension CommandTable {
  static let bits: [Command] = [
    Command("setbit", 4, [.write, .denyOutOfMemory], .one, BitCommands.set),
    Command("getbit", 3, [.readOnly, .fast], .one, BitCommands.get),
    Command("bitcount", -2, .readOnly, .one, BitCommands.count),
    Command("bitpos", -3, .readOnly, .one, BitCommands.position),
    Command(
      "bitop", -4, [.write, .denyOutOfMemory], Command.KeySpec(first: 2, last: -1, step: 1),
      BitCommands.combine),
    Command("bitfield", -2, [.write, .denyOutOfMemory], .one) { (call) throws(EngineError) in
      try BitField.run(call, isReadOnly: false)
    },
    Command("bitfield_ro", -2, [.readOnly, .fast], .one) { (call) throws(EngineError) in
      try BitField.run(call, isReadOnly: true)
    },
  ]
}

/// Commands that treat strings as bit arrays. Bit 0 is the most significant bit of byte 0.
enum BitCommands {
  static let offsetError = EngineError.reply("ERR bit offset is not an integer or out of range")
  private static let bitError = EngineError.reply("ERR bit is not an integer or out of range")

  /// Parses a bit offset, which must fall within the 512 MiB string limit.
  static func offset(_ word: Word, multiplier: Int64 = 1) throws(EngineError) -> Int {
    guard let value = word.integer, value >= 0 else { throw offsetError }
    let (bits, overflow) = value.multipliedReportingOverflow(by: multiplier)
    guard !overflow, bits >> 3 < Int64(Blob.sizeMax) else { throw offsetError }
    return Int(bits)
  }

  static func set(_ call: Call) throws(EngineError) -> Reply {
    let offset = try offset(call[2])
    guard let bit = call[3].integer, bit == 0 || bit == 1 else { throw bitError }
    let isGrowing = try isGrowing(call, call[1], to: offset / 8 + 1)
    let blob = try blobForWriting(call, call[1], size: offset / 8 + 1)
    let address = blob.start + offset / 8
    let mask = UInt8(0x80) >> UInt8(offset % 8)
    let old = address.load(as: UInt8.self)
    address.storeBytes(of: bit == 1 ? old | mask : old & ~mask, as: UInt8.self)
    let isSame = (old & mask != 0) == (bit == 1)
    if isGrowing || !isSame { call.changed(call[1], "setbit", .string) }
    return .integer(old & mask == 0 ? 0 : 1)
  }

  /// Whether the key is missing or its string is shorter than `size`, so that any write changes it.
  static func isGrowing(_ call: Call, _ key: Word, to size: Int) throws(EngineError) -> Bool {
    try call.findString(key, forWriting: true).map { $0.withString(\.count) < size } ?? true
  }

  /// The key's blob, created or zero-extended to at least `size` bytes.
  static func blobForWriting(_ call: Call, _ key: Word, size: Int) throws(EngineError) -> Blob {
    let present = try call.findString(key, forWriting: true)
    try call.reserveIfLarge(size - (present?.stringSize ?? 0))
    let entry =
      present
      ?? call.insert(key, kind: .blobString, payload: Blob(capacity: size, heap: call.heap).payload)
    var (target, blob) = call.database.pointee.blobForWriting(entry, reserving: size)
    blob.extendWithZeros(to: size, heap: call.heap)
    target.payload = blob.payload
    return blob
  }

  static func get(_ call: Call) throws(EngineError) -> Reply {
    let offset = try offset(call[2])
    guard let entry = try call.findString(call[1]) else { return .integer(0) }
    return entry.withString { bytes in
      guard offset / 8 < bytes.count else { return .integer(0) }
      return .integer(bytes[offset / 8] & (0x80 >> UInt8(offset % 8)) == 0 ? 0 : 1)
    }
  }

  // MARK: - BITCOUNT

  static func count(_ call: Call) throws(EngineError) -> Reply {
    guard let entry = try call.findString(call[1]) else {
      try checkRange(call, from: 2, needsEnd: true)
      return .integer(0)
    }
    guard call.count == 2 || call.count == 4 || call.count == 5 else { throw .syntax }
    guard call.count > 2 else {
      return entry.withString { .integer(populationCount($0, 0..<$0.count * 8)) }
    }
    let start = try call.integer(at: 2)
    let end = try call.integer(at: 3)
    if start < 0, end < 0, start > end {
      try checkRange(call, from: 2, needsEnd: true)
      return .integer(0)
    }
    let isBits = try call.count == 5 ? unitIsBits(call, 4) : false
    return entry.withString { bytes in
      let total = isBits ? bytes.count * 8 : bytes.count
      guard let range = StringRanges.range(from: start, through: end, count: total) else {
        return .integer(0)
      }
      let bits = isBits ? range : range.lowerBound * 8..<range.upperBound * 8
      return .integer(populationCount(bytes, bits))
    }
  }

  /// Validates a range on which the result does not depend, as Redis has done since 7.4.
  private static func checkRange(_ call: Call, from start: Int, needsEnd: Bool) throws(EngineError)
  {
    do throws(EngineError) {
      if call.count > start + 3 || needsEnd && call.count == start + 1 { throw .syntax }
      for index in start..<min(call.count, start + 2) { _ = try call.integer(at: index) }
      if call.count == start + 3 { _ = try unitIsBits(call, start + 2) }
    } catch {
      try call.client.engine.environment.strictness.refuse(error)
    }
  }

  static func unitIsBits(_ call: Call, _ index: Int) throws(EngineError) -> Bool {
    if call.isWord(index, "bit") { return true }
    guard call.isWord(index, "byte") else { throw .syntax }
    return false
  }

  /// Counts the set bits in a range.
  private static func populationCount(_ bytes: Word, _ bits: Range<Int>) -> Int64 {
    guard !bits.isEmpty else { return 0 }
    let (first, last) = (bits.lowerBound / 8, (bits.upperBound - 1) / 8)
    let firstMask = UInt8(0xFF) >> UInt8(bits.lowerBound % 8)
    let lastMask = UInt8(truncatingIfNeeded: 0xFF00 >> ((bits.upperBound - 1) % 8 + 1))
    if first == last { return Int64((bytes[first] & firstMask & lastMask).nonzeroBitCount) }
    var count =
      (bytes[first] & firstMask).nonzeroBitCount + (bytes[last] & lastMask).nonzeroBitCount
    var index = first + 1
    while index + 8 <= last {
      count += bytes.loadUnaligned(fromByteOffset: index, as: UInt64.self).nonzeroBitCount
      index += 8
    }
    while index < last {
      count += bytes[index].nonzeroBitCount
      index += 1
    }
    return Int64(count)
  }

  // MARK: - BITPOS

  static func position(_ call: Call) throws(EngineError) -> Reply {
    guard let bit = call[2].integer else { throw .notInteger }
    guard bit == 0 || bit == 1 else { throw .reply("ERR The bit argument must be 1 or 0.") }
    guard let entry = try call.findString(call[1]) else {
      try checkRange(call, from: 3, needsEnd: false)
      return .integer(bit == 1 ? -1 : 0)
    }
    guard call.count <= 6 else { throw .syntax }
    let start = call.count > 3 ? try call.integer(at: 3) : 0
    let isBits = try call.count == 6 ? unitIsBits(call, 5) : false
    let end = call.count > 4 ? try call.integer(at: 4) : -1
    let hasEnd = call.count > 4
    return entry.withString { bytes in
      let total = isBits ? bytes.count * 8 : bytes.count
      guard let range = clampedRange(from: start, through: end, count: total) else {
        return .integer(-1)
      }
      let bits = isBits ? range : range.lowerBound * 8..<range.upperBound * 8
      if let found = firstBit(bit == 1, bytes, bits) { return .integer(Int64(found)) }
      // Unless an end was given, the string is treated as padded with zeros on the right.
      return .integer(bit == 1 || hasEnd ? -1 : Int64(bytes.count * 8))
    }
  }

  private static func clampedRange(from start: Int64, through end: Int64, count: Int) -> Range<Int>?
  {
    let count = Int64(count)
    let first = start < 0 ? max(0, count &+ start) : start
    let last = min(end < 0 ? max(0, count &+ end) : end, count - 1)
    return first <= last ? Int(first)..<Int(last) + 1 : nil
  }

  private static func firstBit(_ isOne: Bool, _ bytes: Word, _ bits: Range<Int>) -> Int? {
    let skipped: UInt8 = isOne ? 0 : 0xFF
    var bit = bits.lowerBound
    while bit < bits.upperBound {
      let byte = bytes[bit / 8]
      if bit % 8 == 0, byte == skipped {
        bit += 8
        continue
      }
      if (byte & (0x80 >> UInt8(bit % 8)) != 0) == isOne { return bit }
      bit += 1
    }
    return nil
  }

  // MARK: - BITOP

  static func combine(_ call: Call) throws(EngineError) -> Reply {
    let (isNot, isAnd, isOr) = (call.isWord(1, "not"), call.isWord(1, "and"), call.isWord(1, "or"))
    guard isNot || isAnd || isOr || call.isWord(1, "xor") else { throw .syntax }
    guard !isNot || call.count == 4 else {
      throw .reply("ERR BITOP NOT must be called with a single source key.")
    }
    var result: [UInt8] = []
    for (index, key) in call.words(from: 3).enumerated() {
      let entry = try call.findString(key)
      try call.reserveIfLarge(entry?.stringSize ?? 0)
      // A shorter string counts as padded with zeros.
      let size = entry?.stringSize ?? 0
      result += repeatElement(0, count: max(0, size - result.count))
      if isAnd { result[size...].withUnsafeMutableBufferPointer { $0.update(repeating: 0) } }
      entry?.withString { source in
        if isNot {
          merge(source, into: &result) { ~$1 }
        } else if isOr || index == 0 {
          merge(source, into: &result, |)
        } else if isAnd {
          merge(source, into: &result, &)
        } else {
          merge(source, into: &result, ^)
        }
      }
    }
    let present = call.findForWriting(call[2])
    if result.isEmpty {
      if let present {
        call.remove(present)
        call.changed(call[2], "del", .generic)
      }
      return .integer(0)
    }
    withWord(result) {
      call.setString(call[2], to: $0, present: present, expiry: nil, as: .raw)
    }
    return .integer(Int64(result.count))
  }

  @inline(__always)
  private static func merge(
    _ source: Word, into result: inout [UInt8], _ operation: (UInt8, UInt8) -> UInt8
  ) {
    result.withUnsafeMutableBufferPointer { result in
      for index in 0..<source.count { result[index] = operation(result[index], source[index]) }
    }
  }
}
