/// Converts arbitrary-precision integers to and from minimal big-endian two's complement.
extension BigDecimal {
  /// The two's complement encoding of the integer part.
  public var twosComplement: [UInt8] {
    var bytes: [UInt8] = [0]
    for limb in limbs.reversed() { bytes.append(bigEndian: limb) }
    if isNegative {
      var carry = true
      for index in bytes.indices.reversed() {
        bytes[index] = ~bytes[index]
        if carry { (bytes[index], carry) = bytes[index].addingReportingOverflow(1) }
      }
    }
    // Drop redundant sign-extension bytes.
    let filler: UInt8 = isNegative ? 0xFF : 0
    var start = 0
    while start + 1 < bytes.count, bytes[start] == filler, (bytes[start + 1] ^ filler) & 0x80 == 0 {
      start += 1
    }
    bytes.removeFirst(start)
    return bytes
  }

  /// The magnitude in base 2³², least significant first.
  private var limbs: [UInt32] {
    var limbs: [UInt32] = []
    var position = weight
    while position >= 0 {
      // Consume digits in pairs, aligned so that the last pair ends at the units digit.
      let isSingle = position % 2 == 0
      var carry = UInt64(truncatingIfNeeded: digit(at: position))
      if !isSingle { carry = carry * 10_000 + UInt64(truncatingIfNeeded: digit(at: position - 1)) }
      let factor: UInt64 = isSingle ? 10_000 : 100_000_000
      for index in limbs.indices {
        carry += UInt64(limbs[index]) * factor
        limbs[index] = UInt32(truncatingIfNeeded: carry)
        carry >>= 32
      }
      if carry > 0 { limbs.append(UInt32(truncatingIfNeeded: carry)) }
      position -= isSingle ? 1 : 2
    }
    return limbs
  }

  /// Decodes a big-endian two's complement integer. Fails only if `bytes` is empty.
  public init?(twosComplement bytes: ArraySlice<UInt8>) {
    guard let first = bytes.first else { return nil }
    let isNegative = first & 0x80 != 0
    if bytes.count <= 8 {
      let start: UInt64 = isNegative ? .max : 0
      self.init(Int64(bitPattern: bytes.reduce(start) { $0 << 8 | UInt64($1) }))
      return
    }
    var limbs: [UInt32] = []
    var carry: UInt64 = isNegative ? 1 : 0
    var end = bytes.endIndex
    while end > bytes.startIndex {
      let start = max(bytes.startIndex, end - 4)
      let filler: UInt32 = isNegative ? .max : 0
      let limb = bytes[start..<end].reduce(filler) { $0 << 8 | UInt32($1) }
      carry += UInt64(isNegative ? ~limb : limb)
      limbs.append(UInt32(truncatingIfNeeded: carry))
      carry >>= 32
      end = start
    }
    if carry > 0 { limbs.append(1) }
    self.init(isNegative: isNegative, limbs: &limbs)
  }

  private init(isNegative: Bool, limbs: inout [UInt32]) {
    var pairs: [UInt64] = []
    while !limbs.isEmpty {
      var rest: UInt64 = 0
      for index in limbs.indices.reversed() {
        let value = rest << 32 | UInt64(limbs[index])
        limbs[index] = UInt32(truncatingIfNeeded: value / 100_000_000)
        rest = value % 100_000_000
      }
      pairs.append(rest)
      while limbs.last == 0 { limbs.removeLast() }
    }
    self.init(paired: pairs, isNegative: isNegative)
  }
}
