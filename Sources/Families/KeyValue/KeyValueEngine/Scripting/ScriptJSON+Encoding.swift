import CLua
import EngineAPI

extension ScriptJSON {
  /// `encode(value)`
  func encode(_ arguments: ScriptReader, _ output: inout ScriptBytes) throws(ScriptError) {
    var arguments = arguments
    var count = arguments
    count.skip()
    guard !arguments.isAtEnd, count.isAtEnd else {
      throw ScriptError(argument: 1, of: "encode", "expected 1 argument")
    }
    let start = output.begin("s")
    try write(&arguments, depth: 0, to: &output)
    output.end(start)
  }

  private func write(
    _ reader: inout ScriptReader, depth: Int, to output: inout ScriptBytes
  ) throws(ScriptError) {
    let value = reader.next()
    switch value {
    case .missing, .null: output.append(text: "null")
    case .boolean(let value): output.append(text: value ? "true" : "false")
    case .number(let number): try write(number, to: &output)
    case .string(let word): Self.write(word, to: &output)
    case .list(let count):
      try check(depth + 1)
      output.append(tag: "[")
      for index in 0..<count {
        if index > 0 { output.append(tag: ",") }
        try write(&reader, depth: depth + 1, to: &output)
      }
      output.append(tag: "]")
    case .table(let count, let greatest):
      try check(depth + 1)
      if try isArray(count, greatest) {
        try writeSparse(count, Int(greatest), &reader, depth: depth + 1, to: &output)
      } else {
        try writeObject(count, &reader, depth: depth + 1, to: &output)
      }
    case .tooDeep: try check(Self.depthMax + 1)
    case .other:
      throw ScriptError("Cannot serialise \(ScriptType.name(of: value)): type not supported")
    }
  }

  private func check(_ depth: Int) throws(ScriptError) {
    guard depth <= encodingDepthMax else {
      throw ScriptError("Cannot serialise, excessive nesting (\(depth))")
    }
  }

  /// A table whose keys are all positive integers is an array, unless it is excessively sparse.
  private func isArray(_ count: Int, _ greatest: Double) throws(ScriptError) -> Bool {
    guard greatest > 0 else { return false }
    guard sparseRatio > 0, greatest > Double(count) * sparseRatio, greatest > sparseSafeCount else {
      return true
    }
    guard convertsSparseArrays else {
      throw ScriptError("Cannot serialise table: excessively sparse array")
    }
    return false
  }

  private static let pollInterval = 1 << 16

  private func writeSparse(
    _ count: Int, _ greatest: Int, _ reader: inout ScriptReader, depth: Int,
    to output: inout ScriptBytes
  ) throws(ScriptError) {
    var offsets: [Int: Int] = [:]
    for _ in 0..<count {
      if case .number(let key) = reader.next() { offsets[Int(key)] = reader.offset }
      reader.skip()
    }
    output.append(tag: "[")
    for index in 1...greatest {
      // A table with only two keys can encode as an arbitrarily long array, so poll the budget.
      if index % Self.pollInterval == 0 {
        if let stop = budget.poll(taking: Self.pollInterval * 5) { throw ScriptError(stop) }
        if output.isTruncated { throw ScriptError("not enough memory") }
      }
      if index > 1 { output.append(tag: ",") }
      guard let offset = offsets[index] else {
        output.append(text: "null")
        continue
      }
      var element = reader.moved(to: offset)
      try write(&element, depth: depth, to: &output)
    }
    output.append(tag: "]")
  }

  private func writeObject(
    _ count: Int, _ reader: inout ScriptReader, depth: Int, to output: inout ScriptBytes
  ) throws(ScriptError) {
    output.append(tag: "{")
    for index in 0..<count {
      if index > 0 { output.append(tag: ",") }
      let key = reader.next()
      switch key {
      case .string(let name): Self.write(name, to: &output)
      case .number(let number):
        output.append(tag: "\"")
        try write(number, to: &output)
        output.append(tag: "\"")
      default:
        let type = ScriptType.name(of: key)
        throw ScriptError("Cannot serialise \(type): table key must be a number or string")
      }
      output.append(tag: ":")
      try write(&reader, depth: depth, to: &output)
    }
    output.append(tag: "}")
  }

  private func write(_ number: Double, to output: inout ScriptBytes) throws(ScriptError) {
    if !number.isFinite {
      switch invalidNumbers {
      case .refused: throw ScriptError("Cannot serialise number: must not be NaN or Inf")
      case .null: return output.append(text: "null")
      case .written: return output.append(text: number.isNaN ? "nan" : number > 0 ? "inf" : "-inf")
      }
    }
    output.append(text: ScriptNumber.text(number, significantDigits: precision))
  }

  private static func write(_ text: Word, to output: inout ScriptBytes) {
    output.append(tag: "\"")
    var start = 0
    for (index, byte) in text.enumerated() where isEscaped(byte) {
      output.append(Word(rebasing: text[start..<index]))
      start = index + 1
      output.append(tag: "\\")
      if let letter = letter(of: byte) {
        output.append(byte: letter)
      } else {
        output.append(text: "u00")
        output.append(text: Hexadecimal.text(of: [byte]))
      }
    }
    output.append(Word(rebasing: text[start...]))
    output.append(tag: "\"")
  }

  private static func isEscaped(_ byte: UInt8) -> Bool {
    byte < 0x20 || byte == 0x22 || byte == 0x2F || byte == 0x5C || byte == 0x7F
  }

  private static func letter(of byte: UInt8) -> UInt8? {
    switch byte {
    case 0x22, 0x2F, 0x5C: byte
    case 0x08: UInt8(ascii: "b")
    case 0x09: UInt8(ascii: "t")
    case 0x0A: UInt8(ascii: "n")
    case 0x0C: UInt8(ascii: "f")
    case 0x0D: UInt8(ascii: "r")
    default: nil
    }
  }
}

extension ScriptBytes {
  /// Appends raw bytes to a string that was opened with `begin`.
  mutating func append(text: String) {
    var text = text
    text.withUTF8 { append(Word($0)) }
  }
}
