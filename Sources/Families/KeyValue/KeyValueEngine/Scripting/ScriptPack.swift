import CLua

/// The `cmsgpack` library, which encodes values as MessagePack.
///
/// **Source:** the MessagePack specification, and lua-cmsgpack 0.4.0 for unspecified behavior.
enum ScriptPack {
  private static let decodingDepthMax = 500

  /// `pack(value, …)`: encodes all arguments into one string.
  static func pack(_ arguments: ScriptReader, _ output: inout ScriptBytes) throws(ScriptError) {
    var arguments = arguments
    guard !arguments.isAtEnd else {
      throw ScriptError(argument: 0, of: "pack", "MessagePack pack needs input.")
    }
    let start = output.begin("s")
    while !arguments.isAtEnd { write(&arguments, to: &output) }
    output.end(start)
  }

  private static func write(_ reader: inout ScriptReader, to output: inout ScriptBytes) {
    switch reader.next() {
    case .missing, .null, .other, .tooDeep: output.append(byte: 0xC0)
    case .boolean(let value): output.append(byte: value ? 0xC3 : 0xC2)
    case .number(let number): write(number, to: &output)
    case .string(let word):
      switch word.count {
      case ..<32: output.append(byte: 0xA0 | UInt8(word.count))
      case ..<256: output.append(0xD9, UInt8(word.count))
      case ..<65_536: output.append(0xDA, UInt16(word.count))
      default: output.append(0xDB, UInt32(truncatingIfNeeded: word.count))
      }
      output.append(word)
    case .list(let count):
      writeCount(count, short: 0x90, long: 0xDC, to: &output)
      for _ in 0..<count { write(&reader, to: &output) }
    case .table(let count, _):
      // An empty table is encoded as an array.
      writeCount(count, short: count == 0 ? 0x90 : 0x80, long: 0xDE, to: &output)
      for _ in 0..<count * 2 { write(&reader, to: &output) }
    }
  }

  private static func writeCount(
    _ count: Int, short: UInt8, long: UInt8, to output: inout ScriptBytes
  ) {
    switch count {
    case ..<16: output.append(byte: short | UInt8(count))
    case ..<65_536: output.append(long, UInt16(count))
    default: output.append(long + 1, UInt32(truncatingIfNeeded: count))
    }
  }

  private static func write(_ number: Double, to output: inout ScriptBytes) {
    guard let integer = Int64(exactly: number) else {
      if Double(Float(number)) == number {
        return output.append(0xCA, Float(number).bitPattern)
      }
      return output.append(0xCB, number.bitPattern)
    }
    switch integer {
    case -32..<128: output.append(byte: UInt8(truncatingIfNeeded: integer))
    case 128..<256: output.append(0xCC, UInt8(integer))
    case 256..<65_536: output.append(0xCD, UInt16(integer))
    case 65_536..<4_294_967_296: output.append(0xCE, UInt32(integer))
    case 4_294_967_296...: output.append(0xCF, UInt64(integer))
    case -128..<0: output.append(0xD0, Int8(integer))
    case -32_768..<0: output.append(0xD1, Int16(integer))
    case -2_147_483_648..<0: output.append(0xD2, Int32(integer))
    default: output.append(0xD3, integer)
    }
  }

  // MARK: - Unpacking

  /// `unpack(text)`: decodes all values in the string.
  static func unpack(_ arguments: ScriptReader, _ output: inout ScriptBytes) throws(ScriptError) {
    var arguments = arguments
    let text = try arguments.string(at: 1, of: "unpack")
    _ = try read(text, from: 0, limit: .max, &output)
  }

  /// `unpack_one(text, [offset])` and `unpack_limit(text, limit, [offset])`: return the offset of
  /// the next value (-1 at the end), then the decoded values.
  static func unpack(
    _ arguments: ScriptReader, hasLimit: Bool, _ output: inout ScriptBytes
  ) throws(ScriptError) {
    var arguments = arguments
    let name = hasLimit ? "unpack_limit" : "unpack_one"
    let text = try arguments.string(at: 1, of: name)
    var limit = 1
    if hasLimit {
      guard let number = try arguments.number(at: 2, of: name) else {
        throw ScriptError(argument: 2, of: name, "number expected, got no value")
      }
      limit = Int(ScriptNumber.integer(number))
    }
    let offset = Int(
      ScriptNumber.integer(try arguments.number(at: hasLimit ? 3 : 2, of: name) ?? 0))
    guard offset >= 0, limit >= 0 else {
      throw ScriptError(
        "Invalid request to unpack with offset of \(offset) and limit of \(text.count).")
    }
    guard offset <= text.count else {
      throw ScriptError("Start offset \(offset) greater than input length \(text.count).")
    }
    // With neither a limit nor an offset, decode everything and return no offset.
    if limit == 0, offset == 0 {
      _ = try read(text, from: offset, limit: .max, &output)
      return
    }
    let resultOffset = output.count + 1
    output.append(-1.0)
    let end = try read(text, from: offset, limit: limit, &output)
    guard end < text.count, !output.isTruncated else { return }
    UnsafeMutableRawPointer(output.bytes + resultOffset).storeBytes(
      of: Double(end).bitPattern, as: UInt64.self)
  }

  /// - Returns: the offset after the last decoded value.
  private static func read(
    _ text: [UInt8], from offset: Int, limit: Int, _ output: inout ScriptBytes
  ) throws(ScriptError) -> Int {
    let result = text.withUnsafeBytes { (text) -> Result<Int, ScriptError> in
      do throws(ScriptError) {
        var reader = PackReader(text: text, offset: offset)
        var count = 0
        while reader.offset < text.count, count < limit {
          try reader.value(depth: 0, &output)
          count += 1
        }
        return .success(reader.offset)
      } catch { return .failure(error) }
    }
    return try result.get()
  }

  private struct PackReader {
    let text: Word
    var offset: Int

    private static let missing = ScriptError("Missing bytes in input.")
    private static let bad = ScriptError("Bad data format in input.")

    mutating func number<Number: FixedWidthInteger>(
      _ type: Number.Type
    ) throws(ScriptError) -> Number {
      let size = Number.bitWidth / 8
      guard text.count - offset >= size else { throw Self.missing }
      defer { offset += size }
      return Number(bigEndian: text.loadUnaligned(fromByteOffset: offset, as: type))
    }

    mutating func value(depth: Int, _ output: inout ScriptBytes) throws(ScriptError) {
      let head = try number(UInt8.self)
      switch head {
      case 0..<0x80: output.append(Double(head))
      case 0xE0...: output.append(Double(Int8(bitPattern: head)))
      case 0x80..<0x90: try pairs(Int(head & 15), depth: depth, &output)
      case 0x90..<0xA0: try list(Int(head & 15), depth: depth, &output)
      case 0xA0..<0xC0: try string(Int(head & 31), &output)
      case 0xC0: output.appendNil()
      case 0xC2, 0xC3: output.append(head == 0xC3)
      case 0xCA: output.append(Double(Float(bitPattern: try number(UInt32.self))))
      case 0xCB: output.append(Double(bitPattern: try number(UInt64.self)))
      case 0xCC: output.append(Double(try number(UInt8.self)))
      case 0xCD: output.append(Double(try number(UInt16.self)))
      case 0xCE: output.append(Double(try number(UInt32.self)))
      case 0xCF: output.append(Double(try number(UInt64.self)))
      case 0xD0: output.append(Double(try number(Int8.self)))
      case 0xD1: output.append(Double(try number(Int16.self)))
      case 0xD2: output.append(Double(try number(Int32.self)))
      case 0xD3: output.append(Double(try number(Int64.self)))
      case 0xD9: try string(Int(try number(UInt8.self)), &output)
      case 0xDA: try string(Int(try number(UInt16.self)), &output)
      case 0xDB: try string(Int(try number(UInt32.self)), &output)
      case 0xDC: try list(Int(try number(UInt16.self)), depth: depth, &output)
      case 0xDD: try list(Int(try number(UInt32.self)), depth: depth, &output)
      case 0xDE: try pairs(Int(try number(UInt16.self)), depth: depth, &output)
      case 0xDF: try pairs(Int(try number(UInt32.self)), depth: depth, &output)
      default: throw Self.bad
      }
    }

    private mutating func string(_ count: Int, _ output: inout ScriptBytes) throws(ScriptError) {
      guard text.count - offset >= count else { throw Self.missing }
      output.append(string: Word(rebasing: text[offset..<offset + count]))
      offset += count
    }

    private mutating func list(
      _ count: Int, depth: Int, _ output: inout ScriptBytes
    ) throws(ScriptError) {
      guard depth < decodingDepthMax else { throw Self.bad }
      guard count <= text.count - offset else { throw Self.missing }
      output.beginList(count: count)
      for _ in 0..<count { try value(depth: depth + 1, &output) }
    }

    private mutating func pairs(
      _ count: Int, depth: Int, _ output: inout ScriptBytes
    ) throws(ScriptError) {
      guard depth < decodingDepthMax else { throw Self.bad }
      guard count * 2 <= text.count - offset else { throw Self.missing }
      output.beginTable(count: count)
      for _ in 0..<count * 2 { try value(depth: depth + 1, &output) }
    }
  }
}

extension ScriptBytes {
  /// Appends a type byte followed by a big-endian integer.
  fileprivate mutating func append<Number: FixedWidthInteger>(_ letter: UInt8, _ number: Number) {
    append(byte: letter)
    withUnsafeBytes(of: number.bigEndian) { append($0) }
  }
}
